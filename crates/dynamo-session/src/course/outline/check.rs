//! Whether the questions of an outline work for students. Exercises are tried in the lesson itself.

use dynamo_lessons::trials::Trials;
use dynamo_lessons::{Lesson, MAX_STEPS};

use super::{Outline, StepRole};
use crate::trace::shared::SharedRun;

/// The check that each exercise is solved by its author's clicks, and not by waiting.
#[derive(Default)]
pub struct ExerciseCheck {
    /// The exercises that have failed so far, each with the reason.
    pub defects: Vec<(usize, &'static str)>,
    open: Vec<(usize, Trials)>,
}

impl ExerciseCheck {
    /// Simulates about this many records. False if the check was complete already.
    pub fn advance(&mut self, records: usize) -> bool {
        let Some((step, trials)) = self.open.last_mut() else { return false };
        trials.advance(records);
        let defect = match [0, 1].map(|it| trials.all()[it].solves) {
            [_, None] => return true,
            [_, Some(true)] => Some(
                "Waiting solves it too. Begin the solution earlier, or tick another condition.",
            ),
            [Some(true), _] => None,
            _ => Some("Your clicks do not reach this goal. Change its conditions."),
        };
        self.defects.extend(defect.map(|it| (*step, it)));
        self.open.pop();
        true
    }
}

impl Outline {
    /// What the author has yet to enter for a step.
    pub fn omission(&self, step: usize) -> Option<&'static str> {
        let (item, question) = (&self.items[step], &self.items[step].question);
        let has = |is_right| {
            question.options.iter().any(|it| it.is_right == is_right && !it.text.is_empty())
        };
        Some(match question.role {
            StepRole::Watch => return None,
            StepRole::Exercise if question.prompt.is_empty() => "Enter the task.",
            StepRole::Exercise => return None,
            StepRole::Predict if item.stop <= self.stop_before(step) => {
                "Students would already see the answer. Ask at the step before."
            }
            StepRole::Predict if question.prompt.is_empty() => "Enter the question.",
            StepRole::Predict if has(true) && has(false) => return None,
            StepRole::Predict => {
                "Enter the options, and tick those that are correct. One must be incorrect."
            }
        })
    }

    /// Begins to check the exercises.
    pub fn review(&self, run: &SharedRun) -> ExerciseCheck {
        let (mut review, mut lesson) = (ExerciseCheck::default(), None);
        for (index, (first, last)) in self.sections().into_iter().enumerate() {
            let question = &self.items[last].question;
            let defect = if question.role != StepRole::Exercise {
                continue;
            } else if self.start(first, last).is_none() {
                "Students have nothing to click here. Choose a step that follows your clicks."
            } else if question.goal.is_empty() {
                "Tick at least one condition."
            } else if let Ok(lesson) = lesson.get_or_insert_with(|| self.markdown(run).parse()) {
                review.open.extend(Trials::of(lesson, index).map(|it| (last, it)));
                continue;
            } else {
                // `obstacle` reports what is wrong with the lesson as a whole.
                "It cannot be checked yet. “Try as a student” says why."
            };
            review.defects.push((last, defect));
        }
        review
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
        for (number, question) in (1..).zip(&self.graded) {
            if let Some(flaw) = question.flaw() {
                return Some((None, format!("Question {number}: {flaw}")));
            }
        }
        let omission = (0..self.items.len()).find_map(|it| Some((it, self.omission(it)?)));
        let (step, text) = omission.or_else(|| {
            let mut review = self.review(run);
            while review.advance(usize::MAX) {}
            review.defects.into_iter().min()
        })?;
        Some((Some(step), format!("Step {}: {text}", step + 1)))
    }
}
