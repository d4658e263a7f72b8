//! Switches between branches, edits them, and compares two of them.

use std::mem::swap;
use std::rc::Rc;

use dynamo_sim::{BranchError, Place, Tree};
use dynamo_words as say;

use super::Session;
use crate::run::document::{Comparison, Document};
use crate::run::shared::SharedRun;
use crate::words;

/// The index of a branch in the list of all.
fn row(tree: &Tree, place: Place) -> Option<usize> {
    tree.places().iter().position(|(other, _)| *other == place)
}

impl Session {
    /// Shows another branch at the same moment.
    pub(super) fn switch(&mut self, place: Place) {
        if place == self.document.place || row(&self.document.tree, place).is_none() {
            return;
        }
        match &self.document.comparison {
            Some(comparison) if comparison.place == place => self.swap(),
            _ => self.load(place),
        }
    }

    fn load(&mut self, place: Place) {
        let document = self.document_mut();
        (document.place, document.run) = (place, SharedRun::play(document.tree.script(place)));
        if let Some(variant) = document.comparison.as_ref().and_then(|it| it.variant) {
            document.comparison = Some(Comparison::with_variant(&document.tree, place, variant));
        }
        self.selection_mut().forget_events();
        self.seek(self.playback.playhead.max(self.document.run.start()));
    }

    pub(super) fn switch_by(&mut self, rows: isize) {
        let Document { tree, place, .. } = &*self.document;
        let next = row(tree, *place).and_then(|row| row.checked_add_signed(rows));
        if let Some(place) = next.and_then(|row| Some(tree.places().get(row)?.0)) {
            self.switch(place);
        }
    }

    pub(super) fn rename(&mut self, index: usize, name: &str) -> Result<(), String> {
        // The trunk has this name in every list.
        if name.trim() == say::runs::ORIGINAL {
            return Err(words::unfit(BranchError::Name));
        }
        let mut tree = Tree::clone(&self.document.tree);
        tree.rename(index, name).map_err(words::unfit)?;
        if tree != *self.document.tree {
            self.checkpoint();
            self.document_mut().tree = Rc::new(tree);
        }
        Ok(())
    }

    pub(super) fn drop_branch(&mut self, index: usize) {
        let old = self.document.clone();
        let Some(branch) = old.tree.branches().get(index) else { return };
        // The new tree, the new place of a branch, and whether that branch survives.
        let dropped = |place: Place| {
            let mut tree = Tree::clone(&old.tree);
            let moved = tree.drop_branch(index, place);
            let survives = tree.script(moved) == old.tree.script(place);
            (tree, moved, survives)
        };
        let (tree, place, survives) = dropped(old.place);
        self.checkpoint();
        let document = self.document_mut();
        (document.tree, document.place) = (Rc::new(tree), place);
        document.comparison = document.comparison.take().and_then(|comparison| {
            let (_, other, survives) = dropped(comparison.place);
            let are_two = other != place || comparison.place == old.place;
            (survives && are_two).then_some(Comparison { place: other, ..comparison })
        });
        if !survives {
            self.load(place);
        }
        self.say(words::dropped(&branch.name), false);
    }

    pub(super) fn fork(&mut self) {
        self.leave_variant();
        let Document { place, run, comparison, .. } = self.document_mut();
        *comparison =
            Some(Comparison { place: *place, run: run.clone(), is_first: true, variant: None });
        self.playback.playing = false;
        self.say(say::compare::FORKED.to_string(), false);
    }

    pub(super) fn compare(&mut self, place: Place) {
        self.leave_variant();
        let Document { tree, place: shown, comparison, .. } = self.document_mut();
        if let (Some(shown), Some(other)) = (row(tree, *shown), row(tree, place))
            && shown != other
        {
            let run = SharedRun::play(tree.script(place));
            *comparison = Some(Comparison { place, run, is_first: other < shown, variant: None });
            self.playback.playing = false;
        }
    }

    pub(super) fn swap(&mut self) {
        let Document { place, run, comparison, .. } = self.document_mut();
        let Some(other) = comparison.as_mut().filter(|it| it.place != *place) else { return };
        swap(place, &mut other.place);
        swap(run, &mut other.run);
        other.is_first = !other.is_first;
        self.selection_mut().forget_events();
    }

    /// Simulates the second run up to the current moment.
    pub(super) fn sync_comparison(&mut self) {
        if self.selection.why.is_none() {
            self.leave_variant();
        }
        let Some(other) = &self.document.comparison else { return };
        let run = match self.document.is_about_to_fork() {
            true => self.document.run.clone(),
            false => other.run.clone().known_to(self.playback.playhead.time),
        };
        if run != other.run {
            self.document_mut().comparison = Some(Comparison { run, ..*other });
        }
    }
}
