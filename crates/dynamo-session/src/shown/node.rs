//! What the ring cannot show of a node: why it suspects another, and what it waits for.

use dynamo_analysis::account::Account;
use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::{Endpoint, Fact, NodeId, Operation, RequestId, Timer};
use dynamo_explain::phrases::length;
use dynamo_explain::phrases::text::instant;
use dynamo_explain::phrases::timers::{FLUSHES_BUFFER, SCANS_FOR_HINTS};
use dynamo_sim::trace::EventId;
use dynamo_sim::view::NodeView;
use dynamo_sim::{Moment, Time, TraceEvent};
use itertools::Itertools;

use super::Shown;
use super::phrase::Phrase;
use crate::words::text;

/// How many records before a suspicion are searched for the message that got no reply.
const MOST_READ: usize = 2_000;
/// Further open requests are only counted, because each needs its account.
const MOST_REQUESTS: usize = 4;

/// Why a node has suspected another since a time.
pub fn suspicion(shown: &Shown, by: NodeId, suspect: NodeId, since: Time) -> Option<Phrase> {
    let run = shown.run.get();
    let trace = run.trace();
    let records = trace.iter_from(trace.count_before(Moment::at(since)));
    let mut records = records.take_while(|(_, record)| record.moment.time == since);
    let (noted, subject) = records.find_map(|(id, record)| match &record.event {
        TraceEvent::Noted { node, fact: Fact::Suspected { node: other, because } }
            if (*node, *other) == (by, suspect) =>
        {
            Some((id, because))
        }
        _ => None,
    })?;
    let name = shown.view.name(suspect);
    let start = Phrase::new(&format!("No reply from {name} to "));
    let reason = match subject {
        Subject::Request(request) => start.request(shown, *request),
        Subject::Task(task) if matches!(task.kind, TaskKind::Heartbeat(_)) => {
            return Some(start.words("its recent heartbeats."));
        }
        Subject::Task(task) if matches!(task.kind, TaskKind::Handoff { .. }) => {
            start.words("a handoff")
        }
        _ => start.words("a background task"),
    };
    let mut earlier = (0..noted.0).rev().take(MOST_READ).filter_map(|id| trace.get(EventId(id)));
    let asked = earlier.find(|record| {
        matches!(&record.event, TraceEvent::MessageSent { name, .. }
            if name.subject == *subject && (name.from, name.to) == (by.into(), suspect.into()))
    });
    Some(reason.words(&match asked {
        Some(asked) => format!(" within {}.", length(since.since(asked.moment.time))),
        None => " in time.".into(),
    }))
}

/// What a node waits for. Its periodic timers do not count.
pub fn waits(shown: &Shown, id: NodeId, node: &NodeView) -> Vec<Phrase> {
    let mut all = Vec::new();
    if !node.is_up() {
        return all;
    }
    for owner in node.hints().map(|(owner, ..)| owner).dedup() {
        let name = shown.view.name(owner);
        all.push(Phrase::new(&format!("A handoff of its hints to {name}")));
    }
    if let Some((peer, _)) = node.exchange {
        all.push(Phrase::new("The end of anti-entropy with ").words(&shown.view.name(peer)));
    }
    let mut open = node.timers.keys().filter_map(|timer| match timer {
        Timer::Deadline(request) | Timer::Stragglers(request) | Timer::Handover(request) => {
            Some((timer, *request))
        }
        _ => None,
    });
    for (timer, request) in open.by_ref().take(MOST_REQUESTS) {
        all.extend(match timer {
            Timer::Handover(_) => {
                Some(Phrase::new("The node to which it forwarded ").request(shown, request))
            }
            _ => missing_responses(shown, id, request),
        });
    }
    if let more @ 1.. = open.count() {
        all.push(Phrase::new(&format!("{more} more of its requests")));
    }
    if let Some((_, operation, _)) = node.disk_queue.values().next() {
        all.push(Phrase::new("Its disk, to ").words(&disk_work(operation)));
    }
    all
}

fn missing_responses(shown: &Shown, id: NodeId, request: RequestId) -> Option<Phrase> {
    let account = Account::of(shown.run.get().trace(), &shown.view, request)?;
    let attempt = account.attempts.iter().rfind(|attempt| attempt.coordinator == id.into())?;
    let silent = attempt.contacts.iter().filter(|contact| contact.response.is_none());
    let silent = silent.map(|contact| contact.replica.node).filter(|other| *other != id);
    let silent: Vec<Endpoint> = silent.map(Endpoint::Node).collect();
    let start = match (silent.len(), attempt.end) {
        (0, _) => return None,
        (1, None) => "A response",
        (1, Some(_)) => "A late response",
        (_, None) => "Responses",
        (_, Some(_)) => "Late responses",
    };
    let names = shown.names().list(&silent);
    Some(Phrase::new(&format!("{start} from {names} to ")).request(shown, request))
}

/// Every disk operation and timer of a node, each with the time at which it is due.
pub fn timers(shown: &Shown, node: &NodeView) -> Vec<Phrase> {
    let mut all = Vec::new();
    for (_, operation, due) in node.disk_queue.values() {
        all.push(Phrase::new(&format!(
            "disk: {}, done at {}",
            disk_work(operation),
            instant(*due)
        )));
    }
    for (timer, (_, due)) in node.timers.iter() {
        all.push(
            timer_work(shown, timer).words(" at ").words(&instant(*due).replace(' ', "\u{a0}")),
        );
    }
    all
}

fn disk_work(operation: &Operation) -> String {
    match operation {
        Operation::Update { slot, .. } => format!("write {}", text(slot.key.as_str())),
        Operation::Merge { slot, .. } => format!("merge {}", text(slot.key.as_str())),
        Operation::Read { key } => format!("read {}", text(key.as_str())),
        Operation::ReadSlot { slot } => format!("read {}", text(slot.key.as_str())),
        Operation::Examine { key } => format!("check for a tombstone of {}", text(key.as_str())),
        Operation::Remove { slot, .. } => format!("delete {}", text(slot.key.as_str())),
        Operation::ScanHints { .. } => "scan hints".into(),
        Operation::ScanKeys { .. } => "scan keys".into(),
        Operation::ScanAll { .. } => "scan all data".into(),
        Operation::Keep { .. } => "persist the membership history".into(),
        Operation::Sync => "flush the write buffer".into(),
    }
}

fn timer_work(shown: &Shown, timer: &Timer) -> Phrase {
    let about = |start, request: &RequestId| Phrase::new(start).request(shown, *request);
    Phrase::new(match timer {
        Timer::Silence(request) => return about("replica timeout for ", request),
        Timer::Deadline(request) => return about("stops waiting for ", request),
        Timer::Stragglers(request) => return about("read repair after ", request),
        Timer::Handover(request) => return about("forwarding timeout for ", request),
        Timer::Probe(other) => return Phrase::new(&format!("probes {}", shown.view.name(*other))),
        Timer::HintScan => SCANS_FOR_HINTS,
        Timer::Gossip => "gossips",
        Timer::Transfer => "resumes range transfers",
        Timer::Flush => FLUSHES_BUFFER,
        Timer::Heartbeat => "checks heartbeats",
        Timer::RingPoll => "polls the ring",
        Timer::Reap => "checks tombstones for garbage collection",
        Timer::Fence => "lifts its fence",
        Timer::Repair => "checks the progress of its repair",
        Timer::Exchange => "starts anti-entropy",
    })
}
