//! Stores the attempt at the open exercise, and resumes it whenever that exercise is opened again.

use std::rc::Rc;

use dynamo_sim::{Command, Moment, Place, Tree};

use super::Workspace;
use crate::course::study::Study;
use crate::document::Handle;
use crate::session::Session;

/// The start of the names of attempts.
pub(super) const ATTEMPT: &str = "attempt.";

pub(super) fn name(study: &Study, task: usize) -> String {
    format!("{ATTEMPT}{}.{task}", study.id)
}

/// The exercise that was open at the last commit.
pub(super) struct OpenExercise {
    document: Handle,
    name: String,
    /// Its runs when the moves were last compared.
    tree: Rc<Tree>,
    /// The student's commands in this tab. Only a change of them is stored, so that a tab which is
    /// idle or merely plays overwrites nobody's work.
    moves: Vec<(Moment, Command)>,
    /// Whether those commands have reached the goal. Watching that again is no news.
    is_solved: bool,
}

impl Workspace {
    pub(super) fn follow_attempt(&mut self, mut session: Session) -> Session {
        let before = self.exercise.take();
        let Some(study) = session.document.study().filter(|_| session.homework().is_some()) else {
            return session;
        };
        let document = session.handle();
        let name = name(study, study.step + 1);
        self.exercise =
            Some(match before.filter(|open| open.document == document && open.name == name) {
                // Frames of playback change nothing that is stored.
                Some(open) if session.player.is_playing() && open.tree == session.document.tree => {
                    open
                }
                Some(mut open) => {
                    let moves = session.attempt_moves();
                    let is_solved = session.reading().has_solved();
                    if moves != open.moves || is_solved && !open.is_solved {
                        self.keep_homework(&name, &session.attempt_text().unwrap_or_default());
                        (open.moves, open.is_solved) = (moves, is_solved);
                    }
                    OpenExercise { tree: session.document.tree.clone(), ..open }
                }
                None => {
                    if session.document.place == Place::Trunk
                        && let Some(text) = self.read_homework(&name)
                        && let Some(resumed) = session.with_attempt(&text)
                    {
                        session = resumed;
                    }
                    OpenExercise {
                        document,
                        name,
                        tree: session.document.tree.clone(),
                        moves: session.attempt_moves(),
                        is_solved: session.reading().has_solved(),
                    }
                }
            });
        session
    }
}
