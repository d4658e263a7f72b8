//! The repair of a key that differs: both nodes merge the other's versions (paper 4.7, 5).

use crate::effect::{Effects, Fact};
use crate::id::{Endpoint, Key, NodeId, Subject, Task, TaskKind};
use crate::message::{Message, Write, WriteAck};
use crate::node::Node;
use crate::node::buffer::Durability;
use crate::node::disk::Continuation;
use crate::node::sync::REPAIRS_AT_ONCE;
use crate::storage::{Operation, Outcome, Slot, Store};
use crate::versions::Versions;

// The node that compared.
impl Node {
    /// Begins to repair as many keys as possible at one time. If this node has no versions of a
    /// key, it sends an empty set and the peer returns what it has.
    pub(super) fn start_repairs(&mut self, effects: &mut Effects) {
        while let Some(running) = &mut self.sync.running
            && running.repairing.len() < REPAIRS_AT_ONCE
            && let Some(key) = running.to_repair.pop()
        {
            let peer = running.peer;
            if !running.repairing.insert(key.clone()) {
                continue;
            }
            if self.has_versions(&key) {
                let slot = Slot { store: Store::Main, key: key.clone() };
                let then = Continuation::RepairRead { peer, key };
                self.ask_disk(Operation::ReadSlot { slot }, then, effects);
            } else {
                self.send_versions(peer, key, Versions::default(), effects);
            }
        }
    }

    fn has_versions(&self, key: &Key) -> bool {
        let partition = self.membership.ring.partition_of(self.membership.ring.position(key));
        self.sync.trees.of(partition).is_some_and(|tree| tree.get(key).is_some())
    }

    /// This node's versions of a key are read and go to the peer.
    pub(in crate::node) fn repair_read_done(
        &mut self,
        peer: NodeId,
        key: Key,
        outcome: Outcome,
        effects: &mut Effects,
    ) {
        if let Outcome::Read(versions) = outcome
            && self.is_repairing(peer, &key)
        {
            self.send_versions(peer, key, versions, effects);
        }
    }

    fn is_repairing(&self, peer: NodeId, key: &Key) -> bool {
        let running = self.sync.running.as_ref();
        running.is_some_and(|running| running.peer == peer && running.repairing.contains(key))
    }

    fn send_versions(&mut self, peer: NodeId, key: Key, versions: Versions, effects: &mut Effects) {
        let kind = TaskKind::Repair { peer, key: key.clone() };
        let firing = self.next_firing();
        let subject = Subject::Task(Task { boot: self.boot, kind, firing });
        let slot = Slot { store: Store::Main, key };
        let message = Message::Mend(Write { subject, slot, versions });
        if let Some(running) = &mut self.sync.running {
            running.totals.add(&message);
        }
        effects.send(peer, message);
    }

    /// The peer had no other versions.
    pub(in crate::node) fn repair_acknowledged(
        &mut self,
        from: NodeId,
        task: Task,
        effects: &mut Effects,
    ) {
        if let TaskKind::Repair { peer, key } = task.kind
            && peer == from
            && task.boot == self.boot
        {
            self.repair_done(peer, key, effects);
        }
    }

    /// The peer returned the versions that this node lacks.
    pub(in crate::node) fn on_repair_reply(&mut self, write: Write, effects: &mut Effects) {
        let Subject::Task(Task { boot, kind: TaskKind::Repair { peer, key }, .. }) = &write.subject
        else {
            return;
        };
        let (boot, peer, key) = (*boot, *peer, key.clone());
        if boot != self.boot || write.slot.key != key {
            return;
        }
        if self.is_repairing(peer, &key)
            && let Some(running) = &mut self.sync.running
        {
            running.periods = 0;
            running.totals.add(&Message::Write(write.clone()));
        }
        if !self.owns_key(&key) {
            return;
        }
        let slot = Slot { store: Store::Main, key: key.clone() };
        let operation = Operation::Merge { slot, versions: write.versions };
        self.ask_disk(operation, Continuation::RepairMerge { peer, key }, effects);
    }

    pub(in crate::node) fn repair_done(&mut self, peer: NodeId, key: Key, effects: &mut Effects) {
        if !self.is_repairing(peer, &key) {
            return;
        }
        if let Some(running) = &mut self.sync.running {
            running.periods = 0;
            running.repairing.remove(&key);
        }
        effects.note(Fact::KeyRepaired { key, with: peer });
        self.continue_exchange(effects);
    }
}

// The peer.
impl Node {
    /// Whether this node is a primary of the key and is not losing it.
    fn owns_key(&self, key: &Key) -> bool {
        self.preference(key).primaries().contains(&self.id()) && self.accepts_replica(key)
    }

    /// Merges the versions, if this node owns the key.
    pub(in crate::node) fn on_mend(&mut self, from: Endpoint, write: Write, effects: &mut Effects) {
        let key = &write.slot.key;
        if write.slot.store != Store::Main || !self.owns_key(key) {
            return;
        }
        let (slot, versions) = (write.slot.clone(), write.versions.clone());
        let operation = Operation::Merge { slot, versions };
        self.ask_disk(operation, Continuation::PeerRepair { from, write }, effects);
    }

    /// Returns all its versions if they are more than it got.
    pub(in crate::node) fn peer_repair_done(
        &mut self,
        from: Endpoint,
        offered: Write,
        outcome: Outcome,
        effects: &mut Effects,
    ) {
        let Outcome::Merged { versions, .. } = outcome else { return };
        let Write { subject, slot, versions: theirs } = offered;
        self.note_tombstone(&slot.key, &versions, effects);
        let answer = if versions.fingerprint() == theirs.fingerprint() {
            self.durability(Durability::Buffered).acknowledge(WriteAck { subject, slot })
        } else {
            Message::Write(Write { subject, slot, versions })
        };
        effects.send(from, answer);
    }
}
