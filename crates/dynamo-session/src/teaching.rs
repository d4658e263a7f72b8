//! Lessons as they are read, graded, presented and written.
//!
//! `Teaching` owns what Undo leaves alone: the grades, the presentation and an author's reminders.
//! Where the reader is in a lesson belongs to the document (`Study`).
//!
//! | File | Has |
//! |---|---|
//! | `lesson.rs` | Opening a lesson, turning its pages, and the reader's actions |
//! | `grading.rs` | Results, and practice problems |
//! | `attempt.rs` | A student's commands in an exercise |
//! | `presentation.rs` | The states of presenting |
//! | `lecture.rs`, `slides.rs` | Beginning and ending a presentation, and turning its slides |
//! | `interruption.rs` | Leaving a slide for a copy of it, and returning |
//! | `withholding.rs`, `offers.rs` | Whose answers are withheld, and which controls are offered |
//! | `authoring.rs`, `reminders.rs` | Editing steps, trying the lesson, and answers to check |

pub(crate) mod attempt;
pub(crate) mod authoring;
mod grading;
mod interruption;
mod lecture;
mod lesson;
mod offers;
mod presentation;
mod reminders;
mod slides;
mod withholding;

use itertools::Itertools;
pub use offers::Offers;
pub use presentation::{Interruption, Origin, Presentation, Presenting};
use reminders::Reminders;

use crate::course::gradebook::Gradebook;
use crate::course::predicted::Predicted;
use crate::navigation::Navigation;
use crate::playback::Playback;

/// The state of teaching that outlasts a document.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Teaching {
    grades: Gradebook,
    presentation: Presentation,
    reminders: Reminders,
    /// Whether a learning platform has opened the page as a preview.
    is_previewing: bool,
}

impl Teaching {
    pub(crate) fn grades(&self) -> &Gradebook {
        &self.grades
    }

    pub(crate) fn presentation(&self) -> &Presentation {
        &self.presentation
    }

    pub(crate) fn reminders(&self) -> &Reminders {
        &self.reminders
    }

    pub(crate) fn reminders_mut(&mut self) -> &mut Reminders {
        &mut self.reminders
    }

    /// Whether a lesson or the copy of a run is being presented.
    pub(crate) fn is_lecture(&self) -> bool {
        self.presentation.lecture().is_some()
    }

    /// After any action, follows the document and the moment that it has led to.
    pub(crate) fn follow_change(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
        before: &Playback,
    ) {
        self.remind_of_answers(playback, before);
        self.follow_interlude(playback, navigation, before);
        self.record_progress(playback);
    }

    /// After an edit that has changed the result of a step with a prediction, asks the author to
    /// check its answer. The request is added to the edit's own notice.
    fn remind_of_answers(&mut self, playback: &mut Playback, before: &Playback) {
        if !self.reminders.follow_edit(&before.document, &playback.document) {
            return;
        }
        let unchecked = self.reminders.unchecked(&playback.document);
        if !unchecked.is_empty() && playback.notice().is_none_or(|notice| !notice.is_error) {
            let said = playback.notice().map(|notice| notice.text.clone());
            let text = said.into_iter().chain(unchecked.iter().map(Predicted::request)).join(" ");
            playback.notices_mut().say(text);
        }
    }
}
