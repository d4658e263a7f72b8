//! Words for joins and leaves, and how a node stands to the ring.

use std::fmt::Display;

use dynamo_analysis::condition::members::Standing;
use dynamo_core::{BadChange, Change, NodeId, Strategy};
use dynamo_sim::{View, english};

use super::Names;

/// A membership change as a noun phrase: `the addition of n6`.
pub fn change(change: &Change, names: Names<'_>) -> String {
    match change {
        Change::Join(member) => format!("the addition of {}", names.node(member.node)),
        Change::Leave(node) => format!("the departure of {}", names.node(*node)),
        Change::Remove(node) => format!("the removal of {}", names.node(*node)),
        Change::Replace { dead, new } => {
            format!("the replacement of {} by {}", names.node(*dead), names.node(*new))
        }
        Change::Replicas(n) => format!("the change to N = {n}"),
        Change::Strategy(strategy) => match *strategy {
            Strategy::RandomRanges { tokens: 1 } => "the change to one token per node".into(),
            Strategy::RandomRanges { tokens } => format!("the change to {tokens} tokens per node"),
            Strategy::RandomOwners { partitions, .. } => {
                format!("the change to strategy 2 ({partitions} partitions)")
            }
            Strategy::EqualShares { partitions } => {
                format!("the change to strategy 3 ({partitions} partitions)")
            }
        },
    }
}

/// The sentence for a change that has taken effect: `n6 has joined.`
pub fn completed(change: &Change, names: Names<'_>) -> String {
    match change {
        Change::Join(member) => format!("{} has joined.", names.node(member.node)),
        Change::Leave(node) => format!("{} has left.", names.node(*node)),
        _ => format!("{} is complete.", english::capitalized(&self::change(change, names))),
    }
}

/// Why a change cannot be.
pub(crate) fn bad_change(why: BadChange, names: Names<'_>) -> String {
    match why {
        BadChange::Member(node) => {
            format!("{} is already a member, or is joining.", names.node(node))
        }
        BadChange::NoMember(node) => format!(
            "{} is not a member, or is joining or leaving. To call off a join, remove the node.",
            names.node(node)
        ),
        BadChange::TooFewLeft(n) => format!("The cluster would have fewer than N = {n} members."),
        BadChange::RingUnknown(node) => {
            format!("{} lost its disk and has not fetched the ring yet.", names.node(node))
        }
        BadChange::Same => "That configuration is already in effect or pending.".into(),
        BadChange::NoRing => "The ring is too small for these nodes and weights.".into(),
    }
}

/// How a node stands to the ring, if it is no member or about to change: `joining`.
pub fn standing(view: &View, node: NodeId) -> Option<&'static str> {
    match Standing::of(view, node) {
        Standing::Member => None,
        Standing::Joining => Some("joining"),
        Standing::Leaving => Some("leaving"),
        Standing::Left => Some("has left"),
        Standing::Outsider => Some("not a member"),
    }
}

/// A transfer of ranges in progress.
pub fn transfer_caption(from: impl Display, ranges: impl Display, to: impl Display) -> String {
    format!("{from} transfers {ranges} to {to}")
}
