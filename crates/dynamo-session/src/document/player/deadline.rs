//! Keeps an action short in All keys and Gossip, which have no schedule because they draw states and
//! not messages. Its motion is compressed to fit a deadline.

use dynamo_core::Duration;
use dynamo_sim::Time;

use super::Player;
use super::speed::SLOWEST;
use crate::trace::shared::SharedRun;

/// The longest motion of an action, in milliseconds.
const MOTION: f64 = 3_300.0;
/// The part of it that each later stage of a compound action is left.
const STAGE: f64 = 1_000.0;
/// The longest gap between two events plays as long as this many milliseconds next to an event.
const LONGEST_GAP: f64 = 8.0;

/// About how long the gap between two events plays at automatic speed, in milliseconds.
fn playing_time(from: Time, to: Time) -> f64 {
    let gap = to.since(from).as_micros() as f64 / 1_000.0;
    SLOWEST * gap / (1.0 + gap / LONGEST_GAP)
}

impl Player {
    /// Limits the time in which the stop and the stages behind it are reached.
    pub(super) fn set_deadline(&mut self) {
        self.deadline = self.stop().map(|_| MOTION);
    }

    /// Spends the time of a still picture, and returns whether the stage has no time for another.
    pub(super) fn is_overdue(&mut self, millis: f64) -> bool {
        let reserved = STAGE * self.course().map_or(0, |it| it.queue.len()) as f64;
        self.deadline = self.deadline.map(|it| it - millis);
        self.deadline.is_some_and(|it| it - reserved < millis)
    }

    /// Spends real time. If the usual pace would miss the deadline, returns the time to reach.
    pub(super) fn due_after(&mut self, run: &SharedRun, millis: f64) -> Option<Time> {
        let (deadline, course) = (self.deadline?, self.course()?);
        let (now, end) = (self.playhead().time, course.stop.end.time);
        let left = (deadline - STAGE * course.queue.len() as f64).max(millis);
        self.deadline = Some(deadline - millis);
        let told = &run.index().told;
        let [first, last] = [now, end].map(|time| told.partition_point(|it| it.time <= time));
        let before = told[..first].last().map_or(now, |it| it.time);
        let times = || told[first..last.max(first)].iter().map(|it| it.time).chain([end]);
        // Each gap, without its past, and the real time that it takes.
        let gaps = || {
            [before].into_iter().chain(times()).zip(times()).filter(|(from, to)| from < to).map(
                |(from, to)| {
                    let start = from.max(now);
                    let part =
                        to.since(start).as_micros() as f64 / to.since(from).as_micros() as f64;
                    (start, to, playing_time(from, to) * part)
                },
            )
        };
        let total: f64 = gaps().map(|(.., length)| length).sum();
        let mut share = (total > left || left <= millis).then(|| total * millis / left)?;
        for (start, to, length) in gaps() {
            if share < length {
                let micros = to.since(start).as_micros() as f64 * share / length;
                return Some(start + Duration::micros(micros.ceil() as u64));
            }
            share -= length;
        }
        Some(end)
    }
}
