//! The results of all lessons. They are outside the document, so Undo does not revert them.

use std::rc::Rc;

use dynamo_core::collections::Map;
use dynamo_sim::Moment;

use super::results::Results;
use super::study::Study;
use super::task::GradedTask;
use crate::trace::shared::SharedRun;

/// The results of each lesson, by its ID. A copy is cheap.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Gradebook(Rc<Map<Rc<str>, Rc<Results>>>);

impl Gradebook {
    /// The results of a lesson.
    pub fn of(&self, study: &Study) -> Rc<Results> {
        self.0.get(&study.id).cloned().unwrap_or_default()
    }

    /// How many tips of a step the student has opened.
    pub fn hints(&self, study: &Study, step: usize) -> usize {
        self.of(study).hints.get(&step.saturating_add(1)).copied().unwrap_or(0)
    }

    /// The tasks of a lesson that have no result yet.
    pub(crate) fn open_tasks<'a>(&self, study: &'a Study) -> Vec<&'a GradedTask> {
        let results = self.of(study);
        study.tasks.iter().filter(|task| !results.is_graded(task.number)).collect()
    }

    /// Whether the open step or review question is graded, and has no result yet.
    pub(crate) fn is_task_open(&self, study: &Study) -> bool {
        let number = if study.is_at_review() {
            GradedTask::of_question(study.question)
        } else {
            study.step + 1
        };
        study.tasks.iter().any(|it| it.number == number) && !self.of(study).is_graded(number)
    }

    /// Whether that task is an exercise.
    pub(crate) fn is_exercise_open(&self, study: &Study) -> bool {
        study.is_at_exercise() && self.is_task_open(study)
    }

    /// Whether it is a practice problem.
    pub(crate) fn is_problem_open(&self, study: &Study) -> bool {
        study.problem().is_some() && self.is_task_open(study)
    }

    /// Changes the results of a lesson.
    pub fn change(&mut self, study: &Study, change: &dyn Fn(&mut Results)) {
        let old = self.of(study);
        let mut new = Results::clone(&old);
        change(&mut new);
        if new != *old {
            Rc::make_mut(&mut self.0).insert(study.id.clone(), Rc::new(new));
        }
    }

    /// Records the open step, and a goal that the run has reached.
    pub fn follow(&mut self, study: &Study, run: &SharedRun, now: Moment) {
        let is_solved = self.is_exercise_open(study) && study.is_over(run, now);
        self.change(study, &|results| {
            if !study.is_skipped_to || is_solved {
                results.step = study.step + 1;
                results.is_done |= study.is_at_review();
            }
            if is_solved {
                results.note(study.step + 1, true, None);
            }
        });
    }

    /// Merges stored results into those of the lesson with this ID.
    pub fn restore(&mut self, id: Rc<str>, stored: Results) {
        let results = Rc::make_mut(&mut self.0).entry(id).or_default();
        *results = Rc::new(results.after(stored));
    }

    /// Forgets the results of a lesson.
    pub fn forget(&mut self, study: &Study) {
        Rc::make_mut(&mut self.0).remove(&study.id);
    }
}
