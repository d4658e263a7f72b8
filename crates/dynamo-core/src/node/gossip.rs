//! Gossip: every node reconciles its membership history with a random peer, and now and then with a
//! seed (paper 4.8.1, 4.8.2).
//!
//! ```text
//! n1  !      join n6             an administrator orders a change
//! n1  ?      disk: keep          n1 stores the history before it uses or sends it
//! n1 -> n4   gossip              the hash of n1's history; every `gossip_every`, sooner after a change
//! n4 -> n1   history             n4's history differs
//! n1 -> n4   history             n4 lacked something
//! ```
//!
//! A node gossips only after it has heard of a first change, since there is nothing to tell before.
//! A node that is not a member yet knows only the seeds.

use alloc::boxed::Box;
use alloc::vec::Vec;

use crate::message::{Digest, News};

use crate::collections::Map;
use crate::effect::{Effects, Fact, Timer};
use crate::id::{Endpoint, NodeId, Task, TaskKind};
use crate::membership::{Change, History, Membership, Stage};
use crate::message::Message;
use crate::node::Node;
use crate::node::disk::Continuation;
use crate::shared::Shared;
use crate::storage::Operation;
use crate::time::Duration;
use crate::wire::Hash;

/// After this many rounds without a seed, the next round is with a seed.
const ROUNDS_WITHOUT_SEED: u32 = 4;
/// After a change, rounds are this many times as frequent.
const SPEED_UP: u64 = 10;

/// The state of gossip at a node.
#[derive(Clone, Debug, Default)]
pub(crate) struct Gossip {
    /// The membership that takes effect as soon as its history is stored.
    next: Option<Membership>,
    is_storing: bool,
    rounds: u32,
    rounds_since_seed: u32,
    /// The number of frequent rounds that are left after a change.
    quick_rounds: u32,
    /// The peer of the next round, if an administrator has named it.
    named_peer: Option<NodeId>,
    /// The peers that get this node's history once it is stored, with the hashes of theirs.
    waiting: Map<NodeId, (Task, Hash)>,
}

impl Node {
    /// Loads the history that the last process stored.
    pub(super) fn load_history(&mut self, kept: Option<Shared<History>>, effects: &mut Effects) {
        let Some(kept) = kept.filter(|kept| !kept.is_blank()) else { return };
        self.membership = self.membership.with_work((*kept).clone(), &mut effects.work);
        self.schedule_gossip(effects);
        self.ring_changed(effects);
    }

    /// The membership with every change that this node has accepted, even if it is not stored yet.
    pub fn latest_membership(&self) -> &Membership {
        self.gossip.next.as_ref().unwrap_or(&self.membership)
    }

    /// Sets the timer of the next round at a random moment of the period, if there is a history to
    /// gossip about.
    pub(super) fn schedule_gossip(&mut self, effects: &mut Effects) {
        if !self.membership.history.is_blank() {
            let period = self.config.gossip_every.as_micros().max(1);
            effects.arm(Timer::Gossip, Duration::micros(1 + self.boot.nonce % period));
        }
    }

    /// An administrator orders a membership change.
    pub(super) fn order_change(&mut self, change: Change, effects: &mut Effects) {
        let me = self.id();
        let latest = self.latest_membership();
        match latest.judge(&change) {
            Err(why) => effects.note(Fact::ChangeRefused { change, why }),
            Ok(()) => {
                let mut history = (*latest.history).clone();
                history.announce(self.now, me, change);
                self.store_history(history, effects);
            }
        }
    }

    /// The newest history, even if it is not stored yet.
    pub(super) fn latest_history(&self) -> History {
        (*self.latest_membership().history).clone()
    }

    /// Stores a history that is newer. The node uses and sends it only after that, so a crash never
    /// takes back what other nodes have heard.
    pub(super) fn store_history(&mut self, history: History, effects: &mut Effects) {
        let latest = self.latest_membership();
        let next = latest.seen_by(self.id(), history, &mut effects.work);
        if next.history != latest.history {
            self.gossip.next = Some(next);
            if !self.gossip.is_storing {
                self.write_history(effects);
            }
        }
    }

    fn write_history(&mut self, effects: &mut Effects) {
        let Some(next) = self.gossip.next.clone() else { return };
        self.gossip.is_storing = true;
        let history = next.history.clone();
        let then = Continuation::HistoryStored(Box::new(next));
        self.ask_disk(Operation::Keep { history }, then, effects);
    }

    /// The history is stored, so it takes effect.
    pub(super) fn history_stored(&mut self, stored: Membership, effects: &mut Effects) {
        self.gossip.is_storing = false;
        let before = core::mem::replace(&mut self.membership, stored);
        if self.gossip.next.as_ref().is_some_and(|it| it.history != self.membership.history) {
            self.write_history(effects);
        } else {
            self.gossip.next = None;
        }
        self.note_changes(&before, effects);
        if self.is_fenced() && !before.history.is_fenced(self.id()) {
            self.begin_discarding(effects);
        }
        // This many rounds reach nearly all nodes, if each node that hears of the change does the
        // same.
        let rounds = 2 + self.membership.ring.members().len().ilog2();
        if core::mem::replace(&mut self.gossip.quick_rounds, rounds) == 0 {
            effects.arm(Timer::Gossip, self.quick_period());
        }
        if !before.has_rings_of(&self.membership) || !moves_same_data(&before, &self.membership) {
            self.ring_changed(effects);
        }
        for (peer, (task, known)) in core::mem::take(&mut self.gossip.waiting) {
            if self.membership.history.hash() != known {
                self.send_history(peer, task, effects);
            }
        }
    }

    fn note_changes(&self, before: &Membership, effects: &mut Effects) {
        for (stamp, entry) in self.membership.history.iter() {
            let stage = before.history.get(stamp).map(|entry| &entry.stage);
            let change = || entry.change.clone();
            if stage.is_none() {
                effects.note(Fact::ChangeHeard { change: change() });
            }
            match (stage, &entry.stage) {
                (None | Some(Stage::Announced(_)), Stage::Agreed(_)) => {
                    effects.note(Fact::ChangeAgreed { change: change() });
                }
                (None | Some(Stage::Announced(_) | Stage::Agreed(_)), Stage::InEffect) => {
                    let epoch = self.membership.ring.epoch();
                    effects.note(match self.membership.rejection(stamp) {
                        Some(why) => Fact::ChangeRefused { change: change(), why },
                        None => Fact::ChangeInEffect { change: change(), epoch },
                    });
                }
                _ => {}
            }
        }
    }

    /// Begins a round of gossip.
    pub(super) fn gossip(&mut self, chance: u64, effects: &mut Effects) {
        self.gossip.quick_rounds = self.gossip.quick_rounds.saturating_sub(1);
        let every = if self.gossip.quick_rounds > 0 {
            self.quick_period()
        } else {
            self.config.gossip_every
        };
        effects.arm(Timer::Gossip, every);
        if let Some(peer) = self.choose_peer(chance) {
            self.send_digest(peer, effects);
        }
    }

    fn quick_period(&self) -> Duration {
        Duration::micros(1 + self.config.gossip_every.as_micros() / SPEED_UP)
    }

    /// An administrator names the peer of the next round.
    pub(super) fn gossip_with(&mut self, peer: NodeId) {
        self.gossip.named_peer = Some(peer);
    }

    /// The peer that an administrator has named, or a random one. After some rounds without a seed
    /// it is a seed.
    fn choose_peer(&mut self, chance: u64) -> Option<NodeId> {
        let me = self.id();
        let others = |all: &mut dyn Iterator<Item = NodeId>| -> Vec<NodeId> {
            all.filter(|node| *node != me).collect()
        };
        let seeds = others(&mut self.config.seeds.iter().copied());
        let is_known = self.membership.ring.member(me).is_some() || self.membership.has_left(me);
        let known = if is_known {
            others(&mut self.membership.audience().into_iter())
        } else {
            seeds.clone()
        };
        let pick = |from: &[NodeId], chance: u64| {
            let index = chance.checked_rem(from.len() as u64)?;
            from.get(index as usize).copied()
        };
        let mut peer = pick(&known, chance);
        if self.gossip.rounds_since_seed >= ROUNDS_WITHOUT_SEED {
            peer = pick(&seeds, chance >> 32).or(peer);
        }
        let peer = self.gossip.named_peer.take().or(peer);
        let is_seed = peer.is_some_and(|peer| seeds.contains(&peer));
        self.gossip.rounds_since_seed = if is_seed { 0 } else { self.gossip.rounds_since_seed + 1 };
        peer
    }

    pub(super) fn send_digest(&mut self, peer: NodeId, effects: &mut Effects) {
        self.send_hash(peer, self.membership.history.hash(), effects);
    }

    pub(super) fn send_hash(&mut self, peer: NodeId, history: Hash, effects: &mut Effects) {
        self.gossip.rounds += 1;
        let kind = TaskKind::Gossip(peer);
        let task = Task { boot: self.boot, kind, firing: self.gossip.rounds };
        effects.send(peer, Message::Gossip(Digest { task, history }));
    }

    /// A node that sends requests but is not a member, as far as is known here, gets a chance to
    /// learn the current history (P33).
    pub(super) fn inform_non_member(&mut self, from: NodeId, effects: &mut Effects) {
        let is_known = self.membership.history.is_empty()
            || self.membership.ring.member(from).is_some()
            || self.membership.participants().contains(&from);
        if !is_known {
            self.send_digest(from, effects);
        }
    }

    fn send_history(&mut self, to: NodeId, task: Task, effects: &mut Effects) {
        let history = self.membership.history.clone();
        effects.send(to, Message::History(News { task, history }));
    }

    pub(super) fn on_gossip(&mut self, from: Endpoint, digest: Digest, effects: &mut Effects) {
        let Endpoint::Node(from) = from else { return };
        if digest.history != self.membership.history.hash() {
            self.send_history(from, digest.task, effects);
        }
    }

    /// Merges a peer's history, and sends back this node's own if it has more.
    pub(super) fn on_history(&mut self, from: Endpoint, news: News, effects: &mut Effects) {
        let Endpoint::Node(from) = from else { return };
        let mut history = self.latest_history();
        history.merge(&news.history);
        self.store_history(history, effects);
        if news.task.boot == self.boot {
            let known = news.history.hash();
            if self.gossip.is_storing {
                self.gossip.waiting.insert(from, (news.task, known));
            } else if self.membership.history.hash() != known {
                self.send_history(from, news.task, effects);
            }
        }
    }
}

/// Whether the same data moves for both memberships.
fn moves_same_data(before: &Membership, now: &Membership) -> bool {
    let work = |it: &Membership| it.agreed().map(|it| (it.stamp, it.removals, it.moves.clone()));
    work(before) == work(now)
}
