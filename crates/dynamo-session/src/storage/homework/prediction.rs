//! Keeps answered predictions, which the session forgets when a page is turned.

use super::{Homework, Note};
use crate::course::task::{letters, selected};
use crate::session::{Session, Stored, Transport};

/// The step that was open at the last commit, and what was predicted in it.
#[derive(PartialEq)]
pub(super) struct Seen {
    step: usize,
    options: Option<Vec<usize>>,
}

impl Seen {
    /// A slide asks its prediction whatever the presenter has answered as a reader.
    fn of(session: &Session) -> Option<Seen> {
        let study = session.document.followed_lesson().filter(|_| !session.is_lecture())?;
        Some(Seen { step: study.step, options: study.prediction.clone() })
    }
}

impl Homework {
    /// Stores an answer, or restores it on a return to its step.
    pub(super) fn follow_prediction(&mut self, mut session: Session) -> Session {
        let Some(study) = self.open_study(&session) else { return session };
        let Some(seen) = Seen::of(&session) else { return session };
        let count = study.lesson.steps.get(seen.step).map_or(0, |step| step.prediction.len());
        if count == 0 || self.work().is_some_and(|work| work.prediction.as_ref() == Some(&seen)) {
            return session;
        }
        let task = seen.step + 1;
        if let Some(options) = &seen.options {
            self.keep_note(Note::Prediction, task, &letters(options));
        } else {
            let options = selected(&self.note(Note::Prediction, task), count);
            if !options.is_empty() {
                session = session.reduce(Stored::Prediction(options));
            }
        }
        if let Some(work) = self.work_mut() {
            work.prediction = Seen::of(&session);
        }
        session
    }

    /// A lesson that opens at an answered prediction shows the verdict, as it did when it was left.
    pub(super) fn resume_prediction(&mut self, session: Session) -> Session {
        let was_open = session.reading().awaits_prediction();
        let session = self.follow_prediction(session);
        match session.document.lesson() {
            Some(study) if was_open && study.prediction.is_some() && study.plays(study.step) => {
                session.reduce(Transport::Seek(study.rest()))
            }
            _ => session,
        }
    }
}
