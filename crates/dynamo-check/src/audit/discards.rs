//! The acknowledged writes that last write wins dropped, although no other write was based on them.

use dynamo_core::{Key, RequestId};
use dynamo_sim::View;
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

impl Discard {
    /// The sentence of both the page and the CLI. `name` names the version that a put wrote.
    pub fn describe(&self, name: &dyn Fn(RequestId) -> String) -> String {
        Self::sentence(&format!("write {}", name(self.write)), &name(self.winner))
    }

    pub(crate) fn sentence(loser: &str, winner: &str) -> String {
        format!(
            "Last write wins discarded the acknowledged {loser}: {winner} won by timestamp, but was \
             not based on it."
        )
    }

    /// The sentence about a wrong clock, if that let the earlier write win.
    pub fn skew(&self, audit: &Audit, view: &View) -> Option<String> {
        let Overruled::Skew { by, ahead, behind, .. } = audit.oracle.puts.overruled(self.write)?
        else {
            return None;
        };
        (by == self.winner).then(|| match ahead == behind {
            true => format!("The clock of {} stood still or went back.", view.name(behind)),
            false => format!(
                "The clock of {} was behind that of {}.",
                view.name(behind),
                view.name(ahead)
            ),
        })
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
