//! What may excuse a failed request.

use dynamo_core::collections::Map;
use dynamo_core::{Duration, Endpoint};
use dynamo_sim::trace::EventId;

use crate::causes::Evidence;

#[derive(Clone, Copy, Debug)]
pub(super) enum Setback {
    Handicap(Evidence),
    /// A suspicion that began after the replicas were chosen. It can only cost a fallback.
    LateSuspicion(Evidence),
    Delay(Duration),
}

/// What went wrong between two endpoints. It explains a failure only if the request needed both.
pub(super) type Incident = (EventId, [Endpoint; 2], Setback);

/// The incidents that concern all open requests. A copy for each request would take quadratic memory.
#[derive(Clone, Debug, Default)]
pub(super) struct Common(Map<([Endpoint; 2], bool), Vec<Incident>>);

impl Common {
    /// `latest` is the start of the latest request. Each request needs only the first of a kind.
    pub(super) fn add(&mut self, incident: Incident, latest: EventId) {
        let kind = (incident.1, matches!(incident.2, Setback::Handicap(_)));
        let earlier = self.0.entry(kind).or_default();
        if earlier.last().is_none_or(|it| it.0 < latest) {
            earlier.push(incident);
        }
    }

    /// The first incident of each kind after an event.
    pub(super) fn since(&self, began: EventId) -> impl Iterator<Item = &Incident> {
        self.0.values().filter_map(move |all| all.get(all.partition_point(|it| it.0 < began)))
    }
}
