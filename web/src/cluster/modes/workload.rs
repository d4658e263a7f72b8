//! The controls of Traffic: three sliders, and the other fields of a workload under More.

mod fields;
mod more;
mod slider;

use dynamo_session::session::{Action, UserInput};
use dynamo_sim::Command;
use dynamo_sim::script::Workload;
use slider::{SLIDERS, Slider};
use yew::prelude::*;

use crate::state::store::use_dispatch;

#[derive(PartialEq, Properties)]
pub(super) struct SlidersProps {
    /// The workload that the switch would start.
    pub next: Workload,
    pub running: Option<Workload>,
}

#[component]
pub(super) fn Sliders(&SlidersProps { next, running }: &SlidersProps) -> Html {
    let dispatch = use_dispatch();
    let workload = running.unwrap_or(next);
    let on_apply = Callback::from(move |changed: Workload| {
        // Only an unlimited workload replaces another. Any other would be added to it.
        let must_stop_first =
            running.is_some_and(|running| !running.is_unlimited() || !changed.is_unlimited());
        let stop = Action::Now(UserInput::Verbatim(Command::Workload(Workload::off())));
        let start = Action::in_turn(Command::Workload(changed));
        dispatch.dispatch_together(
            must_stop_first.then_some(stop).into_iter().chain([start]).collect(),
        );
    });
    let slider = |index| html! { <Slider {index} {workload} on_apply={on_apply.clone()} /> };
    html! {
        <div class="workload">
            { for (0..SLIDERS.len()).map(slider) }
            <more::More {workload} on_apply={on_apply.clone()} />
        </div>
    }
}
