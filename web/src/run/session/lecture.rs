//! Presents a lesson: each question, then its run and its answer.
//!
//! No result changes meanwhile, and the end restores the reader's own state, so that neither Undo
//! nor a branch leads back to a solution that was shown.

use std::rc::Rc;

use dynamo_lessons::Act;

use super::{Session, Way};
use crate::run::course::slide::{Slide, kind};
use crate::run::course::study::{Reader, Study};
use crate::run::course::task::{Task, TaskKind};
use crate::run::document::Document;
use crate::run::document::activity::Activity;
use crate::run::selection::step_view::StepView;
use crate::run::selection::tab::Tab;

/// Who may be pressing the clicker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presenter {
    /// Sees every answer.
    Teacher,
    /// Sees the answer of a graded task only once that has its result.
    Student,
}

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
        let has_no_run = |it: &Study| it.practice.is_some() || it.step == it.lesson.steps.len();
        self.is_lecture() && self.document.study().is_some_and(has_no_run)
    }

    /// What is presented.
    pub fn slide(&self) -> Option<Slide> {
        let study = self.document.study().filter(|_| self.is_lecture())?;
        let is_answered = !self.has_more_to_show(study) && !self.is_withheld();
        if study.step == study.lesson.steps.len() {
            let exists = study.question < study.lesson.questions.len();
            return exists.then(|| Slide::of_question(study, study.question, is_answered));
        }
        let mut slide = Slide::of_step(study, study.step, is_answered);
        if study.step == 0 {
            slide.text = [study.lesson.about.clone(), slide.text].concat();
        }
        Some(slide)
    }

    /// Whether the slide is a graded task that the presenter has yet to do.
    pub fn is_withheld(&self) -> bool {
        self.lecture.as_ref().is_some_and(|it| it.presenter == Presenter::Student)
            && self.is_task_open()
    }

    /// Whether the lesson is at an exercise without a result. Later steps may show its solution.
    pub fn is_before_solution(&self) -> bool {
        let step = open_lesson(&self.document).and_then(|it| it.lesson.steps.get(it.step));
        step.is_some_and(|it| matches!(it.act, Act::Goal(_))) && self.is_task_open()
    }

    fn is_task_open(&self) -> bool {
        let Some(study) = self.document.study() else { return false };
        let is_review = study.step == study.lesson.steps.len();
        let number = if is_review { Task::of_question(study.question) } else { study.step + 1 };
        study.tasks.iter().any(|it| it.number == number) && !self.results(study).is_graded(number)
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
        let Some(study) = open_lesson(&document) else { return };
        self.lecture = Some(Rc::new(Lecture { presenter, before, document: document.clone() }));
        self.show_slide(study.step.min(last_slide(study).0), 0);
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
        if let Some(study) = open_lesson(&lecture.before.document) {
            // Reaching the end would complete the lesson.
            let last = step.min(study.lesson.steps.len() - 1);
            if ![step, last].contains(&study.step) {
                self.turn_to(last);
                self.change_study(&|it| it.is_skipped_to = true);
            }
        }
        self.lecture = None;
    }

    /// Whether something else has taken the place of the lesson that `before` presents.
    pub(super) fn has_left_lecture(&self, before: &Session) -> bool {
        !self.is_lecture() || !self.document.is_lesson() || self.handle() != before.handle()
    }

    /// Whether a press of the clicker changes the slide.
    pub(super) fn has_slide(&self, study: &Study, way: Way) -> bool {
        match way {
            Way::Back => study.step > 0 || study.is_revealed,
            Way::Forward if self.is_withheld() && self.is_before_solution() => false,
            Way::Forward => {
                self.has_more_to_show(study) && !self.is_withheld()
                    || (study.step, study.question) < last_slide(study)
            }
        }
    }

    pub(super) fn turn_slide(&mut self, study: &Study, way: Way) {
        let (steps, Study { step, question, .. }) = (&study.lesson.steps, study.clone());
        let is_watched = |step: usize| {
            steps.get(step).is_some_and(|it| matches!(it.act, Act::Until(_)) && kind(it).is_none())
        };
        match way {
            _ if !self.has_slide(study, way) => {}
            Way::Forward if study.is_revealed && self.player.is_playing() => self.finish_run(),
            Way::Forward if self.has_more_to_show(study) && !self.is_withheld() => self.reveal(),
            Way::Forward if step == steps.len() => self.show_slide(step, question + 1),
            Way::Forward => {
                self.show_slide(step + 1, 0);
                if is_watched(step + 1) {
                    self.reveal();
                }
            }
            Way::Back if study.is_revealed && (step == 0 || !is_watched(step)) => {
                self.show_slide(step, question);
            }
            Way::Back => {
                match question.checked_sub(1) {
                    Some(question) => self.show_slide(step, question),
                    None => self.show_slide(step - 1, 0),
                }
                self.reveal();
                self.finish_run();
            }
        }
    }

    /// Whether the slide has a run or an answer that has not been seen to its end.
    fn has_more_to_show(&self, study: &Study) -> bool {
        match study.lesson.steps.get(study.step).filter(|_| study.practice.is_none()) {
            Some(step) if step.act == Act::Read && step.prediction.is_empty() => false,
            Some(step) if matches!(step.act, Act::Until(_)) => {
                !study.is_revealed || self.playhead() < study.ends(study.step)
            }
            _ => !study.is_revealed || self.player.is_playing(),
        }
    }

    fn show_slide(&mut self, step: usize, question: usize) {
        let Some(lecture) = self.lecture.clone() else { return };
        let Some(study) = lecture.document.study() else { return };
        // Only the review questions can be seen beyond an open exercise.
        let is_guarded = lecture.presenter == Presenter::Student && step < study.lesson.steps.len();
        let results = self.results(study);
        let is_open = |it: &&Task| it.kind == TaskKind::Exercise && !results.is_graded(it.number);
        let open = study.tasks.iter().find(is_open).filter(|_| is_guarded);
        let step = open.map_or(step, |it| step.min(it.number - 1));
        self.document = lecture.document.clone();
        self.selection_mut().forget_events();
        if study.practice.is_none() {
            self.turn_to(step);
        }
        self.change_study(&|it| (it.step, it.question) = (step, question));
        (self.history, self.notice) = Default::default();
        let StepView { tab, takes_stage, .. } = StepView::of(&study.lesson, step);
        // The ring shows the replicas too, and the text needs the room.
        let selection = self.selection_mut();
        selection.view = tab.filter(|it| takes_stage || *it != Tab::Replicas);
        (selection.enlarged, selection.tool) = (None, None);
    }

    /// Plays the slide's run or solution, which shows its answer.
    fn reveal(&mut self) {
        let document = self.document.clone();
        let Some(study) = document.study() else { return };
        if self.is_withheld() || !self.has_more_to_show(study) {
            return;
        }
        self.change_study(&|it| it.is_revealed = true);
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

    fn change_study(&mut self, change: &dyn Fn(&mut Study)) {
        let Some(mut study) = self.document.study().cloned() else { return };
        change(&mut study);
        self.document_mut().set_activity(Activity::Lesson(study));
    }
}

/// The lesson, also while an attempt or a solution is shown.
fn open_lesson(document: &Document) -> Option<&Study> {
    document.study().filter(|_| document.is_lesson())
}

/// The step and the review question of the last slide.
fn last_slide(study: &Study) -> (usize, usize) {
    let steps = study.lesson.steps.len();
    study.lesson.questions.len().checked_sub(1).map_or((steps - 1, 0), |last| (steps, last))
}
