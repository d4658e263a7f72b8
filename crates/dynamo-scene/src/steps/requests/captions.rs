//! The captions of a request. They are short, because the picture shows its hops.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_check::audit::Anomaly;
use dynamo_core::{Endpoint, Fact, NodeId, Refusal, RequestId, Strictness, Subject};
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::{Access, Doubt, Ended, Record, Started};
use dynamo_sim::view::RequestView;

use crate::excerpt::{self, within_characters};
use crate::stage::counted;
use crate::steps::narrator::{MOST_READ, Narrator, few, nodes, noted, version, versions};
use crate::words::key_words;

pub(in crate::steps) fn caption(it: &Narrator<'_>) -> Option<String> {
    let batch = it.step.filter(|step| step.requests.len() > 1);
    match &it.record.event {
        TraceEvent::OperationStarted(started) => {
            Some(batch.map_or_else(|| request(started), |step| format!("{} begin.", step.label)))
        }
        TraceEvent::OperationEnded { request, ended } => match batch {
            Some(step) if step.failures == 0 => Some(format!("{} succeeded.", step.label)),
            Some(step) => Some(format!("{} of {} did not succeed.", step.failures, step.label)),
            None => response(it, it.view.requests.get(request)?, ended),
        },
        TraceEvent::MessageSent { name, message, .. } if message.as_write().is_some() => {
            let Subject::Request(request) = &name.subject else { return None };
            Some(replication(it, it.view.requests.get(request)?, name.from))
        }
        _ => None,
    }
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

/// The writes to the replicas, of which this record sent the first.
fn replication(it: &Narrator<'_>, put: &RequestView, by: Endpoint) -> String {
    let later = it.trace.iter_from(it.id.0 as usize).map(|(_, record)| record);
    let instant =
        later.take(MOST_READ).take_while(|next| next.moment.time == it.record.moment.time);
    let receiver = |record: &Record| {
        let TraceEvent::MessageSent { name, message, .. } = &record.event else { return None };
        let to = message.as_write().map(|_| it.names.endpoint(name.to))?;
        Some(if is_fallback(put, name.to) { format!("fallback {to}") } else { to })
    };
    let to: Vec<String> =
        instant.filter(|next| next.cause == it.record.cause).filter_map(receiver).collect();
    format!("{} sends {} to {}.", it.names.endpoint(by), written(it, put), few(&to))
}

fn written(it: &Narrator<'_>, put: &RequestView) -> String {
    version(it.view, &put.started.key, put.started.request)
}

fn is_fallback(request: &RequestView, node: Endpoint) -> bool {
    request.replicas.iter().any(|it| node == it.node.into() && it.hint().is_some())
}

fn response(it: &Narrator<'_>, state: &RequestView, ended: &Ended) -> Option<String> {
    let Started { request, key, access, strictness, .. } = &state.started;
    let (view, client) = (it.view, request.client);
    let verb = match access {
        Access::Get { .. } => "get",
        Access::Put { value: None, .. } => "delete",
        Access::Put { .. } => "put",
    };
    Some(match (ended, access) {
        (Ended::Found { siblings }, _) => {
            let found = versions(view, key, &mut siblings.iter().map(|it| it.request));
            if let Some(flag) = it.audit.flag(*request, it.id.0 as usize + 1) {
                let missed = version(view, key, flag.write);
                return Some(match flag.anomaly {
                    Anomaly::Resurrected(_) => {
                        format!("{client} gets {found}, which had been deleted.")
                    }
                    _ if flag.is_stale => {
                        format!("Stale read: {client} gets {found} and misses {missed}.")
                    }
                    _ => format!("{client} gets {found} and misses {missed}."),
                });
            }
            match siblings.as_slice() {
                [] => format!("{client} finds no value on the replicas that responded."),
                [only] => {
                    let others = excerpt::values(view, key);
                    let value = excerpt::of(only.text()?, &others, &within_characters(30));
                    format!("{client} gets {found}, “{value}”.")
                }
                _ => format!("{client} gets {found}: siblings, written concurrently."),
            }
        }
        (Ended::Stored, Access::Put { replaces, value, .. }) => {
            let verb = if value.is_some() { "Put" } else { "Delete" };
            let mut fallbacks = counted(it.trace, view, *request);
            fallbacks.retain(|node| is_fallback(state, (*node).into()));
            let named = nodes(it.names, &fallbacks);
            merge(it, state, replaces).unwrap_or_else(|| match fallbacks.len() {
                0 => format!("{verb} succeeded: write quorum reached."),
                1 => format!("{verb} succeeded: fallback {named} counted toward W."),
                2 | 3 => format!("{verb} succeeded: fallbacks {named} counted toward W."),
                count => format!("{verb} succeeded: {count} fallbacks counted toward W."),
            })
        }
        (Ended::Failed(Refusal::TooFewReachable { reachable, needed }), _)
            if *strictness == Strictness::Strict =>
        {
            format!(
                "{client}’s strict {verb} fails: it needs {needed} primaries and reaches {reachable}."
            )
        }
        (Ended::Failed(Refusal::NoAnswer) | Ended::Unknown(Doubt::NoAnswer), _) => {
            let (silent, from) = silent(it, state)?;
            // A running node may have sent a reply that was lost.
            let state = match (it.is_up(silent), view.name(silent)) {
                (true, name) => format!("no reply from {name} arrives"),
                _ if view.nodes.values().all(|it| !it.is_up()) => "every node is down".into(),
                (false, name) => format!("{name} is down"),
            };
            let forwarded = from.map(|node| format!("{} forwarded it, but ", view.name(node)));
            format!("{client}’s {verb} times out: {}{state}.", forwarded.unwrap_or_default())
        }
        _ => return None,
    })
}

/// The last node that a request was given to, and the one that forwarded it there.
fn silent(it: &Narrator<'_>, state: &RequestView) -> Option<(NodeId, Option<NodeId>)> {
    let forwarded = it.earlier().find_map(|record| match noted(record)? {
        (Endpoint::Node(by), Fact::HandsOn { request, to } | Fact::Chooses { request, to, .. })
            if *request == state.started.request && by != *to =>
        {
            Some((*to, Some(by)))
        }
        _ => None,
    });
    forwarded.or(state.started.via.map(|it| (it, None))).filter(|_| state.attempts == 1)
}

/// Says where a put has replaced the siblings that its client had read.
fn merge(it: &Narrator<'_>, put: &RequestView, replaced: &[RequestId]) -> Option<String> {
    let Started { request, key, .. } = &put.started;
    let has_replaced = |node: &&NodeId| {
        let stored = it.view.nodes.get(node).and_then(|it| it.replica(key));
        let has = |put: &RequestId| stored.is_some_and(|it| it.dot_of(*put).is_some());
        replaced.len() > 1 && has(request) && !replaced.iter().any(has)
    };
    let primaries = it.view.primaries(key);
    let places = match primaries.iter().filter(has_replaced).count() {
        0 => return None,
        count if count == primaries.len() => "every replica".into(),
        count => format!("{count} of {} replicas", primaries.len()),
    };
    let old = versions(it.view, key, &mut replaced.iter().copied());
    Some(format!("Merged: {} replaces {old} on {places}.", written(it, put)))
}
