//! The switch between the modes of the stage.

use dynamo_session::selection::Mode;
use dynamo_session::session::Select;
use yew::prelude::*;

use crate::state::store::use_dispatch;

/// The props of [`Modes`].
#[derive(PartialEq, Properties)]
pub struct ModesProps {
    /// The current mode.
    pub mode: Mode,
}

/// One key, All keys and Gossip.
#[component]
pub fn Modes(ModesProps { mode }: &ModesProps) -> Html {
    let dispatch = use_dispatch();
    let segment = |it: Mode| {
        html! {
            <label>
                <input type="radio" name="mode" value={it.name()} checked={it == *mode} onchange={dispatch.callback::<Event>(Select::Mode(it))} />
                { it.label() }
            </label>
        }
    };
    html! { <div class="segments modes" role="radiogroup" aria-label="Stage">{ for Mode::ALL.map(segment) }</div> }
}
