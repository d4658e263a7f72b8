//! Removals and changes of N. They weaken R + W > N only for puts that began before they ended.

use alloc::vec::Vec;

use dynamo_core::collections::Set;
use dynamo_core::{Change, History, Membership, NodeId, Shared, Stage, Stamp};
use dynamo_sim::EventId;

use crate::memberships::Memberships;

#[derive(Clone, Debug)]
struct Removal {
    stamp: Stamp,
    node: NodeId,
    /// The event since which all members use the ring without the node.
    ended: Option<EventId>,
}

/// The removals and changes of N so far.
#[derive(Clone, Debug)]
pub(crate) struct Transitions {
    /// The union of all stored histories.
    all: Shared<Membership>,
    removals: Vec<Removal>,
    /// The largest N that some node may use now.
    n: u8,
    /// Earlier values of that, each with the event that ended it.
    earlier_n: Vec<(EventId, u8)>,
    /// Nodes that were told to leave or were removed.
    retired: Set<NodeId>,
    /// Former members that are to join again, but have not heard of it and may use an old ring.
    unaware: Set<NodeId>,
    /// Whether wipes have left the history on such nodes only, so that the others start over.
    is_orphaned: bool,
    /// The last event that changed a node's history.
    last_change: EventId,
}

fn departing(change: &Change) -> Option<NodeId> {
    match change {
        Change::Leave(node) => Some(*node),
        _ => change.dead_node(),
    }
}

impl Transitions {
    pub(crate) fn new(memberships: &Memberships) -> Self {
        let all = memberships.founding().clone();
        Transitions {
            n: all.n(),
            all,
            removals: Vec::new(),
            earlier_n: Vec::new(),
            retired: Set::new(),
            unaware: Set::new(),
            is_orphaned: false,
            last_change: EventId(0),
        }
    }

    pub(crate) fn ordered(&mut self, change: &Change) {
        self.retired.extend(departing(change));
        self.retired.retain(|node| change.joiner() != Some(*node));
    }

    /// A node has stored or lost its history. Returns whether a removal began.
    pub(crate) fn see(&mut self, id: EventId, node: NodeId, memberships: &Memberships) -> bool {
        let mut history = History::default();
        memberships.stored().for_each(|(_, it)| history.merge(&it.history));
        if history != *self.all.history {
            self.all = memberships.with_history(node, &history);
        }
        self.last_change = id;
        let knows_all =
            |node: &NodeId| memberships.of(*node).history.len() == self.all.history.len();
        self.is_orphaned = match self.is_orphaned {
            true => !self.all.participants().iter().all(knows_all),
            false => {
                let mut holders = memberships.stored().filter(|(_, it)| !it.history.is_empty());
                self.all.age() > 0 && holders.all(|(node, _)| self.retired.contains(&node))
            }
        };
        let known = self.removals.len();
        let mut former = Set::new();
        self.unaware.clear();
        for (stamp, entry) in self.all.history.iter() {
            former.extend(departing(&entry.change));
            if let Some(node) = entry.change.joiner().filter(|node| former.contains(node))
                && entry.stage != Stage::InEffect
                && memberships.of(node).history.get(stamp).is_none()
            {
                self.unaware.insert(node);
            }
            if let Some(node) = entry.change.dead_node()
                && self.removals.iter().all(|it| it.stamp != *stamp)
            {
                self.removals.push(Removal { stamp: *stamp, node, ended: None });
            }
            if let (Change::Replicas(n), Some(pending)) = (&entry.change, &self.all.pending)
                && *stamp >= pending.stamp
            {
                self.n = self.n.max(*n);
            }
        }
        let n = self.all.ring.replicas(self.all.n());
        if self.is_settled() {
            self.removals.iter_mut().for_each(|it| it.ended = it.ended.or(Some(id)));
            self.earlier_n.extend((self.n != n).then_some((id, self.n)));
            self.n = n;
        }
        self.n = self.n.max(n);
        self.removals.len() > known
    }

    /// The membership that follows from all that any node knows.
    pub(crate) fn membership(&self) -> &Membership {
        &self.all
    }

    pub(crate) fn is_settled(&self) -> bool {
        self.all.pending.is_none() && !self.is_orphaned
    }

    /// Whether all nodes have used one ring since this event.
    pub(crate) fn is_stable_since(&self, since: EventId) -> bool {
        self.is_settled() && self.last_change < since
    }

    /// Whether no member that is in service knows the current ring.
    pub(crate) fn is_orphaned(&self) -> bool {
        self.is_orphaned
    }

    pub(crate) fn is_removing(&self) -> bool {
        self.removals.iter().any(|it| it.ended.is_none())
    }

    /// Whether membership changes do not wait for a node, so that its ring may be outdated.
    pub(crate) fn is_outside(&self, node: NodeId) -> bool {
        self.is_orphaned
            || self.is_removed(node)
            || self.all.ring.member(node).is_none() && !self.all.participants().contains(&node)
    }

    /// Whether a node was removed, and has not heard of joining again since.
    pub(crate) fn is_removed(&self, node: NodeId) -> bool {
        self.all.is_removed(node) || self.unaware.contains(&node)
    }

    /// Whether a node is removed and has no replica slot in any ring that members use.
    pub(crate) fn is_gone(&self, node: NodeId) -> bool {
        self.is_removed(node)
            && self.removals.iter().all(|it| it.node != node || it.ended.is_some())
    }

    /// The number of removals that had not ended at this event.
    pub(crate) fn removals_since(&self, since: EventId) -> usize {
        self.removals.iter().filter(|it| it.ended.is_none_or(|ended| ended > since)).count()
    }

    /// The largest N since this event.
    pub(crate) fn largest_n_since(&self, since: EventId) -> u8 {
        let earlier = self.earlier_n.iter().filter(|(ended, _)| *ended > since);
        earlier.fold(self.n, |most, (_, n)| most.max(*n))
    }
}
