//! A student's unfinished attempt at an exercise, as a text that can be stored and resumed.
//!
//! The text is the end of a file with branches: what follows the lesson's own script.

use dynamo_sim::history::{BranchTree, Place, Saved};
use dynamo_sim::{Command, Moment, Script};

use super::Session;
use crate::course::study::Study;
use crate::document::Edit;
use crate::document::activity::Activity;
use crate::trace::order;

/// The commands that the shown branch of a file adds to its trunk.
fn moves(file: &Saved) -> Vec<(Moment, Command)> {
    let [added, _] = file.tree.apart(file.shown, Place::Trunk);
    added.into_iter().filter_map(order::timed).collect()
}

/// A script with the [`moves`] of a file, and no other branch.
fn grafted(trunk: Script, file: &Saved) -> Option<(BranchTree, Place)> {
    let (mut tree, mut place) = (BranchTree::new(trunk), Place::Trunk);
    for (at, command) in moves(file) {
        place = tree.act(place, at, command).ok()?;
    }
    Some((tree, place))
}

impl Session {
    pub(super) fn note_attempt(&mut self) {
        let branch = Some(self.document.place).filter(|place| *place != Place::Trunk);
        self.document_mut().change_study(&|study| study.attempt = branch);
    }

    /// Whether an exercise is open, and is neither presented nor tried by its author.
    pub fn is_at_homework(&self) -> bool {
        let is_at_exercise = self.document.followed_lesson().is_some_and(Study::is_at_exercise);
        is_at_exercise && !self.is_lecture() && !self.is_trial()
    }

    /// Turns the open lesson to a step, possibly with other problems.
    pub(super) fn put_lesson_at(&mut self, study: Study, step: usize) {
        self.document_mut().set_activity(Activity::Lesson(study));
        self.without_undo(|session| session.turn_to(step));
    }

    /// The student's commands in the open exercise, wherever the playhead is.
    pub(crate) fn attempt_moves(&self) -> Vec<(Moment, Command)> {
        if self.reading().has_attempt() { moves(&self.autosave()) } else { Vec::new() }
    }

    /// The attempt at the result of its last action, unless it has reached the goal.
    pub(crate) fn unfinished_moves_text(&self) -> Option<String> {
        if !self.reading().has_attempt() || self.is_step_over() {
            return None;
        }
        let (file, trunk) = (self.autosave(), self.document.tree.trunk().without_comments());
        let given = trunk.to_string();
        let (tree, shown) = grafted(trunk, &file)?;
        Saved { tree, shown, ..file }.to_string().strip_prefix(&given).map(String::from)
    }

    /// Resumes such a text, if it fits the open exercise.
    pub(super) fn resume_moves(&mut self, text: &str) -> Option<()> {
        let trunk = self.document.tree.trunk();
        let file: Saved = format!("{}{text}", trunk.without_comments()).parse().ok()?;
        let (tree, place) = grafted(trunk.clone(), &file)?;
        let (last, command) = order::timed(tree.branch(place)?.lines.last()?)?;
        let bookmark = file.bookmark?;
        let focus = bookmark.key.or(self.selection.focus.clone());
        self.change(Edit::Replace(tree, place));
        self.note_attempt();
        self.selection_mut().focus = focus;
        self.pause_at(bookmark.moment);
        // The student has yet to see their last action reach the goal.
        if self.is_step_over() {
            self.pause_at(last);
            self.play_to_verdict();
        }
        self.parts.player.follow(command.request());
        Some(())
    }
}
