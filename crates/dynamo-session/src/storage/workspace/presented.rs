//! The document behind a presentation.

use super::Workspace;
use crate::session::{Author, Presenting, Session};

impl Workspace {
    /// The state in which an interrupted presentation is over, and its whole document is open.
    pub fn open_presented(&mut self, session: &Session) -> Session {
        let ended = session.reduce(Presenting::End);
        match session.presentation().stored_id() {
            Some(id) => self.open(&ended, id).reduce(Author::ShowQuestions),
            None => ended,
        }
    }
}
