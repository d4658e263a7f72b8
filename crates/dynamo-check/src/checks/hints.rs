//! **hints**: no hint is forgotten before its owner has it, and none is left over.
//!
//! Always: when a hint is removed, the disk of its owner covers every put in it, unless the put was
//! erased with its tombstone. If the node for which it was kept owns the key no more, the disks of
//! all owners cover the puts; if its keeper has left the ring, the hint of another keeper may.
//! A write buffer does not count. Judged at every removal of a hint.
//!
//! Always: hints are stored as the settings demand (`hints/policy.rs`), and offered to every primary
//! that can be reached (`hints/handoff.rs`).
//!
//! Eventually: nobody keeps a hint. Judged after a quiet time (`quiescence.rs`).

mod flushed;
mod handoff;
mod policy;

use dynamo_core::collections::Map;
use dynamo_core::{Duration, Key, NodeId, Operation, Store, Versions};
use dynamo_sim::{Finding, Status, Time, TraceEvent};

use crate::causes::{Evidence, Known};
use crate::check::property::{Property, Step, Verdict};
use crate::oracle::{Place, StoreCause, StoreChange};

/// The name in run texts and links.
pub(crate) const NAME: &str = "hints";

/// The check.
#[derive(Clone, Debug, Default)]
pub(crate) struct Hints {
    /// The primaries that got a hint in place of its owner, when its keeper decided to delete it.
    rerouted: Map<(Key, Place), Vec<NodeId>>,
    flushed: flushed::Flushed,
    policy: policy::Policy,
    handoff: handoff::Handoff,
}

impl Hints {
    /// The keeper's membership can change while its disk deletes the hint.
    fn follow_decision(&mut self, step: &Step) {
        let TraceEvent::DiskAsked { node, operation: Operation::Remove { slot, .. }, .. } =
            &step.record.event
        else {
            return;
        };
        let Store::Hints(owner) = slot.store else { return };
        let membership = step.known.cluster.memberships.of(*node);
        let hint = (slot.key.clone(), (*node, slot.store));
        match membership.keeps(owner, &slot.key) {
            true => self.rerouted.remove(&hint),
            false => self.rerouted.insert(hint, membership.owners(&slot.key)),
        };
    }

    fn judge_removal(&self, keeper: NodeId, owner: NodeId, change: &StoreChange, step: &mut Step) {
        let (oracle, key) = (&step.known.oracle, &change.key);
        let membership = step.known.cluster.memberships.of(keeper);
        let rerouted = self.rerouted.get(&(key.clone(), change.place));
        let is_delivered = |places: &[Place]| {
            let has = |node: &NodeId| places.contains(&(*node, Store::Main));
            if rerouted.is_some_and(|primaries| primaries.iter().all(has)) {
                return true;
            }
            if !membership.keeps(owner, key) {
                return has(&owner) || membership.owners(key).iter().all(has);
            }
            // A keeper that leaves passes its hints on.
            let is_passed_on =
                |(node, store): &Place| *node != keeper && *store == Store::Hints(owner);
            has(&owner)
                || membership.ring.member(keeper).is_none() && places.iter().any(is_passed_on)
        };
        let covers =
            oracle.holdings(key).map(|(place, held)| (*place, oracle.puts.cover(key, held)));
        let covers: Vec<_> = covers.collect();
        let mut dropped = Map::new();
        for put in change.offered.iter().filter(|put| !oracle.puts.is_erased(**put)) {
            let holding = covers.iter().filter(|(_, has)| has(*put));
            let mut places: Vec<Place> = holding.map(|(place, _)| *place).collect();
            places.retain(|place| self.flushed.has(*put, key, *place, step.known));
            // The owner may have passed it on while its acknowledgement was in flight.
            let mut removed = step.known.losses.removed(key, oracle.puts.began(*put));
            let is_returned = removed.any(|(it, ..)| {
                (it.place.0, it.cause) == (owner, StoreCause::Removal)
                    && oracle.puts.is_covered(*put, &it.offered)
            });
            if is_delivered(&places) || is_returned {
                continue;
            }
            // A receiver may lose its disk while its acknowledgement is in flight.
            let mut fault = None;
            for (place, loss) in step.known.losses.taken(*put, oracle) {
                if self.flushed.has(*put, key, place, step.known) {
                    places.push(place);
                    fault = fault.or(Some(loss));
                }
            }
            dropped.insert(*put, fault.filter(|_| is_delivered(&places)));
        }
        let evidence = |put| {
            let destroyed = dropped.get(&put)?.and_then(|it| Evidence::destroyed(it, step.known));
            destroyed.or_else(|| Evidence::discarded(put, step.known))
        };
        if let Some((put, evidence)) = Evidence::weakest(&mut dropped.keys().copied(), &evidence) {
            step.report(evidence, Finding { node: Some(keeper), ..step.breach_of(put) });
        }
    }
}

/// A hint that a node still keeps and is up.
fn left_over(known: &Known) -> Option<(NodeId, Key)> {
    known.oracle.keys().find_map(|key| {
        let is_left_over = |((node, store), _): &(&Place, &Versions)| {
            *store != Store::Main && !known.cluster.is_down(*node)
        };
        let hint = known.oracle.places(key).find(is_left_over);
        hint.map(|((keeper, _), _)| (*keeper, key.clone()))
    })
}

impl Property for Hints {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        self.policy.see(step);
        self.handoff.see(step);
        self.follow_decision(step);
        self.flushed.see(&step.record.event, step.known);
        for change in &step.known.changes {
            if let ((keeper, Store::Hints(owner)), StoreCause::Removal) =
                (change.place, change.cause)
            {
                self.judge_removal(keeper, owner, change, step);
            }
        }
    }

    fn eventually(&self, now: Time, known: &Known) -> Option<Verdict> {
        let (keeper, key) = left_over(known)?;
        let quiet = now.since(known.cluster.quiet_since());
        let wait =
            self.handoff.next_slice(keeper).unwrap_or_default().since(known.cluster.quiet_since());
        let bound = Duration::micros(known.cluster.handoff_bound().as_micros() + wait.as_micros());
        let status = known.cluster.replicas_not_yet_due(quiet, bound).unwrap_or(Status::Violated);
        Some(Finding { key: Some(key), node: Some(keeper), ..Finding::plain(NAME, status) }.into())
    }
}
