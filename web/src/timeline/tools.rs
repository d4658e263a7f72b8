//! Below the log: the exact time, single steps, and running on until an event happens.

use dynamo_session::session::{Action, Playback};
use dynamo_session::shown::Shown;
use dynamo_session::trace::order::Way;
use dynamo_sim::transcript::millis;
use dynamo_words as say;
use yew::prelude::*;

use crate::kit::tag;
use crate::state::store::Dispatch;
use crate::timeline::until::RunUntil;

/// The controls, folded so that the log keeps its room.
pub fn time_tools(shown: &Shown, dispatch: &Dispatch) -> Html {
    let session = dispatch.session();
    let button = |name: &'static str, keys: &'static str, action: Action| {
        let onclick = dispatch.callback::<MouseEvent>(action);
        html! { <button type="button" class="button is-small" title={keys} {onclick}>{ name }</button> }
    };
    let search =
        session.player.search().map(|search| (search, session.pictured_run().known_until()));
    let controls = html! {
        <>
            <div class="actions">
                { button(say::time::TO_START, say::keyboard::HOME, Action::Playback(Playback::Rewind)) }
                { button(say::time::EVENT_BACK, "←", Action::Playback(Playback::Step(Way::Back))) }
                { button(say::time::EVENT_ON, "→", Action::Playback(Playback::Step(Way::Forward))) }
                <p class="exact">{ say::time::exactly(millis(session.playhead().time)) }</p>
            </div>
            <RunUntil nodes={shown.nodes()} {search} />
        </>
    };
    html! { <div class="stepping">{ tag::fold(say::toolbox::STEPPING, controls) }</div> }
}
