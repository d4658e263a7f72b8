//! Runs on until an event happens, one slice of the run at a time, so that it can be stopped.

use dynamo_core::Duration;
use dynamo_sim::Moment;
use dynamo_sim::until::Condition;

use super::Session;
use crate::run::trace::search::{Progress, Search};
use crate::words::until as words;

impl Session {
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
