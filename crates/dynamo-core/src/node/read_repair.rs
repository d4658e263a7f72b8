//! Read repair: the coordinator of a read updates replicas that returned old versions (paper 5).
//!
//! ```text
//! n5 -> c1   get-reply      the client has its answer
//! n1 -> n5   read-reply     late replies still count, for the time `stragglers`
//! n5 -> n1   write          n1 lacked some versions
//! ```

use crate::effect::{Effects, Fact, Timer};
use crate::id::{Key, RequestId, Store, Subject};
use crate::message::{Message, Write};
use crate::node::Node;
use crate::node::disk::Continuation;
use crate::node::put::slot_for;
use crate::storage::{Operation, Outcome};

impl Node {
    /// Ends a read. Sends the merged versions to every replica that returned fewer: to a primary for
    /// its own replica, to a fallback for its hint.
    pub(super) fn read_repair(&mut self, request: RequestId, effects: &mut Effects) {
        let Some(reading) = self.reads.remove(&request) else { return };
        effects.disarm(Timer::Stragglers(request));
        effects.disarm(Timer::Silence(request));
        if !self.config.read_repair {
            return;
        }
        let newest = reading.merged();
        for (node, versions) in &reading.replies {
            if versions.includes(&newest) {
                continue;
            }
            let Some(replica) = reading.round.replica(*node) else { continue };
            // A library cannot tell how long the owner has been down.
            if replica.hint().is_some() && self.config.max_hint_window.is_some() {
                continue;
            }
            let key = reading.key.clone();
            effects.note(Fact::ReadRepair { request, key: key.clone(), node: *node });
            let (slot, versions) = (slot_for(replica, &key), newest.clone());
            if *node != self.id() {
                let subject = Subject::Request(request);
                effects.send(*node, Message::Write(Write { subject, slot, versions }));
            } else if slot.store != Store::Main || self.accepts_replica(&key) {
                let operation = Operation::Merge { slot, versions };
                self.ask_disk(operation, Continuation::OwnRepair(key), effects);
            }
        }
    }

    pub(super) fn own_repair_done(&mut self, key: &Key, outcome: Outcome, effects: &mut Effects) {
        if let Outcome::Merged { versions, .. } = outcome {
            self.note_tombstone(key, &versions, effects);
        }
    }
}
