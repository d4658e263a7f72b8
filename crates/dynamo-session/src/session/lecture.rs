//! Presents a lesson, or a copy of a run.
//!
//! Only "Show answers" changes a result meanwhile; see `withholding.rs`. The end restores the
//! reader's own state, so that neither Undo nor a branch leads back to a solution that was shown.

use std::rc::Rc;

use dynamo_lessons::Act;
use dynamo_sim::Moment;
use dynamo_sim::history::Place;

use super::presentation::Lecture;
use super::{Action, Select, Session, Transport};
use crate::course::lecture::{self, Click, Deck, Position, Presenter};
use crate::course::outline::{Outline, StepRole};
use crate::course::paging::{Phase, Turn};
use crate::course::slide::Slide;
use crate::course::study::{Reader, Study};
use crate::selection::step_view::StepView;
use crate::tool::Tool;
use crate::trace::order::Way;

impl Session {
    /// Whether a lesson or the copy of a run is being presented.
    pub fn is_lecture(&self) -> bool {
        self.presentation.lecture().is_some()
    }

    /// What is presented.
    pub fn slide(&self) -> Option<Slide> {
        self.deck()?.slide()
    }

    /// Where a presentation is, such as "3 of 9". The steps of a run are its slides.
    pub fn slide_number(&self) -> Option<String> {
        let (index, count) = match self.document.followed_lesson() {
            Some(study) => (
                study.step + study.question,
                study.lesson.steps.len() + study.lesson.questions.len(),
            ),
            None => (self.current_step()?, self.document.run.index().steps.all().len()),
        };
        let is_over = index + 1 == count && !self.has_step(Way::Forward);
        Some(format!("{} of {count}{}", index + 1, if is_over { " · End" } else { "" }))
    }

    /// Whether the slide is an exercise that can be solved on it, for its point.
    pub fn is_solvable_slide(&self) -> bool {
        let is_open = |study: &Study| study.is_at_exercise() && !study.is_revealed;
        self.presentation.lecture().is_some_and(|lecture| lecture.presenter == Presenter::Speaker)
            && self.document.followed_lesson().is_some_and(is_open)
    }

    /// The slides of the lesson that is being presented.
    pub fn deck(&self) -> Option<Deck<'_>> {
        let lecture = self.presentation.lecture()?;
        let has_acted = self.document.place != Place::Trunk;
        Some(Deck {
            presenter: lecture.presenter,
            study: self.document.followed_lesson()?,
            grades: &self.user.grades,
            now: self.playhead(),
            is_playing: self.player.is_playing(),
            solution: if self.reading().is_revealing() { &lecture.solution } else { &[] },
            is_solved: has_acted && self.is_solvable_slide() && self.is_step_over(),
        })
    }

    /// Presents a document of Your work from its start, given the action that shows it.
    pub(super) fn present_stored(&mut self, id: &str, show: Action) {
        let before = self.reduce(Select::Tool(None)).snapshot();
        let trail = self.trail.clone();
        *self = self.reduce(show).reduce(Transport::Rewind);
        self.mark_as_authored();
        self.begin_lecture(Presenter::Teacher);
        self.parts.presentation.set_return_to_work(id, before, trail);
    }

    /// Begins to present the open lesson, the one that the open run's questions make, or that run.
    pub(super) fn begin_lecture(&mut self, presenter: Presenter) {
        if self.is_lecture() {
            return;
        } else if self.is_slide_copy() {
            return self.resume_lecture();
        }
        self.stop_adding();
        let branch = self.document.tree.branch(self.document.place);
        let branch =
            branch.filter(|_| !self.document.is_lesson()).map(|branch| branch.name.clone());
        // A tool has the place of the views.
        let from_tool = self.selection_mut().tool.take().filter(|tool| *tool == Tool::Steps);
        let (before, trail, notice) = (self.snapshot(), self.trail.clone(), self.notice.clone());
        let is_teacher = presenter == Presenter::Teacher;
        let is_authored = from_tool.is_some() || self.document.has_own_text();
        // Outside the editor, the end of a run is only where its author has stopped.
        let has_selection = is_teacher && (from_tool.is_some() || self.has_step(Way::Forward));
        let start = self.open_questions(self.current_step().filter(|_| has_selection));
        if !self.document.is_lesson() {
            // An embed has no document to protect, and the tour goes on with its own steps.
            if !is_teacher || self.chapter().is_some() && !self.document.has_own_text() {
                self.parts.notice = notice;
                return;
            }
            self.continue_on_copy();
            self.document_mut().identity_mut().is_presented = true;
            self.trail.history = Rc::default();
        }
        self.parts.presentation.show(Lecture {
            presenter: self.presenter_here(presenter),
            before,
            trail,
            from_tool,
            is_authored,
            interrupted: self.presentation.left_slide().cloned(),
            stored_id: None,
            branch,
            solution: Vec::new(),
            document: self.document.clone(),
        });
        if let Some(study) = self.document.followed_lesson() {
            self.open_slide(
                lecture::position(study, start.step.unwrap_or(study.step)),
                start.phase,
            );
        }
    }

    /// Opens the lesson that the run's questions make, and returns the slide of the selected step.
    fn open_questions(&mut self, selected: Option<usize>) -> Turn {
        let mut start = Turn { step: None, phase: Phase::Start };
        let is_list = self.document.study().is_none() && self.chapter().is_none();
        let Some(outline) = is_list.then(|| self.outline()).filter(Outline::has_questions) else {
            return start;
        };
        match self.trial() {
            Ok(trial) => *self = trial,
            Err((_, why)) => {
                self.say(format!("The questions cannot be presented yet. {why}"), false)
            }
        }
        if let Some(step) = selected.filter(|step| *step > 0) {
            let asks = outline.items[step].question.role != StepRole::Watch
                || outline.exercise_of(step).is_some();
            start.step = Some(outline.section_of(step));
            start.phase = if asks { Phase::Start } else { Phase::End };
        }
        start
    }

    /// Returns to the reader's own state, or else to the start of the step that was presented last.
    pub(super) fn end_lecture(&mut self) {
        let Some(lecture) = self.presentation.lecture().cloned() else { return };
        let step = self.document.study().map_or(0, |it| it.step);
        self.parts.presentation.end();
        self.restore(&lecture.before);
        (self.trail, self.parts.notice) = (lecture.trail.clone(), None);
        let own = self.document.followed_lesson().filter(|_| lecture.from_tool != Some(Tool::Work));
        if let Some(step) = own.and_then(|it| lecture::continuation(it, step)) {
            self.turn_to(step);
            self.document_mut().change_study(&|it| it.is_skipped_to = true);
        } else if self.is_problem_answered_without_run() {
            self.load_problem();
        }
    }

    /// Whether something else has taken the place of the lesson that `before` presents.
    pub(super) fn has_left_lecture(&self, before: &Session) -> bool {
        !self.is_lecture()
            || self.document.is_lesson() != before.document.is_lesson()
            || self.handle() != before.handle()
    }

    /// A step that the reader has skipped to becomes their progress once they work on it.
    pub(super) fn take_up_step(&mut self) {
        if self.document.study().is_some_and(|study| study.is_skipped_to) {
            self.document_mut().change_study(&|study| study.is_skipped_to = false);
        }
    }

    pub(super) fn turn_slide(&mut self, way: Way) {
        match self.deck().and_then(|it| it.click(way)) {
            None => {}
            Some(Click::Reveal) => self.reveal(),
            Some(Click::Finish) => self.finish_run(),
            Some(Click::Rewind(moment)) => self.pause_at(moment),
            Some(Click::Open(position, phase)) => self.open_slide(position, phase),
        }
    }

    pub(super) fn open_slide(&mut self, position: Position, phase: Phase) {
        self.show_slide(position);
        if phase != Phase::Start {
            self.reveal();
        }
        if phase == Phase::End {
            match self.deck().and_then(|deck| deck.solution.last().copied()) {
                Some(end) => self.pause_at(end),
                None => self.finish_run(),
            }
        }
    }

    fn show_slide(&mut self, (step, question): Position) {
        let Some(lecture) = self.presentation.lecture().cloned() else { return };
        let Some(study) = lecture.document.study() else { return };
        self.parts.document = lecture.document.clone();
        self.parts.presentation.set_solution(Vec::new());
        let Some(step) = self.deck().map(|it| it.permitted(step)) else { return };
        self.selection_mut().forget_events();
        if study.practice.is_none() {
            self.turn_to(step);
        }
        self.document_mut().change_study(&|it| (it.step, it.question) = (step, question));
        (self.trail.history, self.parts.notice) = Default::default();
        let selection = self.selection_mut();
        selection.view = StepView::of(&study.lesson, step).tab_on_slide();
        (selection.enlarged, selection.tool, selection.merging) = (None, None, None);
    }

    /// Plays the slide's run, or the next step of its solution.
    pub(super) fn reveal(&mut self) {
        let document = self.document.clone();
        let Some(study) = document.study() else { return };
        if !self.deck().is_some_and(|it| it.can_reveal()) {
            return;
        }
        self.document_mut().change_study(&|it| it.is_revealed = true);
        match study.lesson.steps.get(study.step).map(|it| &it.act) {
            Some(Act::Until(_)) if !self.is_step_over() => self.read(Reader::GoesOn),
            Some(Act::Goal(_)) if study.is_revealed => {
                self.play_solution_to(self.deck().and_then(|deck| deck.next_stop()));
            }
            Some(Act::Goal(goal)) => {
                self.selection_mut().merging = None;
                self.read(Reader::GivesUp);
                let end = self.player.stop().map_or(self.playhead(), |stop| stop.end);
                let stops = lecture::solution_stops(&self.document.run, goal, end);
                self.play_solution_to(stops.first().copied());
                self.parts.presentation.set_solution(stops);
            }
            _ => {}
        }
        (self.trail.history, self.parts.notice) = Default::default();
    }

    fn play_solution_to(&mut self, stop: Option<Moment>) {
        self.pause_at(self.playhead());
        if let Some(stop) = stop.filter(|stop| *stop > self.playhead()) {
            self.play_to(stop);
            self.parts.player.restart_caption(&self.parts.document.run);
        }
    }

    fn finish_run(&mut self) {
        let end = self.player.stop().filter(|_| self.player.is_playing()).map(|it| it.end);
        self.pause_at(end.unwrap_or(self.playhead()));
    }
}
