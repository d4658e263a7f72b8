//! Steps of the tour that are rehearsed on a copy of the session, where their commands get the times
//! that a user's clicks would give them.

use dynamo_core::Versioning;
use dynamo_sim::Command;
use dynamo_sim::script::Setting;

use super::{Session, UserInput};
use crate::document::activity::Activity;
use crate::document::file::extensible;
use crate::document::player::Preferences;
use crate::tour::chapter::Chapter;
use crate::tour::staged;
use crate::tour::suggestion::TourStep;
use crate::trace::refusal::Refusal;
use crate::trace::{hold, order};

impl Session {
    /// Sets R and W, and puts with a held write. If it `reads`, a get overtakes that write.
    pub(super) fn race(&mut self, quorum: u8, reads: bool) -> Result<(), Refusal> {
        let Some(key) = self.preset_key() else { return Ok(()) };
        let known = self.document.run.get().script().lines.len();
        let mut copy = self.clone();
        let settings = [Setting::R(quorum), Setting::W(quorum)].map(Command::Set);
        copy.give(UserInput::Stages(vec![settings.into()]))?;
        copy.give(staged::racing_put(&copy.view(), &key).into())?;
        if let Some(write) = staged::last_write(&copy.document.run, &copy.view(), &key) {
            copy.give(UserInput::Hold(write))?;
            copy.skip_to_result();
            if let Some((_, get)) = hold::overtaking_get(&copy.view(), write).filter(|_| reads) {
                copy.give(get.into())?;
            }
        }
        copy.skip_to_result();
        self.checkpoint();
        let rehearsed = copy.document.run.get();
        self.add(rehearsed.script().lines[known..].iter().filter_map(order::timed).collect())?;
        self.play_to(copy.playhead());
        self.present();
        Ok(())
    }

    /// Repeats the chapter on conflicts under last write wins, and plays from the partition's end.
    /// Detours are left out, because they may have no conflict.
    pub(super) fn replay_with_timestamps(&mut self) -> Result<(), Refusal> {
        let mut copy = self.clone();
        copy.enter(Chapter::Conflicts);
        let (mut start, mut last) = (copy.playhead(), Vec::new());
        while let Some(TourStep::Do(stages)) = copy.suggestion().map(|next| next.step) {
            copy.skip_to_result();
            last.clone_from(&stages);
            copy.give(UserInput::Stages(stages))?;
            if last == [[Command::Heal]] {
                start = copy.playhead();
            }
        }
        copy.skip_to_result();
        // The last get also repairs a replica. Its repetition shows only what is left.
        copy.give(UserInput::Stages(last))?;
        copy.skip_to_result();
        let mut script = copy.document.run.get().script().clone();
        script.setup.config.versions = Versioning::Newest;
        self.open(extensible(script), Activity::Chapter(Chapter::Conflicts, None));
        self.simulate_to(copy.playhead().time);
        self.pause_at(start);
        self.play_to(copy.playhead());
        // As one action, these steps get fewer captions. Each still has its time to be read.
        self.parts.player.begin_click(&Preferences::default());
        self.present();
        Ok(())
    }
}
