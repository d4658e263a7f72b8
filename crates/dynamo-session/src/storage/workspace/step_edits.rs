//! Keeps the unapplied edits of a document's steps with that document. They are stored under its
//! ID, which changes when an example gets its first edit, when that is undone, and at a fork.

use std::collections::BTreeMap;

use dynamo_core::wire;

use super::Workspace;
use crate::document::Handle;
use crate::session::Session;
use crate::storage::library::Scope;

/// A key for each step. Steps move, so it has the step's commands and the number of equal steps
/// before it, and not its position.
fn step_keys(session: &Session) -> Vec<String> {
    let setup = &session.document.tree.trunk().setup;
    let mut counts = BTreeMap::new();
    let mut keys = Vec::new();
    for index in 0..session.document.run.index().steps.all().len() {
        let commands = session.step_commands(index);
        let text: String = commands.iter().map(|command| setup.print_command(command)).collect();
        let hash = wire::hash(&text).0;
        let equal_steps = counts.entry(hash).or_insert(0_usize);
        keys.push(format!("{hash}.{equal_steps}"));
        *equal_steps += 1;
    }
    keys
}

impl Workspace {
    /// For each step, the name under which the tab keeps its unapplied edit.
    pub fn step_edit_names(&self, session: &Session) -> Vec<String> {
        let prefix = self.step_edits_prefix(session.handle());
        step_keys(session).iter().map(|key| format!("{prefix}{key}")).collect()
    }

    pub(super) fn step_edits_prefix(&self, handle: Handle) -> String {
        format!("step.{}.", self.id(handle).unwrap_or_default())
    }

    /// Moves the edits from an earlier prefix of the open document to its current one.
    pub(super) fn move_step_edits(&self, old_prefix: &str, session: &Session) {
        let new_prefix = self.step_edits_prefix(session.handle());
        if new_prefix == old_prefix {
            return;
        }
        for name in self.library.storage.names(Scope::Tab) {
            // All documents without an ID share a prefix, so the edit may be another one's.
            if let Some(key) = name.strip_prefix(old_prefix)
                && step_keys(session).iter().any(|own| own == key)
            {
                self.keep_entered(&format!("{new_prefix}{key}"), &self.entered(&name));
                self.keep_entered(&name, "");
            }
        }
    }
}
