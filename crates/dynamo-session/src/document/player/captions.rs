//! Holds a caption until it has been read. In free play, each kind of caption is read only once.

use std::mem::{Discriminant, discriminant};
use std::rc::Rc;

use dynamo_core::{Duration, Fact};
use dynamo_scene::steps::{self, noted};
use dynamo_sim::{EventId, Moment, TraceEvent};

use super::Player;
use crate::trace::shared::SharedRun;

/// The time to read one word of a caption, in milliseconds: 240 words a minute.
const READING: f64 = 250.0;
/// Playback waits for captions unless more than this many follow within 50 ms of the run.
const READABLE: usize = 8;

/// What a caption is about, whichever nodes and versions it names.
type Kind = (Option<steps::Kind>, Discriminant<TraceEvent>, Option<Discriminant<Fact>>);

/// The caption that is being read.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Reading {
    record: Option<EventId>,
    /// The time left to read it, in milliseconds.
    left: f64,
    /// The kinds of captions that have been shown, and how many of them before this action.
    shown: Rc<Vec<Kind>>,
    known: usize,
}

impl Reading {
    pub fn clear(&mut self) {
        (self.record, self.left) = (None, 0.0);
    }

    pub fn remember(&mut self, other: &Reading) {
        (self.shown, self.known) = (other.shown.clone(), other.known);
    }

    pub fn begin_action(&mut self) {
        self.known = self.shown.len();
    }

    /// Notes that the caption of a record is shown, and returns whether an earlier action had one of
    /// its kind.
    fn is_known(&mut self, run: &SharedRun, id: EventId) -> bool {
        let (step, run) = (run.index().steps.step_of(id).map(|it| it.kind), run.get());
        let Some(record) = run.trace().get(id) else { return false };
        let fact = noted(record).map(|(_, fact)| discriminant(fact));
        let kind = (step, discriminant(&record.event), fact);
        let index = self.shown.iter().position(|it| *it == kind);
        if index.is_none() {
            Rc::make_mut(&mut self.shown).push(kind);
        }
        index.is_some_and(|it| it < self.known)
    }
}

impl Player {
    /// The record whose caption is being read.
    pub fn caption(&self) -> Option<EventId> {
        self.reading.record
    }

    /// Shows the newest caption at once.
    pub(crate) fn restart_caption(&mut self, run: &SharedRun) {
        self.reading.clear();
        self.show_caption(run);
    }

    /// After a frame: shows the newest caption once the last one has been read.
    pub(crate) fn update_caption(&mut self, run: &SharedRun) {
        match self.is_playing() {
            true => self.show_caption(run),
            false => self.reading.clear(),
        }
    }

    /// Any captions between the last one and the newest are skipped.
    fn show_caption(&mut self, run: &SharedRun) {
        let (newest, reading) = (run.captioned(self.playhead).next(), &mut self.reading);
        if reading.left <= 0.0 && newest != reading.record {
            let view = run.get().view_at(self.playhead);
            // An author's caption stays for a whole step, and is read only once.
            let old = reading.record.and_then(|it| run.caption(&view, Some(it)));
            let read = old.filter(|it| it.is_narrated).map(|it| it.text);
            let new = run.caption(&view, None).filter(|it| Some(&it.text) != read.as_ref());
            let is_known =
                new.as_ref().is_some_and(|it| !it.is_narrated && reading.is_known(run, it.id));
            let text = new.filter(|_| !is_known || self.deadline.is_none()).map(|it| it.text);
            let is_word = |it: &&str| it.contains(char::is_alphanumeric);
            let words = text.map_or(0, |it| it.split_whitespace().filter(is_word).count());
            (reading.record, reading.left) = (newest, words as f64 * READING);
        }
    }

    /// Lets real time pass, and returns the time left to read the caption. The one that was shown
    /// during a pause has been read.
    pub(super) fn read_caption(&mut self, run: &SharedRun, millis: f64) -> f64 {
        let reading = &mut self.reading;
        reading.record = reading.record.or_else(|| run.captioned(self.playhead).next());
        reading.left = (reading.left - millis).max(0.0);
        reading.left
    }
}

/// The moment of the next caption, unless so many follow that waiting for each would stall playback.
pub(super) fn next_caption(run: &SharedRun, now: Moment) -> Option<Moment> {
    let cues = run.index().steps.cues();
    let cues = &cues[cues.partition_point(|it| it.moment <= now)..];
    let next = cues.first()?.moment;
    let is_crowded =
        cues.get(READABLE).is_some_and(|it| it.moment.time <= next.time + Duration::millis(50));
    (!is_crowded).then_some(next)
}
