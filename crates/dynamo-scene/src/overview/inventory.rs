//! Every key with the nodes that store it, and the state of each replica.

use alloc::vec::Vec;
use core::ops::Range;

use dynamo_core::collections::{Map, sorted};
use dynamo_core::{Endpoint, Key, NodeId, Operation, Position, Ring, Shared, Store, Versions};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Trace, TraceEvent, View, reach};

use super::acknowledged::{Acknowledged, Puts, Refuge};

/// After more records than this, reading all disks is quicker than finding what has changed.
const MOST_FOLLOWED: usize = 3_000;

/// The state of a node's part of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum State {
    /// It stores the only latest version.
    Current,
    /// It stores some or all of several concurrent versions.
    Sibling,
    /// It stores a version that has been superseded.
    Stale,
    /// It stores such a version, and a write is about to reach it.
    Updating,
    /// It is a primary replica and stores nothing.
    Missing,
    /// It is such a replica, and a write is about to reach it.
    Awaited,
    /// It stores a hint for another node.
    Hint,
}

/// A node's part of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dot {
    /// The node.
    pub node: NodeId,
    /// Its state.
    pub state: State,
    /// The acknowledged versions that it lacks, one bit each.
    pub(super) lacks: u32,
}

/// A key that some node stores, or should store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Spoke {
    /// The key.
    pub key: Key,
    /// Its position on the ring.
    pub position: Position,
    /// Its primary replicas in the order of the preference list, then other replicas, then hints.
    pub dots: Vec<Dot>,
    /// Whether it has concurrent versions.
    pub has_siblings: bool,
    /// Whether all its latest versions are tombstones.
    pub is_deleted: bool,
    /// The acknowledged versions that an empty node lacks.
    pub(super) values: u32,
    /// Where its acknowledged values survive, if one of them is on no disk of the cluster.
    pub(super) refuge: Option<Refuge>,
}

impl Spoke {
    /// The acknowledged values that are on no disk of the cluster.
    fn lost(&self) -> u32 {
        self.dots.iter().fold(self.values, |all, it| all & it.lacks)
    }

    /// Whether there are any.
    pub(super) fn is_lost(&self) -> bool {
        self.lost() != 0
    }

    /// The bit of each acknowledged version that some replica or hint lacks.
    pub(super) fn lacked(&self) -> impl Iterator<Item = u32> {
        let any = self.dots.iter().fold(0, |any, it| any | it.lacks);
        (0..u32::BITS - any.leading_zeros()).map(|it| 1 << it).filter(move |it| any & it != 0)
    }

    /// What a node's response to a read would lack, and whether it would be empty.
    pub(super) fn response(&self, node: NodeId) -> (u32, bool) {
        let is_stored =
            |it: &&Dot| it.node == node && (it.state.is_replica() || it.state == State::Hint);
        let lacks = self.dots.iter().filter(is_stored).map(|it| it.lacks).reduce(|a, b| a & b);
        (lacks.unwrap_or(self.values), lacks.is_none())
    }
}

/// What one node stores.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Load {
    /// Its replicas.
    pub keys: u32,
    /// The keys of which it has missed a write: its replica is stale or missing.
    pub behind: u32,
    /// Its hints for other nodes.
    pub hints: u32,
}

/// What is wrong in the whole cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Damage {
    /// Stale replicas.
    pub stale: u32,
    /// Missing replicas.
    pub missing: u32,
    /// Hints.
    pub hints: u32,
    /// Keys with concurrent versions.
    pub conflicts: u32,
}

/// All keys that nodes store.
#[derive(Clone, Debug, Default)]
pub struct Inventory {
    /// The keys, clockwise from the top.
    pub spokes: Vec<Spoke>,
    /// What each node stores.
    pub loads: Map<NodeId, Load>,
    /// What is wrong.
    pub damage: Damage,
    /// Whether an acknowledged value is on no disk.
    pub(super) has_loss: bool,
    ring: Option<Shared<Ring>>,
}

/// A replica or a hint on a disk.
type Stored<'a> = (NodeId, Store, &'a Versions);

impl Inventory {
    /// Brings it up to a view, given the records since the last one.
    pub(super) fn follow(
        &mut self,
        trace: &Trace,
        puts: &Puts,
        view: &View,
        records: Option<Range<usize>>,
    ) {
        let is_same_ring = self.ring.as_ref().is_some_and(|it| Shared::ptr_eq(it, &view.ring));
        let touched = records.filter(|_| is_same_ring).and_then(|it| touched(trace, view, it));
        let mut keys = match touched {
            Some(keys) if keys.is_empty() => return,
            Some(keys) => sorted(keys),
            None => {
                self.spokes.clear();
                view.minted.keys().cloned().collect()
            }
        };
        keys.dedup();
        self.ring = Some(view.ring.clone());
        let mut stored: Vec<Vec<Stored<'_>>> = alloc::vec![Vec::new(); keys.len()];
        // The disk of a dead node that has been removed is no part of the cluster.
        let known = view.newest();
        for (node, state) in view.nodes.iter().filter(|it| it.1.is_up() || !known.has_left(*it.0)) {
            for (slot, versions) in state.disk.iter().filter(|it| it.1.siblings().len() > 0) {
                if let Ok(at) = keys.binary_search(&slot.key) {
                    stored[at].push((*node, slot.store, versions));
                }
            }
        }
        let coming = coming(view);
        for (key, stored) in keys.into_iter().zip(stored) {
            let new = spoke(trace, puts, view, key, &stored, &coming);
            let order = |it: &Spoke| (it.position, &it.key).cmp(&(new.position, &new.key));
            match (self.spokes.binary_search_by(order), stored.is_empty() && !new.is_lost()) {
                (Ok(at), true) => drop(self.spokes.remove(at)),
                (Ok(at), false) => self.spokes[at] = new,
                (Err(at), false) => self.spokes.insert(at, new),
                (Err(_), true) => {}
            }
        }
        self.count();
    }

    fn count(&mut self) {
        let mut damage = Damage::default();
        self.loads.clear();
        for spoke in &self.spokes {
            damage.conflicts += u32::from(spoke.has_siblings);
            for Dot { node, state, .. } in &spoke.dots {
                let load = self.loads.entry(*node).or_default();
                let is = |other| u32::from(*state == other);
                load.keys += u32::from(state.is_replica());
                load.behind += is(State::Stale) + is(State::Missing);
                load.hints += is(State::Hint);
                damage.stale += is(State::Stale);
                damage.missing += is(State::Missing);
                damage.hints += is(State::Hint);
            }
        }
        self.damage = damage;
        self.has_loss = self.spokes.iter().any(Spoke::is_lost);
    }

    /// What a node stores.
    pub fn load(&self, node: NodeId) -> Load {
        self.loads.get(&node).copied().unwrap_or_default()
    }
}

impl State {
    /// Whether the node has a replica on its disk.
    pub fn is_replica(self) -> bool {
        self <= State::Updating
    }
}

/// The keys that some records may have changed; none if that could be any key.
fn touched(trace: &Trace, view: &View, records: Range<usize>) -> Option<Vec<Key>> {
    if records.end.checked_sub(records.start)? > MOST_FOLLOWED {
        return None;
    }
    let mut keys = Vec::new();
    for (_, record) in trace.iter_from(records.start).take(records.len()) {
        let slot = match &record.event {
            TraceEvent::MessageSent { message, .. } => message.as_write().map(|it| &it.slot),
            TraceEvent::MessageArrived { sent }
            | TraceEvent::MessageLost { sent, .. }
            | TraceEvent::MessageCopied { original: sent, .. } => {
                trace.message(*sent).and_then(|it| it.1.as_write()).map(|it| &it.slot)
            }
            TraceEvent::DiskAsked { operation, .. } => written(operation),
            TraceEvent::DiskCompleted { asked, .. } => trace.operation(*asked).and_then(written),
            TraceEvent::OperationEnded { request, ended: Ended::Stored } => {
                keys.extend(view.requests.get(request).map(|it| it.started.key.clone()));
                None
            }
            TraceEvent::CommandApplied { command, .. } if command.request().is_some() => None,
            TraceEvent::CommandApplied { .. }
            | TraceEvent::NodeStarted { .. }
            | TraceEvent::NodeCrashed { .. }
            | TraceEvent::MessageAltered { .. }
            | TraceEvent::DiskChanged { .. } => return None,
            _ => None,
        };
        keys.extend(slot.map(|it| it.key.clone()));
    }
    Some(keys)
}

fn written(operation: &Operation) -> Option<&dynamo_core::Slot> {
    match operation {
        Operation::Update { slot, .. }
        | Operation::Merge { slot, .. }
        | Operation::Remove { slot, .. } => Some(slot),
        _ => None,
    }
}

/// The writes that are about to reach a replica. Without them, every put would look like damage.
fn coming(view: &View) -> Vec<(NodeId, &Key)> {
    let mut all = Vec::new();
    for flight in view.flights.values() {
        let (from, to) = (flight.name.from, flight.name.to);
        if let (Some(write), Endpoint::Node(node)) = (flight.message.as_write(), to)
            && write.slot.store == Store::Main
            && reach::is_open(&view.links, from, to)
            && reach::is_running(view, node)
        {
            all.push((node, &write.slot.key));
        }
    }
    for (node, state) in &view.nodes {
        for (_, operation, _) in state.disk_queue.values() {
            if let Operation::Merge { slot, .. } = operation {
                all.extend((slot.store == Store::Main).then_some((*node, &slot.key)));
            }
        }
    }
    all
}

fn spoke(
    trace: &Trace,
    puts: &Puts,
    view: &View,
    key: Key,
    stored: &[Stored<'_>],
    coming: &[(NodeId, &Key)],
) -> Spoke {
    let mut latest = Versions::default();
    stored.iter().for_each(|it| latest.merge(it.2));
    // A put that two coordinators stored is one version.
    let mut requests = latest.siblings().map(|(_, it)| it.request);
    let has_siblings = requests.next().is_some_and(|first| requests.any(|put| put != first));
    let mut acknowledged = Acknowledged::of(trace, puts, view, &key, &latest);
    stored.iter().for_each(|it| acknowledged.include(view, it.2));
    let lacks = |it: &Stored<'_>| acknowledged.lacked_by(view, it.2);
    let values = acknowledged.lacked_by(view, &Versions::default());
    let replica = |node: NodeId| {
        let own = stored.iter().find(|it| (it.0, it.1) == (node, Store::Main));
        let is_old =
            |own: &Stored<'_>| own.2.siblings().any(|it| latest.dot_of(it.1.request).is_none());
        let state = match (own.map(is_old), coming.contains(&(node, &key))) {
            (None, true) => State::Awaited,
            (None, false) => State::Missing,
            (Some(true), true) => State::Updating,
            (Some(true), false) => State::Stale,
            (Some(false), _) if has_siblings => State::Sibling,
            (Some(false), _) => State::Current,
        };
        Dot { node, state, lacks: own.map_or(values, lacks) }
    };
    let position = view.ring.position(&key);
    let list = view.ring.preference_of(view.ring.partition_of(position), view.founding.n());
    let mut dots: Vec<Dot> = list.primaries().iter().copied().map(replica).collect();
    let others =
        stored.iter().filter(|it| it.1 == Store::Main && !list.primaries().contains(&it.0));
    dots.extend(others.map(|it| replica(it.0)));
    let hints = stored.iter().filter(|it| it.1 != Store::Main);
    dots.extend(hints.map(|it| Dot { node: it.0, state: State::Hint, lacks: lacks(it) }));
    let is_deleted =
        !stored.is_empty() && latest.siblings().all(|(_, sibling)| sibling.value.is_none());
    let spoke = Spoke { key, position, dots, has_siblings, is_deleted, values, refuge: None };
    Spoke { refuge: acknowledged.refuge(view, &spoke.key, spoke.lost()), ..spoke }
}
