//! The membership that every node goes by: what its disk has kept.

use dynamo_core::collections::{Map, Set};
use dynamo_core::membership::{Membership, Stage};
use dynamo_core::{History, Key, NodeId, Operation, Outcome, Shared};
use dynamo_sim::trace::{DiskFault, EventId, Record};
use dynamo_sim::{Setup, Time, TraceEvent};

/// The memberships of all nodes.
#[derive(Clone, Debug)]
pub struct Memberships {
    /// What a node goes by that has kept nothing.
    founding: Shared<Membership>,
    kept: Map<NodeId, Shared<Membership>>,
    newest: Shared<Membership>,
    asked: Map<EventId, (NodeId, Shared<History>)>,
    /// Nodes that were wiped and have not stored a history since.
    wiped: Set<NodeId>,
    /// Nodes whose agreed join was in a history that a wipe destroyed, with the last such wipe.
    forgotten: Map<NodeId, EventId>,
    /// When the last open request ends at the latest.
    needed_until: Time,
    /// What nodes went by before an event, for as long as an open request may have used it.
    replaced: Vec<(NodeId, EventId, Time, Shared<Membership>)>,
}

fn rank(membership: &Membership) -> (usize, bool) {
    (membership.age(), membership.pending.is_none())
}

impl Memberships {
    /// For a run with this setup.
    pub fn new(setup: &Setup) -> Self {
        let n = setup.quorum.n();
        let founding = Shared::new(Membership::founding(Shared::new(setup.ring()), n));
        let newest = founding.clone();
        let (kept, asked, wiped, forgotten, needed_until, replaced) = Default::default();
        Memberships { founding, kept, newest, asked, wiped, forgotten, needed_until, replaced }
    }

    /// Takes the next event; returns the node whose membership it changed.
    pub fn see(&mut self, id: EventId, record: &Record) -> Option<NodeId> {
        match &record.event {
            TraceEvent::OperationStarted(started) => {
                self.needed_until = self.needed_until.max(record.moment.time + started.patience);
                None
            }
            TraceEvent::DiskAsked { node, operation: Operation::Keep { history }, .. } => {
                self.asked.insert(id, (*node, history.clone()));
                None
            }
            TraceEvent::DiskCompleted { asked, outcome: Outcome::Kept, .. } => {
                let (node, history) = self.asked.remove(asked)?;
                let now = self.with_history(node, &history);
                self.wiped.remove(&node);
                if rank(&now) >= rank(&self.newest) {
                    self.newest = now.clone();
                }
                self.retire(node, id, record.moment.time);
                self.kept.insert(node, now);
                Some(node)
            }
            TraceEvent::DiskChanged { node, fault: DiskFault::Wiped, .. } => {
                self.wiped.insert(*node);
                self.retire(*node, id, record.moment.time);
                if let Some(lost) = self.kept.remove(node) {
                    let changes = lost.history.iter().map(|(_, it)| it);
                    let agreed = changes.filter(|it| !matches!(it.stage, Stage::Announced(_)));
                    let joiners = agreed.filter_map(|it| Some((it.change.joiner()?, id)));
                    self.forgotten.extend(joiners);
                }
                let newest = self.kept.values().chain([&self.founding]).max_by_key(|it| rank(it));
                let is_lost = self.kept.values().all(|it| it.history != self.newest.history);
                if let Some(newest) = newest.filter(|_| is_lost) {
                    self.newest = newest.clone();
                }
                Some(*node)
            }
            _ => None,
        }
    }

    fn retire(&mut self, node: NodeId, id: EventId, now: Time) {
        self.replaced.push((node, id, self.needed_until, self.shared(node).clone()));
        self.replaced.retain(|(_, _, until, _)| *until >= now);
    }

    /// The membership that a node went by at an event of an open request.
    pub(crate) fn at(&self, node: NodeId, id: EventId) -> &Membership {
        self.replaced.iter().find(|it| it.0 == node && it.1 > id).map_or(self.of(node), |it| &it.3)
    }

    /// The membership that follows from a history. Most nodes share one, so it is worked out once.
    pub(crate) fn with_history(&self, node: NodeId, history: &History) -> Shared<Membership> {
        let known = self.kept.values().find(|known| *known.history == *history);
        known.cloned().unwrap_or_else(|| Shared::new(self.of(node).with(history.clone())))
    }

    /// The membership that a node goes by.
    pub fn of(&self, node: NodeId) -> &Membership {
        self.shared(node)
    }

    pub(crate) fn shared(&self, node: NodeId) -> &Shared<Membership> {
        self.kept.get(&node).unwrap_or(&self.founding)
    }

    pub(crate) fn founding(&self) -> &Shared<Membership> {
        &self.founding
    }

    /// Whether a node was wiped and has not fetched the ring since.
    pub(crate) fn has_lost_ring(&self, node: NodeId) -> bool {
        self.wiped.contains(&node)
    }

    /// The last wipe that destroyed a record of a node's join.
    pub(crate) fn lost_record_of(&self, node: NodeId) -> Option<EventId> {
        self.forgotten.get(&node).copied()
    }

    /// Whether a node is a former member and knows that it is fenced.
    pub(crate) fn knows_its_fence(&self, node: NodeId) -> bool {
        let membership = self.of(node);
        membership.history.is_fenced(node) && membership.ring.member(node).is_none()
    }

    /// The membership in which the most changes are in effect.
    pub fn newest(&self) -> &Membership {
        &self.newest
    }

    /// The nodes whose replicas of a key count for a coordinator: the owners by its ring, and while
    /// members change also those by any other ring that somebody may go by.
    pub fn owners(&self, coordinator: NodeId, key: &Key) -> Set<NodeId> {
        let lists = self.of(coordinator).write_lists(key);
        lists.iter().flat_map(|list| list.primaries()).copied().collect()
    }

    /// The nodes that are owners of a key by their own membership.
    pub(crate) fn owners_by_themselves(&self, key: &Key) -> Set<NodeId> {
        let founders = self.founding.ring.members().iter().map(|member| member.node);
        let mut owners: Set<NodeId> = founders.chain(self.kept.keys().copied()).collect();
        owners.retain(|node| self.owners(*node, key).contains(node));
        owners
    }

    /// Every node that has stored a history, with its membership.
    pub(crate) fn stored(&self) -> impl Iterator<Item = (NodeId, &Membership)> {
        self.kept.iter().map(|(node, membership)| (*node, &**membership))
    }

    /// The nodes that a change has to wait for: members, and nodes that are still joining.
    pub(crate) fn required(&self, down: &Set<NodeId>) -> Set<NodeId> {
        let mut required = self.newest.participants();
        let mut informed = self.up(down);
        // A wiped node learns of joins from any running node, also from one that is still joining.
        if self.wiped.iter().any(|node| informed.contains(node)) {
            informed.extend(self.kept.keys().filter(|node| !down.contains(node)));
        }
        for membership in informed.into_iter().map(|node| self.of(node)) {
            let participants = membership.participants().into_iter();
            required.extend(participants.filter(|node| membership.ring.member(*node).is_none()));
        }
        required
    }

    /// The nodes that are up and take part or were removed.
    pub(crate) fn up(&self, down: &Set<NodeId>) -> Vec<NodeId> {
        self.newest.audience().into_iter().filter(|node| !down.contains(node)).collect()
    }

    /// A node that is up and disagrees with the others, or waits for a change to take effect.
    pub(crate) fn unsettled(&self, down: &Set<NodeId>) -> Option<NodeId> {
        let is_unsettled = |node: &NodeId| {
            let membership = self.of(*node);
            membership.pending.is_some()
                || membership.history != self.newest.history
                || self.has_lost_ring(*node)
        };
        self.up(down).into_iter().find(is_unsettled)
    }
}
