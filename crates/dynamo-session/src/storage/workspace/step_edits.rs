//! Keeps the unapplied edits of a document's steps with that document. They are stored under its
//! ID, which changes when an example gets its first edit, when that is undone, and at a fork.

use super::Workspace;
use crate::document::Handle;
use crate::storage::library::Scope;

impl Workspace {
    /// The start of the names under which the tab keeps the unapplied edits of a document's steps.
    pub fn step_edits_prefix(&self, handle: Handle) -> String {
        format!("step.{}.", self.id(handle).unwrap_or_default())
    }

    /// Moves the edits from an earlier prefix of the document to its current one.
    pub(super) fn move_step_edits(&self, old_prefix: &str, handle: Handle) {
        let new_prefix = self.step_edits_prefix(handle);
        if new_prefix == old_prefix {
            return;
        }
        for name in self.library.storage.names(Scope::Tab) {
            if let Some(step) = name.strip_prefix(old_prefix) {
                self.keep_entered(&format!("{new_prefix}{step}"), &self.entered(&name));
                self.keep_entered(&name, "");
            }
        }
    }
}
