//! The results that playback waits for after a command.

use dynamo_analysis::condition::{blocks_writes, settling};
use dynamo_core::{NodeId, RequestId};
use dynamo_sim::script::FaultChange;
use dynamo_sim::{Command, View};

use crate::trace::hold;

/// The results that playback waits for.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Awaited {
    pub(super) requests: Vec<RequestId>,
    /// Whether nodes have become reachable again.
    pub(super) recovery: bool,
    /// The number of membership changes that must have completed.
    pub(super) changes: Option<usize>,
    /// Whether the last command released a write that no client waits for.
    pub(super) release: bool,
    /// The node that has been told to run anti-entropy.
    pub(super) repair: Option<NodeId>,
}

impl Awaited {
    /// Adds the result of a command that is given in this state. False for faults and settings,
    /// which take effect at once.
    pub fn add(&mut self, view: &View, command: &Command) -> bool {
        let changes = view.newest().history.len();
        let released = hold::released(view, command);
        self.release =
            released.is_some_and(|it| it.message.as_write().is_some()) && view.under_way.is_empty();
        match command {
            Command::Message(message, _) if released.is_some() => {
                self.requests.push(message.request)
            }
            Command::Repair(node) => self.repair = Some(*node),
            Command::Operation(operation) => self.requests.push(operation.request),
            Command::Membership { .. } => {
                self.changes = Some(changes.max(self.changes.unwrap_or(0)) + 1)
            }
            _ if makes_nodes_reachable(command) => {
                self.recovery = true;
                // A membership change may have been waiting for these nodes.
                self.changes = self.changes.or(settling::is_changing(view).then_some(changes));
            }
            _ => return false,
        }
        true
    }

    /// Everything that is unfinished in a state: its requests and, unless they race with a held
    /// message, a recovery and a membership change.
    pub(crate) fn unfinished(view: &View) -> Awaited {
        let requests = view.clients.keys().filter_map(|it| Some(view.requests.last_of(*it)?.0));
        let mut all = Awaited { requests: requests.collect(), ..Awaited::default() };
        if dynamo_sim::hold::held(view).next().is_none() {
            all.add(view, &Command::Heal);
        }
        all
    }

    /// Whether there is nothing but requests to wait for.
    pub(crate) fn is_only_requests(&self) -> bool {
        !self.recovery && self.changes.is_none() && self.repair.is_none()
    }

    /// Whether there is nothing to wait for.
    pub fn is_empty(&self) -> bool {
        *self == Awaited::default()
    }
}

/// Whether a command ends a fault that has kept writes from nodes, which can now catch up.
fn makes_nodes_reachable(command: &Command) -> bool {
    matches!(command.fault_change(), Some(FaultChange::Ends(kind)) if blocks_writes(kind))
}
