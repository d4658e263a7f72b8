//! The choice of the playback speed.

use dynamo_session::playback::Speed;
use dynamo_session::session::Transport;
use yew::prelude::*;

use crate::kit::fields::use_select;
use crate::state::store::use_dispatch;

/// The props of [`SpeedChoice`].
#[derive(PartialEq, Properties)]
pub(crate) struct SpeedProps {
    /// The selected speed.
    pub speed: Speed,
}

/// The list of speeds, as multiples of real time.
#[component]
pub(crate) fn SpeedChoice(&SpeedProps { speed }: &SpeedProps) -> Html {
    let dispatch = use_dispatch();
    let choose = Callback::from(move |name: String| {
        let speed = Speed::ALL.into_iter().find(|speed| speed.name() == name);
        dispatch.dispatch(Transport::Speed(speed.unwrap_or_default()));
    });
    let (node, onchange) = use_select(speed.name(), choose);
    html! {
        // The list is transparent, so that the control is only as wide as the selected speed.
        <span class="speed-choice">
            <span aria-hidden="true">{ label(speed) }</span>
            <select ref={node} class="speed" aria-label="Speed" title="Speed" {onchange}>
                { for Speed::ALL.map(|it| html! {
                    <option value={it.name()} selected={it == speed}>{ label(it) }</option>
                }) }
            </select>
        </span>
    }
}

fn label(speed: Speed) -> String {
    match speed {
        Speed::Automatic => "Auto".into(),
        Speed::Fixed(simulated, real) if simulated < real => format!("1/{}×", real / simulated),
        Speed::Fixed(simulated, real) => format!("{}×", simulated / real),
    }
}
