//! Where a student's work on lessons is kept. The page has the browser's storage, an embed only its
//! tab's (see `embedded.rs`), and a printout none.

use super::Workspace;
use super::attempts::ATTEMPT;
use super::moves::{MOVES, Recorder};
use crate::storage::library::Scope;

impl Workspace {
    /// Reads an attempt, or the moves of a finished one.
    pub(super) fn read_homework(&self, name: &str) -> Option<String> {
        match &self.embedded {
            Some(embedded) => embedded.read(name),
            None if self.is_started() => self.read(Scope::Browser, name),
            None => None,
        }
    }

    /// Stores such a text. An empty one removes it.
    pub(super) fn keep_homework(&self, name: &str, text: &str) {
        match &self.embedded {
            Some(embedded) => embedded.keep(name, text),
            None if self.is_started() => self.keep(name, text),
            None => {}
        }
    }

    pub(super) fn forget_homework(&mut self) {
        self.recorder = Recorder::default();
        for name in self.library.storage.names(Scope::Browser) {
            if name.starts_with(ATTEMPT) || name.starts_with(MOVES) {
                self.keep(&name, "");
            }
        }
    }

    /// What the student has entered in this tab and not submitted, such as their name.
    pub fn entered(&self, name: &str) -> String {
        let text = match &self.embedded {
            Some(embedded) => embedded.read(name),
            None => self.read(Scope::Tab, name),
        };
        text.unwrap_or_default()
    }

    /// Stores such a text. An empty one removes it.
    pub fn keep_entered(&self, name: &str, text: &str) {
        if let Some(embedded) = &self.embedded {
            return embedded.keep(name, text);
        }
        let storage = &self.library.storage;
        if text.is_empty() || !storage.write(Scope::Tab, name, text) {
            storage.remove(Scope::Tab, name);
        }
    }
}
