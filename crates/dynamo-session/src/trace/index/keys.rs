//! Finds the key that a record is about.

use dynamo_core::id::Subject;
use dynamo_core::{Fact, Key, Message, Operation, RequestId};
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::{EventId, Record, Trace};

use super::RunIndex;

pub(super) struct Reader<'a> {
    pub(super) trace: &'a Trace,
    pub(super) index: &'a RunIndex,
}

impl Reader<'_> {
    fn request_key(&self, request: &RequestId) -> Option<Key> {
        let requests = &self.index.requests;
        let at = requests.binary_search_by_key(request, |(other, _)| *other).ok()?;
        requests.get(at).map(|(_, key)| key.clone())
    }

    fn message(&self, sent: EventId) -> Option<&Message> {
        self.trace.message(sent).map(|(_, message)| message)
    }

    pub(super) fn key(&self, record: &Record) -> Option<Key> {
        match &record.event {
            TraceEvent::OperationStarted(started) => Some(started.key.clone()),
            TraceEvent::OperationEnded { request, .. }
            | TraceEvent::OperationRetried { request, .. } => self.request_key(request),
            TraceEvent::MessageSent { message, .. } => self.message_key(message),
            TraceEvent::MessageCopied { original: sent, .. }
            | TraceEvent::MessageArrived { sent }
            | TraceEvent::MessageLost { sent, .. }
            | TraceEvent::MessageDelayed { sent, .. }
            | TraceEvent::MessageAltered { sent, .. } => self.message_key(self.message(*sent)?),
            TraceEvent::DiskCompleted { asked, .. } => {
                self.trace.operation(*asked).and_then(operation_key).cloned()
            }
            TraceEvent::Noted { fact, .. } | TraceEvent::ClientNoted { fact, .. } => {
                self.fact_key(fact)
            }
            _ => None,
        }
    }

    fn message_key(&self, message: &Message) -> Option<Key> {
        message.key().cloned().or_else(|| self.subject_key(&message.subject()))
    }

    fn subject_key(&self, subject: &Subject) -> Option<Key> {
        match subject {
            Subject::Request(request) => self.request_key(request),
            Subject::Poll(_) => None,
            Subject::Task(task) => task.kind.key().cloned(),
        }
    }

    fn fact_key(&self, fact: &Fact) -> Option<Key> {
        match fact {
            Fact::Coordinates { key, .. }
            | Fact::WriteMissed { key, .. }
            | Fact::HintKept { key, .. }
            | Fact::HintSent { key, .. }
            | Fact::HintDelivered { key, .. }
            | Fact::HintDeleted { key, .. }
            | Fact::HintUpdated { key, .. }
            | Fact::TombstoneRetained { key, .. }
            | Fact::TombstoneCollected { key }
            | Fact::ReadRepair { key, .. }
            | Fact::KeyRepaired { key, .. }
            | Fact::NotAReplica { key, .. }
            | Fact::Discards { key }
            | Fact::ReplicaDropped { key }
            | Fact::HintRerouted { key, .. } => Some(key.clone()),
            Fact::Suspected { because, .. } => self.subject_key(because),
            Fact::SectorCorrupted { slot } => Some(slot.key.clone()),
            _ => self.request_key(&request_of(fact)?),
        }
    }
}

/// The request that a protocol event is about.
fn request_of(fact: &Fact) -> Option<RequestId> {
    match fact {
        Fact::Forwarded { request, .. }
        | Fact::DuplicateIgnored { request }
        | Fact::RequestRejected { request, .. }
        | Fact::QuorumMet { request, .. }
        | Fact::QuorumMissed { request, .. }
        | Fact::LateResponse { request, .. }
        | Fact::FallbackChosen { request, .. }
        | Fact::CoordinatorChosen { request, .. }
        | Fact::ClientRouted { request, .. }
        | Fact::ResponseResent { request }
        | Fact::NotFound { request, .. }
        | Fact::QuorumUnreachable { request, .. }
        | Fact::Conflict { request, .. }
        | Fact::Coordinates { request, .. }
        | Fact::WriteMissed { request, .. }
        | Fact::ReadRepair { request, .. }
        | Fact::DurableWriteRequested { request, .. }
        | Fact::ClockTruncated { request, .. }
        | Fact::WriteDiscarded { request }
        | Fact::Suspected { because: Subject::Request(request), .. } => Some(*request),
        _ => None,
    }
}

pub(super) fn operation_key(operation: &Operation) -> Option<&Key> {
    match operation {
        Operation::Update { slot, .. }
        | Operation::Merge { slot, .. }
        | Operation::Remove { slot, .. }
        | Operation::ReadSlot { slot } => Some(&slot.key),
        Operation::Read { key } | Operation::Examine { key } => Some(key),
        Operation::ScanHints { .. }
        | Operation::ScanKeys { .. }
        | Operation::ScanAll { .. }
        | Operation::Keep { .. }
        | Operation::Sync => None,
    }
}
