//! What an operation returned, and what it did not: versions in conflict, missed versions, no answer.

use dynamo_core::id::Subject;
use dynamo_core::message::MessageKind;
use dynamo_core::{Endpoint, Fact, NodeId, Operation, Outcome, RequestId, Store};
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::{Ended, EventId};

use super::chain::{Chain, ChainRole};
use super::puts::{MOST_MISSING, Put, covered, holds};

/// The most versions whose writers are named.
const MOST_WRITERS: usize = 4;

impl Chain<'_> {
    /// Adds what the end of an operation rests on beside the answer.
    pub(super) fn end_of_operation(&mut self, id: EventId, request: RequestId, ended: &Ended) {
        let Some((started, as_begun)) = self.started(request) else { return };
        self.add(started, ChainRole::Cause, &[]);
        if let Ended::Found { siblings } = ended {
            let puts = self.puts(&as_begun.key, id);
            let found: Vec<RequestId> = siblings.iter().map(|it| it.request).collect();
            self.writers(&puts, &found);
            self.missed(id, started, request, &puts, &found);
        }
        if self.record(id).is_some_and(|record| record.cause.is_none()) {
            self.no_answer(id, started, request);
        }
    }

    /// Adds who wrote the versions that were found, and that they had not seen each other.
    fn writers(&mut self, puts: &[Put], found: &[RequestId]) {
        let writers = puts.iter().rev().filter(|put| found.contains(&put.request));
        for put in writers.take(MOST_WRITERS) {
            let covered = covered(puts, std::slice::from_ref(&put.request));
            let others: Vec<RequestId> =
                found.iter().copied().filter(|other| !covered.contains(other)).collect();
            let role =
                if others.is_empty() { ChainRole::Cause } else { ChainRole::Unseen { others } };
            self.add(put.started, role, &[]);
            self.duplicates(put);
        }
    }

    /// If a put was coordinated twice, adds both coordinators and what made the second one try.
    fn duplicates(&mut self, put: &Put) {
        let (mut causes, mut first_dot) = (Vec::new(), None);
        let is_about = |sent: &EventId| {
            self.trace.message(*sent).is_some_and(|(name, _)| {
                name.subject == Subject::Request(put.request)
                    && matches!(
                        name.kind,
                        MessageKind::Taken | MessageKind::PutReply | MessageKind::Put
                    )
            })
        };
        for (id, record) in self.from(put.started) {
            match &record.event {
                TraceEvent::Noted {
                    fact:
                        Fact::Coordinates { request, .. }
                        | Fact::QuorumMissed { request, .. }
                        | Fact::Suspected { because: Subject::Request(request), .. },
                    ..
                }
                | TraceEvent::OperationRetried { request, .. }
                    if *request == put.request =>
                {
                    causes.push(id)
                }
                TraceEvent::MessageLost { sent, .. }
                | TraceEvent::MessageCopied { original: sent, .. }
                    if is_about(sent) =>
                {
                    causes.push(id)
                }
                TraceEvent::DiskCompleted {
                    asked, outcome: Outcome::Updated { dot, .. }, ..
                } => {
                    let own = matches!(self.trace.operation(*asked),
                        Some(Operation::Update { request, .. }) if *request == put.request);
                    if own && *first_dot.get_or_insert(dot) != dot {
                        causes.iter().for_each(|cause| self.add(*cause, ChainRole::Cause, &[]));
                        return self.essential.append(&mut causes);
                    }
                }
                _ => {}
            }
        }
    }

    /// Adds the puts that had succeeded when the read began but were not found, and why.
    fn missed(
        &mut self,
        id: EventId,
        started: EventId,
        read: RequestId,
        puts: &[Put],
        found: &[RequestId],
    ) {
        let covered_by_found = covered(puts, found);
        let is_missed = |put: &&Put| {
            put.stored.is_some_and(|stored| stored < started)
                && !covered_by_found.contains(&put.request)
        };
        let mut missed: Vec<&Put> = puts.iter().filter(is_missed).collect();
        let replaced: Vec<RequestId> =
            missed.iter().flat_map(|put| &put.replaces).copied().collect();
        let older = covered(puts, &replaced);
        missed.retain(|put| !older.contains(&put.request));
        let account = self.account(read, EventId(id.0 + 1));
        let attempt = account.as_ref().and_then(|account| account.success());
        let answered = attempt.map(|attempt| self.responses(attempt)).unwrap_or_default();
        for put in missed.iter().rev().take(MOST_MISSING) {
            let Some(stored) = put.stored else { continue };
            self.add(stored, ChainRole::Missed { by: read }, &[]);
            for (node, reply) in &answered {
                self.why_missing(*node, put.request, *reply);
            }
            self.holders(put.request, &answered, id);
        }
    }

    /// Adds why a node did not have a put at an event.
    pub(super) fn why_missing(&mut self, node: NodeId, put: RequestId, at: EventId) {
        let copy = self.copy_for(node, put, at);
        if let Some(sent) = copy {
            return match self.end_of_message(sent) {
                Some((lost, false)) => {
                    self.add(lost, ChainRole::Cause, &[sent]);
                    self.cause_of_loss(lost);
                }
                Some((arrived, true)) if arrived < at => self.lost_since(node, at),
                _ => self.add(sent, ChainRole::UnderWay, &[]),
            };
        }
        // Nothing was sent to it, because its coordinator believed that it is down.
        let coordinates = self.from(EventId(0)).take_while(|(id, _)| *id < at);
        let mut coordinates = coordinates.filter_map(|(id, record)| match &record.event {
            TraceEvent::Noted { node, fact: Fact::Coordinates { request, .. } }
                if *request == put =>
            {
                Some((id, Endpoint::Node(*node)))
            }
            _ => None,
        });
        let Some((id, by)) = coordinates.next() else { return };
        if by != Endpoint::Node(node) {
            self.suspicions(id, by, Some(node));
        }
    }

    /// The message that brings a put to a replica, if it was sent before an event.
    fn copy_for(&self, node: NodeId, put: RequestId, at: EventId) -> Option<EventId> {
        let found = self.before(at).find(|(_, record)| match &record.event {
            TraceEvent::MessageSent { name, message, .. } => {
                name.to == Endpoint::Node(node)
                    && name.subject == Subject::Request(put)
                    && matches!(name.kind, MessageKind::Write | MessageKind::DurableWrite)
                    && message.as_write().is_some_and(|write| write.slot.store == Store::Main)
            }
            _ => false,
        });
        found.map(|(id, _)| id)
    }

    /// Follows the last fault of a disk.
    fn lost_since(&mut self, node: NodeId, at: EventId) {
        let fault = self.before(at).find(|(_, record)| {
            matches!(&record.event, TraceEvent::DiskChanged { node: it, .. } if *it == node)
        });
        if let Some((id, _)) = fault {
            self.follow(id);
        }
    }

    /// Adds the nodes that had the put but were not asked, and why they are down if they are.
    fn holders(&mut self, put: RequestId, answered: &[(NodeId, EventId)], at: EventId) {
        let mut held: Vec<(EventId, NodeId)> = Vec::new();
        for (id, record) in self.from(EventId(0)).take_while(|(id, _)| *id < at) {
            let TraceEvent::DiskCompleted { asked, node, outcome } = &record.event else {
                continue;
            };
            let stores = match (self.trace.operation(*asked), outcome) {
                (Some(Operation::Update { request, .. }), Outcome::Updated { .. }) => {
                    *request == put
                }
                (Some(Operation::Merge { .. }), Outcome::Merged { versions, changed: true }) => {
                    holds(versions, put)
                }
                _ => false,
            };
            if stores && !answered.iter().any(|(other, _)| other == node) {
                held.push((id, *node));
            }
        }
        for (id, node) in held.into_iter().take(MOST_MISSING) {
            self.add(id, ChainRole::Cause, &[]);
            self.down_since(at, node);
        }
    }

    /// Adds what happened to an operation whose client heard nothing: lost messages, a crash of its
    /// coordinator.
    fn no_answer(&mut self, id: EventId, started: EventId, request: RequestId) {
        let mut by: Option<NodeId> = None;
        let mut causes: Vec<EventId> = Vec::new();
        for (event, record) in self.from(started).take_while(|(event, _)| *event < id) {
            match &record.event {
                TraceEvent::Noted { node, fact: Fact::Coordinates { request: it, .. } }
                    if *it == request =>
                {
                    by = Some(*node);
                    causes.push(event);
                }
                TraceEvent::NodeCrashed { node } if by == Some(*node) => causes.push(event),
                TraceEvent::MessageLost { sent, .. } => {
                    let Some((name, _)) = self.trace.message(*sent) else { continue };
                    let client = Endpoint::Client(request.client);
                    if name.subject == Subject::Request(request)
                        && (name.from == client || name.to == client)
                    {
                        causes.push(event);
                    }
                }
                TraceEvent::DiskCompleted { asked, outcome: Outcome::Updated { .. }, .. } => {
                    let own = matches!(self.trace.operation(*asked),
                        Some(Operation::Update { request: it, .. }) if *it == request);
                    if own {
                        causes.push(event);
                    }
                }
                _ => {}
            }
        }
        causes.into_iter().for_each(|cause| self.follow(cause));
    }
}
