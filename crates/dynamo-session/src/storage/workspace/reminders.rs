//! What an author is reminded of after an edit: answers to check, and that the link is a new one.
//! Both are stored beside the document, because its text is what students get.

use super::Workspace;
use crate::document::Handle;
use crate::session::{Session, Stored};
use crate::storage::import::reminders as old_reminders;
use crate::storage::library::{Scope, revision};

/// Before a document's ID: the results for which its answers were written.
const ANSWERS: &str = "predicted.";
/// Before a document's ID: the hashes of its lesson that students may have a link to.
const LINKS: &str = "links.";

/// What is known of the open document.
#[derive(Default)]
pub(super) struct StoredReminders {
    document: Option<Handle>,
    id: Option<String>,
    answers: String,
    /// The hash of its lesson as it was opened from a link or a file, which students may have too.
    first_link: Option<String>,
    /// The hash that was last shared in place of an earlier one.
    new_link: Option<String>,
}

/// The hash of the lesson that the open document is or makes.
pub(super) fn link(session: &Session) -> Option<String> {
    let hash = match session.document.custom_lesson() {
        Some(study) => revision(study.source()?),
        None if session.document.has_own_text() && session.document.outline().has_questions() => {
            revision(&session.document.markdown())
        }
        None => return None,
    };
    Some(hash.to_string())
}

impl Workspace {
    pub(super) fn follow_reminders(&mut self, mut session: Session) -> Session {
        let document = Some(session.handle());
        if self.reminders.document != document {
            // The links of a document from the library were noted when they were shared.
            let is_from_elsewhere =
                !session.document.is_edited && self.id(session.handle()).is_none();
            let first_link = if is_from_elsewhere { link(&session) } else { None };
            self.reminders = StoredReminders { document, first_link, ..StoredReminders::default() };
        }
        let Some(id) = self.id(session.handle()).map(String::from) else { return session };
        if self.reminders.id.as_ref() != Some(&id) {
            let links = format!("{LINKS}{id}");
            if let Some(first) = &self.reminders.first_link
                && self.read(Scope::Browser, &links).is_none()
            {
                self.keep(&links, first);
            }
            let name = format!("{ANSWERS}{id}");
            if self.read(Scope::Browser, &name).is_none()
                && let Some(old) = old_reminders::of(&self.library, &id, &session.document.run)
            {
                session = session.reduce(Stored::Reminders(old));
                self.keep_answers(&id, &session.stored_reminders());
            }
            self.reminders.answers = self.read(Scope::Browser, &name).unwrap_or_default();
            session = session.reduce(Stored::Reminders(self.reminders.answers.clone()));
        }
        let answers = session.stored_reminders();
        if answers != self.reminders.answers.trim_end() {
            self.keep_answers(&id, &answers);
        }
        (self.reminders.id, self.reminders.answers) = (Some(id), answers);
        session
    }

    /// Beside old answers, an empty list is stored too, or else they would be imported again.
    fn keep_answers(&self, id: &str, answers: &str) {
        let has_old = old_reminders::exist(&self.library, id);
        self.keep(
            &format!("{ANSWERS}{id}"),
            if answers.is_empty() && has_old { "\n" } else { answers },
        );
    }

    /// Whether an edit has given the open lesson another link than the one that students may have.
    pub fn has_new_link(&self, session: &Session) -> bool {
        let Some((name, link)) = self.links_and_link(session) else { return false };
        let known = self.read(Scope::Browser, &name).unwrap_or_default();
        let is_unshared = !known.is_empty() && !known.split(' ').any(|old| old == link);
        is_unshared || self.reminders.new_link == Some(link)
    }

    /// Notes that the open lesson has been shared.
    pub fn share(&mut self, session: &Session) {
        self.note_shared_by_author(session);
        let Some((name, link)) = self.links_and_link(session) else { return };
        let known = self.read(Scope::Browser, &name).unwrap_or_default();
        if !known.split(' ').any(|old| old == link) {
            self.keep(&name, &format!("{known} {link}"));
            self.reminders.new_link = (!known.is_empty()).then_some(link);
        }
    }

    /// The name under which the shared links of the open lesson are stored, and its present one.
    fn links_and_link(&self, session: &Session) -> Option<(String, String)> {
        let source = session.document.identity.trial_of.unwrap_or(session.handle());
        Some((format!("{LINKS}{}", self.id(source)?), link(session)?))
    }
}
