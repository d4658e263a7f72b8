//! Puts that may have lost a replica to a disk fault or a removal. A put has recovered once all its
//! primaries store it again.

use dynamo_core::collections::Map;
use dynamo_core::{Key, NodeId, RequestId, Shared, Store};
use dynamo_sim::trace::{DiskFault, EventId};

use super::Transitions;
use crate::oracle::{Oracle, Place, StoreCause, StoreChange};

/// A disk fault, or a fenced node that discards its data.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Loss {
    pub(crate) fault: DiskFault,
    pub(crate) node: NodeId,
    pub(crate) at: EventId,
    pub(crate) is_fence: bool,
}

impl Loss {
    /// The loss that made this change, if one did.
    pub(crate) fn of(at: EventId, change: &StoreChange, transitions: &Transitions) -> Option<Self> {
        let StoreCause::Fault(fault) = change.cause else { return None };
        // A real wipe also takes the node's history.
        let is_fence = fault == DiskFault::Wiped && !transitions.changed_since(at);
        Some(Loss { fault, node: change.place.0, at, is_fence })
    }
}

/// A change that is no write, with its event and its fault.
type Removed = (StoreChange, EventId, Option<Loss>);

/// The state of every put that has lost a replica.
#[derive(Clone, Debug, Default)]
pub(crate) struct Losses {
    /// Puts that have not recovered, with their last disk fault if they had one.
    open: Map<RequestId, Option<Loss>>,
    recovered: Map<RequestId, Recovery>,
    changes: Map<Key, Shared<Vec<Removed>>>,
    /// The last event in which any put recovered.
    pub(crate) last_recovery: Option<EventId>,
}

/// The last time that a put recovered.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Recovery {
    pub(crate) at: EventId,
    /// The number of primaries that stored it then.
    pub(crate) replicas: usize,
    fault: Option<Loss>,
}

impl Losses {
    /// Any put may have had a replica on the removed node, or on its way there.
    pub(crate) fn removal_began(&mut self, oracle: &Oracle) {
        for put in oracle.keys().flat_map(|key| oracle.puts.of_key(key)) {
            self.open.entry(put).or_default();
        }
    }

    pub(crate) fn disk_changed(
        &mut self,
        id: EventId,
        change: &StoreChange,
        oracle: &Oracle,
        transitions: &Transitions,
    ) {
        let (puts, loss) = (&oracle.puts, Loss::of(id, change, transitions));
        if loss.is_some() || change.cause != StoreCause::Write && change.place.1 == Store::Main {
            let changes = self.changes.entry(change.key.clone()).or_default();
            Shared::make_mut(changes).push((change.clone(), id, loss));
        }
        if let Some(loss) = loss {
            let [had, has] = [&change.offered, &change.held].map(|it| puts.cover(&change.key, it));
            let is_lost = |put: &RequestId| had(*put) && !has(*put);
            for put in puts.of_key(&change.key).filter(is_lost) {
                self.open.insert(put, Some(loss));
            }
        } else if transitions.is_removing() || transitions.is_outside(change.place.0) {
            for put in change.held.iter() {
                self.open.entry(*put).or_default();
            }
        }
        if !self.open.is_empty() {
            let open = puts.of_key(&change.key).filter(|put| self.open.contains_key(put));
            self.close(id, open.collect(), oracle, transitions);
        }
    }

    pub(crate) fn ring_changed(&mut self, id: EventId, oracle: &Oracle, transitions: &Transitions) {
        self.close(id, self.open.keys().copied().collect(), oracle, transitions);
    }

    fn close(
        &mut self,
        at: EventId,
        open: Vec<RequestId>,
        oracle: &Oracle,
        transitions: &Transitions,
    ) {
        let (mut last_key, mut owners) = (None, Vec::new());
        for put in open.into_iter().filter(|_| transitions.is_settled()) {
            let Some(key) = oracle.puts.key_of(put) else { continue };
            if last_key.replace(key) != Some(key) {
                let cover =
                    |node| oracle.puts.cover(key, &oracle.puts_at(key, &(node, Store::Main)));
                owners = transitions.membership().owners(key).into_iter().map(cover).collect();
            }
            if owners.iter().all(|has| has(put)) {
                let fault = self.open.remove(&put).flatten();
                self.recovered.insert(put, Recovery { at, replicas: owners.len(), fault });
                self.last_recovery = Some(at);
            }
        }
    }

    /// What took replicas of a key since this event, the newest first: faults, transfers and the
    /// collection of tombstones.
    pub(crate) fn removed(&self, key: &Key, since: EventId) -> impl Iterator<Item = &Removed> {
        let all = self.changes.get(key).map_or(&[][..], |it| it);
        all.iter().rev().take_while(move |it| it.1 >= since)
    }

    /// Every place from which a fault has taken a put, the last first.
    pub(crate) fn taken(&self, put: RequestId, oracle: &Oracle) -> Vec<(Place, Loss)> {
        let (puts, has) = (&oracle.puts, |held| oracle.puts.is_covered(put, held));
        let all = puts.key_of(put).into_iter().flat_map(|key| self.removed(key, puts.began(put)));
        let lost = all.filter(|(it, _, loss)| loss.is_some() && has(&it.offered) && !has(&it.held));
        lost.filter_map(|(it, _, loss)| Some((it.place, (*loss)?))).collect()
    }

    /// Whether a put lacked a replica at any time since this event.
    pub(crate) fn affect(&self, put: RequestId, since: EventId) -> bool {
        self.open.contains_key(&put) || self.recovered.get(&put).is_some_and(|it| it.at > since)
    }

    /// The disk fault that a put had not recovered from at this event, or has had since.
    pub(crate) fn disk_fault(&self, put: RequestId, since: EventId) -> Option<Loss> {
        let recent = || self.recovered.get(&put).filter(|it| it.at > since)?.fault;
        self.open.get(&put).copied().flatten().or_else(recent)
    }

    /// The last recovery of a put, if it was before this event.
    pub(crate) fn recovery(&self, put: RequestId, before: EventId) -> Option<Recovery> {
        self.recovered.get(&put).copied().filter(|it| it.at < before)
    }
}
