//! The messages in flight and the disk operations in progress.

use std::collections::BTreeMap;

use dynamo_core::collections::Map;
use dynamo_core::id::Subject;
use dynamo_core::message::MessageName;
use dynamo_core::{Message, NodeId, Operation, Outcome, RequestId, Shared, Timer, Versions};
use dynamo_sim::trace::{EventId, Record};
use dynamo_sim::{Time, TraceEvent};

#[derive(Clone, Debug)]
pub(crate) struct Flight {
    pub(crate) name: MessageName,
    pub(crate) message: Shared<Message>,
    /// When it, or its original, was sent.
    pub(crate) sent: Time,
    /// When the network delivers it, and the event that set this time.
    pub(crate) due: (EventId, Time),
}

/// What a replica or a disk responds.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Reply {
    Stored,
    Read(Versions),
    NotMine,
}

#[derive(Clone, Debug)]
pub(crate) struct DiskTask {
    node: NodeId,
    pub(crate) operation: Operation,
    /// The request for which a coordinator uses its own disk.
    pub(crate) request: Option<RequestId>,
    pub(crate) reply: Option<Reply>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Io {
    pub(crate) flights: BTreeMap<EventId, Flight>,
    /// The message that the last event delivered or lost.
    pub(crate) landed: Option<Flight>,
    /// Disk operations by their last event, until their nodes have acted on the result.
    pub(crate) disks: Map<EventId, DiskTask>,
    /// The last input of a node, and the request that it coordinates on it, if any.
    input: Option<(EventId, Option<RequestId>)>,
}

impl Io {
    /// Whether a node's disk has stored a history that the node does not use yet.
    pub(crate) fn is_switching(&self, node: NodeId) -> bool {
        self.disks.iter().any(|(id, it)| {
            let is_answered = self.input.is_some_and(|input| input.0 == *id);
            let is_history = matches!(it.operation, Operation::Keep { .. });
            it.node == node && is_history && it.reply.is_some() && !is_answered
        })
    }

    fn input(&mut self, id: EventId, request: Option<RequestId>) {
        if let Some((last, _)) = self.input.replace((id, request)) {
            self.disks.remove(&last);
        }
    }

    pub(crate) fn see(&mut self, id: EventId, record: &Record) {
        self.landed = None;
        match &record.event {
            TraceEvent::MessageSent { name, message, due } => {
                let (name, message) = (name.clone(), message.clone());
                let (sent, due) = (record.moment.time, (id, *due));
                self.flights.insert(id, Flight { name, message, sent, due });
            }
            TraceEvent::MessageCopied { original, due } => {
                let Some(copy) = self.flights.get(original).cloned() else { return };
                self.flights.insert(id, Flight { due: (id, *due), ..copy });
            }
            TraceEvent::MessageDelayed { sent, due } => {
                let Some(flight) = self.flights.get_mut(sent) else { return };
                flight.due = (id, *due);
            }
            TraceEvent::MessageLost { sent, .. } => self.landed = self.flights.remove(sent),
            TraceEvent::MessageArrived { sent } => {
                self.landed = self.flights.remove(sent);
                let request =
                    self.landed.as_ref().and_then(|it| match (&*it.message, &it.name.subject) {
                        // The receiver acts as a replica.
                        (Message::Read(_) | Message::Write(_) | Message::DurableWrite(_), _) => {
                            None
                        }
                        (_, Subject::Request(request)) => Some(*request),
                        _ => None,
                    });
                self.input(id, request);
            }
            TraceEvent::TimerFired { timer, .. } => match *timer {
                Timer::Silence(it)
                | Timer::Deadline(it)
                | Timer::Stragglers(it)
                | Timer::Handover(it) => self.input(id, Some(it)),
                _ => self.input(id, None),
            },
            TraceEvent::DiskAsked { node, operation, .. } => {
                let input = self.input.filter(|it| record.cause == Some(it.0));
                let request = match operation {
                    Operation::Update { request, .. } => Some(*request),
                    Operation::Read { .. } | Operation::Merge { .. } => input.and_then(|it| it.1),
                    _ => None,
                };
                let (node, operation) = (*node, operation.clone());
                self.disks.insert(id, DiskTask { node, operation, request, reply: None });
            }
            TraceEvent::DiskCompleted { asked, outcome, .. } => {
                let Some(task) = self.disks.remove(asked) else { return };
                let reply = match outcome {
                    Outcome::Read(versions) => Some(Reply::Read(versions.clone())),
                    Outcome::Updated { .. } | Outcome::Merged { .. } | Outcome::Kept => {
                        Some(Reply::Stored)
                    }
                    _ => None,
                };
                self.disks.insert(id, DiskTask { reply, ..task });
            }
            TraceEvent::DiskAnswered { completed, .. } => {
                let Some(task) = self.disks.remove(completed) else { return };
                self.input(id, task.request);
                self.disks.insert(id, task);
            }
            TraceEvent::NodeCrashed { node } => self.disks.retain(|_, it| it.node != *node),
            _ => {}
        }
    }
}
