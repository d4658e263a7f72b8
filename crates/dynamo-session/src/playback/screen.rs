//! The one way to change the selection and the overlays, and what they show.

use std::rc::Rc;

use dynamo_core::{Key, RequestId};
use dynamo_lab::health::period::Period;

use super::Playback;
use crate::overlays::{Overlays, Panel};
use crate::selection::Selection;
use crate::selection::arrangement::Arrangement;
use crate::trace::index::key_or_first;

impl Playback {
    /// Changes the overlays and the selection. Every change of the selection comes through here, so
    /// no overlay stays open that the selection cannot show.
    pub(crate) fn change_screen<T>(
        &mut self,
        change: impl FnOnce(&mut Overlays, &mut Selection) -> T,
    ) -> T {
        let overlays = Rc::make_mut(&mut self.parts.overlays);
        let selection = Rc::make_mut(&mut self.parts.selection);
        let result = change(overlays, selection);
        overlays.follow(selection);
        result
    }

    pub(crate) fn change_selection(&mut self, change: impl FnOnce(&mut Selection)) {
        self.change_screen(|_, selection| change(selection));
    }

    pub(crate) fn overlays_mut(&mut self) -> &mut Overlays {
        Rc::make_mut(&mut self.parts.overlays)
    }

    pub(crate) fn show(&mut self, arrangement: Arrangement) {
        self.change_selection(|selection| selection.show(arrangement));
    }

    pub(crate) fn focus(&mut self, key: Option<Key>) {
        self.change_selection(|selection| selection.focus = key);
    }

    /// The key that one-click actions apply to: the focused one, or else one of the workload.
    pub(crate) fn preset_key(&self) -> Option<Key> {
        key_or_first(self.selection.focus.as_ref())
    }

    /// Drops all that refers to an event, whose ID is valid in one run only.
    pub(crate) fn forget_events(&mut self) {
        self.change_screen(|overlays, selection| {
            selection.forget_messages();
            overlays.drop_why();
        });
    }

    /// Closes the explanation. Unless the user has moved the playhead, it returns to where it was,
    /// and an interrupted action runs on to its result.
    pub(crate) fn close_why(&mut self) {
        let now = self.playhead();
        let before = self.change_screen(|overlays, selection| overlays.close_why(selection, now));
        if let Some(before) = before {
            self.move_to(before.moment);
            self.set_playing(before.was_live || self.player.stop().is_some());
        }
    }

    /// The panel that the side column shows.
    pub fn panel(&self) -> Panel {
        self.overlays.panel(&self.selection)
    }

    /// Whether the merge table is open for the siblings of a get.
    pub fn is_merging(&self, read: RequestId) -> bool {
        let merging = self.overlays.merging();
        merging.is_some_and(|merging| merging.read == read && merging.is_due(&self.view()))
    }

    /// Counts the whole of every run for which no period is chosen, as an embed does.
    pub(crate) fn count_whole_runs(&mut self) {
        self.preferences.counts_whole_runs = true;
    }

    /// The period whose requests the figures of traffic count.
    pub fn period(&self) -> Period {
        match self.selection.period {
            // A period that was chosen while the lesson was put aside would contradict its text.
            _ if self.document.is_lesson() => Period::WholeRun,
            Some(chosen) => chosen,
            None if self.preferences.counts_whole_runs => Period::WholeRun,
            None => self.document.activity.default_period(),
        }
    }
}
