//! Presents a lesson.
//!
//! No result changes meanwhile, and the end restores the reader's own state, so that neither Undo
//! nor a branch leads back to a solution that was shown.

use std::rc::Rc;

use dynamo_lessons::Act;

use super::Session;
use crate::course::lecture::{self, Click, Deck, Position, Presenter};
use crate::course::paging::Phase;
use crate::course::slide::Slide;
use crate::course::study::Reader;
use crate::document::Document;
use crate::selection::step_view::StepView;
use crate::trace::order::Way;

/// A lesson that is being presented.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Lecture {
    presenter: Presenter,
    before: Session,
    /// The lesson, from which each slide starts.
    document: Rc<Document>,
}

impl Session {
    /// Whether a lesson is being presented.
    pub fn is_lecture(&self) -> bool {
        self.lecture.is_some()
    }

    /// Whether its slide has no run to show.
    pub fn is_text_slide(&self) -> bool {
        self.deck().is_some_and(|it| it.is_text_only())
    }

    /// What is presented.
    pub fn slide(&self) -> Option<Slide> {
        self.deck()?.slide()
    }

    /// Whether the slide is a graded task that the presenter has yet to do.
    pub fn is_withheld(&self) -> bool {
        self.deck().is_some_and(|it| it.is_withheld())
    }

    /// Whether the lesson is at an exercise without a result. Later steps may show its solution.
    pub fn is_before_solution(&self) -> bool {
        self.document.followed_lesson().is_some_and(|it| self.grades.is_exercise_open(it))
    }

    pub(super) fn deck(&self) -> Option<Deck<'_>> {
        Some(Deck {
            presenter: self.lecture.as_ref()?.presenter,
            study: self.document.study()?,
            grades: &self.grades,
            now: self.playhead(),
            is_playing: self.player.is_playing(),
        })
    }

    /// Begins to present the open lesson, or the one that the open run's questions make.
    pub(super) fn begin_lecture(&mut self, presenter: Presenter) {
        if self.is_lecture() {
            return;
        }
        let before = self.clone();
        let is_list = self.document.study().is_none() && self.chapter().is_none();
        if let Some(Ok(trial)) = (is_list && self.outline().has_questions()).then(|| self.trial()) {
            *self = trial;
        }
        let document = self.document.clone();
        let Some(study) = document.followed_lesson() else { return };
        self.lecture = Some(Rc::new(Lecture { presenter, before, document: document.clone() }));
        self.show_slide(lecture::first(study));
    }

    /// Returns to the reader's own state, or else to the start of the step that was presented last.
    pub(super) fn end_lecture(&mut self) {
        let Some(lecture) = self.lecture.clone() else { return };
        let step = self.document.study().map_or(0, |it| it.step);
        let Session { grades, opened, notices, .. } = self.clone();
        // Results stay frozen while the page is turned.
        *self = Session {
            grades,
            opened,
            notices,
            lecture: Some(lecture.clone()),
            ..lecture.before.clone()
        };
        let own = lecture.before.document.followed_lesson();
        if let Some(step) = own.and_then(|it| lecture::continuation(it, step)) {
            self.turn_to(step);
            self.document_mut().change_study(&|it| it.is_skipped_to = true);
        }
        self.lecture = None;
    }

    /// Whether something else has taken the place of the lesson that `before` presents.
    pub(super) fn has_left_lecture(&self, before: &Session) -> bool {
        !self.is_lecture() || !self.document.is_lesson() || self.handle() != before.handle()
    }

    pub(super) fn turn_slide(&mut self, way: Way) {
        match self.deck().and_then(|it| it.click(way)) {
            None => {}
            Some(Click::Reveal) => self.reveal(),
            Some(Click::Finish) => self.finish_run(),
            Some(Click::Open(position, phase)) => {
                self.show_slide(position);
                if phase != Phase::Start {
                    self.reveal();
                }
                if phase == Phase::End {
                    self.finish_run();
                }
            }
        }
    }

    fn show_slide(&mut self, (step, question): Position) {
        let Some(lecture) = self.lecture.clone() else { return };
        let Some(study) = lecture.document.study() else { return };
        self.document = lecture.document.clone();
        let Some(step) = self.deck().map(|it| it.permitted(step)) else { return };
        self.selection_mut().forget_events();
        if study.practice.is_none() {
            self.turn_to(step);
        }
        self.document_mut().change_study(&|it| (it.step, it.question) = (step, question));
        (self.history, self.notice) = Default::default();
        let selection = self.selection_mut();
        selection.view = StepView::of(&study.lesson, step).tab_on_slide();
        (selection.enlarged, selection.tool) = (None, None);
    }

    /// Plays the slide's run or solution, which shows its answer.
    fn reveal(&mut self) {
        let document = self.document.clone();
        let Some(study) = document.study() else { return };
        if !self.deck().is_some_and(|it| it.can_reveal()) {
            return;
        }
        self.document_mut().change_study(&|it| it.is_revealed = true);
        match study.lesson.steps.get(study.step).map(|it| &it.act) {
            Some(Act::Until(_)) if !self.is_step_over() => self.read(Reader::GoesOn),
            Some(Act::Goal(_)) => self.read(Reader::GivesUp),
            _ => {}
        }
        (self.history, self.notice) = Default::default();
    }

    fn finish_run(&mut self) {
        let end = self.player.stop().filter(|_| self.player.is_playing()).map(|it| it.end);
        self.pause_at(end.unwrap_or(self.playhead()));
    }
}
