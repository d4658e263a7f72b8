//! Passes what a student does to the gradebook, and withholds what would give away an answer.

use std::rc::Rc;

use dynamo_lessons::practice::Problem;
use dynamo_sim::{Moment, Saved, Script};

use super::Session;
use crate::run::course::gradebook::Gradebook;
use crate::run::course::results::Results;
use crate::run::course::study::Study;

impl Session {
    /// The results of a lesson, which need not be open.
    pub fn results(&self, study: &Study) -> Rc<Results> {
        self.grades.of(study)
    }

    /// Whether a practice problem is open and unanswered. Its run is not loaded until then.
    pub fn is_asking(&self) -> bool {
        self.document.study().is_some_and(|it| self.grades.is_problem_open(it))
    }

    /// Whether a practice set is open at a step that has no run to show.
    pub fn is_text_only(&self) -> bool {
        let study = self.document.study().filter(|it| it.practice.is_some());
        !self.is_lecture() && (self.is_asking() || study.is_some_and(|it| it.problem().is_none()))
    }

    /// Whether the page may offer a ready-made request or setting, which could be the solution of an
    /// exercise. An exercise also earns its point while its text is put aside.
    pub fn has_shortcuts(&self) -> bool {
        !self.document.is_lesson()
            && !self.document.study().is_some_and(|it| self.grades.is_exercise_open(it))
    }

    /// Changes the results of the open lesson, unless it is being presented.
    pub(super) fn grade(&mut self, change: &dyn Fn(&mut Results)) {
        if let Some(study) = self.document.study().filter(|_| !self.is_lecture()) {
            self.grades.change(study, change);
        }
    }

    /// Records the step, and a goal that has been reached.
    pub(super) fn follow_lesson(&mut self) {
        if let Some(study) = self.document.study().filter(|_| !self.is_lecture()) {
            self.grades.follow(study, &self.document.run, self.player.playhead());
        }
    }

    pub(super) fn restore_results(&mut self, id: Rc<str>, stored: Results) {
        let was_asking = self.is_asking();
        self.grades.restore(id, stored);
        if was_asking != self.is_asking() {
            self.load_problem();
        }
    }

    pub(super) fn forget_results(&mut self) {
        self.grades = Gradebook::default();
        self.load_problem();
    }

    /// In a practice set, shows the end of the problem's run if it is answered, and else an empty
    /// cluster.
    pub(super) fn load_problem(&mut self) {
        let Some(study) = self.document.study().cloned().filter(|it| it.practice.is_some()) else {
            return;
        };
        let problem: Option<&Problem> = study.problem().filter(|_| !self.is_asking());
        let script = Script::clone(problem.map_or(&study.lesson.script, |it| &it.script));
        let (history, end) = (self.history.clone(), Moment::end_of(script.horizon()));
        self.open(Saved::from(script), self.document.activity.clone());
        (self.history, self.notice) = (history, None);
        let selection = self.selection_mut();
        (selection.focus, selection.view) =
            problem.map(|it| (it.key.clone(), it.view.into())).unzip();
        self.pause_at(end);
    }
}
