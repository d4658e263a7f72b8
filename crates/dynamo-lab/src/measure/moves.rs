//! Keys that are copied to a new replica or to an empty disk. Only disks are observed, so it does
//! not matter whether a range transfer, anti-entropy or a repair brings them.

use dynamo_check::oracle::{Cause, Change, Oracle};
use dynamo_core::collections::{Map, Set};
use dynamo_core::{Fact, Key, NodeId, Replica, Store};
use dynamo_sim::disk::DiskFault;
use dynamo_sim::{EventId, TraceEvent};

/// Counts the moved keys of one run.
#[derive(Clone, Debug, Default)]
pub(super) struct Moves {
    /// The nodes that are expected to have each key: at first, the primaries of its first write.
    replicas: Map<Key, Set<NodeId>>,
    count: u64,
    /// The first move, or else the first reason for one.
    example: Option<EventId>,
}

impl Moves {
    pub(super) fn event(&mut self, id: EventId, event: &TraceEvent, oracle: &Oracle) {
        match event {
            TraceEvent::Noted {
                fact: Fact::Coordinates { request, key, replicas, .. }, ..
            } if oracle.puts.key_of(*request).is_some() && !self.replicas.contains_key(key) => {
                self.replicas.insert(key.clone(), replicas.iter().map(Replica::place).collect());
            }
            TraceEvent::Noted { fact: Fact::ChangeHeard { .. }, .. }
            | TraceEvent::DiskChanged { fault: DiskFault::Wiped, .. } => {
                self.example.get_or_insert(id);
            }
            _ => {}
        }
    }

    pub(super) fn changed(&mut self, id: EventId, change: &Change) {
        let (node, Store::Main) = change.place else { return };
        let Some(replicas) = self.replicas.get_mut(&change.key) else { return };
        match change.cause {
            Cause::Write if replicas.insert(node) => {
                if self.count == 0 {
                    self.example = Some(id);
                }
                self.count += 1;
            }
            Cause::Removal | Cause::Fault(DiskFault::Wiped) => drop(replicas.remove(&node)),
            _ => {}
        }
    }

    /// The count and its example, if the membership changed or a disk was wiped.
    pub(super) fn total(&self) -> Option<(u64, EventId)> {
        Some((self.count, self.example?))
    }
}
