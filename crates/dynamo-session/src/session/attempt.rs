//! A student's unfinished attempt at an exercise, as a text that can be stored and resumed.
//!
//! The text is the end of a file with branches: what follows the lesson's own script.

use dynamo_sim::history::{BranchTree, Place, Saved};
use dynamo_sim::{Command, Moment, Script};

use super::Session;
use crate::course::results::Results;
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

    /// The state in which the open lesson is at a step, possibly with other problems.
    pub(crate) fn with_lesson_at(&self, study: Study, step: usize) -> Session {
        self.changed(|next| {
            next.document_mut().set_activity(Activity::Lesson(study));
            next.without_undo(|next| next.turn_to(step));
        })
    }

    /// The state in which the open step's prediction is answered. Unlike the action, it plays nothing.
    pub(crate) fn with_prediction(&self, options: Vec<usize>) -> Session {
        let mut next = self.clone();
        next.document_mut().change_study(&|study| study.prediction = Some(options.clone()));
        next
    }

    /// The state with stored results merged in. Unlike the action, it lets playback go on.
    pub(crate) fn with_earlier_results(&self, study: &Study, stored: Results) -> Session {
        let mut next = self.clone();
        next.restore_results(study.id.clone(), stored);
        next
    }

    /// The state with other results for a lesson, which has to be opened again to show them.
    pub(crate) fn with_results(&self, study: &Study, results: Results) -> Session {
        let mut next = self.clone();
        next.user.grades.change(study, &|old| old.clone_from(&results));
        next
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

    /// The state in which such a text is resumed, if it fits the open exercise.
    pub(crate) fn with_moves(&self, text: &str) -> Option<Session> {
        let trunk = self.document.tree.trunk();
        let file: Saved = format!("{}{text}", trunk.without_comments()).parse().ok()?;
        let (tree, place) = grafted(trunk.clone(), &file)?;
        let (last, command) = order::timed(tree.branch(place)?.lines.last()?)?;
        let bookmark = file.bookmark?;
        Some(self.changed(|next| {
            next.change(Edit::Replace(tree, place));
            next.note_attempt();
            next.selection_mut().focus = bookmark.key.or(self.selection.focus.clone());
            next.pause_at(bookmark.moment);
            // The student has yet to see their last action reach the goal.
            if next.is_step_over() {
                next.pause_at(last);
                next.play_to_verdict();
            }
            next.player.follow(command.request());
        }))
    }
}
