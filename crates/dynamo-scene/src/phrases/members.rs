//! Words for joins and leaves, and how a node stands to the ring.

use dynamo_core::{BadChange, Change, NodeId, Strategy};
use dynamo_sim::View;
use dynamo_words as say;

use super::Names;
use crate::condition::Standing;

/// A membership change as a noun phrase: `the addition of n6`.
pub fn change(change: &Change, names: Names<'_>) -> String {
    match change {
        Change::Join(member) => say::change::join(names.node(member.node)),
        Change::Leave(node) => say::change::leave(names.node(*node)),
        Change::Remove(node) => say::change::remove(names.node(*node)),
        Change::Replace { dead, new } => say::change::replace(names.node(*dead), names.node(*new)),
        Change::Replicas(n) => say::change::replicas(n),
        Change::Strategy(strategy) => match *strategy {
            Strategy::RandomRanges { tokens: 1 } => "the change to one token per node".into(),
            Strategy::RandomRanges { tokens } => format!("the change to {tokens} tokens per node"),
            Strategy::RandomOwners { partitions, .. } => {
                say::change::strategy(format!("2 ({partitions} partitions)"))
            }
            Strategy::EqualShares { partitions } => {
                say::change::strategy(format!("3 ({partitions} partitions)"))
            }
        },
    }
}

/// The sentence for a change that has taken effect: `n6 has joined.`
#[doc(hidden)]
pub fn completed(change: &Change, names: Names<'_>) -> String {
    match change {
        Change::Join(member) => format!("{} has joined.", names.node(member.node)),
        Change::Leave(node) => format!("{} has left.", names.node(*node)),
        _ => format!("{} is complete.", say::capitalized(self::change(change, names))),
    }
}

/// Why a change cannot be.
pub fn bad_change(why: BadChange, names: Names<'_>) -> String {
    match why {
        BadChange::Member(node) => say::refused::member(names.node(node)),
        BadChange::NoMember(node) => say::refused::no_member(names.node(node)),
        BadChange::TooFewLeft(n) => say::refused::too_few_left(n),
        BadChange::RingUnknown(node) => say::refused::ring_unknown(names.node(node)),
        BadChange::Same => say::refused::SAME.into(),
        BadChange::NoRing => say::refused::NO_RING.into(),
    }
}

/// How a node stands to the ring, if it is no member or about to change: `joining`.
pub fn standing(view: &View, node: NodeId) -> Option<&'static str> {
    match Standing::of(view, node) {
        Standing::Member => None,
        Standing::Joining => Some(say::members::JOINING),
        Standing::Leaving => Some(say::members::LEAVING),
        Standing::Left => Some(say::members::HAS_LEFT),
        Standing::Outsider => Some(say::members::NO_MEMBER),
    }
}
