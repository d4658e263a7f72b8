//! What the host of an embed needs beyond the user's actions.

use dynamo_sim::Moment;

use super::{Interrupts, Jump, Session, UserInput};
use crate::trace::refusal::Refusal;

/// A change that the page around an embed, or a script, asks for.
#[derive(Clone, Debug)]
pub enum Hosting {
    /// Gives commands at the moment on screen. The reader has not chosen that moment, and so is not
    /// told of a branch.
    Input(UserInput),
    /// Shows this moment until the first command, seek or playback.
    Poster(Moment),
    /// Notes that the surface has no way to another branch.
    HideBranches,
}

impl Hosting {
    pub(super) fn interrupts(&self) -> Interrupts {
        match self {
            Hosting::Input(_) => Interrupts::Playback,
            Hosting::Poster(_) | Hosting::HideBranches => Interrupts::Nothing,
        }
    }
}

impl Session {
    pub(super) fn follow_host(&mut self, action: Hosting) -> Result<(), Refusal> {
        match action {
            Hosting::Input(input) => self.give_silently(input)?,
            Hosting::Poster(moment) => self.playback.set_poster_moment(moment),
            Hosting::HideBranches => self.hides_branches = true,
        }
        Ok(())
    }

    /// The state to draw in place of this one, until the first command, seek or playback.
    pub fn poster(&self) -> Option<Session> {
        self.poster_moment().map(|moment| self.reduce(Jump::PauseAt(moment)))
    }
}
