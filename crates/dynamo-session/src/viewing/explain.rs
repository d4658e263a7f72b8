//! Moves the playhead with "Why?". The overlays decide what is explained, and at which moment.

use dynamo_analysis::causality::Question;
use dynamo_analysis::pick::Pick;
use dynamo_core::RequestId;
use dynamo_sim::Moment;
use dynamo_sim::trace::EventId;

use crate::document::Side;
use crate::overlays::stored_why::StoredWhy;
use crate::overlays::{BeforeWhy, Overlays};
use crate::playback::Playback;
use crate::selection::Selection;
use crate::trace::order::Way;
use crate::trace::shared::SharedRun;
use crate::trace::stops;

/// A request for an explanation.
#[derive(Clone, Debug)]
pub enum Explain {
    /// Explains something in the pictured run.
    Why(Question),
    /// Shows the run beside that one, and explains one of its responses.
    WhyInOther(EventId),
    /// Shows a step of the open explanation, or of the selected request.
    Step(usize),
    /// Shows the next or the previous of those, if there is one.
    Turn(Way),
    /// Goes to one of the events below them, and marks what it is about.
    Event(EventId, Option<Pick>),
    /// Goes from a step of the open story to the steps of its request.
    Request(RequestId),
    /// Completes the draft of a story with its replays.
    Confirm,
}

pub(crate) fn apply(playback: &mut Playback, action: Explain) {
    let now = playback.playhead();
    match action {
        Explain::Why(question) => ask_why(playback, playback.overlays.side(), question),
        Explain::WhyInOther(id) => {
            let is_variant =
                playback.document.variant().is_some() && playback.overlays.side() == Side::Own;
            playback.close_why();
            // Of two branches, the explained one becomes the one that commands go to.
            playback.swap_branches();
            let side = if is_variant { Side::Variant } else { Side::Own };
            ask_why(playback, side, Question::Event(id));
        }
        Explain::Step(index) => show_why_step(playback, index),
        Explain::Turn(way) => _ = turn_why(playback, way),
        Explain::Event(id, pick) => {
            explain_selected_request(playback);
            playback.show_event(id, pick);
        }
        Explain::Request(id) => {
            change_why(playback, |overlays, selection, run| {
                overlays.enter_request(run, selection, id)
            });
        }
        Explain::Confirm => {
            change_why(playback, |overlays, selection, run| {
                overlays.confirm_story(run, selection, now)
            });
        }
    }
}

/// Changes the explanation, and pauses at the moment that the change returns. False if there is
/// none. The change gets the pictured run.
fn change_why(
    playback: &mut Playback,
    change: impl FnOnce(&mut Overlays, &mut Selection, &SharedRun) -> Option<Moment>,
) -> bool {
    let run = playback.pictured_run().clone();
    let Some(moment) =
        playback.change_screen(|overlays, selection| change(overlays, selection, &run))
    else {
        return false;
    };
    playback.move_to(moment);
    playback.pause();
    true
}

fn before_why(playback: &Playback) -> BeforeWhy {
    BeforeWhy {
        moment: playback.playhead(),
        was_live: playback.player.is_playing() && playback.is_live(),
    }
}

fn ask_why(playback: &mut Playback, side: Side, question: Question) {
    playback.close_why();
    let before = before_why(playback);
    let run = playback.document.run_of(side).clone();
    let mut moment = stops::explanation(&run, &question).unwrap_or(before.moment);
    // The hints of a put come after its result, and a lesson may be asking about them.
    if playback.reading().awaits_prediction() {
        moment = moment.min(before.moment);
    }
    change_why(playback, |overlays, selection, _| {
        Some(overlays.ask_why(selection, (side, &run), question, moment, before))
    });
}

/// Opens a stored explanation, and pauses at `now`. False if the run lacks its subject.
pub(crate) fn reopen_why(playback: &mut Playback, stored: &StoredWhy, now: Moment) -> bool {
    let document = playback.document.clone();
    let was_live = before_why(playback).was_live;
    change_why(playback, |overlays, selection, _| {
        overlays.reopen_why(selection, &document, stored, now, was_live)?;
        Some(now)
    })
}

fn explain_selected_request(playback: &mut Playback) {
    let before = before_why(playback);
    change_why(playback, |overlays, selection, _| {
        overlays.explain_selected_request(selection, before)
    });
}

fn show_why_step(playback: &mut Playback, index: usize) {
    explain_selected_request(playback);
    let now = playback.playhead();
    change_why(playback, |overlays, selection, run| {
        overlays.select_why_step(run, selection, index, now)
    });
}

/// Shows the next or the previous step of the explanation. False if there is none.
pub(crate) fn turn_why(playback: &mut Playback, way: Way) -> bool {
    let step =
        playback.overlays.adjacent_why_step(playback.pictured_run(), &playback.selection, way);
    if let Some(index) = step {
        show_why_step(playback, index);
    }
    step.is_some()
}

/// Returns from the steps of a request to their story, or else closes the explanation.
pub(crate) fn leave_why(playback: &mut Playback) {
    let now = playback.playhead();
    let has_story = change_why(playback, |overlays, selection, run| {
        overlays.return_to_story(run, selection, now)
    });
    if !has_story {
        playback.close_why();
    }
}
