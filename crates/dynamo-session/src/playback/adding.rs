//! "Add steps": while it lasts, commands change the shown run itself instead of making a branch.

use super::Playback;
use crate::tool::Tool;
use crate::trace::order::Way;

impl Playback {
    /// Has commands added after the step with this index, or else at the playhead.
    pub(crate) fn begin_adding(&mut self, after: Option<usize>) {
        // After the last step, the time that the author has let pass stays.
        let is_there = after == self.current_step() && !self.has_step_of_run(Way::Forward);
        if let Some(step) = after.filter(|_| !is_there) {
            self.go_to_step(step);
        }
        self.skip_past_repair();
        self.overlays_mut().close_tool();
        self.resume_adding();
    }

    /// Has commands added at the playhead, and changes nothing else.
    pub(crate) fn resume_adding(&mut self) {
        self.adding_to = Some(self.handle());
    }

    /// While steps are being added, how many precede the next one.
    pub fn adding_after(&self) -> Option<usize> {
        self.adding_to?;
        let step = match self.next_turn() {
            Some(turn) => turn.document.run.index().steps.current(turn.moment),
            None => self.current_step(),
        };
        Some(step.map_or(0, |index| index + 1))
    }

    /// Whether commands change the shown run itself.
    pub(crate) fn is_adding(&self) -> bool {
        self.adding_to == Some(self.handle())
    }

    /// Ends "Add steps". The remaining stages of the last action still belong to the run.
    pub(crate) fn stop_adding(&mut self) {
        if self.is_adding() && self.player.has_stages() {
            self.interrupt();
            self.skip_to_result();
        }
        self.adding_to = None;
    }

    /// Ends "Add steps" in another document, or when the list of steps opens.
    pub(crate) fn follow_adding(&mut self) {
        if !self.is_adding() || self.overlays.tool() == Some(Tool::Steps) {
            self.stop_adding();
        }
    }
}
