//! Moves the playhead for the page or for a script. Unlike the controls of the time bar, a jump
//! means the same during a replay.

use dynamo_sim::Moment;

use super::Session;

/// Where the playhead goes.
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

impl Session {
    pub(super) fn jump(&mut self, action: Jump) {
        match action {
            Jump::ToResult => self.skip_to_result(),
            Jump::ToEnd => self.go_to_end(),
            Jump::PauseAt(moment) => {
                self.seek(moment);
                self.parts.player.set_playing(false);
            }
            Jump::PlayTo(moment) => {
                self.simulate_to(moment.time);
                let has_stop = self.player.stop().is_some_and(|stop| stop.end == moment);
                if has_stop || self.document.run.index().loads.is_live(moment) {
                    self.parts.player.set_playing(true);
                } else {
                    self.play_to(moment);
                }
            }
            Jump::SkipTo(moment) => {
                self.skip_to_result();
                if self.playhead() < moment {
                    self.seek(moment);
                }
                let is_live = self.is_live();
                self.parts.player.set_playing(is_live);
            }
        }
    }
}
