//! Each step remembers its mode and view, and is shown that way when the playhead enters it.

use super::Playback;
use crate::selection::arrangement::Arrangement;

impl Playback {
    /// Notes the mode and the view on the step that the user has just begun.
    pub(crate) fn remember_arrangement(&mut self) {
        if let Some(edit) = self.document.noting(self.selection.arrangement(), self.playhead()) {
            self.edit(edit);
        }
    }

    /// Leaves the mode and the view alone until the playing action is over.
    pub(crate) fn keep_arrangement(&mut self) {
        self.keeps_arrangement = true;
    }

    /// The mode and the view that the current step remembers.
    pub(crate) fn step_arrangement(&self) -> Option<Arrangement> {
        let base = self.document.activity.base_arrangement();
        Arrangement::of_step(&self.document.run, self.current_step()?, base)
    }

    /// Shows the current step as it remembers, unless the previous one remembers the same: between
    /// steps that look alike, the user's own choice stays.
    pub(crate) fn show_step_arrangement(&mut self, of_previous_step: Option<Arrangement>) {
        let remembered = self.step_arrangement();
        let is_free = !self.document.is_lesson() && self.overlays.why().is_none();
        if remembered != of_previous_step && is_free {
            let arrangement = remembered.unwrap_or(self.document.activity.base_arrangement());
            self.show(Arrangement { enlarged: self.selection.enlarged, ..arrangement });
        }
    }

    /// Shows a step that the playhead has entered as it was recorded.
    pub(crate) fn follow_step(&mut self, before: &Playback) {
        let is_same_run = self.document.run.is_same_run(&before.document.run);
        let has_stepped = is_same_run && self.current_step() != before.current_step();
        let is_busy =
            self.keeps_arrangement || before.player.is_lagging() || before.overlays.why().is_some();
        if has_stepped && !is_busy {
            self.show_step_arrangement(before.step_arrangement());
        }
        if !self.player.is_playing() && self.player.stop().is_none() && !self.is_live() {
            self.keeps_arrangement = false;
        }
    }
}
