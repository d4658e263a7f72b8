//! What a replica does for a coordinator: it merges versions and returns versions (paper 4.5, 4.6).
//!
//! ```text
//! n1 -> n2   write          merge these versions
//! n2  ?      disk: merge
//! n2 -> n1   write-ack      stored; buffered-ack if they are only in the write buffer (6.1)
//!
//! n1 -> n2   read           what do you have of this key?
//! n2  ?      disk: read     its own replica and its hints
//! n2 -> n1   read-reply
//! ```
//!
//! A node that does not own the key declines, see `not_mine.rs`.

use crate::effect::{Effects, Fact};
use crate::id::{Endpoint, Store, Subject};
use crate::message::{Message, Read, ReadReply, Write, WriteAck};
use crate::node::Node;
use crate::node::buffer::Durability;
use crate::node::disk::Continuation;
use crate::storage::{Operation, Outcome};

impl Node {
    /// Merges the versions into the replica or hint. This never overwrites (P25, P30).
    pub(super) fn on_write(
        &mut self,
        from: Endpoint,
        mut write: Write,
        asked: Durability,
        effects: &mut Effects,
    ) {
        if write.slot.store == Store::Hints(self.id()) {
            write.slot.store = Store::Main;
        }
        if write.slot.store == Store::Main && !self.accepts_write(from, &write) {
            return self.reply_not_mine(from, write.subject, write.slot, effects);
        }
        let (slot, versions) = (write.slot.clone(), write.versions.clone());
        let durability = self.durability(asked);
        let then = Continuation::ReplicaWrite { from, write, durability };
        let operation = Operation::Merge { slot, versions };
        match durability {
            Durability::Stored => self.ask_disk_durably(operation, then, effects),
            Durability::Buffered => self.ask_disk(operation, then, effects),
        }
    }

    /// Acknowledges only after the disk has answered (P24).
    pub(super) fn replica_write_done(
        &mut self,
        from: Endpoint,
        write: Write,
        durability: Durability,
        outcome: Outcome,
        effects: &mut Effects,
    ) {
        let Outcome::Merged { versions, changed } = outcome else { return };
        for (_, sibling) in write.versions.siblings() {
            if versions.overrules(sibling.request) {
                effects.note(Fact::WriteDiscarded { request: sibling.request });
            }
        }
        match write.slot.store {
            Store::Main => {
                self.note_tombstone(&write.slot.key, &versions, effects);
                // The change that makes this node an owner may be lost before the node hears of it.
                if changed && !self.membership.keeps(self.id(), &write.slot.key) {
                    self.misplaced.expect();
                }
            }
            Store::Hints(owner) if changed => {
                effects.note(Fact::HintKept { owner, key: write.slot.key.clone() });
            }
            Store::Hints(_) => {}
        }
        let ack = WriteAck { subject: write.subject, slot: write.slot };
        if from == self.id().into() {
            return self.on_write_ack(from, ack, durability, effects);
        }
        effects.send(from, durability.acknowledge(ack));
    }

    pub(super) fn on_read(&mut self, from: Endpoint, read: Read, effects: &mut Effects) {
        let key = read.slot.key.clone();
        if read.slot.store == Store::Main && !self.serves_read(from, &key) {
            let subject = Subject::Request(read.request);
            return self.reply_not_mine(from, subject, read.slot, effects);
        }
        let then = Continuation::ReplicaRead { from, read };
        self.ask_disk(Operation::Read { key }, then, effects);
    }

    pub(super) fn replica_read_done(
        &mut self,
        from: Endpoint,
        read: Read,
        outcome: Outcome,
        effects: &mut Effects,
    ) {
        let Outcome::Read(versions) = outcome else { return };
        let (request, key) = (read.request, read.slot.key);
        self.note_tombstone(&key, &versions, effects);
        effects.send(from, Message::ReadReply(ReadReply { request, key, versions }));
    }
}
