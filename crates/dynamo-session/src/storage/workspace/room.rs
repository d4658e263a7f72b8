//! What happens when the browser's storage is full. There is one rule: whatever the browser refuses
//! stays in the tab, and all of it is written again whenever there may be room. That is after a
//! deletion, after another tab has changed the storage, and when the page loads or closes.

use super::Workspace;
use crate::document::Handle;
use crate::notices::{Notice, Unstored};
use crate::session::{Action, Session, Stored};
use crate::storage::homework::Keeping;
use crate::storage::library::{Scope, unsaved};

/// The last warning that a document is not stored.
pub(super) struct RunWarning {
    document: Handle,
    /// `None` once the user has dismissed it.
    pub notice: Option<Notice>,
}

impl Workspace {
    /// Whether this tab may have work that the other tabs lack, and that room would let it store.
    pub fn has_unsaved(&self) -> bool {
        self.library.has_unsaved()
            || self.step_edits.has_unsaved()
            || self.homework.keeping() != Keeping::Device
    }

    /// Writes that work again, and returns the state without the warnings that no longer hold.
    pub fn store_unsaved(&mut self, session: &Session) -> Session {
        self.retry_writes();
        let mut session = session.clone();
        if !self.id(session.handle()).is_some_and(|id| self.library.is_unstored(id)) {
            self.warning = None;
            session = without_warning(session, Unstored::Run);
        }
        if !self.step_edits.has_unsaved() {
            session = without_warning(session, Unstored::Edit);
        }
        let has_waiting_text = !unsaved::names(&*self.library.storage).is_empty();
        if self.homework.keeping() == Keeping::Device && !has_waiting_text {
            session = without_warning(session, Unstored::Progress);
        }
        session
    }

    pub(super) fn retry_writes(&mut self) {
        // Answers come first, because they are small and cannot be given again.
        self.homework.retry();
        self.library.retry();
        self.retry_step_edits();
    }

    /// Stores a text for all tabs. If it is empty or refused, the old text is removed, so that no tab
    /// reads a stale one.
    pub(super) fn keep(&self, name: &str, text: &str) {
        let storage = &*self.library.storage;
        if text.is_empty() {
            unsaved::take(storage, name);
            storage.remove(Scope::Browser, name);
        } else if !unsaved::write(storage, name, text) {
            storage.remove(Scope::Browser, name);
        }
    }

    /// Warns that the open document is not stored. An edit clears the notice, so the warning returns
    /// until it is dismissed for this document.
    pub(super) fn warn(&mut self, session: Session) -> Session {
        let document = session.handle();
        match self.warning.as_ref().filter(|warning| warning.document == document) {
            Some(RunWarning { notice: Some(notice), .. }) => {
                session.reduce(Stored::Warning(notice.clone()))
            }
            Some(RunWarning { notice: None, .. }) => session,
            None => {
                let warned = session.reduce(Action::Warn(Unstored::Run));
                self.warning = Some(RunWarning { document, notice: warned.notice().cloned() });
                warned
            }
        }
    }
}

/// Dismisses a warning that no longer holds.
pub(super) fn without_warning(session: Session, unstored: Unstored) -> Session {
    match &session.notice() {
        Some(notice) if notice.unstored == Some(unstored) => {
            session.reduce(Action::DismissNotice(notice.number))
        }
        _ => session,
    }
}
