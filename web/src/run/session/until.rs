//! Runs on until an event happens, one slice of the run at a time, so that it can be stopped.

use dynamo_core::Duration;
use dynamo_sim::Moment;
use dynamo_sim::until::Condition;

use super::Session;
use crate::run::document::player::Search;
use crate::words::until as words;

/// How far after the current moment a search ends. It goes on to the horizon if that is later.
const REACH: Duration = Duration::seconds(60);

impl Session {
    /// Searches the played part of the run. The rest is played and searched slice by slice.
    pub(super) fn run_until(&mut self, condition: Condition) {
        let (run, now) = (&self.document.run, self.playhead());
        let bound = run.horizon().max(now.time + REACH).min(run.limit());
        self.player.set_playing(false);
        self.look(Search { condition, from: now.time, bound, read: run.events_at(now) });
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
        let Search { condition, bound, .. } = search;
        let run = self.document.run.clone();
        let found = condition.first(run.get().trace(), search.read);
        let found = found.and_then(|id| Some((id, run.get().trace().get(id)?.moment)));
        if let Some((id, moment)) = found.filter(|(_, moment)| moment.time <= bound) {
            let row = run.row_of(id);
            self.say(
                words::reached(&condition, moment.time, row.as_ref().map(|it| &it.row)),
                false,
            );
            self.show(id, row.and_then(|row| row.pick));
        } else if run.known_until() >= bound || run.index().full {
            let bound = bound.min(run.limit());
            self.seek(Moment::at(bound));
            self.say(words::not_before(&condition, bound), false);
        } else {
            self.player.set_search(Some(Search { read: run.get().trace().len(), ..search }));
        }
    }
}
