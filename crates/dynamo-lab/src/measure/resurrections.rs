//! Deleted values that reads return again.

use alloc::vec::Vec;

use dynamo_check::oracle::Oracle;
use dynamo_core::collections::{Map, Set};
use dynamo_core::{Key, RequestId, Sibling};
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

    /// A read that started at `began` has returned these versions.
    pub(super) fn read(
        &mut self,
        id: EventId,
        (key, began): (&Key, Time),
        returned: &[Sibling],
        oracle: &Oracle,
    ) {
        let Some(deletes) = self.deletes.get(key) else { return };
        for value in returned.iter().filter(|it| it.value.is_some()).map(|it| it.request) {
            let is_undone = |&(delete, at): &(RequestId, Time)| {
                at <= began && oracle.resurrects(returned, value, delete)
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
