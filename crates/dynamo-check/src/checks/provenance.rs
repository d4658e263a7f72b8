//! **provenance**: no value is invented.
//!
//! Always: every value that a disk stores or an answer returns is the value of an earlier put of
//! that key; one dot names one put; and one process gives a put one dot, however often its client
//! sends it. A second process does so only for a cause in `causes/trails.rs`. Judged at every change of a disk and every answer.

use dynamo_core::clock::Dot;
use dynamo_core::collections::Map;
use dynamo_core::{Boot, ClientId, Key, Outcome, RequestId, Shared, Sibling};
use dynamo_sim::trace::{Access, Ended};
use dynamo_sim::{Finding, TraceEvent};

use crate::by_request::by_age;
use crate::causes::Evidence;
use crate::check::property::{Property, Step};
use crate::oracle::Oracle;

/// The name in run texts and links.
pub(crate) const NAME: &str = "provenance";

const NEEDLESS_REPEAT: &str =
    "it was coordinated twice, although no retry, duplicate, timeout or failure explains that";

/// The check.
#[derive(Clone, Debug, Default)]
pub(crate) struct Provenance {
    puts: Map<Key, Shared<Map<Dot, RequestId>>>,
    /// The dot that each process gave a put.
    dots: Map<((u32, ClientId), Boot), Dot>,
}

fn breach(step: &Step, key: &Key, put: RequestId) -> Finding {
    Finding { key: Some(key.clone()), ..step.breach_of(put) }
}

/// Whether this is the value of a put of this key.
fn is_genuine(oracle: &Oracle, key: &Key, sibling: &Sibling) -> bool {
    oracle.operation(sibling.request).is_some_and(|put| {
        let is_written =
            matches!(&put.access, Access::Put { value, .. } if *value == sibling.value);
        is_written && put.key == *key
    })
}

impl Property for Provenance {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        let oracle = &step.known.oracle;
        for change in &step.known.changes {
            let held = oracle.at(&change.key, &change.place);
            let names = Shared::make_mut(self.puts.entry(change.key.clone()).or_default());
            for (dot, sibling) in held.into_iter().flat_map(|versions| versions.siblings()) {
                let named = *names.entry(*dot).or_insert(sibling.request);
                let put = sibling.request;
                if !is_genuine(oracle, &change.key, sibling) {
                    step.violate(breach(step, &change.key, put));
                } else if named != put {
                    let evidence = [put, named].into_iter().find_map(|it| {
                        Evidence::reused_id(it, step.known).or(Evidence::forgery(it, step.known))
                    });
                    step.report(evidence, breach(step, &change.key, put));
                } else if oracle.puts.has_two_dots(put)
                    && Evidence::repeated(put, step.known).is_none()
                {
                    let statement = Some(NEEDLESS_REPEAT.into());
                    step.violate(Finding { statement, ..breach(step, &change.key, put) });
                }
            }
        }
        match &step.record.event {
            TraceEvent::DiskCompleted { outcome: Outcome::Updated { dot, versions }, .. } => {
                let mut siblings = versions.siblings();
                let written = siblings.find(|(it, _)| *it == dot).map(|(_, it)| it.request);
                // Clocks and timestamps name nodes, not processes.
                let Some(put) = written.filter(|_| dot.actor.boot.nonce != 0) else { return };
                let given = *self.dots.entry((by_age(put), dot.actor.boot)).or_insert(*dot);
                if let Some(key) = oracle.puts.key_of(put).filter(|_| given != *dot) {
                    step.report(Evidence::forgery(put, step.known), breach(step, key, put));
                }
            }
            TraceEvent::OperationEnded { request, ended: Ended::Found { siblings } } => {
                let Some(key) = oracle.key_of_get(*request) else { return };
                for sibling in siblings.iter().filter(|it| !is_genuine(oracle, key, it)) {
                    step.violate(breach(step, key, sibling.request));
                }
            }
            _ => {}
        }
    }
}
