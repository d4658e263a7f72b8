//! What an author has chosen in Share for a document's embed. The page decides the form of the text.

use super::Workspace;
use crate::document::Handle;
use crate::session::Session;
use crate::storage::library::Scope;

/// Before a document's ID.
const EMBED: &str = "embed.";

/// A lesson that its author is trying shares the choices of its list of steps.
fn source(session: &Session) -> Handle {
    session.document.identity.trial_of.unwrap_or(session.handle())
}

impl Workspace {
    /// The choices for the open document, if any were made.
    pub fn embed_choices(&self, session: &Session) -> Option<String> {
        let handle = source(session);
        match self.id(handle) {
            Some(id) => self.read(Scope::Browser, &format!("{EMBED}{id}")),
            None => self.unstored_choices.get(&handle).cloned(),
        }
    }

    /// Remembers them.
    pub fn keep_embed_choices(&mut self, session: &Session, choices: String) {
        self.unstored_choices.insert(source(session), choices);
        self.store_embed_choices(session);
    }

    /// An example or a link has no ID before its first edit, so its choices wait until then.
    pub(super) fn store_embed_choices(&mut self, session: &Session) {
        let handle = source(session);
        if let Some(name) = self.id(handle).map(|id| format!("{EMBED}{id}"))
            && let Some(choices) = self.unstored_choices.remove(&handle)
        {
            self.keep(&name, &choices);
        }
    }
}
