//! How the write that a caption announces will end.

use dynamo_analysis::writes::{EndedWrite, Fate};
use dynamo_core::Endpoint;
use dynamo_core::id::Subject;
use dynamo_sim::TraceEvent;

use super::narrator::{MOST_READ, Narrator};

impl Narrator<'_> {
    /// How the write that its record announces will end, unless that is open at the next command.
    pub(super) fn fate(&self, subject: &Subject, to: Endpoint) -> Option<Fate> {
        for (id, record) in self.trace.iter_from(self.id.0 as usize).take(MOST_READ) {
            let is_later = self.step.is_some_and(|step| step.end <= record.moment);
            if is_later && matches!(record.event, TraceEvent::CommandApplied { .. }) {
                break;
            }
            if let Some(write) = EndedWrite::ended_by(self.trace, id)
                && write.subject == *subject
                && to == write.to.into()
            {
                return Some(write.fate);
            }
        }
        None
    }
}
