//! Switches between branches, edits them, and compares two runs.

use dynamo_sim::Moment;
use dynamo_sim::history::Place;

use super::Session;
use crate::commands::what_if::WhatIf;
use crate::document::Edit;
use crate::trace::refusal::Refusal;
use crate::words;

/// A change of the branches, or of the runs that are shown.
#[derive(Clone, Debug)]
pub enum Branching {
    /// Shows another run of the tree.
    Switch(Place),
    /// Shows a run of the tree at another moment, while a track is dragged.
    Visit(Place, Moment),
    /// Shows the run this many rows further down in the list of branches.
    SwitchBy(isize),
    /// Renames a branch.
    Rename(usize, String),
    /// Drops a branch and all that branch from it.
    Drop(usize),
    /// Compares the shown run with another one of the tree.
    Compare(Place),
    /// Compares the shown run with itself under other settings, on one clock.
    Vary(WhatIf),
    /// Swaps the two runs, so that commands go to the other one.
    Swap,
    /// Ends the comparison. The run that commands go to stays.
    Part,
}

impl Session {
    pub(super) fn branch(&mut self, action: Branching) -> Result<(), Refusal> {
        match action {
            Branching::Switch(place) => self.switch(place),
            Branching::Visit(place, moment) => {
                self.switch(place);
                self.pause_at(moment);
            }
            Branching::SwitchBy(rows) => self.switch_by(rows),
            Branching::Rename(index, name) => self.rename(index, name)?,
            Branching::Drop(index) => self.drop_branch(index),
            Branching::Compare(place) => self.compare(place),
            Branching::Vary(what_if) => self.vary(what_if)?,
            Branching::Swap => self.swap(),
            Branching::Part => self.change(Edit::Part),
        }
        Ok(())
    }

    /// Shows another branch at the same moment.
    pub(super) fn switch(&mut self, place: Place) {
        if place == self.document.place || self.document.row(place).is_none() {
            return;
        }
        match &self.document.comparison {
            Some(comparison) if comparison.place == place => self.change(Edit::Swap),
            _ => {
                self.change(Edit::Show(place));
                if !self.document.run.is_unloaded(self.playhead()) {
                    self.seek(self.playhead().max(self.document.run.start()));
                }
            }
        }
    }

    fn switch_by(&mut self, rows: isize) {
        let document = &self.document;
        let next = document.row(document.place).and_then(|row| row.checked_add_signed(rows));
        if let Some(place) = next.and_then(|row| Some(document.tree.places().get(row)?.0)) {
            self.switch(place);
        }
    }

    fn rename(&mut self, index: usize, name: String) -> Result<(), Refusal> {
        let mut next = self.clone();
        next.checkpoint();
        next.document_mut().apply(Edit::Rename(index, name))?;
        if next.document.tree != self.document.tree {
            *self = next;
        }
        Ok(())
    }

    fn drop_branch(&mut self, index: usize) {
        let old = self.document.clone();
        let Some(branch) = old.tree.branches().get(index) else { return };
        self.checkpoint();
        self.change(Edit::Drop(index));
        if !self.document.run.is_same_run(&old.run) {
            self.seek(self.playhead().max(self.document.run.start()));
        }
        self.say(words::dropped(&branch.name), false);
    }

    fn compare(&mut self, place: Place) {
        if place != self.document.place && self.document.row(place).is_some() {
            self.change(Edit::Compare(place));
            self.parts.player.set_playing(false);
        }
    }

    /// Lets commands go to the other of two compared branches.
    pub(super) fn swap(&mut self) {
        if self.document.comparison.as_ref().is_some_and(|it| it.place != self.document.place) {
            self.change(Edit::Swap);
        }
    }

    pub(super) fn vary(&mut self, what_if: WhatIf) -> Result<(), Refusal> {
        self.close_why();
        self.document_mut().apply(Edit::Vary(what_if))
    }

    /// Ends a comparison whose second run cannot have the user's commands any more, and says why.
    pub(super) fn follow_comparison(&mut self, before: &Session) {
        let reason = self.document.why_variant_cannot_follow().or_else(|| self.misfit_of(before));
        if let Some(reason) = reason {
            self.change(Edit::Part);
            self.say(format!("The comparison has ended. {reason}"), false);
        }
    }

    /// Why a change of the script has dropped the comparison that `before` had.
    fn misfit_of(&self, before: &Session) -> Option<String> {
        let what_if = before.document.variant()?;
        if self.document.comparison.is_some() || self.document.opened != before.document.opened {
            return None;
        }
        what_if.apply(self.document.run.get().script()).err()
    }
}
