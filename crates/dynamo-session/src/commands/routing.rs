//! Chooses what the request form of free play leaves open, so that the picture stays simple.

use dynamo_analysis::network::{clients, is_in_zone_of};
use dynamo_analysis::replicas::merged;
use dynamo_core::{ClientId, Endpoint, NodeId};
use dynamo_scene::layout::Layout;
use dynamo_sim::reach::{are_all_open, are_partitioned, is_running};
use dynamo_sim::script::{Cut, OperationCommand, OperationKind};
use dynamo_sim::{Command, View};

use crate::commands::proposal;

/// For a put that conflicts, a primary that coordinated none of the writes that its client has not
/// seen. Two concurrent writes through one coordinator need dots, while others have plain clocks.
pub(crate) fn other_coordinator(view: &View, request: &OperationCommand) -> Option<NodeId> {
    let OperationCommand { key, kind: OperationKind::Put { .. }, .. } = request else {
        return None;
    };
    let client = request.request.client;
    let (held, current) = (proposal::held(view, key, client), merged(view, key));
    let later = view.minted.get(key)?.iter().rev().take_while(|put| !held.contains(put));
    let unseen = current.siblings().map(|(_, it)| &it.request).filter(|put| !held.contains(put));
    let used: Vec<NodeId> =
        later.chain(unseen).filter_map(|put| view.requests.get(put)?.coordinator).collect();
    // During a partition, only the load balancer knows which nodes can reach a quorum.
    let is_chosen = !used.is_empty() && are_all_open(&view.links);
    let is_free = |node: &NodeId| is_chosen && !used.contains(node) && is_running(view, *node);
    view.primaries(key).into_iter().filter(is_free).find(|node| is_in_zone_of(view, client, *node))
}

/// If a partition has put clients on its sides, the command that puts a new client on one, too: that
/// of the node it asks, or else that of the corner where it is drawn.
pub(crate) fn confine(view: &View, client: ClientId, via: Option<NodeId>) -> Option<Command> {
    let (known, nodes) = (clients(view), || view.nodes.keys().copied());
    // A held link is no partition, so it confines nobody.
    let is_apart = |end: Endpoint, node: NodeId| are_partitioned(&view.links, end, node.into());
    let is_confined = |it: &ClientId| nodes().any(|node| is_apart((*it).into(), node));
    if known.contains(&client) || !known.iter().any(is_confined) {
        return None;
    }
    // Odd clients are drawn at the top right, and even ones at the top left.
    let right = if client.0 % 2 == 1 { -1.0 } else { 1.0 };
    let layout = Layout::of(view);
    let nearest = layout.nodes.iter().min_by_key(|(_, it)| (it.at.y + right * it.at.x) as i64);
    let near = via.or(nearest.map(|it| *it.0))?;
    let is_far = |node: &NodeId| {
        *node != near
            && (is_apart(near.into(), *node) || !is_running(view, near) || !is_running(view, *node))
    };
    let far: Vec<Endpoint> = nodes().filter(is_far).map(Endpoint::Node).collect();
    (!far.is_empty()).then(|| Command::Cut(Cut::Groups(vec![vec![client.into()], far])))
}
