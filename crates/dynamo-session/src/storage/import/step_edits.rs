//! Imports the unapplied edits that version 0.2.6 has left in the tab. It knew a step only by its
//! commands and the number of equal steps before it: `step.ID.HASH.COUNT`.

use std::collections::BTreeMap;

use dynamo_core::wire;

use crate::document::unapplied::StepEdit;
use crate::session::{Session, Stored};
use crate::storage::library;
use crate::storage::library::Scope;
use crate::storage::workspace::Workspace;

const OLD_EDIT: &str = "step.";
/// Before an `OLD_EDIT` key: the text that was imported from it. The key itself stays for its
/// release.
const IMPORTED: &str = "imported-";

/// `HASH.COUNT` for each step.
fn old_step_keys(session: &Session) -> Vec<String> {
    let setup = &session.document.tree.trunk().setup;
    let mut counts = BTreeMap::new();
    let mut keys = Vec::new();
    for index in 0..session.document.run.index().steps.all().len() {
        let commands = session.document.step_commands(index);
        let text: String = commands.iter().map(|command| setup.print_command(command)).collect();
        let hash = wire::hash(&text).0;
        let equal_steps = counts.entry(hash).or_insert(0_usize);
        keys.push(format!("{hash}.{equal_steps}"));
        *equal_steps += 1;
    }
    keys
}

impl Workspace {
    /// Gives a document its old edits when the user turns to it. Examples and links had no ID, so
    /// an edit of theirs goes to the first one that has such a step.
    pub(in crate::storage) fn import_step_edits(&mut self, mut session: Session) -> Session {
        let handle = session.handle();
        if self.searched_for_edits.replace(handle) == Some(handle) {
            return session;
        }
        if session.document.is_lesson() || session.document.identity.is_presented {
            return session;
        }
        for name in self.library.storage.names(Scope::Tab) {
            let Some((old_id, step_key)) =
                name.strip_prefix(OLD_EDIT).and_then(|rest| rest.split_once('.'))
            else {
                continue;
            };
            let is_owner = match self.id(handle) {
                Some(id) => library::old_id(id) == Some(old_id),
                None => old_id.is_empty(),
            };
            let mark = format!("{IMPORTED}{name}");
            if is_owner
                && let Some(stored) = self.read(Scope::Tab, &name)
                && self.read(Scope::Tab, &mark).as_ref() != Some(&stored)
                && let Some((is_value, text)) = stored.split_once('\n')
                && let Some(index) = old_step_keys(&session).iter().position(|key| key == step_key)
                && let Some(step) = session.document.step_id(index)
            {
                let edit = StepEdit { text: text.into(), is_value: is_value == "true" };
                session = session.reduce(Stored::StepEdit(step, Some(edit)));
                self.library.storage.write(Scope::Tab, &mark, &stored);
            }
        }
        session
    }
}
