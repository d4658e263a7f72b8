//! Preference lists: the primaries of a key and their fallbacks (paper 4.3, 4.6).

use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};

use crate::id::NodeId;
use crate::quorum::{Responder, Strictness};

/// The role of a node for a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Role {
    /// One of the N nodes that own the key.
    Primary,
    /// Takes the place of an unreachable primary and keeps a hint for it (4.6).
    Fallback {
        /// That primary.
        missing: NodeId,
    },
}

/// A node and its role for a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Replica {
    /// The node.
    pub node: NodeId,
    /// Its role.
    pub role: Role,
}

impl Replica {
    /// The primary of this place in the preference list: the node itself, or the one that it
    /// replaces.
    pub fn place(&self) -> NodeId {
        match self.role {
            Role::Primary => self.node,
            Role::Fallback { missing } => missing,
        }
    }

    /// The owner of the hint that this node keeps, if it is a fallback.
    pub fn hint(&self) -> Option<NodeId> {
        match self.role {
            Role::Primary => None,
            Role::Fallback { missing } => Some(missing),
        }
    }
}

impl From<Replica> for Responder {
    fn from(replica: Replica) -> Self {
        Responder { node: replica.node, place: replica.place() }
    }
}

impl fmt::Display for Replica {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.role {
            Role::Primary => self.node.fmt(f),
            Role::Fallback { missing } => write!(f, "{}(for {missing})", self.node),
        }
    }
}

/// All nodes of the ring: the N primaries of a key in the order of the walk, then the others in the
/// same order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PreferenceList {
    nodes: Vec<NodeId>,
    primaries: usize,
    /// Primaries whose place no fallback takes.
    #[serde(skip)]
    unhinted: Vec<NodeId>,
    /// The only nodes whose answers count, if not all do.
    #[serde(skip)]
    counted: Option<Vec<NodeId>>,
}

impl PreferenceList {
    pub(super) fn new(nodes: Vec<NodeId>, primaries: usize) -> Self {
        PreferenceList { nodes, primaries, unhinted: Vec::new(), counted: None }
    }

    /// Restricts fallbacks to the primaries for which `may_hint` holds.
    pub(crate) fn hinting(mut self, may_hint: impl Fn(NodeId) -> bool) -> Self {
        self.unhinted = self.primaries().iter().copied().filter(|it| !may_hint(*it)).collect();
        self
    }

    /// Restricts the responses that count to those of the primaries for which `counts` holds.
    pub(crate) fn counting(mut self, counts: impl Fn(NodeId) -> bool) -> Self {
        self.counted = Some(self.primaries().iter().copied().filter(|it| counts(*it)).collect());
        self
    }

    /// The list of only these primaries, without fallbacks.
    pub(crate) fn only(mut self, keep: impl Fn(NodeId) -> bool) -> Self {
        self.nodes.truncate(self.primaries);
        self.nodes.retain(|node| keep(*node));
        PreferenceList { primaries: self.nodes.len(), ..self }
    }

    pub(crate) fn has_fallback_for(&self, primary: NodeId) -> bool {
        !self.unhinted.contains(&primary)
    }

    pub(crate) fn counts(&self, node: NodeId) -> bool {
        self.counted.as_ref().is_none_or(|counted| counted.contains(&node))
    }

    /// The N primaries, whether up or down.
    pub fn primaries(&self) -> &[NodeId] {
        &self.nodes[..self.primaries]
    }

    /// Whether both lists have the same primaries, in any order.
    pub fn has_primaries_of(&self, other: &PreferenceList) -> bool {
        self.primaries == other.primaries
            && self.primaries().iter().all(|node| other.primaries().contains(node))
    }

    /// The possible fallbacks, in the order in which they are asked.
    pub fn others(&self) -> &[NodeId] {
        &self.nodes[self.primaries..]
    }

    /// The replicas that a request asks. If it is strict, these are the primaries that seem up.
    /// Otherwise a fallback takes the place of each primary that seems down (INV-L3).
    pub fn replicas(
        &self,
        strictness: Strictness,
        seems_down: impl Fn(NodeId) -> bool,
    ) -> Vec<Replica> {
        let mut substitutes = self.others().iter().filter(|node| !seems_down(**node));
        let mut replicas = Vec::with_capacity(self.primaries);
        for primary in self.primaries() {
            if !seems_down(*primary) {
                replicas.push(Replica { node: *primary, role: Role::Primary });
            } else if strictness != Strictness::Strict
                && self.has_fallback_for(*primary)
                && let Some(node) = substitutes.next()
            {
                replicas.push(Replica { node: *node, role: Role::Fallback { missing: *primary } });
            }
        }
        replicas
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_substitute_is_bound_to_one_missing_primary_and_primaries_keep_their_places() {
        let list = PreferenceList::new((1..=5).map(NodeId).collect(), 3);
        let down = |node| node == NodeId(1) || node == NodeId(3);
        let shown: Vec<_> = list
            .replicas(Strictness::Sloppy, down)
            .iter()
            .map(|replica| alloc::format!("{replica}"))
            .collect();
        assert_eq!(shown, ["n4(for n1)", "n2", "n5(for n3)"]);
        assert_eq!(list.replicas(Strictness::Strict, down).len(), 1);
    }
}
