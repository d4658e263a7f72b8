//! Warns an author of the buttons that solve an exercise without any thought.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_session::course::outline::Outline;
use dynamo_session::course::study::Study;
use dynamo_session::course::task::GradedKind;
use dynamo_session::shown::exercise::lazy::LazyStudent;
use dynamo_session::trace::shared::SharedRun;
use yew::prelude::*;

use crate::kit::slices::use_slices;

#[derive(PartialEq, Properties)]
pub(super) struct OfStepProps {
    pub outline: Rc<Outline>,
    pub run: SharedRun,
    pub index: usize,
}

/// The warnings about an exercise in the list of steps.
#[component]
pub(super) fn OfStep(OfStepProps { outline, run, index }: &OfStepProps) -> Html {
    // No text is part of this, so typing starts nothing again.
    let script = run.get().script().without_comments();
    let goal = outline.items[*index].question.goal.clone();
    let inputs = (script.setup, script.lines, outline.beginning(*index), *index, goal);
    let study = use_memo(inputs, |_| {
        let text = outline.markdown(run);
        Some(Study::custom(&text, text.parse().ok()?))
    });
    let Some(study) = Option::clone(&study) else { return html! {} };
    html! { <Loopholes {study} step={outline.section_of(*index)} /> }
}

/// The warnings about all exercises of a lesson file, each after the line of its heading.
pub(crate) fn of_lesson(study: &Study) -> Html {
    let exercises = study.tasks.iter().filter(|task| task.kind == GradedKind::Exercise);
    let warnings = exercises.map(|task| {
        let step = task.number - 1;
        let place = format!("Line {}: ", study.lesson.steps[step].line);
        html! { <Loopholes study={study.clone()} {step} {place} /> }
    });
    html! { <div>{ for warnings }</div> }
}

#[derive(PartialEq, Properties)]
struct LoopholesProps {
    study: Study,
    step: usize,
    /// What each warning begins with.
    #[prop_or_default]
    place: String,
}

#[component]
fn Loopholes(LoopholesProps { study, step, place }: &LoopholesProps) -> Html {
    let student =
        use_memo((study.id.clone(), *step), |_| RefCell::new(LazyStudent::at(study, *step)));
    let shared = student.clone();
    use_slices(Box::new(move |_| shared.borrow_mut().advance()));
    let student = student.borrow();
    let warnings = student.loopholes.iter().map(|loophole| {
        html! { <p class="work-warning">{ place }{ loophole.warning() }</p> }
    });
    html! {
        <div class="loopholes" aria-live="polite" aria-busy={student.is_busy().to_string()}>{ for warnings }</div>
    }
}
