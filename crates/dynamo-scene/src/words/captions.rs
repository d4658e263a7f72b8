//! The sentence of a single record, as the steps of a run word it.

use dynamo_core::Fact;
use dynamo_sim::{EventId, Time, Trace, TraceEvent, View};

use super::{Names, fault_section};
use crate::letters::Letters;
use crate::steps::{Narrator, is_handoff, noted};

/// A sentence on what happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    /// The record that it tells of.
    pub id: EventId,
    /// When that was.
    pub at: Time,
    /// The sentence.
    pub text: String,
    /// The section of the paper; empty if there is none.
    pub section: &'static str,
}

/// What a record tells a reader; none if it is only a step on the way. The view, at or after the
/// record, lends the letters of versions.
pub fn caption(trace: &Trace, view: &View, id: EventId) -> Option<Caption> {
    let record = trace.get(id)?;
    let section = match (&record.event, noted(record)) {
        (_, Some((_, Fact::LateAnswer { .. }))) => return None,
        (TraceEvent::Noted { fact, .. }, _) if fact.is_background() => return None,
        (_, Some((_, fact))) => fact.section(),
        (TraceEvent::DiskChanged { fault, .. }, _) => fault_section(*fault),
        (TraceEvent::DiskCompleted { .. }, _) => "4.4",
        (TraceEvent::OperationEnded { .. } | TraceEvent::OperationRetried { .. }, _) => "4.5",
        (TraceEvent::NodeStarted { .. } | TraceEvent::NodeCrashed { .. }, _) => "4.6",
        (TraceEvent::MessageArrived { sent }, _) if is_handoff(trace.message(*sent)?.1) => "4.6",
        (TraceEvent::MessageArrived { .. }, _) => "4.9",
        (TraceEvent::OperationStarted(_) | TraceEvent::DiskRecovered { .. }, _) => "5",
        _ => "",
    };
    let (engine, letters) = (view.engine, &|key: &_| Letters::of(view, Some(key)));
    let text =
        Narrator { engine, letters, ..Narrator::new(trace, id, Names::of(view)) }.sentence()?;
    Some(Caption { id, at: record.moment.time, text, section })
}
