//! Stores the moves in the open exercise, and resumes them whenever that exercise is opened again.

use std::rc::Rc;

use dynamo_sim::history::{BranchTree, Place};
use dynamo_sim::{Command, Moment};

use super::{Homework, Note};
use crate::document::Handle;
use crate::session::{Session, Stored};
use crate::teaching::attempt;

/// The exercise that was open at the last commit.
pub(super) struct OpenExercise {
    document: Handle,
    task: usize,
    /// Its runs when the moves were last compared.
    tree: Rc<BranchTree>,
    /// The student's commands in this tab. Only a change of them is stored, so that a tab which is
    /// idle or merely plays overwrites nobody's work.
    moves: Vec<(Moment, Command)>,
    /// Whether those commands have reached the goal. Watching that again is no news.
    is_solved: bool,
}

impl Homework {
    pub(super) fn follow_exercise(&mut self, mut session: Session) -> Session {
        let before = self.work_mut().and_then(|work| work.exercise.take());
        let Some(task) = self.open_exercise(&session) else { return session };
        let document = session.handle();
        let now = match before.filter(|open| open.document == document && open.task == task) {
            // Frames of playback change nothing that is stored.
            Some(open) if session.player.is_playing() && open.tree == session.document.tree => open,
            Some(mut open) => {
                let moves = attempt::commands(&session);
                let is_solved = session.reading().has_solved();
                if moves != open.moves || is_solved && !open.is_solved {
                    let text = attempt::unfinished_text(&session).unwrap_or_default();
                    self.keep_note(Note::UnfinishedMoves, task, &text);
                    open.moves = moves;
                    open.is_solved = is_solved;
                }
                OpenExercise { tree: session.document.tree.clone(), ..open }
            }
            None => {
                let text = self.note(Note::UnfinishedMoves, task);
                if session.document.place == Place::Trunk
                    && !text.is_empty()
                    && let Ok(resumed) = session.try_reduce(Stored::Moves(text))
                {
                    session = resumed;
                }
                OpenExercise {
                    document,
                    task,
                    tree: session.document.tree.clone(),
                    moves: attempt::commands(&session),
                    is_solved: session.reading().has_solved(),
                }
            }
        };
        if let Some(work) = self.work_mut() {
            work.exercise = Some(now);
        }
        session
    }

    /// The task number of the exercise that the student is working on.
    pub(super) fn open_exercise(&self, session: &Session) -> Option<usize> {
        let study = self.open_study(session)?;
        session.is_at_homework().then_some(study.step + 1)
    }
}
