//! A student's attempt at an exercise: which commands belong to it, and the text in which an
//! unfinished one is stored.
//!
//! The text is the end of a file with branches: what follows the lesson's own script.

use dynamo_sim::history::{BranchTree, Place, Saved};
use dynamo_sim::{Command, Moment, Script};

use crate::document::Edit;
use crate::playback::Playback;
use crate::trace::order;

/// A step that the reader has skipped to becomes their progress once they work on it.
pub(crate) fn take_up_step(playback: &mut Playback) {
    if playback.document.study().is_some_and(|study| study.is_skipped_to) {
        playback.document_mut().change_study(&|study| study.is_skipped_to = false);
    }
}

/// Returns to the start of an exercise if a command now could not count toward it, and returns
/// whether it has.
pub(crate) fn rewind_if_late(playback: &mut Playback) -> bool {
    let Some(start) = playback.reading().missed_start() else { return false };
    playback.pause_at(start);
    true
}

/// Makes the shown branch the student's attempt.
pub(crate) fn note_branch(playback: &mut Playback) {
    let branch = Some(playback.document.place).filter(|place| *place != Place::Trunk);
    playback.document_mut().change_study(&|study| study.attempt = branch);
}

/// The student's commands in the open exercise, wherever the playhead is.
pub(crate) fn commands(playback: &Playback) -> Vec<(Moment, Command)> {
    if playback.reading().has_attempt() { added_commands(&playback.autosave()) } else { Vec::new() }
}

/// The text of the attempt at the result of its last action, unless it has reached the goal.
pub(crate) fn unfinished_text(playback: &Playback) -> Option<String> {
    if !playback.reading().has_attempt() || playback.reading().is_step_over() {
        return None;
    }
    let file = playback.autosave();
    let trunk = playback.document.tree.trunk().without_comments();
    let given = trunk.to_string();
    let (tree, shown) = grafted(trunk, &file)?;
    Saved { tree, shown, ..file }.to_string().strip_prefix(&given).map(String::from)
}

/// Resumes the attempt of a stored text. `None` if it does not fit the open exercise.
pub(crate) fn resume(playback: &mut Playback, text: &str) -> Option<()> {
    let trunk = playback.document.tree.trunk();
    let file: Saved = format!("{}{text}", trunk.without_comments()).parse().ok()?;
    let (tree, place) = grafted(trunk.clone(), &file)?;
    let (last, command) = order::timed(tree.branch(place)?.lines.last()?)?;
    let bookmark = file.bookmark?;
    playback.edit(Edit::Replace(tree, place));
    note_branch(playback);
    playback.focus(bookmark.key.or(playback.selection.focus.clone()));
    playback.pause_at(bookmark.moment);
    // The student has yet to see their last action reach the goal.
    if playback.reading().is_step_over() {
        playback.pause_at(last);
        playback.play_to_verdict();
    }
    playback.show_result_of(command.request());
    Some(())
}

/// The commands that the shown branch of a file adds to its trunk.
fn added_commands(file: &Saved) -> Vec<(Moment, Command)> {
    let [added, _] = file.tree.apart(file.shown, Place::Trunk);
    added.into_iter().filter_map(order::timed).collect()
}

/// A script with the [`added_commands`] of a file, and no other branch.
fn grafted(trunk: Script, file: &Saved) -> Option<(BranchTree, Place)> {
    let (mut tree, mut place) = (BranchTree::new(trunk), Place::Trunk);
    for (at, command) in added_commands(file) {
        place = tree.act(place, at, command).ok()?;
    }
    Some((tree, place))
}
