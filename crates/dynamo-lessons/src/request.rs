//! Finds the client request that an event belongs to.

use dynamo_core::RequestId;
use dynamo_sim::trace::{Access, Ended, EventId, Started, Trace};
use dynamo_sim::{Moment, TraceEvent};

/// A client request.
pub(crate) struct Request<'a> {
    pub started: &'a Started,
    pub sent: Moment,
    /// The command that sent it.
    pub cause: Option<EventId>,
    /// Present only if the request was found through its response.
    pub response: Option<&'a Ended>,
}

impl<'a> Request<'a> {
    /// The request that an event belongs to.
    pub(crate) fn of(trace: &'a Trace, event: EventId) -> Option<Self> {
        let (name, response) = match &trace.get(event)?.event {
            TraceEvent::OperationEnded { request, ended } => (request.to_string(), Some(ended)),
            TraceEvent::Noted { fact, .. } | TraceEvent::ClientNoted { fact, .. } => {
                (fact.fields().into_iter().find(|(field, _)| *field == "request")?.1, None)
            }
            _ => return None,
        };
        Some(Request { response, ..Request::before(trace, event, &|it| it.to_string() == name)? })
    }

    /// A request starts shortly before its events, so this searches backwards.
    pub(crate) fn before(
        trace: &'a Trace,
        event: EventId,
        is: &dyn Fn(RequestId) -> bool,
    ) -> Option<Self> {
        (0..event.0).rev().find_map(|id| {
            let record = trace.get(EventId(id))?;
            let TraceEvent::OperationStarted(started) = &record.event else { return None };
            let (sent, cause) = (record.moment, record.cause);
            is(started.request).then_some(Request { started, sent, cause, response: None })
        })
    }

    /// Whether the value written, or one of the values read, passes a test.
    pub(crate) fn has_value(&self, test: impl Fn(&str) -> bool) -> bool {
        match (&self.started.access, self.response) {
            (Access::Put { value: Some(value), .. }, _) => test(value.as_str()),
            (_, Some(Ended::Found { siblings })) => {
                siblings.iter().filter_map(|sibling| sibling.text()).any(test)
            }
            _ => false,
        }
    }
}
