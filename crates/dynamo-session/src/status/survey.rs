//! One pass over all disks, which finds the replicas that differ.

use dynamo_core::{Key, NodeId, Operation, RequestId, Slot, Store, Versions};
use dynamo_sim::{View, hold, reach};

use super::{distinct, has_departed};
use crate::trace::shared::SharedRun;

/// A replica or a hint on a disk.
#[derive(Clone, Copy)]
pub(super) struct Stored<'a> {
    pub node: NodeId,
    pub slot: &'a Slot,
    versions: &'a Versions,
}

/// A primary replica that is out of date.
pub(super) struct Gap<'a> {
    pub node: NodeId,
    pub key: &'a Key,
    /// The latest versions that it lacks. There are none if only its context is behind.
    pub puts: Vec<RequestId>,
    /// The holder of a hint for it, if hints have all that it lacks.
    pub hint: Option<NodeId>,
    /// Whether it can reach another primary that has something new for it.
    pub has_source: bool,
}

#[derive(Default)]
pub(super) struct Survey<'a> {
    pub gaps: Vec<Gap<'a>>,
    pub hints: Vec<Stored<'a>>,
    /// The node of each replica that the ring assigns to other nodes.
    pub misplaced: Vec<NodeId>,
    /// The keys with siblings.
    pub conflicts: Vec<&'a Key>,
    /// The values that have outlived their tombstones.
    pub resurrected: Vec<RequestId>,
    /// The values that only departed nodes have.
    pub stranded: Vec<RequestId>,
    /// Whether a replica lacks a write that is still on its way.
    is_writing: bool,
}

impl<'a> Survey<'a> {
    pub fn of(run: &SharedRun, view: &'a View) -> Survey<'a> {
        let keys: Vec<&Key> = view.minted.keys().collect();
        let mut by_key = vec![Vec::new(); keys.len()];
        for (&node, state) in &view.nodes {
            for (slot, versions) in &state.disk {
                if let Ok(index) = keys.binary_search(&&slot.key) {
                    by_key[index].push(Stored { node, slot, versions });
                }
            }
        }
        let departed: Vec<NodeId> =
            view.nodes.keys().copied().filter(|it| has_departed(view, *it)).collect();
        let (mut survey, events) = (Survey::default(), run.events_at(view.moment));
        for (key, mut stored) in keys.into_iter().zip(by_key) {
            let everywhere = merged(&stored);
            stored.retain(|it| !departed.contains(&it.node));
            let latest = merged(&stored);
            let erased = erased(run, view, events, key, &everywhere);
            for (_, sibling) in everywhere.siblings().filter(|(_, it)| it.value.is_some()) {
                let put = sibling.request;
                match (latest.dot_of(put).is_some(), erased.contains(&put)) {
                    (true, true) => survey.resurrected.push(put),
                    (false, false) => survey.stranded.push(put),
                    _ => {}
                }
            }
            // A put that two coordinators stored is one version.
            let mut puts = latest.siblings().map(|(_, sibling)| sibling.request);
            if puts.next().is_some_and(|first| puts.any(|put| put != first)) && !latest.is_deleted()
            {
                survey.conflicts.push(key);
            }
            if !is_uniform(view, &stored) {
                survey.compare(view, key, &stored, &latest, &erased);
            }
        }
        survey
    }

    fn compare(
        &mut self,
        view: &View,
        key: &'a Key,
        stored: &[Stored<'a>],
        latest: &Versions,
        erased: &[RequestId],
    ) {
        let primaries = view.primaries(key);
        for &copy in stored {
            if copy.slot.store != Store::Main {
                self.hints.push(copy);
            } else if !primaries.contains(&copy.node) && !view.newest().keeps(copy.node, key) {
                self.misplaced.push(copy.node);
            }
        }
        let replica = |node: NodeId| {
            let own = stored.iter().find(|it| it.node == node && it.slot.store == Store::Main);
            own.map(|it| it.versions.clone()).unwrap_or_default()
        };
        for &node in &primaries {
            let own = replica(node);
            if own.includes(latest) || has_departed(view, node) {
                continue;
            }
            let puts = latest.siblings().map(|(_, sibling)| sibling.request);
            let puts: Vec<RequestId> =
                puts.filter(|put| own.dot_of(*put).is_none() && !erased.contains(put)).collect();
            if puts.is_empty() && !erased.is_empty() {
                continue;
            }
            if !puts.is_empty() && puts.iter().all(|put| is_on_its_way(view, node, *put)) {
                self.is_writing = true;
                continue;
            }
            let has_source = primaries.iter().any(|&peer| {
                !own.includes(&replica(peer)) && reach::are_connected(view, node, peer)
            });
            let (mut after_handoff, mut holder) = (own, None);
            for hint in stored.iter().filter(|it| it.slot.store == Store::Hints(node)) {
                after_handoff.merge(hint.versions);
                holder = Some(hint.node);
            }
            let hint = holder.filter(|_| after_handoff.includes(latest));
            self.gaps.push(Gap { node, key, puts, hint, has_source });
        }
    }

    /// The nodes that hinted handoff will not bring up to date.
    pub fn unhinted(&self) -> Vec<NodeId> {
        distinct(self.gaps.iter().filter(|gap| gap.hint.is_none()).map(|gap| gap.node).collect())
    }

    pub fn is_converged(&self) -> bool {
        self.gaps.is_empty() && !self.is_writing
    }
}

fn merged(stored: &[Stored<'_>]) -> Versions {
    let mut all = Versions::default();
    for copy in stored {
        all.merge(copy.versions);
    }
    all
}

/// Until the ring changes, N equal replicas are on the primaries. That saves hashing most keys.
fn is_uniform(view: &View, stored: &[Stored<'_>]) -> bool {
    view.age == 0
        && stored.len() == usize::from(view.founding.n())
        && stored.iter().all(|it| it.slot.store == Store::Main && it.versions == stored[0].versions)
}

/// Those of a key's versions that are a collected tombstone, or were deleted by one.
fn erased(
    run: &SharedRun,
    view: &View,
    events: usize,
    key: &Key,
    versions: &Versions,
) -> Vec<RequestId> {
    let mut erased = Vec::new();
    let collected = run.index().tombstones.collected(key);
    for (record, tombstone) in collected.filter(|(record, _)| (record.0 as usize) < events) {
        let mut survivors = versions.clone();
        survivors.merge(tombstone);
        // A later put may reuse the vector clock of an erased one.
        let is_earlier = |put| view.requests.get(&put).is_some_and(|it| it.event < record);
        let is_covered = |put| tombstone.dot_of(put).is_some() || survivors.dot_of(put).is_none();
        let puts = versions.siblings().map(|(_, sibling)| sibling.request);
        erased.extend(puts.filter(|put| is_earlier(*put) && is_covered(*put)));
    }
    erased
}

fn is_on_its_way(view: &View, node: NodeId, put: RequestId) -> bool {
    let has_it = |versions: &Versions| versions.dot_of(put).is_some();
    let flights =
        view.flights.values().filter(|it| it.name.to == node.into() && !hold::is_held(it.due));
    let mut queued = view.nodes.get(&node).into_iter().flat_map(|it| it.disk_queue.values());
    view.under_way.contains(&put)
        || flights.filter_map(|it| it.message.as_write()).any(|write| has_it(&write.versions))
        || queued
            .any(|(_, it, _)| matches!(it, Operation::Merge { versions, .. } if has_it(versions)))
}
