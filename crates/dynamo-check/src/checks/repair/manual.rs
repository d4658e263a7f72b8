//! When a manual repair of a node ends with success, every primary of the node's keys has all that
//! any of them had when it began.

use dynamo_core::collections::{Map, Set};
use dynamo_core::{Fact, Key, NodeId, RequestId, Store, Versioning};
use dynamo_sim::disk::DiskFault;
use dynamo_sim::{Finding, TraceEvent};
use dynamo_words::operation;

use crate::check::Step;
use crate::known::Known;
use crate::oracle::Cause;

#[derive(Clone, Debug, Default)]
pub(super) struct ManualRepairs {
    /// For each repair in progress, the puts that it must spread.
    running: Map<NodeId, Map<Key, Set<RequestId>>>,
    /// Bad sectors that are not repaired. The tree of a peer does not show them.
    rotten: Set<(Key, NodeId)>,
}

impl ManualRepairs {
    pub(super) fn see(&mut self, step: &mut Step) {
        let known = step.known;
        if known.new_membership.is_some() {
            self.running.clear();
        }
        for change in &known.changes {
            let place = (change.key.clone(), change.place.0);
            match change.cause {
                Cause::Fault(DiskFault::Rotten) => drop(self.rotten.insert(place)),
                _ if change.place.1 == Store::Main => drop(self.rotten.remove(&place)),
                _ => {}
            }
            if change.cause != Cause::Write {
                self.running.iter_mut().for_each(|(_, keys)| drop(keys.remove(&change.key)));
            }
        }
        let TraceEvent::Noted { node, fact } = &step.record.event else { return };
        match fact {
            Fact::RepairBegun { .. } => self.begin(*node, known),
            Fact::RepairEnded { failed, .. } => {
                let due = self.running.remove(node).filter(|_| failed.is_none());
                due.into_iter().flatten().for_each(|(key, puts)| judge(*node, key, &puts, step));
            }
            _ => {}
        }
    }

    fn begin(&mut self, node: NodeId, known: &Known) {
        let membership = known.transitions.membership();
        // Other kinds of versions drop writes when they merge.
        if known.cluster.setup().config.versions != Versioning::Dotted
            || *known.cluster.memberships.of(node).ring != *membership.ring
        {
            self.running.remove(&node);
            return;
        }
        let mut due = Map::new();
        for key in known.oracle.keys() {
            let owners = membership.owners(key);
            if owners.contains(&node) && self.rotten.iter().all(|(it, _)| it != key) {
                let held = |owner| known.oracle.puts_at(key, &(owner, Store::Main));
                due.insert(key.clone(), owners.into_iter().flat_map(held).collect());
            }
        }
        self.running.insert(node, due);
    }
}

fn judge(repairer: NodeId, key: Key, due: &Set<RequestId>, step: &mut Step) {
    let (known, puts) = (step.known, &step.known.oracle.puts);
    for node in known.transitions.membership().owners(&key) {
        let held = known.oracle.puts_at(&key, &(node, Store::Main));
        let is_missing =
            |put: &&RequestId| !puts.is_covered(**put, &held) && !puts.is_victim_of_forgery(**put);
        if let Some(put) = due.iter().find(is_missing) {
            let setup = known.cluster.setup();
            let detail = operation::repair_missed(setup.name(repairer), setup.name(node));
            let (key, detail) = (Some(key.clone()), Some(detail));
            step.report(
                None,
                Finding { request: Some(*put), key, node: Some(node), detail, ..step.breach() },
            );
        }
    }
}
