//! What each box holds, and which of its nodes get tiles.

use dynamo_analysis::network;
use dynamo_core::ring::Position;
use dynamo_core::{ClientId, NodeId, Ring, Zone};
use dynamo_sim::View;
use dynamo_sim::data_centres::DataCentres;

/// More data centres stay on the ring.
const MOST_BOXES: usize = 3;

/// Which nodes get tiles, from the largest budget. All but the last include the key's primaries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum TileBudget {
    TwoFallbacksEach,
    OneFallbackEach,
    FirstFallback,
    NoTiles,
}

/// The nodes and clients of one box.
pub(super) struct Members {
    pub zone: Zone,
    /// Each node with the smallest budget that gives it a tile, if any does.
    pub nodes: Vec<(NodeId, Option<TileBudget>)>,
    pub clients: Vec<ClientId>,
    /// Whether the name of each node fits into a circle.
    pub has_short_names: bool,
}

impl Members {
    /// The nodes that have no tile.
    pub(super) fn untiled(&self, budget: TileBudget) -> impl Iterator<Item = NodeId> {
        let has_tile = move |smallest: Option<TileBudget>| smallest.is_some_and(|it| budget <= it);
        self.nodes.iter().filter(move |(_, smallest)| !has_tile(*smallest)).map(|(node, _)| *node)
    }
}

/// The boxes of a view, if it has two or three data centres. Without a key, all nodes are alike.
pub(super) fn of(view: &View, key: Option<Position>) -> Option<Vec<Members>> {
    let centres = DataCentres::with_changes(view);
    let mut zones: Vec<&Zone> = centres.all().iter().map(|centre| &centre.zone).collect();
    // Until the members have recorded a new node, it counts as part of the last data centre.
    let last = *zones.last()?;
    let homes: Vec<(NodeId, &Zone)> =
        view.nodes.keys().map(|node| (*node, network::zone(view, *node).unwrap_or(last))).collect();
    // Beside two others, a data centre that has left keeps its box while its nodes are drawn.
    for (_, zone) in &homes {
        if !zones.contains(zone) {
            zones.push(zone);
        }
    }
    if zones.len() > MOST_BOXES {
        return None;
    }
    let order = key.map(|key| Preference::of(view, key));
    let members = |zone: &Zone| {
        let group: Vec<NodeId> =
            homes.iter().filter(|(_, home)| *home == zone).map(|(node, _)| *node).collect();
        let smallest_budget = |node: NodeId| match &order {
            Some(order) => order.smallest_budget(node, &group),
            None => Some(TileBudget::FirstFallback),
        };
        Members {
            zone: zone.clone(),
            nodes: group.iter().map(|node| (*node, smallest_budget(*node))).collect(),
            clients: centres.get(zone).map(|centre| centre.clients.clone()).unwrap_or_default(),
            has_short_names: group.iter().all(|node| view.name(*node).len() <= 2),
        }
    };
    Some(zones.into_iter().map(members).collect())
}

/// The nodes of a key, before and after a membership change that is under way.
struct Preference {
    primaries: Vec<NodeId>,
    fallbacks: Vec<NodeId>,
}

impl Preference {
    fn of(view: &View, key: Position) -> Self {
        let list = |ring: &Ring| ring.preference_of(ring.partition_of(key), view.founding.n());
        let now = list(&view.ring);
        let next = list(view.newest().pending.as_ref().map_or(&view.ring, |change| &change.next));
        let primaries = [now.primaries(), next.primaries()].concat();
        let mut fallbacks = next.others().to_vec();
        fallbacks.retain(|node| !primaries.contains(node));
        Preference { primaries, fallbacks }
    }

    /// The smallest budget that gives a tile to a node, given all nodes of its box.
    fn smallest_budget(&self, node: NodeId, neighbours: &[NodeId]) -> Option<TileBudget> {
        if self.primaries.contains(&node) || self.fallbacks.first() == Some(&node) {
            return Some(TileBudget::FirstFallback);
        }
        let mut local = self.fallbacks.iter().filter(|other| neighbours.contains(other));
        match local.position(|other| *other == node)? {
            0 => Some(TileBudget::OneFallbackEach),
            1 => Some(TileBudget::TwoFallbacksEach),
            _ => None,
        }
    }
}
