//! Requests as reports count them, and the rule for latency. The checks keep their own records.

use std::collections::BTreeMap;

use dynamo_core::{Duration, RequestId};

use super::RequestView;
use crate::time::Time;
use crate::trace::{Access, Ended, EventId, Record, Started, TraceEvent};

/// A request that has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Completed {
    /// The request.
    pub request: RequestId,
    /// Whether it is a read. A delete is a put.
    pub is_get: bool,
    /// When it began.
    pub began: Time,
    /// How long its client waited, retries included.
    pub waited: Duration,
    /// Whether it failed, or its outcome is unknown.
    pub has_failed: bool,
    /// The record of its end.
    pub event: EventId,
}

impl Completed {
    fn new(started: &Started, began: Time, (at, ended, event): (Time, &Ended, EventId)) -> Self {
        Completed {
            request: started.request,
            is_get: matches!(started.access, Access::Get { .. }),
            began,
            waited: at.since(began),
            has_failed: matches!(ended, Ended::Failed(_) | Ended::Unknown(_)),
            event,
        }
    }

    /// A request of a view, if it has ended.
    pub fn of(view: &RequestView) -> Option<Self> {
        let (at, ended, event) = view.ended.as_ref()?;
        Some(Completed::new(&view.started, view.at, (*at, ended, *event)))
    }

    /// A failed request has no latency: quick rejections would make an outage look fast.
    pub fn latency(&self) -> Option<Duration> {
        (!self.has_failed).then_some(self.waited)
    }
}

/// The requests that are in flight, for a report that reads each record once.
#[derive(Clone, Debug, Default)]
pub struct Requests(BTreeMap<RequestId, (Started, Time)>);

impl Requests {
    /// Takes the next record, and returns the request that it ends.
    pub fn see(&mut self, id: EventId, record: &Record) -> Option<(Started, Completed)> {
        let now = record.moment.time;
        match &record.event {
            TraceEvent::OperationStarted(started) => {
                self.0.insert(started.request, (started.clone(), now));
                None
            }
            TraceEvent::OperationEnded { request, ended } => {
                let (started, began) = self.0.remove(request)?;
                let completed = Completed::new(&started, began, (now, ended, id));
                Some((started, completed))
            }
            _ => None,
        }
    }

    /// Whether no request is in flight.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
