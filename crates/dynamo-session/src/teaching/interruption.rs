//! A question from the hall: the lecturer leaves a slide for a copy of it, and returns.
//!
//! The copy is a plain run, so it has no text, no later step and no task. The presented document
//! waits on the shelf like any other, so returning cannot bring back an older state of it.

use dynamo_sim::history::{Bookmark, Saved};

use super::Teaching;
use super::presentation::{Lecture, LeftSlide};
use crate::course::lecture::{self, Presenter};
use crate::course::paging::Phase;
use crate::document::Edit;
use crate::document::activity::Activity;
use crate::document::file::extensible;
use crate::navigation::Navigation;
use crate::playback::Playback;

const COPY_IS_KEPT: &str = "What you tried on the copy is under Tools, Your work.";

impl Teaching {
    /// On the full page, continues at the moment on screen with a copy. Elsewhere, ends the lecture.
    pub(super) fn leave_slide(&mut self, playback: &mut Playback, navigation: &mut Navigation) {
        let Some(lecture) = self.presentation.lecture().cloned() else { return };
        let is_on_page = matches!(lecture.presenter, Presenter::Teacher | Presenter::Guest);
        let is_practice = playback.document.study().is_some_and(|study| study.practice.is_some());
        if !is_on_page || is_practice {
            return self.end_lecture(playback, navigation);
        }
        playback.pause();
        let slide = playback.snapshot();
        let history = navigation.earlier_states().undo_history();
        let of_lesson =
            playback.document.followed_lesson().map(|study| study.step + study.question);
        let index = of_lesson.or(playback.current_step()).unwrap_or(0);
        let is_at_withheld_exercise = self.return_to_withheld_exercise(playback, navigation);

        let shown = playback.document.clone();
        let script = lecture::script_until(&shown.run, playback.playhead());
        let bookmark = Some(Bookmark { pick: None, ..playback.bookmark() });
        self.end_lecture(playback, navigation);
        navigation.open(playback, Saved { bookmark, ..extensible(script) }, Activity::Opened);
        playback.document_mut().name_versions_like(&shown.labelling());
        if let Some(what_if) = shown.variant() {
            playback.edit(Edit::Vary(what_if.clone()));
        }
        playback.show(slide.selection.arrangement());
        playback.notices_mut().clear();

        let copy = playback.handle();
        playback.document_mut().identity_mut().slide = Some(copy);
        let visit = navigation.visit();
        let left =
            LeftSlide { lecture, slide, history, index, copy, visit, is_at_withheld_exercise };
        self.presentation.interrupt(left);
    }

    /// If the slide is past the first withheld exercise, goes back to that, so that the slide's copy
    /// has no solution. True if the slide is then at that exercise.
    fn return_to_withheld_exercise(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
    ) -> bool {
        let Some(deck) = self.deck(playback) else { return false };
        let Some(exercise) = deck.withheld_exercise() else { return false };
        let step = deck.study.step;
        if step > exercise {
            self.open_slide(playback, navigation, (exercise, 0), Phase::Start);
        }
        step >= exercise
    }

    /// Returns to the slide as it was left.
    pub(super) fn resume_lecture(&mut self, playback: &mut Playback, navigation: &mut Navigation) {
        let Some(left) = self.presentation.left_slide().cloned() else { return };
        self.end_interruption(playback, navigation);
        playback.overlays_mut().close_tool();
        self.presentation.show(Lecture {
            before: playback.snapshot(),
            earlier: navigation.earlier_states().clone(),
            ..Lecture::clone(&left.lecture)
        });
        navigation.restore(playback, &left.slide);
        navigation.set_undo_history(left.history.clone());
        playback.notices_mut().clear();
    }

    /// Returns to where the interrupted presentation was started.
    pub(crate) fn end_interruption(
        &mut self,
        playback: &mut Playback,
        navigation: &mut Navigation,
    ) {
        let Some(left) = self.presentation.left_slide().cloned() else { return };
        let is_on_copy = self.presentation.is_slide_copy(&playback.document);
        let has_stayed_on_copy = is_on_copy && navigation.visit() == left.visit;
        let has_changed_copy = is_on_copy && playback.document.identity.is_work;
        self.presentation.end();
        navigation.revisit(playback, left.lecture.before.handle());
        playback.overlays_mut().restore_tool(left.lecture.from_tool);
        // Undo goes on with the document's own edits. After a visit to another document, those
        // states could be older than what the user has done there.
        if has_stayed_on_copy {
            navigation.set_undo_history(left.lecture.earlier.undo_history());
        }
        if has_changed_copy {
            playback.notices_mut().say(COPY_IS_KEPT);
        } else if has_stayed_on_copy {
            // Otherwise the browser's Back would open it again, as if it were the whole run.
            navigation.forget(left.copy);
        }
    }
}
