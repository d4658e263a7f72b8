//! Records a student's moves when an exercise gets its result, for handing them in. They have a key
//! of their own, because the attempt is deleted then, and the results have to fit a SCORM record.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::Workspace;
use crate::course::moves::Moves;
use crate::course::study::Study;
use crate::document::Document;
use crate::session::Session;

/// The start of the names of recorded moves.
pub(super) const MOVES: &str = "moves.";

/// What this page has recorded, and what it is about to.
#[derive(Default)]
pub(super) struct Recorder {
    /// The document of the last commit, if it was at an exercise without a result.
    unsolved: Option<Rc<Document>>,
    /// The moves by their name in storage, which the browser may have refused.
    recorded: BTreeMap<String, Moves>,
}

pub(super) fn name(study: &Study, task: usize) -> String {
    format!("{MOVES}{}.{task}", study.id)
}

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
        && session.is_step_over();
    has_earned.then(|| Moves::in_run(&session.document.run, study))
}

impl Workspace {
    pub(super) fn follow_moves(&mut self, session: &Session) {
        if let Some(before) = self.recorder.unsolved.take()
            && let Some(study) = before.study()
            && let Some(moves) = deciding_moves(&before, session)
        {
            self.record_moves(study, moves);
        }
        if is_unsolved(session) && !session.is_trial() {
            self.recorder.unsolved = Some(session.document.clone());
        }
    }

    fn record_moves(&mut self, study: &Study, moves: Moves) {
        let task = study.step + 1;
        // As with results, the first ones count, which another tab may have stored.
        if self.moves(study, task).is_some() {
            return;
        }
        let name = name(study, task);
        self.keep_homework(&name, &serde_json::to_string(&moves).unwrap_or_default());
        self.recorder.recorded.insert(name, moves);
    }

    /// The student's moves in the exercise with this task number, if they were recorded.
    pub fn moves(&self, study: &Study, task: usize) -> Option<Moves> {
        let name = name(study, task);
        let stored = self.read_homework(&name).and_then(|json| serde_json::from_str(&json).ok());
        stored.or_else(|| self.recorder.recorded.get(&name).cloned())
    }
}
