//! The puts that reads have missed, grouped by the size of their quorums.
//!
//! During a partition, each read can miss the same thousands of puts. A group is ruled out at once
//! if even its upper bound for F leaves R + F ≤ N. All other puts are judged one by one.

use dynamo_core::collections::{Map, Set};
use dynamo_core::{Key, NodeId, RequestId, Shared, Zone};
use dynamo_sim::trace::{EventId, Started};

use crate::causes::{Known, NOW};
use crate::model::Round;
use crate::oracle::PutSet;

/// The most that a put can contribute to an overlap.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Bound {
    /// The primaries that it required, that stored it, or that it recovered on.
    copies: usize,
    /// The zone of its local quorum, where N is smaller.
    zone: Option<Zone>,
}

impl Bound {
    fn of(put: RequestId, known: &Known) -> Self {
        let stored = |round: &Round| {
            round.stored.iter().map(|(node, ..)| *node).collect::<Set<NodeId>>().len()
        };
        let required = known.oracle.operation(put).map_or(0, required_primaries);
        let recovered = known.losses.recovery(put, NOW).map_or(0, |it| it.replicas);
        let rounds = known.requests.rounds(put).iter();
        Bound {
            copies: rounds.map(stored).fold(required.max(recovered), usize::max),
            zone: known.requests.zone(put).cloned(),
        }
    }
}

fn required_primaries(request: &Started) -> usize {
    request.strictness.primaries(request.needed).into()
}

#[derive(Clone, Debug, Default)]
pub(super) struct MissedPuts {
    groups: Map<Key, Shared<Map<Bound, PutSet>>>,
}

impl MissedPuts {
    /// Forgets the puts whose bounds this event may have changed.
    pub(super) fn see(&mut self, id: EventId, known: &Known) {
        let puts = &known.oracle.puts;
        if known.losses.last_recovery == Some(id) {
            self.groups.clear();
        }
        if !self.groups.is_empty()
            && let Some(put) = known.requests.changed
            && let Some(groups) = puts.key_of(put).and_then(|key| self.groups.get_mut(key))
        {
            for (_, group) in Shared::make_mut(groups).iter_mut() {
                puts.remove_from(group, put);
            }
        }
    }

    /// The missed puts that a get may have been required to find, oldest first.
    pub(super) fn candidates(
        &mut self,
        missed: &PutSet,
        get: &Started,
        heard: usize,
        known: &Known,
    ) -> Vec<RequestId> {
        let replies = heard.max(required_primaries(get));
        // The N of every put is at least the current one.
        let n = usize::from(known.transitions.largest_n_since(NOW));
        let zone = known.requests.zone(get.request);
        let groups = Shared::make_mut(self.groups.entry(get.key.clone()).or_default());
        let mut candidates = missed.clone();
        let mut ungrouped = missed.clone();
        for (bound, group) in groups.iter() {
            ungrouped.subtract(group);
            let shares_zone = zone.is_some() && bound.zone.as_ref() == zone;
            if replies + bound.copies <= n && !shares_zone {
                candidates.subtract(group);
            }
        }
        let puts = &known.oracle.puts;
        for put in puts.list(&ungrouped, &get.key) {
            puts.add_to(groups.entry(Bound::of(put, known)).or_default(), put);
        }
        puts.list(&candidates, &get.key).collect()
    }
}
