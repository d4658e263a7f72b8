//! The run that is pictured. That is the user's, unless "Why?" explains a request of its variant.
//!
//! Whatever draws a run or looks up an `EventId` asks here. Whatever changes, stores or grades a run
//! uses `document.run`, which is always the user's. A link is an exception: it opens what is on screen.

use super::Session;
use crate::commands::what_if::WhatIf;
use crate::document::Comparison;
use crate::selection::why::Side;
use crate::trace::shared::SharedRun;

impl Session {
    /// The run that the ring, the panels and the time bar show.
    pub fn pictured_run(&self) -> &SharedRun {
        self.document.run_of(self.selection.side())
    }

    /// The variant, if its run is the pictured one.
    pub fn pictured_variant(&self) -> Option<&WhatIf> {
        self.document.variant().filter(|_| self.selection.side() == Side::Variant)
    }

    /// The run that is drawn beside the pictured one, if two runs are compared.
    pub(crate) fn run_beside(&self) -> Option<Comparison> {
        let comparison = self.document.comparison.clone()?;
        if self.pictured_variant().is_none() {
            return Some(comparison);
        }
        // The rings keep their places: the user's run comes before its variant.
        Some(Comparison { run: self.document.run.clone(), is_first: true, ..comparison })
    }

    /// Drops a selected message when the other side is pictured, where its ID means something else.
    pub(super) fn follow_side(&mut self, before: &Session) {
        // A document that has just been opened brings its own selection.
        let is_same_document = self.document.opened == before.document.opened;
        if is_same_document && self.selection.side() != before.selection.side() {
            self.selection_mut().forget_messages();
        }
    }

    /// Simulates the run that is not pictured up to the playhead.
    pub(super) fn sync_comparison(&mut self) {
        let now = self.playhead().time;
        // Playback has simulated only the pictured run.
        if self.pictured_variant().is_some() {
            self.simulate_to(now);
        }
        if let Some(document) = self.document.synced(now) {
            self.parts.document = document.into();
        }
    }
}
