//! The merge table, the choices that outlast it, and the get that will open it.

use std::rc::Rc;

use dynamo_analysis::overview::Tab;
use dynamo_core::RequestId;
use dynamo_merge::Draft;
use dynamo_sim::{Moment, View};

use super::Overlays;
use crate::merge::Merging;
use crate::selection::Selection;
use crate::trace::shared::SharedRun;

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct MergeTable {
    open: Option<Merging>,
    /// The last choices, with which the table reopens for the same siblings.
    draft: Rc<Draft>,
    get: Option<GetToMerge>,
}

/// A get that is playing, and whose siblings the user wants to merge.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct GetToMerge {
    pub run: SharedRun,
    pub request: RequestId,
    pub start: Moment,
    pub end: Moment,
}

impl MergeTable {
    pub(super) fn without_get(&self) -> MergeTable {
        MergeTable { get: None, ..self.clone() }
    }
}

impl Overlays {
    /// The merge that the user has begun, even if the playhead is before its siblings.
    pub fn merging(&self) -> Option<&Merging> {
        self.merge.open.as_ref()
    }

    /// The merge of the siblings that a get has returned, with the user's earlier choices. `None`
    /// if its client does not hold them in this view.
    pub(crate) fn merge_of(
        &self,
        view: &View,
        read: RequestId,
        is_exercise: bool,
    ) -> Option<Merging> {
        Merging::of(view, read, &self.merge.draft, is_exercise)
    }

    /// Opens the merge table, and closes what would cover it.
    pub(crate) fn open_merge(&mut self, selection: &mut Selection, merging: Merging) {
        selection.show_key(merging.key.clone());
        selection.view = selection.view.map(|_| Tab::Versions);
        selection.pick = None;
        self.filling.clear();
        self.tool = None;
        self.why = None;
        self.merge.open = Some(merging);
    }

    /// Replaces the choices in the merge table.
    pub(crate) fn choose_in_merge(&mut self, draft: Rc<Draft>) {
        if let Some(merging) = &mut self.merge.open {
            merging.draft = draft.clone();
        }
        self.merge.draft = draft;
    }

    /// Closes the merge table and returns its merge. The choices are kept.
    pub(crate) fn close_merge(&mut self) -> Option<Merging> {
        self.merge.open.take()
    }

    /// Closes the merge table, and forgets the choices.
    pub(crate) fn cancel_merge(&mut self) {
        self.merge.open = None;
        self.merge.draft = Rc::default();
    }

    pub(crate) fn get_to_merge(&self) -> Option<&GetToMerge> {
        self.merge.get.as_ref()
    }

    pub(crate) fn set_get_to_merge(&mut self, get: Option<GetToMerge>) {
        self.merge.get = get;
    }
}
