//! The membership history: every change that a node has heard of, with its time of issue (paper
//! 4.8.1).

use core::fmt;

use serde::{Deserialize, Serialize};

use super::fences::Fence;
use crate::collections::{Map, Set};
use crate::id::NodeId;
use crate::ring::{Member, Strategy};
use crate::time::LocalTime;
use crate::wire::{self, Hash};

/// The time and node at which a change was issued. Changes take effect in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Stamp {
    /// The clock of the node that issued it, or one more than the latest stamp that this node knew.
    pub time: u64,
    /// That node.
    pub by: NodeId,
}

/// A membership change, as an administrator orders it (4.8.1: "an explicit mechanism").
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Change {
    /// A node joins.
    Join(Member),
    /// A member leaves, and first copies its data to the new owners.
    Leave(NodeId),
    /// A dead member is removed, so that no node waits for it any more.
    Remove(NodeId),
    /// The partitioning strategy changes (6.2).
    Strategy(Strategy),
    /// N changes (4.3).
    Replicas(u8),
    /// A new node takes over the tokens, weight and zone of a dead member, as with Cassandra's
    /// `replace_address`.
    Replace {
        /// The member that is given up.
        dead: NodeId,
        /// The node that takes its place.
        new: NodeId,
    },
}

impl Change {
    /// The node that joins, leaves or is removed.
    pub fn node(&self) -> Option<NodeId> {
        match self {
            Change::Join(member) => Some(member.node),
            Change::Leave(node) | Change::Remove(node) | Change::Replace { new: node, .. } => {
                Some(*node)
            }
            Change::Strategy(_) | Change::Replicas(_) => None,
        }
    }

    /// The node that becomes a member.
    pub fn joiner(&self) -> Option<NodeId> {
        match self {
            Change::Join(Member { node, .. }) | Change::Replace { new: node, .. } => Some(*node),
            _ => None,
        }
    }

    /// The node that is given up as dead.
    pub fn dead_node(&self) -> Option<NodeId> {
        match self {
            Change::Remove(node) | Change::Replace { dead: node, .. } => Some(*node),
            _ => None,
        }
    }

    /// The word in scripts.
    pub fn word(&self) -> &'static str {
        match self {
            Change::Join(_) => "join",
            Change::Leave(_) => "leave",
            Change::Remove(_) => "remove",
            Change::Strategy(_) => "strategy",
            Change::Replicas(_) => "replicas",
            Change::Replace { .. } => "replace",
        }
    }
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Change::Join(Member { node, .. }) | Change::Leave(node) | Change::Remove(node) => {
                write!(f, "{} {node}", self.word())
            }
            Change::Strategy(strategy) => write!(f, "strategy {strategy}"),
            Change::Replicas(n) => write!(f, "replicas {n}"),
            Change::Replace { dead, new } => write!(f, "replace {dead} with {new}"),
        }
    }
}

/// The stage of a change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Stage {
    /// These nodes have seen it.
    Announced(Set<NodeId>),
    /// All nodes have seen it. These old owners have copied what they lose, and knew of this many
    /// removals then.
    Agreed(#[serde(deserialize_with = "crate::collections::read_map")] Map<NodeId, u16>),
    /// It is in effect. As long as some nodes use the old ring, [`History::followers`] names the
    /// others.
    InEffect,
}

impl Stage {
    fn absorb(&mut self, other: &Stage) {
        match (&mut *self, other) {
            (Stage::InEffect, _) | (Stage::Agreed(_), Stage::Announced(_)) => {}
            (Stage::Announced(mine), Stage::Announced(theirs)) => {
                mine.extend(theirs.iter().copied());
            }
            (Stage::Agreed(mine), Stage::Agreed(theirs)) => {
                for (node, removals) in theirs {
                    let known = mine.entry(*node).or_default();
                    *known = (*known).max(*removals);
                }
            }
            (Stage::Announced(_) | Stage::Agreed(_), _) => *self = other.clone(),
        }
    }
}

/// The next step of a change.
pub(super) enum Step {
    /// All nodes have seen it.
    Agree,
    /// The new owners have all data, so the new ring takes effect.
    Switch,
    /// All nodes use the new ring.
    End,
}

/// A change and its stage.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeRecord {
    /// The change.
    pub change: Change,
    /// Its stage.
    pub stage: Stage,
}

/// Every change that a node has heard of. Merging two histories is a union that keeps the later
/// stages, so any order, repetition or loss of messages leads to one history (INV-G1).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct History {
    #[serde(deserialize_with = "crate::collections::read_map")]
    pub(super) changes: Map<Stamp, ChangeRecord>,
    /// The nodes that use the new ring, for each change in effect that some nodes do not follow
    /// yet.
    #[serde(deserialize_with = "crate::collections::read_map")]
    pub(super) followers: Map<Stamp, Set<NodeId>>,
    #[serde(default, deserialize_with = "crate::collections::read_map")]
    pub(super) fences: Map<NodeId, Fence>,
}

impl History {
    /// Merges another history.
    pub fn merge(&mut self, other: &History) {
        self.merge_fences(other);
        for (stamp, entry) in &other.changes {
            let theirs = other.followers.get(stamp);
            let was_in_effect =
                self.changes.get(stamp).is_some_and(|mine| mine.stage == Stage::InEffect);
            match (self.followers.get_mut(stamp), theirs) {
                (Some(mine), Some(theirs)) => mine.extend(theirs.iter().copied()),
                // In the other history, all nodes use the new ring.
                (Some(_), None) if entry.stage == Stage::InEffect => {
                    self.followers.remove(stamp);
                }
                (None, Some(theirs)) if !was_in_effect => {
                    self.followers.insert(*stamp, theirs.clone());
                }
                _ => {}
            }
            match self.changes.get_mut(stamp) {
                Some(mine) => mine.stage.absorb(&entry.stage),
                None => {
                    self.changes.insert(*stamp, entry.clone());
                }
            }
        }
    }

    /// Adds a change after all known ones.
    pub fn announce(&mut self, now: LocalTime, by: NodeId, change: Change) -> Stamp {
        let last = self.changes.iter().next_back().map_or(0, |(stamp, _)| stamp.time);
        let stamp = Stamp { time: now.0.max(last.saturating_add(1)), by };
        let is_deferred = change.joiner().is_some_and(|node| self.is_fenced(node));
        let stage = Stage::Announced(if is_deferred { Set::new() } else { Set::from([by]) });
        self.changes.insert(stamp, ChangeRecord { change, stage });
        stamp
    }

    /// Marks that a node has seen all announced changes and uses the new ring. The join of a fenced
    /// node waits until the fence is lifted.
    pub fn see(&mut self, node: NodeId) {
        self.see_fences(node);
        let deferred = self.deferred();
        for (_, entry) in self.changes.iter_mut().take_while(|it| Some(*it.0) != deferred) {
            if let Stage::Announced(seen) = &mut entry.stage {
                seen.insert(node);
            }
        }
        for (_, followers) in self.followers.iter_mut() {
            followers.insert(node);
        }
    }

    /// Marks that an old owner has copied all that it loses by a change, and how many removals it
    /// knew of.
    pub fn give(&mut self, stamp: Stamp, node: NodeId, removals: u16) {
        if let Some(ChangeRecord { stage: Stage::Agreed(given), .. }) = self.changes.get_mut(&stamp)
        {
            given.insert(node, removals);
        }
    }

    pub(super) fn take(&mut self, stamp: Stamp, step: Step) {
        let stage = match step {
            Step::Agree => Stage::Agreed(Map::new()),
            Step::Switch => {
                self.followers.insert(stamp, Set::new());
                Stage::InEffect
            }
            Step::End => {
                self.followers.remove(&stamp);
                Stage::InEffect
            }
        };
        if let Some(entry) = self.changes.get_mut(&stamp) {
            entry.stage = stage;
        }
    }

    /// The nodes that use the new ring of a change in effect; none if all nodes do, or if it is not
    /// in effect.
    pub fn followers(&self, stamp: &Stamp) -> Option<&Set<NodeId>> {
        self.followers.get(stamp)
    }

    /// Every change, in the order of stamps.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&Stamp, &ChangeRecord)> {
        self.changes.iter()
    }

    /// The change with this stamp.
    pub fn get(&self, stamp: &Stamp) -> Option<&ChangeRecord> {
        self.changes.get(stamp)
    }

    /// The number of changes.
    pub fn len(&self) -> usize {
        self.changes.len()
    }

    /// Whether there are no changes.
    pub fn is_empty(&self) -> bool {
        self.changes.is_empty()
    }

    /// A hash of the history, to compare two histories.
    pub fn hash(&self) -> Hash {
        wire::hash(self)
    }

    /// The removed nodes that have not joined again, each with the stage of its last removal.
    pub(super) fn removed(&self) -> Map<NodeId, &Stage> {
        let mut removed = Map::new();
        for (_, entry) in self.valid() {
            if let Some(node) = entry.change.joiner() {
                removed.remove(&node);
            }
            if let Some(node) = entry.change.dead_node() {
                removed.insert(node, &entry.stage);
            }
        }
        removed
    }

    pub(super) fn removals(&self) -> u16 {
        self.changes.values().filter(|entry| entry.change.dead_node().is_some()).count() as u16
    }

    /// Every change that is or will be in the ring. A join is void if its node was removed before
    /// the join was complete.
    pub(super) fn valid(&self) -> impl Iterator<Item = (Stamp, &ChangeRecord)> {
        let removals =
            self.changes.iter().filter_map(|(at, it)| Some((it.change.dead_node()?, *at)));
        let mut last_removal = Map::new();
        for (node, stamp) in removals {
            last_removal.insert(node, stamp);
        }
        let is_void = move |stamp: &Stamp, entry: &ChangeRecord| {
            let Some(node) = entry.change.joiner() else { return false };
            entry.stage != Stage::InEffect && last_removal.get(&node) > Some(stamp)
        };
        let all = self.changes.iter().filter(move |(stamp, entry)| !is_void(stamp, entry));
        all.map(|(stamp, entry)| (*stamp, entry))
    }

    /// The number of stages that a change has yet to reach.
    pub(super) fn steps_left(&self, stamp: &Stamp, entry: &ChangeRecord) -> u8 {
        match entry.stage {
            Stage::Announced(_) => 3,
            Stage::Agreed(_) => 2,
            Stage::InEffect => u8::from(self.followers.contains_key(stamp)),
        }
    }

    /// The change that is under way: the first of the most advanced ones that are not over.
    pub(super) fn first_open(&self) -> Option<(Stamp, &ChangeRecord)> {
        let steps_left = |(stamp, entry): &(Stamp, &ChangeRecord)| self.steps_left(stamp, entry);
        self.valid().filter(|it| steps_left(it) > 0).min_by_key(steps_left)
    }
}
