//! The ways into a chapter of the tour, through it, and out of the tour.

use dynamo_sim::Moment;

use super::steps::{begin_chapter, continue_as_chapter};
use super::{Tour, Touring, is_watching, suggestion};
use crate::document::Edit;
use crate::document::activity::Activity;
use crate::navigation::Navigation;
use crate::playback::Playback;
use crate::tour::chapter::Chapter;
use crate::trace::order::Way;
use crate::trace::refusal::Refusal;

impl Tour {
    /// Applies a move within the tour.
    pub(crate) fn apply(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        action: Touring,
    ) -> Result<(), Refusal> {
        let is_watching = is_watching(playback);
        playback.interrupt();
        match action {
            Touring::Next | Touring::Predict(_) if is_watching => skip_to_insight(playback),
            Touring::Next => self.take_next_step(playback, navigation, None)?,
            Touring::Predict(answer) => self.take_next_step(playback, navigation, Some(answer))?,
            Touring::Chapter(chapter) => begin_chapter(playback, navigation, chapter),
            Touring::LookUp(chapter) => {
                begin_chapter(playback, navigation, chapter);
                self.looked_up_at = Some(navigation.changes());
            }
            Touring::Continue(chapter, question) => {
                begin_chapter(playback, navigation, chapter);
                skip_to_question(playback, navigation, &question);
            }
            Touring::Guide(chapter) => continue_as_chapter(playback, navigation, chapter),
            Touring::Return => match navigation.last_chapter() {
                _ if playback.chapter().is_some() => playback.overlays_mut().close_tool(),
                Some(chapter) => navigation.revisit(playback, chapter),
                None => begin_chapter(playback, navigation, Chapter::Handoff),
            },
            Touring::Leave => leave(playback, navigation),
        }
        Ok(())
    }

    /// Applies a clicker's Next or Back to the open chapter.
    pub(crate) fn page(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        way: Way,
    ) -> Result<(), Refusal> {
        let has_step = playback.has_step_of_run(way);
        match way {
            Way::Forward if has_step && playback.document.activity.example().is_some() => {
                playback.advance(way)
            }
            Way::Forward => self.take_next_step(playback, navigation, None)?,
            Way::Back if playback.overlays.merging().is_some() => {
                _ = playback.overlays_mut().close_merge()
            }
            Way::Back if has_step => playback.advance(way),
            Way::Back => back_to_earlier_run(playback, navigation),
        }
        Ok(())
    }
}

/// Shows the result of the playing step. An example plays without a stop, and is one step.
fn skip_to_insight(playback: &mut Playback) {
    if playback.player.is_free() && playback.document.activity.example().is_some() {
        playback.pause_at(Moment::at(playback.document.run.horizon()).max(playback.playhead()));
    } else {
        playback.finish_motion();
    }
}

/// Takes the steps before the one that answers a question, which adds nothing to undo. Changes
/// nothing if the chapter ends first.
fn skip_to_question(playback: &mut Playback, navigation: &mut Navigation, question: &str) {
    let mut ahead = playback.clone();
    let mut ahead_navigation = navigation.clone();
    loop {
        skip_to_insight(&mut ahead);
        let Some(next) = suggestion(&ahead).filter(|next| !next.step.ends_chapter()) else {
            return;
        };
        if next.question == question {
            break;
        }
        if Tour::default().take_next_step(&mut ahead, &mut ahead_navigation, None).is_err() {
            return;
        }
    }
    ahead_navigation.take_place_of(navigation);
    *playback = ahead;
    *navigation = ahead_navigation;
}

/// From the start of a run, returns to the part of the tour that led to it.
fn back_to_earlier_run(playback: &mut Playback, navigation: &mut Navigation) {
    // The way there is Undo, which would take back what the user has written.
    if playback.document.identity.is_work {
        return;
    }
    let opened = playback.document.opened;
    let mut earlier = playback.clone();
    let mut earlier_navigation = navigation.clone();
    while earlier.document.opened == opened
        && earlier_navigation.can_undo_or_redo(&earlier, Way::Back)
    {
        earlier_navigation.undo_or_redo(&mut earlier, Way::Back);
    }
    if earlier.chapter().is_none() || earlier.document.opened == opened {
        return;
    }
    *playback = earlier;
    *navigation = earlier_navigation;
    playback.notices_mut().clear();
    let view = playback.document.activity.staging().and_then(|staging| staging.arrangement.view);
    playback.change_selection(|selection| {
        selection.view = view;
        selection.enlarged = view.map(|_| true);
    });
}

/// Continues with all controls. The run becomes the user's own, unless it is an example.
fn leave(playback: &mut Playback, navigation: &mut Navigation) {
    navigation.checkpoint(playback);
    let activity = playback.document.activity.example().map_or(Activity::Own, Activity::Example);
    navigation.detach(playback);
    navigation.adopt(playback, activity);
    // With the chapter's title, a link to the run would open the tour again.
    let document = playback.document.clone();
    if Chapter::of(document.tree.trunk()).is_some() {
        playback.edit(Edit::Replace(document.tree.titled(Vec::new()), document.place));
    }
    playback.document_mut().identity_mut().is_work = playback.is_own();
    navigation.note_own(playback);
}
