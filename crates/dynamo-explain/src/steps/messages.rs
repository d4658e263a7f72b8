//! Single messages that are dropped, delayed or held.
//!
//! A script names a message of a request. For any other, it changes the link just before the send
//! and restores it just after, which reads as the same kind of step.

use dynamo_core::{Endpoint, Message, Outcome};
use dynamo_sim::script::{LinkCommand, MessageFault};
use dynamo_sim::trace::{Access, EventId, Record, Trace};
use dynamo_sim::{Command, TraceEvent, hold};

use super::narrator::{MOST_READ, Narrator};
use super::subject::{StepSubject, Tampering};
use super::timeline::{At, Timeline};
use crate::phrases::{key_words, label};

/// How many records can lie between a send and the commands around it.
const NEAR: usize = 24;

/// What a command does to one message.
pub(super) struct TamperedMessage {
    pub sent: EventId,
    tampering: Tampering,
}

/// Whether a message arrived or was lost before an event.
fn has_left_network(trace: &Trace, message: EventId, before: EventId) -> bool {
    (message.0..before.0).filter_map(|it| trace.get(EventId(it))).any(|it| match it.event {
        TraceEvent::MessageArrived { sent } | TraceEvent::MessageLost { sent, .. } => {
            sent == message
        }
        _ => false,
    })
}

impl TamperedMessage {
    /// The fault that the command in a record injects, or is one half of.
    pub(crate) fn of(trace: &Trace, id: EventId) -> Option<Self> {
        let Record { moment, event: TraceEvent::CommandApplied { command, .. }, .. } =
            trace.get(id)?
        else {
            return None;
        };
        match command {
            Command::Message(it, fault) => {
                // A held message can be much older than any other.
                let most = if *fault == MessageFault::Deliver { usize::MAX } else { MOST_READ };
                let (mut earlier, mut is_held) = ((0..id.0).rev().take(most).map(EventId), false);
                let is_it =
                    |sent| trace.message(sent).and_then(|it| hold::reference(it.0)) == Some(*it);
                let sent = earlier.find(|earlier| {
                    if let Some(TraceEvent::CommandApplied { command, .. }) =
                        trace.get(*earlier).map(|it| &it.event)
                    {
                        is_held |= *command == Command::Message(*it, hold::HOLD);
                    }
                    is_it(*earlier)
                })?;
                is_held |= matches!(trace.get(sent)?.event, TraceEvent::MessageSent { due, .. } if hold::is_held(due));
                let tampering = match fault {
                    MessageFault::Delay(_) if has_left_network(trace, sent, id) => return None,
                    MessageFault::Lose => Tampering::Drop,
                    _ if *fault == hold::HOLD => Tampering::Hold,
                    MessageFault::Deliver if is_held => Tampering::Release,
                    MessageFault::Delay(_) => Tampering::Delay,
                    MessageFault::Copy(_) => Tampering::Duplicate,
                    MessageFault::Deliver => Tampering::Deliver,
                };
                Some(TamperedMessage { sent, tampering })
            }
            Command::Link(it) => near(trace, id).find_map(|(sent, record)| {
                let TraceEvent::MessageSent { name, .. } = &record.event else { return None };
                let (link, at) = ((name.from, name.to), record.moment);
                let is_beside = at.time == moment.time && at.after.wrapping_sub(moment.after) <= 1;
                let changed =
                    rule(trace, sent, link).filter(|_| is_beside && link == (it.from, it.to))?;
                Some(TamperedMessage {
                    sent,
                    tampering: if changed.loss.is_some_and(|it| it.hits(u64::MAX)) {
                        Tampering::Drop
                    } else {
                        Tampering::Delay
                    },
                })
            }),
            _ => None,
        }
    }

    pub(crate) fn subject(&self, trace: &Trace) -> StepSubject {
        StepSubject::Message(self.tampering, purpose(trace, self.sent))
    }

    pub(crate) fn sentence(&self, it: &Narrator<'_>) -> Option<String> {
        let (name, message) = it.trace.message(self.sent)?;
        // Another step can end this one before the disk has the write.
        let is_shown =
            |id| it.step.zip(it.trace.get(id)).is_none_or(|(step, write)| write.moment <= step.end);
        let written = (self.tampering == Tampering::Release)
            .then(|| stored(it.trace, it.id, self.sent).filter(|(id, _)| is_shown(*id)))
            .flatten();
        if let Some((write, (_, has_changed))) = message.as_write().zip(written) {
            let (data, to) =
                (it.data(&write.slot.key, Some(&write.versions)), it.names.endpoint(name.to));
            return Some(match has_changed {
                true if write.versions.siblings().len() > 1 => {
                    format!("Released: the write of {data} reaches {to} at last.")
                }
                true => format!("Released: {data} reaches {to} at last."),
                false => format!(
                    "Released, but nothing changes: {to} has received {data} or a later version by another way."
                ),
            });
        }
        let about = message.key().map(|key| format!(" of {}", key_words(key)));
        let (purpose, about) = (purpose(it.trace, self.sent), about.unwrap_or(" message".into()));
        let (from, to) = (it.names.endpoint(name.from), it.names.endpoint(name.to));
        Some(format!("The {purpose}{about} from {from} to {to} is {}.", self.tampering.words()[1]))
    }

    pub(crate) fn dropped(sent: EventId) -> Self {
        TamperedMessage { sent, tampering: Tampering::Drop }
    }
}

/// Keeps track of the held messages, and lets a release last until its write is stored.
pub(super) fn see(line: &mut Timeline, at: &At<'_>) {
    match &at.record.event {
        TraceEvent::MessageSent { due, .. } if hold::is_held(*due) => line.held.push(at.id),
        TraceEvent::MessageDelayed { sent, due } if hold::is_held(*due) => line.held.push(*sent),
        TraceEvent::MessageDelayed { sent, .. }
        | TraceEvent::MessageArrived { sent }
        | TraceEvent::MessageLost { sent, .. } => {
            line.held.retain(|it| it != sent);
        }
        TraceEvent::DiskCompleted { .. } => {
            line.extend(&|step| {
                let fault = matches!(step.subject, StepSubject::Message(Tampering::Release, _))
                    .then(|| TamperedMessage::of(at.trace, step.record));
                let written = fault.flatten().and_then(|it| stored(at.trace, step.record, it.sent));
                written.is_some_and(|(id, _)| id == at.id)
            });
        }
        _ => {}
    }
}

/// The record in which a disk stores the write that a command has released, and whether that
/// changes the replica.
fn stored(trace: &Trace, release: EventId, sent: EventId) -> Option<(EventId, bool)> {
    let (mut arrival, mut operation) = (None, None);
    trace.iter_from(release.0 as usize).take(MOST_READ).find_map(|(id, record)| {
        match &record.event {
            TraceEvent::MessageArrived { sent: it } if *it == sent => arrival = Some(id),
            TraceEvent::DiskAsked { .. } if record.cause == arrival && arrival.is_some() => {
                operation = operation.or(Some(id));
            }
            TraceEvent::DiskCompleted {
                asked, outcome: Outcome::Merged { changed, .. }, ..
            } if Some(*asked) == operation => {
                return Some((id, *changed));
            }
            _ => {}
        }
        None
    })
}

/// Whether a record restores a link in the instant of its change. Unless that is a
/// [`TamperedMessage`], an earlier edit has moved the message that it was meant for.
pub(super) fn is_restored_at_once(trace: &Trace, id: EventId) -> bool {
    let link = |id: u32| match trace.get(EventId(id))? {
        Record {
            moment,
            event: TraceEvent::CommandApplied { command: Command::Link(it), .. },
            ..
        } => Some((moment.time, *it)),
        _ => None,
    };
    let mut before = (0..id.0).rev().take(NEAR).filter_map(link);
    before.any(|(time, it)| link(id.0) == Some((time, LinkCommand::usual(it.from, it.to))))
}

/// What a message is for, as its arrow says: `read repair`, `handoff`.
pub fn purpose(trace: &Trace, sent: EventId) -> &'static str {
    let Some((name, message)) = trace.message(sent) else { return "message" };
    if let Message::History(_) = message {
        return "gossip";
    }
    let is_get = |id| {
        matches!(trace.get(id).map(|it| &it.event), Some(TraceEvent::OperationStarted(it))
            if name.subject == it.request.into() && matches!(it.access, Access::Get { .. }))
    };
    label(
        message,
        matches!(name.subject, dynamo_core::id::Subject::Request(_)) && earlier(sent).any(is_get),
    )
}

fn earlier(id: EventId) -> impl Iterator<Item = EventId> {
    (0..id.0).rev().take(MOST_READ).map(EventId)
}

fn near(trace: &Trace, id: EventId) -> impl Iterator<Item = (EventId, &Record)> {
    trace.iter_from((id.0 as usize).saturating_sub(NEAR)).take(2 * NEAR)
}

/// The rule that a link has for only this send, if that is certain to drop or delay it.
fn rule(trace: &Trace, sent: EventId, link: (Endpoint, Endpoint)) -> Option<&LinkCommand> {
    let (at, mut rules) = (trace.get(sent)?.moment, [None; 2]);
    for (id, Record { moment, event, .. }) in near(trace, sent) {
        if let TraceEvent::CommandApplied { command: Command::Link(it), .. } = event
            && (it.from, it.to) == link
            && moment.time == at.time
            && at.after.wrapping_sub(moment.after) <= 1
        {
            rules[usize::from(id > sent)] = Some(it);
        }
    }
    rules[1]
        .and(rules[0])
        .filter(|it| it.loss.is_some_and(|it| it.hits(u64::MAX)) || it.latency.is_some())
}
