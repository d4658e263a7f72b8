//! What [`dynamo_sim::reach`] answers, as sets that are fast enough for every key of a frame.

use dynamo_core::{ClientId, Endpoint, NodeId};
use dynamo_sim::script::MAX_NODES;
use dynamo_sim::view::NodeView;
use dynamo_sim::{View, reach};

/// A set of nodes, one bit each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Nodes(pub u64);

const _: () = assert!(MAX_NODES as u32 <= u64::BITS);

impl Nodes {
    pub(crate) fn matching(view: &View, test: &dyn Fn(NodeId, &NodeView) -> bool) -> Self {
        let matches = view.nodes.iter().filter(|it| test(*it.0, it.1));
        matches.fold(Nodes(0), |all, it| all.with(*it.0))
    }

    pub(crate) fn with(self, node: NodeId) -> Self {
        Nodes(self.0 | 1 << (node.0 % MAX_NODES))
    }

    pub(crate) fn has(self, node: NodeId) -> bool {
        self.with(node) == self
    }
}

/// The nodes that respond to an endpoint.
pub(super) fn peers(view: &View, of: Endpoint) -> Nodes {
    Nodes::matching(view, &|node, _| reach::responds(view, node, of))
}

/// The nodes that a client's requests can get to.
pub(super) fn reachable(view: &View, client: ClientId) -> Nodes {
    reach::reachable(view, client).into_iter().fold(Nodes(0), Nodes::with)
}
