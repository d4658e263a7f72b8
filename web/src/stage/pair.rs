//! The rings of two branches side by side, with their differences marked. A press on the second
//! swaps the two, so that commands go to it.

use std::rc::Rc;

use dynamo_analysis::pick::Pick;
use dynamo_session::session::Branching;
use dynamo_session::shown::pair::SecondRun;
use dynamo_session::shown::ring_data::RingData;
use dynamo_session::shown::{Shown, Side, sides};
use dynamo_sim::Command;
use yew::prelude::*;

use crate::stage::Stage;
use crate::state::store::use_dispatch;

/// The props of [`Rings`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct RingsProps {
    /// The shown run at the current moment.
    pub shown: Shown,
    /// The second run.
    pub beside: Rc<SecondRun>,
    /// Whether a press marks nodes and clients to cut off.
    pub cutting: bool,
    /// Called when marking begins or ends.
    pub on_cutting: Callback<bool>,
    /// Called with a new selection.
    pub on_pick: Callback<Pick>,
    /// Called with a command.
    pub on_command: Callback<Command>,
}

/// Both rings.
#[component]
pub(crate) fn Rings(props: &RingsProps) -> Html {
    let RingsProps { shown, beside, cutting, on_cutting, on_pick, on_command } = props;
    let dispatch = use_dispatch();
    let session = dispatch.session();
    let side = |(index, side): (usize, Side)| {
        let Side { name, view, is_shown } = side;
        let here = {
            let dispatch = dispatch.clone();
            move || {
                if !is_shown {
                    dispatch.dispatch(Branching::Swap);
                }
            }
        };
        let on_pick = {
            let (here, on_pick) = (here.clone(), on_pick.clone());
            Callback::from(move |pick: Pick| {
                here();
                // Event ids are valid in one run only.
                if is_shown || !matches!(pick, Pick::Message(_)) {
                    on_pick.emit(pick);
                }
            })
        };
        let on_command = {
            let (here, on_command) = (here.clone(), on_command.clone());
            Callback::from(move |command| {
                here();
                on_command.emit(command);
            })
        };
        let onclick = Callback::from(move |_: MouseEvent| here());
        let differences = beside.differences.clone();
        let (run, events) = if is_shown { (&shown.run, shown.events) } else { beside.run() };
        let sight = RingData::new(run, view, events, &session.selection);
        html! {
            <div key={index} class={classes!("twin-side", is_shown.then_some("is-shown"))}>
                <button type="button" class="twin-name" aria-pressed={is_shown.to_string()} title={name.clone()} {onclick}>
                    { name.clone() }
                </button>
                <div class="twin-ring">
                    <Stage {sight} {differences} {name} cutting={*cutting && is_shown} on_cutting={on_cutting.clone()} {on_pick} {on_command} />
                </div>
            </div>
        }
    };
    html! {
        <div class="twin-rings" role="group" aria-label="Apply actions to">
            { for sides(shown, beside).into_iter().enumerate().map(side) }
        </div>
    }
}
