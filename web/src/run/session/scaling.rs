//! Changes of the whole cluster that are more than a few commands at one time.

use super::Session;
use crate::run::commands::batch::Batch;
use crate::run::commands::presets::Preset;
use crate::run::trace::stops::Stop;

impl Session {
    /// Puts new keys `k1`, `k2` and so on, one after the other.
    pub(super) fn add_keys(&mut self, count: u16) -> Result<(), String> {
        self.finish_step();
        self.checkpoint();
        let later = self.make_room(Batch::span(count))?;
        let now = self.playhead();
        let Batch { commands, awaited, end } = Batch::of(&self.document.run, now, count)?;
        self.add(commands)?;
        self.remember_look();
        self.rewrite(|it| it.reflow(later, now))?;
        if !self.is_live() {
            let mut run = self.document.run.clone();
            self.player.play_to(Stop::result(&mut run, end, awaited));
            self.extend(run);
        }
        self.player.set_playing(true);
        self.present();
        Ok(())
    }

    /// Gives every node so many tokens.
    pub(super) fn set_tokens(&mut self, tokens: u16) -> Result<(), String> {
        if !self.document.must_rehash(tokens, self.playhead()) {
            return self.submit_preset(Preset::Tokens(tokens));
        }
        self.skip_to_result();
        self.checkpoint();
        self.change(self.document.rehashing());
        self.say(
            "The run now starts from hashed tokens, as in Dynamo. They were evenly spaced.".into(),
            false,
        );
        Ok(())
    }
}
