//! No tombstone is collected before `tombstone-life` or `gc-grace` has passed since its delete began.
//! In a cluster that stays healthy, some node tries to collect one within twice that time.

use dynamo_core::{Operation, RequestId, Store, Versions};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Finding, Time, TraceEvent};

use crate::causes::{deleted_at, tombstone_life};
use crate::check::property::Step;
use crate::oracle::StoreCause;

#[derive(Clone, Debug, Default)]
pub(super) struct Collection {
    /// The first delete that succeeded since a node last tried to collect a tombstone.
    waiting: Option<Waiting>,
}

#[derive(Clone, Debug)]
struct Waiting {
    delete: RequestId,
    began: Time,
    /// When the key last changed on a disk.
    changed: Time,
}

impl Collection {
    pub(super) fn see(&mut self, step: &mut Step) {
        let (now, known) = (step.record.moment.time, step.known);
        for change in &known.changes {
            if let Some(waiting) = self
                .waiting
                .as_mut()
                .filter(|it| known.oracle.puts.key_of(it.delete) == Some(&change.key))
            {
                waiting.changed = now;
            }
            let is_young = |put: &&RequestId| {
                deleted_at(**put, known).is_some_and(|it| now.since(it) < tombstone_life(known))
            };
            if change.cause == StoreCause::Erasure
                && let Some(delete) = change.offered.iter().find(is_young)
                && !known.faults.has_skew()
            {
                let breach = Finding { node: Some(change.place.0), ..step.breach_of(*delete) };
                step.violate(Finding {
                    statement: Some(
                        "the tombstone was collected before tombstone-life or gc-grace had passed"
                            .into(),
                    ),
                    ..breach
                });
            }
        }
        match &step.record.event {
            TraceEvent::OperationEnded { request, ended: Ended::Stored }
                if self.waiting.is_none() =>
            {
                let began = deleted_at(*request, known);
                self.waiting = began.map(|began| Waiting { delete: *request, began, changed: now });
            }
            TraceEvent::DiskAsked {
                operation: Operation::Examine { .. } | Operation::Remove { for_good: true, .. },
                ..
            } => self.waiting = None,
            TraceEvent::TimerFired { .. } => self.judge(step),
            _ => {}
        }
    }

    fn judge(&mut self, step: &mut Step) {
        let (known, cluster) = (step.known, &step.known.cluster);
        let is_due = |it: &mut Waiting| {
            let config = &cluster.setup().config;
            let life = config.gc_grace.unwrap_or(config.tombstone_life).as_micros();
            let bound = life.saturating_mul(2).saturating_add(cluster.handoff_bound().as_micros());
            step.record.moment.time.since(it.changed).as_micros() > bound
        };
        let Some(Waiting { delete, began, .. }) = self.waiting.take_if(is_due) else { return };
        let Some(key) = known.oracle.puts.key_of(delete) else { return };
        let is_deleted = |node: &_| {
            known.oracle.at(key, &(*node, Store::Main)).is_some_and(Versions::is_deleted)
        };
        let owners = cluster.memberships.newest().owners(key);
        if cluster.stable_since() < began
            && cluster.is_healthy()
            && !known.faults.has_skew()
            && cluster.unsettled().is_none()
            && owners.iter().all(is_deleted)
        {
            step.violate(Finding {
                request: Some(delete),
                ..step.broken(
                    "no node tried to collect the tombstone although the cluster is healthy",
                )
            });
        }
    }
}
