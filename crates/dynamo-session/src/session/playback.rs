//! Moves the playhead: to a moment, by events or steps, or to an event that is searched for.

use dynamo_core::Duration;
use dynamo_scene::Pick;
use dynamo_sim::until::Condition;
use dynamo_sim::{EventId, Moment, Time};

use super::Session;
use crate::trace::order::{self, Way, nearest_event};
use crate::trace::search::{Progress, Search};
use crate::trace::shared::SharedRun;
use crate::trace::stops::{self, Stop};
use crate::words::until as words;

impl Session {
    /// The state at exactly this moment, even if that is before the nodes have started.
    pub fn paused_at(&self, moment: Moment) -> Session {
        let mut next = self.clone();
        next.seek(moment);
        next.player.set_playing(false);
        next.sync_comparison();
        next.follow_lesson();
        next
    }

    /// Adopts a handle of the shown run that has been simulated further.
    pub(super) fn extend(&mut self, run: SharedRun) {
        if run != self.document.run {
            self.document_mut().extend(run);
        }
    }

    pub(super) fn simulate_to(&mut self, time: Time) {
        self.extend(self.document.run.clone().known_to(time));
    }

    pub(super) fn seek(&mut self, moment: Moment) {
        self.simulate_to(moment.time);
        // Only now is it known whether the run goes that far.
        let limit = self.document.run.limit();
        self.player.jump(if limit < moment.time { Moment::at(limit) } else { moment });
    }

    pub(super) fn pause_at(&mut self, moment: Moment) {
        self.seek(moment.max(self.document.run.start()));
        self.player.set_playing(false);
    }

    /// Whether the current moment is the last that can be played.
    pub(super) fn is_at_limit(&self) -> bool {
        self.playhead().time >= self.document.run.limit()
    }

    /// Goes to the nearest event in either of the compared runs.
    pub(super) fn step(&mut self, way: Way) {
        let find = |session: &Session| {
            let other = session.document.comparison.as_ref().filter(|it| it.variant.is_none());
            nearest_event(&session.document.run, other.map(|it| &it.run), session.playhead(), way)
        };
        let mut found = find(self);
        // Something may happen after the played part, such as the delivery of a hint.
        if found.is_none() && way == Way::Forward {
            self.simulate_to(self.document.run.known_until() + Duration::micros(1));
            found = find(self).or(Some(Moment::at(self.document.run.known_until())));
        }
        self.pause_at(found.unwrap_or_default());
    }

    pub(super) fn toggle(&mut self) {
        if self.player.is_playing() {
            self.player.set_playing(false);
        } else if !self.play_step() && !self.is_at_limit() {
            self.player.set_playing(true);
            // Play continues past the result of the last action, unless commands wait for it.
            if !self.player.has_stages() {
                self.player.clear_stop();
            }
        }
    }

    /// Plays on for so many milliseconds of real time, or else to the next still picture.
    pub(super) fn play_on(&mut self, millis: Option<f64>) {
        if !self.player.is_playing() {
            return;
        }
        let mode = self.mode();
        let run = match millis {
            Some(millis) => self.player.tick(&self.document, mode, millis),
            None => self.player.still(&self.document, mode),
        };
        self.extend(run);
        self.settle();
        self.player.release_caption();
    }

    pub(super) fn show(&mut self, id: EventId, pick: Option<Pick>) {
        let moment = self.document.run.get().trace().get(id).map(|record| record.moment);
        if let Some(moment) = moment {
            self.seek(moment);
        }
        self.player.set_playing(false);
        if pick.is_some() {
            self.selection_mut().pick = pick;
        }
    }

    pub(super) fn play_to(&mut self, moment: Moment) {
        self.player.play_to(Stop::at(moment));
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
                    self.player.restart_caption(&run);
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
        let run = self.document.run.clone();
        let Some(step) = run.index().steps.all().get(index) else { return };
        self.selection_mut().why = None;
        self.selection_mut().follow_step(step);
        self.pause_at(stops::step(&run, step));
        self.follow_look(None);
    }

    /// Searches the played part of the run. The rest is played and searched slice by slice.
    pub(super) fn run_until(&mut self, condition: Condition) {
        self.player.set_playing(false);
        self.look(Search::new(condition, &self.document.run, self.playhead()));
    }

    /// Plays and searches one more slice.
    pub(super) fn search_on(&mut self) {
        let Some(search) = self.player.search() else { return };
        self.simulate_to(self.document.run.known_until() + Duration::micros(1));
        let reached = Moment::at(self.document.run.known_until().min(search.bound));
        self.player.skip_to(reached);
        self.look(search);
    }

    /// Goes to the event if it is found, or to the bound if the search is over.
    fn look(&mut self, search: Search) {
        match search.read_on(&self.document.run) {
            Progress::Found(id, time) => {
                let row = self.document.run.row_of(id);
                let text = words::reached(&search.condition, time, row.as_ref().map(|it| &it.row));
                self.say(text, false);
                self.show(id, row.and_then(|row| row.pick));
            }
            Progress::NotBefore(time) => {
                self.seek(Moment::at(time));
                self.say(words::not_before(&search.condition, time), false);
            }
            Progress::Unfinished(rest) => self.player.set_search(Some(rest)),
        }
    }
}
