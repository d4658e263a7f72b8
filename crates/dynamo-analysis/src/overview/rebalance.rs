//! What a membership change has moved, and what modulo hashing would have moved instead (4.2, 4.9).

use dynamo_core::collections::Map;
use dynamo_core::membership::{Stage, Stamp};
use dynamo_core::ring::Position;
use dynamo_core::{Change, History, Key, Member, NodeId, Operation, Ring, Shared};
use dynamo_sim::trace::{EventId, Trace};
use dynamo_sim::{TraceEvent, View};

use super::acknowledged::Refuge;
use super::chronicle::Chronicle;
use super::inventory::{Inventory, Spoke, State};
use super::moves::{Moves, Progress, new_owners};

/// The membership change in progress, or else the last one. Its figures include the changes that it
/// had to wait for.
#[derive(Clone, Debug)]
pub struct Rebalance {
    /// The change.
    pub change: Change,
    /// The rings before and after it.
    pub rings: [Shared<Ring>; 2],
    /// Whether all nodes know it, so that keys may move.
    pub is_agreed: bool,
    /// Whether the new owners have all their keys.
    pub is_done: bool,
    /// Whether it is in progress, or no command has followed it.
    pub is_latest: bool,
    /// Whether a node has left and joins again, to change its weight.
    pub is_rejoin: bool,
    /// How many replicas each sender has transferred to each receiver.
    pub flows: Map<(NodeId, NodeId), u32>,
    /// The record that sent the last of them.
    last_transfers: Map<(NodeId, NodeId), EventId>,
    /// How many replicas there are of the keys that existed then.
    pub replicas: u32,
    /// How many replicas modulo hashing would move, if the number of nodes changes.
    pub modulo: Option<u32>,
    /// How many keys have a new owner, but no copy in the cluster that it could get.
    pub orphans: u32,
    /// If there are `orphans`, the removed node that has them all.
    pub orphans_on: Option<NodeId>,
    /// The replicas that have reached a new owner, sorted by node and key.
    moved: Vec<(NodeId, Key)>,
    dropped: Map<NodeId, u32>,
}

impl Rebalance {
    pub(super) fn of(
        trace: &Trace,
        view: &View,
        chronicle: &Chronicle,
        events: usize,
        inventory: &Inventory,
    ) -> Option<Self> {
        let known = view.newest();
        let pending = known.pending.as_ref();
        let newest = known.history.iter().next_back().map(|(stamp, _)| *stamp);
        let stamp = pending.map(|it| it.stamp).or(newest)?;
        let entry = known.history.get(&stamp).filter(|_| known.rejection(&stamp).is_none())?;
        let is_done = entry.stage == Stage::InEffect;
        let mut rings = match pending.filter(|_| !is_done) {
            Some(pending) => [known.ring.clone(), pending.next.clone()],
            None => [known.previous_ring().clone(), known.ring.clone()],
        };
        let submission = |stamp| chronicle.steps(stamp, events).next().map(|(id, _)| id);
        // All figures start from one moment: the last at which no change was waiting.
        let mut changes = overlapping(view, chronicle, events, stamp);
        let began = changes.iter().filter_map(|stamp| submission(*stamp)).min();
        if changes.len() > 1
            && let Some(ring) = began.and_then(|id| ring_at_submission(trace, view, id))
        {
            rings[0] = ring;
        }
        // A removal completes a leave that was blocked, and a change of weight is a leave and a join.
        // So that leave counts as a part of this change.
        let earlier = known.history.iter().rev().find(|(other, _)| **other < stamp);
        let preceding_leave = earlier.filter(|(_, it)| match (&entry.change, &it.change) {
            (Change::Remove(one), Change::Leave(other)) => one == other,
            (Change::Join(member), Change::Leave(node)) => {
                member.node == *node && is_reweighing(view, chronicle, events, member, stamp)
            }
            _ => false,
        });
        changes.extend(preceding_leave.map(|(stamp, _)| *stamp));

        let Progress { agreed, last, mut steps } = Progress::read(chronicle, &changes, events);
        // The last of several changes counts, even if it copies nothing.
        let last = last.max(submission(stamp));

        let existed = |spoke: &&Spoke| {
            let first = view.dot_events.get(&spoke.key).and_then(|it| it.first());
            agreed.is_none_or(|agreed| first.is_some_and(|it| *it < agreed))
        };
        let spokes: Vec<&Spoke> = inventory.spokes.iter().filter(existed).collect();
        // A write or a repair can reach a new owner first. That replica moves without any step.
        for spoke in &spokes {
            for node in new_owners(view, &rings, spoke.position) {
                if spoke.dots.iter().any(|dot| dot.node == node && dot.state.is_replica()) {
                    steps.entry((node, &spoke.key)).or_default();
                }
            }
        }
        let Moves { moved, flows, last_transfers, dropped } =
            Moves::count(&steps, view, &rings, began);

        let n = rings[1].replicas(view.founding.n());
        let is_rejoin = preceding_leave.is_some() && matches!(entry.change, Change::Join(_));
        let resizes = !is_rejoin && rings[0].members().len() != rings[1].members().len();
        let is_orphan = |spoke: &&&Spoke| {
            spoke.dots.iter().all(|it| it.state == State::Missing)
                && !new_owners(view, &rings, spoke.position).is_empty()
        };
        let orphans = || spokes.iter().filter(is_orphan);
        let has_all = |node: &NodeId| orphans().all(|it| it.refuge == Some(Refuge::Removed(*node)));
        Some(Rebalance {
            orphans: orphans().count() as u32,
            orphans_on: entry.change.dead_node().filter(has_all),
            change: entry.change.clone(),
            is_agreed: agreed.is_some(),
            is_done,
            is_rejoin,
            is_latest: pending.is_some() || last >= chronicle.last_command(events),
            flows,
            last_transfers,
            replicas: spokes.len() as u32 * u32::from(n),
            modulo: resizes.then(|| by_modulo([&rings[0], &rings[1]], n, &spokes)),
            moved,
            dropped,
            rings,
        })
    }

    /// How many replicas have reached a new owner, in whatever way.
    pub fn moved(&self) -> u32 {
        self.moved.len() as u32
    }

    /// How many of the moved replicas a write or a repair has brought, so that they needed no
    /// transfer.
    pub fn moved_without_transfer(&self) -> u32 {
        self.moved() - self.flows.iter().map(|(_, count)| *count).sum::<u32>()
    }

    /// The last message with which one node gave another a replica.
    pub fn last_transfer(&self, from: NodeId, to: NodeId) -> Option<EventId> {
        self.last_transfers.get(&(from, to)).copied()
    }

    /// Whether a node has received a key.
    pub fn has_moved(&self, node: NodeId, key: &Key) -> bool {
        self.moved.binary_search_by(|(owner, moved)| (*owner, moved).cmp(&(node, key))).is_ok()
    }

    /// How many replicas a node has received, less those that it has deleted.
    pub fn gain(&self, node: NodeId) -> i64 {
        let received = self.moved.iter().filter(|(owner, _)| *owner == node).count() as u32;
        i64::from(received) - i64::from(self.dropped.get(&node).copied().unwrap_or_default())
    }
}

/// A change, and the earlier ones that were unfinished when it or one of these was submitted.
fn overlapping(view: &View, chronicle: &Chronicle, events: usize, last: Stamp) -> Vec<Stamp> {
    let known = view.newest();
    let earlier = known.history.iter().rev().map(|(stamp, _)| *stamp);
    let mut changes = Vec::from([last]);
    let mut first = last;
    for stamp in earlier.filter(|stamp| *stamp < last && known.rejection(stamp).is_none()) {
        let submission = chronicle.steps(first, events).next();
        if !submission.is_some_and(|(id, _)| chronicle.was_unfinished(stamp, id, events)) {
            break;
        }
        changes.push(stamp);
        first = stamp;
    }
    changes
}

/// The ring in effect on the node that has stored a new change in this record.
fn ring_at_submission(trace: &Trace, view: &View, stored: EventId) -> Option<Shared<Ring>> {
    let TraceEvent::DiskCompleted { asked, .. } = trace.get(stored)?.event else { return None };
    let Operation::Keep { history } = trace.operation(asked)? else { return None };
    Some(view.founding.with(History::clone(history)).ring.clone())
}

/// Whether a node that has just left joins with another weight, and no other command came between.
fn is_reweighing(
    view: &View,
    chronicle: &Chronicle,
    events: usize,
    member: &Member,
    join: Stamp,
) -> bool {
    let mut earlier = view.newest().history.iter().rev().filter(|(stamp, _)| **stamp < join);
    let command_before = |record: EventId| chronicle.last_command(record.0 as usize);
    let command_of = |change: Stamp| {
        let (submission, _) = chronicle.steps(change, events).next()?;
        command_before(submission)
    };
    let leave_command = earlier.next().and_then(|(leave, _)| command_of(*leave));
    let old = earlier.find_map(|(_, it)| match &it.change {
        Change::Join(old) if old.node == member.node => Some(old),
        _ => None,
    });
    old.or(view.founding.ring.member(member.node)).is_some_and(|it| it.weight != member.weight)
        && command_of(join).and_then(command_before) == leave_command
}

/// What the next join would move.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Forecast {
    /// The node that would join.
    pub node: NodeId,
    /// The replicas that the ring would move.
    pub ring: u32,
    /// The replicas that modulo hashing would move.
    pub modulo: u32,
}

impl Forecast {
    /// The forecast for the keys of an inventory, if the ring has room for another node.
    pub fn of(view: &View, inventory: &Inventory) -> Option<Self> {
        let node = (1..).map(NodeId).find(|it| !view.nodes.contains_key(it))?;
        let (old, n) = (&*view.ring, view.ring.replicas(view.founding.n()));
        let zone = old.members().first()?.zone.clone();
        let new = old.with_member(Member { zone, ..node.into() }).ok()?;
        let spokes: Vec<&Spoke> = inventory.spokes.iter().collect();
        let gained = |spoke: &&Spoke| {
            let [old, new] =
                [old, &new].map(|it| it.preference_of(it.partition_of(spoke.position), n));
            new.primaries().iter().filter(|it| !old.primaries().contains(it)).count() as u32
        };
        let ring = spokes.iter().map(gained).sum();
        Some(Forecast { node, ring, modulo: by_modulo([old, &new], n, &spokes) })
    }
}

/// The replicas that move if a key is stored on member number (hash mod size) and the next N - 1.
/// A chosen position counts as the hash.
fn by_modulo(rings: [&Ring; 2], n: u8, spokes: &[&Spoke]) -> u32 {
    let holders = |ring: &Ring, spoke: &Spoke| -> Vec<NodeId> {
        let (members, Position(hash)) = (ring.members(), spoke.position);
        let first = match ring.number(spoke.position).filter(|_| ring.is_key_placed(&spoke.key)) {
            Some(number) => number.rem_euclid(members.len() as i64) as usize,
            None => (hash % members.len() as u128) as usize,
        };
        let count = members.len().min(n.into());
        (first..first + count).map(|it| members[it % members.len()].node).collect()
    };
    let gained = |spoke: &&Spoke| {
        let [old, new] = rings.map(|ring| holders(ring, spoke));
        new.iter().filter(|it| !old.contains(it)).count() as u32
    };
    spokes.iter().map(gained).sum()
}

/// The percentage of the ring that a node owns.
pub fn share(ring: &Ring, node: NodeId) -> u32 {
    (ring.share(node) + 5_000) / 10_000
}

/// The smallest and the largest percentage of the ring that a member owns.
pub fn share_range(ring: &Ring) -> [u32; 2] {
    let shares = ring.members().iter().map(|it| share(ring, it.node));
    shares.fold([100, 0], |[least, most], it| [least.min(it), most.max(it)])
}
