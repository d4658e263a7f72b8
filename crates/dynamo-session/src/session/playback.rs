//! Moves the playhead: to a moment, by events or steps, or to an event that is searched for.

use dynamo_analysis::pick::Pick;
use dynamo_core::Duration;
use dynamo_sim::trace::{Condition, EventId};
use dynamo_sim::{Moment, Time};

use super::Session;
use crate::course::paging::Phase;
use crate::document::player::{Speed, Watched};
use crate::trace::order::{self, Way, nearest_event};
use crate::trace::search::{Progress, Search};
use crate::trace::shared::SharedRun;
use crate::trace::stops::{self, Stop};
use crate::words::until as words;

/// A control of the time bar.
#[derive(Clone, Debug)]
pub enum Transport {
    /// Goes to a moment.
    Seek(Moment),
    /// Like `Seek`, but does not wait for a large run to be simulated that far.
    Aim(Moment),
    /// Goes to a record, and selects something if given.
    Show(EventId, Option<Pick>),
    /// Goes to the next event in this direction.
    Step(Way),
    /// Finishes the playing step, else plays the next one; or returns to the end of the previous one.
    Advance(Way),
    /// A presenter's press, which is always a whole step, also of a lesson or an explanation.
    Page(Way),
    /// Goes to the end of the step with this index.
    GoTo(usize),
    /// Goes to the start.
    Rewind,
    /// Starts or pauses playback.
    Toggle,
    /// Pauses playback.
    Pause,
    /// Sets the speed of playback.
    Speed(Speed),
    /// Runs on to the first event that fulfils a condition, slice by slice.
    RunUntil(Condition),
}

/// What continues by itself as real time passes.
#[derive(Clone, Debug)]
pub enum Clock {
    /// Plays on for so many milliseconds of real time.
    Tick(f64),
    /// Jumps to the next caption, for people who prefer reduced motion.
    Still,
    /// Continues the search for an event by one slice.
    SearchOn,
    /// Simulates one more slice of a large run.
    LoadOn,
}

impl Session {
    pub(super) fn control_playback(&mut self, action: Transport) {
        let was_playing = self.player.is_playing();
        self.interrupt_playback();
        match action {
            Transport::Seek(moment) => self.pause_at(moment),
            Transport::Aim(moment) => self.aim_at(moment),
            Transport::Show(id, pick) => self.show(id, pick),
            Transport::Step(way) => self.step(way),
            Transport::Advance(Way::Forward) if was_playing => self.finish_motion(),
            Transport::Advance(way) if self.chapter().is_none() => self.advance(way),
            Transport::Advance(way) | Transport::Page(way) => self.page(way),
            Transport::GoTo(step) => self.go_to(step),
            Transport::Rewind if self.deck().is_some() => self.open_slide((0, 0), Phase::Start),
            Transport::Rewind => self.pause_at(Moment::default()),
            Transport::Toggle if !was_playing => self.play(),
            Transport::Toggle | Transport::Pause => self.parts.player.set_playing(false),
            Transport::Speed(speed) => self.user.preferences.speed = speed,
            Transport::RunUntil(condition) => {
                self.parts.player.set_playing(false);
                self.look(Search::new(condition, self.pictured_run(), self.playhead()));
            }
        }
    }

    pub(super) fn follow_clock(&mut self, action: Clock) {
        match action {
            Clock::Tick(millis) if self.player.is_lagging() => {
                self.parts.player.reduce_lag(&self.parts.document.run, millis)
            }
            Clock::Still if self.player.is_lagging() => self.parts.player.catch_up(),
            Clock::Tick(millis) => self.play_on(Some(millis)),
            Clock::Still => self.play_on(None),
            Clock::SearchOn => self.search_on(),
            Clock::LoadOn => self.load_on(),
        }
    }

    /// Adopts a handle of the user's run or of its variant that has been simulated further.
    pub(super) fn extend(&mut self, run: SharedRun) {
        if run != self.document.run {
            self.document_mut().extend(run);
        }
    }

    /// Finds something that may lie beyond the simulated part of the run.
    pub(super) fn look_ahead<T>(&mut self, find: impl FnOnce(&mut SharedRun) -> T) -> T {
        let mut run = self.document.run.clone();
        let found = find(&mut run);
        self.extend(run);
        found
    }

    pub(super) fn simulate_to(&mut self, time: Time) {
        self.extend(self.document.run.clone().known_to(time));
        if self.pictured_variant().is_some() {
            self.extend(self.pictured_run().clone().known_to(time));
        }
    }

    pub(super) fn seek(&mut self, moment: Moment) {
        self.pending.keeps_arrangement = false;
        self.simulate_to(moment.time);
        // Only now is it known whether the run goes that far.
        let limit = self.pictured_run().limit();
        self.parts.player.jump(if limit < moment.time { Moment::at(limit) } else { moment });
    }

    pub(super) fn pause_at(&mut self, moment: Moment) {
        self.seek(moment.max(self.document.run.start()));
        self.parts.player.set_playing(false);
    }

    /// Whether the current moment is the last that can be played.
    pub(super) fn is_at_limit(&self) -> bool {
        self.playhead().time >= self.pictured_run().limit()
    }

    /// Goes to the nearest event in either of the compared runs.
    fn step(&mut self, way: Way) {
        let find = |session: &Session| {
            let other = session.document.comparison.as_ref().filter(|it| it.variant.is_none());
            nearest_event(session.pictured_run(), other.map(|it| &it.run), session.playhead(), way)
        };
        let mut found = find(self);
        // Something may happen after the played part, such as the delivery of a hint.
        if found.is_none() && way == Way::Forward {
            self.simulate_to(self.pictured_run().known_until() + Duration::micros(1));
            found = find(self).or(Some(Moment::at(self.pictured_run().known_until())));
        }
        self.pause_at(found.unwrap_or_default());
    }

    /// Resumes an unfinished action up to its rest, or else lets time run.
    pub(super) fn play(&mut self) {
        if !self.play_step() && !self.is_at_limit() {
            self.parts.player.set_playing(true);
        }
    }

    /// Shows the result of the action or the step that is playing, and begins no other.
    pub(super) fn finish_motion(&mut self) {
        if self.player.is_free() {
            self.advance(Way::Forward);
        }
        self.skip_to_result();
    }

    /// Plays on for so many milliseconds of real time, or else to the next still picture.
    fn play_on(&mut self, millis: Option<f64>) {
        if !self.player.is_playing() {
            return;
        }
        let (watched, preferences) = (&self.watched(), &mut self.user.preferences);
        let run = match millis {
            Some(millis) => {
                self.parts.player.tick(&self.parts.document, preferences, watched, millis)
            }
            None => self.parts.player.still(&self.parts.document, preferences, watched),
        };
        self.extend(run);
        self.settle();
        self.parts.player.release_caption();
    }

    fn watched(&self) -> Watched {
        Watched::of(&self.selection)
    }

    /// Keeps the schedule true of the run and of the mode.
    pub(super) fn follow_schedule(&mut self) {
        self.parts.player.prepare(&self.parts.document, &self.user.preferences, &self.watched());
    }

    fn show(&mut self, id: EventId, pick: Option<Pick>) {
        let moment = self.pictured_run().get().trace().get(id).map(|record| record.moment);
        if let Some(moment) = moment {
            self.seek(moment);
        }
        self.parts.player.set_playing(false);
        if pick.is_some() {
            self.selection_mut().mark(pick);
        }
    }

    pub(super) fn play_to(&mut self, moment: Moment) {
        self.parts.player.play_to(Stop::at(moment));
    }

    /// A press during a step finishes it, so that a quick presenter skips nothing but the motion.
    pub(super) fn advance(&mut self, way: Way) {
        self.close_why();
        if way == Way::Forward && self.player.is_playing() {
            self.skip_to_result();
        }
        let now = self.playhead();
        // Something may happen after the played part, such as the delivery of a hint.
        self.simulate_to(now.time + Duration::seconds(1));
        let run = self.document.run.clone();
        let steps = &run.index().steps;
        let (over, all) = (steps.over(now), steps.all());
        match (way, all.get(over)) {
            (Way::Forward, Some(step)) => {
                // Of several steps that end together, only the last one can be seen.
                self.selection_mut().follow_step(&all[steps.over(step.end) - 1]);
                self.pause_at(steps.lead_in(step).max(now));
                let end = stops::step(&run, step);
                if self.playhead() < end {
                    self.play_to(end);
                    self.parts.player.restart_caption(&run);
                }
            }
            (Way::Forward, None) => self.pause_at(Moment::at(run.horizon()).max(now)),
            (Way::Back, _) => match order::previous(&run, now, self.player.is_playing()) {
                Some(index) => self.go_to(index),
                None => self.pause_at(Moment::default()),
            },
        }
    }

    pub(super) fn go_to(&mut self, index: usize) {
        let run = self.pictured_run().clone();
        let Some(step) = run.index().steps.all().get(index) else { return };
        self.selection_mut().why = None;
        self.selection_mut().follow_step(step);
        self.pause_at(stops::step(&run, step));
        self.follow_arrangement(None);
    }

    /// Plays and searches one more slice.
    fn search_on(&mut self) {
        let Some(search) = self.player.search() else { return };
        self.simulate_to(self.pictured_run().known_until() + Duration::micros(1));
        let reached = Moment::at(self.pictured_run().known_until().min(search.bound));
        self.parts.player.skip_to(reached);
        self.look(search);
    }

    /// Goes to the event if it is found, or to the bound if the search is over.
    fn look(&mut self, search: Search) {
        match search.read_on(self.pictured_run()) {
            Progress::Found(id, time) => {
                let row = self.pictured_run().row_of(id);
                let text = words::reached(&search.condition, time, row.as_ref().map(|it| &it.row));
                self.say(text, false);
                self.show(id, row.and_then(|row| row.pick));
            }
            Progress::NotBefore(time) => {
                self.seek(Moment::at(time));
                self.say(words::not_before(&search.condition, time), false);
            }
            Progress::Unfinished(rest) => self.parts.player.set_search(Some(rest)),
        }
    }
}
