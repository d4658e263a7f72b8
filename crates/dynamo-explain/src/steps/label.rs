//! The label of a link to a record.

use dynamo_analysis::letters::Letters;
use dynamo_core::Fact;
use dynamo_sim::trace::{EventId, Trace};
use dynamo_sim::{TraceEvent, View};

use crate::phrases::Names;
use crate::steps::{Narrator, noted};

/// A record in one sentence that does not depend on its step; none for routine events. The view, at
/// or after the record, supplies only names and the letters of versions.
pub fn record_label(trace: &Trace, view: &View, id: EventId) -> Option<String> {
    let record = trace.get(id)?;
    let is_late_response = matches!(noted(record), Some((_, Fact::LateResponse { .. })));
    let is_background =
        matches!(&record.event, TraceEvent::Noted { fact, .. } if fact.is_background());
    if is_late_response || is_background {
        return None;
    }
    let letters = &|key: &_| Letters::of(view, Some(key));
    Narrator { engine: view.engine, letters, ..Narrator::new(trace, id, Names::of(view)) }
        .sentence()
}
