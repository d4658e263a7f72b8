//! Stretches of motion that only hindsight explains: a wait matters if its timer expires, and two
//! puts conflict if a replica keeps both. A passage has one caption, in place of the cues within it.
//! It is no step, so it moves no stop and changes no still picture.

mod conflicts;
mod hints;
mod timeouts;

use dynamo_analysis::wait::TimerWait;
use dynamo_core::{Duration, NodeId, RequestId};
use dynamo_sim::trace::{EventId, Trace};
use dynamo_sim::{Moment, Time, TraceEvent};

use super::naming::Naming;
use super::timeline::{At, Timeline};

/// How many records are searched for the start of a timer.
const MOST_READ: usize = 8_000;

/// A stretch of motion with one caption.
#[derive(Clone, Debug, PartialEq)]
pub struct Passage {
    /// A record that identifies it, and has no caption of its own.
    pub record: EventId,
    /// Its first moment.
    pub start: Moment,
    /// Its last moment.
    pub end: Moment,
    /// What happens.
    pub plot: Plot,
}

/// What happens in a passage.
#[derive(Clone, Debug, PartialEq)]
#[allow(missing_docs, reason = "the variants explain their fields")]
pub enum Plot {
    /// A node waits for responses, perhaps after its put has succeeded.
    Unanswered { wait: TimerWait, succeeded: Option<RequestId> },
    /// After a timeout, it sends the request to fallbacks.
    Fallback { wait: TimerWait, request: RequestId, fallbacks: Vec<NodeId> },
    /// After a timeout, it reports a failure.
    GivesUp { wait: TimerWait, request: RequestId },
    /// A hint waits for a scan or a probe, perhaps after the recovery that allows its handoff.
    HintWaits { wait: TimerWait, recovery: Option<Recovery> },
    /// Two gets return the versions of the same puts.
    BothRead { gets: [RequestId; 2], found: Vec<RequestId> },
    /// Two puts begin together.
    BothWrite { puts: [RequestId; 2] },
    /// They are replicated, and become siblings.
    BothKept { puts: [RequestId; 2] },
}

/// What has made the owner of a hint reachable.
#[derive(Clone, Debug, PartialEq)]
pub enum Recovery {
    /// These nodes have restarted.
    Restart(Vec<NodeId>),
    /// The network has healed.
    Heal,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Passages {
    /// In the order of their starts.
    pub all: Vec<Passage>,
    /// In the order in which they expire. They do not overlap.
    pub waits: Vec<TimerWait>,
    pair: Option<conflicts::Pair>,
}

impl Passages {
    /// Reads a record before the mechanisms do.
    pub(crate) fn see(&mut self, line: &Timeline, at: &At<'_>) {
        if let TraceEvent::CommandApplied { .. } = at.record.event {
            // A command has its own caption, and can make that of a passage false.
            let before = Moment::end_of(Time(at.record.moment.time.0.saturating_sub(1)));
            if let Some(last) = self.all.last_mut() {
                last.end = last.end.min(before);
            }
            self.pair = None;
        }
        if !at.is_loaded {
            conflicts::see(self, line, at);
            timeouts::see(self, line, at);
            hints::see(self, line, at);
        }
    }

    fn add(&mut self, passage: Passage) {
        let index = self.all.partition_point(|other| other.start <= passage.start);
        self.all.insert(index, passage);
    }

    /// Only one timer is drawn at a time, so it begins after the previous one.
    fn add_wait(&mut self, wait: &TimerWait) {
        let start = self.waits.last().map_or(wait.start, |last| last.due.max(wait.start));
        if start < wait.due {
            self.waits.push(TimerWait { start, ..wait.clone() });
        }
    }
}

impl Passage {
    pub(super) fn caption(&self, trace: &Trace, naming: Naming<'_>) -> Option<String> {
        let view = naming.view;
        match &self.plot {
            Plot::Unanswered { wait, succeeded } => Some(timeouts::waiting(view, wait, *succeeded)),
            Plot::Fallback { wait, request, fallbacks } => {
                timeouts::fallback(trace, naming, wait, *request, fallbacks)
            }
            Plot::GivesUp { wait, request } => timeouts::giving_up(view, wait, *request),
            Plot::HintWaits { wait, recovery } => {
                Some(hints::waiting(view, wait, recovery.as_ref()))
            }
            Plot::BothRead { gets, found } => conflicts::reading(naming, *gets, found),
            Plot::BothWrite { .. } => Some(conflicts::WRITING.into()),
            Plot::BothKept { puts } => conflicts::keeping(naming, *puts),
        }
    }
}

/// Behind a time, and behind the still picture of a step that ends then.
fn behind(time: Time) -> Moment {
    Moment::at(time + Duration::micros(2))
}

/// The record that started the timer which another record fires.
fn armed(trace: &Trace, fired: EventId) -> Option<(EventId, Time)> {
    let TraceEvent::TimerFired { node, timer } = trace.get(fired)?.event else { return None };
    (0..fired.0).rev().take(MOST_READ).map(EventId).find_map(|id| {
        let record = trace.get(id)?;
        let TraceEvent::TimerArmed { node: by, timer: started, .. } = record.event else {
            return None;
        };
        (by == node && started == timer).then_some((id, record.moment.time))
    })
}
