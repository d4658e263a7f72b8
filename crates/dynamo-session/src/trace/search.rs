//! Searches for an event, one slice of the run at a time, so that the user can stop it.

use dynamo_core::Duration;
use dynamo_sim::trace::{Condition, EventId};
use dynamo_sim::{Moment, Time};

use super::shared::SharedRun;

/// How far after the current moment a search ends. It goes on to the horizon if that is later.
const REACH: Duration = Duration::seconds(60);

/// A search for the next event that fulfils a condition.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Search {
    /// The condition.
    pub condition: Condition,
    /// The time at which the search began.
    pub from: Time,
    /// The time at which it ends without a result.
    pub bound: Time,
    /// How many records have been searched.
    read: usize,
}

/// How far a search has come.
pub(crate) enum Progress {
    /// The event happens at this time.
    Found(EventId, Time),
    /// It does not happen before this time.
    NotBefore(Time),
    /// More of the run has to be simulated.
    Unfinished(Search),
}

impl Search {
    /// A search from a moment on.
    pub fn new(condition: Condition, run: &SharedRun, now: Moment) -> Self {
        let bound = run.horizon().max(now.time + REACH).min(run.limit());
        Search { condition, from: now.time, bound, read: run.events_at(now) }
    }

    /// Reads the records that have been simulated since the last call.
    pub(crate) fn read_on(self, shared: &SharedRun) -> Progress {
        let run = shared.get();
        let found = self.condition.first(run.trace(), self.read);
        match found.and_then(|id| Some((id, run.trace().get(id)?.moment.time))) {
            Some((id, time)) if time <= self.bound => Progress::Found(id, time),
            _ if shared.known_until() >= self.bound || shared.index().full => {
                Progress::NotBefore(self.bound.min(shared.limit()))
            }
            _ => Progress::Unfinished(Search { read: run.trace().len(), ..self }),
        }
    }
}
