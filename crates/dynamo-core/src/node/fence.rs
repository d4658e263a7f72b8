//! Fencing: how tombstones are collected although a former member is gone. The paper has no deletes.
//!
//! A node that left, was removed or whose join was lost may still store a deleted value. While it
//! responds, it votes on tombstones like a member. If it does not, the cluster gives up its data:
//!
//! ```text
//! n1  !      fences n5      n5 missed two rounds of votes; the membership history records it
//! n1 -> n2   gossip         members ignore the data of n5, and no longer ask for its vote
//! n2 -> n5   history        n5 is back and learns of the fence
//! n5  ?      disk: remove   it discards every replica and hint
//! n5  !      fence lifted   after `tombstone_life`, when its last messages are gone; it may rejoin
//! ```
//!
//! Until it is fenced, the node can still hand over the last replica of a write. If a member
//! acknowledges its join before hearing of the fence, it counts as a future primary that is down,
//! so a strict put with W = N fails until the fence is lifted.
//!
//! A node is fenced only if it alone made two successive rounds fail. It also discards writes that
//! it acknowledged while unaware of the fence, because it cannot tell them from deleted values.

use crate::effect::{Effects, Fact, Timer};
use crate::id::{Endpoint, Key, NodeId, Slot};
use crate::message::Message;
use crate::node::Node;
use crate::node::disk::Continuation;
use crate::storage::{Operation, Outcome, Removal};
use crate::versions::Versions;

impl Node {
    pub(super) fn is_fenced(&self) -> bool {
        self.membership.history.is_fenced(self.id())
    }

    pub(super) fn fence(&mut self, node: NodeId, effects: &mut Effects) {
        let mut history = self.latest_history();
        if history.fence(node) {
            effects.note(Fact::Fences { node });
            self.store_history(history, effects);
        }
    }

    /// No stored data passes a fence. Gossip does, so that the fenced node can learn of it, and so
    /// does all that it needs to forward requests.
    pub(super) fn is_fenced_off(&self, from: Endpoint, message: &Message) -> bool {
        let is_from_fenced =
            matches!(from, Endpoint::Node(node) if self.membership.history.is_fenced(node));
        match message {
            Message::Gossip(_) | Message::History(_) => false,
            Message::Put(_)
            | Message::PutAgain(_)
            | Message::Get(_)
            | Message::GetAgain(_)
            | Message::NotMine(_)
            | Message::RingPoll(_) => self.is_fenced() && self.is_member(),
            Message::Taken(_) | Message::PutReply(_) | Message::GetReply(_) | Message::Pong(_) => {
                is_from_fenced
            }
            Message::Ping(_) => self.is_fenced(),
            _ => is_from_fenced || self.is_fenced(),
        }
    }

    /// This node has learned that it is fenced. What it coordinates may carry deleted values.
    pub(super) fn begin_discarding(&mut self, effects: &mut Effects) {
        self.writes.clear();
        self.reads.clear();
        self.expect_misplaced(effects);
    }

    pub(super) fn discard(&mut self, slot: Slot, versions: &Versions, effects: &mut Effects) {
        let then = Continuation::Discarded(slot.key.clone());
        let expected = versions.fingerprint();
        self.ask_disk(Operation::Remove { slot, expected, for_good: false }, then, effects);
    }

    pub(super) fn discarded(key: Key, outcome: &Outcome, effects: &mut Effects) {
        if *outcome == Outcome::Removal(Removal::Removed) {
            effects.note(Fact::Discards { key });
        }
    }

    /// A scan has found nothing left to discard.
    pub(super) fn all_discarded(&self, effects: &mut Effects) {
        effects.arm(Timer::Fence, self.config.tombstone_life);
    }

    pub(super) fn lift_fence(&mut self, effects: &mut Effects) {
        let mut history = self.latest_history();
        if history.lift_fence(self.id()) {
            effects.note(Fact::FenceLifted);
            // A crash must not bring back what was only removed in the write buffer.
            self.flush(effects);
            self.store_history(history, effects);
        }
    }
}
