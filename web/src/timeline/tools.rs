//! Below the log: the exact time, single steps, and running on until an event happens.

use dynamo_session::session::{Action, Transport};
use dynamo_session::shown::Shown;
use dynamo_session::trace::order::Way;
use dynamo_sim::time::millis;
use yew::prelude::*;

use crate::kit::tag;
use crate::state::store::Dispatch;
use crate::timeline::until::RunUntil;

/// The controls, folded so that the log keeps its room.
pub(crate) fn time_tools(shown: &Shown, dispatch: &Dispatch) -> Html {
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
                { button("Go to start", "Home", Action::Transport(Transport::Rewind)) }
                { button("Previous event", "←", Action::Transport(Transport::Step(Way::Back))) }
                { button("Next event", "→", Action::Transport(Transport::Step(Way::Forward))) }
                <p class="exact">{ format!("{} ms after the start", millis(session.playhead().time)) }</p>
            </div>
            <RunUntil nodes={shown.nodes()} {search} />
        </>
    };
    html! { <div class="stepping">{ tag::fold("Step and run until", controls) }</div> }
}
