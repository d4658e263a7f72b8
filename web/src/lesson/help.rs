//! The tips and the solution of an exercise, which cost points.
//!
//! Their button is in the text and never among the buttons that lead on, so that one press too many
//! on Next costs nothing.

use dynamo_lessons::LessonStep;
use dynamo_session::course::results::Results;
use dynamo_session::course::study::{Reader, Study};
use dynamo_session::session::Action;
use yew::prelude::*;

use super::score;
use crate::kit::hooks::focus_first;
use crate::kit::tag;
use crate::state::store::Dispatch;

/// The button for the next tip, and after the last one for the solution. Without `results`, it names
/// no cost.
pub(crate) fn offer(
    dispatch: &Dispatch,
    step: &LessonStep,
    study: &Study,
    results: Option<&Results>,
) -> Html {
    let is_tip = study.hints < step.hints.len();
    let (name, request) = match is_tip {
        true => ("Give me a tip", Reader::AsksForHint),
        false => ("Show me", Reader::GivesUp),
    };
    let cost = results.and_then(|results| score::help_cost(study, results, is_tip));
    let onclick = dispatch.callback::<MouseEvent>(Action::Read(request));
    let class = classes!("button", "lesson-help", (!is_tip).then_some("is-solution"));
    html! { <button type="button" {class} data-cost={cost} data-once="" {onclick}>{ name }</button> }
}

/// The way to that button in a low panel, where it may be out of view. It costs nothing.
pub(crate) fn pointer() -> Html {
    let show = Callback::from(|_: MouseEvent| _ = focus_first(".lesson-help"));
    tag::button("button lesson-to-help", "Need help?", show)
}
