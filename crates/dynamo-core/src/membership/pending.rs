//! The membership change that is under way, and when it reaches its next stage (paper 4.9).

use core::fmt;

use serde::{Deserialize, Serialize};

use super::history::{Change, History, Stage, Stamp, Step};
use crate::collections::{Map, Set};
use crate::id::NodeId;
use crate::ring::Ring;
use crate::shared::Shared;

/// Why a change is not possible.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum BadChange {
    /// The node is a member already, or is joining.
    Member(NodeId),
    /// The node is not a member, or is leaving.
    NoMember(NodeId),
    /// Fewer than N members would be left.
    TooFewLeft(u8),
    /// These members cannot form a ring.
    NoRing,
    /// The setting is already as ordered, or will be.
    Same,
    /// The node that was told has lost its disk and has not fetched the ring yet.
    RingUnknown(NodeId),
}

impl fmt::Display for BadChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            BadChange::Member(node) => write!(f, "{node} is already a member, or is joining"),
            BadChange::NoMember(node) => write!(f, "{node} is not a member, or is leaving"),
            BadChange::TooFewLeft(n) => write!(f, "fewer than N = {n} members would be left"),
            BadChange::NoRing => f.write_str("the ring is too small for these nodes and weights"),
            BadChange::Same => f.write_str("that configuration is already in effect or pending"),
            BadChange::RingUnknown(node) => write!(f, "{node} has not fetched the ring yet"),
        }
    }
}

impl core::error::Error for BadChange {}

/// The change that is under way: the first one that is not over.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pending {
    /// The stamp of the change.
    pub stamp: Stamp,
    /// The change.
    pub change: Change,
    /// Whether all nodes have seen it, so that data moves.
    pub is_agreed: bool,
    /// The ring that it makes.
    pub next: Shared<Ring>,
    /// The number of ranges that each old owner copies to each new owner; empty unless it is
    /// agreed.
    pub moves: Map<(NodeId, NodeId), u32>,
    /// The old owners that have copied everything.
    pub given: Set<NodeId>,
    /// The ring before it.
    pub(super) before: Shared<Ring>,
    /// Whether the new ring is in effect, but some nodes still use the old one.
    pub(super) is_switching: bool,
    pub(super) removed: Set<NodeId>,
    /// The number of known removals. Each removal may give the old owners more to copy, so they
    /// report it with their success.
    pub removals: u16,
}

impl Pending {
    /// Every node that must follow the change: members before or after it that are not removed.
    pub(super) fn audience(&self) -> impl Iterator<Item = NodeId> {
        let members = self.before.members().iter().chain(self.next.members());
        members.map(|member| member.node).filter(|node| !self.removed.contains(node))
    }

    /// The next step, if it is possible now.
    pub(super) fn due(&self, history: &History) -> Option<Step> {
        let all_in = |seen: &Set<NodeId>| self.audience().all(|node| seen.contains(&node));
        match &history.get(&self.stamp)?.stage {
            Stage::Announced(seen) => all_in(seen).then_some(Step::Agree),
            // The change is no longer possible, so no data moves.
            Stage::Agreed(_) if self.next == self.before => Some(Step::End),
            Stage::Agreed(_) => {
                let mut sources = self.moves.keys().map(|(source, _)| source);
                sources.all(|it| self.given.contains(it)).then_some(Step::Switch)
            }
            Stage::InEffect => all_in(history.followers(&self.stamp)?).then_some(Step::End),
        }
    }
}
