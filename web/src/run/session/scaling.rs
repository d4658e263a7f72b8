//! Changes of the whole cluster that are more than a few commands at one time.

use dynamo_sim::{Place, Tree};

use super::Session;
use crate::run::commands::batch::Batch;
use crate::run::commands::presets::Preset;
use crate::run::document::Edit;
use crate::run::trace::stops::Stop;

impl Session {
    /// Puts new keys `k1`, `k2` and so on, one after the other.
    pub(super) fn add_keys(&mut self, count: u16) -> Result<(), String> {
        self.finish_step();
        self.checkpoint();
        let later = self.make_room(Batch::span(count));
        let now = self.playhead();
        let Batch { commands, awaited, end } = Batch::of(&self.document.run, now, count)?;
        self.add(commands)?;
        self.remember_look();
        self.reflow(later, now);
        if !self.is_live() {
            let mut run = self.document.run.clone();
            self.player.play_to(Stop::result(&mut run, end, awaited));
            self.extend(run);
        }
        self.player.set_playing(true);
        self.present();
        Ok(())
    }

    /// Gives every node so many tokens. No membership change turns an evenly spaced token into a
    /// hashed one, so that choice replays the run.
    pub(super) fn set_tokens(&mut self, tokens: u16) -> Result<(), String> {
        let document = self.document.clone();
        let is_plain = document.place == Place::Trunk && document.tree.branches().is_empty();
        let hashes = document.tree.trunk().setup.layout.even
            && tokens == 1
            && self.view().ring.strategy() == (dynamo_core::Strategy::RandomRanges { tokens })
            && is_plain
            && document.study().is_none()
            && document.comparison.is_none();
        if !hashes {
            return self.submit_preset(Preset::Tokens(tokens));
        }
        self.skip_to_result();
        let mut script = self.document.tree.trunk().clone();
        self.checkpoint();
        script.setup.layout.even = false;
        self.change(Edit::Replace(Tree::begin(script), Place::Trunk));
        self.say(
            "The run now starts from hashed tokens, as in Dynamo. They were evenly spaced.".into(),
            false,
        );
        Ok(())
    }
}
