//! A question from the hall: the lecturer leaves a slide for a copy of it, and returns.
//!
//! The copy is a plain run, so it has no text, no later step and no task. The presented document
//! waits on the shelf like any other, so returning cannot bring back an older state of it.

use dynamo_sim::history::{Bookmark, Saved};

use super::presentation::{Lecture, LeftSlide};
use super::{Action, Layer, Presenting, Select, Session, Stored};
use crate::course::lecture::{self, Presenter};
use crate::document::Edit;
use crate::document::activity::Activity;
use crate::document::file::extensible;
use crate::selection::panel::Panel;

const COPY_IS_KEPT: &str = "What you tried on the copy is under Tools, Your work.";

impl Session {
    /// Whether the copy of a slide is open, or a new cluster in place of that.
    pub fn is_slide_copy(&self) -> bool {
        self.presentation.is_slide_copy(&self.document)
    }

    /// The state that a reload returns to: the document, and not its copy for presenting or the
    /// unchanged copy of a slide, which would pass for the document afterwards.
    pub(crate) fn behind_copy(&self) -> Session {
        let identity = self.document.identity;
        if identity.is_presented {
            return self.reduce(Stored::LeaveCopy);
        }
        if self.is_slide_copy() && !identity.is_work {
            let behind = self.reduce(Stored::LeaveCopy);
            // Only its address opens a built-in lesson, and the copy has another one.
            let is_built_in = behind.document.study().is_some_and(|study| study.text.is_none());
            if !is_built_in {
                return behind;
            }
        }
        self.clone()
    }

    /// What Esc does on the copy of a slide: it closes the topmost thing that is open, and at last
    /// ends the presentation.
    pub fn escape_on_copy(&self) -> Action {
        let selection = &self.selection;
        let has_panel = selection.panel() != Panel::View || selection.fills_window();
        if has_panel || selection.pick.is_some() || selection.cutting || self.is_open(Layer::Replay)
        {
            return Select::Close.into();
        }
        let topmost = self.layers().pop();
        topmost.and_then(|layer| self.closing(layer)).unwrap_or(Presenting::End.into())
    }

    /// On the full page, continues at the moment on screen with a copy. Elsewhere, ends the lecture.
    pub(super) fn leave_slide(&mut self) {
        let Some(lecture) = self.presentation.lecture().cloned() else { return };
        let is_on_page = matches!(lecture.presenter, Presenter::Teacher | Presenter::Guest);
        let is_practice = self.document.study().is_some_and(|study| study.practice.is_some());
        if !is_on_page || is_practice {
            return self.end_lecture();
        }
        self.parts.player.set_playing(false);
        let (slide, history) = (self.snapshot(), self.trail.history.clone());
        let of_lesson = self.document.followed_lesson().map(|study| study.step + study.question);
        let index = of_lesson.or(self.current_step()).unwrap_or(0);
        let is_at_withheld_exercise = self.return_to_withheld_exercise();
        let script = lecture::script_until(&self.document.run, self.playhead());
        let bookmark = Some(Bookmark { pick: None, ..self.bookmark() });
        let labelling = self.document.labelling();
        let variant = self.document.variant().cloned();
        self.end_lecture();
        self.open(Saved { bookmark, ..extensible(script) }, Activity::Opened);
        self.document_mut().name_versions_like(&labelling);
        if let Some(what_if) = variant {
            self.change(Edit::Vary(what_if));
        }
        self.selection_mut().show(slide.selection.arrangement());
        self.parts.notice = None;
        let left = LeftSlide {
            lecture,
            slide,
            history,
            index,
            copy: self.handle(),
            visit: self.visit(),
            is_at_withheld_exercise,
        };
        self.document_mut().identity_mut().slide = Some(left.copy);
        self.parts.presentation.interrupt(left);
    }

    /// Returns to the slide as it was left.
    pub(super) fn resume_lecture(&mut self) {
        let Some(left) = self.presentation.left_slide().cloned() else { return };
        self.end_interruption();
        self.selection_mut().tool = None;
        let mut lecture = Lecture::clone(&left.lecture);
        (lecture.before, lecture.trail) = (self.snapshot(), self.trail.clone());
        self.restore(&left.slide);
        (self.trail.history, self.parts.notice) = (left.history.clone(), None);
        self.parts.presentation.show(lecture);
    }

    /// Returns to where the presentation was started.
    pub(super) fn end_interruption(&mut self) {
        let Some(left) = self.presentation.left_slide().cloned() else { return };
        let has_stayed_on_copy = self.is_slide_copy() && self.visit() == left.visit;
        let has_changed_copy = self.is_slide_copy() && self.document.identity.is_work;
        self.parts.presentation.end();
        self.revisit(left.lecture.before.handle());
        self.selection_mut().tool = left.lecture.from_tool;
        // Undo goes on with the document's own edits. After a visit to another document, those
        // states could be older than what the user has done there.
        if has_stayed_on_copy {
            self.trail.history = left.lecture.trail.history.clone();
        }
        if has_changed_copy {
            self.say(COPY_IS_KEPT.into(), false);
        } else if has_stayed_on_copy {
            // Otherwise the browser's Back would open it again, as if it were the whole run.
            self.trail.forget(left.copy);
        }
    }
}
