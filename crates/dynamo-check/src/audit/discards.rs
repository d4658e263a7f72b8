//! The acknowledged writes that last write wins dropped, although no other write was based on them.

use dynamo_core::{Key, NodeId, RequestId};
use dynamo_sim::trace::{Access, EventId};

use super::Audit;
use crate::by_request::ByRequest;
use crate::oracle::{Oracle, Overruled, StoreCause, StoreChange};

/// An acknowledged write that lost by timestamp.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Discard {
    /// The discarded put.
    pub write: RequestId,
    /// The put that was kept.
    pub winner: RequestId,
    /// Their key.
    pub key: Key,
    /// When the first replica dropped it, or its acknowledgement if that came later.
    pub event: EventId,
}

/// A wrong clock that let the earlier of two writes win.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Skew {
    /// The node that stamped the earlier write.
    pub ahead: NodeId,
    /// The node that stamped the later write. It is the same if its clock stood still or went back.
    pub behind: NodeId,
}

impl Discard {
    /// The wrong clock that decided, if there is one.
    pub fn skew(&self, audit: &Audit) -> Option<Skew> {
        let Overruled::Skew { by, ahead, behind, .. } = audit.oracle.puts.overruled(self.write)?
        else {
            return None;
        };
        (by == self.winner).then_some(Skew { ahead, behind })
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Discards {
    /// In the order of their events.
    pub all: Vec<Discard>,
    /// The winner over each replaced put; none if a write was based on it first.
    winners: ByRequest<Option<RequestId>>,
}

impl Discards {
    pub(crate) fn disk_changed(&mut self, id: EventId, change: &StoreChange, oracle: &Oracle) {
        let (StoreCause::Write, Some(winner)) = (change.cause, change.held.iter().next()) else {
            return;
        };
        if let Some(Access::Put { replaces, .. }) = oracle.operation(*winner).map(|it| &it.access) {
            replaces.iter().for_each(|it| _ = self.winners.or_insert_with(*it, || None));
        }
        for put in change.offered.difference(&change.held) {
            if self.winners.get(put).is_none() && !oracle.puts.descends_from(*winner, *put) {
                self.winners.insert(*put, Some(*winner));
                if oracle.puts.acknowledged(*put).is_some() {
                    self.acknowledged(id, *put, &change.key, oracle);
                }
            }
        }
    }

    pub(crate) fn acknowledged(
        &mut self,
        event: EventId,
        write: RequestId,
        key: &Key,
        oracle: &Oracle,
    ) {
        // A put that already loses on its coordinator changes no disk.
        if oracle.puts.overruled(write).is_some() && !oracle.live(key).contains(&write) {
            let stored = oracle.places(key).flat_map(|it| it.1.siblings());
            let newest = stored.max_by_key(|it| it.0.counter).map(|it| it.1.request);
            self.winners.or_insert_with(write, || newest);
        }
        if let Some(&Some(winner)) = self.winners.get(&write) {
            self.all.push(Discard { write, winner, key: key.clone(), event });
        }
    }
}
