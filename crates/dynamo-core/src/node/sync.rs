//! Anti-entropy: two replicas compare their Merkle trees and repair the keys that differ (paper
//! 4.7).
//!
//! ```text
//! n1  ?      timer          every `exchange_every`, with one peer after the other
//! n1 -> n2   compare        the roots of all ranges that both replicate
//! n2 -> n1   hashes         the hashes below each root that differs
//! n1 -> n2   compare        the next level, and so on
//! n2 -> n1   hashes         down to the keys
//! n1  ?      disk: read     a key that differs
//! n1 -> n2   mend           n2 merges n1's versions
//! n2 -> n1   write          and returns its own, if it has more
//! ```
//!
//! The node that asks does the comparison and keeps its state. The peer only answers from its own
//! trees. Both sides merge, so concurrent writes do no harm. Only trees for the same ring and N are
//! compared (P26, P47), and a node never gets a key that it does not own (P29).

mod manual;
mod repair;
mod trees;

use alloc::vec::Vec;

use trees::Trees;

use crate::fact::ExchangeEnd;
use crate::message::{Compare, Found, Hashes, Places};

use crate::collections::{Map, Set};
use crate::effect::{Effects, Fact, Timer};
use crate::id::{Endpoint, Key, NodeId, Task, TaskKind};
use crate::merkle::{Below, Path, Tree};
use crate::message::Message;
use crate::node::Node;
use crate::node::admission::Work;
use crate::ring::Partition;
use crate::storage::EngineKind;
use crate::time::Duration;
use crate::wire::{self, Hash};

/// The number of tree nodes in one question.
const NODES_AT_ONCE: usize = 16;
/// The number of keys that are repaired at one time, so that disks and links have time for clients
/// (P48).
pub const REPAIRS_AT_ONCE: usize = 16;
/// If a peer is silent for this long, in whole periods, the exchange ends.
pub const PEER_TIMEOUT: Duration = Duration::seconds(2);

/// A node's trees and its current exchange.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sync {
    trees: Trees,
    /// The peer of the last exchange.
    last: Option<NodeId>,
    /// The number of exchanges since the trees were built.
    exchanges: usize,
    /// Numbers questions and repairs. It is never reset, so each has its own name.
    firing: u32,
    running: Option<Exchange>,
    manual: Option<manual::Manual>,
    /// Whether an exchange begins as soon as the trees are built.
    is_due: bool,
    /// Questions of peers that wait for the trees.
    waiting: Map<NodeId, Compare>,
}

/// An exchange that this node has begun.
#[derive(Clone, Debug)]
struct Exchange {
    peer: NodeId,
    /// The number of the question that is not answered yet.
    open: Option<u32>,
    /// Tree nodes below which something differs.
    to_ask: Vec<(Partition, Path)>,
    /// Keys that differ and wait for their repair.
    to_repair: Vec<Key>,
    /// Keys that are being repaired.
    repairing: Set<Key>,
    /// The number of periods since the peer answered, at least one at the beginning.
    periods: u64,
    totals: Totals,
}

/// The totals of an exchange.
#[derive(Clone, Copy, Debug, Default)]
struct Totals {
    keys: u32,
    hashes: u32,
    bytes: u32,
}

impl Totals {
    fn add(&mut self, message: &Message) {
        self.bytes += wire::bytes(message).len() as u32;
        self.hashes += match message {
            Message::Compare(Compare { at: Places::Roots(roots), .. }) => roots.len() as u32,
            Message::Hashes(Hashes { found: Found::Below(below), .. }) => {
                below.iter().map(|(_, _, below)| below.len() as u32).sum()
            }
            _ => 0,
        };
    }
}

// The node that begins.
impl Node {
    /// Sets the timer of the first exchange, at a random moment of the period.
    pub(super) fn schedule_exchange(&self, chance: u64, effects: &mut Effects) {
        if let Some(period) = self.config.exchange_every {
            let after = 1 + chance % period.as_micros().max(1);
            effects.arm(Timer::Exchange, Duration::micros(after));
        }
    }

    /// Begins the next exchange, unless one is still under way.
    pub(super) fn exchange(&mut self, effects: &mut Effects) {
        let Some(period) = self.config.exchange_every else { return };
        // Without a slice (6.5) it tries again in the next second.
        let second = Duration::seconds(1);
        if !self.take_slice(Work::Exchange, effects) {
            return effects.arm(Timer::Exchange, second.min(period));
        }
        effects.arm(Timer::Exchange, period);
        if self.sync.manual.is_some() {
            return;
        }
        if let Some(running) = &mut self.sync.running {
            let whole_periods = running.periods;
            running.periods += 1;
            if whole_periods.saturating_mul(period.as_micros()) < PEER_TIMEOUT.as_micros() {
                return;
            }
            self.end_exchange(ExchangeEnd::Silent, effects);
        }
        self.sync.is_due = true;
        let has_walked =
            self.sync.exchanges > 0 && self.sync.exchanges >= self.sync.trees.peers().len();
        if self.config.engine == EngineKind::Log && has_walked {
            self.sync.trees.expire();
        }
        if self.trees_are_ready(effects) {
            self.begin_exchange(effects);
        }
    }

    /// Begins with the next peer, in the order of names, that replicates a range in which this node
    /// has keys. A node without keys does not ask. Suspicions play no part, so every two nodes meet
    /// within as many exchanges as there are peers.
    pub(super) fn begin_exchange(&mut self, effects: &mut Effects) {
        if !core::mem::take(&mut self.sync.is_due) {
            return;
        }
        let peer = match self.sync.manual {
            Some(_) => self.next_manual_peer(effects),
            None => self.next_peer(),
        };
        let Some(peer) = peer else { return };
        self.sync.last = Some(peer);
        self.sync.exchanges += 1;
        let roots = self.sync.trees.roots_shared_with(peer);
        effects.note(Fact::AntiEntropyStarted { with: peer, ranges: roots.len() as u32 });
        self.sync.running = Some(Exchange {
            peer,
            open: None,
            to_ask: Vec::new(),
            to_repair: Vec::new(),
            repairing: Set::new(),
            periods: 1,
            totals: Totals::default(),
        });
        self.ask(Places::Roots(roots), effects);
    }

    fn next_peer(&self) -> Option<NodeId> {
        let after = self.sync.last.unwrap_or(self.id());
        let peers = self.sync.trees.peers();
        let mut others = peers.iter().copied().filter(|peer| *peer != self.id());
        let first = others.next()?;
        Some(if first > after { first } else { others.find(|it| *it > after).unwrap_or(first) })
    }

    fn ask(&mut self, at: Places, effects: &mut Effects) {
        let scope = self.sync.trees.scope();
        let boot = self.boot;
        let firing = self.next_firing();
        let Some(running) = &mut self.sync.running else { return };
        running.open = Some(firing);
        let task = Task { boot, kind: TaskKind::Exchange(running.peer), firing };
        let message = Message::Compare(Compare { task, scope, at });
        running.totals.add(&message);
        effects.send(running.peer, message);
    }

    fn next_firing(&mut self) -> u32 {
        self.sync.firing += 1;
        self.sync.firing
    }

    /// Compares the peer's hashes with this node's trees. Differences are looked into, or are keys
    /// to repair.
    pub(super) fn on_hashes(&mut self, from: Endpoint, hashes: Hashes, effects: &mut Effects) {
        let Some(running) = &mut self.sync.running else { return };
        let is_answer = Endpoint::Node(running.peer) == from
            && hashes.task.boot == self.boot
            && running.open == Some(hashes.task.firing);
        if !is_answer {
            return;
        }
        running.open = None;
        running.periods = 0;
        let message = Message::Hashes(hashes);
        running.totals.add(&message);
        let peer = running.peer;
        let Message::Hashes(Hashes { found: Found::Below(found), .. }) = message else {
            return self.end_exchange(ExchangeEnd::OtherScope, effects);
        };
        if !self.trees_are_ready(effects) {
            return self.end_exchange(ExchangeEnd::OtherScope, effects);
        }
        for (partition, path, below) in found {
            if !self.shares(partition, peer) {
                continue;
            }
            let difference = match self.sync.trees.of(partition) {
                Some(tree) => tree.difference(path, &below),
                None => {
                    Tree::for_partition(&self.membership.ring, partition).difference(path, &below)
                }
            };
            let Some(running) = &mut self.sync.running else { return };
            running.to_ask.extend(difference.paths.into_iter().map(|path| (partition, path)));
            running.totals.keys += difference.keys.len() as u32;
            running.to_repair.extend(difference.keys);
        }
        self.continue_exchange(effects);
    }

    /// Repairs the keys that are known to differ before it asks for more, so the list stays short.
    /// An exchange ends if the ring changes.
    fn continue_exchange(&mut self, effects: &mut Effects) {
        if !self.trees_are_ready(effects) {
            return self.end_exchange(ExchangeEnd::OtherScope, effects);
        }
        self.start_repairs(effects);
        let Some(running) = &mut self.sync.running else { return };
        if running.open.is_some() || !running.to_repair.is_empty() {
            return;
        }
        if !running.to_ask.is_empty() {
            let rest = running.to_ask.len().saturating_sub(NODES_AT_ONCE);
            let places = running.to_ask.split_off(rest);
            self.ask(Places::Inner(places), effects);
        } else if running.repairing.is_empty() {
            self.end_exchange(ExchangeEnd::Agreed, effects);
        }
    }

    fn end_exchange(&mut self, end: ExchangeEnd, effects: &mut Effects) {
        let Some(Exchange { peer, totals, .. }) = self.sync.running.take() else { return };
        let Totals { keys, hashes, bytes } = totals;
        effects.note(Fact::AntiEntropyEnded { with: peer, end, keys, hashes, bytes });
        self.manual_exchange_ended(peer, end, keys, effects);
    }
}

// The peer.
impl Node {
    /// Answers as soon as the trees are built.
    pub(super) fn on_compare(&mut self, from: Endpoint, compare: Compare, effects: &mut Effects) {
        let Endpoint::Node(from) = from else { return };
        if self.trees_are_ready(effects) {
            self.answer_compare(from, compare, effects);
        } else {
            self.sync.waiting.insert(from, compare);
        }
    }

    pub(super) fn answer_waiting(&mut self, effects: &mut Effects) {
        for (from, compare) in core::mem::take(&mut self.sync.waiting) {
            self.answer_compare(from, compare, effects);
        }
    }

    fn answer_compare(&mut self, from: NodeId, compare: Compare, effects: &mut Effects) {
        let Compare { task, scope, at } = compare;
        let found = if scope == self.sync.trees.scope() {
            Found::Below(match at {
                Places::Roots(roots) => self.differing_roots(from, &roots),
                Places::Inner(places) => {
                    places.into_iter().filter_map(|(at, path)| self.below(from, at, path)).collect()
                }
            })
        } else {
            Found::OtherScope(self.sync.trees.scope())
        };
        effects.send(from, Message::Hashes(Hashes { task, found }));
    }

    fn differing_roots(
        &self,
        from: NodeId,
        theirs: &[(Partition, Hash)],
    ) -> Vec<(Partition, Path, Below)> {
        let mine = self.sync.trees.roots_shared_with(from);
        let of = |roots: &[(Partition, Hash)], partition: Partition| {
            roots.iter().find(|(it, _)| *it == partition).map(|(_, root)| *root)
        };
        let all: Set<Partition> = mine.iter().chain(theirs).map(|(it, _)| *it).collect();
        all.into_iter()
            .filter(|it| of(&mine, *it) != of(theirs, *it))
            .filter_map(|it| self.below(from, it, Path::ROOT))
            .collect()
    }

    /// What is below a node of a tree, if both nodes replicate its range.
    fn below(
        &self,
        peer: NodeId,
        partition: Partition,
        path: Path,
    ) -> Option<(Partition, Path, Below)> {
        let nothing = || Below::Keys(Vec::new());
        let below = self.sync.trees.of(partition).map_or_else(nothing, |tree| tree.below(path));
        self.shares(partition, peer).then_some((partition, path, below))
    }
}
