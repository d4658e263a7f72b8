//! The parts of an explanation that need the run's steps or captions: its moment and some sentences.

pub mod delay;
mod faults;
pub mod opening;
pub(crate) mod spread;

use dynamo_analysis::causality::Question;
use dynamo_sim::trace::Ended;
use dynamo_sim::{Moment, Run, TraceEvent};

use super::subject::StepKind;
use super::timeline::RunStep;

/// The moment at which the answer to a question is visible. That of a put includes its hints.
pub fn moment(run: &Run, steps: &[RunStep], question: &Question) -> Option<Moment> {
    let record = match question {
        Question::Event(id) => run.trace().get(*id)?,
        Question::Replica { at, .. } => return Some(*at),
    };
    let last = match record.event {
        TraceEvent::OperationEnded { request, ended: Ended::Stored } => {
            let is_own = |it: &&RunStep| matches!(it.kind, StepKind::Request | StepKind::Hint);
            steps.iter().filter(is_own).rfind(|it| it.requests == [request])
        }
        _ => None,
    };
    Some(last.map_or(record.moment, |it| it.end.max(record.moment)))
}
