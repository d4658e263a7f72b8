//! A question from the hall: the lecturer leaves a slide for a copy of it, and returns.
//!
//! The copy is a plain run, so it has no text, no later step and no task. The presented document
//! waits on the shelf like any other, so returning cannot bring back an older state of it.

use std::rc::Rc;

use dynamo_sim::{Bookmark, Saved};

use super::Session;
use crate::course::lecture::{self, Presenter};
use crate::document::Handle;
use crate::document::activity::Activity;
use crate::document::file::extensible;
use crate::selection::tool::Tool;

/// A presentation that waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Interruption {
    /// The slide that was left, from 1.
    pub slide: usize,
    /// Where ending it leads.
    pub origin: Origin,
}

/// Where a presentation was started.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// In the list of the user's documents.
    YourWork,
    /// In a lesson that was being read.
    Lesson,
    /// In a run or its list of steps.
    Editor,
}

impl Session {
    /// The presentation that can be resumed.
    pub fn interruption(&self) -> Option<Interruption> {
        let left = self.interrupted.as_ref()?;
        let lecture = left.lecture.as_ref()?;
        let of_lesson = left.document.followed_lesson().map(|study| study.step + study.question);
        let origin = match lecture.origin {
            Some(Tool::Work) => Origin::YourWork,
            _ if lecture.before.document.is_lesson() => Origin::Lesson,
            _ => Origin::Editor,
        };
        Some(Interruption { slide: of_lesson.or(left.current_step()).unwrap_or(0) + 1, origin })
    }

    /// Whether the copy of its slide is open, or a new cluster in place of that.
    pub fn is_slide_copy(&self) -> bool {
        self.interrupted.is_some() && matches!(self.document.activity, Activity::Opened)
    }

    /// The state in which stored work opens, which must not pass for the copy of a slide.
    pub(crate) fn without_interruption(&self) -> Session {
        Session { interrupted: None, ..self.clone() }
    }

    /// The state that a reload returns to: the document, and not its copy for presenting.
    pub(crate) fn behind_copy(&self) -> &Session {
        let lecture = self.lecture.as_ref().filter(|_| self.document.identity.is_presented);
        lecture.map_or(self, |lecture| &lecture.before)
    }

    /// The document that was open when that presentation was started.
    pub(super) fn lecture_source(&self) -> Option<Handle> {
        Some(self.interrupted.as_ref()?.lecture.as_ref()?.before.handle())
    }

    /// On the full page, continues at the moment on screen with a copy. Elsewhere, ends the lecture.
    pub(super) fn leave_slide(&mut self) {
        let mut slide = self.clone();
        self.end_lecture();
        let is_teacher =
            slide.lecture.as_ref().is_some_and(|lecture| lecture.presenter == Presenter::Teacher);
        let is_practice = slide.document.study().is_some_and(|study| study.practice.is_some());
        if !is_teacher || is_practice {
            return;
        }
        slide.player.set_playing(false);
        let script = lecture::script_until(slide.document.own_run(), slide.playhead());
        let bookmark = Some(Bookmark { pick: None, ..slide.bookmark() });
        self.open(Saved { bookmark, ..extensible(script) }, Activity::Opened);
        self.player.keep_habits(&slide.player);
        self.selection_mut().show(slide.selection.look());
        self.notice = None;
        self.interrupted = Some(Rc::new(slide));
    }

    /// Returns to the slide as it was left.
    pub(super) fn resume_lecture(&mut self) {
        let Some(slide) = self.interrupted.clone() else { return };
        self.end_interruption();
        self.selection_mut().tool = None;
        let Session { document, player, selection, history, mut lecture, .. } =
            Session::clone(&slide);
        if let Some(lecture) = &mut lecture {
            Rc::make_mut(lecture).before = self.clone();
        }
        *self =
            Session { document, player, selection, history, lecture, notice: None, ..self.clone() };
    }

    /// Returns to where the presentation was started.
    pub(super) fn end_interruption(&mut self) {
        if let Some(lecture) = self.interrupted.take().and_then(|slide| slide.lecture.clone()) {
            self.revisit(lecture.before.handle());
            self.selection_mut().tool = lecture.origin;
        }
    }

    /// A presentation waits through examples and free play, but not while a lesson is read or edited.
    pub(super) fn follow_interruption(&mut self) {
        self.interrupted.take_if(|_| self.document.is_lesson() || self.document.has_own_text());
    }
}
