//! What became of a write to a replica. Sending one is only an attempt: a sentence that reports a
//! result needs the record in which a disk has stored it.

use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::{Endpoint, Fact, Key, NodeId, Operation, Outcome, RequestId, Slot, Versions};
use dynamo_sim::trace::{EventId, Trace};
use dynamo_sim::{TraceEvent, View};

use crate::causality::causes;

/// How a write ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fate {
    /// The disk has stored it.
    Stored,
    /// The disk already had these versions or later ones.
    Redundant,
    /// The disk had no room. This is the outcome that it reported, whatever fault was behind it.
    DiskFull,
    /// Its message did not arrive.
    Lost,
}

/// A write that has ended.
pub struct EndedWrite<'a> {
    /// The request or the task that it is part of.
    pub subject: Subject,
    /// Its sender.
    pub from: Endpoint,
    /// Its receiver, which is also the sender if a coordinator repairs its own replica.
    pub to: NodeId,
    /// The replica or the hint.
    pub slot: &'a Slot,
    /// What was sent.
    pub versions: &'a Versions,
    /// How it ended.
    pub fate: Fate,
}

impl<'a> EndedWrite<'a> {
    /// The write that ends with a record.
    pub fn ended_by(trace: &'a Trace, id: EventId) -> Option<Self> {
        let (to, asked, outcome) = match &trace.get(id)?.event {
            TraceEvent::DiskCompleted { node, asked, outcome } => (*node, *asked, outcome),
            TraceEvent::MessageLost { sent, .. } => {
                return EndedWrite::sent(trace, *sent, Fate::Lost);
            }
            _ => return None,
        };
        let fate = match outcome {
            Outcome::Merged { changed: true, .. } => Fate::Stored,
            Outcome::Merged { changed: false, .. } => Fate::Redundant,
            Outcome::NoRoom => Fate::DiskFull,
            _ => return None,
        };
        let Operation::Merge { slot, versions } = trace.operation(asked)? else { return None };
        for (id, cause) in causes(trace, asked) {
            match cause.event {
                TraceEvent::MessageArrived { sent } => {
                    return EndedWrite::sent(trace, sent, fate)
                        .filter(|write| write.slot.key == slot.key);
                }
                TraceEvent::DiskAsked { .. } if let Some(get) = own_repair(trace, id, to) => {
                    return Some(EndedWrite {
                        subject: get.into(),
                        from: to.into(),
                        to,
                        slot,
                        versions,
                        fate,
                    });
                }
                _ => {}
            }
        }
        None
    }

    /// The node that began the anti-entropy exchange, if the write is part of one.
    pub fn repairer(&self) -> Option<NodeId> {
        let Subject::Task(task) = &self.subject else { return None };
        matches!(task.kind, TaskKind::Repair { .. }).then_some(task.boot.node)
    }

    /// Whether its sender no longer owns the key, and wants to delete its copy.
    pub fn is_cleanup(&self) -> bool {
        matches!(&self.subject, Subject::Task(task) if matches!(task.kind, TaskKind::Return { .. }))
    }

    /// The write whose outcome a node handles in a record.
    pub fn behind(trace: &'a Trace, id: EventId) -> Option<Self> {
        // The record follows the disk's notice, which follows the operation's end.
        causes(trace, id).take(3).find_map(|(cause, _)| EndedWrite::ended_by(trace, cause))
    }

    fn sent(trace: &'a Trace, sent: EventId, fate: Fate) -> Option<Self> {
        let (name, message) = trace.message(sent)?;
        let (write, Endpoint::Node(to)) = (message.as_write()?, name.to) else { return None };
        let (subject, slot, versions) = (name.subject.clone(), &write.slot, &write.versions);
        Some(EndedWrite { subject, from: name.from, to, slot, versions, fate })
    }
}

/// The get for which a coordinator repairs its own replica. It notes that just before it has
/// `asked` its disk, and sends no message.
fn own_repair(trace: &Trace, asked: EventId, coordinator: NodeId) -> Option<RequestId> {
    let input = trace.get(asked)?.cause?;
    let mut earlier = (input.0..asked.0).rev().filter_map(|id| trace.get(EventId(id)));
    match earlier.find(|record| record.cause == Some(input))?.event {
        TraceEvent::Noted { fact: Fact::ReadRepair { request, node, .. }, .. }
            if node == coordinator =>
        {
            Some(request)
        }
        _ => None,
    }
}

/// Whether the sender of a transfer is still a primary of the key after the membership change.
pub fn sender_keeps_key(view: &View, sender: Endpoint, key: &Key) -> bool {
    let ring = view.newest().pending.as_ref().map_or(&view.ring, |pending| &pending.next);
    let owners = ring.preference(key, view.founding.n());
    owners.primaries().iter().any(|node| sender == (*node).into())
}
