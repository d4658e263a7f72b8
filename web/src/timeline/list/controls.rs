//! The controls that students will have in an exercise, so that a tip can name them.

use std::rc::Rc;

use dynamo_session::course::outline::Outline;
use dynamo_session::shown::exercise;
use dynamo_session::trace::shared::SharedRun;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct ControlsProps {
    pub outline: Rc<Outline>,
    pub run: SharedRun,
    pub index: usize,
}

#[component]
pub(crate) fn Controls(ControlsProps { outline, run, index }: &ControlsProps) -> Html {
    // No text is part of this, so typing computes nothing again.
    let script = run.get().script().without_comments();
    let goal = outline.items[*index].question.goal.clone();
    let inputs = (script.setup, script.lines, outline.beginning(*index), *index, goal);
    let labels = use_memo(inputs, |_| exercise::labels(outline, *index, run).unwrap_or_default());
    html! {
        if !labels.is_empty() {
            <p class="step-controls">{ "Students’ controls:" }{ for labels.iter().map(|label| html! { <>{ " " }<b>{ label }</b></> }) }{ " and the nodes’ power buttons" }</p>
        }
    }
}
