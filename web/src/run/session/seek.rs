//! Moves the playhead on request.

use dynamo_core::Duration;
use dynamo_scene::Pick;
use dynamo_sim::{EventId, Moment, Time};

use super::Session;
use crate::run::trace::order::{Way, nearest_event};
use crate::run::trace::shared::SharedRun;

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
        self.player.update_caption(&self.document.run);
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
}
