//! Tombstones: when a deleted key may be erased. The paper has no deletes.
//!
//! A deletion is a put of a tombstone, see [`super::put`]. A tombstone may be erased only when no
//! replica, hint or message has a version that it deletes; otherwise the version would come back
//! (INV-D2). The first primary of the key finds that out.
//!
//! ```text
//! n1  !      a tombstone    n1 is the key's first primary and reads or writes a tombstone
//! n1 -> n2   reap-query     every `tombstone_life`, to every member: may it be erased?
//! n2  ?      disk: examine  yes, if a primary has only this tombstone, and any other node nothing
//! n2 -> n1   reap-vote      yes
//! n1 -> n3   reap           all have agreed in two successive rounds, so the primaries erase it
//! n3  ?      disk: remove   unless the key has got another write meanwhile
//! ```
//!
//! A primary agrees only if it also holds no hint for the key, and no member agrees while it knows
//! of an unfinished membership change. A later write of the key has a new actor, so no leftover
//! tombstone supersedes it.
//!
//! One round is not enough, since a message may pass nodes that have just agreed. After
//! `tombstone_life` all earlier messages and requests are gone. A member that is down cannot agree,
//! so tombstones outlive every outage; for nodes outside the ring see `fence.rs`. If a `reap` is
//! lost, that tombstone stays and is asked about again when the node next reads it.
//!
//! With `gc_grace` there are no votes: the first primary at which the tombstone reaches that age
//! orders its erasure. A node that missed the delete then brings the value back.

use alloc::vec::Vec;

use crate::message::{Reap, ReapVote};

use crate::collections::{Map, Set};
use crate::effect::{Effects, Fact, Timer};
use crate::id::{Endpoint, Key, NodeId, Task, TaskKind};
use crate::message::Message;
use crate::node::Node;
use crate::node::admission::Work;
use crate::node::disk::Continuation;
use crate::storage::{Operation, Outcome, Removal, Slot, Store};
use crate::time::{Duration, LocalTime};
use crate::versions::Versions;
use crate::wire::Hash;

/// A node outside the ring that blocks this many successive rounds is fenced.
const ROUNDS_BEFORE_FENCE: u8 = 2;

/// The tombstones that this node collects.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reaping {
    rounds: u32,
    tombstones: Map<Key, Tombstone>,
    /// See [`Node::discover`].
    started: Vec<NodeId>,
}

impl Reaping {
    /// Whether the timer of the next round is set.
    pub(super) fn is_waiting(&self) -> bool {
        !self.tombstones.is_empty()
    }
}

#[derive(Clone, Debug)]
struct Tombstone {
    content: Hash,
    /// When this process first saw it.
    since: LocalTime,
    /// The number of successive rounds in which all agreed.
    agreed: u8,
    /// The nodes that have not agreed in this round; none before the first.
    open: Option<Set<NodeId>>,
    /// The nodes that have objected in this round.
    objectors: Set<NodeId>,
    /// The number of successive rounds in which only the votes of former members were missing.
    blocked: u8,
}

// The first primary.
impl Node {
    /// Sets the nodes that were ever started, as service discovery records them. Call it before
    /// [`Timer::Reap`] fires.
    ///
    /// A joining node stores replicas as soon as its join is announced, and the members that know of
    /// that may be removed or wiped. The history alone therefore cannot tell who must vote.
    pub fn discover(&mut self, started: Vec<NodeId>) {
        self.reaping.started = started;
    }

    /// Keeps track of a key's tombstone, if the key has one now and this node is its first primary.
    pub(super) fn note_tombstone(&mut self, key: &Key, versions: &Versions, effects: &mut Effects) {
        let tombstone = versions.is_deleted().then(|| versions.fingerprint());
        self.set_tombstone(key, tombstone, effects);
    }

    pub(super) fn set_tombstone(
        &mut self,
        key: &Key,
        tombstone: Option<Hash>,
        effects: &mut Effects,
    ) {
        let Some(content) = tombstone else {
            self.reaping.tombstones.remove(key);
            return;
        };
        let place = self.preference(key).primaries().iter().position(|node| *node == self.id());
        let collects = place.is_some_and(|place| place == 0 || self.config.gc_grace.is_some());
        let known = self.reaping.tombstones.get(key).is_some_and(|it| it.content == content);
        if !collects || known {
            return;
        }
        if self.reaping.tombstones.is_empty() {
            effects.arm(Timer::Reap, self.config.gc_grace.unwrap_or(self.config.tombstone_life));
        }
        let tombstone = Tombstone {
            content,
            since: self.now,
            agreed: 0,
            open: None,
            objectors: Set::new(),
            blocked: 0,
        };
        self.reaping.tombstones.insert(key.clone(), tombstone);
    }

    /// Ends the last round and begins the next.
    pub(super) fn reap(&mut self, effects: &mut Effects) {
        self.reaping.rounds += 1;
        if let Some(grace) = self.config.gc_grace {
            return self.collect_expired(grace, effects);
        }
        let keys: Vec<Key> = self.reaping.tombstones.keys().cloned().collect();
        for key in keys {
            self.count_votes(&key, effects);
            let Some(tombstone) = self.reaping.tombstones.get(&key) else { continue };
            if tombstone.agreed == 2 {
                let content = tombstone.content;
                self.reaping.tombstones.remove(&key);
                self.order_erasure(key, content, effects);
            } else if self.take_slice(Work::Reaping, effects) {
                self.ask_members(key, effects);
            }
        }
        if !self.reaping.tombstones.is_empty() {
            effects.arm(Timer::Reap, self.config.tombstone_life);
        }
    }

    fn collect_expired(&mut self, grace: Duration, effects: &mut Effects) {
        let mut next = None;
        for (key, tombstone) in core::mem::take(&mut self.reaping.tombstones) {
            let left = (tombstone.since + grace).since(self.now);
            if left == Duration::ZERO {
                self.order_erasure(key, tombstone.content, effects);
            } else {
                next = Some(left.min(next.unwrap_or(left)));
                self.reaping.tombstones.insert(key, tombstone);
            }
        }
        if let Some(next) = next {
            effects.arm(Timer::Reap, next);
        }
    }

    fn count_votes(&mut self, key: &Key, effects: &mut Effects) {
        let Some(tombstone) = self.reaping.tombstones.get_mut(key) else { return };
        let Some(open) = tombstone.open.take() else { return };
        let objectors = core::mem::take(&mut tombstone.objectors);
        let Some(first) = open.iter().next().copied() else {
            tombstone.agreed += 1;
            tombstone.blocked = 0;
            return;
        };
        // A silent node outside the ring can be fenced, so any other is the real obstacle.
        let is_member = |node: &NodeId| self.membership.ring.member(*node).is_some();
        let obstacle = open.iter().copied().find(|it| objectors.contains(it) || is_member(it));
        effects.note(Fact::TombstoneRetained { key: key.clone(), node: obstacle.unwrap_or(first) });
        let is_blocked =
            obstacle.is_none() && objectors.is_empty() && self.membership.pending.is_none();
        tombstone.agreed = 0;
        tombstone.blocked = if is_blocked { tombstone.blocked + 1 } else { 0 };
        if tombstone.blocked == ROUNDS_BEFORE_FENCE {
            tombstone.blocked = 0;
            open.into_iter().for_each(|node| self.fence(node, effects));
        }
    }

    fn reap_task(&self, key: Key) -> Task {
        Task { boot: self.boot, kind: TaskKind::Reap(key), firing: self.reaping.rounds }
    }

    fn ask_members(&mut self, key: Key, effects: &mut Effects) {
        // During a membership change it is not certain who must be asked.
        if self.membership.pending.is_some() {
            return;
        }
        let members = self.membership.voters(&self.reaping.started);
        let task = self.reap_task(key.clone());
        let Some(tombstone) = self.reaping.tombstones.get_mut(&key) else { return };
        let content = tombstone.content;
        tombstone.open = Some(members.clone());
        for node in members {
            let query = Reap { task: task.clone(), tombstone: content };
            if node == self.id() {
                self.on_reap_query(node.into(), query, effects);
            } else {
                effects.send(node, Message::ReapQuery(query));
            }
        }
    }

    pub(super) fn on_reap_vote(&mut self, from: Endpoint, vote: ReapVote) {
        let (Endpoint::Node(node), Some(key)) = (from, vote.task.kind.key()) else { return };
        let is_current = vote.task.boot == self.boot && vote.task.firing == self.reaping.rounds;
        if let Some(tombstone) = self.reaping.tombstones.get_mut(key)
            && let Some(open) = &mut tombstone.open
            && is_current
        {
            if vote.agrees {
                open.remove(&node);
            } else {
                tombstone.objectors.insert(node);
            }
        }
    }

    fn order_erasure(&mut self, key: Key, tombstone: Hash, effects: &mut Effects) {
        let task = self.reap_task(key.clone());
        let list = self.preference(&key);
        for node in list.primaries() {
            let reap = Reap { task: task.clone(), tombstone };
            if *node == self.id() {
                self.on_reap(reap, effects);
            } else {
                effects.send(*node, Message::Reap(reap));
            }
        }
    }
}

// Every member.
impl Node {
    /// The answer must survive a crash, which could bring back what the write buffer has replaced.
    pub(super) fn on_reap_query(&mut self, from: Endpoint, query: Reap, effects: &mut Effects) {
        let Some(key) = query.task.kind.key().cloned() else { return };
        let then = Continuation::Examination { from, query };
        self.ask_disk_durably(Operation::Examine { key }, then, effects);
    }

    pub(super) fn examined(
        &mut self,
        from: Endpoint,
        query: Reap,
        outcome: Outcome,
        effects: &mut Effects,
    ) {
        let Outcome::Examined { own, hinted } = outcome else { return };
        let Some(key) = query.task.kind.key() else { return };
        let is_primary = self.preference(key).primaries().contains(&self.id());
        let has_only_this = match own {
            Some(content) => is_primary && content == query.tombstone,
            None => !is_primary,
        };
        // A join that no member has heard of moves no data, and a member that has heard objects.
        let is_settled = self.membership.pending.is_none() || !self.membership.waits_for(self.id());
        let vote = ReapVote { task: query.task, agrees: has_only_this && is_settled && !hinted };
        if from == Endpoint::Node(self.id()) {
            self.on_reap_vote(from, vote);
        } else {
            effects.send(from, Message::ReapVote(vote));
        }
    }

    pub(super) fn on_reap(&mut self, reap: Reap, effects: &mut Effects) {
        let Some(key) = reap.task.kind.key().cloned() else { return };
        let (slot, expected) = (Slot { store: Store::Main, key: key.clone() }, reap.tombstone);
        let operation = Operation::Remove { slot, expected, for_good: true };
        self.ask_disk(operation, Continuation::Reaping(key), effects);
    }

    pub(super) fn reaped(&mut self, key: Key, outcome: Outcome, effects: &mut Effects) {
        if matches!(outcome, Outcome::Removal(Removal::Removed)) {
            if self.config.gc_grace.is_some() {
                self.reaping.tombstones.remove(&key);
            }
            effects.note(Fact::TombstoneCollected { key });
        }
    }
}
