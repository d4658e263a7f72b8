//! **resurrection**: what was deleted and erased does not come back.
//!
//! Always: once a node has erased a tombstone, no disk takes in and no answer returns a value that
//! the tombstone covered. The tombstone itself may spread once more from where it was not erased
//! yet. Judged at every change of a disk and every answer.
//!
//! A put that was coordinated twice has a second dot, which the client that deleted it had not seen.
//! If it comes back with that dot, it is counted. So is every other value that a read returns
//! although its delete was acknowledged, unless the read is merely stale.
//!
//! A value is only counted if something is known to have carried that very put past its tombstone
//! (`causes/revivals.rs`).
//!
//! Tombstones are collected neither too early nor never (`resurrection/collection.rs`).

mod collection;

use dynamo_core::collections::Set;
use dynamo_core::{RequestId, Sibling};
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::{Ended, EventId};

use crate::causes::{Evidence, is_fenced};
use crate::check::property::{Property, Step};
use crate::clients::Rule;
use crate::oracle::StoreChange;

/// The name in run texts and links.
pub(crate) const NAME: &str = "resurrection";

/// The check.
#[derive(Clone, Debug, Default)]
pub(crate) struct Resurrection {
    /// Puts that `count_undeleted` has counted.
    undeleted: Set<RequestId>,
    collection: collection::Collection,
}

fn report(puts: Vec<RequestId>, step: &mut Step) {
    let evidence = |put| Evidence::revived(put, step.known);
    if let Some((put, evidence)) = Evidence::weakest(&mut puts.into_iter(), &evidence) {
        step.report(evidence, step.breach_of(put));
    }
}

impl Resurrection {
    /// Counts a value that is back although a delete was acknowledged before this event, whether or
    /// not its tombstone was collected.
    fn count_undeleted(&mut self, siblings: &[Sibling], since: EventId, step: &mut Step) {
        let (known, oracle) = (step.known, &step.known.oracle);
        let values = siblings.iter().filter(|it| it.value.is_some()).map(|it| it.request);
        for put in values.filter(|put| oracle.puts.may_be_deleted(*put)) {
            let acks = oracle.puts.key_of(put).map_or(&[][..], |key| oracle.acks(key));
            let is_undone = |delete: &RequestId| {
                oracle.puts.acknowledged(*delete).is_some_and(|it| it < since)
                    && oracle.resurrects(siblings, put, *delete)
            };
            let mut deletes = acks.iter().filter(|it| it.is_delete).map(|it| it.write);
            let Some(delete) = deletes.find(is_undone) else { continue };
            if !self.undeleted.insert(put) {
                continue;
            }
            step.report(Evidence::undeleted(put, delete, known), step.breach_of(put));
        }
    }

    fn disk_changed(&mut self, change: &StoreChange, step: &mut Step) {
        let (known, oracle) = (step.known, &step.known.oracle);
        // What a fenced node stores is given up, and matters only if it gets out.
        if is_fenced(change.place.0, known) {
            return;
        }
        let held = oracle.at(&change.key, &change.place);
        let held = held.into_iter().flat_map(|versions| versions.siblings());
        let back = held
            .filter(|(dot, it)| it.value.is_some() && oracle.puts.is_dot_erased(it.request, dot));
        let back: Vec<RequestId> = back.map(|(_, sibling)| sibling.request).collect();
        if back.is_empty() && change.held.iter().any(|put| oracle.puts.has_two_dots(*put)) {
            let held =
                oracle.at(&change.key, &change.place).into_iter().flat_map(|it| it.siblings());
            let held: Vec<Sibling> = held.map(|(_, sibling)| sibling.clone()).collect();
            self.count_undeleted(&held, step.id, step);
        }
        report(back, step);
    }
}

impl Property for Resurrection {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        let known = step.known;
        for change in &known.changes {
            self.disk_changed(change, step);
        }
        self.collection.see(step);
        if let TraceEvent::OperationEnded { request, ended: Ended::Found { siblings } } =
            &step.record.event
        {
            let puts = &known.oracle.puts;
            let values = siblings.iter().filter(|it| it.value.is_some()).map(|it| it.request);
            let back: Vec<RequestId> =
                values.filter(|put| puts.is_erased(*put) && !puts.has_two_dots(*put)).collect();
            if back.is_empty() {
                self.count_undeleted(siblings, known.requests.began(*request), step);
            }
            report(back, step);
            step.enforce(Rule::NoReturn);
        }
    }
}
