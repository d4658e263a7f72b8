//! **storage**: a disk gives back what was stored last, or says that it cannot.
//!
//! Always: every answer of a disk follows from its answers before and from its faults. Reads, scans
//! and fingerprints say what was stored; a merge answers with the join of that and what was offered.
//! A slot with a bad sector is reported as damaged, is empty once that was noticed, and is never
//! served. Judged at every completion.
//!
//! A node that nothing disturbs flushes its write buffer within twice `flush-every`.

use dynamo_core::collections::{Map, Set};
use dynamo_core::storage::{EngineKind, Removal};
use dynamo_core::wire::Hash;
use dynamo_core::{Key, NodeId, Operation, Outcome, Slot, Store, Versions};
use dynamo_sim::trace::DiskFault;
use dynamo_sim::{Command, Finding, Time, TraceEvent};

use crate::check::property::{Property, Step};

/// The name in run texts and links.
pub(crate) const NAME: &str = "storage";

/// The check.
#[derive(Clone, Debug, Default)]
pub(crate) struct Storage {
    disks: Map<NodeId, Expected>,
    /// Since when each write buffer waits for a flush.
    buffered: Map<NodeId, Time>,
}

impl Storage {
    fn follow_buffers(&mut self, step: &mut Step) {
        let (now, cluster) = (step.record.moment.time, &step.known.cluster);
        let config = &cluster.setup().config;
        match &step.record.event {
            _ if config.engine != EngineKind::Buffered => {}
            TraceEvent::CommandApplied { command: Command::Set(_), .. } => self.buffered.clear(),
            TraceEvent::DiskCompleted {
                node,
                outcome: Outcome::Updated { .. } | Outcome::Merged { .. },
                ..
            } if cluster.works(*node) => {
                self.buffered.entry(*node).or_insert(now);
            }
            TraceEvent::DiskAsked { node, operation: Operation::Sync, .. }
            | TraceEvent::CommandApplied { command: Command::Machine(node, _), .. }
            | TraceEvent::NodeCrashed { node } => {
                self.buffered.remove(node);
            }
            TraceEvent::TimerFired { node, .. } => {
                let waited = self.buffered.get(node).map_or(0, |it| now.since(*it).as_micros());
                if waited / 2 > config.flush_every.as_micros() {
                    step.violate(Finding {
                        node: Some(*node),
                        ..step.broken("the write buffer was not flushed within flush-every")
                    });
                }
            }
            _ => {}
        }
    }
}

/// What a disk has to hold.
#[derive(Clone, Debug, Default)]
struct Expected {
    slots: Map<Slot, Versions>,
    /// Slots with a bad sector that the node has not noticed.
    rotten: Set<Slot>,
    /// Slots whose newest record is bad, noticed or not: a restart reads it again.
    bad_records: Set<Slot>,
}

impl Expected {
    fn set(&mut self, slot: &Slot, content: Option<&Versions>) {
        self.rotten.remove(slot);
        self.bad_records.remove(slot);
        match content.filter(|versions| !versions.is_empty()) {
            Some(versions) => self.slots.insert(slot.clone(), versions.clone()),
            None => self.slots.remove(slot),
        };
    }

    /// What a slot holds. `None` if nobody can know.
    fn at(&self, slot: &Slot) -> Option<Versions> {
        if self.rotten.contains(slot) {
            return None;
        }
        Some(self.slots.get(slot).cloned().unwrap_or_default())
    }

    /// The join of the node's own replica of a key and of its hints. `None` if nobody can know.
    fn all(&self, key: &Key) -> Option<Versions> {
        if self.rotten.iter().any(|slot| slot.key == *key) {
            return None;
        }
        let mut all = Versions::default();
        for (_, versions) in self.slots.iter().filter(|(slot, _)| slot.key == *key) {
            all.merge(versions);
        }
        Some(all)
    }

    fn has_hash(&self, key: &Key, hash: Option<Hash>) -> bool {
        let slot = Slot { store: Store::Main, key: key.clone() };
        let held = self.at(&slot).filter(|versions| !versions.is_empty());
        held.map(|versions| versions.fingerprint()) == hash
    }

    /// Takes an answer; returns whether it is the right one.
    fn take(&mut self, operation: &Operation, outcome: &Outcome) -> bool {
        match (operation, outcome) {
            (_, Outcome::Damaged { slot, .. }) => {
                self.slots.remove(slot);
                self.rotten.remove(slot)
            }
            (Operation::Read { key }, Outcome::Read(found)) => {
                self.all(key).as_ref() == Some(found)
            }
            (Operation::ReadSlot { slot }, Outcome::Read(found)) => {
                self.at(slot).as_ref() == Some(found)
            }
            (Operation::Examine { key }, Outcome::Examined { own, .. }) => self.has_hash(key, *own),
            (_, Outcome::Hints { found, .. }) => {
                found.iter().all(|(slot, versions)| self.at(slot).as_ref() == Some(versions))
            }
            (_, Outcome::Keys { found, .. }) => {
                found.iter().all(|(key, hash)| self.has_hash(key, Some(*hash)))
            }
            (
                Operation::Merge { slot, versions: offered },
                Outcome::Merged { versions, changed },
            ) => {
                let mut joined = self.at(slot).unwrap_or_default();
                joined.merge(offered);
                let was_known = !self.rotten.contains(slot);
                // A merge that changes nothing appends no record, so a bad one stays the newest.
                let stays_bad = !changed && self.bad_records.contains(slot);
                self.set(slot, Some(versions));
                self.bad_records.extend(stays_bad.then(|| slot.clone()));
                was_known && joined == *versions
            }
            (Operation::Update { slot, .. }, Outcome::Updated { versions, .. }) => {
                let was_known = !self.rotten.contains(slot);
                self.set(slot, Some(versions));
                was_known
            }
            (Operation::Remove { slot, .. }, Outcome::Removal(removal)) => {
                let is_there = self.at(slot).is_some_and(|versions| !versions.is_empty());
                if *removal == Removal::Removed {
                    self.set(slot, None);
                }
                is_there == (*removal != Removal::Absent)
            }
            _ => true,
        }
    }
}

impl Property for Storage {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        self.follow_buffers(step);
        match &step.record.event {
            TraceEvent::DiskCompleted { node, outcome, .. } => {
                let Some(operation) = step.operation() else { return };
                if !self.disks.entry(*node).or_default().take(operation, outcome) {
                    step.violate(Finding { node: Some(*node), ..step.breach() });
                }
            }
            TraceEvent::DiskChanged { node, fault, slots } => {
                let disk = self.disks.entry(*node).or_default();
                // A new disk has no bad sectors, not even in slots that were empty on the old one.
                if *fault == DiskFault::Wiped {
                    *disk = Expected::default();
                }
                for (slot, now) in slots {
                    disk.set(slot, now.as_ref());
                    if *fault == DiskFault::Rotten {
                        disk.rotten.insert(slot.clone());
                        disk.bad_records.insert(slot.clone());
                    }
                }
            }
            // A bad record whose slot cannot be read any more is as if it had never been.
            TraceEvent::DiskRecovered { node, found } => {
                let disk = self.disks.entry(*node).or_default();
                disk.bad_records.retain(|slot| found.broken.contains(slot));
                disk.rotten = disk.bad_records.clone();
            }
            _ => {}
        }
    }
}
