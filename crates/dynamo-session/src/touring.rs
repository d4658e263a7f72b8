//! The reader's way through the tour: what its picture shows, and which step comes next. The
//! chapters and their texts are in `tour/`.
//!
//! | File | Has |
//! |---|---|
//! | `chapters.rs` | The ways into and out of a chapter |
//! | `steps.rs` | Taking the suggested step, and judging the prediction about it |
//! | `rehearsal.rs` | Steps that are first played on a copy |

mod chapters;
mod rehearsal;
mod steps;

use std::rc::Rc;

use dynamo_core::NodeId;

use crate::document::activity::Activity;
use crate::navigation::Navigation;
use crate::playback::Playback;
use crate::tour::chapter::Chapter;
use crate::tour::insight::Insight;
use crate::tour::prediction::{Guess, StoredGuess};
use crate::tour::suggestion::{Suggestion, suggest};

/// A move within the tour.
#[derive(Clone, Debug)]
pub enum Touring {
    /// Finishes the playing step, or else takes the suggested one.
    Next,
    /// Takes the suggested step with this answer to its prediction, if it has one.
    Predict(usize),
    /// Starts a chapter.
    Chapter(Chapter),
    /// Starts a chapter for a hit of the search, which is not yet the reader's progress.
    LookUp(Chapter),
    /// Starts a chapter before the step that answers this question, if it has one without a detour.
    Continue(Chapter, String),
    /// Continues the open run as a chapter.
    Guide(Chapter),
    /// Returns to the tour, or starts it.
    Return,
    /// Continues the run of the tour with all controls.
    Leave,
}

/// What the tour remembers beside its run.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Tour {
    /// The reader's answer before the last step, with [`Navigation::replacements`] at that time.
    guess: Option<(Rc<Guess>, u32)>,
    /// [`Navigation::changes`] after a hit of the search has opened the chapter.
    looked_up_at: Option<u32>,
}

impl Tour {
    /// Whether the reader has only looked at the open chapter, which is no progress.
    pub(crate) fn has_only_looked(&self, playback: &Playback, navigation: &Navigation) -> bool {
        is_first_screen(playback) || self.looked_up_at == Some(navigation.changes())
    }

    /// What the picture shows. While a step plays, that is only the question which it answers.
    pub(crate) fn insight(&self, playback: &Playback, navigation: &Navigation) -> Option<Insight> {
        let chapter = playback.chapter()?;
        if playback.player.is_playing() {
            if is_first_screen(playback) {
                return Some(Insight::opening());
            }
            let heading = playback.question().unwrap_or(chapter.row().heading).into();
            return Some(Insight { heading, ..Insight::default() });
        }
        if playback.overlays.merging().is_some_and(|merging| playback.is_merging(merging.read)) {
            return Some(Insight::merging());
        }
        let run = &playback.document.run;
        let verdict = self.guess(navigation).and_then(|guess| guess.at(run, playback.playhead()));
        let key = playback.selection.focus.as_ref()?;
        Some(Insight { verdict, ..Insight::of(run, &playback.view(), key, chapter) })
    }

    /// The reader's last answer, which ends with the document that it was given in.
    fn guess(&self, navigation: &Navigation) -> Option<&Guess> {
        let (guess, given_at) = self.guess.as_ref()?;
        (*given_at == navigation.replacements()).then_some(guess)
    }

    fn set_guess(&mut self, guess: Guess, navigation: &Navigation) {
        self.guess = Some((Rc::new(guess), navigation.replacements()));
    }

    /// Forgets the reader's last answer, because a command changes the run that it is about.
    pub(crate) fn forget_guess(&mut self) {
        self.guess = None;
    }

    /// The reader's last answer, unless the run has changed since it was judged.
    pub(crate) fn stored_guess(
        &self,
        playback: &Playback,
        navigation: &Navigation,
    ) -> Option<StoredGuess> {
        let guess = self.guess(navigation)?;
        let verdict = guess.at(&playback.document.run, guess.end)?;
        Some(StoredGuess { verdict, end: guess.end })
    }

    pub(crate) fn restore_guess(
        &mut self,
        playback: &Playback,
        navigation: &Navigation,
        stored: StoredGuess,
    ) {
        let StoredGuess { verdict, end } = stored;
        self.set_guess(Guess { verdict, run: playback.document.run.clone(), end }, navigation);
    }
}

/// The step of the tour that follows the result of the action that is playing.
pub(crate) fn suggestion(playback: &Playback) -> Option<Suggestion> {
    let Activity::Chapter(chapter, example) = playback.document.activity else { return None };
    let result = playback.at_result();
    let key = result.selection.focus.as_ref()?;
    Some(suggest(&result.document.run, &result.view(), key, chapter, example.is_some()))
}

/// The nodes whose power buttons take the next step of the tour.
pub(crate) fn marked_nodes(playback: &Playback) -> Vec<NodeId> {
    if playback.player.is_playing() {
        return Vec::new();
    }
    suggestion(playback).map(|next| next.step.switched()).unwrap_or_default()
}

/// Whether the tour has done no more than its opening put.
pub(crate) fn is_first_screen(playback: &Playback) -> bool {
    playback.chapter() == Some(Chapter::Handoff)
        && playback.document.run.get().script().lines.len() == 1
}

/// Whether a step plays whose result the reader has to see before the next one is offered.
pub(crate) fn is_watching(playback: &Playback) -> bool {
    playback.player.is_playing() && !is_first_screen(playback)
}
