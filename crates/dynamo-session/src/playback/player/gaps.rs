//! Compresses a stretch of a run, through which the picture hurries after an early click.

use dynamo_core::Duration;
use dynamo_sim::Time;

use super::speed::SLOWEST;
use crate::trace::shared::SharedRun;

/// The longest gap between two events plays as long as this many milliseconds next to an event.
const LONGEST_GAP: f64 = 8.0;

/// About how long the gap between two events plays at automatic speed, in milliseconds.
fn playing_time(from: Time, to: Time) -> f64 {
    let gap = to.since(from).as_micros() as f64 / 1_000.0;
    SLOWEST * gap / (1.0 + gap / LONGEST_GAP)
}

/// A stretch of a run, divided at its events, so that compressing it shortens idle time most.
pub(super) struct Gaps {
    start: Time,
    /// The end of each gap, and its usual real time in milliseconds.
    all: Vec<(Time, f64)>,
}

impl Gaps {
    pub(crate) fn of(run: &SharedRun, start: Time, end: Time) -> Gaps {
        let told = &run.index().told;
        let (past, future) = told.split_at(told.partition_point(|event| event.time <= start));
        let events = future.iter().map(|event| event.time).take_while(|time| *time < end);
        let mut from = past.last().map_or(start, |event| event.time);
        let mut all = Vec::new();
        for to in events.chain([end]) {
            if from < to {
                let ahead = to.since(from.max(start)).as_micros() as f64;
                all.push((to, playing_time(from, to) * ahead / to.since(from).as_micros() as f64));
            }
            from = to;
        }
        Gaps { start, all }
    }

    pub(crate) fn millis(&self) -> f64 {
        self.all.iter().map(|(_, millis)| millis).sum()
    }

    /// The simulation time after a share of the real time.
    pub(crate) fn time_after(&self, share: f64) -> Time {
        let (mut from, mut elapsed) = (self.start, self.millis() * share);
        for &(to, millis) in &self.all {
            if elapsed < millis {
                let micros = to.since(from).as_micros() as f64 * elapsed / millis;
                return from + Duration::micros(micros.ceil() as u64);
            }
            (from, elapsed) = (to, elapsed - millis);
        }
        from
    }
}
