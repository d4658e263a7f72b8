//! Keeps the names of a document's versions, where its script alone would give them others: values
//! that were typed as `v1` and `v2` stay A and B, and Figure 3 keeps its labels after a put of `milk`.

use super::Workspace;
use crate::session::{Session, Stored};
use crate::storage::library::Scope;

/// Before a document's ID: how its versions are named.
const OF_DOCUMENT: &str = "labels.";
/// In the tab's storage: how versions are named in the run that was on screen, which may not be
/// stored.
pub(in crate::storage) const OF_SHOWN: &str = "on-screen-labels";

/// The text to store, which is empty if the script is enough.
fn text(session: &Session) -> String {
    let document = &session.document;
    if document.has_own_labelling() { document.labelling().text() } else { String::new() }
}

fn with_labels(session: Session, stored: Option<String>) -> Session {
    match stored {
        Some(text) => session.reduce(Stored::Labels(text)),
        None => session,
    }
}

impl Workspace {
    pub(super) fn keep_labels(&self, session: &Session, id: &str) {
        self.keep(&format!("{OF_DOCUMENT}{id}"), &text(session));
    }

    /// The state in which the open run has the names that are stored under this ID.
    pub(super) fn with_stored_labels(&self, session: Session, id: &str) -> Session {
        with_labels(session, self.read(Scope::Browser, &format!("{OF_DOCUMENT}{id}")))
    }

    /// Gives a stored document its names when the user turns to it.
    pub(super) fn follow_labels(&mut self, session: Session) -> Session {
        let handle = session.handle();
        if self.labelled.replace(handle) == Some(handle) {
            return session;
        }
        match self.id(handle) {
            Some(id) => self.with_stored_labels(session, id),
            None => session,
        }
    }

    pub(super) fn keep_shown_labels(&self, session: &Session) {
        self.library.storage.write(Scope::Tab, OF_SHOWN, &text(session));
    }

    pub(super) fn with_shown_labels(&self, session: Session) -> Session {
        with_labels(session, self.read(Scope::Tab, OF_SHOWN))
    }
}
