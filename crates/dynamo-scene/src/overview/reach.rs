//! The nodes that a client's requests can reach.

use dynamo_core::{ClientId, Endpoint, NodeId};
use dynamo_sim::View;
use dynamo_sim::script::MAX_NODES;
use dynamo_sim::view::NodeView;

/// A set of nodes, one bit each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Nodes(pub u64);

const _: () = assert!(MAX_NODES as u32 <= u64::BITS);

impl Nodes {
    pub fn matching(view: &View, test: &dyn Fn(NodeId, &NodeView) -> bool) -> Self {
        let matches = view.nodes.iter().filter(|it| test(*it.0, it.1));
        matches.fold(Nodes(0), |all, it| all.with(*it.0))
    }

    pub fn with(self, node: NodeId) -> Self {
        Nodes(self.0 | 1 << (node.0 % MAX_NODES))
    }

    pub fn has(self, node: NodeId) -> bool {
        self.with(node) == self
    }
}

pub(super) fn is_running(node: &NodeView) -> bool {
    node.is_up() && !node.machine.paused
}

/// The running nodes that can receive a message from an endpoint and respond to it.
pub(super) fn peers(view: &View, of: Endpoint) -> Nodes {
    let is_blocked =
        |from, to| view.links.cuts.holds_back(from, to) || view.links.clogs.holds_back(from, to);
    Nodes::matching(view, &|node, state| {
        is_running(state) && !is_blocked(of, node.into()) && !is_blocked(node.into(), of)
    })
}

/// The nodes to which the load balancer sends a client. It prefers those that are connected to at
/// least half of the cluster, and then those in the client's zone.
pub(super) fn entries(view: &View, client: ClientId) -> Nodes {
    let cuts = &view.links.cuts;
    let is_cut = |a: Endpoint, b: Endpoint| cuts.holds_back(a, b) || cuts.holds_back(b, a);
    let all = Nodes::matching(view, &|node, state| {
        is_running(state) && view.ring.member(node).is_some() && !is_cut(client.into(), node.into())
    });
    let prefer = |among: Nodes, test: &dyn Fn(NodeId) -> bool| {
        let preferred = Nodes::matching(view, &|node, _| among.has(node) && test(node));
        if preferred.0 == 0 { among } else { preferred }
    };
    let connected = prefer(all, &|node| {
        let apart = view.nodes.keys().filter(|it| is_cut(node.into(), (**it).into()));
        cuts.is_empty() || 2 * apart.count() <= view.nodes.len()
    });
    let zone = view.links.client_zones().get(&client).map(|it| it.as_str());
    prefer(connected, &|node| view.ring.member(node).map(|it| it.zone.as_str()) == zone)
}

/// The nodes that a client reaches through any of those.
pub(super) fn reachable(view: &View, client: ClientId) -> Nodes {
    let direct = peers(view, client.into());
    if view.links.cuts.is_empty() && view.links.clogs.is_empty() {
        return direct;
    }
    let entries = entries(view, client);
    let entries = view.nodes.keys().filter(|it| entries.has(**it) && direct.has(**it));
    Nodes(entries.fold(0, |all, it| all | peers(view, (*it).into()).0))
}
