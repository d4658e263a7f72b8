//! Deleted values that reads return again.

use dynamo_check::oracle::Read;
use dynamo_core::RequestId;
use dynamo_core::collections::Set;
use dynamo_sim::trace::EventId;

/// Counts the resurrected values of one run.
#[derive(Clone, Debug, Default)]
pub(super) struct Resurrections {
    resurrected: Set<RequestId>,
    /// The first resurrection, or else the first delete.
    example: Option<EventId>,
}

impl Resurrections {
    pub(super) fn deleted(&mut self, id: EventId) {
        self.example.get_or_insert(id);
    }

    pub(super) fn read(&mut self, id: EventId, read: &Read) {
        // Without a delete, nothing can be resurrected.
        if self.example.is_none() {
            return;
        }
        for (value, _) in read.resurrected() {
            if self.resurrected.is_empty() {
                self.example = Some(id);
            }
            self.resurrected.insert(value);
        }
    }

    /// The count and its example, if any delete succeeded.
    pub(super) fn total(&self) -> Option<(u64, EventId)> {
        Some((self.resurrected.len() as u64, self.example?))
    }
}
