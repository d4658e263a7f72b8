//! **domination**: a version is dropped only for one that had seen it.
//!
//! Always: a disk that holds a put, or is offered it, and does not hold it afterwards, holds a put
//! that had seen it. Judged at every write, also at one that a disk ignores as known. Where versions
//! have dots, each of the two dots of a put that was sent again is judged by itself.

use dynamo_core::clock::Dot;
use dynamo_core::{RequestId, Versioning};
use dynamo_sim::{Finding, Setup};

use crate::causes::Evidence;
use crate::check::property::{Property, Step};
use crate::oracle::{Oracle, StoreCause, StoreChange};

/// The name in run texts and links.
pub(crate) const NAME: &str = "domination";

/// The check.
#[derive(Clone, Debug)]
pub(crate) struct Domination {
    has_dots: bool,
}

impl Domination {
    /// The check for runs with this setup.
    pub(crate) fn new(setup: &Setup) -> Self {
        Domination { has_dots: setup.config.versions == Versioning::Dotted }
    }

    /// A put that was dropped with a dot that no held version had seen.
    fn dropped_dot(&self, change: &StoreChange, oracle: &Oracle) -> Option<RequestId> {
        let held = oracle.at(&change.key, &change.place).filter(|_| self.has_dots)?;
        let unseen = |(dot, _): &&(Dot, RequestId)| !oracle.puts.had_seen(held, dot);
        change.dropped.iter().find(unseen).map(|(_, put)| *put)
    }
}

impl Property for Domination {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        let oracle = &step.known.oracle;
        let writes = step.known.changes.iter().chain(oracle.ignored());
        for change in writes.filter(|change| change.cause == StoreCause::Write) {
            let dropped = change.offered.difference(&change.held).copied();
            let unseen = dropped.filter(|put| !oracle.puts.is_covered(*put, &change.held));
            let mut puts = unseen.chain(self.dropped_dot(change, oracle));
            let evidence = |put| Evidence::discarded(put, step.known);
            if let Some((put, evidence)) = Evidence::weakest(&mut puts, &evidence) {
                step.report(
                    evidence,
                    Finding { node: Some(change.place.0), ..step.breach_of(put) },
                );
            }
        }
    }
}
