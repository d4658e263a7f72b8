//! Keys that are copied to a new replica or to an empty disk. Only disks are observed, so it does
//! not matter whether a range transfer, anti-entropy or a repair brings them.

use dynamo_check::memberships::Memberships;
use dynamo_check::oracle::{Oracle, StoreCause, StoreChange};
use dynamo_core::collections::{Map, Set};
use dynamo_core::{Fact, Key, NodeId, Store};
use dynamo_sim::trace::{DiskFault, EventId, Record};
use dynamo_sim::{Setup, TraceEvent};

/// Counts the moved keys of one run.
#[derive(Clone, Debug)]
pub(super) struct Moves {
    memberships: Memberships,
    /// The nodes that are expected to have each key: at first, the primaries of its first write.
    replicas: Map<Key, Set<NodeId>>,
    count: u64,
    /// The first move, or else the first reason for one.
    example: Option<EventId>,
}

impl Moves {
    pub(super) fn new(setup: &Setup) -> Self {
        let memberships = Memberships::new(setup);
        Moves { memberships, replicas: Map::new(), count: 0, example: None }
    }

    pub(super) fn event(&mut self, id: EventId, record: &Record, oracle: &Oracle) {
        self.memberships.see(id, record);
        match &record.event {
            TraceEvent::Noted { node, fact: Fact::Coordinates { request, key, .. } }
                if oracle.puts.key_of(*request).is_some() && !self.replicas.contains_key(key) =>
            {
                // The event omits suspected primaries that have no fallback.
                self.replicas.insert(key.clone(), self.memberships.owners(*node, key));
            }
            TraceEvent::Noted { fact: Fact::ChangeHeard { .. }, .. }
            | TraceEvent::DiskChanged { fault: DiskFault::Wiped, .. } => {
                self.example.get_or_insert(id);
            }
            _ => {}
        }
    }

    pub(super) fn changed(&mut self, id: EventId, change: &StoreChange) {
        let (node, Store::Main) = change.place else { return };
        let Some(replicas) = self.replicas.get_mut(&change.key) else { return };
        match change.cause {
            StoreCause::Write if replicas.insert(node) => {
                if self.count == 0 {
                    self.example = Some(id);
                }
                self.count += 1;
            }
            StoreCause::Removal | StoreCause::Fault(DiskFault::Wiped) => {
                replicas.remove(&node);
            }
            _ => {}
        }
    }

    /// The count and its example, if the membership changed or a disk was wiped.
    pub(super) fn total(&self) -> Option<(u64, EventId)> {
        Some((self.count, self.example?))
    }
}
