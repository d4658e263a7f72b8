//! Switches between branches, and keeps the second run of a comparison in step.

use dynamo_sim::Time;
use dynamo_sim::history::Place;
use dynamo_sim::trace::loads::has_workload;

use super::Playback;
use crate::commands::what_if::WhatIf;
use crate::document::{Comparison, Edit, Side};
use crate::trace::refusal::Refusal;

impl Playback {
    /// Shows another branch at the same moment.
    pub(crate) fn switch_branch(&mut self, place: Place) {
        if place == self.document.place || self.document.row(place).is_none() {
            return;
        }
        match &self.document.comparison {
            Some(comparison) if comparison.place == place => self.edit(Edit::Swap),
            _ => {
                self.edit(Edit::Show(place));
                if !self.document.run.is_unloaded(self.playhead()) {
                    self.seek(self.playhead().max(self.document.run.start()));
                }
            }
        }
    }

    /// Lets commands go to the other of two compared branches.
    pub(crate) fn swap_branches(&mut self) {
        let place = self.document.place;
        if self.document.comparison.as_ref().is_some_and(|other| other.place != place) {
            self.edit(Edit::Swap);
        }
    }

    /// Compares the shown run with itself under other settings, on one clock.
    pub(crate) fn vary(&mut self, what_if: WhatIf) -> Result<(), Refusal> {
        self.close_why();
        self.document_mut().apply(Edit::Vary(what_if))?;
        // Only Traffic has a place for both runs.
        if has_workload(self.document.run.get().script()) {
            self.show_traffic();
        }
        Ok(())
    }

    /// The changed settings of the variant, if its run is the pictured one.
    pub fn pictured_variant(&self) -> Option<&WhatIf> {
        self.document.variant().filter(|_| self.overlays.side() == Side::Variant)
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

    /// Simulates the second run of a comparison up to a time.
    pub(crate) fn simulate_second_run_to(&mut self, time: Time) {
        if let Some(document) = self.document.synced(time) {
            self.parts.document = document.into();
        }
    }
}
