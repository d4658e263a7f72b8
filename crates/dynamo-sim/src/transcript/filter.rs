//! Which records have a row in a transcript. What repeats without news has none: timers, disk queues,
//! answers of disks, further probes of a suspect, trees that a process builds again, and further
//! exchanges between two nodes whose trees are equal.

use dynamo_core::collections::Set;
use dynamo_core::fact::ExchangeEnd;
use dynamo_core::id::TaskKind;
use dynamo_core::message::{Found, MessageKind, Places};
use dynamo_core::storage::Removal;
use dynamo_core::{Endpoint, Fact, Message, NodeId, Operation, Outcome};

use crate::script::Command;
use crate::time::Time;
use crate::trace::{Record, Trace, TraceEvent};

/// Decides for one record after the other whether it has a row.
#[derive(Clone, Debug, Default)]
pub struct RowFilter {
    probes: Set<(NodeId, NodeId)>,
    exchanges: Set<(NodeId, NodeId)>,
    built: Set<NodeId>,
}

/// Whether a message repeats all the time.
fn is_periodic(message: &Message) -> bool {
    match message {
        Message::Ping(task) | Message::Pong(task) => matches!(task.kind, TaskKind::Heartbeat(_)),
        // If the histories differ, they follow in messages of their own.
        Message::Gossip(_) => true,
        _ => false,
    }
}

/// Whether a message is a step of every exchange: the roots, and that they are equal.
fn is_routine(message: &Message) -> bool {
    match message {
        Message::Compare(compare) => matches!(compare.at, Places::Roots(_)),
        Message::Hashes(hashes) => {
            matches!(&hashes.found, Found::Below(below) if below.is_empty())
        }
        _ => false,
    }
}

impl RowFilter {
    /// Whether the next record of a trace has a row.
    pub fn has(&mut self, trace: &Trace, record: &Record) -> bool {
        match &record.event {
            TraceEvent::CommandApplied { command, .. } => !matches!(command, Command::Operation(_)),
            TraceEvent::MessageSent { message, .. } if is_periodic(message) => false,
            TraceEvent::NodeStarted { boot } => {
                self.built.remove(&boot.node);
                record.moment.time > Time::ZERO
            }
            // Of the probes of a suspect, only the first has a row.
            TraceEvent::MessageSent { name, .. } if name.kind == MessageKind::Ping => {
                match (name.from, name.to) {
                    (Endpoint::Node(from), Endpoint::Node(to)) => self.probes.insert((from, to)),
                    _ => true,
                }
            }
            TraceEvent::MessageSent { message, .. } if is_routine(message) => false,
            TraceEvent::MessageCopied { original: sent, .. }
            | TraceEvent::MessageDelayed { sent, .. }
            | TraceEvent::MessageAltered { sent, .. } => {
                !trace.message(*sent).is_some_and(|(_, message)| is_routine(message))
            }
            TraceEvent::Noted { fact: Fact::AntiEntropyStarted { .. }, .. } => false,
            TraceEvent::Noted { node, fact: Fact::TreesBuilt { .. } } => self.built.insert(*node),
            TraceEvent::Noted {
                node,
                fact: Fact::AntiEntropyEnded { with, end: ExchangeEnd::Agreed, keys: 0, .. },
            } => self.exchanges.insert((*node, *with)),
            TraceEvent::DiskCompleted { asked, outcome, .. } => matches!(
                (trace.operation(*asked), outcome),
                (Some(Operation::Update { .. }), Outcome::Updated { .. } | Outcome::Rejected(_))
                    | (Some(Operation::Merge { .. }), Outcome::Merged { .. })
                    | (Some(Operation::Remove { .. }), Outcome::Removal(Removal::Removed))
            ),
            TraceEvent::Noted { node, fact } => {
                if let Fact::SuspicionCleared { node: other } = fact {
                    self.probes.remove(&(*node, *other));
                }
                true
            }
            TraceEvent::ClientNoted { .. } | TraceEvent::OperationRetried { .. } => true,
            TraceEvent::CommandRefused { .. }
            | TraceEvent::NodeCrashed { .. }
            | TraceEvent::OperationStarted(_)
            | TraceEvent::OperationEnded { .. }
            | TraceEvent::MessageSent { .. }
            | TraceEvent::DiskChanged { .. }
            | TraceEvent::DiskRecovered { .. } => true,
            TraceEvent::MessageLost { .. }
            | TraceEvent::MessageArrived { .. }
            | TraceEvent::DiskAsked { .. }
            | TraceEvent::DiskAnswered { .. }
            | TraceEvent::TimerArmed { .. }
            | TraceEvent::TimerDisarmed { .. }
            | TraceEvent::ClientTimerFired { .. }
            | TraceEvent::TimerFired { .. } => false,
        }
    }
}
