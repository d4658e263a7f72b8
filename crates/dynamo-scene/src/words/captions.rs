//! What just happened, in a sentence: from a record of the trace to words.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{
    Endpoint, EngineKind, Fact, Key, NodeId, Operation, Outcome, RequestId, Slot, Store,
    Strictness, Subject, TaskKind,
};
use dynamo_sim::trace::{Access, Ended, Record, Started};
use dynamo_sim::{EventId, Time, Trace, TraceEvent, View};
use dynamo_words as say;

use super::Names;
use super::commands::{command_words, refused_named};
use super::faults::{disk_fault_named, fault_section, recovery_found};
use super::messages::loss;
use super::text::{key_words, listed, shortened};
use super::{ends, facts};
use crate::letters::{Letters, letter, spelled};
use crate::mark::hint_owner;

/// A sentence on what happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    /// The record that it tells of.
    pub id: EventId,
    /// When that was.
    pub at: Time,
    /// The sentence.
    pub text: String,
    /// The section of the paper; empty if there is none.
    pub section: &'static str,
}

/// How many records before a moment are searched for something to tell.
const LOOK_BACK: usize = 400;
/// How many records before its end an operation's beginning is looked for.
const MOST_READ: u32 = 2_000;

/// The last thing worth telling up to the moment of a view.
pub fn latest(trace: &Trace, view: &View) -> Option<Caption> {
    let end = trace.count_until(view.moment);
    let first = end.saturating_sub(LOOK_BACK);
    (first..end).rev().find_map(|index| caption(trace, view, EventId(index as u32)))
}

/// What a record tells a reader; none if it is only a step on the way. The view, at or after the
/// record, lends the letters of versions.
pub fn caption(trace: &Trace, view: &View, id: EventId) -> Option<Caption> {
    let record = trace.get(id)?;
    let letters = |key: Option<&Key>| Letters::of(view, key);
    let teller = Teller { trace, engine: view.engine, letters: &letters, names: Names::of(view) };
    let (text, section) = tell(&teller, id, record)?;
    Some(Caption { id, at: record.moment.time, text, section })
}

/// Finds the words for records.
pub(crate) struct Teller<'a> {
    pub trace: &'a Trace,
    pub engine: EngineKind,
    /// The letters of a key.
    pub letters: &'a dyn Fn(Option<&Key>) -> Letters,
    pub names: Names<'a>,
}

impl Teller<'_> {
    /// What a record tells a reader, also if it only repeats what is known; empty if it tells
    /// nothing.
    pub fn words(&self, id: EventId) -> String {
        let Some(record) = self.trace.get(id) else { return String::new() };
        match &record.event {
            TraceEvent::Noted { node, fact } => decision(self, id, *node, fact),
            TraceEvent::ClientNoted { client, fact } => decision(self, id, *client, fact),
            TraceEvent::CommandApplied { command, .. } => command_words(command, self.names)
                .unwrap_or_else(|| format!("\u{201c}{}\u{201d}", self.names.command(command))),
            _ => tell(self, id, record).map(|(text, _)| text).unwrap_or_default(),
        }
    }
}

fn tell(teller: &Teller<'_>, id: EventId, record: &Record) -> Option<(String, &'static str)> {
    let Teller { trace, names, .. } = *teller;
    match &record.event {
        TraceEvent::CommandApplied { command, .. } => Some((command_words(command, names)?, "")),
        TraceEvent::CommandRefused { command, why, .. } => {
            Some((say::caption::refused(names.command(command), refused_named(why, names)), ""))
        }
        TraceEvent::NodeStarted { boot } if record.moment.time > Time::ZERO => {
            Some((say::caption::node_starts(names.node(boot.node)), "4.6"))
        }
        TraceEvent::NodeCrashed { node } => {
            Some((say::caption::node_down(names.node(*node)), "4.6"))
        }
        TraceEvent::OperationStarted(started) => {
            let key = shortened(started.key.as_str(), 40);
            let (client, via) = (started.request.client, started.via.map(|via| names.node(via)));
            let whom = match (via, started.strictness) {
                (None, _) => say::caption::ITS_OWN_LIBRARY.into(),
                (Some(via), Strictness::Strict) => say::caption::strictly(via),
                (Some(via), _) => via,
            };
            let text = match &started.access {
                Access::Get { .. } => say::caption::asks_to_get(client, whom, key),
                Access::Put { value: None, .. } => say::caption::asks_to_delete(client, whom, key),
                Access::Put { value: Some(value), .. } => {
                    let value = shortened(value.as_str(), 30);
                    say::caption::asks_to_store(client, whom, key, value)
                }
            };
            Some((text, "5"))
        }
        TraceEvent::OperationEnded { request, ended } => {
            Some((end_words(trace, id, *request, ended, names), "4.5"))
        }
        TraceEvent::OperationRetried { request, .. } => {
            Some((say::caption::asks_again(request.client), "4.5"))
        }
        TraceEvent::MessageLost { sent, why } => {
            let (name, message) = trace.message(*sent)?;
            // A probe of a dead node is lost again and again: that tells nothing new. Nor does what
            // comes every few seconds.
            if message.is_background() {
                return None;
            }
            let about = message.key().map(key_words).map(say::flight::of).unwrap_or_default();
            let (from, to) = (names.endpoint(name.from), names.endpoint(name.to));
            Some((say::caption::message_lost(name.kind, about, from, to, loss(*why)), ""))
        }
        TraceEvent::MessageArrived { sent } => {
            let (name, message) = trace.message(*sent)?;
            let owner = names.node(hint_owner(message)?);
            let write = message.as_write()?;
            let key = shortened(write.slot.key.as_str(), 40);
            let is_handoff = match &write.subject {
                Subject::Task(task) => matches!(task.kind, TaskKind::Handoff { .. }),
                _ => false,
            };
            let text = match write.slot.store {
                Store::Main if !is_handoff => {
                    let from = names.endpoint(name.from);
                    return Some((say::caption::key_transferred(from, key, owner), "4.9"));
                }
                Store::Main => say::caption::hint_home(key, owner),
                Store::Hints(_) => say::caption::hint_arrives(names.endpoint(name.to), key, owner),
            };
            Some((text, "4.6"))
        }
        TraceEvent::DiskCompleted { asked, node, outcome } => {
            let operation = trace.operation(*asked)?;
            disk_words(teller, *node, operation, outcome).map(|text| (text, "4.4"))
        }
        TraceEvent::Noted { fact: Fact::LateAnswer { .. }, .. } => None,
        TraceEvent::ClientNoted { fact: Fact::LateAnswer { .. }, .. } => None,
        TraceEvent::Noted { fact, .. } if fact.is_background() => None,
        TraceEvent::Noted { node, fact } => {
            Some((decision(teller, id, *node, fact), fact.section()))
        }
        TraceEvent::ClientNoted { client, fact } => {
            Some((decision(teller, id, *client, fact), fact.section()))
        }
        TraceEvent::DiskChanged { node, fault, slots } => {
            Some((disk_fault_named(*node, *fault, slots.len(), names), fault_section(*fault)))
        }
        TraceEvent::DiskRecovered { node, found } => {
            Some((say::recovery::found(names.node(*node), recovery_found(found)?), "5"))
        }
        TraceEvent::NodeStarted { .. }
        | TraceEvent::MessageSent { .. }
        | TraceEvent::MessageCopied { .. }
        | TraceEvent::MessageDelayed { .. }
        | TraceEvent::MessageAltered { .. }
        | TraceEvent::DiskAsked { .. }
        | TraceEvent::DiskAnswered { .. }
        | TraceEvent::TimerArmed { .. }
        | TraceEvent::TimerDisarmed { .. }
        | TraceEvent::ClientTimerFired { .. }
        | TraceEvent::TimerFired { .. } => None,
    }
}

/// What a node or a client's library decided. A read has no copies that a fallback could keep.
fn decision(teller: &Teller<'_>, id: EventId, by: impl Into<Endpoint>, fact: &Fact) -> String {
    let Teller { trace, names, .. } = *teller;
    let by = by.into();
    let is_read = |request| {
        begun(trace, id, request).is_some_and(|(it, _)| matches!(it.access, Access::Get { .. }))
    };
    match fact {
        Fact::StandsIn { request, fallback, missing } if is_read(*request) => {
            let missing = names.node(*missing);
            if by == (*fallback).into() {
                say::fact::looks_itself(names.endpoint(by), missing)
            } else {
                say::fact::asks_fallback(names.endpoint(by), names.node(*fallback), missing)
            }
        }
        _ => facts::fact_named(by, fact, names),
    }
}

/// How an operation ended, and for whom.
pub(super) fn end_words(
    trace: &Trace,
    id: EventId,
    request: RequestId,
    ended: &Ended,
    names: Names<'_>,
) -> String {
    let (client, is_silence) = (request.client, ends::is_silence(ended));
    let begun = if is_silence { begun(trace, id, request) } else { None };
    let asked = begun.filter(|(_, is_retried)| !is_retried).and_then(|(it, _)| it.via);
    let quorum = if *ended == Ended::Stored { write_quorum(trace, id, request) } else { None };
    let told = quorum.unwrap_or_else(|| ends::ended_after_named(ended, asked, names));
    match ended {
        _ if is_silence => say::caption::stops_waiting(client, told),
        Ended::Unknown(_) => say::caption::unconfirmed(client, told),
        _ => say::caption::answered(client, told),
    }
}

/// Says how many replicas had acknowledged a successful write when its coordinator responded.
fn write_quorum(trace: &Trace, end: EventId, request: RequestId) -> Option<String> {
    let (started, _) = begun(trace, end, request)?;
    let mut earlier = (end.0.saturating_sub(MOST_READ)..end.0).rev();
    let replicas = earlier.find_map(|id| match &trace.get(EventId(id))?.event {
        TraceEvent::Noted { fact: Fact::QuorumMet { request: it, answers }, .. }
            if *it == request =>
        {
            Some(say::number::replicas(*answers))
        }
        _ => None,
    })?;
    Some(match started.access {
        Access::Put { value: None, .. } => say::ended::delete_succeeded(replicas, started.needed),
        _ => say::ended::put_succeeded(replicas, started.needed),
    })
}

/// How a request had begun before an event, and whether it was sent again since.
fn begun(trace: &Trace, before: EventId, request: RequestId) -> Option<(&Started, bool)> {
    let mut is_retried = false;
    for id in (before.0.saturating_sub(MOST_READ)..before.0).rev() {
        match &trace.get(EventId(id))?.event {
            TraceEvent::OperationStarted(it) if it.request == request => {
                return Some((it, is_retried));
            }
            TraceEvent::OperationRetried { request: it, .. } => is_retried |= *it == request,
            _ => {}
        }
    }
    None
}

fn disk_words(
    teller: &Teller<'_>,
    node: NodeId,
    operation: &Operation,
    outcome: &Outcome,
) -> Option<String> {
    let node = teller.names.node(node);
    let place = |slot: &Slot| {
        let key = shortened(slot.key.as_str(), 40);
        match slot.store {
            Store::Main => key,
            Store::Hints(owner) => say::caption::kept_for(key, teller.names.node(owner)),
        }
    };
    let kept = match teller.engine {
        EngineKind::Buffered => say::caption::IN_ITS_WRITE_BUFFER,
        EngineKind::Memory | EngineKind::Log => say::caption::ON_DISK,
    };
    match (operation, outcome) {
        (Operation::Update { slot, request, value, .. }, Outcome::Updated { .. }) => {
            let letter = (teller.letters)(Some(&slot.key)).letter(*request)?;
            let place = place(slot);
            let what = match value {
                None => String::from(say::caption::A_TOMBSTONE),
                Some(value) => format!("\u{201c}{}\u{201d}", shortened(value.as_str(), 30)),
            };
            Some(say::caption::holds_one_value(node, letter, place, kept, what))
        }
        (Operation::Merge { slot, .. }, Outcome::Merged { versions, changed: true }) => {
            let held = (teller.letters)(Some(&slot.key)).versions(versions);
            let place = place(slot);
            match held.as_slice() {
                [] => None,
                [_] => Some(say::caption::holds_one(node, spelled(&held), place, kept)),
                all => {
                    let letters: Vec<String> = all.iter().map(|number| letter(*number)).collect();
                    Some(say::caption::holds_conflict(node, listed(&letters), place, kept))
                }
            }
        }
        _ => None,
    }
}
