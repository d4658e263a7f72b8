//! The Merkle trees of a node: one for every range that it replicates and in which it has keys
//! (paper 4.7).
//!
//! Every disk operation that changes a replica updates its tree. A new process has no trees. It
//! builds them from a scan of the disk when they are first needed, and again when the ring or N has
//! changed. With the log engine it also rebuilds them after each round of all peers, since a tree
//! does not show that a sector went bad.

use alloc::vec::Vec;

use crate::collections::{Map, Set};
use crate::effect::{Effects, Fact, Ticket};
use crate::id::{Key, NodeId};
use crate::merkle::Tree;
use crate::message::Scope;
use crate::node::Node;
use crate::node::disk::Continuation;
use crate::ring::{Partition, Ring};
use crate::shared::Shared;
use crate::storage::{Operation, Outcome, Removal, Store};
use crate::wire::Hash;

/// The number of keys that one step of the scan reads.
const SCANNED_AT_ONCE: u16 = 64;

/// The trees of a node.
#[derive(Clone, Debug, Default)]
pub(crate) struct Trees {
    scope: Scope,
    /// The ring of the scope. It saves computing the ring's hash for every message.
    ring: Option<Shared<Ring>>,
    stage: Stage,
    /// The number of the scan that builds them. Results of earlier scans are ignored.
    scans: u32,
    /// The trees that have keys.
    held: Map<Partition, Held>,
    /// The keys of the disk operations that may change a replica.
    changing: Map<Ticket, Key>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Stage {
    #[default]
    Unbuilt,
    Scanning,
    Built,
}

#[derive(Clone, Debug)]
struct Held {
    primaries: Vec<NodeId>,
    tree: Tree,
}

impl Trees {
    /// The scope of the trees.
    pub(super) fn scope(&self) -> Scope {
        self.scope
    }

    /// The tree of a partition, if it has keys.
    pub(crate) fn of(&self, partition: Partition) -> Option<&Tree> {
        self.held.get(&partition).map(|held| &held.tree)
    }

    /// All replicas of the ranges in which this node has keys, in order. This node is one of them.
    pub(crate) fn peers(&self) -> Set<NodeId> {
        self.held.values().flat_map(|held| held.primaries.iter().copied()).collect()
    }

    /// The trees may be wrong. They are rebuilt before they are used again.
    pub(super) fn expire(&mut self) {
        self.stage = Stage::Unbuilt;
    }

    /// The roots of the trees whose ranges a peer replicates, too.
    pub(crate) fn roots_shared_with(&self, peer: NodeId) -> Vec<(Partition, Hash)> {
        let shared = self.held.iter().filter(|(_, held)| held.primaries.contains(&peer));
        shared.map(|(partition, held)| (*partition, held.tree.root())).collect()
    }
}

impl Node {
    /// Whether the trees are ready for the current ring. If not, begins to build them.
    pub(super) fn trees_are_ready(&mut self, effects: &mut Effects) -> bool {
        let replicas = self.config.replicas;
        let trees = &mut self.sync.trees;
        let is_same = |ring: &Shared<Ring>| Shared::ptr_eq(ring, &self.membership.ring);
        if !trees.ring.as_ref().is_some_and(is_same) || trees.scope.replicas != replicas {
            let (epoch, ring) = (self.membership.ring.epoch(), self.membership.ring.fingerprint());
            let scope = Scope { epoch, ring, replicas };
            trees.ring = Some(self.membership.ring.clone());
            if trees.scope != scope {
                trees.scope = scope;
                trees.stage = Stage::Unbuilt;
            }
        }
        if trees.stage == Stage::Unbuilt {
            trees.stage = Stage::Scanning;
            trees.held = Map::new();
            trees.scans += 1;
            self.scan_keys(None, effects);
        }
        self.sync.trees.stage == Stage::Built
    }

    fn scan_keys(&mut self, after: Option<Key>, effects: &mut Effects) {
        let operation = Operation::ScanKeys { after, limit: SCANNED_AT_ONCE };
        self.ask_disk(operation, Continuation::KeyScan(self.sync.trees.scans), effects);
    }

    /// Adds the keys of a scan. The disk answers scans and changes in the order in which it did
    /// them, so a scan is never older than the tree.
    pub(in crate::node) fn keys_found(
        &mut self,
        scan: u32,
        outcome: Outcome,
        effects: &mut Effects,
    ) {
        let Outcome::Keys { found, tombstones, more } = outcome else { return };
        for (key, tombstone) in tombstones {
            self.set_tombstone(&key, Some(tombstone), effects);
        }
        let is_awaited = |trees: &Trees| trees.stage == Stage::Scanning && trees.scans == scan;
        if !is_awaited(&self.sync.trees) {
            return;
        }
        // If the ring has changed since the scan began, the scan begins again (P26).
        self.trees_are_ready(effects);
        if !is_awaited(&self.sync.trees) {
            return;
        }
        let last = found.last().map(|(key, _)| key.clone());
        for (key, hash) in found {
            self.set_hash(&key, Some(hash));
        }
        if more {
            return self.scan_keys(last, effects);
        }
        self.sync.trees.stage = Stage::Built;
        self.sync.exchanges = 0;
        let keys: usize = self.sync.trees.held.values().map(|held| held.tree.len()).sum();
        if keys > 0 {
            effects.note(Fact::TreesBuilt { keys: keys as u32 });
        }
        self.answer_waiting(effects);
        self.begin_exchange(effects);
    }

    /// Keeps the key of an operation that may change a replica.
    pub(in crate::node) fn track_operation(&mut self, ticket: Ticket, operation: &Operation) {
        let slot = match operation {
            Operation::Update { slot, .. }
            | Operation::Merge { slot, .. }
            | Operation::Remove { slot, .. }
            | Operation::ReadSlot { slot } => slot,
            _ => return,
        };
        // Peers may ask a node that begins no exchanges itself.
        let is_kept = self.sync.trees.stage != Stage::Unbuilt;
        if slot.store == Store::Main && (is_kept || self.config.exchange_every.is_some()) {
            self.sync.trees.changing.insert(ticket, slot.key.clone());
        }
    }

    /// Updates the tree to what the disk has, even if the tree was wrong before (P27).
    pub(in crate::node) fn update_trees(&mut self, ticket: Ticket, outcome: &Outcome) {
        let key = self.sync.trees.changing.remove(&ticket);
        match (key, outcome) {
            (_, Outcome::Damaged { slot, .. }) if slot.store == Store::Main => {
                self.set_hash(&slot.key, None);
            }
            (
                Some(key),
                Outcome::Updated { versions, .. }
                | Outcome::Merged { versions, .. }
                | Outcome::Read(versions),
            ) => {
                let hash = (!versions.is_empty()).then(|| versions.fingerprint());
                self.set_hash(&key, hash);
            }
            (Some(key), Outcome::Removal(Removal::Removed)) => self.set_hash(&key, None),
            _ => {}
        }
    }

    /// Sets the hash of a key. Keys of ranges that this node does not replicate are in no tree, so
    /// it never offers them (P29).
    fn set_hash(&mut self, key: &Key, hash: Option<Hash>) {
        if self.sync.trees.stage == Stage::Unbuilt {
            return;
        }
        let at = self.membership.ring.position(key);
        let partition = self.membership.ring.partition_of(at);
        if self.sync.trees.of(partition).is_none() {
            let list = self.membership.ring.preference_of(partition, self.config.replicas);
            let primaries = list.primaries().to_vec();
            if hash.is_none() || !primaries.contains(&self.id()) {
                return;
            }
            let tree = Tree::for_partition(&self.membership.ring, partition);
            self.sync.trees.held.insert(partition, Held { primaries, tree });
        }
        let Some(held) = self.sync.trees.held.get_mut(&partition) else { return };
        held.tree.set_at(at, key, hash);
        if held.tree.is_empty() {
            self.sync.trees.held.remove(&partition);
        }
    }

    /// Whether this node and a peer both replicate a range.
    pub(super) fn shares(&self, partition: Partition, peer: NodeId) -> bool {
        if let Some(held) = self.sync.trees.held.get(&partition) {
            return held.primaries.contains(&peer);
        }
        if usize::from(partition.0) >= self.membership.ring.partitions().len() {
            return false;
        }
        let list = self.membership.ring.preference_of(partition, self.config.replicas);
        [self.id(), peer].iter().all(|node| list.primaries().contains(node))
    }
}
