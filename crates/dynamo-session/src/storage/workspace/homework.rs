//! Texts that the tab keeps for the list of steps.

use super::Workspace;
use crate::storage::library::Scope;

impl Workspace {
    /// What was entered in this tab and not applied.
    pub fn entered(&self, name: &str) -> String {
        self.read(Scope::Tab, name).unwrap_or_default()
    }

    /// Stores such a text. An empty one removes it.
    pub fn keep_entered(&self, name: &str, text: &str) {
        let storage = &self.library.storage;
        if text.is_empty() || !storage.write(Scope::Tab, name, text) {
            storage.remove(Scope::Tab, name);
        }
    }
}
