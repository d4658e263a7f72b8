//! The document behind a presentation, and whose it is.

use super::Workspace;
use crate::session::{Author, Presenting, Session, Stored};
use crate::storage::library::Scope;

/// In the tab's storage: the ID of the lesson that its author had open when the page closed.
pub(super) const AUTHORED: &str = "authored";

impl Workspace {
    /// The state in which an interrupted presentation is over, and its whole document is open.
    pub fn open_presented(&mut self, session: &Session) -> Session {
        let ended = session.reduce(Presenting::End);
        match session.presentation.stored_id() {
            Some(id) => self.open(&ended, id).reduce(Author::ShowQuestions),
            None => ended,
        }
    }

    /// Notes whether the open lesson is the user's own. Its address is that of a student's link.
    pub(super) fn keep_authorship(&self, session: &Session) {
        let storage = &self.library.storage;
        match session.document.custom_lesson() {
            Some(study) if !session.is_assignment() => {
                storage.write(Scope::Tab, AUTHORED, &study.id);
            }
            _ => storage.remove(Scope::Tab, AUTHORED),
        }
    }

    /// The state after a reload, in which that lesson is still the user's own.
    pub(super) fn with_authorship(&self, session: Session) -> Session {
        let authored = self.read(Scope::Tab, AUTHORED).unwrap_or_default();
        let is_authored = session.document.study().is_some_and(|study| *study.id == authored);
        if is_authored { session.reduce(Stored::MarkAsAuthored) } else { session }
    }
}
