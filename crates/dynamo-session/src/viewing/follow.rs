//! After any action, lets what is shown follow the run and the playhead.

use dynamo_sim::Moment;

use crate::document::Edit;
use crate::playback::Playback;
use crate::tool::Tool;
use crate::trace::{order, stops};

/// `before` is the state before the action.
pub(crate) fn follow_change(playback: &mut Playback, before: &Playback) {
    // Leaving "Add steps" gives the remaining commands, which changes the run and the playhead.
    playback.follow_adding();
    // The end of a comparison changes which run is pictured.
    end_impossible_comparison(playback, before);
    close_outdated_replay(playback, before);
    playback.follow_step(before);
    follow_listed_step(playback, before);
    follow_side(playback, before);
    sync_comparison(playback);
}

/// Ends a comparison whose second run cannot have the user's commands any more, and says why.
fn end_impossible_comparison(playback: &mut Playback, before: &Playback) {
    let reason = playback.document.why_variant_cannot_follow();
    if let Some(reason) = reason.or_else(|| why_variant_was_dropped(playback, before)) {
        playback.edit(Edit::Part);
        playback.notices_mut().say(format!("The comparison has ended. {reason}"));
    }
}

/// Why a change of the script has dropped the comparison that `before` had.
fn why_variant_was_dropped(playback: &Playback, before: &Playback) -> Option<String> {
    let what_if = before.document.variant()?;
    if playback.document.comparison.is_some() || playback.document.opened != before.document.opened
    {
        return None;
    }
    what_if.apply(playback.document.run.get().script()).err()
}

/// A replay belongs to one state of the run, however that is changed.
fn close_outdated_replay(playback: &mut Playback, before: &Playback) {
    let is_same_run = playback.document.run.is_same_run(&before.document.run);
    let is_same_state = is_same_run && playback.playhead() == before.playhead();
    if before.overlays.replay().is_some() && !is_same_state {
        playback.overlays_mut().close_replay();
    }
}

/// In the list of steps, each step has the key and the gossip that it will have for students.
fn follow_listed_step(playback: &mut Playback, before: &Playback) {
    let listed_step = |playback: &Playback| match playback.overlays.tool() {
        Some(Tool::Steps) => playback.current_step(),
        _ => None,
    };
    let Some(index) = listed_step(playback) else { return };
    if listed_step(before) == Some(index) {
        return;
    }
    let run = playback.document.run.clone();
    let end = stops::step(&run, &run.index().steps.all()[index]);
    let key = order::last_key(run.get().script(), end);
    playback.change_selection(|selection| {
        selection.focus = key.or(selection.focus.take());
        selection.entered = Moment::default();
    });
}

/// Drops a selected message when the other side is pictured, where its ID means something else.
fn follow_side(playback: &mut Playback, before: &Playback) {
    // A document that has just been opened brings its own selection.
    let is_same_document = playback.document.opened == before.document.opened;
    if is_same_document && playback.overlays.side() != before.overlays.side() {
        playback.change_selection(|selection| selection.forget_messages());
    }
}

/// Simulates the run that is not pictured up to the playhead, which playback has not done.
fn sync_comparison(playback: &mut Playback) {
    let now = playback.playhead().time;
    if playback.pictured_variant().is_some() {
        playback.simulate_to(now);
    }
    playback.simulate_second_run_to(now);
}
