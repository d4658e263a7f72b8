//! Who can reach whom: the sides of a network partition, and the zones.

use alloc::vec::Vec;

use dynamo_core::collections::Map;
use dynamo_core::{Change, ClientId, Endpoint, NodeId, Zone};
use dynamo_sim::View;

/// The groups of nodes between which no message passes, directly or over other nodes. They are
/// numbered from 0 in the order of their first nodes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sides {
    of: Map<NodeId, usize>,
    count: usize,
}

impl Sides {
    pub fn of(view: &View) -> Self {
        let (cuts, mut sides) = (&view.links.cuts, Sides::default());
        if cuts.is_empty() {
            return sides;
        }
        let is_linked = |a: NodeId, b: NodeId| {
            !cuts.holds_back(a.into(), b.into()) || !cuts.holds_back(b.into(), a.into())
        };
        let mut left: Vec<NodeId> = view.nodes.keys().rev().copied().collect();
        while let Some(first) = left.pop() {
            let mut open = Vec::from([first]);
            while let Some(node) = open.pop() {
                sides.of.insert(node, sides.count);
                open.extend(left.extract_if(.., |other| is_linked(node, *other)));
            }
            sides.count += 1;
        }
        sides
    }

    pub fn count(&self) -> usize {
        self.count.max(1)
    }

    pub fn is_split(&self) -> bool {
        self.count > 1
    }

    pub fn side(&self, node: NodeId) -> usize {
        self.of.get(&node).copied().unwrap_or(0)
    }

    /// The nodes of one side of a partition.
    pub fn nodes(&self, side: usize) -> Vec<NodeId> {
        self.of.iter().filter(|(_, it)| **it == side).map(|(node, _)| *node).collect()
    }

    /// The sides on which a client reaches at least one node.
    pub fn reached_by(&self, view: &View, client: ClientId) -> Vec<usize> {
        let reached = view.nodes.keys().filter(|node| reaches(view, client, **node));
        let mut is_reached = alloc::vec![false; self.count()];
        reached.for_each(|node| is_reached[self.side(*node)] = true);
        (0..self.count()).filter(|side| is_reached[*side]).collect()
    }
}

/// Whether a client's request can reach a node, and the response can return.
pub fn reaches(view: &View, client: ClientId, node: NodeId) -> bool {
    let (cuts, client, node) = (&view.links.cuts, Endpoint::Client(client), Endpoint::Node(node));
    !cuts.holds_back(client, node) && !cuts.holds_back(node, client)
}

/// Whether the members are in several zones.
pub(crate) fn has_zones(view: &View) -> bool {
    view.ring.members().windows(2).any(|two| two[0].zone != two[1].zone)
}

/// The zone that a node is in, is joining or has left.
pub fn zone(view: &View, node: NodeId) -> Option<&Zone> {
    let joined = || {
        view.newest().history.iter().rev().find_map(|(_, entry)| match &entry.change {
            Change::Join(member) if member.node == node => Some(member),
            _ => None,
        })
    };
    let pending = || view.newest().pending.as_ref()?.next.member(node);
    let member = view.ring.member(node).or_else(pending).or_else(joined);
    member.or_else(|| view.founding.ring.member(node)).map(|member| &member.zone)
}

/// The clients that have sent a request, are in a zone or are named by a partition. Before there
/// is any, it is the one that sends the first request.
pub fn clients(view: &View) -> Vec<ClientId> {
    let mut all: dynamo_core::collections::Set<ClientId> = view.clients.keys().copied().collect();
    all.extend(view.links.client_zones().keys().copied());
    for (from, to) in view.links.cuts.iter() {
        if let (Endpoint::Client(client), _) | (_, Endpoint::Client(client)) = (from, to) {
            all.insert(client);
        }
    }
    if all.is_empty() {
        all.insert(ClientId(1));
    }
    all.into()
}
