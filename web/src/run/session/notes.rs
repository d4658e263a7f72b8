//! The title of a run and the notes of its steps: captions, questions, modes and views.

use dynamo_sim::Script;

use super::Session;
use crate::run::course::outline::{self, Outline};
use crate::run::document::Edit;
use crate::run::selection::look::Look;

impl Session {
    /// The steps of the shown run with their notes.
    pub fn outline(&self) -> Outline {
        Outline::of(self.document.own_run(), self.document.activity.base_look())
    }

    /// The state after the texts, questions or looks of the outline have changed. If it `continues`
    /// the last change, as the next key in a field does, one Undo reverts both.
    pub fn with_outline(&self, change: &dyn Fn(&mut Outline), continues: bool) -> Session {
        let (old, mut next) = (self.outline(), self.clone());
        let mut new = old.clone();
        change(&mut new);
        let script = new.annotated(&old, self.document.own_run());
        if script != *self.document.own_run().get().script() {
            next.annotate(script, continues);
            next.player.set_playing(false);
            next.follow_look(self.step_look());
        }
        next
    }

    /// The state after the title or the description of the run has changed.
    pub fn with_title(&self, title: &str, description: &str, continues: bool) -> Session {
        let about = outline::about(title, description);
        let script = Script { about, ..self.document.own_run().get().script().clone() };
        let mut next = self.clone();
        next.annotate(script, continues);
        next
    }

    fn annotate(&mut self, script: Script, continues: bool) {
        if !continues {
            self.checkpoint();
        }
        self.leave_variant();
        self.change(Edit::Annotate(Box::new(script)));
    }

    pub(super) fn current_step(&self) -> Option<usize> {
        self.document.run.index().steps.current(self.playhead())
    }

    /// What the current step remembers.
    pub fn step_look(&self) -> Option<Look> {
        Look::of_step(&self.document.run, self.current_step()?, self.document.activity.base_look())
    }

    /// Between steps that look alike, the user's own choice stays.
    pub(super) fn follow_look(&mut self, before: Option<Look>) {
        let look = self.step_look();
        if look != before && !self.document.is_lesson() && self.selection.why.is_none() {
            let look = Look {
                enlarged: self.selection.enlarged,
                ..look.unwrap_or(self.document.activity.base_look())
            };
            self.selection_mut().show(look);
        }
    }

    /// Notes the mode and the view on the step that the user has just begun.
    pub(super) fn remember_look(&mut self) {
        if let Some(edit) = self.document.noting(self.selection.look(), self.playhead()) {
            self.change(edit);
        }
    }
}
