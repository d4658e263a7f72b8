//! Plays a lesson, and passes what the student does to the gradebook.

use std::rc::Rc;

use dynamo_analysis::overview::Mode;
use dynamo_lessons::practice::PracticeProblem;
use dynamo_sim::history::{BranchTree, Place, Saved};
use dynamo_sim::{Moment, Script};

use super::Session;
use crate::course::exercise::{self, Exercise};
use crate::course::gradebook::Gradebook;
use crate::course::lecture;
use crate::course::paging::{self, Phase, Turn};
use crate::course::results::Results;
use crate::course::study::{Reader, Study};
use crate::document::Edit;
use crate::document::activity::Activity;
use crate::document::reading::Reading;
use crate::selection::step_view::StepView;
use crate::trace::order::{self, Way};

impl Session {
    /// Where the reader of the open lesson stands.
    pub fn reading(&self) -> Reading<'_> {
        Reading { document: &self.document, grades: &self.user.grades, now: self.playhead() }
    }

    /// Short for `Reading::is_step_over`.
    pub fn is_step_over(&self) -> bool {
        self.reading().is_step_over()
    }

    /// Short for `Reading::awaits_prediction`.
    pub fn awaits_prediction(&self) -> bool {
        self.reading().awaits_prediction()
    }

    pub(super) fn open_lesson(&mut self, study: Study, step: usize) {
        let study = if self.user.is_previewing { study.into_preview() } else { study };
        self.open(Saved::from(study.lesson.script_at(step)), Activity::Lesson(study));
        self.parts.notice = None;
        let selection = self.selection_mut();
        (selection.tool, selection.view) = (None, None);
        self.turn_to(step);
    }

    /// Returns to the start of an exercise if a command now could not count toward it.
    pub(super) fn rewind_exercise(&mut self) -> bool {
        let Some(start) = self.reading().missed_start() else { return false };
        self.pause_at(start);
        true
    }

    /// Plays on if waiting completes the student's attempt, so that it is never called wrong.
    pub(super) fn play_to_verdict(&mut self) {
        let Some(exercise) = self.document.exercise().filter(|_| !self.reading().is_revealing())
        else {
            return;
        };
        if self.player.is_playing() || self.document.place == Place::Trunk || self.is_step_over() {
            return;
        }
        let mut run = self.document.run.clone();
        let end = exercise.completion(&mut run, self.playhead());
        self.extend(run);
        if let Some(end) = end {
            self.play_to(end);
            self.parts.player.begin_click(&self.user.preferences);
        }
    }

    pub(super) fn turn_to(&mut self, step: usize) {
        let Some(mut study) = self.document.study().cloned() else { return };
        study.turn_to(step, self.user.grades.hints(&study, step));
        self.document_mut().set_activity(Activity::Lesson(study.clone()));
        if study.practice.is_some() {
            return self.load_problem();
        }
        let (moment, view) = (study.begins(study.step), StepView::of(&study.lesson, study.step));
        self.continue_with(study.lesson.script_at(study.step));
        self.switch(Place::Trunk);
        self.pause_at(moment);
        if let Some(exercise) = view.solution.and_then(|it| Exercise::at(&study, it)) {
            // Turning a page is nothing to undo.
            let end = self.without_undo(|session| session.solve(&exercise));
            self.pause_at(end);
        }
        let selection = self.selection_mut();
        (selection.why, selection.pick) = (None, None);
        self.show_step(&study, &view);
    }

    /// Selects the key, the mode and the view of the open step.
    fn show_step(&mut self, study: &Study, view: &StepView) {
        let selection = self.selection_mut();
        selection.focus = study.key(study.step).or(selection.focus.take());
        selection.show(view.arrangement(selection.arrangement()));
        // All keys marks a key of the text as it marks one that is typed.
        let is_named = selection.focus.as_ref().is_some_and(|key| study.mentions(key));
        selection.is_typed = is_named && view.mode == Mode::Keys;
    }

    /// In an interlude, the open step follows the playhead.
    pub(super) fn follow_interlude(&mut self, before: &Session) {
        let Some(study) = self.document.lesson().filter(|_| !self.is_lecture()) else { return };
        let is_same_step = |old: &Study| old.id == study.id && old.step == study.step;
        let was_playing =
            before.player.is_playing() && before.document.lesson().is_some_and(is_same_step);
        let Some(step) = paging::follow(study, self.playhead(), was_playing) else { return };
        if study.pages.interlude(step).is_none() {
            return self.turn_to(step);
        }
        // Turning to it would stop the playback.
        let mut study = study.clone();
        study.turn_to(step, 0);
        self.show_step(&study, &StepView::of(&study.lesson, step));
        self.document_mut().change_study(&|open| open.turn_to(step, 0));
    }

    /// Loads the script of a step, which has the solutions of earlier exercises.
    fn continue_with(&mut self, script: Script) {
        let (old, trunk) = (self.document.run.clone(), self.document.tree.trunk());
        if script.lines == trunk.lines {
            return;
        }
        let has_acted = self.document.place != Place::Trunk;
        let has_run = self.document.study().is_some_and(|study| !study.is_at_review());
        if has_acted && has_run && exercise::replaces_attempt(&script, trunk, old.get().script()) {
            self.say_briefly("The lesson continues from its author's solution.".into());
        }
        self.change(Edit::Replace(BranchTree::new(script), Place::Trunk));
    }

    /// Applies Play to the lesson. False if it is an ordinary Play.
    pub(super) fn play_step(&mut self) -> bool {
        let (document, now) = (self.document.clone(), self.playhead());
        let Some(study) = document.lesson() else { return false };
        match study.practice {
            _ if self.is_lecture() => self.turn_slide(Way::Forward),
            Some(_) if now.time >= document.run.horizon() => self.play_problem(),
            None if let Some(turn) = paging::play(study, now) => self.turn(study, turn),
            _ => return false,
        }
        true
    }

    pub(super) fn turn_lesson(&mut self, study: &Study, way: Way) {
        if self.is_lecture() {
            return self.turn_slide(way);
        }
        self.turn(study, paging::page(study, way, self.playhead(), self.player.is_playing()));
    }

    fn turn(&mut self, study: &Study, Turn { step, phase }: Turn) {
        if let Some(step) = step {
            self.turn_to(step);
        }
        match phase {
            Phase::Start => {}
            Phase::Playing => self.read(Reader::GoesOn),
            Phase::End => self.pause_at(step.map_or(study.rest(), |step| study.ends(step))),
        }
    }

    pub(super) fn read(&mut self, reader: Reader) {
        let Some(study) = self.document.study().cloned() else { return };
        let step = study.step;
        // Each step has a slide, also in an interlude.
        let end = if self.is_lecture() { study.ends(step) } else { study.rest() };
        match reader {
            Reader::Predicts(options) => {
                self.document_mut().change_study(&|it| it.prediction = Some(options.clone()));
                if study.plays(step) && !self.is_step_over() {
                    self.read(Reader::GoesOn);
                }
            }
            Reader::Answers(number, response) => {
                let Some(task) = study.tasks.iter().find(|it| it.number == number) else { return };
                let is_right = response == task.solution;
                self.grade(&|results| results.note(number, is_right, Some(response.clone())));
                self.play_problem();
            }
            Reader::AsksForHint => {
                self.document_mut().change_study(&|it| it.hints += 1);
                self.grade(&|results| results.note_hints(step + 1, study.hints + 1));
            }
            Reader::GoesOn if study.practice.is_some() => self.play_problem(),
            Reader::Continues if self.is_lecture() => self.read(Reader::Turns(step + 1)),
            Reader::Continues => self.turn(&study, paging::next_button(&study)),
            Reader::Turns(step) if self.is_lecture() => {
                self.open_slide(lecture::position(&study, step), Phase::Start)
            }
            Reader::Turns(step) => self.turn_to(step),
            Reader::StartsOver => {
                let start = study.begins(step);
                self.switch(Place::Trunk);
                self.pause_at(start);
            }
            Reader::Leaves if self.trail.history.nearest(Way::Back).is_some() => {
                self.return_to_own()
            }
            // A newcomer who skips the first lesson has nothing to undo.
            Reader::Leaves => self.without_undo(Session::return_to_own),
            // `separate_lesson` puts the user's own lesson aside.
            Reader::PlaysFreely(true) if self.document.identity.is_work => {
                self.document_mut().set_activity(Activity::Sandbox(study));
            }
            // As a document of its own it gets a history entry, so Back returns to the lesson.
            Reader::PlaysFreely(true) => self.leave_text(),
            Reader::PlaysFreely(false) => self.turn_to(step),
            Reader::GoesOn => {
                self.switch(Place::Trunk);
                self.play_to(end);
            }
            Reader::GivesUp => {
                if let Some(exercise) = Exercise::at(&study, step) {
                    self.grade(&|results| results.note(step + 1, false, None));
                    self.document_mut().change_study(&|study| study.attempt = None);
                    let end = self.solve(&exercise);
                    self.pause_at(exercise.goal.from);
                    self.play_to(end);
                }
            }
        }
    }

    /// Plays the run of an answered problem.
    fn play_problem(&mut self) {
        let problem = self.document.study().and_then(Study::problem);
        if let Some(start) = problem.map(|it| it.start).filter(|_| !self.reading().is_asking()) {
            self.load_problem();
            self.pause_at(Moment::at(start));
            self.play_to(Moment::at(self.document.run.horizon()));
        }
    }

    /// Applies the solution of an exercise, and returns the moment of its result.
    fn solve(&mut self, exercise: &Exercise<'_>) -> Moment {
        self.switch(Place::Trunk);
        for (at, command) in exercise.goal.solution.iter().filter_map(order::timed) {
            self.seek(at);
            let command = exercise::renumbered(command, self.document.run.get().script());
            // Being rejected may be the point of a command.
            let mut next = self.clone();
            if next.act(command).is_ok() {
                *self = next;
            }
        }
        exercise.end_of_solution(&self.document.run, self.playhead())
    }

    /// The results of a lesson, which need not be open.
    pub fn results(&self, study: &Study) -> Rc<Results> {
        self.user.grades.of(study)
    }

    /// Whether the page has only the lesson's text. A slide decides that for itself.
    pub fn is_text_only(&self) -> bool {
        !self.is_lecture() && self.reading().is_text_only()
    }

    /// Changes the results of the open lesson, unless it is being presented.
    pub(super) fn grade(&mut self, change: &dyn Fn(&mut Results)) {
        if let Some(study) = self.parts.document.study().filter(|_| !self.is_lecture()) {
            self.user.grades.change(study, change);
        }
    }

    /// Records the step, and a goal that has been reached.
    pub(super) fn follow_lesson(&mut self) {
        let counts = !self.is_lecture() || self.deck().is_some_and(|deck| deck.is_solved);
        if let Some(study) = self.parts.document.study().filter(|_| counts) {
            self.user.grades.follow(study, &self.parts.document.run, self.parts.player.playhead());
        }
    }

    pub(super) fn restore_results(&mut self, id: Rc<str>, stored: Results) {
        let was_asking = self.reading().is_asking();
        self.user.grades.restore(id, stored);
        // The tips that the student has paid for stay open.
        if let Some(study) = self.document.study().filter(|study| study.is_at_exercise()) {
            let hints = self.user.grades.hints(study, study.step).max(study.hints);
            self.document_mut().change_study(&|study| study.hints = hints);
        }
        if was_asking != self.reading().is_asking() {
            self.load_problem();
        }
    }

    pub(super) fn forget_results(&mut self) {
        self.user.grades = Gradebook::default();
        self.document_mut().change_study(&|study| study.prediction = None);
        // Otherwise a solution on screen would earn its point at once.
        if self.document.exercise().is_some() {
            self.read(Reader::StartsOver);
        }
        self.load_problem();
    }

    /// In a practice set, shows the end of the problem's run if it is answered, and else an empty
    /// cluster.
    pub(super) fn load_problem(&mut self) {
        let Some(study) = self.document.study().cloned().filter(|it| it.practice.is_some()) else {
            return;
        };
        let problem: Option<&PracticeProblem> =
            study.problem().filter(|_| !self.reading().is_asking());
        let script = Script::clone(problem.map_or(&study.lesson.script, |it| &it.script));
        let (activity, end) = (self.document.activity.clone(), Moment::end_of(script.horizon()));
        self.without_undo(|session| session.open(Saved::from(script), activity));
        self.parts.notice = None;
        let selection = self.selection_mut();
        (selection.focus, selection.view) = problem.map(|it| (it.key.clone(), it.view)).unzip();
        self.pause_at(end);
    }
}
