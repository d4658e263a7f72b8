//! Deleted values that reads return again.

use alloc::vec::Vec;

use dynamo_check::oracle::Oracle;
use dynamo_core::collections::{Map, Set};
use dynamo_core::{Key, RequestId};
use dynamo_sim::{EventId, Time};

/// Counts the resurrected values of one run.
#[derive(Clone, Debug, Default)]
pub(super) struct Resurrections {
    /// The successful deletes of each key, and when they succeeded.
    deletes: Map<Key, Vec<(RequestId, Time)>>,
    resurrected: Set<RequestId>,
    /// The first resurrection, or else the first delete.
    example: Option<EventId>,
}

impl Resurrections {
    pub(super) fn deleted(&mut self, id: EventId, now: Time, key: &Key, delete: RequestId) {
        self.deletes.entry(key.clone()).or_default().push((delete, now));
        self.example.get_or_insert(id);
    }

    /// A read that started at `began` has returned the versions written by `found`. `values` are
    /// those that are not tombstones.
    pub(super) fn read(
        &mut self,
        id: EventId,
        (key, began): (&Key, Time),
        found: &Set<RequestId>,
        values: impl Iterator<Item = RequestId>,
        oracle: &Oracle,
    ) {
        let Some(deletes) = self.deletes.get(key) else { return };
        let puts = &oracle.puts;
        // If the read missed a delete that some disk still has, it is only stale: repair will
        // remove the value.
        let is_stale =
            |delete| !puts.is_covered(delete, found) && puts.is_covered(delete, &oracle.live(key));
        for value in values {
            let is_undone = |&(delete, at): &(RequestId, Time)| {
                at <= began && puts.is_covered(value, &Set::from([delete])) && !is_stale(delete)
            };
            if deletes.iter().any(is_undone) {
                if self.resurrected.is_empty() {
                    self.example = Some(id);
                }
                self.resurrected.insert(value);
            }
        }
    }

    /// The count and its example, if any delete succeeded.
    pub(super) fn total(&self) -> Option<(u64, EventId)> {
        Some((self.resurrected.len() as u64, self.example?))
    }
}
