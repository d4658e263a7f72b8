//! **answers**: a write that "certainly failed" is nowhere.
//!
//! Always: no disk holds a put, has ever held it or is about to store it, once its client was told
//! that it certainly failed. Judged when a put fails, and then at every change of a disk. That a put
//! which is "ok" lies on W nodes is judged by *quorum*.

use dynamo_core::collections::Map;
use dynamo_core::{Fact, NodeId, RequestId};
use dynamo_sim::trace::{Ended, EventId};
use dynamo_sim::{Finding, TraceEvent};

use crate::causes::{Evidence, Known};
use crate::check::property::{Property, Step};

/// The name in run texts and links.
pub(crate) const NAME: &str = "answers";

/// The check.
#[derive(Clone, Debug, Default)]
pub(crate) struct Answers {
    /// Puts whose clients were told that they certainly failed, and when.
    failed: Map<RequestId, EventId>,
    /// When coordinators refused puts.
    refused: Map<RequestId, EventId>,
    /// Puts that were taken by a process that had started after their refusal.
    forgotten: Map<RequestId, Evidence>,
}

impl Answers {
    fn report(&mut self, put: RequestId, node: Option<NodeId>, step: &mut Step) {
        let mut breach = step.breach();
        // One wrong answer is one breach, wherever the value goes from here.
        breach.guilty.extend(self.failed.remove(&put).filter(|told| *told != step.id));
        let key = step.known.oracle.puts.key_of(put).cloned();
        let evidence = self.forgotten.get(&put).copied();
        step.report(evidence, Finding { request: Some(put), key, node, ..breach });
    }

    /// A node coordinates a put or hands it on.
    fn taken(&mut self, by: NodeId, put: RequestId, known: &Known) {
        let refused = self.refused.get(&put);
        if let Some(it) = refused.and_then(|at| Evidence::forgotten_rejection(by, *at, known)) {
            self.forgotten.insert(put, it);
        }
    }
}

impl Property for Answers {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        let (id, known) = (step.id, step.known);
        if !self.failed.is_empty() {
            for change in &known.changes {
                let put = change.held.iter().find(|put| self.failed.contains_key(put));
                if let Some(put) = put {
                    self.report(*put, Some(change.place.0), step);
                }
            }
        }
        match &step.record.event {
            TraceEvent::Noted { node, fact } => match fact {
                Fact::RequestRejected { request, .. } => {
                    self.refused.insert(*request, id);
                }
                Fact::Coordinates { request, .. }
                | Fact::Forwarded { request, .. }
                | Fact::CoordinatorChosen { request, .. } => {
                    self.taken(*node, *request, known);
                }
                _ => {}
            },
            TraceEvent::OperationEnded { request, ended: Ended::Failed(_) }
                if known.oracle.puts.key_of(*request).is_some() =>
            {
                self.failed.insert(*request, id);
                let writer = known.oracle.writer_of(*request);
                let writer = writer.filter(|node| !known.cluster.is_down(*node));
                if writer.is_some() || known.oracle.puts.was_stored(*request) {
                    self.report(*request, writer, step);
                }
            }
            _ => {}
        }
    }
}
