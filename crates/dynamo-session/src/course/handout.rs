//! Divides a printed lesson between the pages for students and the key.

use dynamo_lessons::{Act, LessonStep};

use super::slide::{Slide, kind};
use super::study::Study;
use super::task::{GradedKind, GradedTask};
use crate::selection::step_view::StepView;

/// A step on paper.
#[derive(Clone, Debug, PartialEq)]
pub struct Section {
    /// The step, from 0.
    pub step: usize,
    /// Its text.
    pub slide: Slide,
    /// Its picture, if that is here.
    pub figure: Option<Picture>,
}

/// What a step's picture shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Picture {
    /// The state from which a question or an exercise is solved.
    Start,
    /// Its result.
    End,
}

/// A lesson on paper.
#[derive(Clone, Debug, PartialEq)]
pub struct Handout {
    /// The parts for students, each of which starts a new page. Any picture or paragraph after a
    /// question may answer it, so a question ends its part. The review questions join the last part,
    /// which can be empty.
    pub parts: Vec<Vec<Section>>,
    /// The answers.
    pub key: Vec<Section>,
}

impl Handout {
    /// The handout of a lesson.
    pub fn of(study: &Study) -> Handout {
        let steps = &study.lesson.steps;
        let (mut parts, mut part, mut key) = (Vec::new(), Vec::new(), Vec::new());
        let last_question = steps.iter().rposition(asks);
        for (index, step) in steps.iter().enumerate() {
            let has_result =
                step.act != Act::Read || StepView::of(&study.lesson, index).takes_stage;
            let result = has_result.then_some(Picture::End);
            let section = |slide, figure| Section { step: index, slide, figure };
            let mut whole = Slide::of_step(study, index, true);
            if asks(step) {
                part.push(section(Slide::of_step(study, index, false), Some(Picture::Start)));
                parts.push(std::mem::take(&mut part));
                key.push(section(Slide { text: Vec::new(), ..whole }, result));
            } else if has_picture_of_next_question(study, index) {
                if study.has_automatic_text(index) {
                    whole.text = Slide::automatic_text(study, index);
                }
                part.push(section(whole, None));
            } else if step.stop().is_none() || last_question.is_none_or(|last| index < last) {
                part.push(section(whole, result));
            } else {
                // It continues from the last answer, and no question needs it.
                key.push(section(whole, result));
            }
        }
        parts.push(part);
        Handout { parts, key }
    }

    /// The handout without the answers of these open tasks. It ends at the first such exercise,
    /// because later steps continue from its solution.
    #[must_use]
    pub fn withholding(mut self, tasks: &[GradedTask]) -> Handout {
        if let Some(exercise) = tasks.iter().find(|task| task.kind == GradedKind::Exercise) {
            let last = exercise.step_index();
            for part in &mut self.parts {
                part.retain(|section| section.step <= last);
            }
            self.key.retain(|section| section.step < last);
        }
        self
    }
}

fn asks(step: &LessonStep) -> bool {
    kind(step).is_some()
}

/// Whether a step's result would be printed twice in a row.
fn has_picture_of_next_question(study: &Study, index: usize) -> bool {
    let view = |step| StepView { step: None, ..StepView::of(&study.lesson, step) };
    study.lesson.steps.get(index + 1).is_some_and(asks)
        && study.ends(index) == study.begins(index + 1)
        && view(index) == view(index + 1)
}
