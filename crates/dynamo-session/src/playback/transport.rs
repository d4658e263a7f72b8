//! Moves the playhead: to a moment, by events or steps, or as real time passes.

use dynamo_analysis::pick::Pick;
use dynamo_core::{Duration, RequestId};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, Time};

use super::{Playback, Speed};
use crate::trace::order::{self, Way, nearest_event};
use crate::trace::search::Search;
use crate::trace::shared::SharedRun;
use crate::trace::stops::{self, Stop};

/// A move of the playhead for the page or for a script. Unlike a control of the time bar, it means
/// the same during a replay.
#[derive(Clone, Copy, Debug)]
pub enum Jump {
    /// To the result of the action that is playing, with all of its stages.
    ToResult,
    /// Past the last command of the run and its results.
    ToEnd,
    /// To exactly this moment, even if that is before the nodes have started.
    PauseAt(Moment),
    /// Plays to a moment. It pauses there, unless endless traffic goes on.
    PlayTo(Moment),
    /// To the state in which `PlayTo` arrives.
    SkipTo(Moment),
}

impl Playback {
    pub(crate) fn jump(&mut self, jump: Jump) {
        match jump {
            Jump::ToResult => self.skip_to_result(),
            Jump::ToEnd => self.go_to_end(),
            Jump::PauseAt(moment) => {
                self.seek(moment);
                self.pause();
            }
            Jump::PlayTo(moment) => {
                self.simulate_to(moment.time);
                let has_stop = self.player.stop().is_some_and(|stop| stop.end == moment);
                if has_stop || self.document.run.index().loads.is_live(moment) {
                    self.set_playing(true);
                } else {
                    self.play_to(moment);
                }
            }
            Jump::SkipTo(moment) => {
                self.skip_to_result();
                if self.playhead() < moment {
                    self.seek(moment);
                }
                self.set_playing(self.is_live());
            }
        }
    }

    /// Adopts a handle of the user's run or of its variant that has been simulated further.
    pub(super) fn extend(&mut self, run: SharedRun) {
        if run != self.document.run {
            self.document_mut().extend(run);
        }
    }

    /// Finds something that may lie beyond the simulated part of the run.
    pub(crate) fn look_ahead<T>(&mut self, find: impl FnOnce(&mut SharedRun) -> T) -> T {
        let mut run = self.document.run.clone();
        let found = find(&mut run);
        self.extend(run);
        found
    }

    /// Simulates the user's run and the pictured one up to a time.
    pub(crate) fn simulate_to(&mut self, time: Time) {
        self.extend(self.document.run.clone().known_to(time));
        if self.pictured_variant().is_some() {
            self.extend(self.pictured_run().clone().known_to(time));
        }
    }

    /// Goes to a moment, and stops waiting for the result of an action.
    pub(crate) fn seek(&mut self, moment: Moment) {
        self.keeps_arrangement = false;
        self.simulate_to(moment.time);
        // Only now is it known whether the run goes that far.
        let limit = self.pictured_run().limit();
        self.parts.player.jump(if limit < moment.time { Moment::at(limit) } else { moment });
    }

    /// Goes to a moment that has been simulated, and goes on waiting for the result of an action.
    pub(crate) fn move_to(&mut self, moment: Moment) {
        self.parts.player.move_to(moment);
    }

    /// Pauses at a moment, or at the start of the run if that is later.
    pub(crate) fn pause_at(&mut self, moment: Moment) {
        self.seek(moment.max(self.document.run.start()));
        self.pause();
    }

    pub(crate) fn pause(&mut self) {
        self.set_playing(false);
    }

    pub(crate) fn set_playing(&mut self, is_playing: bool) {
        self.parts.player.set_playing(is_playing);
    }

    /// Resumes an unfinished action up to its result, or else lets time run.
    pub(crate) fn play(&mut self) {
        if !self.is_at_limit() {
            self.set_playing(true);
        }
    }

    pub(crate) fn play_to(&mut self, moment: Moment) {
        self.play_to_stop(Stop::at(moment));
    }

    pub(crate) fn play_to_stop(&mut self, stop: Stop) {
        self.parts.player.play_to(stop);
    }

    /// Gives the caption at the playhead its whole time to be read.
    pub(crate) fn restart_caption(&mut self) {
        self.parts.player.restart_caption(&self.parts.document.run);
    }

    /// Makes this the request whose result is shown, until playback reaches its stop.
    pub(crate) fn show_result_of(&mut self, request: Option<RequestId>) {
        self.parts.player.follow(request);
    }

    /// Continues a search for an event in the next slice, or ends it.
    pub(crate) fn set_search(&mut self, search: Option<Search>) {
        self.parts.player.set_search(search);
    }

    pub(crate) fn set_speed(&mut self, speed: Speed) {
        self.preferences.speed = speed;
    }

    /// Whether the current moment is the last that can be played.
    pub fn is_at_limit(&self) -> bool {
        self.playhead().time >= self.pictured_run().limit()
    }

    /// Plays on for so many milliseconds of real time, or else to the next still picture.
    pub(crate) fn play_on(&mut self, millis: Option<f64>) {
        if self.player.is_lagging() {
            return match millis {
                Some(millis) => self.parts.player.reduce_lag(&self.parts.document.run, millis),
                None => self.parts.player.catch_up(),
            };
        }
        if !self.player.is_playing() {
            return;
        }
        let watched = self.watched();
        let (player, document) = (&mut self.parts.player, &self.parts.document);
        let run = match millis {
            Some(millis) => player.tick(document, &mut self.preferences, &watched, millis),
            None => player.still(document, &mut self.preferences, &watched),
        };
        self.extend(run);
        self.pass_stop();
        self.parts.player.release_caption();
    }

    /// Goes to the nearest event in either of the compared runs.
    pub(crate) fn step_to_event(&mut self, way: Way) {
        let find = |playback: &Playback| {
            let comparison = playback.document.comparison.as_ref();
            let branch = comparison.filter(|other| other.variant.is_none()).map(|other| &other.run);
            nearest_event(playback.pictured_run(), branch, playback.playhead(), way)
        };
        let mut found = find(self);
        // Something may happen after the played part, such as the delivery of a hint.
        if found.is_none() && way == Way::Forward {
            self.simulate_to(self.pictured_run().known_until() + Duration::micros(1));
            found = find(self).or(Some(Moment::at(self.pictured_run().known_until())));
        }
        self.pause_at(found.unwrap_or_default());
    }

    /// Pauses at a record, and marks something if given.
    pub(crate) fn show_event(&mut self, id: EventId, pick: Option<Pick>) {
        let moment = self.pictured_run().get().trace().get(id).map(|record| record.moment);
        if let Some(moment) = moment {
            self.seek(moment);
        }
        self.pause();
        if pick.is_some() {
            self.change_screen(|overlays, selection| overlays.mark(selection, pick));
        }
    }

    /// Whether the run has a further step in this direction. An open explanation always has one.
    pub(crate) fn has_step_of_run(&self, way: Way) -> bool {
        if self.overlays.why().is_some() {
            return true;
        }
        let steps = &self.document.run.index().steps;
        match way {
            Way::Forward => steps.over(self.playhead()) < steps.all().len(),
            Way::Back => self.playhead() > self.document.run.start(),
        }
    }

    /// Plays the next step, or returns to the end of the previous one. A press during a step
    /// finishes it, so that a quick presenter skips nothing but the motion.
    pub(crate) fn advance(&mut self, way: Way) {
        self.close_why();
        if way == Way::Forward && self.player.is_playing() {
            self.skip_to_result();
        }
        let now = self.playhead();
        // Something may happen after the played part, such as the delivery of a hint.
        self.simulate_to(now.time + Duration::seconds(1));
        let run = self.document.run.clone();
        let steps = &run.index().steps;
        match (way, steps.all().get(steps.over(now))) {
            (Way::Forward, Some(step)) => {
                // Of several steps that end together, only the last one can be seen.
                let visible = &steps.all()[steps.over(step.end) - 1];
                self.change_selection(|selection| selection.focus_key_of(visible));
                self.pause_at(steps.lead_in(step).max(now));
                let end = stops::step(&run, step);
                if self.playhead() < end {
                    self.play_to(end);
                    self.parts.player.restart_caption(&run);
                }
            }
            (Way::Forward, None) => self.pause_at(Moment::at(run.horizon()).max(now)),
            (Way::Back, _) => match order::previous(&run, now, self.player.is_playing()) {
                Some(index) => self.go_to_step(index),
                None => self.pause_at(Moment::default()),
            },
        }
    }

    /// Shows the result of the action or the step that is playing, and begins no other.
    pub(crate) fn finish_motion(&mut self) {
        if self.player.is_free() {
            self.advance(Way::Forward);
        }
        self.skip_to_result();
    }

    /// Pauses at the end of the step with this index, with its key and its arrangement.
    pub(crate) fn go_to_step(&mut self, index: usize) {
        let run = self.pictured_run().clone();
        let Some(step) = run.index().steps.all().get(index) else { return };
        self.overlays_mut().drop_why();
        self.change_selection(|selection| selection.focus_key_of(step));
        self.pause_at(stops::step(&run, step));
        self.show_step_arrangement(None);
    }

    /// Goes past the last command of the run and its results.
    pub(crate) fn go_to_end(&mut self) {
        self.close_why();
        self.skip_to_result();
        let last = self.playhead().max(order::last_command(&self.document.run));
        let end = self.look_ahead(|run| Stop::unfinished(run, last)).end;
        // On a millisecond of its own, the next command is a step of its own.
        self.seek(Moment::at(order::next_millisecond(end.time)));
    }
}
