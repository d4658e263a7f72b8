//! The tombstones that have been garbage-collected, which no later view shows.

use dynamo_core::storage::Removal;
use dynamo_core::{Key, Operation, Outcome, Versions};
use dynamo_sim::{EventId, Record, Trace, TraceEvent};

#[derive(Clone, Debug)]
struct Tombstone {
    key: Key,
    versions: Versions,
    /// The record in which the first replica erased it.
    collected: Option<EventId>,
}

/// The tombstones of a run, ordered by key.
#[derive(Clone, Debug, Default)]
pub struct Tombstones(Vec<Tombstone>);

impl Tombstones {
    pub(super) fn see(&mut self, trace: &Trace, id: EventId, record: &Record) {
        let TraceEvent::DiskCompleted { asked, outcome, .. } = &record.event else { return };
        match outcome {
            Outcome::Updated { versions, .. } | Outcome::Merged { versions, .. }
                if versions.is_deleted() =>
            {
                if let Some(Operation::Update { slot, .. } | Operation::Merge { slot, .. }) =
                    trace.operation(*asked)
                {
                    self.add(&slot.key, versions);
                }
            }
            Outcome::Removal(Removal::Removed) => {
                if let Some(Operation::Remove { slot, expected, for_good: true }) =
                    trace.operation(*asked)
                {
                    let range = self.range(&slot.key);
                    for tombstone in &mut self.0[range] {
                        if tombstone.collected.is_none()
                            && tombstone.versions.fingerprint() == *expected
                        {
                            tombstone.collected = Some(id);
                        }
                    }
                }
            }
            _ => {}
        }
    }

    fn add(&mut self, key: &Key, versions: &Versions) {
        let range = self.range(key);
        if self.0[range.clone()].iter().rev().all(|known| known.versions != *versions) {
            let (key, versions) = (key.clone(), versions.clone());
            self.0.insert(range.end, Tombstone { key, versions, collected: None });
        }
    }

    fn range(&self, key: &Key) -> std::ops::Range<usize> {
        self.0.partition_point(|it| it.key < *key)..self.0.partition_point(|it| it.key <= *key)
    }

    /// The collected tombstones of a key, each with the record that erased it.
    pub fn collected(&self, key: &Key) -> impl Iterator<Item = (EventId, &Versions)> {
        self.0[self.range(key)].iter().filter_map(|it| Some((it.collected?, &it.versions)))
    }
}
