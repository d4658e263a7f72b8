//! A read returns or supersedes every version that was acknowledged, or returned to any client,
//! before it began, and it returns none that was superseded. This also applies to keys with siblings.

use dynamo_core::collections::{Map, Set};
use dynamo_core::{Key, RequestId, Shared, Sibling};
use dynamo_sim::trace::{Access, Ended, Started};
use dynamo_sim::{Finding, TraceEvent};

use crate::causes::{Evidence, Known};
use crate::check::property::Step;
use crate::check::{Named, names};
use crate::oracle::writers;

type Versions = Shared<Set<RequestId>>;

#[derive(Clone, Debug, Default)]
pub(super) struct Reads {
    /// The newest versions of each key that reads have returned.
    returned: Map<Key, Versions>,
    /// For each open read, the newest versions of its key that reads had returned when it began.
    open: Map<RequestId, Versions>,
}

impl Reads {
    pub(super) fn see(&mut self, event: &TraceEvent) {
        if let TraceEvent::OperationStarted(Started { request, key, access, .. }) = event
            && matches!(access, Access::Get { .. })
        {
            self.open.insert(*request, self.returned.get(key).cloned().unwrap_or_default());
        }
    }

    /// Returns whether the request is a read with an anomaly.
    pub(super) fn ended(&mut self, request: RequestId, ended: &Ended, step: &mut Step) -> bool {
        let (known, puts) = (step.known, &step.known.oracle.puts);
        let (Some(before), Ended::Found { siblings }, Some(get)) =
            (self.open.remove(&request), ended, known.oracle.operation(request))
        else {
            return false;
        };
        let found = writers(siblings);
        let is_missed = |put: &RequestId| !found.contains(put) && !puts.is_covered(*put, &found);
        let missed = missed_write(get, siblings, &found, known)
            .or_else(|| before.iter().copied().find(|it| is_missed(it) && !puts.is_erased(*it)));
        let anomaly = missed.or_else(|| known.oracle.superseded_duplicate(&found));
        let returned = Shared::make_mut(self.returned.entry(get.key.clone()).or_default());
        returned.retain(is_missed);
        returned.extend(found.iter().copied());
        let Some(put) = anomaly else { return false };
        let name = names::name(put, known);
        let (what, evidence) = match missed {
            Some(_) => (format!("did not return {name}"), Evidence::stale(put, get, &found, known)),
            None => (format!("returned the superseded {name}"), Evidence::repeated(put, known)),
        };
        let breach =
            Finding { request: Some(request), key: Some(get.key.clone()), ..step.breach() };
        let statement = Some(format!("{} {what}", names::subject(&breach, known)));
        step.report_naming(Named::All, evidence, Finding { statement, ..breach });
        true
    }
}

/// The newest write that was acknowledged before a read began and that the read does not reflect.
fn missed_write(
    get: &Started,
    siblings: &[Sibling],
    found: &Set<RequestId>,
    known: &Known,
) -> Option<RequestId> {
    let (began, oracle) = (known.requests.began(get.request), &known.oracle);
    let is_earlier = |put: &RequestId| oracle.puts.acknowledged(*put).is_some_and(|it| it < began);
    let newest = oracle.read(siblings)?.acks.last().map(|it| it.write);
    let stale = newest.filter(|it| oracle.misses(siblings, *it));
    stale.or_else(|| oracle.puts.missing_from(found, &get.key).into_iter().rfind(is_earlier))
}
