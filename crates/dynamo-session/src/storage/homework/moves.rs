//! Records a student's moves when an exercise gets its result, for handing them in. They are no part
//! of the results, which have to fit a SCORM record.

use super::{Homework, Note};
use crate::course::moves::Moves;
use crate::course::study::Study;
use crate::document::Document;
use crate::session::Session;

/// Whether the session is at an exercise without a result, even with the lesson's text put aside.
fn is_unsolved(session: &Session) -> bool {
    let Some(study) = session.document.study() else { return false };
    study.is_at_exercise() && !session.results(study).is_graded(study.step + 1)
}

/// The moves that have led to a result, if the exercise of `before` has got one in `session`.
fn deciding_moves(before: &Document, session: &Session) -> Option<Moves> {
    let study = before.study()?;
    let task = study.step + 1;
    let results = session.results(study);
    if results.wrong.contains(&task) {
        // After "Show me", the session has the author's moves.
        return Some(Moves::in_run(&before.run, study));
    }
    // A point that comes from storage or from a host has no run that reaches the goal.
    let is_open = |open: &Study| open.id == study.id && open.step == study.step;
    let has_earned = results.right.contains(&task)
        && session.document.study().is_some_and(is_open)
        && session.reading().is_step_over();
    has_earned.then(|| Moves::in_run(&session.document.run, study))
}

impl Homework {
    /// Keeps the document while its exercise is unsolved, for [`Self::follow_moves`] of the next commit.
    pub(super) fn watch_exercise(&mut self, session: &Session) {
        let is_unsolved = self.open_study(session).is_some() && is_unsolved(session);
        if let Some(work) = self.work_mut() {
            work.unsolved = is_unsolved.then(|| session.document.clone());
        }
    }

    pub(super) fn follow_moves(&mut self, session: &Session) {
        let Some(before) = self.work_mut().and_then(|work| work.unsolved.take()) else { return };
        let Some((study, moves)) = before.study().zip(deciding_moves(&before, session)) else {
            return;
        };
        let task = study.step + 1;
        // As with results, the first ones count, which another tab may have stored.
        if self.moves(task).is_none() {
            self.keep_note(
                Note::DecidingMoves,
                task,
                &serde_json::to_string(&moves).unwrap_or_default(),
            );
        }
    }

    /// The student's moves in the exercise with this task number, if they were recorded.
    pub fn moves(&self, task: usize) -> Option<Moves> {
        serde_json::from_str(&self.note(Note::DecidingMoves, task)).ok()
    }
}
