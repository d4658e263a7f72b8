//! Compares a run with itself under another setting.

use std::mem::swap;

use dynamo_lab::health::variant::Variant;
use dynamo_sim::explain::Question;
use dynamo_sim::{Command, EventId, Moment, Place, Script, Tree};
use dynamo_words as say;

use super::Session;
use crate::run::document::{Comparison, Document};
use crate::run::shared::SharedRun;

impl Comparison {
    pub(super) fn with_variant(tree: &Tree, place: Place, variant: Variant) -> Self {
        let run = SharedRun::play(variant.apply(&tree.script(place)));
        Comparison { place, run, is_first: false, variant: Some(variant) }
    }

    /// Gives a variant the command that has been added to the branch at `place`.
    pub(super) fn follow(&mut self, place: Place, at: Moment, command: &Command) {
        let Some(variant) = self.variant else { return };
        self.place = place;
        if !variant.overrides(command) {
            self.run = self.run.with_command(at, command.clone());
        }
    }
}

impl Session {
    pub(super) fn vary(&mut self, variant: Variant) -> Result<(), String> {
        self.close_why();
        self.leave_variant();
        let Document { tree, place, comparison, .. } = self.document_mut();
        // The parser knows which settings exclude each other.
        let checked = variant.apply(&tree.script(*place)).to_string().parse::<Script>();
        checked.map_err(|wrong| say::health::impossible(variant.name(), wrong.expected))?;
        *comparison = Some(Comparison::with_variant(tree, *place, variant));
        Ok(())
    }

    /// Shows the second run and explains one of its responses.
    pub(super) fn ask_why_in_other(&mut self, id: EventId) {
        self.close_why();
        match &self.document.comparison {
            Some(Comparison { variant: Some(_), .. }) => self.swap_variant(),
            _ => self.swap(),
        }
        self.ask_why(Question::Event(id));
    }

    /// Shows the script's own run again.
    pub(super) fn leave_variant(&mut self) {
        if self.document.shown_variant().is_some() {
            self.swap_variant();
        }
    }

    fn swap_variant(&mut self) {
        let Document { run, comparison: Some(other), .. } = self.document_mut() else { return };
        swap(run, &mut other.run);
        other.is_first = !other.is_first;
        self.selection_mut().forget_events();
        self.simulate_to(self.playback.playhead.time);
    }
}
