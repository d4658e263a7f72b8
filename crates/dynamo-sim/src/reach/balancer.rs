//! The nodes among which the load balancer picks.

use dynamo_core::membership::Stage;
use dynamo_core::{Change, ClientId, NodeId};

use super::{are_all_open, are_linked, is_fetching, is_running};
use crate::links::Links;
use crate::script::{Command, Script};
use crate::trace::{EventId, Topic, Trace, TraceEvent};
use crate::view::View;

/// What the load balancer knows of a node.
pub(crate) struct Backend {
    pub node: NodeId,
    pub is_up: bool,
    /// It is running, has the ring, has heard that it is a member, and was not told to leave.
    pub is_ready: bool,
    /// It is in the client's zone.
    pub is_local: bool,
}

/// The nodes that are equally good for a client. `silent` did not respond to its last attempt.
pub(crate) fn choices(
    links: &Links,
    backends: &[Backend],
    client: ClientId,
    silent: Option<NodeId>,
) -> Vec<NodeId> {
    let is_isolated = |node: NodeId| {
        let is_apart = |other: &&Backend| !are_linked(links, node.into(), other.node.into());
        !are_all_open(links) && 2 * backends.iter().filter(is_apart).count() > backends.len()
    };
    // The worst drawback comes first.
    let drawbacks = |&Backend { node, is_up, is_ready, is_local }: &Backend| {
        let serves = is_ready && are_linked(links, client.into(), node.into());
        [!is_up, !serves, Some(node) == silent, serves && is_isolated(node), !is_local]
    };
    let (mut least, mut best) = ([true; 5], Vec::new());
    for backend in backends {
        let own = drawbacks(backend);
        if own < least {
            least = own;
            best.clear();
        }
        best.extend((own == least).then_some(backend.node));
    }
    best
}

/// The nodes to which the load balancer may send a client's next request.
pub fn entries(view: &View, client: ClientId) -> Vec<NodeId> {
    let (newest, zone) = (view.newest(), view.links.client_zones().get(&client));
    let is_listed = |node: NodeId| {
        let is_leaving = newest.history.iter().any(|(_, entry)| {
            entry.stage != Stage::InEffect
                && (entry.change == Change::Leave(node) || entry.change.dead_node() == Some(node))
        });
        !is_leaving && newest.zone_of(node).and(view.membership(node).zone_of(node)).is_some()
    };
    let backend = |node: &NodeId| Backend {
        node: *node,
        is_up: view.nodes[node].is_up(),
        is_ready: is_running(view, *node) && !is_fetching(view, *node) && is_listed(*node),
        is_local: zone
            .zip(newest.last_zone_of(*node))
            .is_some_and(|(own, its)| own == its.as_str()),
    };
    choices(&view.links, &view.nodes.keys().map(backend).collect::<Vec<_>>(), client, None)
}

/// Sends each request of a script to the node that got it in the run of a view. The load balancer
/// draws among the healthy nodes, so a replay without any fault would otherwise use other ones.
pub fn pin_entries(script: &mut Script, trace: &Trace, view: &View) {
    for line in &mut script.lines {
        if let Command::Operation(operation) = &mut line.command
            && let Some(request) = view.requests.get(&operation.request)
        {
            // The load balancer picks a dead node only if all are dead. It would have picked any
            // node that was up, so a replay has to leave that choice to it.
            let entry = request.started.via.filter(|node| !was_down(trace, *node, request.event));
            operation.via = operation.via.or(entry);
        }
    }
}

fn was_down(trace: &Trace, node: NodeId, at: EventId) -> bool {
    let is_change = |event: &TraceEvent| {
        matches!(event, TraceEvent::NodeCrashed { .. } | TraceEvent::NodeStarted { .. })
    };
    let last = trace.last_about(Topic::Process(node), at, &is_change);
    last.is_some_and(|(_, record)| matches!(record.event, TraceEvent::NodeCrashed { .. }))
}
