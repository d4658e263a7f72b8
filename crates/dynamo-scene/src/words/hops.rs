//! The captions of playback: a request hop by hop, and a repair step by step. They differ from
//! [`caption`] where one sentence stands for several messages.

use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{Endpoint, Fact, Message, MessageName, NodeId, RequestId, Subject};
use dynamo_sim::trace::{Access, Ended, Record};
use dynamo_sim::{EventId, Trace, TraceEvent, View};
use dynamo_words as say;
use dynamo_words::narration as text;

use super::Names;
use super::captions::caption;
use super::text::{key_words, listed, shortened};
use crate::letters::{Letters, letter};

/// How many records are searched for the other events of a hop.
const MOST_READ: usize = 2_000;

/// A stage of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Hop {
    /// The client sends it.
    Request,
    /// A node forwards it to the coordinator.
    Forward,
    /// The coordinator writes to the replicas, or reads from them.
    Replicas,
    /// The replicas acknowledge or reply.
    Replies,
    /// The coordinator responds.
    Response,
}

impl Hop {
    /// The request of a record, and the hop that the record is part of.
    pub fn of(record: &Record) -> Option<(RequestId, Hop)> {
        if let Some((_, fact)) = noted(record) {
            return match fact {
                Fact::Drives { request, .. } => Some((*request, Hop::Request)),
                Fact::HandsOn { request, .. } | Fact::Chooses { request, .. } => {
                    Some((*request, Hop::Forward))
                }
                Fact::StandsIn { request, .. } => Some((*request, Hop::Replicas)),
                Fact::QuorumMet { request, .. }
                | Fact::QuorumMissed { request, .. }
                | Fact::NothingThere { request, .. }
                | Fact::OutOfReach { request, .. }
                | Fact::Conflict { request, .. }
                | Fact::Refuses { request, .. } => Some((*request, Hop::Response)),
                _ => None,
            };
        }
        match &record.event {
            TraceEvent::OperationStarted(started) => Some((started.request, Hop::Request)),
            TraceEvent::OperationRetried { request, .. } => Some((*request, Hop::Request)),
            TraceEvent::OperationEnded { request, .. } => Some((*request, Hop::Response)),
            TraceEvent::MessageSent { name, message, .. } => {
                let Subject::Request(request) = name.subject else { return None };
                match **message {
                    Message::Write(_) | Message::DurableWrite(_) | Message::Read(_) => {
                        Some((request, Hop::Replicas))
                    }
                    Message::WriteAck(_) | Message::BufferedAck(_) | Message::ReadReply(_) => {
                        Some((request, Hop::Replies))
                    }
                    _ => None,
                }
            }
            _ => None,
        }
    }

    /// Its name, and a shorter one for narrow screens.
    pub fn names(self, of_get: bool) -> [&'static str; 2] {
        match (self, of_get) {
            (Hop::Request, _) => [text::REQUEST; 2],
            (Hop::Forward, _) => [text::FORWARD; 2],
            (Hop::Replicas, false) => [text::WRITE_TO_REPLICAS, text::WRITE],
            (Hop::Replicas, true) => [text::READ_FROM_REPLICAS, text::READ],
            (Hop::Replies, false) => [text::ACKNOWLEDGEMENTS, text::ACKS],
            (Hop::Replies, true) => [text::REPLIES; 2],
            (Hop::Response, _) => [text::RESPONSE; 2],
        }
    }
}

/// The protocol event of a record, and the node or client library that noted it.
pub fn noted(record: &Record) -> Option<(Endpoint, &Fact)> {
    match &record.event {
        TraceEvent::Noted { node, fact } => Some(((*node).into(), fact)),
        TraceEvent::ClientNoted { client, fact } => Some(((*client).into(), fact)),
        _ => None,
    }
}

/// Whether a record's caption still describes a view. An acknowledgement can arrive after its
/// sender has lost the data, and the receiver then reports a success that is not drawn.
pub fn is_current(record: &Record, view: &View) -> bool {
    let stores =
        |node: &NodeId, key| view.nodes.get(node).is_some_and(|it| it.replica(key).is_some());
    match &record.event {
        TraceEvent::Noted { node, fact: Fact::KeyRepaired { key, with } } => {
            stores(node, key) && stores(with, key)
        }
        TraceEvent::Noted { fact: Fact::HintDelivered { owner, key }, .. } => stores(owner, key),
        _ => true,
    }
}

/// The caption of a record during playback. The view must include the record.
pub fn narrate(trace: &Trace, view: &View, id: EventId) -> Option<String> {
    let narrator = Narrator { trace, view, names: Names::of(view), id, record: trace.get(id)? };
    narrator.sentence().or_else(|| Some(caption(trace, view, id)?.text))
}

struct Narrator<'a> {
    trace: &'a Trace,
    view: &'a View,
    names: Names<'a>,
    id: EventId,
    record: &'a Record,
}

impl<'a> Narrator<'a> {
    fn sentence(&self) -> Option<String> {
        match noted(self.record) {
            Some((by, Fact::QuorumMet { request, answers })) => {
                return self.quorum(by, *request, *answers);
            }
            Some((by, Fact::StandsIn { request, fallback, missing })) => {
                return self.fallback(by, *request, *fallback, *missing);
            }
            Some((by, Fact::RingFetched { .. })) => {
                return Some(text::serves_again(self.names.endpoint(by)));
            }
            _ => {}
        }
        match &self.record.event {
            TraceEvent::MessageSent { name, message, .. } => match Hop::of(self.record) {
                Some((request, Hop::Replicas)) => self.sends(request, name.from),
                Some((request, _)) => self.replies(request, name.to),
                None => self.anti_entropy(name, message),
            },
            TraceEvent::OperationEnded { request, ended: Ended::Found { siblings } } => {
                let [only] = siblings.as_slice() else { return None };
                let version = self.versions(&[self.letters(*request).index(only.request)?]);
                let found = text::found(version, shortened(only.text()?, 30));
                Some(say::caption::answered(request.client, found))
            }
            _ => None,
        }
    }

    fn is_get(&self, request: RequestId) -> bool {
        let request = self.view.requests.get(&request);
        request.is_some_and(|it| matches!(it.started.access, Access::Get { .. }))
    }

    fn letters(&self, request: RequestId) -> Letters {
        Letters::of(self.view, self.view.requests.get(&request).map(|it| &it.started.key))
    }

    fn versions(&self, numbers: &[usize]) -> String {
        match numbers {
            [] => text::NO_VERSION.into(),
            [only] => say::why::version(letter(*only)),
            [_, _] | [_, _, _] => say::why::versions(listed(
                &numbers.iter().map(|it| letter(*it)).collect::<Vec<_>>(),
            )),
            many => say::number::versions(many.len()),
        }
    }

    /// This record and those before it since the request began, newest first.
    fn since_start(&self, request: RequestId) -> impl Iterator<Item = (EventId, &'a Record)> {
        let (trace, start) = (self.trace, self.view.requests.get(&request).map(|it| it.event.0));
        let ids = (start.unwrap_or(self.id.0)..=self.id.0).rev().take(MOST_READ).map(EventId);
        ids.filter_map(move |id| Some((id, trace.get(id)?)))
    }

    /// The messages to the replicas, of which this record sent the first.
    fn sends(&self, request: RequestId, by: Endpoint) -> Option<String> {
        let state = self.view.requests.get(&request)?;
        let later = self.trace.iter_from(self.id.0 as usize).map(|(_, record)| record);
        let instant =
            later.take(MOST_READ).take_while(|it| it.moment.time == self.record.moment.time);
        let step = instant.filter(|it| it.cause == self.record.cause);
        let (mut receivers, mut named) = (Vec::new(), Vec::new());
        for record in step.filter(|it| Hop::of(it) == Some((request, Hop::Replicas))) {
            let TraceEvent::MessageSent { name, .. } = &record.event else { continue };
            let replica = state.replicas.iter().find(|it| name.to == it.node.into());
            let to = self.names.endpoint(name.to);
            receivers.push(name.to);
            named.push(if replica.is_some_and(|it| it.hint().is_some()) {
                text::fallback(to)
            } else {
                to
            });
        }
        let (name, to, key) = (self.names.endpoint(by), listed(&named), &state.started.key);
        let sentence = if !self.is_get(request) {
            text::sends_write(name, self.versions(&[self.letters(request).index(request)?]), to)
        } else if state.replicas.iter().any(|it| by == it.node.into()) {
            text::sends_read_and_reads(name, key_words(key), to)
        } else {
            text::sends_read(name, key_words(key), to)
        };
        let Endpoint::Node(by) = by else { return Some(sentence) };
        let suspects = &self.view.nodes.get(&by)?.suspects;
        let skipped = self.view.primaries(key).into_iter().filter(|it| suspects.contains_key(it));
        let skipped: Vec<Endpoint> =
            skipped.map(Endpoint::Node).filter(|it| !receivers.contains(it)).collect();
        Some(match skipped.is_empty() {
            true => sentence,
            false => text::and_suspects(sentence, self.names.list(&skipped)),
        })
    }

    /// The replies that are in flight, of which this record sent the last.
    fn replies(&self, request: RequestId, to: Endpoint) -> Option<String> {
        let letters = self.letters(request);
        let (mut over, mut crashed) = (Vec::new(), Vec::new());
        // The senders of each set of versions.
        let mut groups: Vec<(Vec<usize>, Vec<Endpoint>)> = Vec::new();
        for (id, record) in self.since_start(request) {
            match &record.event {
                TraceEvent::MessageArrived { sent } | TraceEvent::MessageLost { sent, .. } => {
                    over.push(*sent);
                }
                TraceEvent::NodeCrashed { node } => crashed.push(Endpoint::Node(*node)),
                TraceEvent::MessageSent { name, message, .. }
                    if Hop::of(record) == Some((request, Hop::Replies))
                        && name.to == to
                        && !over.contains(&id)
                        && !crashed.contains(&name.from) =>
                {
                    let carried = letters.carried(message);
                    match groups.iter_mut().find(|(versions, _)| *versions == carried) {
                        Some((_, from)) if from.contains(&name.from) => {}
                        Some((_, from)) => {
                            from.insert(from.partition_point(|it| *it < name.from), name.from)
                        }
                        None => groups.insert(0, (carried, alloc::vec![name.from])),
                    }
                }
                _ => {}
            }
        }
        let to = self.names.endpoint(to);
        let (versions, from) = groups.first()?;
        let senders = self.names.list(from);
        Some(match (self.is_get(request), groups.len(), from.len()) {
            (false, _, 1) => text::acknowledges(senders, to),
            (false, ..) => text::acknowledge(senders, to),
            (true, 1, 1) => text::replies_with(senders, to, self.versions(versions)),
            (true, 1, _) => text::reply_with(senders, to, self.versions(versions)),
            (true, ..) => {
                let each = groups.iter().map(|(versions, from)| {
                    text::reply_of(self.versions(versions), self.names.list(from))
                });
                text::replies_differ(to, each.collect::<Vec<_>>().join("; "))
            }
        })
    }

    fn quorum(&self, by: Endpoint, request: RequestId, answers: u8) -> Option<String> {
        let arrived = self.since_start(request).filter(|(_, record)| {
            let TraceEvent::MessageArrived { sent } = record.event else { return false };
            self.trace.get(sent).and_then(Hop::of) == Some((request, Hop::Replies))
                && self.trace.message(sent).is_some_and(|(name, _)| name.to == by)
        });
        let count = match self.is_get(request) {
            true => text::reply_count(answers),
            false => text::ack_count(answers),
        };
        let Endpoint::Node(node) = by else { return None };
        let name = self.names.node(node);
        Some(match arrived.count() < usize::from(answers) {
            true => text::quorum_with_own(name, count, request.client),
            false => text::quorum(name, count, request.client),
        })
    }

    /// The choice of a fallback, if the suspicion that led to it arose in the same step.
    fn fallback(
        &self,
        by: Endpoint,
        request: RequestId,
        fallback: NodeId,
        missing: NodeId,
    ) -> Option<String> {
        let step = self.since_start(request).take_while(|(_, it)| it.cause == self.record.cause);
        let suspects = step.filter_map(|(_, it)| match noted(it)? {
            (_, Fact::SeemsDown { node, .. }) => Some(*node),
            _ => None,
        });
        // The node that timed out may itself be a fallback for the missing one.
        let suspect = suspects.max_by_key(|node| *node == missing)?;
        let (name, missing) = (self.names.endpoint(by), self.names.node(suspect));
        Some(if by == fallback.into() {
            text::suspects_and_replaces(name, missing)
        } else if self.is_get(request) {
            text::suspects_and_reads(name, missing, self.names.node(fallback))
        } else {
            text::suspects_and_writes(name, missing, self.names.node(fallback))
        })
    }

    fn anti_entropy(&self, name: &MessageName, message: &Message) -> Option<String> {
        let (from, to) = (self.names.endpoint(name.from), self.names.endpoint(name.to));
        match message {
            Message::Hashes(_) => Some(text::roots_differ(to, from)),
            Message::Mend(write) if write.versions.is_empty() => {
                Some(text::asks_for_key(from, to, key_words(&write.slot.key)))
            }
            Message::Mend(write) => Some(text::sends_key(from, to, key_words(&write.slot.key))),
            _ => None,
        }
    }
}
