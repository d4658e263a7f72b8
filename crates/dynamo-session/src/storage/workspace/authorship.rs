//! Recognizes the user's own lesson by its address, which is also that of a student's link: after a
//! reload, and in the tab that prints it.

use super::Workspace;
use super::reminders::link;
use crate::session::{Session, Stored};
use crate::storage::library::Scope;

/// In the tab's storage: the ID of the lesson that its author had open when the page closed.
pub(super) const AUTHORED: &str = "authored";
/// For all tabs: the hashes of the lessons that their author has shared here, the latest first.
const SHARED: &str = "shared-lessons";
/// Every edit gives a lesson a new hash, so only the latest ones are kept.
const MOST_SHARED: usize = 100;

impl Workspace {
    /// Notes whether the open lesson is the user's own.
    pub(super) fn keep_authorship(&self, session: &Session) {
        let storage = &self.library.storage;
        match session.document.custom_lesson() {
            Some(study) if !session.document.is_assignment() => {
                storage.write(Scope::Tab, AUTHORED, &study.id);
            }
            _ => storage.remove(Scope::Tab, AUTHORED),
        }
    }

    /// Marks the open lesson as the user's own, if it was before the reload.
    pub(super) fn with_authorship(&self, session: Session) -> Session {
        let authored = self.read(Scope::Tab, AUTHORED).unwrap_or_default();
        let is_authored = session.document.study().is_some_and(|study| *study.id == authored);
        if is_authored { session.reduce(Stored::MarkAsAuthored) } else { session }
    }

    /// Notes that the author of the open lesson has shared it, so that its printout has the answers.
    pub(super) fn note_shared_by_author(&self, session: &Session) {
        let Some(hash) = link(session).filter(|_| !session.document.is_assignment()) else {
            return;
        };
        let known = self.read(Scope::Browser, SHARED).unwrap_or_default();
        let others = known.split_whitespace().filter(|other| *other != hash);
        let all: Vec<&str> = [hash.as_str()].into_iter().chain(others).take(MOST_SHARED).collect();
        self.keep(SHARED, &all.join(" "));
    }

    /// The state in which a lesson on paper is the user's own, if they have shared it.
    pub(super) fn follow_printout(&self, session: Session) -> Session {
        if !self.homework.is_on_paper() || !session.document.is_assignment() {
            return session;
        }
        let known = self.read(Scope::Browser, SHARED).unwrap_or_default();
        let is_shared = link(&session).is_some_and(|hash| known.split(' ').any(|it| it == hash));
        if is_shared { session.reduce(Stored::MarkAsAuthored) } else { session }
    }
}
