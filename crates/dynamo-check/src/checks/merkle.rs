//! **merkle**: trees say what disks hold, and an exchange repairs what differs and nothing else.
//!
//! Always:
//!
//! - A hash that a node sends is that of a tree built anew from what its disk has told it.
//! - An answer to the roots names the ranges in which the two nodes hold different things.
//! - A key is offered only if it differed when the roots were sent or has changed since. So equal
//!   data costs nothing but roots.
//! - An exchange ends in agreement only after every key that differed was repaired or has changed.
//! - No exchange begins in a run that has never had anti-entropy on or asked for a repair.
//!
//! Judged at every message of an exchange over the first ring. Ranges with a bad sector are left out
//! until the node has noticed it.

use dynamo_core::collections::{Map, Set};
use dynamo_core::fact::ExchangeEnd;
use dynamo_core::id::{Subject, Task, TaskKind};
use dynamo_core::merkle::Tree;
use dynamo_core::message::{Compare, Found, Hashes, Places, Scope};
use dynamo_core::ring::Partition;
use dynamo_core::storage::Removal;
use dynamo_core::wire::Hash;
use dynamo_core::{Endpoint, Fact, Key, Message, NodeId, Operation, Outcome, Ring, Slot, Store};
use dynamo_sim::trace::{DiskFault, EventId};
use dynamo_sim::{Finding, Setup, TraceEvent};

use crate::check::property::{Property, Step};

/// The name in run texts and links.
pub(crate) const NAME: &str = "merkle";

/// What a node holds in one range: for every key the hash of its content.
type Contents = Map<Key, Hash>;

/// What a disk operation made of a key on a node.
type Change = (NodeId, Key, Option<Hash>);

/// The check.
#[derive(Clone, Debug)]
pub(crate) struct Merkle {
    ring: Ring,
    scope: Scope,
    /// Completed by a disk, but its node has not heard of it.
    completed: Map<EventId, Change>,
    held: Map<NodeId, Map<Partition, Contents>>,
    rotten: Set<(NodeId, Key)>,
    /// The last exchange that each node has begun.
    exchanges: Map<NodeId, Exchange>,
    /// Nodes whose last exchange was over another ring.
    elsewhere: Set<NodeId>,
    primaries: Map<Partition, Vec<NodeId>>,
    /// Whether anti-entropy has ever been on.
    was_on: bool,
}

#[derive(Clone, Debug)]
struct Exchange {
    peer: NodeId,
    /// The question for the roots, and the last question.
    roots: Task,
    question: Task,
    /// Keys that differed when the roots were sent.
    differed: Set<Key>,
    /// Keys that have changed on either side since.
    changed: Set<Key>,
}

impl Merkle {
    /// The check for runs with this setup.
    pub(crate) fn new(setup: &Setup) -> Self {
        let ring = setup.ring();
        let replicas = setup.quorum.n();
        let scope = Scope { epoch: ring.epoch(), ring: ring.fingerprint(), replicas };
        Merkle {
            ring,
            scope,
            completed: Map::new(),
            held: Map::new(),
            rotten: Set::new(),
            exchanges: Map::new(),
            elsewhere: Set::new(),
            primaries: Map::new(),
            was_on: setup.config.exchange_every.is_some(),
        }
    }

    fn partition_of(&self, key: &Key) -> Partition {
        self.ring.partition_of(self.ring.position(key))
    }

    /// A node learns from its disk that a key holds something else.
    fn change(&mut self, (node, key, hash): Change) {
        let partition = self.partition_of(&key);
        for (from, exchange) in self.exchanges.iter_mut() {
            if *from == node || exchange.peer == node {
                exchange.changed.insert(key.clone());
            }
        }
        self.rotten.remove(&(node, key.clone()));
        let held = self.held.entry(node).or_default().entry(partition).or_default();
        match hash {
            Some(hash) => held.insert(key, hash),
            None => held.remove(&key),
        };
    }

    fn complete(&mut self, id: EventId, node: NodeId, operation: &Operation, outcome: &Outcome) {
        let (slot, hash) = match (operation, outcome) {
            (_, Outcome::Damaged { slot, .. }) => (slot, None),
            (Operation::Update { slot, .. }, Outcome::Updated { versions, .. })
            | (Operation::Merge { slot, .. }, Outcome::Merged { versions, .. }) => {
                (slot, (!versions.is_empty()).then(|| versions.fingerprint()))
            }
            (Operation::Remove { slot, .. }, Outcome::Removal(Removal::Removed)) => (slot, None),
            _ => return,
        };
        if let Slot { store: Store::Main, key } = slot {
            self.completed.insert(id, (node, key.clone(), hash));
        }
    }

    /// What the disk had completed stays, though the process never heard of it.
    fn crash(&mut self, node: NodeId) {
        for (id, change) in std::mem::take(&mut self.completed) {
            if change.0 == node {
                self.change(change);
            } else {
                self.completed.insert(id, change);
            }
        }
        self.exchanges.remove(&node);
    }

    fn primaries(&mut self, partition: Partition) -> &[NodeId] {
        let (ring, n) = (&self.ring, self.scope.replicas);
        self.primaries
            .entry(partition)
            .or_insert_with(|| ring.preference_of(partition, n).primaries().to_vec())
    }

    /// The ranges that two nodes share and in which one of them holds something.
    fn shared(&mut self, a: NodeId, b: NodeId) -> Vec<Partition> {
        let of = |node: &NodeId| self.held.get(node).into_iter().flatten().map(|(it, _)| *it);
        let all: Set<Partition> = of(&a).chain(of(&b)).collect();
        let is_shared = |partition: &Partition| {
            let primaries = self.primaries(*partition);
            primaries.contains(&a) && primaries.contains(&b)
        };
        all.into_iter().filter(is_shared).collect()
    }

    fn contents(&self, node: NodeId, partition: Partition) -> Contents {
        let held = self.held.get(&node).and_then(|held| held.get(&partition));
        held.cloned().unwrap_or_default()
    }

    /// The tree of a range, built anew.
    fn tree(&self, node: NodeId, partition: Partition) -> Tree {
        let mut tree = Tree::for_partition(&self.ring, partition);
        for (key, hash) in self.contents(node, partition).iter() {
            tree.set(key, Some(*hash));
        }
        tree
    }

    /// Whether the node cannot know what it holds in a range.
    fn is_rotten(&self, node: NodeId, partition: Partition) -> bool {
        let here = |(of, key): &(NodeId, Key)| *of == node && self.partition_of(key) == partition;
        self.rotten.iter().any(here)
    }

    fn judge(&mut self, from: NodeId, to: NodeId, message: &Message, step: &mut Step) {
        if matches!(message, Message::Compare(_))
            && !self.was_on
            && step.known.activity.repairs == 0
        {
            step.violate(Finding {
                node: Some(from),
                ..step.broken("anti-entropy ran although it is off and no repair was requested")
            });
        }
        match message {
            Message::Compare(Compare { scope, at, .. }) if *scope != self.scope => {
                step.skip(matches!(at, Places::Roots(_)).into());
                self.exchanges.remove(&from);
                self.elsewhere.insert(from);
            }
            Message::Compare(Compare { task, at: Places::Roots(roots), .. }) => {
                self.judge_roots(from, to, roots, step);
                self.begin(task, from, to);
            }
            Message::Compare(Compare { task, at: Places::Inner(_), .. }) => {
                let exchange = self.exchanges.get_mut(&from);
                let has_reason = exchange.is_some_and(|it| {
                    it.question = task.clone();
                    it.differed.len() + it.changed.len() > 0
                });
                if !has_reason && !self.elsewhere.contains(&from) {
                    report(from, None, step);
                }
            }
            Message::Hashes(Hashes { task, found: Found::Below(below) }) => {
                if self.exchanges.get(&to).is_none_or(|it| it.question != *task) {
                    return;
                }
                let mut built: Option<(Partition, Tree)> = None;
                for (partition, path, below) in below {
                    let last = built.take().filter(|(of, _)| of == partition);
                    let (_, tree) = built
                        .insert(last.unwrap_or_else(|| (*partition, self.tree(from, *partition))));
                    if tree.below(*path) != *below && !self.is_rotten(from, *partition) {
                        report(from, None, step);
                    }
                }
                if self.exchanges.get(&to).is_some_and(|it| it.roots == *task) {
                    let named = below.iter().map(|(partition, ..)| *partition).collect();
                    self.judge_answer(from, to, &named, step);
                }
            }
            Message::Mend(write) => {
                let Subject::Task(Task { kind: TaskKind::Repair { key, .. }, .. }) = &write.subject
                else {
                    return;
                };
                let exchange = self.exchanges.get(&from).filter(|it| it.peer == to);
                let has_reason = exchange
                    .is_some_and(|it| it.differed.contains(key) || it.changed.contains(key));
                let partition = self.partition_of(key);
                let is_judged = !self.elsewhere.contains(&from)
                    && !self.is_rotten(from, partition)
                    && !self.is_rotten(to, partition);
                if !has_reason && is_judged {
                    report(from, Some(key.clone()), step);
                }
            }
            _ => {}
        }
    }

    /// A node sends the true roots of all ranges in which it holds something.
    fn judge_roots(
        &mut self,
        from: NodeId,
        to: NodeId,
        roots: &[(Partition, Hash)],
        step: &mut Step,
    ) {
        let named: Map<Partition, Hash> = roots.iter().copied().collect();
        let all: Set<Partition> =
            self.shared(from, to).into_iter().chain(named.keys().copied()).collect();
        for partition in all {
            let told = named.get(&partition).copied().unwrap_or_default();
            let is_true = self.tree(from, partition).root() == told;
            if !is_true && !self.is_rotten(from, partition) {
                report(from, None, step);
            }
        }
    }

    fn begin(&mut self, task: &Task, from: NodeId, to: NodeId) {
        let mut differed = Set::new();
        for partition in self.shared(from, to) {
            let (mine, theirs) = (self.contents(from, partition), self.contents(to, partition));
            let all = mine.keys().chain(theirs.keys());
            differed.extend(all.filter(|key| mine.get(key) != theirs.get(key)).cloned());
        }
        self.elsewhere.remove(&from);
        let (roots, question, changed) = (task.clone(), task.clone(), Set::new());
        let exchange = Exchange { peer: to, roots, question, differed, changed };
        self.exchanges.insert(from, exchange);
    }

    /// An answer names the ranges that differ. It may name or leave out what has changed since the
    /// roots were sent.
    fn judge_answer(&mut self, from: NodeId, to: NodeId, named: &Set<Partition>, step: &mut Step) {
        let Some(exchange) = self.exchanges.get(&to).cloned() else { return };
        let ranges = |keys: &Set<Key>| -> Set<Partition> {
            keys.iter().map(|key| self.partition_of(key)).collect()
        };
        let (differed, changed) = (ranges(&exchange.differed), ranges(&exchange.changed));
        for partition in self.shared(from, to) {
            if self.is_rotten(from, partition) || self.is_rotten(to, partition) {
                continue;
            }
            let is_right = named.contains(&partition) == differed.contains(&partition);
            if !is_right && !changed.contains(&partition) {
                report(from, None, step);
            }
        }
    }

    /// A key that a node's exchange has left as it was, although it differed.
    fn overlooked(&self, node: NodeId) -> Option<&Key> {
        let exchange = self.exchanges.get(&node)?;
        exchange.differed.difference(&exchange.changed).find(|key| {
            let partition = self.partition_of(key);
            !self.is_rotten(node, partition) && !self.is_rotten(exchange.peer, partition)
        })
    }
}

fn report(node: NodeId, key: Option<Key>, step: &mut Step) {
    step.violate(Finding { node: Some(node), key, ..step.breach() });
}

impl Property for Merkle {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        self.was_on |= step.known.cluster.setup().config.exchange_every.is_some();
        match &step.record.event {
            TraceEvent::DiskCompleted { node, outcome, .. } if let Some(it) = step.operation() => {
                self.complete(step.id, *node, it, outcome);
            }
            TraceEvent::DiskAnswered { completed, .. } => {
                if let Some(change) = self.completed.remove(completed) {
                    self.change(change);
                }
            }
            // A duplicate of an earlier acknowledgement can end a repair before its merge.
            TraceEvent::Noted { node, fact: Fact::KeyRepaired { key, .. } }
                if let Some(exchange) = self.exchanges.get_mut(node) =>
            {
                exchange.changed.insert(key.clone());
            }
            TraceEvent::Noted {
                node,
                fact: Fact::AntiEntropyEnded { end: ExchangeEnd::Agreed, .. },
            } if let Some(key) = self.overlooked(*node) => {
                let breach =
                    step.broken("anti-entropy ended without finding that this key differs");
                step.violate(Finding { node: Some(*node), key: Some(key.clone()), ..breach });
            }
            TraceEvent::NodeCrashed { node } => self.crash(*node),
            TraceEvent::DiskChanged { node, fault, slots } => {
                for (slot, content) in slots.iter().filter(|(it, _)| it.store == Store::Main) {
                    if *fault == DiskFault::Rotten {
                        self.rotten.insert((*node, slot.key.clone()));
                    } else {
                        let hash = content.as_ref().map(|versions| versions.fingerprint());
                        self.change((*node, slot.key.clone(), hash));
                    }
                }
            }
            TraceEvent::MessageSent { name, message, .. } => {
                if let (Endpoint::Node(from), Endpoint::Node(to)) = (name.from, name.to) {
                    self.judge(from, to, message, step);
                }
            }
            _ => {}
        }
    }
}
