//! An explanation shows the moment that it speaks of: later, the ring may contradict it.

use dynamo_core::Key;
use dynamo_sim::explain::Question;
use dynamo_sim::{Moment, TraceEvent};

use super::Session;
use crate::run::selection::{BeforeWhy, Mode};

impl Session {
    /// Opens an explanation at its moment.
    pub(super) fn ask_why(&mut self, question: Question) {
        self.close_why();
        let now = self.playback.playhead;
        let was_live = self.playback.playing && self.is_live();
        let before = BeforeWhy { moment: now, mode: self.mode(), was_live };
        self.playback.playhead = self.moment_of(&question).unwrap_or(now);
        self.playback.playing = false;
        let key = self.workload_key(&question);
        let selection = self.selection_mut();
        // Only One key draws the messages of a request.
        selection.show_mode(Mode::Key);
        selection.focus = key.or(selection.focus.take());
        (selection.why, selection.before_why) = (Some(question), before);
    }

    /// Closes the explanation. Unless the user has moved the playhead, it returns to where it was,
    /// and an interrupted action runs on to its result.
    pub(super) fn close_why(&mut self) {
        let Some(question) = self.selection_mut().why.take() else { return };
        if self.moment_of(&question) == Some(self.playback.playhead) {
            let BeforeWhy { moment, mode, was_live } = self.selection.before_why;
            self.playback.playhead = moment;
            self.playback.playing = was_live || self.playback.outcome.is_some();
            self.selection_mut().show_mode(mode);
        }
    }

    /// The key of a workload's request, if the question is about its response.
    fn workload_key(&self, question: &Question) -> Option<Key> {
        let (Question::Event(id), run) = (question, &self.document.run) else { return None };
        let TraceEvent::OperationEnded { request, .. } = run.get().trace().get(*id)?.event else {
            return None;
        };
        run.index().key_of(request).filter(|_| !run.index().is_scripted(request)).cloned()
    }

    fn moment_of(&self, question: &Question) -> Option<Moment> {
        let moment = match question {
            Question::Event(id) => self.document.run.get().trace().get(*id)?.moment,
            Question::Replica { at, .. } => *at,
        };
        Some(moment.max(self.document.run.start()))
    }
}
