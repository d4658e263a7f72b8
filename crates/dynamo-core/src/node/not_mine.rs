//! A node is asked as an owner of a key that it does not own, since the coordinator uses another
//! ring (paper 4.9).
//!
//! ```text
//! n7 -> n5   read           n7 has not heard that n9 owns this key instead of n5
//! n5 -> n7   not-mine       n5 does not count as an answer, and it does not seem down
//! n7 -> n2   read           n2 is a fallback, if the others are fewer than R
//! ```

use crate::message::NotMine;

use crate::effect::{Effects, Fact};
use crate::id::{Endpoint, Key, Slot, Subject};
use crate::message::{Message, Write};
use crate::node::Node;

impl Node {
    /// Whether this node stores replicas of a key. A node that knows of no membership change accepts
    /// every key, because the sender cannot have an older ring.
    pub(super) fn accepts_replica(&self, key: &Key) -> bool {
        self.membership.history.is_empty() || self.membership.keeps(self.id(), key)
    }

    /// Whether this node stores a write as a replica. A coordinator that changes wait for may be a
    /// stage ahead or behind, and then needs a primary of a ring that is not in use here. It needs W
    /// on the current ring too, so that is safe, and the replica is returned like any misplaced one.
    pub(super) fn accepts_write(&self, from: Endpoint, write: &Write) -> bool {
        let is_current =
            |node| self.membership.waits_for(node) && !self.membership.is_removed(node);
        self.accepts_replica(&write.slot.key)
            || matches!((from, &write.subject), (Endpoint::Node(node), Subject::Request(_))
                if is_current(node))
    }

    /// Whether this node answers a read as a primary. A future owner may not have the data yet, and
    /// a coordinator with an old ring can ask it as a former owner.
    pub(super) fn serves_read(&self, from: Endpoint, key: &Key) -> bool {
        let membership = &self.membership;
        let is_node = matches!(from, Endpoint::Node(_));
        // A library may have a ring from a history that this node never had, or has lost.
        if is_node && membership.history.is_empty() {
            return true;
        }
        // A coordinator that changes wait for is at most one ring behind or ahead. Any other may
        // still ask an old owner after writes have begun to bypass it.
        let is_current = matches!(from, Endpoint::Node(node) if membership.waits_for(node));
        let is_owner = match is_current {
            true => membership.is_read_owner(self.id(), key),
            false => membership.ring.is_primary(self.id(), key, membership.n()),
        };
        is_owner
            || (is_current || membership.age() == 0) && membership.is_next_owner(self.id(), key)
    }

    pub(super) fn reply_not_mine(
        &self,
        from: Endpoint,
        subject: Subject,
        slot: Slot,
        effects: &mut Effects,
    ) {
        effects.note(Fact::NotAReplica { subject: subject.clone(), key: slot.key.clone() });
        effects.send(from, Message::NotMine(NotMine { subject, slot }));
    }

    pub(super) fn on_not_mine(&mut self, from: Endpoint, answer: NotMine, effects: &mut Effects) {
        let Endpoint::Node(node) = from else { return };
        match answer.subject {
            Subject::Request(request) => {
                self.forward_declined(request, node, effects);
                self.write_declined(request, node, effects);
                self.read_declined(request, node, effects);
            }
            Subject::Task(task) => self.handoff_declined(&task, effects),
            Subject::Poll(_) => {}
        }
    }
}
