//! Misplaced replicas: replicas of keys that this node does not own any more, and hints whose owner
//! does not own the key any more (paper 4.6, 4.9).
//!
//! ```text
//! n3  ?      disk: scan      after every change of the ring, until nothing is found
//! n3 -> n1   write           to every owner of the key
//! n1 -> n3   write-ack       stored; a node that does not own the key answers `not-mine`
//! n3  ?      disk: remove    when all owners have it, unless it has got another write meanwhile
//! ```
//!
//! This loses no write, whatever rings the nodes use (INV-T1). A node deletes a replica only while it
//! does not own the key, and after nodes that do own it have stored it.

use alloc::vec::Vec;

use crate::collections::{Map, Set};
use crate::effect::{Effects, Fact};
use crate::id::{NodeId, Slot, Store, Subject, Task, TaskKind};
use crate::message::Write;
use crate::node::Node;
use crate::node::buffer::Durability;
use crate::node::disk::Continuation;
use crate::storage::{Operation, Outcome, Removal};
use crate::time::LocalTime;
use crate::versions::Versions;
use crate::wire::Hash;

/// The number of slots that are returned at one time, so that disks have time for clients.
const RETURNS_AT_ONCE: usize = 16;

/// The search for misplaced slots, and the slots that are being returned to their owners.
#[derive(Clone, Debug, Default)]
pub(crate) struct Misplaced {
    /// Whether the node may have misplaced replicas.
    is_expected: bool,
    has_found_any: bool,
    returns: Map<Slot, Returning>,
    /// Whether this node has left and has no data any more.
    is_empty: bool,
}

impl Misplaced {
    /// Makes the next scan read the node's own replicas, even if a scan is running now.
    pub(super) fn expect(&mut self) {
        (self.is_expected, self.has_found_any) = (true, true);
    }

    fn open_returns(&self) -> usize {
        self.returns.values().filter(|it| it.open.is_some()).count()
    }
}

#[derive(Clone, Debug)]
struct Returning {
    /// The first scan that sent these versions. An answer to it counts however late it is.
    first: u32,
    /// The scan that sent them last and when, until the next periodic scan.
    open: Option<(u32, LocalTime)>,
    /// The hash of the versions that were sent.
    content: Hash,
    /// The owners that have not stored them yet.
    left: Set<NodeId>,
}

impl Node {
    /// The ring has changed, so what was sent to the old owners does not count.
    pub(super) fn expect_misplaced(&mut self, effects: &mut Effects) {
        self.misplaced.expect();
        self.misplaced.is_empty &= self.membership.has_left(self.id());
        self.misplaced.returns.clear();
        self.handoff.forget_offers();
        self.start_hint_scan(effects);
    }

    /// Whether a scan that begins now must also read the node's own replicas.
    pub(super) fn expects_misplaced(&mut self) -> bool {
        self.misplaced.has_found_any = false;
        self.misplaced.is_expected
    }

    /// A scan has found a replica. If this node does not own the key, the replica goes to the owners.
    pub(super) fn return_replica(
        &mut self,
        firing: u32,
        slot: Slot,
        versions: Versions,
        effects: &mut Effects,
    ) {
        if !self.membership.keeps(self.id(), &slot.key) {
            let owners = self.membership.owners(&slot.key).into();
            self.return_slot(firing, slot.clone(), slot, versions, owners, effects);
        }
    }

    /// Whether a hint does not go to its owner. If the owner does not own the key any more, the hint
    /// goes to the owners of the key (P22). If this node leaves while the owner is down, another node
    /// gets the hint (P23).
    pub(super) fn reroute_hint(
        &mut self,
        firing: u32,
        owner: NodeId,
        slot: &Slot,
        versions: &Versions,
        effects: &mut Effects,
    ) -> bool {
        let (me, key) = (self.id(), slot.key.clone());
        let (store, nodes) = if !self.membership.keeps(owner, &key) {
            (Store::Main, self.membership.owners(&key).into())
        } else if self.membership.ring.member(me).is_none() && self.detector.seems_down(owner) {
            let list = self.preference(&key);
            let seems_up = |node: &&NodeId| !self.detector.seems_down(**node);
            let Some(fallback) = list.others().iter().find(seems_up) else { return false };
            (Store::Hints(owner), Set::from([*fallback]))
        } else {
            return false;
        };
        let to = Slot { store, key: key.clone() };
        if self.return_slot(firing, slot.clone(), to, versions.clone(), nodes, effects) {
            effects.note(Fact::HintRerouted { owner, key });
        }
        true
    }

    /// Sends a slot to all of these nodes, if all seem up. Returns whether it was sent.
    fn return_slot(
        &mut self,
        firing: u32,
        slot: Slot,
        to: Slot,
        versions: Versions,
        nodes: Set<NodeId>,
        effects: &mut Effects,
    ) -> bool {
        self.misplaced.has_found_any = true;
        let content = versions.fingerprint();
        let same = self.misplaced.returns.get(&slot).filter(|it| it.content == content);
        let first = same.map_or(firing, |it| it.first);
        if same.is_some_and(|it| it.open.is_some())
            || self.misplaced.open_returns() >= RETURNS_AT_ONCE
            || nodes.iter().any(|node| self.detector.seems_down(*node))
        {
            return false;
        }
        let is_resent = |it: &&Returning| it.left.iter().all(|node| nodes.contains(node));
        let left = same.filter(is_resent).map_or_else(|| nodes.clone(), |it| it.left.clone());
        for node in left.iter() {
            let versions = versions.clone();
            if *node == self.id() {
                let operation = Operation::Merge { slot: to.clone(), versions };
                let then = Continuation::ReturnedHere { slot: slot.clone(), firing };
                self.ask_disk_durably(operation, then, effects);
                continue;
            }
            let kind = TaskKind::Return { to: *node, slot: slot.clone() };
            let subject = Subject::Task(Task { boot: self.boot, kind, firing });
            let write = Write { subject, slot: to.clone(), versions };
            effects.send(*node, self.write_message(Durability::Stored, write));
        }
        self.misplaced
            .returns
            .insert(slot, Returning { first, open: Some((firing, self.now)), content, left });
        true
    }

    /// A node has stored a slot that was returned to it.
    pub(super) fn returned(&mut self, task: Task, effects: &mut Effects) {
        if task.boot == self.boot
            && let TaskKind::Return { to, slot } = task.kind
        {
            self.returned_to(to, slot, task.firing, effects);
        }
    }

    /// Deletes the slot here once all owners have it.
    pub(super) fn returned_to(
        &mut self,
        node: NodeId,
        slot: Slot,
        firing: u32,
        effects: &mut Effects,
    ) {
        let Some(open) = self.misplaced.returns.get_mut(&slot) else { return };
        if firing < open.first || !open.left.remove(&node) || !open.left.is_empty() {
            return;
        }
        let expected = open.content;
        self.misplaced.returns.remove(&slot);
        let then = Continuation::MisplacedRemoval(slot.clone());
        self.ask_disk(Operation::Remove { slot, expected, for_good: false }, then, effects);
    }

    pub(super) fn misplaced_removed(
        &mut self,
        slot: Slot,
        outcome: Outcome,
        effects: &mut Effects,
    ) {
        if self.misplaced.open_returns() == 0 {
            self.start_hint_scan(effects);
        }
        match slot.store {
            Store::Hints(owner) => self.hint_removed(owner, slot.key, outcome, effects),
            Store::Main if outcome == Outcome::Removal(Removal::Removed) => {
                effects.note(Fact::ReplicaDropped { key: slot.key });
            }
            Store::Main => {}
        }
    }

    /// Nodes that have not answered since the last scan seem down.
    pub(super) fn suspect_silent_owners(&mut self, effects: &mut Effects) {
        let returns = self.misplaced.returns.iter_mut();
        let silent =
            returns.filter_map(|(slot, it)| Some((slot.clone(), it.open.take()?, it.left.clone())));
        for (slot, (firing, sent), left) in silent.collect::<Vec<_>>() {
            for node in left {
                let kind = TaskKind::Return { to: node, slot: slot.clone() };
                let task = Task { boot: self.boot, kind, firing };
                self.suspect_if_overdue(node, task, sent, effects);
            }
        }
    }

    /// A node does not own the key that it was sent. The next scan offers the slot again, to the
    /// owners that are known then.
    pub(super) fn handoff_declined(&mut self, task: &Task, effects: &mut Effects) {
        if task.boot != self.boot {
            return;
        }
        match &task.kind {
            TaskKind::Return { to, slot } => {
                self.misplaced.returns.remove(slot);
                // Gossip does not reach a node whose join was lost.
                if !self.membership.everybody().contains(&self.id()) {
                    self.send_digest(*to, effects);
                }
            }
            TaskKind::Handoff { owner, key } => self.handoff.forget_offer(*owner, key),
            _ => {}
        }
    }

    /// A scan of all slots is complete. A node that has left repeats it until it has no data.
    pub(super) fn full_scan_done(&mut self, has_data: bool, effects: &mut Effects) {
        let me = self.id();
        if self.is_fenced() {
            self.misplaced.is_expected = has_data;
            if !has_data {
                self.all_discarded(effects);
            }
            return;
        }
        if self.misplaced.has_found_any && !self.membership.everybody().contains(&me) {
            for seed in self.config.seeds.clone().into_iter().filter(|seed| *seed != me) {
                self.send_digest(seed, effects);
            }
        }
        let has_left =
            self.membership.has_left(me) && !self.membership.participants().contains(&me);
        self.misplaced.is_expected = self.misplaced.has_found_any || (has_left && has_data);
        if has_left && !has_data && !core::mem::replace(&mut self.misplaced.is_empty, true) {
            effects.note(Fact::Decommissioned);
        }
    }
}
