//! Divides a printed lesson between the pages for students and the key.

use dynamo_lessons::{Act, Block, Inline, Step};
use dynamo_sim::script::{Line, Trigger};

use super::slide::{Slide, kind};
use super::study::Study;
use crate::selection::step_view::StepView;

const MOVED: &str = "The figure of this step is with the answers.";

/// A step on paper.
#[derive(Clone, Debug, PartialEq)]
pub struct Section {
    /// The step, from 0.
    pub step: usize,
    /// Its text.
    pub slide: Slide,
    /// Whether the figure of its result is here.
    pub has_figure: bool,
}

/// The sections before the key, and those of the key.
///
/// A picture of the cluster shows all that has happened to it, so there is no figure between the
/// first question and the key.
pub fn sections(study: &Study) -> [Vec<Section>; 2] {
    let (steps, mut front, mut key) = (&study.lesson.steps, Vec::new(), Vec::new());
    let asks = |it: &Step| kind(it).is_some();
    let first = steps.iter().position(asks).unwrap_or(steps.len());
    let is_run = steps.get(first).is_some_and(|it| matches!(it.act, Act::Until(_)));
    for (index, step) in steps.iter().enumerate() {
        let has_figure = step.act != Act::Read || StepView::of(&study.lesson, index).takes_stage;
        let section = |slide, has_figure| Section { step: index, slide, has_figure };
        let whole = Slide::of_step(study, index, true);
        // A step can end together with the prediction that follows it.
        let is_spoiler = index >= first || is_run && study.ends(index) >= study.ends(first);
        if asks(step) {
            front.push(section(Slide::of_step(study, index, false), false));
            key.push(section(Slide { text: Vec::new(), ..whole }, has_figure));
        } else if !is_spoiler || !has_figure {
            front.push(section(whole, has_figure));
        } else if step.stop().is_none() {
            let (heading, mut text) = (whole.heading.clone(), whole);
            text.after
                .push(Block::Paragraph(vec![Inline::Emphasis(vec![Inline::Text(MOVED.into())])]));
            front.push(section(text, false));
            key.push(section(Slide { heading, ..Slide::default() }, true));
        } else if has_command(study, index) && steps[index..].iter().any(asks) {
            // It sets up a later question, so its caption is needed before the key.
            front.push(section(Slide { text: step.text.clone(), ..whole }, false));
        } else {
            key.push(section(whole, true));
        }
    }
    [front, key]
}

/// Whether the author has done something in a step, which is otherwise a result of earlier ones.
fn has_command(study: &Study, step: usize) -> bool {
    let (from, to) = (study.begins(step), study.ends(step));
    // A fault at the start of a longer step has ended the step before it.
    let is_first = |it: &Line| from == to || it.command.request().is_some();
    let is_own = |it: &Line| match it.trigger {
        Trigger::At(at) => at <= to && (at > from || at == from && is_first(it)),
        Trigger::When(_) => false,
    };
    study.lesson.script.lines.iter().any(is_own)
}
