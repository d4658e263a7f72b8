//! "Add steps": while it lasts, commands change the shown run itself instead of making a branch.

use super::Session;
use crate::tool::Tool;
use crate::trace::order::Way;

impl Session {
    /// Has commands added after the step with this index, or else at the playhead.
    pub(super) fn begin_adding(&mut self, after: Option<usize>) {
        self.leave_text();
        // After the last step, the time that the author has let pass stays.
        let is_there = after == self.current_step() && !self.has_step(Way::Forward);
        if let Some(step) = after.filter(|_| !is_there) {
            self.go_to(step);
        }
        self.wait_for_repair();
        self.selection_mut().tool = None;
        self.adding_to = Some(self.handle());
    }

    /// While steps are being added, how many precede the next one.
    pub fn adding_after(&self) -> Option<usize> {
        self.adding_to?;
        let step = match self.next_turn() {
            Some(rest) => rest.document.run.index().steps.current(rest.moment),
            None => self.current_step(),
        };
        Some(step.map_or(0, |index| index + 1))
    }

    /// Whether commands change the shown run itself.
    pub(super) fn is_adding(&self) -> bool {
        self.adding_to == Some(self.handle())
    }

    /// Ends it. The remaining stages of the last action still belong to the run.
    pub(super) fn stop_adding(&mut self) {
        if self.is_adding() && self.player.has_stages() {
            self.interrupt_playback();
            self.skip_to_result();
        }
        self.adding_to = None;
    }

    pub(super) fn follow_adding(&mut self) {
        if !self.is_adding() || self.selection.tool == Some(Tool::Steps) {
            self.stop_adding();
        }
    }
}
