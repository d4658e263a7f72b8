//! The decision behind what a node does: one of the same step, or the one to coordinate a request.

use dynamo_core::id::Subject;
use dynamo_core::{Endpoint, Fact, Message, Operation, RequestId};
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::{EventId, Record};

use super::chain::Chain;

impl Chain<'_> {
    /// The decision for which a node has sent a message or asked its disk.
    pub(super) fn reason(&self, id: EventId, record: &Record) -> Option<EventId> {
        let cause = record.cause?;
        let fits = |fact: &Fact| match &record.event {
            TraceEvent::MessageSent { name, message, .. } => {
                explains(fact, name.to, &name.subject, message)
            }
            TraceEvent::DiskAsked { operation: Operation::Remove { slot, .. }, .. } => {
                matches!(fact, Fact::HintDelivered { key, .. } | Fact::HintRerouted { key, .. }
                    if *key == slot.key)
            }
            _ => false,
        };
        let step = self.before(id).take_while(|(other, _)| *other > cause);
        let mut noted = step.filter(|(_, other)| other.cause == Some(cause));
        let found = noted.find(|(_, other)| match &other.event {
            TraceEvent::Noted { fact, .. } | TraceEvent::ClientNoted { fact, .. } => fits(fact),
            _ => false,
        });
        found.map(|(id, _)| id).or_else(|| self.choice_of_replicas(id, record))
    }

    /// For a message to a replica: the decision which replicas to ask.
    fn choice_of_replicas(&self, id: EventId, record: &Record) -> Option<EventId> {
        let TraceEvent::MessageSent { name, message, .. } = &record.event else { return None };
        let Subject::Request(request) = &name.subject else { return None };
        let asks = message.as_write().is_some() || matches!(**message, Message::Read(_));
        if !asks {
            return None;
        }
        self.coordinates(id, name.from, *request)
    }

    /// The event before another in which an endpoint began to coordinate a request.
    pub(super) fn coordinates(
        &self,
        id: EventId,
        by: Endpoint,
        request: RequestId,
    ) -> Option<EventId> {
        let has_begun = |record: &Record| matches!(&record.event, TraceEvent::OperationStarted(it) if it.request == request);
        let since = self.before(id).take_while(|(_, record)| !has_begun(record));
        let found = { since }.find(|(_, record)| {
            let (from, fact) = match &record.event {
                TraceEvent::Noted { node, fact } => (Endpoint::Node(*node), fact),
                TraceEvent::ClientNoted { client, fact } => (Endpoint::Client(*client), fact),
                _ => return false,
            };
            from == by && matches!(fact, Fact::Coordinates { request: it, .. } if *it == request)
        });
        found.map(|(id, _)| id)
    }

    /// The event that asked a disk, from the one that answered.
    pub(super) fn asked_before(&self, answer: Option<EventId>) -> Option<EventId> {
        let TraceEvent::DiskAnswered { completed, .. } = &self.record(answer?)?.event else {
            return None;
        };
        match &self.record(*completed)?.event {
            TraceEvent::DiskCompleted { asked, .. } => Some(*asked),
            _ => None,
        }
    }
}

/// Whether a message is a step of a comparison or a transfer, for which no decision is noted.
pub(super) fn is_step_of_repair(message: &Message) -> bool {
    matches!(
        message,
        Message::Mend(_) | Message::Hashes(_) | Message::History(_) | Message::RangeOffer(_)
    )
}

/// Whether a node sends a message because of a decision.
fn explains(fact: &Fact, to: Endpoint, subject: &Subject, message: &Message) -> bool {
    let Subject::Request(about) = subject else {
        return match fact {
            Fact::HintSent { owner, key } => {
                to == Endpoint::Node(*owner) && message.key() == Some(key)
            }
            _ => false,
        };
    };
    let is_reply = matches!(message, Message::PutReply(_) | Message::GetReply(_));
    match fact {
        Fact::QuorumMet { request, .. }
        | Fact::QuorumMissed { request, .. }
        | Fact::QuorumUnreachable { request, .. }
        | Fact::NotFound { request, .. }
        | Fact::ResponseResent { request }
        | Fact::RequestRejected { request, .. }
        | Fact::Conflict { request, .. } => is_reply && request == about,
        Fact::FallbackChosen { request, fallback, .. } => {
            request == about && to == Endpoint::Node(*fallback)
        }
        Fact::ReadRepair { request, node, .. } => request == about && to == Endpoint::Node(*node),
        Fact::Forwarded { request, to: other }
        | Fact::CoordinatorChosen { request, to: other, .. } => {
            request == about && to == Endpoint::Node(*other)
        }
        _ => false,
    }
}
