//! How far the latest membership change has spread (4.8.1, 4.9).

use dynamo_core::membership::{Stage, Stamp};
use dynamo_core::{Change, NodeId};
use dynamo_sim::View;

/// A membership change and the nodes that know it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Spread {
    /// When and where it was issued.
    pub stamp: Stamp,
    /// The change.
    pub change: Change,
    /// The nodes that have stored it.
    pub informed: Vec<NodeId>,
    /// The nodes that have yet to learn it. Nodes that left earlier or were removed need not.
    pub uninformed: Vec<NodeId>,
    /// Its progress.
    pub phase: Phase,
}

/// The progress of a membership change in the whole cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Phase {
    /// No node knows yet that all nodes have seen it.
    Spreading,
    /// Data is being copied to the new replicas.
    Transferring,
    /// Some nodes use the new ring.
    Switching,
    /// All members use the new ring.
    Complete,
}

impl Spread {
    /// Whether [`View::ring`] includes the change.
    pub fn is_in_effect(&self) -> bool {
        self.phase >= Phase::Switching
    }

    /// Whether a node knows the change; none if it need not.
    pub fn is_known_to(&self, node: NodeId) -> Option<bool> {
        let knows = self.informed.contains(&node);
        (knows || self.uninformed.contains(&node)).then_some(knows)
    }
}

/// The latest membership change that any node has stored.
pub fn latest(view: &View) -> Option<Spread> {
    let known = view.nodes.values().filter_map(|node| node.membership.as_deref());
    let last = known.filter_map(|it| Some((it, it.history.iter().next_back()?)));
    let (membership, (stamp, entry)) = last.max_by_key(|(it, (stamp, _))| (**stamp, it.age()))?;
    let stage = |node: NodeId| view.membership(node).history.get(stamp).map(|it| &it.stage);
    let participants = membership.participants();
    let (mut informed, mut uninformed, mut phase) = (Vec::new(), Vec::new(), Phase::Spreading);
    for node in view.nodes.keys() {
        let Some(stage) = stage(*node) else {
            uninformed.extend(participants.contains(node).then_some(*node));
            continue;
        };
        informed.push(*node);
        phase = phase.max(match stage {
            Stage::Announced(_) => Phase::Spreading,
            Stage::Agreed(_) => Phase::Transferring,
            Stage::InEffect => Phase::Switching,
        });
    }
    if view.ring.members().iter().all(|it| stage(it.node) == Some(&Stage::InEffect)) {
        phase = Phase::Complete;
    }
    Some(Spread { stamp: *stamp, change: entry.change.clone(), informed, uninformed, phase })
}
