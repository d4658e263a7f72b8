//! The zones and clients of a cluster. [`dynamo_sim::reach`] says who can reach whom.

pub mod partitions;

use dynamo_core::{Change, ClientId, Endpoint, NodeId, Zone};
use dynamo_sim::{View, reach};

/// Whether a client's request can reach a node, and the response can return.
pub fn reaches(view: &View, client: ClientId, node: NodeId) -> bool {
    reach::are_linked(&view.links, client.into(), node.into())
}

/// Whether the members are in several zones.
pub fn has_zones(view: &View) -> bool {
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
    let member = member.or_else(|| view.founding.ring.member(node));
    // A node that replaced another has never joined.
    member.map(|member| &member.zone).or_else(|| view.newest().last_zone_of(node))
}

/// Whether a node is in a client's zone. A client without a zone is near every node.
pub fn is_in_zone_of(view: &View, client: ClientId, node: NodeId) -> bool {
    let own = view.links.client_zones().get(&client);
    own.is_none_or(|own| zone(view, node).is_some_and(|zone| zone.as_str() == own))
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
