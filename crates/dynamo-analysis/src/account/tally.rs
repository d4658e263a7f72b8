//! What counts toward a quorum. A response counts for one slot of the preference list, on each ring.

use dynamo_core::ring::{PreferenceList, Replica, Role};
use dynamo_core::{Endpoint, NodeId, Ring, Shared, Strictness};
use dynamo_sim::trace::{Access, EventId, Started};

use super::past::Past;
use super::{Account, Attempt, End, RingCount};

/// The count of one coordinator on one ring.
#[derive(Clone, Debug)]
pub(super) struct Tally {
    ring: Shared<Ring>,
    pub list: PreferenceList,
    /// The primaries that can count: for a local quorum, those in the coordinator's zone.
    pub eligible: Vec<NodeId>,
    /// The nodes that were asked for this ring.
    pub slots: Vec<Replica>,
    /// The record from which the coordinator used it.
    pub since: EventId,
}

impl Tally {
    /// An empty one for each ring that an endpoint needs a quorum on. That in effect is the first.
    pub(crate) fn all(past: Past<'_>, by: Endpoint, started: &Started, at: EventId) -> Vec<Tally> {
        let (node, known_at) = match by {
            Endpoint::Node(node) => (node, at),
            Endpoint::Client(_) => match past.ring_source(by, at) {
                Some(source) => source,
                None => return Vec::new(),
            },
        };
        let (known, key) = (past.membership(node, known_at), &started.key);
        let first = known.ring.members().first().map(|member| member.zone.as_str());
        let zone = match by {
            Endpoint::Node(node) => known.last_zone_of(node).map(|zone| zone.as_str()),
            Endpoint::Client(client) => past.view.links.client_zones().get(&client).map(|it| &**it),
        };
        let is_eligible = |node: &&NodeId| {
            started.strictness != Strictness::Local
                || known.zone_of(**node).map(|zone| zone.as_str()) == zone.or(first)
        };
        let mut lists = known.write_lists(key);
        if by != node.into() || matches!(started.access, Access::Get { .. }) {
            lists.truncate(1);
        }
        let tally = |list: PreferenceList| {
            let ring = known.rings().find(|ring| ring.preference(key, known.n()) == list)?.clone();
            let eligible = list.primaries().iter().filter(is_eligible).copied().collect();
            Some(Tally { ring, list, eligible, slots: Vec::new(), since: at })
        };
        lists.into_iter().filter_map(tally).collect()
    }

    /// Chooses the replicas as a coordinator does that avoids some nodes.
    pub(crate) fn plan(
        &mut self,
        past: Past<'_>,
        mode: Strictness,
        avoids: &dyn Fn(NodeId) -> bool,
    ) {
        let has_fallbacks = past.view.settings.config.hinted_handoff;
        self.slots =
            self.list.replicas(if has_fallbacks { mode } else { Strictness::Strict }, avoids);
    }

    pub(crate) fn slot(&self, node: NodeId) -> Option<Replica> {
        self.slots.iter().find(|slot| slot.node == node).copied()
    }

    pub(crate) fn may_count(&self, slot: Replica, mode: Strictness) -> bool {
        mode != Strictness::Local || self.eligible.contains(&slot.node)
    }
}

/// The condition that some nodes do not meet: those that count toward it, and how many it needs.
pub(super) fn shortfall(started: &Started, nodes: &[Replica]) -> Option<(Vec<Replica>, u8)> {
    let required = started.strictness.primaries(started.needed);
    let primaries: Vec<Replica> =
        nodes.iter().filter(|it| it.role == Role::Primary).copied().collect();
    if nodes.len() < started.needed.into() {
        return Some((nodes.to_vec(), started.needed));
    }
    (primaries.len() < required.into()).then_some((primaries, required))
}

impl Attempt {
    /// The slots that counted on a ring before a record, in that order.
    pub(super) fn counted(&self, started: &Started, tally: &Tally, at: EventId) -> Vec<Replica> {
        let counting = self.contacts.iter().filter_map(|contact| {
            let slot = tally.slot(contact.replica.node)?;
            let since =
                contact.counts_from.filter(|since| *since < at && self.is_open_at(*since))?;
            tally.may_count(slot, started.strictness).then_some((since, slot))
        });
        let mut counting: Vec<_> = counting.collect();
        counting.sort_unstable();
        let mut counted: Vec<Replica> = Vec::new();
        for (_, slot) in counting {
            match counted.iter_mut().find(|other| other.place() == slot.place()) {
                None => counted.push(slot),
                Some(fallback)
                    if slot.role == Role::Primary && started.strictness != Strictness::Sloppy =>
                {
                    *fallback = slot;
                }
                Some(_) => {}
            }
        }
        counted
    }

    /// The first condition that is not met before a record.
    pub(super) fn shortfall(&self, started: &Started, at: EventId) -> Option<(Vec<Replica>, u8)> {
        self.tallies.iter().find_map(|tally| shortfall(started, &self.counted(started, tally, at)))
    }

    /// Follows a coordinator that replaces nodes on several rings. A node that has the write for one
    /// ring can become a fallback on another, which leaves no record.
    pub(super) fn substitute(&mut self, replaced: &[NodeId], avoids: &dyn Fn(NodeId) -> bool) {
        let contacts = &self.contacts;
        let holds_slot =
            |slot: &Replica| match contacts.iter().find(|it| it.replica.node == slot.node) {
                Some(contact) if contact.response.is_some() => true,
                Some(contact) if contact.has_declined => false,
                _ => !avoids(slot.node),
            };
        for node in replaced {
            for tally in &mut self.tallies {
                let Some(missing) = tally.slot(*node).map(|slot| slot.place()) else { continue };
                let is_free = |node: &&NodeId| tally.slot(**node).is_none() && !avoids(**node);
                if !tally.slots.iter().any(|slot| slot.place() == missing && holds_slot(slot))
                    && let Some(&node) = tally.list.others().iter().find(is_free)
                {
                    tally.slots.push(Replica { node, role: Role::Fallback { missing } });
                }
            }
        }
    }
}

/// The counts on several rings, the oldest first.
pub(super) fn ring_counts(
    started: &Started,
    tallies: &[Tally],
    counted: &dyn Fn(&Tally) -> Vec<Replica>,
) -> Vec<RingCount> {
    let mut order: Vec<_> =
        tallies.iter().enumerate().map(|(at, it)| (it.ring.epoch(), at)).collect();
    order.sort_unstable();
    let count = |(_, index): &(u32, usize)| {
        let (tally, oldest) = (&tallies[*index], &tallies[order[0].1]);
        let slots = counted(tally);
        let short = shortfall(started, &slots);
        let is_met = short.is_none();
        let slots = short.map_or(slots, |(slots, _)| slots);
        let is_missing = |node: &&NodeId| !is_met && slots.iter().all(|it| it.place() != **node);
        let has_left = |node: &&NodeId| tally.ring.member(**node).is_none();
        RingCount {
            is_new: *index != order[0].1,
            without: oldest.list.primaries().iter().find(has_left).copied(),
            primaries: tally.list.primaries().to_vec(),
            counted: slots.iter().map(|slot| slot.node).collect(),
            missing: tally.eligible.iter().filter(is_missing).copied().collect(),
            is_met,
        }
    };
    order.iter().map(count).collect()
}

impl Account {
    /// The nodes that count toward R or W in an attempt, in that order. Until the quorum is met,
    /// they are those of the first ring that lacks some.
    pub fn quorum(&self, attempt: &Attempt) -> Vec<Replica> {
        let started = &self.started;
        match (attempt.end, attempt.shortfall(started, self.horizon)) {
            _ if !attempt.is_exact => return Vec::new(),
            (Some((_, End::NotFound)), _) => {
                return attempt.responders().iter().map(|contact| contact.replica).collect();
            }
            (_, Some((counted, _))) => return counted,
            (_, None) => {}
        }
        let mut all: Vec<Replica> = Vec::new();
        for tally in &attempt.tallies {
            let required = started.strictness.primaries(started.needed);
            let (mut room, mut fallbacks) =
                (started.needed.max(required), started.needed.saturating_sub(required));
            for slot in attempt.counted(started, tally, self.horizon) {
                let is_fallback = u8::from(slot.role != Role::Primary);
                if room > 0 && fallbacks >= is_fallback {
                    (room, fallbacks) = (room - 1, fallbacks - is_fallback);
                    if all.iter().all(|other| other.node != slot.node) {
                        all.push(slot);
                    }
                }
            }
        }
        all
    }

    /// The counts of an attempt that needs its quorum on several rings.
    pub fn rings(&self, attempt: &Attempt) -> Option<Vec<RingCount>> {
        self.rings_at(attempt, self.horizon)
    }

    pub(super) fn rings_at(&self, attempt: &Attempt, at: EventId) -> Option<Vec<RingCount>> {
        let counted = |tally: &Tally| attempt.counted(&self.started, tally, at);
        (attempt.is_exact && attempt.tallies.len() > 1)
            .then(|| ring_counts(&self.started, &attempt.tallies, &counted))
    }
}
