//! The wording of the log. A row that names no version and no request reads as in a transcript.

use dynamo_check::audit::Anomaly;
use dynamo_core::id::Subject;
use dynamo_core::message::{GetOutcome, PutOutcome};
use dynamo_core::{Message, Operation, Outcome, RequestId, Sibling, Slot, Store};
use dynamo_explain::phrases::{ended_after, label, refusal};
use dynamo_sim::script::MessageFault;
use dynamo_sim::trace::{Access, Ended};
use dynamo_sim::transcript::{RowWords, TranscriptRow, fact_words, retry_words, unknown_outcome};
use dynamo_sim::{Command, TraceEvent, hold};

use super::phrase::{Detail, Phrase, puts_of, verb};
use super::{Shown, is_put};
use crate::words::text;

/// Further keys that a disk fault has changed are only counted.
const MOST_SLOTS: usize = 4;

/// What a row says.
pub struct LogEntry {
    /// What happened.
    pub what: Phrase,
    /// Its result, or the section of the paper.
    pub note: Phrase,
}

impl LogEntry {
    /// The entry for a row at or before the current moment.
    pub fn of(shown: &Shown, row: &TranscriptRow) -> Self {
        reworded(shown, row).unwrap_or_else(|| LogEntry {
            what: Phrase::new(&text(&row.what)),
            note: Phrase::new(&row.note),
        })
    }
}

/// What is wrong with the result in a row, as of the current moment. Its client sees a success.
pub fn anomaly(shown: &Shown, row: &TranscriptRow) -> Option<Anomaly> {
    let request = match shown.run.get().trace().get(row.id)?.event {
        TraceEvent::OperationEnded { request, .. } => request,
        _ => return None,
    };
    shown.run.audit().flag(request, shown.events).map(|flag| flag.anomaly)
}

fn reworded(shown: &Shown, row: &TranscriptRow) -> Option<LogEntry> {
    let run = shown.run.get();
    let trace = run.trace();
    let sent = |start, id| Some(Phrase::new(start).and(message(shown, trace.message(id)?.1)?));
    let what = match &trace.get(row.id)?.event {
        TraceEvent::OperationStarted(started) => {
            let start = Phrase::new(verb(started)).words(" ").words(&text(started.key.as_str()));
            match started.access {
                Access::Get { .. } => start,
                Access::Put { .. } => {
                    start.words(" ").puts(shown, &started.key, &[started.request], Detail::Value)
                }
            }
        }
        TraceEvent::OperationRetried { request, attempt, .. } => {
            with_request(shown, retry_words(*request, attempt), Phrase::own_request)?
        }
        TraceEvent::OperationEnded { request, ended } => result(shown, *request, ended)?,
        TraceEvent::MessageSent { .. } => sent("", row.id)?,
        TraceEvent::MessageCopied { original, .. } => sent("duplicate: ", *original)?,
        TraceEvent::MessageAltered { sent: id, .. } => sent("corrupted: ", *id)?,
        TraceEvent::MessageDelayed { sent: id, due } if hold::is_held(*due) => {
            return Some(LogEntry { what: sent("held: ", *id)?, note: Phrase::default() });
        }
        TraceEvent::MessageDelayed { sent: id, .. } => sent("delayed: ", *id)?,
        TraceEvent::Noted { node, fact } => {
            let words = fact_words(&shown.run.index().names, (*node).into(), fact);
            with_request(shown, words, Phrase::request)?
        }
        TraceEvent::ClientNoted { client, fact } => {
            let words = fact_words(&shown.run.index().names, (*client).into(), fact);
            with_request(shown, words, Phrase::own_request)?
        }
        TraceEvent::CommandApplied { command: Command::Message(message, fault), .. } => {
            let verb = match fault {
                _ if *fault == hold::HOLD => "hold",
                MessageFault::Lose => "drop",
                MessageFault::Delay(_) => "delay",
                MessageFault::Copy(_) => "duplicate",
                MessageFault::Deliver => "deliver",
            };
            let [from, to] = [message.from, message.to].map(|end| shown.names().endpoint(end));
            Phrase::new(&format!("{verb} the {} from {from} to {to} for ", message.kind))
                .request(shown, message.request)
        }
        TraceEvent::DiskCompleted { asked, outcome, .. } => {
            let what = stored(shown, trace.operation(*asked)?, outcome)?;
            return Some(LogEntry { what, note: Phrase::default() });
        }
        TraceEvent::DiskChanged { slots, .. } => {
            let mut note = Phrase::default();
            for (place, (slot, left)) in slots.iter().take(MOST_SLOTS).enumerate() {
                note = note.words(if place > 0 { ", " } else { "" });
                note = note.words(&text(slot.key.as_str())).words(&owner(shown, slot));
                note = match left {
                    Some(set) => {
                        note.words(" is now ").versions(shown, &slot.key, set, Detail::Letter)
                    }
                    None => note.words(" lost"),
                };
            }
            if slots.len() > MOST_SLOTS {
                note = note.words(&format!(", and {} more", slots.len() - MOST_SLOTS));
            }
            return Some(LogEntry { what: Phrase::new(&row.what), note });
        }
        _ => return None,
    };
    Some(LogEntry { what, note: Phrase::new(&row.note) })
}

/// The transcript's words around the page's name for their request, if they have one.
fn with_request(
    shown: &Shown,
    words: RowWords,
    append_name: fn(Phrase, &Shown, RequestId) -> Phrase,
) -> Option<Phrase> {
    Some(append_name(Phrase::new(&words.start), shown, words.request?).words(&words.end))
}

fn result(shown: &Shown, request: RequestId, ended: &Ended) -> Option<Phrase> {
    let key = shown.run.index().key_of(request)?;
    let name = Phrase::default().own_request(shown, request);
    Some(match ended {
        Ended::Stored => name.words(" succeeded"),
        Ended::Found { siblings } => {
            let start = Phrase::new("get").of_key(shown, key).words(" returned ");
            start.puts(shown, key, &writers(siblings), Detail::Value)
        }
        _ => name.words(": ").words(&ended_after(ended, None, shown.names())),
    })
}

fn stored(shown: &Shown, operation: &Operation, outcome: &Outcome) -> Option<Phrase> {
    let (Operation::Update { slot, .. } | Operation::Merge { slot, .. }) = operation else {
        return None;
    };
    let (verb, set) = match outcome {
        Outcome::Merged { versions, changed: false } => ("keeps ", versions),
        Outcome::Merged { versions, .. } | Outcome::Updated { versions, .. } => {
            ("stores ", versions)
        }
        _ => return None,
    };
    let what = Phrase::new(verb).versions(shown, &slot.key, set, Detail::Value);
    Some(what.of_key(shown, &slot.key).words(&owner(shown, slot)))
}

/// For whom a slot is kept, if it is a hint.
fn owner(shown: &Shown, slot: &Slot) -> String {
    match slot.store {
        Store::Main => String::new(),
        Store::Hints(owner) => format!(" for {}", shown.view.name(owner)),
    }
}

/// A message as its arrow names it, with what it carries; none if it is about neither a request nor
/// a version.
pub fn message(shown: &Shown, message: &Message) -> Option<Phrase> {
    let request = match message.subject() {
        Subject::Request(request) => shown.view.requests.get(&request),
        _ if message.kind().is_background() => return None,
        _ => None,
    };
    let key = message.key().or(request.map(|view| &view.started.key))?;
    let mut what = Phrase::new(label(message, request.is_some_and(|view| !is_put(view))));
    if let Some(puts) = carried(message) {
        let gap = if puts.is_empty() { ": " } else { " " };
        what = what.words(gap).puts(shown, key, &puts, Detail::Letter);
    }
    what = what.of_key(shown, key);
    if let Some(write) = message.as_write() {
        what = what.words(&owner(shown, &write.slot));
    }
    if let Some(outcome) = outcome(message) {
        what = what.words(": ").words(&outcome);
    }
    Some(match context(shown, message) {
        None => what,
        Some([]) => what.words(" without context"),
        Some(seen) => what.words(" with context ").puts(shown, key, seen, Detail::Letter),
    })
}

/// The puts whose values a message carries; none if its kind carries no values.
pub fn carried(message: &Message) -> Option<Vec<RequestId>> {
    match message {
        Message::Put(put) | Message::PutAgain(put) => Some(vec![put.request]),
        Message::ReadReply(reply) => Some(puts_of(&reply.versions)),
        Message::GetReply(reply) => match &reply.outcome {
            GetOutcome::Found { siblings, .. } => Some(writers(siblings)),
            GetOutcome::Failed(_) => None,
        },
        _ => message.as_write().map(|write| puts_of(&write.versions)),
    }
}

/// The versions in the context of a put's message.
pub fn context<'a>(shown: &'a Shown, message: &Message) -> Option<&'a [RequestId]> {
    let (Message::Put(put) | Message::PutAgain(put)) = message else { return None };
    match &shown.view.requests.get(&put.request)?.started.access {
        Access::Put { replaces, .. } => Some(replaces),
        Access::Get { .. } => None,
    }
}

/// What a response without values reports.
pub fn outcome(message: &Message) -> Option<String> {
    let why = match message {
        Message::PutReply(reply) => match &reply.outcome {
            PutOutcome::Stored(_) => return Some("ok".into()),
            PutOutcome::Unknown { answers, needed } => {
                return Some(unknown_outcome(answers, needed));
            }
            PutOutcome::Failed(why) => why,
        },
        Message::GetReply(reply) => match &reply.outcome {
            GetOutcome::Found { .. } => return None,
            GetOutcome::Failed(why) => why,
        },
        _ => return None,
    };
    Some(format!("failed: {}", refusal(why)))
}

/// The puts that wrote the siblings of a response.
pub fn writers(siblings: &[Sibling]) -> Vec<RequestId> {
    siblings.iter().map(|sibling| sibling.request).collect()
}
