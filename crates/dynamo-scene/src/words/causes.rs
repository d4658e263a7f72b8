//! The words for the links of an explanation: one sentence each, as a student would say it.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use dynamo_core::{Endpoint, Key, Message, MessageKind, Operation, Outcome, RequestId};
use dynamo_sim::explain::{Role, Step};
use dynamo_sim::trace::{Access, Ended};
use dynamo_sim::{EventId, TraceEvent};
use dynamo_words as say;

use super::Names;
use super::loss;
use super::source::Source;
use super::{instant, key_words, listed, shortened};
pub use crate::phrases::told::Told;
use crate::pick::Pick;

#[allow(deprecated, reason = "released paths")]
pub use crate::deprecated::words::told;

/// The links of a chain in words.
pub fn told_named(source: &Source<'_>, chain: &[Step], names: Names<'_>) -> Vec<Told> {
    let tell = |link: &Step| {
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

fn sentence(source: &Source<'_>, link: &Step, names: Names<'_>) -> Option<String> {
    let record = source.trace.get(link.id)?;
    let text = match (&link.role, &record.event) {
        (Role::Answered, TraceEvent::MessageSent { name, message, .. })
            if let Message::ReadReply(reply) = &**message =>
        {
            let key = key_words(&reply.key);
            match holds(source, names, &reply.key, &reply.versions) {
                None => say::why::answers_nothing(names.endpoint(name.from), key),
                Some(held) => say::why::answers_holding(names.endpoint(name.from), held, key),
            }
        }
        (
            Role::Answered,
            TraceEvent::DiskCompleted { node, outcome: Outcome::Read(versions), asked },
        ) => {
            let Some(Operation::Read { key }) = source.trace.operation(*asked) else { return None };
            let held =
                holds(source, names, key, versions).unwrap_or_else(|| say::common::NOTHING.into());
            say::why::itself_holds(names.node(*node), held, key_words(key))
        }
        (Role::Missed { by }, TraceEvent::OperationEnded { request, .. }) => {
            say::why::was_told_before(stored(source, names, *request), by)
        }
        // The first of two concurrent writes could not have read the second.
        (Role::Unseen { others }, TraceEvent::OperationStarted(started))
            if let earlier @ [_, ..] = &begun_before(source, link.id, others)[..] =>
        {
            let (own, value) = version(source, names, &started.key, started.request);
            let list = version_list(source, names, &started.key, earlier);
            say::why::writes_unseen(started.request.client, own, value, list)
        }
        (_, TraceEvent::OperationStarted(started))
            if matches!(started.access, Access::Put { .. }) =>
        {
            let (own, value) = version(source, names, &started.key, started.request);
            let is_named = own != started.request.to_string();
            let key = key_words(&started.key);
            match is_named {
                true => say::why::writes_version(started.request.client, key, value, own),
                false => say::why::writes(started.request.client, key, value),
            }
        }
        (Role::UnderWay, TraceEvent::MessageSent { name, message, due }) => {
            let what = what(source, names, name.kind, message);
            say::why::not_yet_there(
                what,
                names.endpoint(name.from),
                names.endpoint(name.to),
                instant(*due),
            )
        }
        (_, TraceEvent::MessageLost { sent, why }) => {
            let (name, message) = source.trace.message(*sent)?;
            let what = what(source, names, name.kind, message);
            say::why::never_reaches(
                what,
                names.endpoint(name.from),
                names.endpoint(name.to),
                loss(*why),
            )
        }
        (_, TraceEvent::DiskCompleted { node, outcome: Outcome::Removal(_), .. }) => {
            say::why::erased(names.node(*node))
        }
        (_, TraceEvent::MessageSent { name, message, .. })
            if let Message::Mend(write) = &**message =>
        {
            let key = key_words(&write.slot.key);
            let held = holds(source, names, &write.slot.key, &write.versions).unwrap_or_default();
            say::why::sends_missing(names.endpoint(name.from), names.endpoint(name.to), key, held)
        }
        (_, TraceEvent::MessageSent { name, .. }) if name.kind == MessageKind::Hashes => {
            say::why::trees_differ(names.endpoint(name.from), names.endpoint(name.to))
        }
        (_, TraceEvent::OperationEnded { request, ended: Ended::Found { siblings } })
            if !siblings.is_empty() =>
        {
            let started = source.trace.iter().find_map(|(_, record)| match &record.event {
                TraceEvent::OperationStarted(it) if it.request == *request => Some(&it.key),
                _ => None,
            })?;
            let found: Vec<RequestId> = siblings.iter().map(|it| it.request).collect();
            say::why::ends_finding(request.client, version_list(source, names, started, &found))
        }
        (_, TraceEvent::MessageSent { name, message, .. }) => say::why::sends(
            names.endpoint(name.from),
            what(source, names, name.kind, message),
            names.endpoint(name.to),
        ),
        _ => source.words_named(link.id, names),
    };
    (!text.is_empty()).then_some(text)
}

/// Those of some puts that had begun before a record.
fn begun_before(source: &Source<'_>, id: EventId, puts: &[RequestId]) -> Vec<RequestId> {
    let mut begun = Vec::new();
    source.trace.show(0, id.0 as usize, |_, record| match &record.event {
        TraceEvent::OperationStarted(it) if puts.contains(&it.request) => begun.push(it.request),
        _ => {}
    });
    begun
}

/// A message in words.
fn what(
    source: &Source<'_>,
    names: Names<'_>,
    kind: dynamo_core::MessageKind,
    message: &Message,
) -> String {
    let carried = match (message.key(), message.as_write()) {
        (Some(key), Some(write)) => holds(source, names, key, &write.versions),
        _ => None,
    };
    match carried {
        Some(carried) => say::why::message_with(kind, carried),
        None => kind.to_string(),
    }
}

/// What a set of versions holds, in words: letters, or how many.
fn holds(
    source: &Source<'_>,
    names: Names<'_>,
    key: &Key,
    versions: &dynamo_core::Versions,
) -> Option<String> {
    let count = versions.siblings().count();
    if source.letters.is_about(key) {
        let numbers = source.letters.versions(versions);
        let letters: Vec<String> = numbers.into_iter().map(|it| names.version(it)).collect();
        // A bare letter could be mistaken for a node's display name.
        match letters.as_slice() {
            [] => {}
            [only] => return Some(say::why::version(only)),
            all => return Some(say::why::versions(listed(all))),
        }
    }
    (count > 0).then(|| say::number::versions(count))
}

/// A version by its letter, else by the put that wrote it.
fn name(source: &Source<'_>, names: Names<'_>, key: &Key, put: RequestId) -> String {
    let letter = source
        .letters
        .index(put)
        .map(|it| names.version(it))
        .filter(|_| source.letters.is_about(key));
    letter.unwrap_or_else(|| put.to_string())
}

/// The first few versions by name, and how many more there are.
fn version_list(source: &Source<'_>, names: Names<'_>, key: &Key, puts: &[RequestId]) -> String {
    const MOST: usize = 4;
    let shown = puts.iter().take(MOST).map(|put| name(source, names, key, *put));
    let mut names: Vec<String> = shown.collect();
    if puts.len() > MOST {
        names.push(say::common::more(puts.len() - MOST));
    }
    listed(&names)
}

/// A version's name and its value.
fn version(source: &Source<'_>, names: Names<'_>, key: &Key, put: RequestId) -> (String, String) {
    let name = name(source, names, key, put);
    let value = source.trace.iter().find_map(|(_, record)| match &record.event {
        TraceEvent::OperationStarted(it) if it.request == put => Some(&it.access),
        _ => None,
    });
    let value = match value {
        Some(Access::Put { value: Some(value), .. }) => {
            format!(" = \u{201c}{}\u{201d}", shortened(value.as_str(), 30))
        }
        Some(Access::Put { value: None, .. }) => String::from(say::why::A_DELETION),
        _ => String::new(),
    };
    (name, value)
}

/// A put that has ended well, in words.
fn stored(source: &Source<'_>, names: Names<'_>, put: RequestId) -> String {
    match source.letters.index(put).map(|it| names.version(it)) {
        Some(letter) => say::why::has_stored(put, letter),
        None => say::why::is_stored(put),
    }
}
