//! The steps of a request, as a list of buttons.

use dynamo_session::session::Explain;
use dynamo_session::trace::walkthrough::{Line, Part, State, Step, Walkthrough};
use yew::prelude::*;

use crate::parts::Chip;
use crate::state::store::Dispatch;

pub fn list(dispatch: &Dispatch, walkthrough: &Walkthrough, current: Option<usize>) -> Html {
    let item = |(index, step): (usize, &Step)| {
        let (class, state) = match step.state {
            State::Done => ("is-done", "Done"),
            State::Failed => ("is-failed", "Failed"),
            State::Open => ("is-open", "Still open"),
            State::Skipped if step.lines.is_empty() => ("is-skipped", "Not reached"),
            State::Skipped => ("is-skipped", "Not needed"),
        };
        // Beside other lines, the look of the number shows the state.
        let state = span(if step.lines.is_empty() { "" } else { "hidden" }, state.into());
        let lines = step.lines.iter().map(line).chain([state]).collect();
        html! { <li {class}>{ button(dispatch, index, current == Some(index), &step.title, lines) }</li> }
    };
    html! { <ol class="plain reasons">{ for walkthrough.steps.iter().enumerate().map(item) }</ol> }
}

/// A step or a card, which shows its moment on the ring.
pub fn button(
    dispatch: &Dispatch,
    index: usize,
    is_current: bool,
    title: &str,
    text: Html,
) -> Html {
    let onclick = dispatch.callback::<MouseEvent>(Explain::Step(index));
    html! {
        <button type="button" class="reason" aria-current={is_current.then_some("step")} {onclick}>
            { span("reason-number", (index + 1).into()) }{ " " }<b>{ title }</b>{ " " }{ text }
        </button>
    }
}

fn line(line: &Line) -> Html {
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
        Part::Version { name, hue, .. } => {
            Chip { name: name.clone(), hue: Some(hue), is_hollow: false }.with(Html::default())
        }
    };
    span("", line.0.iter().map(part).collect())
}

#[inline(never)]
fn span(class: &'static str, content: Html) -> Html {
    html! { <span {class}>{ content }</span> }
}
