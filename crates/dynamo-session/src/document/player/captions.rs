//! The caption during playback. The schedule chooses it. Without one, time does not wait: a caption
//! stays until it has been read, and those that came meanwhile are skipped.

use dynamo_sim::{EventId, Moment};

use super::Player;
use super::schedule::reading_time;
use crate::trace::shared::SharedRun;

/// The caption that is being read.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Reading {
    record: Option<EventId>,
    /// The time left to read it, in milliseconds.
    left: f64,
    /// The fixed caption with which a schedule has just ended.
    pub last_text: Option<String>,
}

impl Reading {
    pub fn clear(&mut self) {
        self.show(None);
    }

    /// Shows a caption whose time the schedule keeps.
    pub fn show(&mut self, record: Option<EventId>) {
        *self = Reading { record, ..Reading::default() };
    }

    /// The caption that needs no more time. One that was shown during a pause has been read.
    pub fn read(&self, run: &SharedRun, now: Moment) -> Option<EventId> {
        let paused = || run.index().steps.paused(now).or_else(|| run.playing_caption(now));
        self.record.or_else(paused).filter(|_| self.left <= 0.0)
    }
}

impl Player {
    /// The record whose caption is being read.
    pub fn caption(&self) -> Option<EventId> {
        self.reading.record
    }

    /// The caption that is being read, unless it is that of a record or of the state on screen.
    pub fn fixed_caption(&self) -> Option<&str> {
        self.lagging_caption()
            .or_else(|| self.progress.as_ref().filter(|_| self.is_playing())?.fixed_caption())
    }

    /// Shows the newest caption at once.
    pub(crate) fn restart_caption(&mut self, run: &SharedRun) {
        self.progress = None;
        self.begin_reading(run, run.playing_caption(self.playhead()));
    }

    /// After a frame without a schedule, which began at a moment and took some real time.
    pub(super) fn read_on(&mut self, run: &SharedRun, before: Moment, millis: f64) {
        self.reading.record = self.reading.record.or_else(|| run.playing_caption(before));
        self.reading.left -= millis;
        let newest = run.playing_caption(self.playhead());
        if self.reading.left <= 0.0 && newest != self.reading.record {
            self.begin_reading(run, newest);
        }
    }

    /// After a frame: a paused player holds no caption.
    pub(crate) fn release_caption(&mut self) {
        if !self.is_playing() {
            self.reading.clear();
        }
    }

    fn begin_reading(&mut self, run: &SharedRun, record: Option<EventId>) {
        let view = run.get().view_at(self.playhead());
        let left = run.caption(&view, record).map_or(0.0, |caption| reading_time(&caption.text));
        self.reading = Reading { record, left, last_text: None };
    }
}
