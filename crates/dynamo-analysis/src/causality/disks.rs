//! Why a fault of a disk matters: how the lost data had got there, which clients were told that it is
//! stored, and which disks had lost it before.

use dynamo_sim::TraceEvent;
use dynamo_sim::trace::EventId;

use super::chain::{Chain, ChainRole};

/// The most slots whose loss is explained.
const MOST_SLOTS: usize = 3;

impl Chain<'_> {
    /// Adds the history of what an event took from a disk, if it is a fault of one.
    pub(super) fn disk_loss(&mut self, id: EventId) {
        let Some(record) = self.record(id) else { return };
        let TraceEvent::DiskChanged { node, slots, .. } = &record.event else { return };
        for (slot, _) in slots.iter().take(MOST_SLOTS) {
            if let Some(came) = self.last_change_of(*node, slot, id) {
                self.follow(came);
            }
            let stored = self.puts(&slot.key, id).into_iter().filter_map(|put| put.stored);
            let lost = self.before(id).filter_map(|(other, record)| match &record.event {
                TraceEvent::DiskChanged { slots, .. } => {
                    slots.iter().any(|(of, _)| of.key == slot.key).then_some(other)
                }
                _ => None,
            });
            let all: Vec<EventId> = stored.chain(lost).collect();
            all.into_iter().for_each(|other| self.add(other, ChainRole::Cause, &[]));
        }
    }
}
