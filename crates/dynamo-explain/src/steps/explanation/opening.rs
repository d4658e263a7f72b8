//! What opens the story of a result: its faults, and then what happened and how.

use std::collections::BTreeSet;

use dynamo_analysis::account::Origin;
use dynamo_check::audit::{Anomaly, Audit, Flag};
use dynamo_check::diagnosis::{Cause, Diagnosis};
use dynamo_core::ring::Replica;
use dynamo_core::{NodeId, Outcome, RequestId, Versions};
use dynamo_sim::trace::Trace;
use dynamo_sim::{TraceEvent, View, english};

use super::faults;
use crate::steps::naming::{Naming, Style};

const REPLICAS_CHANGED: &str = "the key’s replicas had changed";
const READ_OF_FALLBACK: &str = "the sloppy quorum counted a fallback that lacked it";

/// The opening for a wrong result, and the faults that it names.
pub fn of_diagnosis(
    trace: &Trace,
    view: &View,
    flag: &Flag,
    diagnosis: &Diagnosis,
) -> (String, Vec<Origin>) {
    let result = result(view, flag);
    let mechanism = mechanism(trace, view, flag, &diagnosis.causes);
    match (faults::describe(trace, view, flag, &diagnosis.faults), mechanism) {
        (Some(faults), Some(mechanism)) => {
            (format!("{}. So {result}: {mechanism}.", faults.text), faults.origins)
        }
        (Some(faults), None) => (format!("{}. So {result}.", faults.text), faults.origins),
        (None, Some(mechanism)) => (format!("{result} because {mechanism}."), Vec::new()),
        (None, None) => (result + ".", Vec::new()),
    }
}

/// A wrong result that has no diagnosis.
pub fn of_flag(view: &View, flag: &Flag) -> String {
    result(view, flag) + "."
}

/// A wrong result as a clause, which starts with the name of its client.
pub(crate) fn result(view: &View, flag: &Flag) -> String {
    let name = |put| Naming::new(view, Style::Tombstones).of_put(put);
    let client = flag.request.client;
    match flag.anomaly {
        Anomaly::LostWrite => format!("{client}’s acknowledged {} was lost", name(flag.write)),
        Anomaly::Resurrected(value) => {
            format!("{client}’s get returned the deleted {}", name(value))
        }
        _ => format!("{client}’s get missed {}", name(flag.write)),
    }
}

fn mechanism(trace: &Trace, view: &View, flag: &Flag, causes: &[Cause]) -> Option<String> {
    let moved = || causes.contains(&Cause::RingChanged).then(|| REPLICAS_CHANGED.into());
    let reason = |cause| match repeats_result(flag, cause) {
        true => only_holders(trace, view, flag),
        false => kind_of(view, cause, causes),
    };
    causes.iter().find_map(reason).or_else(moved)
}

/// Why the loss of some disks was enough to lose a write: no other node had stored it.
fn only_holders(trace: &Trace, view: &View, flag: &Flag) -> Option<String> {
    let began = view.requests.get(&flag.write)?.event;
    let has_write = |versions: &Versions| versions.dot_of(flag.write).is_some();
    let mut holders = BTreeSet::new();
    trace.show(began.0 as usize, flag.event.0 as usize, |_, record| match &record.event {
        TraceEvent::DiskCompleted {
            node,
            outcome: Outcome::Updated { versions, .. } | Outcome::Merged { versions, .. },
            ..
        } if has_write(versions) => {
            holders.insert(*node);
        }
        // A write can reach the disk while its node crashes.
        TraceEvent::DiskChanged { node, slots, .. }
            if slots.iter().any(|(_, left)| left.as_ref().is_some_and(has_write)) =>
        {
            holders.insert(*node);
        }
        _ => {}
    });
    (!holders.is_empty()).then(|| format!("only {} had stored it", names(view, &holders)))
}

fn names(view: &View, nodes: &BTreeSet<NodeId>) -> String {
    english::listed(&Vec::from_iter(nodes.iter().map(|node| view.name(*node))))
}

/// That disks lost a write explains a read, but only repeats that the write was lost.
fn repeats_result(flag: &Flag, cause: &Cause) -> bool {
    match cause {
        Cause::DiskLost { put, .. } | Cause::SuccessorLost { put, .. } => {
            flag.anomaly == Anomaly::LostWrite && *put == flag.write
        }
        _ => false,
    }
}

/// How lost copies of a put led to the result. The faults before it only say who lost data.
fn lost_copies(view: &View, put: RequestId, causes: &[Cause]) -> String {
    let mut losers = BTreeSet::new();
    let mut hint_holders = BTreeSet::new();
    let mut hint_owners = BTreeSet::new();
    let mut responders = BTreeSet::new();
    let mut small_r = None;
    for cause in causes {
        match cause {
            Cause::DiskLost { put: lost, node, .. }
            | Cause::SuccessorLost { put: lost, node, .. }
                if *lost == put =>
            {
                losers.insert(*node);
            }
            Cause::HintLost { holder, owner } => {
                hint_holders.insert(*holder);
                hint_owners.insert(*owner);
            }
            Cause::Quorums { readers, .. } => responders.extend(readers.iter().map(|it| it.node)),
            Cause::Small { r, .. } => small_r = Some(*r),
            _ => {}
        }
    }
    losers.retain(|node| !hint_holders.contains(node));

    let mut clauses = Vec::new();
    if !losers.is_empty() {
        let version = Naming::new(view, Style::Tombstones).of_put(put);
        let verb =
            if losers.is_subset(&responders) { "responded after losing" } else { "had lost" };
        clauses.push(format!("{} {verb} {version}", names(view, &losers)));
    }
    match hint_owners.len() {
        0 => {}
        1 => clauses.push(format!("the hint for {} was lost", names(view, &hint_owners))),
        _ => clauses.push(format!("the hints for {} were lost", names(view, &hint_owners))),
    }
    if let Some(r) = small_r
        && !responders.is_empty()
    {
        clauses.push(format!("R = {r} let the get wait only for {}", names(view, &responders)));
    }
    clauses.join(", and ")
}

/// Which of the two requests has depended on a fallback.
fn sloppy_quorum(causes: &[Cause]) -> &'static str {
    let has_fallback = |nodes: &[Replica]| nodes.iter().any(|node| node.hint().is_some());
    let quorums = causes.iter().find_map(|cause| match cause {
        Cause::Quorums { writers, readers, .. } => Some((writers, readers)),
        _ => None,
    });
    let has_lost_hint = causes.iter().any(|cause| matches!(cause, Cause::HintLost { .. }));
    match quorums {
        Some((_, readers)) if has_fallback(readers) => READ_OF_FALLBACK,
        Some(_) if has_lost_hint => "the write had counted a fallback, which then lost its hint",
        Some((writers, _)) if has_fallback(writers) => {
            "the write had counted a fallback, which had not handed off its hint"
        }
        _ => "a fallback counted in place of a replica",
    }
}

/// A cause in a few words. The steps have the details.
fn kind_of(view: &View, cause: &Cause, all: &[Cause]) -> Option<String> {
    let kind = match cause {
        Cause::Small { .. } => "the quorums shared no node, which R + W ≤ N allows",
        Cause::Zones => "a quorum stayed within its zone",
        Cause::Sloppy => sloppy_quorum(all),
        Cause::Bypassed { .. } => READ_OF_FALLBACK,
        Cause::HandedOff { .. } => "a fallback had already handed it off",
        Cause::Removed(_) | Cause::Resized(_) => REPLICAS_CHANGED,
        Cause::FormerMember(_) | Cause::Outsider(_) => "a former member took part",
        Cause::Unconfirmed(_) => "that write was not confirmed",
        Cause::DiskLost { is_last: true, .. } => "no copy of the latest write survived",
        Cause::DiskLost { put, .. } | Cause::SuccessorLost { put, .. } => {
            return Some(lost_copies(view, *put, all));
        }
        Cause::Corrupted(_) => "a message was corrupted",
        Cause::Forged(_) => "a context was forged",
        Cause::PlainClocks(_) => "plain vector clocks hid a conflict",
        Cause::LastWriteWins(_) => "last write wins kept a write with a higher timestamp",
        Cause::Truncated(_) => "a vector clock was truncated",
        Cause::Twice { .. } => "one put had two coordinators",
        Cause::Collected { .. } | Cause::OldCopy(_) | Cause::OldMessage(_) => {
            "an old copy outlived the tombstone"
        }
        // These describe a wrong result, or concern another kind of result.
        Cause::Quorums { .. }
        | Cause::RingChanged
        | Cause::Dropped { .. }
        | Cause::HintLost { .. }
        | Cause::Discarded { .. }
        | Cause::Concurrent { .. }
        | Cause::StaleCopy { .. }
        | Cause::Fallbacks { .. }
        | Cause::Unhinted { .. }
        | Cause::Failed { .. }
        | Cause::OutOfTime { .. }
        | Cause::OnlyHint { .. }
        | Cause::CopyLost { .. }
        | Cause::InFlight { .. }
        | Cause::NoFallback { .. }
        | Cause::RandomLoss { .. } => return None,
    };
    Some(kind.into())
}

/// The latest of these siblings that was written without another in its context, and that other.
pub(crate) fn rivals(audit: &Audit, puts: &[RequestId]) -> Option<(RequestId, RequestId)> {
    puts.iter().rev().find_map(|put| {
        Some((*put, audit.concurrent(*put).iter().rfind(|rival| puts.contains(&rival.with))?.with))
    })
}

/// A get that returned the versions of several puts.
pub(crate) fn of_siblings(view: &View, audit: &Audit, puts: &[RequestId]) -> String {
    format!("The get {}.", returned_siblings(view, audit, puts))
}

/// Why a get returned the versions of several puts, as the predicate of a sentence.
pub(crate) fn returned_siblings(view: &View, audit: &Audit, puts: &[RequestId]) -> String {
    let name = |put| Naming::new(view, Style::Tombstones).of_put(put);
    let cause = match rivals(audit, puts) {
        Some((put, rival)) => {
            format!("{} wrote {} without {} in its context", put.client, name(put), name(rival))
        }
        None => "their clocks are concurrent".into(),
    };
    format!("returned siblings because {cause}")
}
