//! The captions of playback. They are shorter than those of [`caption`], because the picture shows
//! the hops of a request, and one of them can stand for several events.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{Change, Endpoint, Fact, Key, Message, MessageName, NodeId, RequestId};
use dynamo_core::{Subject, TaskKind};
use dynamo_sim::trace::{Access, Ended, Record, Refused, Started};
use dynamo_sim::view::RequestView;
use dynamo_sim::{Command, EventId, Trace, TraceEvent, View};
use dynamo_words as say;

use super::Names;
use super::captions::caption;
use super::commands::refused_named;
use super::members::change_named;
use super::text::{key_words, listed, shortened};
use crate::letters::Letters;

/// How many records are searched for the other events of a request.
const MOST_READ: usize = 2_000;
/// More nodes or versions than this are counted instead of named.
const MOST_NAMED: usize = 3;

/// The protocol event of a record, and the node or client library that noted it.
pub fn noted(record: &Record) -> Option<(Endpoint, &Fact)> {
    match &record.event {
        TraceEvent::Noted { node, fact } => Some(((*node).into(), fact)),
        TraceEvent::ClientNoted { client, fact } => Some(((*client).into(), fact)),
        _ => None,
    }
}

/// Whether a message delivers a hint to its owner.
pub fn is_handoff(message: &Message) -> bool {
    let subject = message.as_write().map(|it| &it.subject);
    matches!(subject, Some(Subject::Task(task)) if matches!(task.kind, TaskKind::Handoff { .. }))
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
        TraceEvent::Noted {
            fact: Fact::HintDelivered { owner, key } | Fact::HintForgotten { owner, key },
            ..
        } => stores(owner, key),
        _ => true,
    }
}

/// The caption of a record during playback. The view must include the record.
pub fn narrate(trace: &Trace, view: &View, id: EventId) -> Option<String> {
    let narrator = Narrator { trace, view, names: Names::of(view), id, record: trace.get(id)? };
    narrator.sentence().or_else(|| Some(caption(trace, view, id)?.text))
}

/// The versions of a key that these puts wrote, for a sentence: `B and C`, `version 2`.
pub fn versions(view: &View, key: &Key, puts: impl Iterator<Item = RequestId>) -> String {
    let numbers = Letters::of(view, Some(key)).numbers(puts);
    let names: Vec<String> = numbers.iter().map(|it| Names::of(view).version(*it)).collect();
    match names.first() {
        None => "nothing".into(),
        _ if names.len() > MOST_NAMED => say::number::versions(names.len()),
        Some(first) if first.parse::<usize>().is_err() => listed(&names),
        Some(only) if names.len() == 1 => say::why::version(only),
        _ => say::why::versions(listed(&names)),
    }
}

struct Narrator<'a> {
    trace: &'a Trace,
    view: &'a View,
    names: Names<'a>,
    id: EventId,
    record: &'a Record,
}

impl Narrator<'_> {
    fn sentence(&self) -> Option<String> {
        if let Some((by, fact)) = noted(self.record) {
            return self.fact(by, fact);
        }
        match &self.record.event {
            TraceEvent::OperationStarted(started) => Some(request(started)),
            TraceEvent::OperationEnded { request, ended } => {
                self.response(self.view.requests.get(request)?, ended)
            }
            TraceEvent::MessageSent { name, message, .. } => self.message(name, message),
            TraceEvent::NodeCrashed { .. } => Some(self.crashes()),
            TraceEvent::CommandRefused { why, .. } => Some(match why {
                Refused::OnlyEngine(_) => "Rejected: this needs another storage engine.".into(),
                Refused::NeedsHints => "Rejected: this needs hinted handoff.".into(),
                _ => format!("An action was rejected. {}", refused_named(why, self.names)),
            }),
            TraceEvent::CommandApplied { command: Command::Heal, .. } => {
                Some("The network is healed.".into())
            }
            _ => None,
        }
    }

    fn fact(&self, actor: Endpoint, fact: &Fact) -> Option<String> {
        let (by, name) = (self.names.endpoint(actor), |node: &NodeId| self.names.node(*node));
        Some(match fact {
            Fact::StandsIn { fallback, missing, .. } if self.is_slow(*missing) => {
                let (missing, fallback) = (name(missing), name(fallback));
                format!("{missing} is up but too slow, so {fallback} is its fallback.")
            }
            Fact::StandsIn { fallback, missing, .. } => {
                format!(
                    "{} does not respond, so {} is its fallback.",
                    name(missing),
                    name(fallback)
                )
            }
            Fact::HintKept { owner, key } => {
                let Endpoint::Node(holder) = actor else { return None };
                let mut hints = self.view.nodes.get(&holder)?.hints();
                let (.., hint) = hints.find(|(to, of, _)| (to, *of) == (owner, key))?;
                let kept = versions(self.view, key, hint.siblings().map(|(_, it)| it.request));
                let (is_slow, owner) = (self.is_slow(*owner), name(owner));
                match is_slow {
                    true => format!("{owner} is up but too slow, so {by} keeps {kept} as a hint."),
                    false => format!("Sloppy quorum: {by} keeps {kept} as a hint for {owner}."),
                }
            }
            Fact::HintForgotten { owner, .. } => {
                format!("Handoff complete: {by} deletes its hint for {}.", name(owner))
            }
            Fact::ExchangeEnded { with, keys, hashes, .. } => {
                let Endpoint::Node(node) = actor else { return None };
                let ranges = self.view.compare_trees([node, *with]);
                let all: usize = ranges.iter().map(|it| it.keys[0].max(it.keys[1])).sum();
                format!(
                    "Anti-entropy compared {hashes} hashes to repair {keys} of {all} shared keys."
                )
            }
            Fact::RingFetched { .. } => format!("{by} is back, without its data."),
            Fact::ChangeHeard { change } => {
                format!("Gossip spreads {}.", change_named(change, self.names))
            }
            Fact::ChangeInEffect { change, .. } => self.change_in_effect(change),
            _ => return None,
        })
    }

    /// The nodes that have crashed at the time of this record.
    fn crashes(&self) -> String {
        let earlier =
            (0..=self.id.0).rev().take(MOST_READ).map_while(|it| self.trace.get(EventId(it)));
        let instant = earlier.take_while(|it| it.moment.time == self.record.moment.time);
        let crashed = instant.filter_map(|it| match it.event {
            TraceEvent::NodeCrashed { node } => Some(self.names.node(node)),
            _ => None,
        });
        let mut names: Vec<String> = crashed.collect();
        names.reverse();
        match &names[..] {
            [only] => format!("{only} crashes."),
            _ if names.len() > MOST_NAMED => format!("{} crash.", say::number::nodes(names.len())),
            _ => format!("{} crash.", listed(&names)),
        }
    }

    fn change_in_effect(&self, change: &Change) -> String {
        let (view, name) = (self.view, |node: NodeId| self.names.node(node));
        let ring = match change {
            Change::Join(member) => format!("the ring with {}", name(member.node)),
            Change::Leave(node) | Change::Remove(node) => {
                format!("the ring without {}", name(*node))
            }
            Change::Replace { new, .. } => format!("the ring with {}", name(*new)),
            Change::Replicas(n) => format!("N = {n}"),
            Change::Strategy(_) => "the new tokens".into(),
        };
        match view.ring.members().iter().all(|it| view.membership(it.node).age() == view.age) {
            true => format!("Every node now uses {ring}."),
            false => format!("Nodes switch to {ring}, one by one."),
        }
    }

    /// Whether only a delay explains that a node missed a timeout: it is up, no link is blocked, and no
    /// message was lost recently.
    fn is_slow(&self, node: NodeId) -> bool {
        let is_up = self.view.nodes.get(&node).is_some_and(|it| it.is_up());
        let mut earlier =
            (0..self.id.0).rev().take(MOST_READ).filter_map(|it| self.trace.get(EventId(it)));
        let is_lost = |it: &Record| matches!(it.event, TraceEvent::MessageLost { .. });
        is_up && self.view.links.cuts.is_empty() && !earlier.any(is_lost)
    }

    fn message(&self, name: &MessageName, message: &Message) -> Option<String> {
        let (from, to) = (self.names.endpoint(name.from), self.names.endpoint(name.to));
        match (message, &name.subject) {
            (Message::Hashes(_), _) => {
                Some(format!("Anti-entropy: the Merkle trees of {to} and {from} differ."))
            }
            (Message::Mend(write), _) => {
                Some(format!("The differing hashes lead to {}.", key_words(&write.slot.key)))
            }
            (_, Subject::Request(request)) => {
                Some(self.replication(self.view.requests.get(request)?, &from))
            }
            _ => {
                let write = message.as_write().filter(|_| is_handoff(message))?;
                let puts = write.versions.siblings().map(|(_, it)| it.request);
                let sent = versions(self.view, &write.slot.key, puts);
                Some(format!("Hinted handoff: {from} delivers {sent} to {to}."))
            }
        }
    }

    /// The writes to the replicas, of which this record sent the first.
    fn replication(&self, put: &RequestView, by: &str) -> String {
        let later = self.trace.iter_from(self.id.0 as usize).map(|(_, record)| record);
        let instant =
            later.take(MOST_READ).take_while(|it| it.moment.time == self.record.moment.time);
        let receiver = |record: &Record| {
            let TraceEvent::MessageSent { name, message, .. } = &record.event else { return None };
            let to = message.as_write().map(|_| self.names.endpoint(name.to))?;
            Some(if is_fallback(put, name.to) { format!("fallback {to}") } else { to })
        };
        let step = instant.filter(|it| it.cause == self.record.cause);
        let to: Vec<String> = step.filter_map(receiver).collect();
        let to = if to.len() > MOST_NAMED { say::number::nodes(to.len()) } else { listed(&to) };
        format!("{by} sends {} to {to}.", self.written(put))
    }

    fn written(&self, put: &RequestView) -> String {
        versions(self.view, &put.started.key, [put.started.request].into_iter())
    }

    fn response(&self, state: &RequestView, ended: &Ended) -> Option<String> {
        let Started { request, key, access, .. } = &state.started;
        match (ended, access) {
            (Ended::Found { siblings }, _) => {
                let found = versions(self.view, key, siblings.iter().map(|it| it.request));
                let client = request.client;
                Some(match siblings.as_slice() {
                    [] => return None,
                    [only] => format!("{client} gets {found}, “{}”.", shortened(only.text()?, 30)),
                    _ => format!("{client} gets {found}: siblings, written concurrently."),
                })
            }
            (Ended::Stored, Access::Put { replaces, .. }) if replaces.len() > 1 => {
                self.merge(state, replaces)
            }
            (Ended::Stored, Access::Put { value, .. }) => {
                let verb = if value.is_some() { "Put" } else { "Delete" };
                Some(match self.counted_fallback(state) {
                    Some(node) => format!("{verb} succeeded: fallback {node} counted toward W."),
                    None => format!("{verb} succeeded: write quorum reached."),
                })
            }
            _ => None,
        }
    }

    /// Says where a put has replaced the siblings that its client had read.
    fn merge(&self, put: &RequestView, replaced: &[RequestId]) -> Option<String> {
        let Started { request, key, .. } = &put.started;
        let has_replaced = |node: &&NodeId| {
            let stored = self.view.nodes.get(node).and_then(|it| it.replica(key));
            let has = |put: &RequestId| stored.is_some_and(|it| it.dot_of(*put).is_some());
            has(request) && !replaced.iter().any(has)
        };
        let primaries = self.view.primaries(key);
        let places = match primaries.iter().filter(has_replaced).count() {
            0 => return None,
            count if count == primaries.len() => "every replica".into(),
            count => format!("{count} of {} replicas", primaries.len()),
        };
        let old = versions(self.view, key, replaced.iter().copied());
        Some(format!("Merged: {} replaces {old} on {places}.", self.written(put)))
    }

    /// A fallback whose acknowledgement was part of a put's quorum.
    fn counted_fallback(&self, put: &RequestView) -> Option<String> {
        let since = self.trace.iter_from(put.event.0 as usize).take(MOST_READ).map(|(_, it)| it);
        let request = put.started.request;
        let is_quorum = |record: &Record| matches!(noted(record), Some((_, Fact::QuorumMet { request: it, .. })) if *it == request);
        let acknowledged = since.take_while(|it| !is_quorum(it)).filter_map(|record| {
            let TraceEvent::MessageArrived { sent } = record.event else { return None };
            let (name, message) = self.trace.message(sent)?;
            let is_ack = matches!(*message, Message::WriteAck(_) | Message::BufferedAck(_));
            (is_ack && name.subject == Subject::Request(request)).then_some(name.from)
        });
        let mut counted = put.coordinator.map(Endpoint::Node).into_iter().chain(acknowledged);
        counted.find(|it| is_fallback(put, *it)).map(|it| self.names.endpoint(it))
    }
}

fn is_fallback(request: &RequestView, node: Endpoint) -> bool {
    request.replicas.iter().any(|it| node == it.node.into() && it.hint().is_some())
}

fn request(started: &Started) -> String {
    let verb = match &started.access {
        Access::Get { .. } => "reads",
        Access::Put { value: None, .. } => "deletes",
        Access::Put { replaces, .. } if replaces.len() > 1 => "merges the siblings of",
        Access::Put { .. } => "writes",
    };
    format!("{} {verb} {}.", started.request.client, key_words(&started.key))
}
