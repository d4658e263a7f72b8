//! The steps of an explanation, as a list of buttons. Each shows its picture on the ring.

use std::ops::Range;

use dynamo_explain::walkthrough::{Part, State, WhyLine, WhyStep};
use dynamo_scene::palette::hue;
use dynamo_session::overlays::why::Answer;
use dynamo_session::session::Explain;
use yew::prelude::*;

use crate::parts::Chip;
use crate::state::store::Dispatch;

pub(crate) fn list(dispatch: &Dispatch, answer: &Answer, current: Option<usize>) -> Html {
    let steps = answer.steps();
    let row = |indices: Range<usize>| {
        let first = indices.start;
        if steps[first].is_unreached() {
            folded(dispatch, steps, indices, current)
        } else {
            item(dispatch, first, &steps[first], current == Some(first))
        }
    };
    html! { <ol class="plain reasons">{ for answer.rows().into_iter().map(row) }</ol> }
}

/// One line for steps that the request has not reached. It names the one that is selected.
fn folded(
    dispatch: &Dispatch,
    steps: &[WhyStep],
    indices: Range<usize>,
    current: Option<usize>,
) -> Html {
    let selected = current.filter(|index| indices.contains(index));
    let index = selected.unwrap_or(indices.start);
    let (number, title) = if selected.is_some() || indices.len() == 1 {
        ((index + 1).to_string(), format!("{},", steps[index].title))
    } else {
        (format!("{}–{}", indices.start + 1, indices.end), "Steps".into())
    };
    let onclick = dispatch.callback::<MouseEvent>(Explain::Step(index));
    html! {
        <li class="is-skipped is-folded">
            <button type="button" class="reason" aria-current={selected.map(|_| "step")} {onclick}>
                { span("reason-number", number.into()) }{ " " }<b>{ title }</b>{ " not reached" }
            </button>
        </li>
    }
}

fn item(dispatch: &Dispatch, index: usize, step: &WhyStep, is_current: bool) -> Html {
    let (class, state) = match step.state {
        State::Done => ("is-done", "Done"),
        State::Failed => ("is-failed", "Failed"),
        State::Open => ("is-open", "Still open"),
        State::Skipped => ("is-skipped", "Not needed"),
    };
    // The look of the number shows the state, but a step without lines has to say why.
    let is_said = step.lines.is_empty() && step.state != State::Done;
    let state = span(if is_said { "" } else { "hidden" }, state.into());
    let link = step.request.map(|id| {
        let onclick = dispatch.callback::<MouseEvent>(Explain::Request(id));
        html! { <button type="button" class="link" aria-label={format!("Steps: {}", step.title)} {onclick}>{ "Steps ›" }</button> }
    });
    let onclick = dispatch.callback::<MouseEvent>(Explain::Step(index));
    html! {
        <li {class}>
            <button type="button" class="reason" aria-current={is_current.then_some("step")} {onclick}>
                { span("reason-number", (index + 1).into()) }{ " " }<b>{ &step.title }</b>{ " " }
                { for step.lines.iter().map(line) }{ state }
            </button>
            { link.unwrap_or_default() }
        </li>
    }
}

fn line(line: &WhyLine) -> Html {
    let part = |part: &Part| match part {
        Part::Words(words) => words.into(),
        Part::Clock(clock) => span("reason-clock", clock.into()),
        Part::Node { label, is_fallback, is_absent, .. } => {
            let class = match (is_fallback, is_absent) {
                (false, false) => "node-chip",
                (false, true) => "node-chip is-absent",
                (true, false) => "node-chip is-fallback",
                (true, true) => "node-chip is-fallback is-absent",
            };
            span(class, label.into())
        }
        Part::Version { name, number, .. } => {
            Chip { name: name.clone(), hue: Some(hue(*number)), is_hollow: false }
                .with(Html::default())
        }
    };
    span("", line.0.iter().map(part).collect())
}

fn span(class: &'static str, content: Html) -> Html {
    html! { <span {class}>{ content }</span> }
}
