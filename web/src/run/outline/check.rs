//! Whether the questions of an outline work for students. Exercises are tried in the lesson itself.

use dynamo_lessons::trials::Trials;
use dynamo_lessons::{Lesson, MAX_STEPS};
use dynamo_sim::Time;

use super::{Outline, Role};
use crate::run::shared::SharedRun;

impl Outline {
    /// What the author has yet to enter for a step.
    pub fn omission(&self, step: usize) -> Option<&'static str> {
        let (item, question) = (&self.items[step], &self.items[step].question);
        let has = |is_right| question.options.iter().any(|it| it.0 == is_right && !it.1.is_empty());
        Some(match question.role {
            Role::Watch => return None,
            Role::Exercise if question.prompt.is_empty() => "Enter the task.",
            Role::Exercise => return None,
            Role::Predict if item.stop <= self.stop_before(step) => {
                "Students would already see the answer. Ask at the step before."
            }
            Role::Predict if question.prompt.is_empty() => "Enter the question.",
            Role::Predict if has(true) && has(false) => return None,
            Role::Predict => {
                "Enter the options, and tick those that are correct. One must be incorrect."
            }
        })
    }

    /// The exercises that do not work, each with the reason.
    pub fn defects(&self, run: &SharedRun) -> Vec<(usize, &'static str)> {
        let is_exercise = |it: &(usize, usize)| self.items[it.1].question.role == Role::Exercise;
        let sections = self.sections();
        if !sections.iter().any(is_exercise) {
            return Vec::new();
        }
        let lesson = self.markdown(run).parse::<Lesson>();
        let defect = |index: usize, (first, last): (usize, usize)| {
            Some(match &lesson {
                _ if self.start(first, last).is_none() => {
                    "Students have nothing to click here. Choose a step that follows your clicks."
                }
                _ if self.items[last].question.goal.is_empty() => "Tick at least one condition.",
                // `obstacle` reports what is wrong with the lesson as a whole.
                Err(_) => "It cannot be checked yet. “Try as a student” says why.",
                Ok(it) if it.is_solved_by_waiting(index) => {
                    "Waiting solves it too. Begin the solution earlier, or tick another condition."
                }
                Ok(it) if it.steps[index].is_solvable_at(&it.script_at(index), Time::ZERO) => {
                    return None;
                }
                Ok(_) => {
                    "Your clicks do not reach this goal. Clear the conditions that they no longer meet."
                }
            })
        };
        let exercises = sections.iter().enumerate().filter(|it| is_exercise(it.1));
        exercises.filter_map(|(index, it)| Some((it.1, defect(index, *it)?))).collect()
    }

    /// The trial attempts of an exercise, none of which has run yet.
    pub fn trials(&self, exercise: usize, run: &SharedRun) -> Option<Trials> {
        let index = self.sections().iter().position(|it| it.1 == exercise)?;
        Trials::of(&self.markdown(run).parse().ok()?, index)
    }

    /// The first reason not to give the lesson to students, and the step that it is about.
    pub fn obstacle(&self, run: &SharedRun) -> Option<(Option<usize>, String)> {
        let count = self.sections().len();
        if !(1..=MAX_STEPS).contains(&count) {
            let text = format!("A lesson has 1 to {MAX_STEPS} steps, and this one has {count}.");
            return Some((None, text));
        }
        if let Err(wrong) = self.markdown(run).parse::<Lesson>() {
            return Some((None, format!("In “Edit as Markdown”, {wrong}.")));
        }
        let omission = (0..self.items.len()).find_map(|it| Some((it, self.omission(it)?)));
        let (step, text) = omission.or_else(|| self.defects(run).into_iter().next())?;
        Some((Some(step), format!("Step {}: {text}", step + 1)))
    }
}
