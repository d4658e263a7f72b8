//! "Run until": plays in slices to the first event that fulfils a condition.

use dynamo_core::Duration;
use dynamo_sim::Moment;
use dynamo_sim::trace::Condition;

use crate::playback::Playback;
use crate::trace::search::{Progress, Search};
use crate::words::until as words;

pub(crate) fn begin(playback: &mut Playback, condition: Condition) {
    playback.pause();
    read_on(playback, Search::new(condition, playback.pictured_run(), playback.playhead()));
}

/// Simulates and searches one more slice.
pub(crate) fn go_on(playback: &mut Playback) {
    let Some(search) = playback.player.search() else { return };
    playback.simulate_to(playback.pictured_run().known_until() + Duration::micros(1));
    let reached = Moment::at(playback.pictured_run().known_until().min(search.bound));
    playback.move_to(reached.max(playback.playhead()));
    read_on(playback, search);
}

/// Goes to the event if it has been simulated, or to the bound if the search is over.
fn read_on(playback: &mut Playback, search: Search) {
    match search.read_on(playback.pictured_run()) {
        Progress::Found(id, time) => {
            let found = playback.pictured_run().row_of(id);
            let row = found.as_ref().map(|found| &found.row);
            playback.notices_mut().say(words::reached(&search.condition, time, row));
            playback.show_event(id, found.and_then(|found| found.pick));
        }
        Progress::NotBefore(time) => {
            playback.seek(Moment::at(time));
            playback.notices_mut().say(words::not_before(&search.condition, time));
        }
        Progress::Unfinished(rest) => playback.set_search(Some(rest)),
    }
}
