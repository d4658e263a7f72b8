//! An explanation shows the moment that it speaks of: later, the ring may contradict it.

use dynamo_sim::Moment;
use dynamo_sim::explain::Question;

use super::Session;

impl Session {
    /// Opens an explanation at its moment.
    pub(super) fn ask_why(&mut self, question: Question) {
        self.close_why();
        let now = self.playback.playhead;
        self.playback.playhead = self.moment_of(&question).unwrap_or(now);
        self.playback.playing = false;
        let selection = self.selection_mut();
        (selection.why, selection.before_why) = (Some(question), now);
    }

    /// Closes the explanation. Unless the user has moved the playhead, it returns to where it was,
    /// and an interrupted action runs on to its result.
    pub(super) fn close_why(&mut self) {
        let Some(question) = self.selection_mut().why.take() else { return };
        if self.moment_of(&question) == Some(self.playback.playhead) {
            self.playback.playhead = self.selection.before_why;
            self.playback.playing = self.playback.outcome.is_some();
        }
    }

    fn moment_of(&self, question: &Question) -> Option<Moment> {
        let moment = match question {
            Question::Event(id) => self.document.run.get().trace().get(*id)?.moment,
            Question::Replica { at, .. } => *at,
        };
        Some(moment.max(self.document.run.start()))
    }
}
