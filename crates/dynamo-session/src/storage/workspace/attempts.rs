//! Stores the attempt at the open exercise, and resumes it whenever that exercise is opened again.

use dynamo_sim::{Command, Moment, Place};

use super::Workspace;
use crate::document::Handle;
use crate::session::Session;
use crate::storage::library::Scope;

/// The start of the names of attempts.
const ATTEMPT: &str = "attempt.";

/// The exercise that was open at the last commit.
pub(super) struct OpenExercise {
    document: Handle,
    name: String,
    /// The student's commands in this tab. Only a change of them is stored, so that a tab which is
    /// idle or merely plays overwrites nobody's work.
    moves: Vec<(Moment, Command)>,
    /// Whether those commands have reached the goal. Watching that again is no news.
    is_solved: bool,
}

impl Workspace {
    pub(super) fn follow_attempt(&mut self, mut session: Session) -> Session {
        let before = self.exercise.take();
        let Some(homework) = session.homework() else { return session };
        let (document, name) = (session.handle(), format!("{ATTEMPT}{homework}"));
        let has_acted =
            self.last.as_ref().is_some_and(|(old, _)| old.tree != session.document.tree);
        self.exercise =
            Some(match before.filter(|open| open.document == document && open.name == name) {
                // Frames of playback change nothing that is stored.
                Some(open) if session.player.is_playing() && !has_acted => open,
                Some(mut open) => {
                    let moves = session.attempt_moves();
                    let is_solved = session.reading().has_solved();
                    if moves != open.moves || is_solved && !open.is_solved {
                        self.keep(&name, &session.attempt_text().unwrap_or_default());
                        (open.moves, open.is_solved) = (moves, is_solved);
                    }
                    open
                }
                None => {
                    if session.document.place == Place::Trunk
                        && let Some(text) = self.read(Scope::Browser, &name)
                        && let Some(resumed) = session.with_attempt(&text)
                    {
                        session = resumed;
                    }
                    OpenExercise {
                        document,
                        name,
                        moves: session.attempt_moves(),
                        is_solved: session.reading().has_solved(),
                    }
                }
            });
        session
    }

    pub(super) fn forget_attempts(&self) {
        for name in self.library.storage.names(Scope::Browser) {
            if name.starts_with(ATTEMPT) {
                self.keep(&name, "");
            }
        }
    }
}
