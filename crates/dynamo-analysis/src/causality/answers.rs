//! The answers that a decision rests on.

use dynamo_core::{Endpoint, NodeId, RequestId};
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::EventId;

use super::chain::{Chain, ChainRole};
use crate::account::{Account, Attempt};

impl Chain<'_> {
    /// Adds what had reached the coordinator when it decided: the answers to a read, or the replicas
    /// that had stored a write.
    pub(super) fn answers(&mut self, id: EventId, by: Endpoint, request: RequestId) {
        let Some(account) = self.account(request, id) else { return };
        let Some(attempt) = account.attempts.iter().rfind(|it| it.coordinator == by) else {
            return;
        };
        let role = if account.is_get() { ChainRole::Answered } else { ChainRole::Cause };
        for (node, answer) in self.responses(attempt) {
            let is_own = by == node.into();
            let messages = if is_own { Vec::new() } else { self.messages_of_answer(answer) };
            let stored = self.stored_for(answer).filter(|_| !is_own && !account.is_get());
            self.add(stored.unwrap_or(answer), role.clone(), &messages);
        }
    }

    /// The account of a request before an event.
    pub(super) fn account(&self, request: RequestId, before: EventId) -> Option<Account> {
        let (began, _) = self.before(before).find(|(_, record)| {
            matches!(&record.event, TraceEvent::OperationStarted(it) if it.request == request)
        })?;
        Account::without_rings(self.trace, began, before)
    }

    /// The nodes that responded in time, each with its message or with the coordinator's own disk
    /// operation.
    pub(super) fn responses(&self, attempt: &Attempt) -> Vec<(NodeId, EventId)> {
        let responses = attempt.responders().into_iter().filter_map(|contact| {
            match self.record(contact.response?)?.event {
                TraceEvent::MessageArrived { sent: answer }
                | TraceEvent::DiskAnswered { completed: answer, .. } => {
                    Some((contact.replica.node, self.original(answer)))
                }
                _ => None,
            }
        });
        responses.collect()
    }

    /// The message that an event duplicates, or else the event.
    fn original(&self, id: EventId) -> EventId {
        match self.record(id).map(|record| &record.event) {
            Some(TraceEvent::MessageCopied { original, .. }) => self.original(*original),
            _ => id,
        }
    }

    /// The disk operation that is acknowledged.
    fn stored_for(&self, ack: EventId) -> Option<EventId> {
        let answered = self.record(ack)?.cause?;
        match &self.record(answered)?.event {
            TraceEvent::DiskAnswered { completed, .. } => Some(*completed),
            _ => None,
        }
    }

    /// An answer and the message that asked for it.
    pub(super) fn messages_of_answer(&self, answer: EventId) -> Vec<EventId> {
        let mut messages = vec![answer];
        let mut at = self.record(answer).and_then(|record| record.cause);
        while let Some(id) = at {
            let Some(record) = self.record(id) else { break };
            at = match &record.event {
                TraceEvent::DiskAnswered { completed, .. } => Some(*completed),
                TraceEvent::DiskCompleted { asked, .. } => Some(*asked),
                TraceEvent::DiskAsked { .. } => record.cause,
                TraceEvent::MessageArrived { sent } => {
                    messages.push(*sent);
                    None
                }
                _ => None,
            };
        }
        messages
    }
}
