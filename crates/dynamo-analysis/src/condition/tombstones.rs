//! The tombstones that have been garbage-collected, which no later view shows, and the copies that
//! matter for their collection.

use std::collections::BTreeSet;

use dynamo_core::storage::Removal;
use dynamo_core::{Key, NodeId, Operation, Outcome, Versions};
use dynamo_sim::trace::{EventId, Record, Trace};
use dynamo_sim::{Moment, TraceEvent, View};

#[derive(Clone, Debug)]
struct Tombstone {
    key: Key,
    versions: Versions,
    /// The record in which the first replica erased it, and its moment.
    collected: Option<(EventId, Moment)>,
}

/// The tombstones of a run, ordered by key.
#[derive(Clone, Debug, Default)]
pub struct Tombstones(Vec<Tombstone>);

impl Tombstones {
    pub(crate) fn see(&mut self, trace: &Trace, id: EventId, record: &Record) {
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
                            tombstone.collected = Some((id, record.moment));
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

    /// The tombstones of a key that are collected by a moment, each with the record that erased it.
    pub(super) fn collected(
        &self,
        key: &Key,
        now: Moment,
    ) -> impl Iterator<Item = (EventId, &Versions)> {
        self.0[self.range(key)].iter().filter_map(move |tombstone| {
            let (record, moment) = tombstone.collected?;
            (moment <= now).then_some((record, &tombstone.versions))
        })
    }
}

/// The fenced nodes that still have a replica or a hint of a key. They are not asked for a vote.
pub fn fenced_holders(view: &View, key: &Key) -> Vec<NodeId> {
    // A node that is gone has not heard of its own fence.
    let is_fenced = |node| view.nodes.keys().any(|it| view.membership(*it).history.is_fenced(node));
    let mut holders = Vec::new();
    for (node, state) in view.nodes.iter() {
        let has_copy = state.replica(key).is_some() || state.hints().any(|(_, of, _)| of == key);
        if has_copy && is_fenced(*node) {
            holders.push(*node);
        }
    }
    holders
}

/// The nodes for which a holder has hints of these keys, if it has one of every key. A node with a
/// hint votes against the collection of the key's tombstone.
pub fn hint_owners(view: &View, holder: NodeId, keys: &[Key]) -> Option<BTreeSet<NodeId>> {
    let state = view.nodes.get(&holder)?;
    let mut owners = BTreeSet::new();
    let mut without_hint: BTreeSet<&Key> = keys.iter().collect();
    for (owner, key, _) in state.hints().filter(|(_, key, _)| keys.contains(key)) {
        owners.insert(owner);
        without_hint.remove(key);
    }
    without_hint.is_empty().then_some(owners)
}
