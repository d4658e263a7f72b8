//! An explanation shows the moment that it speaks of: later, the ring may contradict it.

use dynamo_sim::Moment;
use dynamo_sim::explain::Question;

use super::Session;

impl Session {
    /// Opens an explanation at its moment.
    pub(super) fn ask_why(&self, question: Question) -> Session {
        let before_why = self.without_why().playhead;
        let playhead = self.moment_of(&question).unwrap_or(self.playhead);
        Session { why: Some(question), before_why, playhead, playing: false, ..self.clone() }
    }

    /// Closes the explanation. Time goes back to where it was, unless the person has moved it.
    pub(super) fn without_why(&self) -> Session {
        let explained = self.why.as_ref().and_then(|question| self.moment_of(question));
        let playhead =
            if explained == Some(self.playhead) { self.before_why } else { self.playhead };
        Session { why: None, playhead, ..self.clone() }
    }

    fn moment_of(&self, question: &Question) -> Option<Moment> {
        let moment = match question {
            Question::Event(id) => self.run.get().trace().get(*id)?.moment,
            Question::Replica { at, .. } => *at,
        };
        Some(moment.max(self.run.start()))
    }
}
