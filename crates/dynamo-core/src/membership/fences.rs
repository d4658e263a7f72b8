//! The former members whose data the cluster has given up; see `node/fence.rs`.

use serde::{Deserialize, Serialize};

use super::history::{History, Stage, Stamp};
use crate::collections::Set;
use crate::id::NodeId;

/// The latest fence of one node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Fence {
    /// How often the node had joined. A fence from an outdated history must not hit a member.
    joins: u32,
    /// A node can be fenced again after a fence was lifted.
    generation: u32,
    is_lifted: bool,
    /// The nodes that enforce it.
    pub(super) seen: Set<NodeId>,
}

impl Fence {
    fn absorb(&mut self, other: &Fence) {
        let rank = |it: &Fence| (it.joins, it.generation, it.is_lifted);
        if rank(other) > rank(self) {
            *self = other.clone();
        } else if rank(other) == rank(self) {
            self.seen.extend(other.seen.iter().copied());
        }
    }
}

impl History {
    /// Whether a node must discard its data before others accept its messages again.
    pub fn is_fenced(&self, node: NodeId) -> bool {
        self.fences.get(&node).is_some_and(|it| !it.is_lifted && it.joins == self.joins(node))
    }

    /// Whether there is nothing to gossip about. A node whose join was lost can be fenced without
    /// any change.
    pub(crate) fn is_blank(&self) -> bool {
        self.is_empty() && self.fences.is_empty()
    }

    /// The first join that waits for its node's fence to be lifted. No node confirms it or a later
    /// change meanwhile, so they cannot be agreed, and writes need not reach their rings. A join
    /// that another node confirmed before it knew of the fence may be agreed, and is not deferred.
    pub(super) fn deferred(&self) -> Option<Stamp> {
        self.valid().find_map(|(stamp, entry)| {
            let Stage::Announced(seen) = &entry.stage else { return None };
            let node = entry.change.joiner().filter(|node| self.is_fenced(*node))?;
            seen.iter().all(|it| *it == node).then_some(stamp)
        })
    }

    fn joins(&self, node: NodeId) -> u32 {
        let done = self.changes.values().filter(|entry| entry.stage == Stage::InEffect);
        done.filter(|entry| entry.change.joiner() == Some(node)).count() as u32
    }

    /// Returns false if the node is fenced already.
    pub(crate) fn fence(&mut self, node: NodeId) -> bool {
        if self.is_fenced(node) {
            return false;
        }
        let generation = self.fences.get(&node).map_or(0, |it| it.generation.saturating_add(1));
        let joins = self.joins(node);
        self.fences.insert(node, Fence { joins, generation, is_lifted: false, seen: Set::new() });
        true
    }

    /// Returns false if the node is not fenced.
    pub(crate) fn lift_fence(&mut self, node: NodeId) -> bool {
        let was_fenced = self.is_fenced(node);
        if let Some(fence) = self.fences.get_mut(&node) {
            fence.is_lifted = true;
            fence.seen.clear();
        }
        was_fenced
    }

    pub(super) fn see_fences(&mut self, node: NodeId) {
        for (_, fence) in self.fences.iter_mut().filter(|(_, fence)| !fence.is_lifted) {
            fence.seen.insert(node);
        }
    }

    pub(super) fn merge_fences(&mut self, other: &History) {
        for (node, theirs) in &other.fences {
            self.fences.entry(*node).or_insert_with(|| theirs.clone()).absorb(theirs);
        }
    }
}
