//! Last write wins. A put supersedes those that were stored before it with a lower timestamp,
//! whether or not its client had read them.
//!
//! A put that gives way in any other case is *overruled*, and lost once no disk holds it.

use dynamo_core::clock::Dot;
use dynamo_core::collections::{Map, Set};
use dynamo_core::{Key, NodeId, RequestId, Shared};
use dynamo_sim::Time;
use dynamo_sim::trace::EventId;

use super::{PutSet, Puts};

/// Why a put gives way to one that is no ordinary overwrite.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Overruled {
    /// An earlier put has a higher timestamp, because a node's clock was wrong in this event.
    Skew { by: RequestId, ahead: NodeId, behind: NodeId, clock: (NodeId, EventId) },
    /// This later put was written where a partition hid every copy. It separated these two nodes in
    /// this event.
    Partition(RequestId, [NodeId; 2], EventId),
    /// This earlier put was coordinated again after it had succeeded.
    Duplicate(RequestId),
}

/// A coordinator stores a put.
#[derive(Clone, Copy, Debug)]
pub(in crate::oracle) struct Stamp {
    pub put: RequestId,
    /// The coordinator and its timestamp.
    pub dot: Dot,
    pub at: Time,
    pub event: EventId,
    pub is_in_partition: bool,
    /// Whether the timestamp is the true time.
    pub is_exact: bool,
    /// Whether it is not, because the script has set the coordinator's clock.
    pub is_skewed: bool,
}

/// The timestamps of one key.
#[derive(Clone, Debug, Default)]
pub(super) struct Timestamps {
    /// In the order of storing, each with the index of its put.
    stamps: Vec<(Stamp, usize)>,
    /// Puts that count as lost although a higher timestamp covers them.
    forfeited: PutSet,
    /// Puts that an ordinary overwrite has replaced.
    overwritten: PutSet,
    overruled: Map<RequestId, Overruled>,
}

impl Puts {
    /// A put gets a timestamp. `live` are the puts on disks before, and `hidden` names a node
    /// with one of them if a partition separates the coordinator from all its copies.
    pub(in crate::oracle) fn stamp(
        &mut self,
        key: &Key,
        new: Stamp,
        live: &Set<RequestId>,
        hidden: &dyn Fn(RequestId) -> Option<NodeId>,
    ) {
        let Some(own) = self.puts.get(&new.put).cloned() else { return };
        let Some(of_key) = self.keys.get_mut(key) else { return };
        let mut of = of_key.timestamps.take().unwrap_or_default();
        let all = Shared::make_mut(&mut of);
        // A later overwrite does not undo a loss.
        all.forfeited.extend(&self.missing_set(live, key));
        let mut lower = own.outranks.map(Shared::unwrap_or_clone).unwrap_or_default();
        let acknowledged = self.acknowledged(new.put);
        let mut is_deleted = false;
        for (old, index) in all.stamps.iter().filter(|(it, _)| it.put != new.put) {
            let is_tie = old.dot.counter == new.dot.counter && old.at == new.at;
            // A crash or a pause can delay the record of a put that was stored first.
            let was_first = old.dot.counter >= new.dot.counter && old.is_exact && new.is_exact;
            if is_tie || was_first {
                // Either of two simultaneous puts may win.
                if let Some(other) = self.puts.get_mut(&old.put)
                    && let Some(outranks) = &mut other.outranks
                {
                    Shared::make_mut(outranks).insert(own.index);
                    is_deleted |= other.is_delete;
                }
            } else if old.dot.counter >= new.dot.counter && (old.is_skewed || new.is_skewed) {
                let (ahead, behind) = (old.dot.actor.node(), new.dot.actor.node());
                let is_ahead = old.is_skewed && old.dot.counter >= new.at.as_micros();
                let clock = if is_ahead || !new.is_skewed {
                    (ahead, old.event)
                } else {
                    (behind, new.event)
                };
                all.overruled
                    .insert(new.put, Overruled::Skew { by: old.put, ahead, behind, clock });
            }
            if old.dot.counter > new.dot.counter {
                continue;
            }
            if acknowledged.is_some_and(|it| it < self.began(old.put)) {
                all.overruled.insert(old.put, Overruled::Duplicate(new.put));
                continue;
            }
            lower.insert(*index);
            // The old put may have superseded others under a second, higher timestamp.
            if live.contains(&old.put) && self.has_two_dots(old.put) {
                self.puts.get(&old.put).into_iter().for_each(|it| lower.extend(it.superseded()));
            }
            if !live.contains(&old.put) || all.overwritten.contains(*index) {
                continue;
            }
            if old.is_in_partition
                && !own.seen.contains(*index)
                && let Some(holder) = hidden(old.put)
            {
                all.forfeited.insert(*index);
                all.overruled.entry(old.put).or_insert(Overruled::Partition(
                    new.put,
                    [new.dot.actor.node(), holder],
                    new.event,
                ));
            } else {
                all.overwritten.insert(*index);
                all.forfeited.remove(*index);
            }
        }
        all.stamps.push((new, own.index));
        if let (Some(put), Some(of_key)) = (self.puts.get_mut(&new.put), self.keys.get_mut(key)) {
            if is_deleted {
                of_key.deleted.insert(own.index);
            }
            if own.is_delete {
                of_key.deleted.extend(&lower);
            }
            put.outranks = Some(Shared::new(lower));
            of_key.timestamps = Some(of);
        }
    }

    /// Whether a put got a timestamp from a clock that the script has set.
    pub(crate) fn is_skewed(&self, put: RequestId) -> bool {
        let all = self.key_of(put).and_then(|key| self.keys.get(key)?.timestamps.as_ref());
        all.is_some_and(|all| all.stamps.iter().any(|(it, _)| it.put == put && it.is_skewed))
    }

    /// Why last write wins may discard a put although nothing supersedes it.
    pub(crate) fn overruled(&self, put: RequestId) -> Option<Overruled> {
        let of_key = self.keys.get(self.key_of(put)?)?;
        of_key.timestamps.as_ref()?.overruled.get(&put).copied()
    }
}

impl Timestamps {
    pub(super) fn forfeited(&self) -> &PutSet {
        &self.forfeited
    }
}
