//! Keeps the results of each lesson. They are outside the document, so undo does not revert them.

use std::rc::Rc;

use dynamo_lessons::Act;
use dynamo_lessons::practice::Problem;
use dynamo_sim::{Moment, Saved, Script};

use super::Session;
use crate::run::course::results::Results;
use crate::run::course::study::Study;

impl Session {
    /// The results of a lesson, which need not be open.
    pub fn results(&self, study: &Study) -> Rc<Results> {
        self.grades.get(&study.id).cloned().unwrap_or_default()
    }

    /// Whether a practice problem is open and unanswered. Its run is not loaded until then.
    pub fn is_asking(&self) -> bool {
        let study = self.document.study().filter(|it| it.problem().is_some());
        study.is_some_and(|study| !self.results(study).is_graded(study.step + 1))
    }

    /// Whether a practice set is open at a step that has no run to show.
    pub fn is_text_only(&self) -> bool {
        let study = self.document.study().filter(|it| it.practice.is_some());
        !self.is_lecture() && (self.is_asking() || study.is_some_and(|it| it.problem().is_none()))
    }

    /// Whether the page may offer a ready-made request or setting, which could be the solution of an
    /// exercise. An exercise also earns its point while its text is put aside.
    pub fn has_shortcuts(&self) -> bool {
        self.document.study().is_none_or(|study| {
            let step = study.lesson.steps.get(study.step);
            let is_open = step.is_some_and(|it| matches!(it.act, Act::Goal(_)))
                && !self.results(study).is_graded(study.step + 1);
            !self.document.is_lesson() && !is_open
        })
    }

    /// Changes the results of the open lesson, unless it is being presented.
    pub(super) fn grade(&mut self, change: impl FnOnce(&mut Results)) {
        let Some(study) = self.document.study().filter(|_| !self.is_lecture()) else { return };
        let old = self.results(study);
        let mut new = Results::clone(&old);
        change(&mut new);
        if new != *old {
            Rc::make_mut(&mut self.grades).insert(study.id.clone(), Rc::new(new));
        }
    }

    /// Records the step, and a goal that has been reached.
    pub(super) fn follow_lesson(&mut self) {
        let Some(study) = self.document.study() else { return };
        let (number, step) = (study.step + 1, study.lesson.steps.get(study.step));
        let is_done = step.is_none();
        let is_read = !study.is_skipped_to;
        let is_solved = step.is_some_and(|it| matches!(it.act, Act::Goal(_)))
            && !self.results(study).is_graded(number)
            && self.is_step_over();
        self.grade(|results| {
            if is_read || is_solved {
                (results.step, results.is_done) = (number, results.is_done || is_done);
            }
            if is_solved {
                results.note(number, true, None);
            }
        });
    }

    pub(super) fn restore_results(&mut self, id: Rc<str>, stored: Results) {
        let was_asking = self.is_asking();
        let results = Rc::make_mut(&mut self.grades).entry(id).or_default();
        *results = Rc::new(results.after(stored));
        if was_asking != self.is_asking() {
            self.load_problem();
        }
    }

    pub(super) fn forget_results(&mut self) {
        self.grades = Rc::default();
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
