//! The words for the links of an explanation: one sentence each, as a student would say it.

use dynamo_analysis::causality::{ChainRole, ChainStep};
use dynamo_analysis::pick::Pick;
use dynamo_core::message::MessageKind;
use dynamo_core::{Endpoint, Message, Operation, Outcome, RequestId, Sibling, Versions};
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::{Access, Ended, EventId};

use super::source::Source;
use crate::phrases::text::instant;
use crate::phrases::told::Told;
use crate::phrases::{Names, key_words, loss};
use crate::steps::naming::{self, Style, Version};

/// The links of a chain in words.
pub fn told(source: &Source<'_>, chain: &[ChainStep], names: Names<'_>) -> Vec<Told> {
    let tell = |link: &ChainStep| {
        let text = sentence(source, link, names)?;
        let (who, pick) = about(source, link.id)?;
        Some(Told { id: link.id, ways: link.messages.clone(), who, pick, text })
    };
    chain.iter().filter_map(tell).collect()
}

/// Whose event it is, and what it picks.
fn about(source: &Source<'_>, id: EventId) -> Option<(Option<Endpoint>, Option<Pick>)> {
    let node = |node: &dynamo_core::NodeId| (Some(Endpoint::Node(*node)), Some(Pick::Node(*node)));
    Some(match &source.trace.get(id)?.event {
        TraceEvent::NodeStarted { boot } => node(&boot.node),
        TraceEvent::NodeCrashed { node: it }
        | TraceEvent::Noted { node: it, .. }
        | TraceEvent::DiskAsked { node: it, .. }
        | TraceEvent::DiskCompleted { node: it, .. }
        | TraceEvent::DiskAnswered { node: it, .. }
        | TraceEvent::DiskChanged { node: it, .. }
        | TraceEvent::DiskRecovered { node: it, .. }
        | TraceEvent::TimerArmed { node: it, .. }
        | TraceEvent::TimerDisarmed { node: it, .. }
        | TraceEvent::TimerFired { node: it, .. } => node(it),
        TraceEvent::ClientNoted { client, .. } | TraceEvent::ClientTimerFired { client, .. } => {
            (Some(Endpoint::Client(*client)), Some(Pick::Client(*client)))
        }
        TraceEvent::OperationStarted(started) => request(started.request),
        TraceEvent::OperationEnded { request: it, .. }
        | TraceEvent::OperationRetried { request: it, .. } => request(*it),
        TraceEvent::MessageSent { name, .. } => (Some(name.from), Some(Pick::Message(id))),
        TraceEvent::MessageArrived { sent }
        | TraceEvent::MessageLost { sent, .. }
        | TraceEvent::MessageDelayed { sent, .. }
        | TraceEvent::MessageAltered { sent, .. } => {
            (Some(source.trace.message(*sent)?.0.to), Some(Pick::Message(*sent)))
        }
        TraceEvent::MessageCopied { original, .. } => {
            (Some(source.trace.message(*original)?.0.from), Some(Pick::Message(id)))
        }
        TraceEvent::CommandApplied { .. } | TraceEvent::CommandRefused { .. } => (None, None),
    })
}

fn request(request: RequestId) -> (Option<Endpoint>, Option<Pick>) {
    (Some(Endpoint::Client(request.client)), Some(Pick::Request(request)))
}

/// The events of an explanation with their numbers, from 1; messages that carried something on
/// have none.
pub fn numbered(told: &[Told]) -> Vec<(EventId, Option<usize>)> {
    let mut all: Vec<(EventId, Option<usize>)> = Vec::new();
    for (place, link) in told.iter().enumerate() {
        all.push((link.id, Some(place + 1)));
        all.extend(link.ways.iter().map(|way| (*way, None)));
    }
    all
}

fn sentence(source: &Source<'_>, link: &ChainStep, names: Names<'_>) -> Option<String> {
    let record = source.trace.get(link.id)?;
    let text = match (&link.role, &record.event) {
        (ChainRole::Answered, TraceEvent::MessageSent { name, message, .. })
            if let Message::ReadReply(reply) = &**message =>
        {
            let key = key_words(&reply.key);
            match holds(source, names, &reply.versions) {
                None => format!(
                    "{} responds that it has no version of {key}.",
                    names.endpoint(name.from)
                ),
                Some(held) => {
                    format!("{} responds with {held} of {key}.", names.endpoint(name.from))
                }
            }
        }
        (
            ChainRole::Answered,
            TraceEvent::DiskCompleted { node, outcome: Outcome::Read(versions), asked },
        ) => {
            let Some(Operation::Read { key }) = source.trace.operation(*asked) else { return None };
            let held = holds(source, names, versions).unwrap_or_else(|| "nothing".into());
            format!("{} reads {} locally and finds {held}.", names.node(*node), key_words(key))
        }
        (ChainRole::Missed { by }, TraceEvent::OperationEnded { request, .. }) => {
            let version = begun_before(source, names, link.id, &[*request])?;
            format!(
                "Put {request} ({version}) was acknowledged before get {by} began, but the get \
                 did not return it."
            )
        }
        (role, TraceEvent::OperationStarted(started))
            if matches!(started.access, Access::Put { .. }) =>
        {
            let (put, value) = (started.request, naming::value(started));
            let version = Version { put, number: source.letters.index(put), value };
            let own = naming::name(names, Style::Values, &[version])?;
            // The first of two concurrent writes could not have read the second.
            if let ChainRole::Unseen { others } = role
                && let Some(earlier) = begun_before(source, names, link.id, others)
            {
                format!(
                    "{} writes {own} without having read {earlier}, so they are concurrent.",
                    put.client
                )
            } else {
                format!("{} writes {own} to {}.", put.client, key_words(&started.key))
            }
        }
        (ChainRole::UnderWay, TraceEvent::MessageSent { name, message, due }) => {
            let what = what(source, names, name.kind, message);
            format!(
                "The {what} from {from} to {to} is still in flight, due at {due}.",
                from = names.endpoint(name.from),
                to = names.endpoint(name.to),
                due = instant(*due)
            )
        }
        (_, TraceEvent::MessageLost { sent, why }) => {
            let (name, message) = source.trace.message(*sent)?;
            let what = what(source, names, name.kind, message);
            format!(
                "The {what} from {from} never reaches {to}. {why}",
                from = names.endpoint(name.from),
                to = names.endpoint(name.to),
                why = loss(*why)
            )
        }
        (_, TraceEvent::DiskCompleted { node, outcome: Outcome::Removal(_), .. }) => {
            format!("{} deletes it from its disk.", names.node(*node))
        }
        (_, TraceEvent::MessageSent { name, message, .. })
            if let Message::Mend(write) = &**message =>
        {
            let key = key_words(&write.slot.key);
            let held = holds(source, names, &write.versions).unwrap_or_default();
            format!(
                "{} sends {held} of {key} to {} (anti-entropy).",
                names.endpoint(name.from),
                names.endpoint(name.to)
            )
        }
        (_, TraceEvent::MessageSent { name, .. }) if name.kind == MessageKind::Hashes => {
            format!(
                "{} finds that its Merkle tree differs from {}'s.",
                names.endpoint(name.from),
                names.endpoint(name.to)
            )
        }
        (_, TraceEvent::OperationEnded { request, ended: Ended::Found { siblings } })
            if !siblings.is_empty() =>
        {
            let found = Version::all(source.letters, &mut siblings.iter());
            format!(
                "{}'s get returns {}.",
                request.client,
                naming::name(names, Style::Nouns, &found)?
            )
        }
        (_, TraceEvent::MessageSent { name, message, .. }) => format!(
            "{from} sends the {message} to {to}.",
            from = names.endpoint(name.from),
            message = what(source, names, name.kind, message),
            to = names.endpoint(name.to)
        ),
        _ => source.words(link.id, names),
    };
    (!text.is_empty()).then_some(text)
}

/// Names the versions of those puts that had begun before a record.
fn begun_before(
    source: &Source<'_>,
    names: Names<'_>,
    id: EventId,
    puts: &[RequestId],
) -> Option<String> {
    let mut begun = Vec::new();
    source.trace.show(0, id.0 as usize, |_, record| match &record.event {
        TraceEvent::OperationStarted(put) if puts.contains(&put.request) => {
            begun.push(Sibling { request: put.request, value: naming::value(put).cloned() });
        }
        _ => {}
    });
    naming::name(names, Style::Nouns, &Version::all(source.letters, &mut begun.iter()))
}

/// A message in words.
fn what(
    source: &Source<'_>,
    names: Names<'_>,
    kind: dynamo_core::message::MessageKind,
    message: &Message,
) -> String {
    match message.as_write().and_then(|write| holds(source, names, &write.versions)) {
        Some(carried) => format!("{kind} with {carried}"),
        None => kind.to_string(),
    }
}

fn holds(source: &Source<'_>, names: Names<'_>, versions: &Versions) -> Option<String> {
    naming::name(names, Style::Nouns, &Version::stored(source.letters, versions))
}
