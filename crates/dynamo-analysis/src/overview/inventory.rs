//! Every key with the nodes that store it, and the state of each replica.

use std::ops::Range;

use dynamo_core::collections::Map;
use dynamo_core::ring::Position;
use dynamo_core::{Key, NodeId, Operation, Ring, Shared, Store, Versions};
use dynamo_sim::trace::Trace;
use dynamo_sim::{TraceEvent, View};

use super::acknowledged::{Acknowledged, Puts, Refuge};
use super::chronicle::Chronicle;
use crate::condition::{Copies, departed, has_siblings, stores_superseded};

/// After more records than this, reading all disks is quicker than finding what has changed.
const MOST_FOLLOWED: usize = 3_000;

/// The state of a node's part of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum State {
    /// It stores the only latest version.
    Current,
    /// It stores some or all of several concurrent versions.
    Sibling,
    /// It stores a version that has been superseded, or fewer siblings than another node.
    Stale,
    /// It stores a superseded version, and a write is about to reach it.
    Updating,
    /// It is a primary replica and stores nothing.
    Missing,
    /// It is a primary replica that stores nothing, and a write is about to reach it or it needs
    /// none.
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
    /// Whether it is a primary replica that lacks something which no write is about to bring.
    pub is_behind: bool,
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
    /// Whether its replicas differ in what a collected tombstone has erased.
    pub is_partly_erased: bool,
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
    /// The keys on which it is behind.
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
    departed: Vec<NodeId>,
}

impl Inventory {
    /// Brings it up to a view, given the records since the last one.
    pub(super) fn follow(
        &mut self,
        trace: &Trace,
        chronicle: &Chronicle,
        view: &View,
        records: Option<Range<usize>>,
    ) {
        let departed = departed(view);
        let is_same_ring = self.departed == departed
            && self.ring.as_ref().is_some_and(|it| Shared::ptr_eq(it, &view.ring));
        let touched = records.filter(|_| is_same_ring).and_then(|it| touched(trace, view, it));
        let mut keys = match touched {
            Some(keys) if keys.is_empty() => return,
            Some(mut keys) => {
                keys.sort_unstable();
                keys
            }
            None => {
                self.spokes.clear();
                view.minted.keys().cloned().collect()
            }
        };
        keys.dedup();
        (self.ring, self.departed) = (Some(view.ring.clone()), departed);
        let keys: Vec<&Key> = keys.iter().collect();
        for copies in Copies::of_all(view, &keys, &chronicle.tombstones) {
            let new = spoke(trace, &chronicle.puts, view, &copies);
            let order = |it: &Spoke| (it.position, &it.key).cmp(&(new.position, &new.key));
            match (self.spokes.binary_search_by(order), copies.stored.is_empty() && !new.is_lost())
            {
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
            damage.conflicts += u32::from(spoke.has_siblings && !spoke.is_deleted);
            for Dot { node, state, is_behind, .. } in &spoke.dots {
                let load = self.loads.entry(*node).or_default();
                let is = |other| u32::from(*state == other);
                load.keys += u32::from(state.is_replica());
                load.behind += u32::from(*is_behind);
                load.hints += is(State::Hint);
                damage.stale += u32::from(*is_behind && state.is_replica());
                damage.missing += u32::from(*is_behind && !state.is_replica());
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
            | TraceEvent::MessageDelayed { sent, .. }
            | TraceEvent::MessageCopied { original: sent, .. } => {
                trace.message(*sent).and_then(|it| it.1.as_write()).map(|it| &it.slot)
            }
            TraceEvent::DiskAsked { operation, .. } => written(operation),
            TraceEvent::DiskCompleted { asked, .. } => trace.operation(*asked).and_then(written),
            TraceEvent::OperationEnded { request, .. } => {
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

fn spoke(trace: &Trace, puts: &Puts, view: &View, copies: &Copies<'_>) -> Spoke {
    let Copies { key, stored, latest, .. } = copies;
    let mut acknowledged = Acknowledged::of(trace, puts, view, key, latest);
    for copy in stored {
        acknowledged.include(view, copy.versions);
    }
    let lacks = |versions: &Versions| acknowledged.lacked_by(view, versions);
    let values = lacks(&Versions::default());
    let position = view.ring.position(key);
    let list = view.ring.preference_of(view.ring.partition_of(position), view.founding.n());
    let primaries = list.primaries();
    let replica = |node: NodeId| {
        let lack = copies.lack(node);
        let is_behind =
            primaries.contains(&node) && lack.as_ref().is_some_and(|lack| !lack.is_on_its_way);
        let state = state(copies, node, lack.is_some_and(|lack| lack.is_on_its_way), is_behind);
        Dot { node, state, is_behind, lacks: copies.replica(node).map_or(values, lacks) }
    };
    let mut dots: Vec<Dot> = primaries.iter().copied().map(replica).collect();
    let others =
        stored.iter().filter(|it| it.store == Store::Main && !primaries.contains(&it.node));
    dots.extend(others.map(|copy| replica(copy.node)));
    for hint in stored.iter().filter(|copy| copy.store != Store::Main) {
        let lacks = lacks(hint.versions);
        dots.push(Dot { node: hint.node, state: State::Hint, is_behind: false, lacks });
    }
    let (key, has_siblings, is_deleted) =
        (Key::clone(key), has_siblings(latest), latest.is_deleted());
    let is_complete = |node: &NodeId| copies.replica(*node).is_some_and(|it| it.includes(latest));
    let is_partly_erased = !copies.erased.is_empty() && !primaries.iter().all(is_complete);
    let spoke = Spoke {
        key,
        position,
        dots,
        has_siblings,
        is_deleted,
        is_partly_erased,
        values,
        refuge: None,
    };
    Spoke { refuge: acknowledged.refuge(view, &spoke.key, spoke.lost()), ..spoke }
}

/// How a node's replica is drawn.
fn state(copies: &Copies<'_>, node: NodeId, is_awaited: bool, is_behind: bool) -> State {
    let (latest, Some(own)) = (&copies.latest, copies.replica(node)) else {
        let has_collected = !is_behind && copies.latest.is_deleted();
        return if is_awaited || has_collected { State::Awaited } else { State::Missing };
    };
    let is_old = stores_superseded(own, latest);
    // While no replica has all siblings, the conflict would otherwise have no mark.
    let mut replicas = copies.stored.iter().filter(|copy| copy.store == Store::Main);
    if is_old && is_awaited {
        State::Updating
    } else if is_old || is_behind && replicas.any(|copy| copy.versions.includes(latest)) {
        State::Stale
    } else if has_siblings(latest) {
        State::Sibling
    } else {
        State::Current
    }
}
