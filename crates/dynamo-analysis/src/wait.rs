//! A wait, which the steps find and the stage draws.

use dynamo_core::{Key, NodeId, Timer};
use dynamo_sim::Time;

/// A timer on which the next event depends.
#[derive(Clone, Debug, PartialEq)]
pub struct TimerWait {
    /// The node that waits.
    pub node: NodeId,
    /// The nodes that have not responded, or the owner of the hint.
    pub peers: Vec<NodeId>,
    /// The key of the request or the hint.
    pub key: Key,
    /// The node's timer.
    pub timer: Timer,
    /// From when it is drawn.
    pub start: Time,
    /// When it fires.
    pub due: Time,
}

impl TimerWait {
    /// Whether a hint waits, and not a request.
    pub fn is_for_hint(&self) -> bool {
        matches!(self.timer, Timer::HintScan | Timer::Probe(_))
    }
}
