//! **metadata**: contexts grow with the processes that coordinate, not with the clients that ask.
//!
//! Always: every actor in the context of a set on a disk is a process that has given a put of this
//! key a dot, with no counter beyond its last. So there are no more siblings than writes. A plain
//! clock has no more pairs than `clock-pairs` allows (4.4). Judged at every change of a disk.

use dynamo_core::clock::{Actor, Dot, VectorClock};
use dynamo_core::collections::Map;
use dynamo_core::versions::Mark;
use dynamo_core::{Key, Operation, Outcome, Versions};
use dynamo_sim::trace::DiskFault;
use dynamo_sim::{Finding, Setup, TraceEvent};

use crate::causes::Evidence;
use crate::check::property::{Property, Step};

/// The name in run texts and links.
pub(crate) const NAME: &str = "metadata";

/// The check.
#[derive(Clone, Debug)]
pub(crate) struct Metadata {
    most_pairs: usize,
    /// For every key the last counter of every actor.
    counters: Map<Key, VectorClock>,
}

impl Metadata {
    /// The check for runs with this setup.
    pub(crate) fn new(setup: &Setup) -> Self {
        let most_pairs = setup.config.clock_pairs.into();
        Metadata { most_pairs, counters: Map::new() }
    }

    fn judge(&mut self, key: &Key, held: &Versions, step: &mut Step) {
        let counters = self.counters.entry(key.clone()).or_default();
        let context = held.context();
        let is_known = |actor: &Actor| context.highest(actor) <= counters.counter(actor);
        let is_short = |mark| match mark {
            Mark::Clock(clock) => VectorClock::len(clock) <= self.most_pairs,
            Mark::Dot(_) | Mark::Stamp(_) => true,
        };
        let forgery = |actor: &Actor| {
            let dot = Dot { actor: *actor, counter: context.highest(actor) };
            Evidence::forged_dot(key, &dot, step.known)
        };
        let actors = context.actors();
        let too_long = (!held.siblings().all(|(dot, _)| is_short(held.mark(dot)))).then_some(None);
        let all = actors.iter().filter(|it| !is_known(it)).map(forgery).chain(too_long);
        if let Some(evidence) = all.reduce(Option::and) {
            step.report(evidence, Finding { key: Some(key.clone()), ..step.breach() });
        }
    }
}

impl Property for Metadata {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        match &step.record.event {
            TraceEvent::DiskCompleted { outcome, .. }
                if let Some(Operation::Update { slot, .. } | Operation::Merge { slot, .. }) =
                    step.operation() =>
            {
                if let Outcome::Updated { dot, .. } = outcome {
                    let counters = self.counters.entry(slot.key.clone()).or_default();
                    counters.raise(dot.actor, dot.counter);
                }
                if let Outcome::Updated { versions, .. } | Outcome::Merged { versions, .. } =
                    outcome
                {
                    self.judge(&slot.key, versions, step);
                }
            }
            TraceEvent::DiskChanged { fault, slots, .. } => {
                for (slot, versions) in slots {
                    let Some(versions) = versions else { continue };
                    if *fault == DiskFault::Finished {
                        let counters = self.counters.entry(slot.key.clone()).or_default();
                        for (dot, _) in versions.siblings() {
                            counters.raise(dot.actor, dot.counter);
                        }
                    }
                    self.judge(&slot.key, versions, step);
                }
            }
            _ => {}
        }
    }
}
