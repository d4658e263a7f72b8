//! A lesson as a learning platform's preview has it, which students can open before their attempt.
//!
//! It is cut off at its first graded task. The rest is not hidden but absent, so that no key, seek
//! or slide can lead to it, and no task is left that could take an answer.

use std::rc::Rc;

use dynamo_core::Duration;
use dynamo_lessons::{Act, Block, Inline, Lesson, LessonStep, ReviewQuestion};
use dynamo_sim::script::Trigger;
use dynamo_sim::{Moment, Script};

use super::Study;
use crate::course::pages::Pages;
use crate::course::task::GradedKind;

const ENDS_HERE: &str = "The preview ends here.";

impl Study {
    /// Whether this is a preview, at the graded task with which it ends.
    pub fn is_at_preview_end(&self) -> bool {
        self.preview_end.is_some() && self.step == self.last_step()
    }

    /// Whether that task is a question or a problem, which has no run.
    pub(crate) fn is_at_previewed_text(&self) -> bool {
        self.is_at_preview_end() && self.preview_end != Some(GradedKind::Exercise)
    }

    /// The last step that can be opened. A preview has no review after its steps.
    pub(super) fn last_step(&self) -> usize {
        self.lesson.steps.len() - usize::from(self.preview_end.is_some())
    }

    /// The preview of this lesson or set. Without graded tasks, that is all of it.
    pub(crate) fn into_preview(self) -> Study {
        let Some(task) = self.tasks.first() else { return self };
        let kind = task.kind;
        let index = match kind {
            GradedKind::Exercise | GradedKind::Problem => task.step_index(),
            GradedKind::Question => self.lesson.steps.len(),
        };
        let end = self.begins(index);

        let mut steps = self.lesson.steps[..index].to_vec();
        steps.push(self.closing_step(kind, index));
        let mut places = self.places[..index].to_vec();
        places.push((end, None));
        let is_generated = (0..=index).map(|step| self.pages.interlude(step).is_some());

        let mut script = self.lesson.script_at(index);
        if kind == GradedKind::Exercise {
            cut_off(&mut script, end);
        }
        let lesson = Lesson { script, steps, questions: Vec::new(), ..Lesson::clone(&self.lesson) };
        Study {
            lesson: Rc::new(lesson),
            practice: None,
            tasks: Rc::default(),
            pages: Pages::new(is_generated.collect(), false),
            places: Rc::new(places),
            preview_end: Some(kind),
            ..self
        }
    }

    /// A step that says why the preview ends, and what the task asks. As a part of the lesson, it
    /// is also a slide.
    fn closing_step(&self, kind: GradedKind, index: usize) -> LessonStep {
        let mut text = vec![reason(kind)];
        let step = self.lesson.steps.get(index);
        match (&self.practice, step) {
            (Some(practice), _) => text.extend(practice.problems[index].1.statement_blocks()),
            (None, Some(exercise)) => text.extend(exercise.text.clone()),
            (None, None) => text.extend(self.lesson.questions.iter().flat_map(unanswered)),
        }
        LessonStep {
            line: step.map_or(1, |step| step.line),
            title: step.map_or("Review questions", |step| &step.title).into(),
            text,
            prediction: Vec::new(),
            act: Act::Read,
            hints: Vec::new(),
            after: Vec::new(),
            view: step.and_then(|step| step.view.clone()),
        }
    }
}

fn cut_off(script: &mut Script, end: Moment) {
    script.lines.retain(|line| !matches!(line.trigger, Trigger::At(at) if at > end));
    script.until = Some(end.time + Duration::millis(1));
}

fn reason(kind: GradedKind) -> Block {
    let graded = match kind {
        GradedKind::Exercise => "This exercise is graded, and later steps may show its solution.",
        GradedKind::Question => "It takes no answers, because these questions are graded.",
        GradedKind::Problem => "It takes no answers, because these problems are graded.",
    };
    Block::Quote(vec![Block::Paragraph(vec![
        Inline::Strong(vec![Inline::Text(ENDS_HERE.into())]),
        Inline::Text(format!(" {graded} To go on, start an attempt in your course.")),
    ])])
}

/// A question with its options as a plain list.
fn unanswered(question: &ReviewQuestion) -> Vec<Block> {
    let mut blocks = question.prompt.clone();
    let options = question.options.iter();
    let items: Vec<_> =
        options.map(|option| (None, vec![Block::Paragraph(option.text.clone())])).collect();
    if !items.is_empty() {
        blocks.push(Block::List { start: None, items });
    }
    blocks
}
