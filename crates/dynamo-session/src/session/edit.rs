//! Applies changes of the steps, their notes and the title, and shows each step as its note asks.

use dynamo_sim::{Command, Moment, Script};

use super::{Interrupts, Layer, Session};
use crate::course::loose_notes::LooseNote;
use crate::course::outline::{self, Outline};
use crate::document::Edit;
use crate::document::rearrange::Rearranged;
use crate::document::unapplied::StepEdit;
use crate::selection::arrangement::Arrangement;
use crate::tool::Tool;
use crate::trace::order::{self, Way};
use crate::trace::refusal::Refusal;
use crate::trace::stops;

impl Session {
    /// The commands of the step with this index.
    pub fn step_commands(&self, index: usize) -> Vec<Command> {
        order::commands(&self.document.run, index)
    }

    pub(super) fn replace_commands(
        &mut self,
        index: usize,
        commands: &[Command],
    ) -> Result<(), Refusal> {
        let listed = self.document.run.clone();
        if index >= listed.index().steps.all().len() || commands == self.step_commands(index) {
            return Ok(());
        }
        let arrangement = self.step_arrangement();
        self.begin_rearranging();
        // A deleted step keeps its edit, for Undo to restore both.
        if !commands.is_empty() {
            self.document_mut().set_step_edit(index, None);
        }
        let result = self.document.with_commands(&listed, index, commands)?;
        self.adopt_rearranged(result, arrangement);
        Ok(())
    }

    pub(super) fn type_in_step(&mut self, index: usize, edit: Option<StepEdit>) {
        if self.document.step_edit(index) != edit.as_ref() {
            self.interrupt(Interrupts::Transport);
            self.leave_text();
            self.document_mut().set_step_edit(index, edit);
        }
    }

    pub(super) fn move_step(&mut self, index: usize, way: Way) {
        let listed = self.document.run.clone();
        let Some(neighbour) = order::neighbour(&listed, index, way) else { return };
        let before = self.clone();
        self.begin_rearranging();
        match self.document.with_move(&listed, index, neighbour) {
            Some(result) => self.adopt_rearranged(result, before.step_arrangement()),
            None => *self = before,
        }
    }

    fn begin_rearranging(&mut self) {
        self.interrupt(Interrupts::Transport);
        self.checkpoint();
        self.leave_text();
    }

    fn adopt_rearranged(&mut self, result: Rearranged, arrangement: Option<Arrangement>) {
        let Rearranged { mut document, is_new, notices, step } = result;
        if is_new {
            self.detach();
            self.note_own();
        }
        *document.identity_mut() = self.document.identity;
        self.rewrite(|old| *old = document);
        if !notices.is_empty() {
            self.say(notices.join(" "), false);
        }
        self.pause_at(Moment::default());
        step.into_iter().for_each(|it| self.go_to(it));
        self.follow_arrangement(arrangement);
        self.mark_as_work();
    }

    pub(super) fn delete_note(&mut self, note: &LooseNote) {
        let mut script = self.document.run.get().script().clone();
        note.remove(&mut script);
        self.annotate(script, false);
    }

    /// The steps of the shown run with their notes.
    pub fn outline(&self) -> Outline {
        Outline::of(&self.document.run, self.document.activity.base_arrangement())
    }

    pub(super) fn change_outline(&mut self, change: &dyn Fn(&mut Outline), continues: bool) {
        let (old, arrangement) = (self.outline(), self.step_arrangement());
        let mut new = old.clone();
        change(&mut new);
        let script = new.annotated(&old, &self.document.run);
        if script != *self.document.run.get().script() {
            self.annotate(script, continues);
            self.parts.player.set_playing(false);
            self.follow_arrangement(arrangement);
        }
    }

    pub(super) fn set_title(&mut self, title: &str, description: &str, continues: bool) {
        let about = outline::about(title, description);
        let script = Script { about, ..self.document.run.get().script().clone() };
        self.annotate(script, continues);
    }

    fn annotate(&mut self, script: Script, continues: bool) {
        if !continues {
            self.checkpoint();
        }
        self.change(Edit::Annotate(Box::new(script)));
    }

    pub(super) fn current_step(&self) -> Option<usize> {
        self.document.run.index().steps.current(self.playhead())
    }

    /// What the current step remembers.
    pub(crate) fn step_arrangement(&self) -> Option<Arrangement> {
        Arrangement::of_step(
            &self.document.run,
            self.current_step()?,
            self.document.activity.base_arrangement(),
        )
    }

    /// Shows a step that the playhead has entered as it was recorded.
    pub(super) fn follow_step(&mut self, before: &Session) {
        let is_same_run = self.document.run.is_same_run(&before.document.run);
        let has_stepped = is_same_run && self.current_step() != before.current_step();
        let is_busy = self.pending.keeps_arrangement
            || before.player.is_lagging()
            || before.is_open(Layer::Why);
        if has_stepped && !is_busy {
            self.follow_arrangement(before.step_arrangement());
        }
        if !self.player.is_playing() && self.player.stop().is_none() && !self.is_live() {
            self.pending.keeps_arrangement = false;
        }
    }

    /// In the list of steps, each step has the key and the news that it will have for students.
    pub(super) fn follow_listed_step(&mut self, before: &Session) {
        let place = |session: &Session| {
            let is_listing = session.selection.tool == Some(Tool::Steps);
            is_listing.then(|| session.current_step())?
        };
        let Some(index) = place(self).filter(|index| place(before) != Some(*index)) else { return };
        let run = self.document.run.clone();
        let key =
            order::last_key(run.get().script(), stops::step(&run, &run.index().steps.all()[index]));
        let selection = self.selection_mut();
        selection.focus = key.or(selection.focus.take());
        selection.entered = Moment::default();
    }

    /// Between steps that look alike, the user's own choice stays.
    pub(super) fn follow_arrangement(&mut self, before: Option<Arrangement>) {
        let arrangement = self.step_arrangement();
        if arrangement != before && !self.document.is_lesson() && !self.is_open(Layer::Why) {
            let arrangement = Arrangement {
                enlarged: self.selection.enlarged,
                ..arrangement.unwrap_or(self.document.activity.base_arrangement())
            };
            self.selection_mut().show(arrangement);
        }
    }

    /// Notes the mode and the view on the step that the user has just begun.
    pub(super) fn remember_arrangement(&mut self) {
        if let Some(edit) = self.document.noting(self.selection.arrangement(), self.playhead()) {
            self.change(edit);
        }
    }
}
