//! Who can reach whom. The load balancer, the pictures and the page all ask here; the checks have
//! their own model.
//!
//! A link is *open* if it delivers messages now, so neither a cut link nor a held one is open. Only
//! the sides of a partition depend on cuts alone, because a held link loses nothing.

mod balancer;
mod walk;

use dynamo_core::collections::Map;
use dynamo_core::{ClientId, Endpoint, NodeId, Timer};

use crate::links::Links;
use crate::view::View;
pub(crate) use balancer::{Backend, choices};
pub use balancer::{entries, pin_entries};
pub use walk::Walk;

/// Whether no link is cut or held.
pub fn are_all_open(links: &Links) -> bool {
    links.cuts.is_empty() && links.clogs.is_empty()
}

/// Whether a link delivers messages in this direction.
pub fn is_open(links: &Links, from: Endpoint, to: Endpoint) -> bool {
    !links.cuts.holds_back(from, to) && !links.clogs.holds_back(from, to)
}

/// Whether a request can pass between two endpoints, and its response can return.
pub fn are_linked(links: &Links, one: Endpoint, other: Endpoint) -> bool {
    is_open(links, one, other) && is_open(links, other, one)
}

/// Whether a partition cuts the link between two endpoints in either direction.
pub fn are_partitioned(links: &Links, one: Endpoint, other: Endpoint) -> bool {
    links.cuts.holds_back(one, other) || links.cuts.holds_back(other, one)
}

/// Whether a node is up and not paused.
pub fn is_running(view: &View, node: NodeId) -> bool {
    view.nodes.get(&node).is_some_and(|state| state.is_up() && !state.machine.paused)
}

/// Whether a wiped node is still asking for the ring. No other node gossips without a history.
pub fn is_fetching(view: &View, node: NodeId) -> bool {
    let state = view.nodes.get(&node);
    state.is_some_and(|it| it.membership.is_none() && it.timers.contains_key(&Timer::Gossip))
}

/// Whether a node is running, and can exchange messages with an endpoint.
pub fn responds(view: &View, node: NodeId, to: Endpoint) -> bool {
    is_running(view, node) && are_linked(&view.links, to, node.into())
}

/// Whether two nodes are running and can exchange messages.
pub fn are_connected(view: &View, one: NodeId, other: NodeId) -> bool {
    is_running(view, one) && responds(view, other, one.into())
}

/// The nodes that a client's requests can get to, through any node that the load balancer picks.
pub fn reachable(view: &View, client: ClientId) -> Vec<NodeId> {
    let mut entries = entries(view, client);
    entries.retain(|entry| responds(view, *entry, client.into()));
    let is_reached = |node: &NodeId| match are_all_open(&view.links) {
        true => is_running(view, *node),
        false => entries.iter().any(|entry| are_connected(view, *entry, *node)),
    };
    view.nodes.keys().copied().filter(is_reached).collect()
}

/// Whether gossip passes directly from one node to another. A joining node contacts only seeds, and
/// other nodes contact it only once they know of it, so it does not bridge a partition.
pub fn can_inform(view: &View, from: NodeId, to: NodeId) -> bool {
    let own = view.membership(from);
    let meet = own.ring.member(from).is_some()
        || own.has_left(from)
        || view.settings.config.seeds.contains(&to)
        || view.membership(to).participants().contains(&from);
    meet && are_connected(view, from, to)
}

/// The nodes that a membership change needs, but that are down, paused or partitioned off.
pub fn unreachable(view: &View) -> Vec<NodeId> {
    let newest = view.newest();
    let mut missing: Vec<NodeId> = newest.participants().iter().copied().collect();
    let origin = newest.history.iter().next_back().map(|(stamp, _)| stamp.by);
    let mut candidates = origin.into_iter().chain(missing.iter().copied());
    let mut reached: Vec<NodeId> =
        candidates.find(|it| is_running(view, *it)).into_iter().collect();
    // Gossip also takes indirect routes.
    while let Some(node) = reached.pop() {
        reached.extend(missing.extract_if(.., |other| can_inform(view, node, *other)));
    }
    missing
}

/// The sides of a partition: groups of nodes between which every link is cut in both directions.
/// They are numbered from 0 in the order of their first nodes.
#[derive(Clone, Debug, Default)]
pub struct Sides {
    of: Map<NodeId, usize>,
    count: usize,
}

impl Sides {
    /// The sides in this state.
    pub fn of(view: &View) -> Self {
        let (cuts, mut sides) = (&view.links.cuts, Sides::default());
        if cuts.is_empty() {
            return sides;
        }
        let is_same_side = |a: NodeId, b: NodeId| {
            !cuts.holds_back(a.into(), b.into()) || !cuts.holds_back(b.into(), a.into())
        };
        let mut left: Vec<NodeId> = view.nodes.keys().rev().copied().collect();
        while let Some(first) = left.pop() {
            let mut open = Vec::from([first]);
            while let Some(node) = open.pop() {
                sides.of.insert(node, sides.count);
                open.extend(left.extract_if(.., |other| is_same_side(node, *other)));
            }
            sides.count += 1;
        }
        sides
    }

    /// How many there are; one without a partition.
    pub fn count(&self) -> usize {
        self.count.max(1)
    }

    /// Whether there are several.
    pub fn is_split(&self) -> bool {
        self.count > 1
    }

    /// The side of a node.
    pub fn side(&self, node: NodeId) -> usize {
        self.of.get(&node).copied().unwrap_or(0)
    }

    /// The nodes of one side.
    pub fn nodes(&self, side: usize) -> Vec<NodeId> {
        self.of.iter().filter(|(_, it)| **it == side).map(|(node, _)| *node).collect()
    }

    /// The sides that have a node from which no partition separates a client.
    pub fn reached_by(&self, view: &View, client: ClientId) -> Vec<usize> {
        let is_near =
            |node: &&NodeId| !are_partitioned(&view.links, client.into(), (**node).into());
        let mut is_reached = vec![false; self.count()];
        view.nodes.keys().filter(is_near).for_each(|node| is_reached[self.side(*node)] = true);
        (0..self.count()).filter(|side| is_reached[*side]).collect()
    }
}
