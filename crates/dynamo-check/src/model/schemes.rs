//! A reference model of plain vector clocks (paper 4.4), which uses none of the core's comparisons.
//!
//! A version's clock is its client's context plus the coordinator's next counter, truncated to
//! `clock-pairs`. The scheme may lose a put only to a version whose clock covers it, and may keep a
//! false sibling only after a truncation. The model of last write wins is in
//! `oracle/puts/timestamps.rs`.

use dynamo_core::collections::{Map, Set};
use dynamo_core::{Key, NodeId, RequestId, Shared};

use crate::oracle::{Oracle, Puts, Scheme, Written};

type Clock = Map<NodeId, u64>;

fn covers(clock: &Clock, other: &Clock) -> bool {
    other.iter().all(|(node, counter)| clock.get(node).is_some_and(|it| it >= counter))
}

#[derive(Clone, Debug, Default)]
struct OfKey {
    versions: Vec<(RequestId, Clock)>,
    /// For a put, another one that had not seen it but whose clock covers it.
    replaced: Map<RequestId, RequestId>,
    truncated: Vec<RequestId>,
    /// The highest counter or timestamp that each coordinator has given, and to which put.
    highest: Map<NodeId, (u64, RequestId)>,
    /// For a put that got no higher one, that earlier put and the coordinator.
    reused: Map<RequestId, (RequestId, NodeId)>,
}

/// What the versioning scheme itself does to the puts of a run.
#[derive(Clone, Debug, Default)]
pub(crate) struct Schemes {
    keys: Map<Key, Shared<OfKey>>,
    /// A put that the last event gave a clock or timestamp that the scheme does not give it.
    pub(crate) deviation: Option<RequestId>,
}

impl Schemes {
    pub(crate) fn see(&mut self, oracle: &Oracle, most_pairs: usize) {
        self.deviation = None;
        for written in &oracle.written {
            if !self.add(written, &oracle.puts, most_pairs) {
                self.deviation = Some(written.put);
            } else if let Some(key) = oracle.puts.key_of(written.put) {
                let of_key = Shared::make_mut(self.keys.entry(key.clone()).or_default());
                let (node, counter) = (written.dot.actor.node(), written.dot.counter);
                match of_key.highest.get(&node).filter(|(highest, _)| *highest >= counter) {
                    Some((_, earlier)) => {
                        of_key.reused.insert(written.put, (*earlier, node));
                    }
                    None => {
                        of_key.highest.insert(node, (counter, written.put));
                    }
                }
            }
        }
    }

    /// Returns false if the version deviates from the model.
    fn add(&mut self, written: &Written, puts: &Puts, most_pairs: usize) -> bool {
        let (clock, context, counter) = match &written.scheme {
            Scheme::Timestamp { is_possible } => return *is_possible,
            Scheme::Clock { clock, context, counter } => (clock, context, *counter),
        };
        let (put, coordinator) = (written.put, written.dot.actor.node());
        let clock: Clock = clock.iter().map(|(actor, counter)| (actor.node(), counter)).collect();
        let mut whole: Clock =
            context.actors().iter().map(|it| (it.node(), context.highest(it))).collect();
        let own = whole.entry(coordinator).or_default();
        *own = counter.max(*own).saturating_add(1);
        let is_right = clock.len() == whole.len().min(most_pairs.max(1))
            && clock.contains_key(&coordinator)
            && clock.iter().all(|(node, counter)| whole.get(node) == Some(counter));
        let Some(key) = puts.key_of(put).filter(|_| is_right) else { return false };
        let of_key = Shared::make_mut(self.keys.entry(key.clone()).or_default());
        for (old, old_clock) in &of_key.versions {
            if covers(&clock, old_clock) && !puts.descends_from(put, *old) {
                of_key.replaced.entry(*old).or_insert(put);
            }
            if covers(old_clock, &clock) && !puts.descends_from(*old, put) {
                of_key.replaced.entry(put).or_insert(*old);
            }
        }
        of_key.truncated.extend((clock.len() < whole.len()).then_some(put));
        of_key.versions.push((put, clock));
        true
    }

    /// The put whose clock wrongly covers this one, or one that had replaced it.
    pub(crate) fn replaced_by(&self, put: RequestId, puts: &Puts) -> Option<RequestId> {
        let replaced = &self.keys.get(puts.key_of(put)?)?.replaced;
        let inherited = || replaced.iter().find(|(it, _)| puts.descends_from(**it, put));
        replaced.get(&put).or_else(|| Some(inherited()?.1)).copied()
    }

    /// The earlier put whose counter or timestamp the model does not exceed for this one, and their
    /// coordinator.
    pub(crate) fn reused_by(&self, put: RequestId, puts: &Puts) -> Option<(RequestId, NodeId)> {
        self.keys.get(puts.key_of(put)?)?.reused.get(&put).copied()
    }

    /// A descendant of this put whose clock was truncated.
    pub(crate) fn truncated_after(&self, put: RequestId, puts: &Puts) -> Option<RequestId> {
        let mut truncated = self.keys.get(puts.key_of(put)?)?.truncated.iter().copied();
        truncated.find(|it| *it != put && puts.is_covered(put, &Set::from([*it])))
    }
}
