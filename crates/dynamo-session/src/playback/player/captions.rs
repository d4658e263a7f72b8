//! The caption during playback. The schedule chooses it. Without one, time does not wait: a caption
//! stays until it has been read, and those that came meanwhile are skipped. Only at automatic speed
//! does it wait for an author's.

use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, Time};

use super::authored::Authored;
use super::reading_time::{reading_time, time_to_read};
use super::{Player, Speed};
use crate::trace::shared::SharedRun;

/// The caption that is being read.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Reading {
    record: Option<EventId>,
    /// The time left to read it, in milliseconds.
    left: f64,
    /// The fixed caption with which a schedule has just ended.
    pub last_text: Option<String>,
    /// Without a schedule: the author's caption that is being read, then those that wait for it.
    authored: Vec<Authored>,
}

impl Reading {
    pub(crate) fn clear(&mut self) {
        self.show(None);
    }

    /// Shows a caption whose time the schedule keeps.
    pub(crate) fn show(&mut self, record: Option<EventId>) {
        *self = Reading { record, ..Reading::default() };
    }

    /// The moment up to which an author's captions have been shown. Playback starts behind the
    /// commands of the first instant, whose captions a poster has hidden.
    pub(crate) fn shown_until(&self, now: Moment) -> Option<Moment> {
        let is_beginning =
            now.time == Time::ZERO && self.record.is_none() && self.authored.is_empty();
        (!is_beginning).then_some(now)
    }

    /// Whether time stands still for an author's caption, before the next one or before a schedule.
    pub(crate) fn holds_time(&self, is_loaded: bool) -> bool {
        self.authored.len() > usize::from(is_loaded)
    }

    /// The caption that needs no more time. One that was shown during a pause has been read.
    pub(crate) fn read(&self, run: &SharedRun, now: Moment) -> Option<EventId> {
        let paused = || run.index().steps.paused(now).or_else(|| run.playing_caption(now));
        self.record.or_else(paused).filter(|_| self.left <= 0.0)
    }

    /// Queues an author's captions, and turns to the next once one has been read. Returns whether
    /// one is being read.
    fn follow_author(&mut self, due: Vec<Authored>) -> bool {
        let is_unread = !self.authored.is_empty() && self.left > 0.0;
        if !is_unread && !self.authored.is_empty() {
            self.authored.remove(0);
        }
        self.authored.extend(due);
        if !is_unread && let Some(next) = self.authored.first() {
            self.record = Some(next.record);
            self.left = time_to_read(&next.text);
        }
        !self.authored.is_empty()
    }
}

impl Player {
    /// The record whose caption is being read.
    pub fn caption(&self) -> Option<EventId> {
        // It belongs to the last click. Until the picture is there, that has its own newest caption.
        self.reading.record.filter(|_| !self.is_lagging())
    }

    /// The caption that is being read, unless it is that of a record or of the state on screen.
    pub fn fixed_caption(&self) -> Option<&str> {
        match &self.progress {
            _ if !self.is_playing() || self.is_lagging() => None,
            Some(progress) => progress.fixed_caption(),
            None => self.reading.authored.first().map(|caption| caption.text.as_str()),
        }
    }

    /// Shows the newest caption at once.
    pub(crate) fn restart_caption(&mut self, run: &SharedRun) {
        self.progress = None;
        self.begin_reading(run, run.playing_caption(self.playhead()));
    }

    /// After a frame without a schedule, which began at a moment and took some real time.
    pub(super) fn read_on(&mut self, run: &SharedRun, before: Moment, millis: f64, speed: Speed) {
        let after = self.reading.shown_until(before);
        self.reading.record = self.reading.record.or_else(|| run.playing_caption(before));
        self.reading.left -= millis;
        // At a speed of the user's choice, waiting captions would describe a distant past.
        let due = match speed {
            Speed::Automatic => {
                Authored::due(run, after, self.playhead(), self.stop().map(|stop| stop.end))
            }
            Speed::Fixed(..) => Vec::new(),
        };
        if self.reading.follow_author(due) {
            return;
        }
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
        self.reading = Reading { record, left, ..Reading::default() };
    }
}
