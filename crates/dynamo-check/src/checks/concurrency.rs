//! **concurrency**: siblings are concurrent.
//!
//! Always: of two siblings, on a disk or in an answer, neither had seen the other. Judged at every
//! change of a disk and every answer. A put that was sent again may have two dots; each is judged by
//! itself, on disks only. A read that returns such a put although it was replaced is counted:
//! at-least-once delivery cannot prevent that.

use dynamo_core::collections::Set;
use dynamo_core::{RequestId, Versioning};
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::Ended;

use crate::causes::Evidence;
use crate::check::property::{Property, Step};
use crate::oracle::{Oracle, StoreChange, writers};

/// The name in run texts and links.
pub(crate) const NAME: &str = "concurrency";

/// The check.
#[derive(Clone, Debug, Default)]
pub(crate) struct Concurrency;

/// A sibling that another one had seen.
fn outdated(siblings: &Set<RequestId>, oracle: &Oracle) -> Option<RequestId> {
    oracle.puts.outdated(siblings).find(|put| !oracle.puts.has_two_dots(*put))
}

/// A put with two dots, held with one that a sibling had seen.
fn outdated_dot(change: &StoreChange, oracle: &Oracle) -> Option<RequestId> {
    let held = oracle.at(&change.key, &change.place)?;
    let mut with_two_dots = held.siblings().filter(|(_, it)| oracle.puts.has_two_dots(it.request));
    let outdated = with_two_dots.find(|(dot, _)| oracle.puts.had_seen(held, dot));
    outdated.map(|(_, sibling)| sibling.request)
}

impl Property for Concurrency {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        let (known, oracle) = (step.known, &step.known.oracle);
        let has_clocks = known.cluster.setup().config.versions == Versioning::Clocks;
        let report = |step: &mut Step, put: Option<RequestId>| {
            if let Some(put) = put {
                // Plain clocks cannot tell which of a put's two versions a client had seen.
                let evidence = Evidence::truncated(put, known)
                    .or_else(|| Evidence::repeated(put, known).filter(|_| has_clocks))
                    .or_else(|| Evidence::forgery(put, known));
                step.report(evidence, step.breach_of(put));
            }
        };
        for change in &step.known.changes {
            report(step, outdated(&change.held, oracle));
            report(step, outdated_dot(change, oracle));
        }
        if let TraceEvent::OperationEnded { ended: Ended::Found { siblings }, .. } =
            &step.record.event
        {
            let siblings = writers(siblings);
            report(step, outdated(&siblings, oracle));
            if let Some(put) = oracle.superseded_duplicate(&siblings) {
                step.report(Evidence::repeated(put, known), step.breach_of(put));
            }
        }
    }
}
