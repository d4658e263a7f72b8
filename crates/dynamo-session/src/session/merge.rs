//! Creates a conflict, and opens, changes and submits the merge table.

use std::rc::Rc;

use dynamo_core::{Key, RequestId, Value};
use dynamo_sim::View;

use super::Session;
use crate::commands::presets;
use crate::merge::{Draft, Merging, put};

/// What the user does about a conflict.
#[derive(Clone, Debug)]
pub enum Merge {
    /// Opens the table for the siblings of a get.
    Open(RequestId),
    /// Replaces the choices.
    Choose(Rc<Draft>),
    /// Puts the merged value. The choices are kept, in case the user goes back.
    Put,
    /// Closes the table and keeps the choices.
    Close,
    /// Closes the table and forgets them.
    Cancel,
}

impl Session {
    pub(super) fn merge(&mut self, action: Merge) -> Result<(), String> {
        match action {
            Merge::Open(read) => {
                self.go_to_turn();
                self.open_merge(read);
            }
            Merge::Choose(draft) => self.selection_mut().choose(draft),
            Merge::Put => {
                let Some(it) = self.selection_mut().merging.take() else { return Ok(()) };
                self.give(put(it.read.client, &it.key, it.comparison().value(&it.draft)?).into())?;
            }
            Merge::Close => self.selection_mut().merging = None,
            Merge::Cancel => {
                let selection = self.selection_mut();
                (selection.merging, selection.draft) = (None, Rc::default());
            }
        }
        Ok(())
    }

    pub(super) fn create_conflict(&mut self, values: [Value; 2]) -> Result<(), String> {
        let Some((view, key)) = self.conflict_start() else { return Ok(()) };
        self.submit_all(presets::conflict(&view, &key, values.map(Some))?)
    }

    /// Skips to where a conflict would begin, and returns the state there and the key.
    pub fn conflict_start(&mut self) -> Option<(View, Key)> {
        self.go_to_turn();
        self.finish_step();
        Some((self.view(), self.preset_key()?))
    }

    /// Whether the table is open for the siblings of a get.
    pub fn is_merging(&self, read: RequestId) -> bool {
        let view = || self.view();
        self.selection.merging.as_ref().is_some_and(|it| it.read == read && it.is_due(&view()))
    }

    /// Opens the table as the paper's cart would fill it, unless the user has begun to.
    pub(super) fn open_union(&mut self, read: RequestId) -> Result<(), String> {
        self.open_merge(read);
        let union = self.selection.merging.as_ref().and_then(Merging::union);
        union.map_or(Ok(()), |draft| self.merge(Merge::Choose(Rc::new(draft))))
    }

    fn open_merge(&mut self, read: RequestId) {
        let is_exercise = self.document.exercise().is_some();
        let view = self.view();
        let Some(merging) = Merging::of(&view, read, &self.selection.draft, is_exercise) else {
            return;
        };
        // The table shows the outcome of a put at the current time. Traffic is left running.
        self.player.set_playing(self.player.is_playing() && self.is_live());
        self.selection_mut().open_merge(merging);
    }
}
