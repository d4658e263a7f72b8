//! What an explanation is written from.

use dynamo_analysis::causality::Question;
use dynamo_check::audit::{Audit, Flag};
use dynamo_core::RequestId;
use dynamo_sim::trace::{Ended, EventId};
use dynamo_sim::{Moment, Run, TraceEvent};

use crate::steps::RunStep;

/// A run with what has been read from all of its records.
#[derive(Clone, Copy)]
pub struct Sources<'a> {
    /// The run.
    pub run: &'a Run,
    /// Its wrong results.
    pub audit: &'a Audit,
    /// Its steps.
    pub steps: &'a [RunStep],
    /// The records in which nodes crashed or restarted, or hints were delivered.
    pub outages: &'a [EventId],
    /// The records of its commands.
    pub commands: &'a [EventId],
    /// The first moment that is shown.
    pub start: Moment,
}

/// What is wrong with the result in question.
pub fn flag(audit: &Audit, question: &Question) -> Option<Flag> {
    audit.flags().iter().rfind(|flag| *question == Question::Event(flag.event)).cloned()
}

/// The request whose result a question is about, and the puts whose versions it returned.
pub fn result(run: &Run, question: &Question) -> Option<(RequestId, Vec<RequestId>)> {
    let Question::Event(id) = question else { return None };
    match &run.trace().get(*id)?.event {
        TraceEvent::OperationEnded { request, ended: Ended::Found { siblings } } => {
            Some((*request, siblings.iter().map(|sibling| sibling.request).collect()))
        }
        TraceEvent::OperationEnded { request, .. } => Some((*request, Vec::new())),
        _ => None,
    }
}
