//! Follows repairs and joins, so that a row can say what a crash or a command means for one that is
//! unfinished.

use dynamo_core::{BadChange, Change, Fact, NodeId};

use crate::script::Command;
use crate::trace::{EventId, Record, Refused, TraceEvent};

/// What a record means for an unfinished operation of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Remark {
    RepairAbandoned,
    RepairQueued,
    StillJoining,
}

/// Identifies the crashes and commands of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Source {
    Crash(Option<EventId>),
    Line(u32),
}

#[derive(Clone, Debug, Default)]
pub(super) struct Unfinished {
    /// A node for each repair that runs or is queued.
    repairing: Vec<NodeId>,
    joining: Vec<NodeId>,
    remarks: Vec<((Source, NodeId), Remark)>,
}

impl Unfinished {
    pub(super) fn see(&mut self, record: &Record) {
        if let Some((subject @ (_, node), remark)) = candidate(record) {
            let busy = if remark == Remark::StillJoining { &self.joining } else { &self.repairing };
            self.remarks.extend(busy.contains(&node).then_some((subject, remark)));
        }
        match &record.event {
            TraceEvent::CommandApplied { command: Command::Repair(node), .. } => {
                self.repairing.push(*node);
            }
            TraceEvent::Noted { node, fact: Fact::RepairEnded { .. } } => {
                if let Some(index) = self.repairing.iter().position(|it| it == node) {
                    self.repairing.remove(index);
                }
            }
            TraceEvent::NodeCrashed { node } => self.repairing.retain(|it| it != node),
            TraceEvent::CommandApplied { command: Command::Membership { change, .. }, .. } => {
                self.joining.retain(|it| Some(*it) != change.node());
                self.joining.extend(change.joiner());
            }
            TraceEvent::Noted {
                fact: Fact::ChangeInEffect { change, .. } | Fact::ChangeRefused { change, .. },
                ..
            } => self.joining.retain(|it| Some(*it) != change.joiner()),
            _ => {}
        }
    }

    /// The remark on a record that was seen, and its node.
    pub(super) fn remark(&self, record: &Record) -> Option<(Remark, NodeId)> {
        let found = candidate(record).filter(|it| self.remarks.contains(it));
        found.map(|((_, node), remark)| (remark, node))
    }
}

/// The remark that a record gets if the operation of its node is unfinished.
fn candidate(record: &Record) -> Option<((Source, NodeId), Remark)> {
    Some(match &record.event {
        TraceEvent::NodeCrashed { node } => {
            ((Source::Crash(record.cause), *node), Remark::RepairAbandoned)
        }
        TraceEvent::CommandApplied { line, command: Command::Repair(node) } => {
            ((Source::Line(*line), *node), Remark::RepairQueued)
        }
        TraceEvent::CommandRefused {
            line,
            command: Command::Membership { change: Change::Replace { dead, .. }, .. },
            why: Refused::Membership(BadChange::NoMember(node)),
        } if dead == node => ((Source::Line(*line), *node), Remark::StillJoining),
        _ => return None,
    })
}
