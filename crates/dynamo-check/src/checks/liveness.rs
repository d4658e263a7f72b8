//! **liveness**: every operation ends within its client's timeout, retries included, and
//! succeeds if the cluster can serve it (`liveness/availability.rs`).

mod availability;
mod route;
mod setbacks;

use dynamo_core::RequestId;
use dynamo_core::collections::Map;
use dynamo_sim::trace::Ended;
use dynamo_sim::{Finding, Status, Time, TraceEvent};

use crate::causes::{Evidence, Known};
use crate::check::property::{Property, Step, Verdict};

/// The name in run texts and links.
pub(crate) const NAME: &str = "liveness";

/// The check.
#[derive(Clone, Debug, Default)]
pub(crate) struct Liveness {
    /// Open operations: when each must end.
    open: Map<RequestId, Time>,
    availability: availability::Availability,
}

fn overdue(request: RequestId, known: &Known) -> Finding {
    let guilty = vec![known.requests.began(request)];
    Finding { guilty, request: Some(request), ..Finding::plain(NAME, Status::Violated) }
}

impl Property for Liveness {
    fn name(&self) -> &'static str {
        NAME
    }

    fn see(&mut self, step: &mut Step) {
        let now = step.record.moment.time;
        self.availability.see(step);
        match &step.record.event {
            TraceEvent::OperationStarted(started) => {
                self.open.insert(started.request, now + started.patience);
            }
            TraceEvent::OperationEnded { request, ended } => {
                if matches!(ended, Ended::Failed(_) | Ended::Unknown(_))
                    && let Some(evidence) = Evidence::small_zone(*request, step.known)
                {
                    step.report(Some(evidence), step.breach());
                }
                if self.open.remove(request).is_some_and(|due| now > due) {
                    step.violate(overdue(*request, step.known));
                }
            }
            _ => {}
        }
    }

    fn eventually(&self, now: Time, known: &Known) -> Option<Verdict> {
        let (request, _) = self.open.iter().find(|(_, due)| **due < now)?;
        let key = known.oracle.operation(*request).map(|it| it.key.clone());
        Some(Finding { key, ..overdue(*request, known) }.into())
    }
}
