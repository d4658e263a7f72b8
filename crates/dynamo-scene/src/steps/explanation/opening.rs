//! The sentence that opens the story of a result: what happened, and its cause.

use alloc::format;
use alloc::string::String;

use dynamo_check::audit::{Anomaly, Audit, Flag};
use dynamo_check::diagnosis::Ground;
use dynamo_core::RequestId;
use dynamo_sim::View;

use crate::steps::naming::{Naming, Style};

const REPLICAS_CHANGED: &str = "the key’s replicas had changed";

/// A wrong result, with the first cause among the grounds of its diagnosis.
pub fn of_flag(view: &View, flag: &Flag, grounds: &[Ground]) -> String {
    let name = |put| Naming::new(view, Style::Tombstones).of_put(put);
    let client = flag.request.client;
    let result = match flag.anomaly {
        Anomaly::LostWrite => format!("{client}’s acknowledged {} was lost", name(flag.write)),
        Anomaly::Resurrected(value) => {
            format!("{client}’s get returned the deleted {}", name(value))
        }
        _ => format!("{client}’s get missed {}", name(flag.write)),
    };
    let moved = || grounds.contains(&Ground::RingChanged).then_some(REPLICAS_CHANGED);
    match grounds.iter().find_map(cause).or_else(moved) {
        Some(cause) => format!("{result} because {cause}."),
        None => result + ".",
    }
}

/// The kind of a cause. The steps have its nodes and numbers.
fn cause(ground: &Ground) -> Option<&'static str> {
    Some(match ground {
        Ground::Quorums { .. } | Ground::RingChanged => return None,
        Ground::Small { .. } => "the quorums shared no node, which R + W ≤ N allows",
        Ground::Zones => "a quorum stayed within its zone",
        Ground::Sloppy => "a fallback counted in place of a replica",
        Ground::HandedOff { .. } => "a fallback had already handed it off",
        Ground::Removed(_) | Ground::Resized(_) => REPLICAS_CHANGED,
        Ground::FormerMember(_) | Ground::Outsider(_) => "a former member took part",
        Ground::Unconfirmed(_) => "that write was not confirmed",
        Ground::DiskLost { is_last: true, .. } => "no copy survived",
        Ground::DiskLost { .. } | Ground::SuccessorLost { .. } => "a node lost data",
        Ground::Corrupted(_) => "a message was corrupted",
        Ground::Forged(_) => "a context was forged",
        Ground::PlainClocks(_) => "plain vector clocks hid a conflict",
        Ground::LastWriteWins(_) => "another write had a higher timestamp",
        Ground::Truncated(_) => "a vector clock was truncated",
        Ground::Twice { .. } => "one put had two coordinators",
        Ground::Collected { .. } | Ground::OldCopy(_) | Ground::OldMessage(_) => {
            "an old copy outlived the tombstone"
        }
    })
}

/// The latest of these siblings that was written without another in its context, and that other.
pub fn rivals(audit: &Audit, puts: &[RequestId]) -> Option<(RequestId, RequestId)> {
    puts.iter().rev().find_map(|put| {
        Some((*put, audit.concurrent(*put).iter().rfind(|rival| puts.contains(&rival.with))?.with))
    })
}

/// A get that returned the versions of several puts.
pub fn of_siblings(view: &View, audit: &Audit, puts: &[RequestId]) -> String {
    let name = |put| Naming::new(view, Style::Tombstones).of_put(put);
    let cause = match rivals(audit, puts) {
        Some((put, rival)) => {
            format!("{} wrote {} without {} in its context", put.client, name(put), name(rival))
        }
        None => "their clocks are concurrent".into(),
    };
    format!("The get returned siblings because {cause}.")
}
