//! What opens the story of a result: its faults, and then what happened and how.

use dynamo_analysis::account::Origin;
use dynamo_check::audit::{Anomaly, Audit, Flag};
use dynamo_check::diagnosis::{Cause, Diagnosis};
use dynamo_core::RequestId;
use dynamo_core::ring::Replica;
use dynamo_sim::View;
use dynamo_sim::trace::Trace;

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
    let Some(faults) = faults::describe(trace, view, flag, &diagnosis.faults) else {
        return (of_flag(view, flag, &diagnosis.causes), Vec::new());
    };
    let result = result(view, flag);
    let text = match mechanism(&diagnosis.causes) {
        Some(mechanism) => format!("{}. So {result}: {mechanism}.", faults.text),
        None => format!("{}. So {result}.", faults.text),
    };
    (text, faults.origins)
}

/// A wrong result, with the first cause of its diagnosis.
pub fn of_flag(view: &View, flag: &Flag, causes: &[Cause]) -> String {
    let result = result(view, flag);
    match mechanism(causes) {
        Some(mechanism) => format!("{result} because {mechanism}."),
        None => result + ".",
    }
}

fn result(view: &View, flag: &Flag) -> String {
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

fn mechanism(causes: &[Cause]) -> Option<&'static str> {
    let moved = || causes.contains(&Cause::RingChanged).then_some(REPLICAS_CHANGED);
    causes.iter().find_map(|cause| kind_of(cause, causes)).or_else(moved)
}

/// Which of the two requests has depended on a fallback.
fn sloppy_quorum(causes: &[Cause]) -> &'static str {
    let has_fallback = |nodes: &[Replica]| nodes.iter().any(|node| node.hint().is_some());
    let quorums = causes.iter().find_map(|cause| match cause {
        Cause::Quorums { writers, readers, .. } => Some((writers, readers)),
        _ => None,
    });
    match quorums {
        Some((_, readers)) if has_fallback(readers) => READ_OF_FALLBACK,
        Some((writers, _)) if has_fallback(writers) => {
            "the write had counted a fallback, which had not handed off its hint"
        }
        _ => "a fallback counted in place of a replica",
    }
}

/// The kind of a cause. The steps have its nodes and numbers.
fn kind_of(cause: &Cause, all: &[Cause]) -> Option<&'static str> {
    Some(match cause {
        Cause::Small { .. } => "the quorums shared no node, which R + W ≤ N allows",
        Cause::Zones => "a quorum stayed within its zone",
        Cause::Sloppy => sloppy_quorum(all),
        Cause::Bypassed { .. } => READ_OF_FALLBACK,
        Cause::HandedOff { .. } => "a fallback had already handed it off",
        Cause::Removed(_) | Cause::Resized(_) => REPLICAS_CHANGED,
        Cause::FormerMember(_) | Cause::Outsider(_) => "a former member took part",
        Cause::Unconfirmed(_) => "that write was not confirmed",
        Cause::DiskLost { is_last: true, .. } => "no copy of the latest write survived",
        Cause::DiskLost { .. } | Cause::SuccessorLost { .. } => "a node lost data",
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
    })
}

/// The latest of these siblings that was written without another in its context, and that other.
pub(crate) fn rivals(audit: &Audit, puts: &[RequestId]) -> Option<(RequestId, RequestId)> {
    puts.iter().rev().find_map(|put| {
        Some((*put, audit.concurrent(*put).iter().rfind(|rival| puts.contains(&rival.with))?.with))
    })
}

/// A get that returned the versions of several puts.
pub(crate) fn of_siblings(view: &View, audit: &Audit, puts: &[RequestId]) -> String {
    let name = |put| Naming::new(view, Style::Tombstones).of_put(put);
    let cause = match rivals(audit, puts) {
        Some((put, rival)) => {
            format!("{} wrote {} without {} in its context", put.client, name(put), name(rival))
        }
        None => "their clocks are concurrent".into(),
    };
    format!("The get returned siblings because {cause}.")
}
