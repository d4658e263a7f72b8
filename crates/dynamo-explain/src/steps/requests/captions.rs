//! The captions of a request. They are short, because the picture shows its hops.

use dynamo_analysis::account::Account;
use dynamo_core::ring::Replica;
use dynamo_core::storage::EngineKind;
use dynamo_core::{Endpoint, NodeId, Operation, Outcome, RequestId, Store};
use dynamo_sim::trace::{Access, Ended, EventId, Record, Started};
use dynamo_sim::view::RequestView;
use dynamo_sim::{TraceEvent, english};

use crate::claims::Words;
use crate::phrases::{Names, ended_after, key_words, listed};
use crate::steps::naming::{self, Style, Version};
use crate::steps::narrator::{MOST_READ, Narrator, few, quoted, written};
use crate::steps::outcome::Report;
use crate::steps::writes::late_put;
use crate::steps::{RunStep, StepKind, StepSubject, handoff};

fn batch<'a>(it: &Narrator<'a>) -> Option<&'a RunStep> {
    it.step.filter(|step| step.requests.len() > 1)
}

pub(crate) fn request(it: &Narrator<'_>, started: &Started) -> String {
    if let Some(step) = batch(it) {
        return format!("{} begin.", step.label);
    }
    let verb = match &started.access {
        Access::Get { .. } => "reads",
        Access::Put { value: None, .. } => "deletes",
        Access::Put { replaces, .. } if replaces.len() > 1 => "replaces the siblings of",
        Access::Put { .. } => "writes",
    };
    format!("{} {verb} {}.", started.request.client, key_words(&started.key))
}

/// The replicas that a coordinator asks, and which of them are fallbacks.
pub(crate) fn replicas(names: Names<'_>, replicas: &[Replica]) -> (String, String) {
    let all: Vec<String> = replicas.iter().map(|it| names.node(it.node)).collect();
    let fallbacks = replicas.iter().zip(&all).filter_map(|(it, name)| {
        Some(format!("; {name} is the fallback for {}", names.node(it.hint()?)))
    });
    (listed(&all), fallbacks.collect())
}

/// A disk write that changed a replica or a hint.
pub(crate) fn write(
    it: &Narrator<'_>,
    node: NodeId,
    asked: EventId,
    outcome: &Outcome,
) -> Option<String> {
    let (slot, versions, value) = match (it.trace.operation(asked)?, outcome) {
        (Operation::Update { slot, request, value, .. }, Outcome::Updated { .. }) => {
            if let Some(naming) = it.naming(Style::Tombstones)
                && let Some((_, Ended::Unknown(_), end)) = naming.view.requests.get(request)?.ended
                && end < it.id
            {
                let (node, version) = (it.names.node(node), naming.name(&slot.key, &[*request]));
                return Some(late_put(&node, request.client, &version));
            }
            let (number, value) = ((it.letters)(&slot.key).index(*request), value.as_ref());
            let label = it.names.label(*request);
            let unsaid = value.map(|value| value.as_str()).filter(|text| label != Some(*text));
            let text = unsaid.map(|text| quoted(":", text)).unwrap_or_default();
            (slot, Vec::from([Version { put: *request, number, value }]), text)
        }
        (Operation::Merge { slot, .. }, Outcome::Merged { versions, changed: true }) => {
            (slot, Version::stored(&(it.letters)(&slot.key), versions), String::new())
        }
        _ => return None,
    };
    // Only the key in focus has letters, and its writes alone are told.
    versions.iter().find_map(|version| version.number)?;
    let what =
        format!("{} of {}", naming::name(it.names, Style::Nouns, &versions)?, key_words(&slot.key));
    let place = if it.engine == EngineKind::Buffered { "in its write buffer" } else { "on disk" };
    Some(match slot.store {
        Store::Main => format!("{} stores {what} {place}{value}.", it.names.node(node)),
        Store::Hints(owner) => handoff::kept(it, node.into(), &what, owner),
    })
}

/// The writes to the replicas, of which this record sent the first.
pub(crate) fn replication(it: &Narrator<'_>, put: RequestId, by: &str) -> Option<String> {
    let (view, first) = (it.view?, it.trace.get(it.id)?);
    let put = view.requests.get(&put)?;
    let later = it.trace.iter_from(it.id.0 as usize).map(|(_, record)| record);
    let instant = later.take(MOST_READ).take_while(|next| next.moment.time == first.moment.time);
    let receiver = |record: &Record| {
        let TraceEvent::MessageSent { name, message, .. } = &record.event else { return None };
        message.as_write().map(|_| name.to)
    };
    let receivers = instant.filter(|next| next.cause == first.cause).filter_map(receiver);
    // In "fallback n4 and n3", both would seem to be fallbacks.
    let (fallbacks, primaries): (Vec<_>, Vec<_>) = receivers.partition(|to| is_fallback(put, *to));
    let mut to: Vec<String> = primaries.into_iter().map(|to| it.names.endpoint(to)).collect();
    to.extend(fallbacks.into_iter().map(|to| format!("fallback {}", it.names.endpoint(to))));
    Some(format!("{by} sends {} to {}.", written(it.naming(Style::Tombstones)?, put), few(&to)))
}

fn is_fallback(request: &RequestView, node: Endpoint) -> bool {
    request.replicas.iter().any(|it| node == it.node.into() && it.hint().is_some())
}

pub(crate) fn response(it: &Narrator<'_>, request: RequestId, ended: &Ended) -> String {
    match batch(it) {
        Some(step) if step.failures == 0 => format!("{} succeeded.", step.label),
        Some(step) => format!("{} of {} did not succeed.", step.failures, step.label),
        None => report(it, request)
            .and_then(|report| report.caption())
            .unwrap_or_else(|| format!("{}: {}", request.client, received(it, request, ended))),
    }
}

/// A response as its client sees it.
fn received(it: &Narrator<'_>, id: RequestId, ended: &Ended) -> String {
    let earlier = it.earlier().zip((0..it.id.0).rev().map(EventId));
    let mut starts = earlier.filter_map(|(record, began)| match &record.event {
        TraceEvent::OperationStarted(started) if started.request == id => Some((started, began)),
        _ => None,
    });
    // With more responses than W, only "Why?" has room to say which counted, and on which ring.
    let acks = |started: &Started, began| match Account::responses(it.trace, began, it.id) {
        Some(count) if count == usize::from(started.needed) => english::counted(count, "replica"),
        _ => "a write quorum".into(),
    };
    let put = starts.next().filter(|_| *ended == Ended::Stored);
    match put.map(|(started, began)| (started, acks(started, began))) {
        Some((Started { access: Access::Put { value: None, .. }, needed, .. }, acks)) => {
            format!("Delete succeeded: {acks} acknowledged the tombstone (W = {needed}).")
        }
        Some((put, acks)) => format!("Put succeeded: {acks} acknowledged it (W = {}).", put.needed),
        None => ended_after(ended, None, it.names),
    }
}

fn report<'a>(narrator: &Narrator<'a>, request: RequestId) -> Option<Report<'a>> {
    Report::of(narrator.trace, narrator.audit?, narrator.naming(Style::Tombstones)?, request)
}

/// A late write to a fallback has the last caption of its put, which must still name a conflict.
pub(crate) fn with_conflict(narrator: &Narrator<'_>, text: String) -> String {
    let is_last = |step: &&RunStep| step.kind == StepKind::Hint && step.record == narrator.id;
    let Some(step) = narrator.step.filter(is_last) else { return text };
    let event = narrator.trace.get(narrator.id).map(|record| &record.event);
    match (step.requests.last().and_then(|put| report(narrator, *put)?.conflict()), event) {
        (None, _) => text,
        (Some(conflict), Some(TraceEvent::MessageLost { .. })) => {
            format!("The write succeeded, but {conflict}.")
        }
        (Some(conflict), _) => format!("{text} {}.", english::capitalized(&conflict)),
    }
}

/// The last write to a fallback is lost.
pub(crate) fn lost_hint(it: &Narrator<'_>) -> Option<String> {
    let put = it.step.filter(|step| step.subject == StepSubject::Fallback)?.requests.last()?;
    let (view, account) = (it.view?, Account::of(it.trace, it.view?, *put)?);
    if let Some(unhinted) = account.unhinted(it.trace, view) {
        return Words::of(&account, view).unhinted(&unhinted);
    }
    let TraceEvent::MessageLost { sent, .. } = it.trace.get(it.id)?.event else { return None };
    let fallback = it.names.endpoint(it.trace.message(sent)?.0.to);
    has_succeeded(view.requests.get(put)?)
        .then(|| format!("The write succeeded, but did not reach fallback {fallback}."))
}

fn has_succeeded(put: &RequestView) -> bool {
    matches!(put.ended, Some((_, Ended::Stored, _)))
}
