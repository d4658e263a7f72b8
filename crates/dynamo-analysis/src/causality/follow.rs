//! Follows the recorded causes of an event back to commands and clients.

use dynamo_core::id::Subject;
use dynamo_core::{Endpoint, Fact, Key, NodeId, Outcome};
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::{EventId, Record};

use super::chain::{Chain, ChainRole};
use super::decisions::is_step_of_repair;

impl Chain<'_> {
    /// Follows the causes of an event, and adds the steps that tell something.
    pub(crate) fn follow(&mut self, id: EventId) {
        let mut at = Some(id);
        let mut messages: Vec<EventId> = Vec::new();
        while let Some(id) = at {
            if self.followed.contains(&id) {
                return;
            }
            self.followed.push(id);
            let Some(record) = self.record(id) else { return };
            at = match &record.event {
                TraceEvent::MessageArrived { sent } => Some(*sent),
                TraceEvent::MessageCopied { original, .. } => Some(*original),
                TraceEvent::MessageSent { message, .. } => {
                    messages.push(id);
                    if is_step_of_repair(message) {
                        self.add(id, ChainRole::Cause, &[]);
                    }
                    self.reason(id, record).or(record.cause)
                }
                TraceEvent::DiskAnswered { completed, .. } => Some(*completed),
                TraceEvent::DiskCompleted { asked, outcome, .. } => {
                    if matches!(outcome, Outcome::Updated { .. } | Outcome::Merged { .. }) {
                        self.add(id, ChainRole::Cause, &std::mem::take(&mut messages));
                    }
                    Some(*asked)
                }
                TraceEvent::DiskAsked { .. } => self.reason(id, record).or(record.cause),
                TraceEvent::TimerFired { node, timer } => {
                    let is_armed = |record: &Record| {
                        matches!(&record.event, TraceEvent::TimerArmed { node: by, timer: other, .. }
                            if by == node && other == timer)
                    };
                    let armed = self.before(id).find(|(_, record)| is_armed(record));
                    armed.and_then(|(_, record)| record.cause)
                }
                TraceEvent::TimerArmed { .. } | TraceEvent::TimerDisarmed { .. } => record.cause,
                TraceEvent::Noted { node, fact } => {
                    self.add(id, ChainRole::Cause, &std::mem::take(&mut messages));
                    self.fact(id, (*node).into(), fact, record.cause)
                }
                TraceEvent::ClientNoted { client, fact } => {
                    self.add(id, ChainRole::Cause, &std::mem::take(&mut messages));
                    self.fact(id, (*client).into(), fact, record.cause)
                }
                TraceEvent::OperationStarted(_) => {
                    self.add(id, ChainRole::Cause, &std::mem::take(&mut messages));
                    None
                }
                TraceEvent::OperationEnded { request, ended } => {
                    self.add(id, ChainRole::Cause, &std::mem::take(&mut messages));
                    self.end_of_operation(id, *request, ended);
                    record.cause
                }
                TraceEvent::MessageLost { sent, .. } => {
                    self.add(id, ChainRole::Cause, &[*sent]);
                    self.cause_of_loss(id);
                    Some(*sent)
                }
                // A crash tells of its command.
                TraceEvent::NodeCrashed { .. } => {
                    self.add(id, ChainRole::Cause, &[]);
                    None
                }
                TraceEvent::NodeStarted { .. } | TraceEvent::DiskChanged { .. } => {
                    self.add(id, ChainRole::Cause, &[]);
                    record.cause.filter(|_| matches!(record.event, TraceEvent::DiskChanged { .. }))
                }
                TraceEvent::CommandApplied { command, .. } => {
                    if !command.is_told_by_its_effects() {
                        self.add(id, ChainRole::Cause, &[]);
                    }
                    record.cause
                }
                TraceEvent::CommandRefused { .. }
                | TraceEvent::OperationRetried { .. }
                | TraceEvent::MessageDelayed { .. }
                | TraceEvent::MessageAltered { .. }
                | TraceEvent::DiskRecovered { .. } => {
                    self.add(id, ChainRole::Cause, &[]);
                    record.cause
                }
                TraceEvent::ClientTimerFired { .. } => None,
            };
        }
    }

    /// Adds what a decision rests on, and returns the event whose causes are followed next.
    fn fact(
        &mut self,
        id: EventId,
        by: Endpoint,
        fact: &Fact,
        cause: Option<EventId>,
    ) -> Option<EventId> {
        match fact {
            Fact::QuorumMet { request, .. }
            | Fact::NotFound { request, .. }
            | Fact::Conflict { request, .. }
            | Fact::ReadRepair { request, .. } => {
                self.answers(id, by, *request);
                self.coordinates(id, by, *request)
            }
            Fact::QuorumMissed { request, .. } | Fact::QuorumUnreachable { request, .. } => {
                self.answers(id, by, *request);
                self.silences(id, by, *request);
                self.coordinates(id, by, *request)
            }
            Fact::RequestRejected { .. } => {
                self.suspicions(id, by, None);
                cause
            }
            Fact::FallbackChosen { missing, request, .. } => {
                self.suspicions(id, by, Some(*missing));
                self.coordinates(id, by, *request)
            }
            Fact::Coordinates { replicas, .. } => {
                for missing in replicas.iter().filter_map(|replica| replica.hint()) {
                    self.suspicions(id, by, Some(missing));
                }
                cause
            }
            Fact::Suspected { node, because } => {
                self.silence(id, by, *node, because);
                match because {
                    Subject::Request(request) => self.coordinates(id, by, *request),
                    Subject::Task(_) | Subject::Poll(_) => None,
                }
            }
            Fact::WriteMissed { request, primary, .. } => {
                self.silence(id, by, *primary, &Subject::Request(*request));
                self.coordinates(id, by, *request)
            }
            Fact::HintSent { owner, key } => {
                self.stored_hint(id, by, *owner, key);
                None
            }
            // The fact itself says that the hint is on disk.
            Fact::HintKept { .. } => self.asked_before(cause).or(cause),
            _ => cause,
        }
    }

    /// When a hint that is offered was stored, and that its owner is back.
    fn stored_hint(&mut self, id: EventId, by: Endpoint, owner: NodeId, key: &Key) {
        let mut is_back = None;
        let mut kept = None;
        for (other, record) in self.before(id) {
            let TraceEvent::Noted { node, fact } = &record.event else { continue };
            if Endpoint::Node(*node) != by {
                continue;
            }
            match fact {
                Fact::SuspicionCleared { node } if *node == owner => {
                    is_back = is_back.or(Some(other));
                }
                Fact::HintKept { owner: whose, key: of } if *whose == owner && of == key => {
                    kept = Some(other);
                    break;
                }
                _ => {}
            }
        }
        if let Some(up) = is_back {
            self.add(up, ChainRole::Cause, &[]);
        }
        // The restart of the owner may be known before the keeper notices it.
        let started = self.before(id).find(|(_, record)| {
            matches!(&record.event, TraceEvent::NodeStarted { boot } if boot.node == owner)
        });
        if let (Some((started, _)), Some(kept)) = (started, kept)
            && started > kept
        {
            self.add(started, ChainRole::Cause, &[]);
        }
        if let Some(kept) = kept {
            self.follow(kept);
        }
    }
}
