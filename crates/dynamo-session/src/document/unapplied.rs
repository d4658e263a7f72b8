//! Changes of steps that are typed, but not applied. Unlike a caption, half a command cannot be part
//! of a script.
//!
//! Each is kept under its step's ID, and outside the history of Undo. So it goes wherever its step
//! goes, is out of sight while that is deleted, and no Undo takes it away from a step.

use std::collections::BTreeMap;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::step_ids::StepId;
use super::{Document, Shelved};

/// The text in a step's field, where it differs from the step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepEdit {
    /// The value of a single put, or else commands as lines of a script.
    pub text: String,
    /// Whether the text is the value of a single put.
    pub is_value: bool,
}

/// The edits of a document, including those of deleted steps.
pub(crate) type StepEdits = BTreeMap<StepId, StepEdit>;

/// A document's edits, and what they have made of it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Unapplied {
    edits: Rc<StepEdits>,
    /// Whether nothing else makes the document the user's work, as in an example.
    pub is_only_work: bool,
}

impl Document {
    pub(crate) fn step_edits(&self) -> &Rc<StepEdits> {
        &self.0.unapplied.edits
    }

    /// The unapplied edit of the step with this index.
    pub fn step_edit(&self, index: usize) -> Option<&StepEdit> {
        if self.step_edits().is_empty() {
            return None;
        }
        // An edit can join two steps, so any line may have been the first one.
        self.line_ids(index).iter().find_map(|id| self.step_edits().get(id))
    }

    /// Replaces that edit, or drops it for `None`.
    pub(crate) fn set_step_edit(&mut self, index: usize, edit: Option<StepEdit>) {
        let ids = self.line_ids(index);
        let edited = ids.iter().find(|id| self.step_edits().contains_key(id));
        if let Some(id) = edited.or(ids.first()) {
            self.set_edit_of(*id, edit);
        }
    }

    pub(crate) fn set_edit_of(&mut self, id: StepId, edit: Option<StepEdit>) {
        let edits = Rc::make_mut(&mut self.0.unapplied.edits);
        match edit {
            Some(edit) => edits.insert(id, edit),
            None => edits.remove(&id),
        };
        self.count_edits_as_work();
    }

    /// After Undo or Redo, takes over the edits of the document's latest state.
    pub(crate) fn keep_edits_of(&mut self, latest: &Shelved) {
        self.0.unapplied.edits = latest.unapplied.edits.clone();
        // Undo may have removed an edited step, whose ID must not pass to the next new one.
        if let Some((&last, _)) = self.0.unapplied.edits.last_key_value() {
            Rc::make_mut(&mut self.0.step_ids).reserve(last);
        }
        self.count_edits_as_work();
    }

    /// Takes over the IDs and the edits of the state whose text the user has revised.
    pub(crate) fn continue_steps_of(&mut self, old: &Document) {
        self.inherit_ids_in_all_runs(old);
        self.0.unapplied.edits = old.step_edits().clone();
    }

    /// Drops all edits, because they stay with another document.
    pub(crate) fn forget_step_edits(&mut self) {
        self.0.unapplied = Unapplied::default();
    }

    /// An example is the user's work while it has an edit, so that the edit is stored with a copy.
    fn count_edits_as_work(&mut self) {
        let has_edit = self.step_edits().keys().any(|id| self.step_ids.contains(*id));
        let is_work_anyway = self.identity.is_work && !self.unapplied.is_only_work;
        if !is_work_anyway && !self.identity.is_presented {
            self.0.identity.is_work = has_edit;
            self.0.unapplied.is_only_work = has_edit;
        }
    }
}
