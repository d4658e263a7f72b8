//! The times of commands that are written without one.

use dynamo_core::Duration;

use crate::time::{Moment, Time};

/// Long enough for a hinted handoff with the default settings. Stored scripts depend on it.
const GAP: Duration = Duration::seconds(3);

/// The time that the lines above have reached.
#[derive(Clone, Copy, Default)]
pub(super) struct Pace {
    moment: Moment,
    /// False at the start and after a `wait`, which replaces the default gap.
    needs_gap: bool,
}

impl Pace {
    /// Below a command at this moment.
    pub(super) fn after(moment: Moment) -> Self {
        Pace { moment, needs_gap: true }
    }

    pub(super) fn wait(&mut self, length: Duration) {
        // `wait 0s` after `at 2s+3` must not go back to the start of that microsecond.
        self.moment = self.moment.max(Moment::at(self.moment.time + length));
        self.needs_gap = false;
    }

    pub(super) fn reached(self) -> Time {
        self.moment.time
    }

    /// When an untimed command runs.
    pub(super) fn next(self) -> Moment {
        if self.needs_gap { Moment::at(self.moment.time + GAP) } else { self.moment }
    }
}
