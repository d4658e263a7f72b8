//! What opens the story of a result: its faults, and then what happened and how.

use dynamo_analysis::account::Origin;
use dynamo_check::audit::{Anomaly, Audit, Flag};
use dynamo_check::diagnosis::{Diagnosis, Ground};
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
        return (of_flag(view, flag, &diagnosis.grounds), Vec::new());
    };
    let result = result(view, flag);
    let text = match mechanism(&diagnosis.grounds) {
        Some(mechanism) => format!("{}. So {result}: {mechanism}.", faults.text),
        None => format!("{}. So {result}.", faults.text),
    };
    (text, faults.origins)
}

/// A wrong result, with the first cause among the grounds of its diagnosis.
pub fn of_flag(view: &View, flag: &Flag, grounds: &[Ground]) -> String {
    let result = result(view, flag);
    match mechanism(grounds) {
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

fn mechanism(grounds: &[Ground]) -> Option<&'static str> {
    let moved = || grounds.contains(&Ground::RingChanged).then_some(REPLICAS_CHANGED);
    grounds.iter().find_map(|ground| cause(ground, grounds)).or_else(moved)
}

/// Which of the two requests has depended on a fallback.
fn sloppy_quorum(grounds: &[Ground]) -> &'static str {
    let has_fallback = |nodes: &[Replica]| nodes.iter().any(|node| node.hint().is_some());
    let quorums = grounds.iter().find_map(|ground| match ground {
        Ground::Quorums { writers, readers, .. } => Some((writers, readers)),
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
fn cause(ground: &Ground, all: &[Ground]) -> Option<&'static str> {
    Some(match ground {
        Ground::Quorums { .. } | Ground::RingChanged => return None,
        Ground::Small { .. } => "the quorums shared no node, which R + W ≤ N allows",
        Ground::Zones => "a quorum stayed within its zone",
        Ground::Sloppy => sloppy_quorum(all),
        Ground::Bypassed { .. } => READ_OF_FALLBACK,
        Ground::HandedOff { .. } => "a fallback had already handed it off",
        Ground::Removed(_) | Ground::Resized(_) => REPLICAS_CHANGED,
        Ground::FormerMember(_) | Ground::Outsider(_) => "a former member took part",
        Ground::Unconfirmed(_) => "that write was not confirmed",
        Ground::DiskLost { is_last: true, .. } => "no copy of the latest write survived",
        Ground::DiskLost { .. } | Ground::SuccessorLost { .. } => "a node lost data",
        Ground::Corrupted(_) => "a message was corrupted",
        Ground::Forged(_) => "a context was forged",
        Ground::PlainClocks(_) => "plain vector clocks hid a conflict",
        Ground::LastWriteWins(_) => "last write wins kept a write with a higher timestamp",
        Ground::Truncated(_) => "a vector clock was truncated",
        Ground::Twice { .. } => "one put had two coordinators",
        Ground::Collected { .. } | Ground::OldCopy(_) | Ground::OldMessage(_) => {
            "an old copy outlived the tombstone"
        }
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
