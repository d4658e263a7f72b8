//! Changes, deletes and moves steps.

use dynamo_sim::{Command, Moment};

use super::Session;
use crate::run::course::loose_notes::LooseNote;
use crate::run::document::Edit;
use crate::run::document::rearrange::Rearranged;
use crate::run::selection::look::Look;
use crate::run::trace::order::{self, Way};

impl Session {
    /// The commands of the step with this index.
    pub fn step_commands(&self, index: usize) -> Vec<Command> {
        order::commands(&self.document.run, index)
    }

    /// The state after a step has got other commands. Those that are missing at the end are deleted.
    ///
    /// # Errors
    ///
    /// The reason why one of them is rejected.
    pub fn with_commands(&self, index: usize, commands: &[Command]) -> Result<Session, String> {
        let listed = &self.document.run;
        if index >= listed.index().steps.all().len() || commands == self.step_commands(index) {
            return Ok(self.clone());
        }
        let next = self.editable();
        let result = next.document.with_commands(listed, index, commands)?;
        Ok(next.rearranged(result, self.step_look()))
    }

    /// The state after a step has traded places with its neighbour.
    pub fn with_move(&self, index: usize, way: Way) -> Option<Session> {
        let (listed, next) = (&self.document.run, self.editable());
        let result =
            next.document.with_move(listed, index, order::neighbour(listed, index, way)?)?;
        Some(next.rearranged(result, self.step_look()))
    }

    fn editable(&self) -> Session {
        let mut next = self.clone();
        next.checkpoint();
        next.leave_text();
        next
    }

    fn rearranged(mut self, result: Rearranged, look: Option<Look>) -> Session {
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
        self.follow_look(look);
        self.sync_comparison();
        self.into_work()
    }

    /// The state after the user has deleted a note whose step is missing.
    pub fn without_note(&self, note: &LooseNote) -> Session {
        let (mut next, mut script) = (self.clone(), self.document.own_run().get().script().clone());
        note.remove(&mut script);
        next.checkpoint();
        next.change(Edit::Annotate(Box::new(script)));
        next
    }
}
