//! **identity**: no two writes get one dot.
//!
//! Always: a node names a write after its own process, and the counters of one actor on one key only
//! grow. A put that is stored already keeps its dot. Judged whenever a disk gives a dot.
//!
//! A plain vector clock or a timestamp is the one that the reference model gives the put
//! (`model/schemes.rs`).

use dynamo_core::clock::{Actor, Dot};
use dynamo_core::collections::{Map, Set};
use dynamo_core::{Boot, ClientId, Key, NodeId, Operation, Outcome, RequestId};
use dynamo_sim::trace::DiskFault;
use dynamo_sim::{Finding, TraceEvent};

use crate::by_request::by_age;
use crate::causes::Evidence;
use crate::check::property::{Property, Step};

/// The name in run texts and links.
pub(crate) const NAME: &str = "identity";

const DEVIATION: &str =
    "its vector clock or timestamp is not the one that its coordinator must give it";

/// The check.
#[derive(Clone, Debug, Default)]
pub(crate) struct Identity {
    processes: Map<NodeId, Boot>,
    /// The last counter of every actor on a key.
    counters: Map<(Key, Actor), u64>,
    dots: Set<((u32, ClientId), Dot)>,
}

impl Identity {
    fn is_own(&self, node: NodeId, actor: &Actor) -> bool {
        let process = self.processes.get(&node);
        *actor == Actor::named(node) || process.is_some_and(|process| *process == actor.boot)
    }

    /// Takes a dot for used; returns whether its counter is new.
    fn use_dot(&mut self, key: &Key, dot: Dot) -> bool {
        let last = self.counters.entry((key.clone(), dot.actor)).or_default();
        let is_new = dot.counter > *last;
        *last = dot.counter.max(*last);
        is_new
    }

    fn judge(&mut self, node: NodeId, key: Key, put: RequestId, dot: Dot, step: &mut Step) {
        if !self.dots.insert((by_age(put), dot)) {
            return;
        }
        let (is_new, is_own) = (self.use_dot(&key, dot), self.is_own(node, &dot.actor));
        if !is_new || !is_own {
            let (request, key, node) = (Some(put), Some(key), Some(node));
            let evidence = Evidence::reused_id(put, step.known).filter(|_| is_own);
            step.report(evidence, Finding { request, key, node, ..step.breach() });
        }
    }
}

impl Property for Identity {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        if let Some(put) = step.known.schemes.deviation {
            step.violate(Finding { request: Some(put), ..step.broken(DEVIATION) });
        }
        match &step.record.event {
            TraceEvent::NodeStarted { boot } => {
                self.processes.insert(boot.node, *boot);
            }
            TraceEvent::DiskCompleted { node, outcome: Outcome::Updated { dot, .. }, .. }
                if let Some(Operation::Update { slot, request, .. }) = step.operation() =>
            {
                self.judge(*node, slot.key.clone(), *request, *dot, step);
            }
            // The disk had finished the write before the crash, though no process heard of it.
            TraceEvent::DiskChanged { fault: DiskFault::Finished, slots, .. } => {
                for (slot, versions) in slots {
                    for (dot, sibling) in versions.iter().flat_map(|it| it.siblings()) {
                        self.dots.insert((by_age(sibling.request), *dot));
                        self.use_dot(&slot.key, *dot);
                    }
                }
            }
            _ => {}
        }
    }
}
