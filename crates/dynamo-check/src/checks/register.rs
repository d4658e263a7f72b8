//! **register**: a key looks like one copy (it is linearizable).
//!
//! Always. Dynamo does not promise it, not even with R + W > N, so an anomaly is counted if the
//! settings or a fault explain it. Judged when an operation ends.
//!
//! Every read, with or without siblings, reflects all that was acknowledged or read before it began
//! (`register/reads.rs`).
//!
//! Until a key answers with siblings, its operations must also fit one order. The operations of a
//! value are its put and the gets that returned it. There is such an order if and only if there are
//! no two values such that an operation of each had ended before one of the other began (Gibbons and
//! Korach, "Testing Shared Memories", for values that differ).
//!
//! A put whose end is unknown belongs to that order if somebody has read it. After a deletion,
//! answers with nothing are left out of it.

mod reads;

use dynamo_core::collections::{Map, Set};
use dynamo_core::{Key, RequestId};
use dynamo_sim::trace::{Access, Ended, EventId, Started};
use dynamo_sim::{Finding, TraceEvent};

use crate::causes::Evidence;
use crate::check::property::{Property, Step};
use crate::check::{Named, names};

/// The name in run texts and links.
pub(crate) const NAME: &str = "register";

/// The operations of one value.
#[derive(Clone, Copy, Debug, Default)]
struct Span {
    first_end: Option<EventId>,
    /// `None` for the value that was there at first.
    last_begin: Option<EventId>,
}

impl Span {
    fn ended_before(&self, other: &Span) -> bool {
        self.first_end.is_some_and(|end| other.last_begin.is_some_and(|begin| end < begin))
    }
}

/// The values of one key; `None` is the one that was there at first.
type Spans = Map<Option<RequestId>, Span>;

/// The check.
#[derive(Clone, Debug, Default)]
pub(crate) struct Register {
    keys: Map<Key, Spans>,
    /// Keys that have answered with siblings or were counted already.
    left_out: Set<Key>,
    deleted: Set<Key>,
    reads: reads::Reads,
}

impl Register {
    fn began(&mut self, id: EventId, started: &Started) {
        if let Access::Put { value, .. } = &started.access {
            if value.is_none() {
                self.deleted.insert(started.key.clone());
            }
            let span = Span { first_end: None, last_begin: Some(id) };
            let spans = self.keys.entry(started.key.clone()).or_default();
            spans.insert(Some(started.request), span);
        }
    }

    fn ended(&mut self, request: RequestId, ended: &Ended, step: &mut Step) {
        let began = step.known.requests.began(request);
        let Some(Started { key, .. }) = step.known.oracle.operation(request) else { return };
        if self.reads.ended(request, ended, step) {
            self.left_out.insert(key.clone());
        }
        if self.left_out.contains(key) {
            return;
        }
        let value = match ended {
            Ended::Stored => Some(request),
            Ended::Found { siblings } => match &siblings[..] {
                [] if self.deleted.contains(key) => return,
                [] => None,
                [sibling] => Some(sibling.request),
                _ => {
                    self.left_out.insert(key.clone());
                    return;
                }
            },
            Ended::Failed(_) | Ended::Unknown(_) => return,
        };
        let spans = self.keys.entry(key.clone()).or_default();
        let first = Span { first_end: Some(EventId(0)), ..Span::default() };
        let span = spans.entry(value).or_insert(first);
        span.first_end.get_or_insert(step.id);
        span.last_begin = span.last_begin.max(Some(began));
        let span = *span;
        let mut others = spans.iter().filter(|(other, _)| **other != value);
        let clashes = |other: &Span| span.ended_before(other) && other.ended_before(&span);
        if let Some((other, _)) = others.find(|(_, other)| clashes(other)) {
            let evidence = Evidence::reordered([value, *other], step.known);
            self.left_out.insert(key.clone());
            let breach =
                Finding { request: Some(request), key: Some(key.clone()), ..step.breach() };
            let what = format!(
                "{} fits no single order of the key's operations",
                names::subject(&breach, step.known)
            );
            step.report_naming(Named::All, evidence, Finding { statement: Some(what), ..breach });
        }
    }
}

impl Property for Register {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        self.reads.see(&step.record.event);
        match &step.record.event {
            TraceEvent::OperationStarted(started) => self.began(step.id, started),
            TraceEvent::OperationEnded { request, ended } => self.ended(*request, ended, step),
            _ => {}
        }
    }
}
