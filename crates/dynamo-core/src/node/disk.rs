//! A node and its disk: it asks for one operation at a time and continues when the result arrives.
//!
//! ```text
//! n1  ?      disk: operation   with a ticket
//! n1 <       result            with the same ticket; n1 continues where it stopped
//! ```

use alloc::boxed::Box;

use crate::effect::{Effects, Fact, Ticket};
use crate::id::{Endpoint, Key, NodeId, RequestId, Slot};
use crate::membership::Membership;
use crate::message::{Read, Reap, Write};
use crate::node::Node;
use crate::node::buffer::Durability;
use crate::storage::{Operation, Outcome};

/// What follows when the disk has finished an operation.
#[derive(Clone, Debug)]
pub(super) enum Continuation {
    /// The coordinator has its own replica of a write.
    OwnWrite(RequestId),
    /// The coordinator has read its own replica.
    OwnRead(RequestId),
    /// The coordinator of a read has repaired its own replica.
    OwnRepair(Key),
    /// A replica acknowledges a write.
    ReplicaWrite {
        from: Endpoint,
        write: Write,
        durability: Durability,
    },
    /// A replica answers a read.
    ReplicaRead {
        from: Endpoint,
        read: Read,
    },
    HintScan,
    HintRemoval {
        owner: NodeId,
        key: Key,
    },
    /// The write buffer is flushed before this continues.
    FlushFirst(Box<Continuation>),
    /// The write buffer is flushed, so this continues with the result that it had.
    Flushed(Box<(Continuation, Outcome)>),
    /// The periodic flush.
    Flush,
    /// This node answers whether a tombstone may be erased.
    Examination {
        from: Endpoint,
        query: Reap,
    },
    Reaping(Key),
    /// The Merkle trees get the keys of a scan with this number.
    KeyScan(u32),
    /// A key that differs from a peer's is sent to the peer.
    RepairRead {
        peer: NodeId,
        key: Key,
    },
    /// The peer had more versions of the key, and they are merged.
    RepairMerge {
        peer: NodeId,
        key: Key,
    },
    /// A peer has sent a key that differs.
    PeerRepair {
        from: Endpoint,
        write: Write,
    },
    HistoryStored(Box<Membership>),
    TransferScan(u32),
    /// This node is an owner to which its own misplaced slot was copied.
    ReturnedHere {
        slot: Slot,
        firing: u32,
    },
    MisplacedRemoval(Slot),
    Bootstrapped(Box<Membership>),
    /// A fenced node has removed a slot of this key.
    Discarded(Key),
}

impl Node {
    /// Asks the disk.
    pub(super) fn ask_disk(
        &mut self,
        operation: Operation,
        then: Continuation,
        effects: &mut Effects,
    ) {
        self.last_ticket += 1;
        let ticket = Ticket(self.last_ticket);
        self.track_operation(ticket, &operation);
        self.disk.insert(ticket, (self.now, then));
        effects.disk(ticket, operation);
    }

    /// The disk has finished an operation.
    pub(super) fn disk_answered(
        &mut self,
        ticket: Ticket,
        outcome: Outcome,
        effects: &mut Effects,
    ) {
        self.update_trees(ticket, &outcome);
        let Some((asked, then)) = self.disk.remove(&ticket) else { return };
        if then.is_foreground() {
            self.measure(asked);
        }
        // The broken slot is empty now, so the operation is repeated with what is left.
        if let Outcome::Damaged { slot, operation } = outcome {
            effects.note(Fact::SectorCorrupted { slot });
            return self.ask_disk(*operation, then, effects);
        }
        if outcome == Outcome::NoRoom {
            effects.note(Fact::DiskFull);
            return self.not_stored(then, effects);
        }
        self.schedule_flush(&outcome, effects);
        self.resume(then, outcome, effects);
    }

    /// The disk was full. The sender of the write hears nothing, as from a node that is down. A
    /// write that this node coordinates goes to another coordinator.
    fn not_stored(&mut self, then: Continuation, effects: &mut Effects) {
        match then {
            Continuation::OwnWrite(request) => {
                self.own_write_done(request, Outcome::NoRoom, effects);
            }
            Continuation::RepairMerge { peer, key } => {
                self.manual_repair_failed(self.id());
                self.repair_done(peer, key, effects);
            }
            Continuation::FlushFirst(then) => self.not_stored(*then, effects),
            _ => {}
        }
    }

    pub(super) fn resume(&mut self, then: Continuation, outcome: Outcome, effects: &mut Effects) {
        match then {
            Continuation::OwnWrite(request) => self.own_write_done(request, outcome, effects),
            Continuation::OwnRead(request) => self.own_read_done(request, outcome, effects),
            Continuation::OwnRepair(key) => self.own_repair_done(&key, outcome, effects),
            Continuation::ReplicaWrite { from, write, durability } => {
                self.replica_write_done(from, write, durability, outcome, effects);
            }
            Continuation::ReplicaRead { from, read } => {
                self.replica_read_done(from, read, outcome, effects);
            }
            Continuation::HintScan => self.hints_found(outcome, effects),
            Continuation::HintRemoval { owner, key } => {
                self.hint_removed(owner, key, outcome, effects);
            }
            Continuation::FlushFirst(then) => self.flush_first(*then, outcome, effects),
            Continuation::Flushed(then) => self.resume(then.0, then.1, effects),
            Continuation::Flush => self.flush_done(outcome, effects),
            Continuation::Examination { from, query } => {
                self.examined(from, query, outcome, effects);
            }
            Continuation::Reaping(key) => self.reaped(key, outcome, effects),
            Continuation::KeyScan(scan) => self.keys_found(scan, outcome, effects),
            Continuation::RepairRead { peer, key } => {
                self.repair_read_done(peer, key, outcome, effects);
            }
            Continuation::RepairMerge { peer, key } => {
                self.own_repair_done(&key, outcome, effects);
                self.repair_done(peer, key, effects);
            }
            Continuation::PeerRepair { from, write } => {
                self.peer_repair_done(from, write, outcome, effects);
            }
            Continuation::HistoryStored(membership) => self.history_stored(*membership, effects),
            Continuation::Bootstrapped(membership) => self.bootstrapped(*membership, effects),
            Continuation::Discarded(key) => Self::discarded(key, &outcome, effects),
            Continuation::TransferScan(pass) => self.transfer_scanned(pass, outcome, effects),
            Continuation::ReturnedHere { slot, firing } => {
                self.returned_to(self.id(), slot, firing, effects);
            }
            Continuation::MisplacedRemoval(slot) => {
                self.misplaced_removed(slot, outcome, effects);
            }
        }
    }
}
