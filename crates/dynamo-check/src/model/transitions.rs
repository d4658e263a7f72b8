//! Removals and changes of N. They weaken R + W > N only for puts that began before they ended.

use dynamo_core::collections::{Map, Set};
use dynamo_core::membership::{Membership, Stage, Stamp};
use dynamo_core::{Change, History, Key, NodeId, Ring, Shared, Zone};
use dynamo_sim::trace::EventId;

use crate::memberships::Memberships;

#[derive(Clone, Debug)]
struct Removal {
    /// None once no disk has the removal. If a message in flight brings it back, it begins again.
    stamp: Option<Stamp>,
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
    /// Every ring so far, with the event since which no member uses it.
    rings: Vec<(Shared<Ring>, Option<EventId>)>,
    /// Each N that has been in effect, with the event since which no member uses it.
    sizes: Map<u8, EventId>,
    /// Nodes that were told to leave or were removed.
    retired: Set<NodeId>,
    /// Nodes that were ever told to leave or were removed, even if they have joined again.
    pub(crate) departed: Set<NodeId>,
    /// The last wipe that destroyed the only record of a stage.
    pub(crate) regressed: Option<EventId>,
    /// Former members that are to join again, but have not heard of it and may use an old ring.
    unaware: Set<NodeId>,
    /// Whether wipes have left the history on such nodes only, so that the others start over.
    is_orphaned: bool,
    /// The last event that changed a node's history.
    last_change: EventId,
}

pub(crate) fn departing(change: &Change) -> Option<NodeId> {
    match change {
        Change::Leave(node) => Some(*node),
        _ => change.dead_node(),
    }
}

impl Transitions {
    pub(crate) fn new(memberships: &Memberships) -> Self {
        let all = memberships.founding().clone();
        Transitions {
            rings: Vec::from([(all.ring.clone(), None)]),
            all,
            sizes: Map::new(),
            removals: Vec::new(),
            retired: Set::new(),
            departed: Set::new(),
            regressed: None,
            unaware: Set::new(),
            is_orphaned: false,
            last_change: EventId(0),
        }
    }

    pub(crate) fn ordered(&mut self, change: &Change) {
        self.retired.extend(departing(change));
        self.departed.extend(departing(change));
        self.retired.retain(|node| change.joiner() != Some(*node));
    }

    /// A node has stored or lost its history. Returns whether a removal began.
    pub(crate) fn see(&mut self, id: EventId, node: NodeId, memberships: &Memberships) -> bool {
        self.sizes.insert(self.n(), EventId(u32::MAX));
        let mut history = History::default();
        memberships.stored().for_each(|(_, it)| history.merge(&it.history));
        if history != *self.all.history {
            let before = std::mem::replace(&mut self.all, memberships.with_history(node, &history));
            history.merge(&before.history);
            self.regressed = (history != *self.all.history).then_some(id).or(self.regressed);
        }
        self.last_change = id;
        // A node that starts over can issue a change again under its old stamp.
        let knows_all = |node: &NodeId| {
            let own = memberships.of(*node);
            own.history.len() == self.all.history.len() && own.age() == self.all.age()
        };
        self.is_orphaned = match self.is_orphaned {
            true => !self.all.participants().iter().all(knows_all),
            false => {
                let mut holders = memberships.stored().filter(|(_, it)| !it.history.is_empty());
                self.all.age() > 0 && holders.all(|(node, _)| self.retired.contains(&node))
            }
        };
        for removal in &mut self.removals {
            removal.stamp.take_if(|stamp| self.all.history.get(stamp).is_none());
        }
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
                && self.removals.iter().all(|it| it.stamp != Some(*stamp))
            {
                self.removals.push(Removal { stamp: Some(*stamp), node, ended: None });
            }
        }
        for ring in self.all.rings() {
            if !self.rings.iter().any(|(it, ended)| ended.is_none() && it == ring) {
                self.rings.push((ring.clone(), None));
            }
        }
        if self.is_settled() {
            self.sizes.iter_mut().for_each(|(_, until)| *until = id.min(*until));
            self.removals.iter_mut().for_each(|it| it.ended = it.ended.or(Some(id)));
            for (ring, ended) in self.rings.iter_mut().filter(|(_, ended)| ended.is_none()) {
                *ended = (*ring != self.all.ring).then_some(id);
            }
        }
        self.removals.len() > known
    }

    fn rings_since(&self, since: EventId) -> impl Iterator<Item = &Shared<Ring>> {
        self.rings.iter().filter(move |it| it.1.is_none_or(|it| it > since)).map(|it| &it.0)
    }

    /// The membership that follows from all that any node knows.
    pub(crate) fn membership(&self) -> &Membership {
        &self.all
    }

    pub(crate) fn is_settled(&self) -> bool {
        self.all.pending.is_none() && !self.is_orphaned
    }

    /// Whether a node has stored or lost its history in this event or later.
    pub(crate) fn changed_since(&self, since: EventId) -> bool {
        self.last_change >= since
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

    /// The nodes whose removals had not ended at this event.
    pub(crate) fn removals_since(&self, since: EventId) -> Vec<NodeId> {
        let open = self.removals.iter().filter(|it| it.ended.is_none_or(|ended| ended > since));
        open.map(|it| it.node).collect()
    }

    /// The primaries of a key on any ring since this event, and those on all of them.
    pub(crate) fn owners_since(&self, since: EventId, key: &Key) -> (Set<NodeId>, Set<NodeId>) {
        let (mut any, mut all) = (Set::new(), Set::from(self.all.owners(key)));
        for ring in self.rings_since(since) {
            let list = ring.preference(key, self.all.n());
            any.extend(list.primaries().iter().copied());
            all.retain(|it| list.primaries().contains(it));
        }
        (any, all)
    }

    /// The most replicas that a key has had in a zone since this event, and how many of them a change
    /// of N may have dropped without a transfer.
    pub(crate) fn local_replicas_since(&self, since: EventId, key: &Key, zone: &Zone) -> (u8, u8) {
        let (n, mut changed_n) = (self.n(), false);
        let (mut fewest, mut most) = (u8::MAX, 0);
        for ring in self.rings_since(since) {
            let list = ring.preference(key, self.all.n());
            let members = list.primaries().iter().filter_map(|node| ring.member(*node));
            let local = members.filter(|it| it.zone == *zone).count() as u8;
            (fewest, most) = (fewest.min(local), most.max(local));
            changed_n |= ring.replicas(self.all.n()) != n;
        }
        (most, if changed_n { most - fewest } else { 0 })
    }

    fn n(&self) -> u8 {
        self.all.ring.replicas(self.all.n())
    }

    /// The largest N in effect since this event. One that is only pending serves no reads.
    pub(crate) fn largest_n_since(&self, since: EventId) -> u8 {
        self.sizes.iter().filter(|it| *it.1 > since).map(|it| *it.0).fold(self.n(), u8::max)
    }
}
