//! Released items that this project no longer uses. Each is exported at its old path.
#![allow(deprecated, reason = "these items use each other")]

use alloc::vec::Vec;

use dynamo_core::collections::Map;
use dynamo_core::merkle::Tree;
use dynamo_core::{Hash, Key, NodeId, Partition, RequestId};

use crate::history::Run;
use crate::time::Moment;
use crate::trace::tally::Tallies;
use crate::trace::{Access, Ended, EventId, Started, Trace, TraceEvent};
use crate::view::{DiffBelow, TreeDiff, View};

/// The tree of one range at one node.
#[derive(Clone, Debug, PartialEq, Eq)]
#[deprecated = "use `View::trees_of`"]
pub struct TreeView {
    /// The range.
    pub partition: Partition,
    /// Its root.
    pub root: Hash,
    /// Keys in it.
    pub keys: usize,
    /// The other replicas of the range, and whether their roots are equal.
    pub peers: Vec<(NodeId, bool)>,
}

impl View {
    /// The trees of the ranges that a node replicates and in which it holds something.
    #[deprecated = "use `View::trees_of`"]
    pub fn trees(&self, node: NodeId) -> Vec<TreeView> {
        let n = self.founding.n();
        let mut others: Map<NodeId, Map<Partition, Tree>> = Map::new();
        let mut trees = Vec::new();
        for (partition, tree) in self.trees_of(node) {
            let list = self.ring.preference_of(partition, n);
            if !list.primaries().contains(&node) {
                continue;
            }
            let mut peers = Vec::new();
            for peer in list.primaries().iter().filter(|peer| **peer != node) {
                let theirs = others.entry(*peer).or_insert_with(|| self.trees_of(*peer));
                let root = theirs.get(&partition).map_or_else(Hash::default, Tree::root);
                peers.push((*peer, root == tree.root()));
            }
            trees.push(TreeView { partition, root: tree.root(), keys: tree.len(), peers });
        }
        trees
    }
}

impl TreeDiff {
    /// Whether both trees are the same here.
    #[deprecated = "compare `below` with `DiffBelow::Equal`"]
    pub fn is_equal(&self) -> bool {
        self.below == DiffBelow::Equal
    }
}

impl Run {
    /// The moment of the next counting event, if it has been played.
    #[deprecated = "use `Trace::count_until` and `Trace::get`"]
    pub fn next_moment(&self, moment: Moment) -> Option<Moment> {
        let after = self.trace().count_until(moment);
        self.trace().get(EventId(after as u32)).map(|record| record.moment)
    }
}

impl Tallies {
    /// Reads the records that a trace has had since. Stale reads are judged by client contexts
    /// alone, so an overwrite under last write wins counts as a miss.
    #[deprecated = "it overcounts stale reads under last write wins; check reads with `dynamo_check::findings`"]
    pub fn read_on(&mut self, trace: &Trace) {
        let mut stale = Vec::new();
        trace.show(self.read, trace.len(), |id, record| match &record.event {
            TraceEvent::OperationStarted(started) => self.contexts.begin(started),
            TraceEvent::OperationEnded { request, ended: Ended::Stored } => {
                self.contexts.acknowledge(*request);
            }
            TraceEvent::OperationEnded { request, ended: Ended::Found { siblings } } => {
                let found: Vec<RequestId> = siblings.iter().map(|it| it.request).collect();
                stale.extend(self.contexts.is_stale(*request, &found).then_some(id));
            }
            _ => {}
        });
        self.read_on_with(trace, stale.into_iter());
    }
}

/// What [`Tallies::read_on`] remembers to find stale reads.
#[derive(Clone, Debug, Default)]
pub(crate) struct Contexts {
    /// Every operation, in the order in which they began.
    begun: Vec<Begun>,
    /// The index of each operation there.
    places: Map<RequestId, usize>,
    /// By key: the acknowledged puts that no acknowledged put replaced.
    newest: Map<Key, Vec<RequestId>>,
}

/// An operation as its client began it.
#[derive(Clone, Debug)]
struct Begun {
    key: Key,
    /// What a write replaces, or what a read must not miss.
    before: Vec<RequestId>,
    is_deletion: bool,
}

impl Contexts {
    fn begin(&mut self, started: &Started) {
        let (before, is_deletion) = match &started.access {
            Access::Put { value, replaces, .. } => (replaces.clone(), value.is_none()),
            Access::Get { .. } => {
                (self.newest.get(&started.key).cloned().unwrap_or_default(), false)
            }
        };
        self.places.insert(started.request, self.begun.len());
        self.begun.push(Begun { key: started.key.clone(), before, is_deletion });
    }

    fn is_stale(&self, request: RequestId, found: &[RequestId]) -> bool {
        let is_missed = |put: &RequestId| {
            // The tombstone may have been erased everywhere.
            let is_gone = found.is_empty() && self.of(*put).is_some_and(|(_, it)| it.is_deletion);
            !is_gone && !self.covers(found, *put)
        };
        self.of(request).is_some_and(|(_, read)| read.before.iter().any(is_missed))
    }

    /// An operation and its index.
    fn of(&self, request: RequestId) -> Option<(usize, &Begun)> {
        let place = *self.places.get(&request)?;
        Some((place, self.begun.get(place)?))
    }

    /// Later reads must find this put; they need not find what it replaced.
    fn acknowledge(&mut self, request: RequestId) {
        let Some(key) = self.of(request).map(|(_, put)| put.key.clone()) else { return };
        let mut newest = self.newest.get(&key).cloned().unwrap_or_default();
        if !self.covers(&newest, request) {
            newest.retain(|put| !self.covers(&[request], *put));
            newest.push(request);
        }
        self.newest.insert(key, newest);
    }

    /// Whether a put is among these or replaced by them.
    fn covers(&self, these: &[RequestId], put: RequestId) -> bool {
        let Some((begun, _)) = self.of(put) else { return false };
        let mut left = these.to_vec();
        let mut seen = Vec::new();
        while let Some(next) = left.pop() {
            if next == put {
                return true;
            }
            // No client can have seen a put that began later.
            if let Some((place, it)) = self.of(next)
                && place > begun
                && !seen.contains(&next)
            {
                seen.push(next);
                left.extend(it.before.iter().copied());
            }
        }
        false
    }
}
