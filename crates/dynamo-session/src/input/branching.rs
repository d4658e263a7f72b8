//! Switches between branches, edits them, and compares two runs.

use dynamo_sim::Moment;
use dynamo_sim::history::Place;

use crate::commands::what_if::WhatIf;
use crate::document::{Document, Edit};
use crate::navigation::Navigation;
use crate::playback::Playback;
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

pub(crate) fn apply(
    playback: &mut Playback,
    navigation: &mut Navigation,
    action: Branching,
) -> Result<(), Refusal> {
    match action {
        Branching::Switch(place) => playback.switch_branch(place),
        Branching::Visit(place, moment) => {
            playback.switch_branch(place);
            playback.pause_at(moment);
        }
        Branching::SwitchBy(rows) => switch_by(playback, rows),
        Branching::Rename(index, name) => rename(playback, navigation, index, name)?,
        Branching::Drop(index) => drop_branch(playback, navigation, index),
        Branching::Compare(place) => compare(playback, place),
        Branching::Vary(what_if) => playback.vary(what_if)?,
        Branching::Swap => playback.swap_branches(),
        Branching::Part => playback.edit(Edit::Part),
    }
    Ok(())
}

fn switch_by(playback: &mut Playback, rows: isize) {
    let document = &playback.document;
    let next = document.row(document.place).and_then(|row| row.checked_add_signed(rows));
    if let Some(place) = next.and_then(|row| Some(document.tree.places().get(row)?.0)) {
        playback.switch_branch(place);
    }
}

fn rename(
    playback: &mut Playback,
    navigation: &mut Navigation,
    index: usize,
    name: String,
) -> Result<(), Refusal> {
    let mut renamed = Document::clone(&playback.document);
    renamed.apply(Edit::Rename(index, name))?;
    // The name that it has already is no change to undo.
    if renamed.tree != playback.document.tree {
        navigation.checkpoint(playback);
        *playback.document_mut() = renamed;
    }
    Ok(())
}

fn drop_branch(playback: &mut Playback, navigation: &mut Navigation, index: usize) {
    let old = playback.document.clone();
    let Some(branch) = old.tree.branches().get(index) else { return };
    navigation.checkpoint(playback);
    playback.edit(Edit::Drop(index));
    if !playback.document.run.is_same_run(&old.run) {
        playback.seek(playback.playhead().max(playback.document.run.start()));
    }
    playback.notices_mut().say(words::dropped(&branch.name));
}

fn compare(playback: &mut Playback, place: Place) {
    if place != playback.document.place && playback.document.row(place).is_some() {
        playback.edit(Edit::Compare(place));
        playback.pause();
    }
}
