//! Membership: the history of joins, leaves and other changes, and the rings that follow from it
//! (paper 4.8.1, 4.9, 6.2).
//!
//! A node knows the initial ring and a [`History`]: every change that it has heard of, with its time
//! of issue. Two histories are merged change by change, so the order, repetition and loss of messages
//! do not matter (INV-G1). Equal histories give equal rings.
//!
//! Clients notice nothing of a change, because it goes through four stages. Each stage lasts until
//! every node has reached it:
//!
//! | stage | reads go to | writes go to | the stage ends when |
//! |---|---|---|---|
//! | announced | the old owners | old and new owners | all nodes have seen the change |
//! | agreed | the old owners | old and new owners | the new owners have copied all data |
//! | in effect | the new owners | old and new owners | all nodes read from the new owners |
//! | over | the new owners | the new owners | |
//!
//! So a write reaches W owners of every ring that any coordinator may read by, and R + W > N holds
//! throughout. Changes take effect one after the other, in the order of their stamps (P32, P36),
//! unless one is late (`membership/late.rs`).

mod fences;
mod history;
mod late;
mod moves;
mod pending;
#[cfg(test)]
mod tests;

use alloc::vec::Vec;

pub use history::{Change, ChangeRecord, History, Stage, Stamp};
use moves::{moves, moves_at};
pub use pending::BadChange;
pub(crate) use pending::Pending;

use crate::collections::{Map, Set};
use crate::id::{Key, NodeId, Zone};
use crate::ring::{BadRing, PreferenceList, Ring};
use crate::shared::Shared;
use crate::work;

/// A membership history, and the rings that follow from it.
///
/// It is immutable. To make progress, clone its history, change the clone and pass it to
/// [`Membership::with`]. A change takes these steps:
///
/// 1. [`Membership::judge`] checks the change, and [`History::announce`] adds it at one node.
/// 2. Nodes exchange their histories. Each node merges the other's with [`History::merge`] and marks
///    what it has seen with [`History::see`]. Once all nodes have, the change is agreed.
/// 3. Every old owner in `Pending::moves` copies its keys to the new owners and marks that with
///    [`History::give`].
/// 4. The new ring is in effect. Once all nodes have marked that with [`History::see`], the change is
///    over.
///
/// ```
/// use dynamo_core::membership::Membership;
/// use dynamo_core::{Change, LocalTime, Member, NodeId, Ring, Shared, Strategy};
///
/// let founders: Vec<Member> = (1..=3).map(|node| NodeId(node).into()).collect();
/// let ring = Ring::new(&founders, Strategy::EqualShares { partitions: 64 })?;
/// let start = Membership::founding(Shared::new(ring), 3);
///
/// let change = Change::Join(NodeId(4).into());
/// assert_eq!(start.judge(&change), Ok(()));
/// let mut history = (*start.history).clone();
/// let stamp = history.announce(LocalTime(1), NodeId(1), change);
///
/// // One history stands for those of all nodes here. The new node has to see it, too.
/// let everybody = (1..=4).map(NodeId);
/// everybody.clone().for_each(|node| history.see(node));
/// let agreed = start.with(history);
/// let pending = agreed.agreed().expect("all have seen it");
/// assert!(agreed.ring.member(NodeId(4)).is_none(), "reads still go to the old owners");
///
/// let mut history = (*agreed.history).clone();
/// for (giver, _taker) in pending.moves.keys() {
///     // The old owner copies its keys first.
///     history.give(stamp, *giver, pending.removals);
/// }
/// let switching = agreed.with(history);
/// assert!(switching.ring.member(NodeId(4)).is_some());
///
/// let mut history = (*switching.history).clone();
/// everybody.for_each(|node| history.see(node));
/// assert!(switching.with(history).pending.is_none(), "it is over");
/// # Ok::<(), dynamo_core::BadRing>(())
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Membership {
    initial: Shared<Ring>,
    n: u8,
    /// The history.
    pub history: Shared<History>,
    /// The ring that reads use.
    pub ring: Shared<Ring>,
    /// The changes that this ring includes.
    applied: Vec<Stamp>,
    /// The ring before the last change in `applied`.
    before: Shared<Ring>,
    /// The rings that announced changes will make, in order.
    upcoming: Vec<(Stamp, Shared<Ring>)>,
    /// The rings that other nodes use if an announced change has overtaken a late one.
    overtaking: Vec<Shared<Ring>>,
    /// Changes that had become impossible when their turn came.
    rejected: Map<Stamp, BadChange>,
    /// Removed nodes. Nobody waits for them.
    removed: Set<NodeId>,
    /// The change that is under way.
    pub pending: Option<Shared<Pending>>,
}

impl Membership {
    /// The initial membership. `n` is the N of the configuration.
    pub fn founding(initial: Shared<Ring>, n: u8) -> Self {
        Membership {
            ring: initial.clone(),
            before: initial.clone(),
            initial,
            n,
            history: Shared::default(),
            applied: Vec::new(),
            upcoming: Vec::new(),
            overtaking: Vec::new(),
            rejected: Map::new(),
            removed: Set::new(),
            pending: None,
        }
    }

    /// The membership with this history. Changes advance to the next stage if they can.
    pub fn with(&self, history: History) -> Self {
        self.with_work(history, &mut 0)
    }

    /// The membership with this history. Like `with`, but adds the cost of computing it to `work`.
    pub(crate) fn with_work(&self, mut history: History, work: &mut u64) -> Self {
        let mut known = self.clone();
        let removals = history.removals();
        loop {
            known.update_rings(&history, work);
            *work += history.len() as u64 * work::CHANGE;
            // A node whose removal was rejected is an ordinary member again.
            let mut removed = history.removed();
            removed.retain(|node, stage| {
                **stage != Stage::InEffect || known.ring.member(*node).is_none()
            });
            known.removed = removed.keys().copied().collect();
            let open = history.first_open();
            let pending =
                open.map(|(stamp, entry)| known.pending_change(stamp, entry, removals, work));
            let due = pending.as_ref().and_then(|it| Some((it.stamp, it.due(&history)?)));
            known.pending = pending.map(Shared::new);
            match due {
                Some((stamp, step)) => history.take(stamp, step),
                None => {
                    known.history = Shared::new(history);
                    return known;
                }
            }
        }
    }

    /// The membership with this history, in which a node has seen every change.
    pub(crate) fn seen_by(&self, node: NodeId, mut history: History, work: &mut u64) -> Self {
        history.see(node);
        let mut next = self.with_work(history, work);
        // Seeing the changes may have advanced one of them, which must be seen again.
        loop {
            let mut history = (*next.history).clone();
            history.see(node);
            if history == *next.history {
                return next;
            }
            next = next.with_work(history, work);
        }
    }

    /// What any input may cost, because it searches the history and every ring in use.
    pub(crate) fn lookup_work(&self) -> u64 {
        let rings = (self.upcoming.len() + self.overtaking.len()) as u64;
        let (members, changes) = (self.ring.members().len() as u64, self.history.len() as u64);
        rings * (work::RING + members * work::ENTRY) + changes * work::ENTRY
    }

    /// Updates the rings to the stages of a history. Known rings are reused.
    fn update_rings(&mut self, history: &History, work: &mut u64) {
        let (now, open): (Vec<_>, Vec<_>) =
            history.valid().partition(|(_, entry)| entry.stage == Stage::InEffect);
        let mut known = core::mem::take(&mut self.upcoming).into_iter();
        let is_same = |(stamp, other): (&Stamp, &(Stamp, &ChangeRecord))| *stamp == other.0;
        let goes_on = self.applied.len() <= now.len() && self.applied.iter().zip(&now).all(is_same);
        if !goes_on {
            (self.ring, self.before) = (self.initial.clone(), self.initial.clone());
            self.applied.clear();
            self.rejected.clear();
            known = Vec::new().into_iter();
        }
        for (stamp, entry) in now.iter().skip(self.applied.len()).chain(&open) {
            let last = self.final_ring();
            let next = match known.next() {
                Some((it, ring)) if it == *stamp => ring,
                _ => {
                    known = Vec::new().into_iter();
                    self.ring_after(last, &entry.change, work)
                }
            };
            if entry.stage == Stage::InEffect {
                if next.epoch() == self.ring.epoch()
                    && let Some(why) = self.obstacle(&entry.change)
                {
                    self.rejected.insert(*stamp, why);
                }
                self.before = core::mem::replace(&mut self.ring, next);
            } else {
                self.upcoming.push((*stamp, next));
            }
        }
        self.applied = now.iter().map(|(stamp, _)| *stamp).collect();
        self.place_late_changes(history, work);
        self.overtaking = self.overtaking_rings(history, work);
    }

    /// The ring that a change makes; the same ring if the change is no longer possible.
    fn ring_after(&self, ring: &Shared<Ring>, change: &Change, work: &mut u64) -> Shared<Ring> {
        let next = match change {
            Change::Join(member) => ring.with_member(member.clone()),
            Change::Leave(_) | Change::Remove(_) if self.has_no_more_than_n(ring) => {
                return ring.clone();
            }
            Change::Replicas(n) if usize::from(*n) > ring.members().len() => return ring.clone(),
            Change::Replicas(n) => Ok(ring.with_replicas(*n)),
            Change::Leave(node) | Change::Remove(node) => ring.without_member(*node),
            Change::Strategy(strategy) => ring.with_strategy(*strategy),
            Change::Replace { dead, new } => ring.with_replacement(*dead, *new),
        };
        let Ok(next) = next else { return ring.clone() };
        *work += next.work_since(ring);
        Shared::new(next)
    }

    /// Why a change left the ring in effect as it was; none if the ring already was as ordered.
    fn obstacle(&self, change: &Change) -> Option<BadChange> {
        match change {
            Change::Leave(node) | Change::Remove(node) => {
                self.ring.member(*node).map(|_| BadChange::TooFewLeft(self.ring.replicas(self.n)))
            }
            Change::Replicas(n) => Some(BadChange::TooFewLeft(*n)),
            Change::Join(_) | Change::Strategy(_) => Some(BadChange::NoRing),
            Change::Replace { new, .. } if self.ring.member(*new).is_some() => {
                Some(BadChange::Member(*new))
            }
            Change::Replace { dead, .. } => Some(BadChange::NoMember(*dead)),
        }
    }

    /// Why a change had no effect, if another change made it impossible after it was accepted.
    pub fn rejection(&self, stamp: &Stamp) -> Option<BadChange> {
        self.rejected.get(stamp).copied()
    }

    /// Whether a node was removed, or is being removed, and has not joined again.
    pub fn is_removed(&self, node: NodeId) -> bool {
        self.removed.contains(&node)
    }

    fn has_no_more_than_n(&self, ring: &Ring) -> bool {
        ring.members().len() <= ring.replicas(self.n).into()
    }

    /// The N of the configuration. A membership change may have set another for its ring.
    pub fn n(&self) -> u8 {
        self.n
    }

    fn pending_change(
        &self,
        stamp: Stamp,
        entry: &ChangeRecord,
        removals: u16,
        work: &mut u64,
    ) -> Pending {
        let removed = &self.removed;
        let (before, next) = match self.upcoming.iter().find(|(it, _)| *it == stamp) {
            Some((_, next)) => (self.ring.clone(), next.clone()),
            None => (self.before.clone(), self.ring.clone()),
        };
        let (is_agreed, given) = match &entry.stage {
            Stage::Agreed(given) => {
                let knowing = given.iter().filter(|(_, known)| **known == removals);
                (true, knowing.map(|(node, _)| *node).collect())
            }
            _ => (false, Set::new()),
        };
        let known = self.agreed().filter(|it| it.stamp == stamp && it.removed == *removed);
        let moves = match known.filter(|it| it.before == before) {
            Some(known) if is_agreed => known.moves.clone(),
            _ if is_agreed => moves(&before, &next, removed, self.n, work),
            _ => Map::new(),
        };
        let is_switching = entry.stage == Stage::InEffect;
        let (change, removed) = (entry.change.clone(), removed.clone());
        Pending {
            stamp,
            change,
            is_agreed,
            next,
            moves,
            given,
            before,
            is_switching,
            removed,
            removals,
        }
    }

    /// The ring after all announced changes.
    pub fn final_ring(&self) -> &Shared<Ring> {
        self.upcoming.last().map_or(&self.ring, |(_, ring)| ring)
    }

    /// Checks whether a change is possible, as far as this node knows.
    pub fn judge(&self, change: &Change) -> Result<(), BadChange> {
        // Earlier announced changes count as done.
        let ring = self.final_ring();
        let is_member = |node: NodeId| ring.member(node).is_some();
        let no_ring = |_: BadRing| BadChange::NoRing;
        match change {
            Change::Join(member) if is_member(member.node) => Err(BadChange::Member(member.node)),
            Change::Join(member) => ring.with_member(member.clone()).map(drop).map_err(no_ring),
            // A node that dies while it joins or leaves can still be removed, so that the others
            // stop waiting for it.
            Change::Remove(node)
                if (!is_member(*node) || self.ring.member(*node).is_none())
                    && self.participants().contains(node) =>
            {
                Ok(())
            }
            Change::Leave(node) | Change::Remove(node) if !is_member(*node) => {
                Err(BadChange::NoMember(*node))
            }
            Change::Leave(_) | Change::Remove(_) if self.has_no_more_than_n(ring) => {
                Err(BadChange::TooFewLeft(ring.replicas(self.n)))
            }
            Change::Replicas(n) if ring.replicas(self.n) == *n => Err(BadChange::Same),
            Change::Replicas(n) if *n == 0 || usize::from(*n) > ring.members().len() => {
                Err(BadChange::TooFewLeft(*n))
            }
            Change::Replicas(_) => Ok(()),
            Change::Replace { new, .. } if is_member(*new) => Err(BadChange::Member(*new)),
            Change::Replace { dead, .. }
                if !is_member(*dead) || self.ring.member(*dead).is_none() =>
            {
                Err(BadChange::NoMember(*dead))
            }
            Change::Replace { .. } => Ok(()),
            Change::Leave(_) | Change::Remove(_) => Ok(()),
            Change::Strategy(strategy) if ring.strategy() == *strategy => Err(BadChange::Same),
            Change::Strategy(strategy) => ring.with_strategy(*strategy).map(drop).map_err(no_ring),
        }
    }

    /// Whether a node was a member and has left or was removed.
    pub fn has_left(&self, node: NodeId) -> bool {
        let removed = |entry: &ChangeRecord| {
            entry.stage == Stage::InEffect
                && (entry.change == Change::Leave(node) || entry.change.dead_node() == Some(node))
        };
        self.ring.member(node).is_none() && self.history.iter().any(|(_, entry)| removed(entry))
    }

    pub(crate) fn initial(&self) -> &Ring {
        &self.initial
    }

    /// The ring before the last change that took effect.
    pub fn previous_ring(&self) -> &Shared<Ring> {
        &self.before
    }

    /// The number of changes that the ring includes.
    pub fn age(&self) -> usize {
        self.applied.len()
    }

    /// The agreed change whose data is moving, if there is one.
    pub fn agreed(&self) -> Option<&Shared<Pending>> {
        self.pending.as_ref().filter(|pending| pending.is_agreed)
    }

    /// Every ring that any coordinator may read by. The one in effect here comes first.
    pub fn rings(&self) -> impl Iterator<Item = &Shared<Ring>> {
        self.rings_before(None)
    }

    /// Every ring that any coordinator may read by, except the rings of the announced change `end`
    /// and of the changes that follow it.
    fn rings_before(&self, end: Option<Stamp>) -> impl Iterator<Item = &Shared<Ring>> {
        let is_switching = self.pending.as_ref().is_some_and(|it| it.is_switching);
        let before = is_switching.then_some(&self.before);
        let upcoming = self.upcoming.iter().take_while(move |it| Some(it.0) != end).map(|it| &it.1);
        core::iter::once(&self.ring).chain(before).chain(upcoming).chain(&self.overtaking)
    }

    /// Whether both memberships give requests the same rings.
    pub fn has_rings_of(&self, other: &Membership) -> bool {
        self.rings().eq(other.rings()) && self.history.deferred() == other.history.deferred()
    }

    /// Every node that takes part in changes: members, joining nodes, and leaving nodes that are
    /// still needed.
    pub fn participants(&self) -> Set<NodeId> {
        let members = self.rings().flat_map(|ring| ring.members());
        members.map(|member| member.node).filter(|node| !self.is_removed(*node)).collect()
    }

    /// Every node that ever was a member, as far as this node knows. Deleted versions may still
    /// exist on any of them.
    pub fn everybody(&self) -> Set<NodeId> {
        let mut all: Set<NodeId> = self.ring.members().iter().map(|member| member.node).collect();
        for (_, ChangeRecord { change, .. }) in self.history.iter() {
            all.extend(change.node().into_iter().chain(change.dead_node()));
        }
        all
    }

    /// Whether the ring cannot change without this node: it is a member, or the agreed change that
    /// adds or removes it is not over. An announced join is not enough, because earlier changes do
    /// not wait for its node, and the members that know of it may be removed.
    pub(crate) fn waits_for(&self, node: NodeId) -> bool {
        let change = self.pending.as_ref().filter(|it| it.is_agreed || it.is_switching);
        self.ring.member(node).is_some()
            || change.is_some_and(|it| it.audience().any(|it| it == node))
    }

    /// The nodes that must agree before a tombstone is collected: everybody and the `started` nodes,
    /// but not those whose fence all the others enforce.
    pub(crate) fn voters(&self, started: &[NodeId]) -> Set<NodeId> {
        let (mut voters, history) = (self.everybody(), &self.history);
        let unfenced: Vec<NodeId> =
            voters.iter().copied().filter(|node| !history.is_fenced(*node)).collect();
        let is_enforced = |node: &NodeId| {
            let seen = history.fences.get(node).map(|fence| &fence.seen);
            seen.is_some_and(|seen| unfenced.iter().all(|it| seen.contains(it)))
        };
        voters.extend(started.iter().copied());
        voters.retain(|node| !history.is_fenced(*node) || !is_enforced(node));
        voters
    }

    /// Every node that gossip should reach: those that take part, and removed nodes, since they may
    /// come back (P33).
    pub fn audience(&self) -> Set<NodeId> {
        let mut all = self.participants();
        all.extend(self.removed.iter().copied());
        all
    }

    /// The zone of a node in any ring that may be in use.
    pub fn zone_of(&self, node: NodeId) -> Option<&Zone> {
        self.rings().find_map(|ring| ring.member(node)).map(|member| &member.zone)
    }

    /// The zone of a node in any ring that may be in use, or else the zone that it had as a member.
    pub fn last_zone_of(&self, mut node: NodeId) -> Option<&Zone> {
        self.zone_of(node).or_else(|| {
            for (_, entry) in self.history.iter().rev() {
                match &entry.change {
                    Change::Join(member) if member.node == node => return Some(&member.zone),
                    Change::Replace { dead, new } if *new == node => node = *dead,
                    _ => {}
                }
            }
            self.initial.member(node).map(|member| &member.zone)
        })
    }

    /// The primaries of a key in the ring in effect.
    pub fn owners(&self, key: &Key) -> Vec<NodeId> {
        self.ring.preference(key, self.n).primaries().to_vec()
    }

    /// The preference lists that a write must satisfy: that of the ring in effect, and during a
    /// change one for every other ring that gives the key other owners.
    pub fn write_lists(&self, key: &Key) -> Vec<PreferenceList> {
        let mut lists: Vec<PreferenceList> = Vec::with_capacity(1);
        for ring in self.rings_before(self.history.deferred()) {
            let list = ring.preference(key, self.n);
            if !lists.iter().any(|it| it.has_primaries_of(&list)) {
                lists.push(list);
            }
        }
        lists
    }

    /// Whether a node owns a key in any ring that may be in use. Then the node stores replicas of
    /// the key and does not drop them.
    pub fn keeps(&self, node: NodeId, key: &Key) -> bool {
        self.rings().any(|ring| ring.is_primary(node, key, self.n))
    }

    /// Like [`Membership::keeps`], without the rings that are not in effect yet.
    pub(crate) fn is_read_owner(&self, node: NodeId, key: &Key) -> bool {
        let in_effect = self.rings().count() - self.upcoming.len() - self.overtaking.len();
        let mut rings = self.rings().take(in_effect);
        rings.any(|ring| ring.is_primary(node, key, self.n))
    }

    /// Whether a node owns a key after the agreed change.
    pub(crate) fn is_next_owner(&self, node: NodeId, key: &Key) -> bool {
        self.agreed().is_some_and(|it| it.next.is_primary(node, key, self.n))
    }

    /// Whether a node loses a key by the agreed change.
    pub fn loses(&self, node: NodeId, key: &Key) -> bool {
        let by = |ring: &Ring| ring.is_primary(node, key, self.n);
        self.agreed().is_some_and(|pending| by(&self.ring) && !by(&pending.next))
    }

    /// The nodes to which an old owner copies a key by the agreed change.
    pub fn new_owners(&self, source: NodeId, key: &Key) -> Vec<NodeId> {
        let Some(pending) = self.agreed() else { return Vec::new() };
        let at = self.ring.position(key);
        let all = moves_at(&self.ring, &pending.next, &pending.removed, self.n, at);
        all.into_iter().filter(|(from, _)| *from == source).map(|(_, to)| to).collect()
    }
}
