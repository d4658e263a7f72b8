//! What the cluster stores of a key, what each replica lacks, and what is on its way.

use dynamo_core::{Key, NodeId, Operation, RequestId, Slot, Store, Versions};
use dynamo_sim::trace::Access;
use dynamo_sim::view::{Flight, NodeView};
use dynamo_sim::{View, hold, reach};

use super::faults::write_obstacle;
use super::members::{departed, has_departed};
use super::tombstones::Tombstones;

/// A replica or a hint on a disk.
#[derive(Clone, Copy)]
pub struct Stored<'a> {
    /// The node whose disk it is.
    pub node: NodeId,
    /// Whether it is a hint, and for whom.
    pub store: Store,
    /// Its content.
    pub versions: &'a Versions,
}

/// All copies of one key.
pub struct Copies<'a> {
    view: &'a View,
    /// The key.
    pub key: &'a Key,
    /// Its replicas and hints in the cluster.
    pub stored: Vec<Stored<'a>>,
    /// What they converge to if no data is lost.
    pub latest: Versions,
    /// The merge of what departed nodes store.
    pub abandoned: Versions,
    /// The versions that are a collected tombstone, or were deleted by one. No replica needs them.
    pub erased: Vec<RequestId>,
}

/// What a replica lacks.
pub struct Lack {
    /// The latest versions that it does not store. There are none if only its context is behind.
    pub puts: Vec<RequestId>,
    /// Whether writes are about to bring them. Otherwise the replica is *behind*.
    pub is_on_its_way: bool,
}

impl<'a> Copies<'a> {
    /// The replicas and hints of one key. A view does not show collected tombstones, so nothing
    /// counts as garbage-collected.
    pub fn of(view: &'a View, key: &'a Key) -> Self {
        let mut copies = Copies::none(view, key);
        for (&node, state) in &view.nodes {
            for (owner, versions) in stored(state, key) {
                let store = owner.map_or(Store::Main, Store::Hints);
                copies.add(Stored { node, store, versions }, has_departed(view, node));
            }
        }
        copies
    }

    /// The replicas and hints of each key, in one pass over the disks. The keys must be sorted.
    pub(crate) fn of_all(view: &'a View, keys: &[&'a Key], tombstones: &Tombstones) -> Vec<Self> {
        let mut all: Vec<Self> = keys.iter().map(|key| Copies::none(view, key)).collect();
        let departed = departed(view);
        for (&node, state) in &view.nodes {
            for (slot, versions) in state.disk.iter().filter(|(_, it)| it.siblings().len() > 0) {
                if let Ok(index) = keys.binary_search(&&slot.key) {
                    let copy = Stored { node, store: slot.store, versions };
                    all[index].add(copy, departed.contains(&node));
                }
            }
        }
        for copies in &mut all {
            copies.find_erased(tombstones);
        }
        all
    }

    fn none(view: &'a View, key: &'a Key) -> Self {
        let (stored, latest, abandoned, erased) = Default::default();
        Copies { view, key, stored, latest, abandoned, erased }
    }

    fn add(&mut self, copy: Stored<'a>, has_departed: bool) {
        if has_departed {
            self.abandoned.merge(copy.versions);
        } else {
            self.latest.merge(copy.versions);
            self.stored.push(copy);
        }
    }

    /// Takes account of the tombstones that the run has collected.
    pub fn find_erased(&mut self, tombstones: &Tombstones) {
        for (record, tombstone) in tombstones.collected(self.key, self.view.moment) {
            let versions = self.everywhere();
            let mut survivors = versions.clone();
            survivors.merge(tombstone);
            for put in versions.siblings().map(|(_, sibling)| sibling.request) {
                // A later put may reuse the vector clock of an erased one.
                let is_earlier = self.view.requests.get(&put).is_some_and(|it| it.event < record);
                let is_covered = tombstone.dot_of(put).is_some() || survivors.dot_of(put).is_none();
                if is_earlier && is_covered {
                    self.erased.push(put);
                }
            }
        }
    }

    /// The merge of all disks, including those of departed nodes.
    pub(crate) fn everywhere(&self) -> Versions {
        let mut all = self.latest.clone();
        all.merge(&self.abandoned);
        all
    }

    /// Whether the key has concurrent versions, of which one is a value.
    pub fn has_conflict(&self) -> bool {
        has_siblings(&self.latest) && !self.latest.is_deleted()
    }

    /// A node's replica.
    pub fn replica(&self, node: NodeId) -> Option<&'a Versions> {
        let own = self.stored.iter().find(|it| it.node == node && it.store == Store::Main)?;
        Some(own.versions)
    }

    /// What a primary replica lacks. One that has only some of the siblings lacks the others.
    pub fn lack(&self, node: NodeId) -> Option<Lack> {
        let own = self.replica(node).cloned().unwrap_or_default();
        if own.includes(&self.latest) || has_departed(self.view, node) {
            return None;
        }
        let mut puts: Vec<RequestId> = self.latest.siblings().map(|(_, it)| it.request).collect();
        puts.retain(|put| own.dot_of(*put).is_none() && !self.erased.contains(put));
        if puts.is_empty() && !self.erased.is_empty() {
            return None;
        }
        Some(Lack { is_on_its_way: self.are_on_their_way(node, &puts), puts })
    }

    fn are_on_their_way(&self, node: NodeId, puts: &[RequestId]) -> bool {
        // The coordinator of an open put may still send it, or find a fallback.
        let is_open = |put| self.view.under_way.contains(put) && reach::is_running(self.view, node);
        let incoming = self.incoming(node);
        if puts.is_empty() {
            return !incoming.is_empty();
        }
        puts.iter().all(|put| is_open(put) || incoming.iter().any(|it| it.dot_of(*put).is_some()))
    }

    /// The writes in flight and in its disk's queue that a node's replica is going to store.
    fn incoming(&self, node: NodeId) -> Vec<&'a Versions> {
        let (view, mut all) = (self.view, Vec::new());
        if write_obstacle(view, node, node).is_some() {
            return all;
        }
        let is_own = |slot: &Slot| slot.store == Store::Main && slot.key == *self.key;
        for flight in view.flights.values().filter(|flight| flight.name.to == node.into()) {
            if let Some(write) = flight.message.as_write()
                && is_own(&write.slot)
                && will_arrive(view, flight)
            {
                all.push(&write.versions);
            }
        }
        let queued = view.nodes.get(&node).into_iter().flat_map(|it| it.disk_queue.values());
        for (_, operation, _) in queued {
            if let Operation::Merge { slot, versions } = operation
                && is_own(slot)
            {
                all.push(versions);
            }
        }
        all
    }

    /// The holder of a hint for a node, if hints have all that it lacks.
    pub fn hint_for(&self, node: NodeId) -> Option<NodeId> {
        let (mut after_handoff, mut holder) =
            (self.replica(node).cloned().unwrap_or_default(), None);
        for hint in self.stored.iter().filter(|copy| copy.store == Store::Hints(node)) {
            after_handoff.merge(hint.versions);
            holder = Some(hint.node);
        }
        holder.filter(|_| after_handoff.includes(&self.latest))
    }

    /// Whether one node's replica has something that another's lacks.
    pub fn is_ahead(&self, ahead: NodeId, behind: NodeId) -> bool {
        let Some(theirs) = self.replica(ahead) else { return false };
        self.replica(behind).is_none_or(|own| !own.includes(theirs))
    }
}

fn will_arrive(view: &View, flight: &Flight) -> bool {
    !hold::is_held(flight.due) && reach::is_open(&view.links, flight.name.from, flight.name.to)
}

/// Whether a put is open, or any write is on its way to a node.
pub fn is_write_pending(view: &View) -> bool {
    let mut requests = view.under_way.iter().filter_map(|id| view.requests.get(id));
    requests.any(|request| matches!(request.started.access, Access::Put { .. }))
        || view.flights.values().any(|it| it.message.as_write().is_some() && will_arrive(view, it))
}

/// Whether a replica stores a version that the latest ones have superseded. One that has only some
/// of the siblings does not, although it has a [`Lack`].
pub fn stores_superseded(replica: &Versions, latest: &Versions) -> bool {
    replica.siblings().any(|(_, sibling)| latest.dot_of(sibling.request).is_none())
}

/// Whether some versions are concurrent. A put that two coordinators stored is one version.
pub(crate) fn has_siblings(versions: &Versions) -> bool {
    let mut puts = versions.siblings().map(|(_, sibling)| sibling.request);
    puts.next().is_some_and(|first| puts.any(|put| put != first))
}

/// A node's replica of a key, then its hints for the key with their owners.
pub fn stored<'a>(
    node: &'a NodeView,
    key: &'a Key,
) -> impl Iterator<Item = (Option<NodeId>, &'a Versions)> {
    let hints = hints(node).filter(move |(_, of, _)| *of == key);
    let own = node.replica(key).map(|versions| (None, versions));
    let all = own.into_iter().chain(hints.map(|(owner, _, versions)| (Some(owner), versions)));
    all.filter(|(_, versions)| versions.siblings().len() > 0)
}

/// [`NodeView::hints`] in reverse. Hints sort last on a disk, so this skips all replicas.
pub fn hints(node: &NodeView) -> impl Iterator<Item = (NodeId, &Key, &Versions)> {
    node.disk.iter().rev().map_while(|(slot, versions)| match slot.store {
        Store::Main => None,
        Store::Hints(owner) => Some((owner, &slot.key, versions)),
    })
}
