//! Failure detection: which nodes seem down to this one, judged by their silence (paper 4.8.3).
//!
//! ```text
//! n1 -> n3   write          no answer within `answer_within`
//! n1  !      n3 seems down  requests go to a fallback
//! n1 -> n3   ping           every `probe_every`, until n3 answers
//! n3 -> n1   pong           n3 seems up, and n1 sends it its hints
//! ```
//!
//! This is one of the detectors that a [`Detector`] names; `phi.rs` has another. Two more are wrong
//! on purpose and show that nothing but speed depends on detection (INV-F3, P43).
//!
//! Invariant (INV-F1): detection chooses fallbacks and never changes the ring. The type
//! [`FailureDetector`] does not know the ring.

use crate::collections::{Map, Set};
use crate::config::Detector;
use crate::effect::{Effects, Fact, Timer};
use crate::id::{NodeId, Subject, Task, TaskKind};
use crate::message::Message;
use crate::node::Node;
use crate::wire;

/// The nodes that seem down to one node.
#[derive(Clone, Debug)]
pub(crate) struct FailureDetector {
    of: NodeId,
    detector: Detector,
    /// The number of inputs so far.
    inputs: u64,
    suspects: Set<NodeId>,
    /// The number of probes to each node. It is never reset, so every probe has its own name.
    probes: Map<NodeId, u32>,
}

impl FailureDetector {
    /// The detector of a new process, to which all nodes seem up.
    pub(crate) fn new(of: NodeId, detector: Detector) -> Self {
        FailureDetector { of, detector, inputs: 0, suspects: Set::new(), probes: Map::new() }
    }

    /// Whether this node seems down.
    pub(crate) fn seems_down(&self, node: NodeId) -> bool {
        match self.detector {
            Detector::Timeouts | Detector::Phi => self.is_suspect(node),
            _ if node == self.of => false,
            Detector::Contrary => !self.is_suspect(node),
            Detector::Erratic => wire::hash(&(self.of, node, self.inputs)).0 & 1 == 1,
        }
    }

    /// Whether this node has been silent for too long.
    pub(super) fn is_suspect(&self, node: NodeId) -> bool {
        self.suspects.contains(&node)
    }

    pub(super) fn suspects(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.suspects.iter().copied()
    }

    /// Changes the kind of detector. The suspects are still probed.
    pub(super) fn set_kind(&mut self, detector: Detector) {
        self.detector = detector;
    }

    pub(super) fn count_input(&mut self) {
        self.inputs += 1;
    }
}

impl Node {
    /// A node did not answer `because` in time. The phi detector ignores single requests.
    pub(super) fn suspect(&mut self, node: NodeId, because: Subject, effects: &mut Effects) {
        if self.config.detector != Detector::Phi {
            self.believe_down(node, because, effects);
        }
    }

    pub(super) fn believe_down(&mut self, node: NodeId, because: Subject, effects: &mut Effects) {
        if node != self.id() && self.detector.suspects.insert(node) {
            effects.note(Fact::Suspected { node, because });
            effects.arm(Timer::Probe(node), self.config.probe_every);
        }
    }

    /// A node has answered something.
    pub(super) fn believe_up(&mut self, node: NodeId, effects: &mut Effects) {
        if self.detector.suspects.remove(&node) {
            effects.note(Fact::SuspicionCleared { node });
            effects.disarm(Timer::Probe(node));
            self.start_hint_scan(effects);
        }
    }

    pub(super) fn probe(&mut self, node: NodeId, effects: &mut Effects) {
        if !self.detector.is_suspect(node) {
            return;
        }
        let firing = self.detector.probes.entry(node).or_default();
        *firing += 1;
        let task = Task { boot: self.boot, kind: TaskKind::Probe(node), firing: *firing };
        effects.send(node, Message::Ping(task));
        effects.arm(Timer::Probe(node), self.config.probe_every);
    }
}
