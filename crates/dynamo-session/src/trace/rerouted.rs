//! Finds where a run differs from version 0.2.1, which forwarded a request to the fallback of an
//! unreachable first replica even if other primaries were healthy.

use dynamo_core::{Fact, Strictness};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Run, TraceEvent};

/// The first forward that passes over the first replica to another primary, with a fallback at hand.
pub(crate) fn first(run: &Run) -> Option<EventId> {
    let mut cursor = run.cursor();
    run.trace().iter().find_map(|(id, record)| {
        let TraceEvent::Noted {
            node,
            fact: Fact::Forwarded { request, to } | Fact::CoordinatorChosen { request, to, .. },
        } = &record.event
        else {
            return None;
        };
        cursor.seek(run, record.moment);
        let view = cursor.view();
        let started = &view.requests.get(request)?.started;
        let list = view.membership(*node).ring.preference(&started.key, view.founding.n());
        let has_fallback = view.settings.config.hinted_handoff
            && matches!(started.strictness, Strictness::Sloppy | Strictness::Primaries(_))
            && !list.others().is_empty();
        (has_fallback && list.primaries()[1..].contains(to)).then_some(id)
    })
}
