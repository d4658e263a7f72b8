//! Keeps the steps of a solution in their exercise. A script marks only the first of them, so that
//! mark has to pass to another step when this one is moved or deleted.

use super::step_ids::StepId;
use super::{Document, Edit};
use crate::course::outline::{Outline, StepRole};
use crate::trace::refusal::Refusal;

/// Whether a script has an exercise. It is far cheaper than an outline.
fn has_exercise(document: &Document) -> bool {
    let run = document.run.get();
    let mut comments = run.script().lines.iter().flat_map(|line| &line.comments);
    comments.any(|comment| comment.contains(" part=task]"))
}

fn exercises(outline: &Outline) -> impl Iterator<Item = usize> {
    (0..outline.items.len()).filter(|step| outline.items[*step].question.role == StepRole::Exercise)
}

/// What tells an exercise from the others. That of an automatic step has only its task.
#[derive(PartialEq)]
struct ExerciseKey<'a> {
    step: Option<StepId>,
    task: &'a str,
}

fn exercise_key<'a>(document: &Document, outline: &'a Outline, step: usize) -> ExerciseKey<'a> {
    ExerciseKey { step: document.step_id(step), task: &outline.items[step].question.prompt }
}

impl Document {
    /// Lets each solution begin with the first step that was part of it in an earlier state.
    pub(super) fn keep_solutions(&mut self, old: &Document) -> Result<(), Refusal> {
        if !has_exercise(self) {
            return Ok(());
        }
        let arrangement = self.activity.base_arrangement();
        let earlier = Outline::of(&old.run, arrangement);
        let current = Outline::of(&self.run, arrangement);
        let mut kept = current.clone();
        for exercise in exercises(&current) {
            let key = exercise_key(self, &current, exercise);
            let solution: Vec<StepId> = exercises(&earlier)
                .filter(|step| exercise_key(old, &earlier, *step) == key)
                .flat_map(|last| earlier.beginning(last)..=last)
                .flat_map(|step| old.line_ids(step))
                .collect();
            let was_part =
                |step: &usize| self.line_ids(*step).iter().any(|id| solution.contains(id));
            let first = current.beginnings(exercise).into_iter().find(was_part);
            if let Some(first) = first.filter(|first| *first != current.beginning(exercise)) {
                kept.begin(exercise, first);
            }
        }
        if kept == current {
            return Ok(());
        }
        self.apply(Edit::Annotate(Box::new(kept.annotated(&current, &self.run))))
    }
}
