//! The time tool: the exact time, single steps, and running on until an event happens.

use dynamo_session::session::{Action, Playback};
use dynamo_session::shown::Shown;
use dynamo_session::trace::order::Way;
use dynamo_sim::transcript::millis;
use dynamo_words as say;
use yew::prelude::*;

use crate::kit::tag;
use crate::state::store::Dispatch;
use crate::timeline::until::RunUntil;

/// The time tool.
pub fn time_tools(shown: &Shown, dispatch: &Dispatch) -> Html {
    let session = dispatch.session();
    let button = |name: &'static str, keys: &'static str, action: Action| {
        let onclick = dispatch.callback::<MouseEvent>(action);
        html! { <button type="button" class="button" title={keys} {onclick}>{ name }</button> }
    };
    let search = session.player.search().map(|search| (search, session.document.run.known_until()));
    html! {
        <>
            <section>
                { tag::heading(say::time::NOW) }
                <p class="exact">{ say::time::exactly(millis(session.playhead().time)) }</p>
                <p class="hint">
                    if session.player.is_playing() { { say::time::time_runs_at(session.player.rate().name()) } } else { { say::time::TIME_STANDS_STILL } }
                </p>
            </section>
            <section>
                { tag::heading(say::time::STEPS) }
                <div class="actions">
                    { button(say::time::EVENT_BACK, "←", Action::Playback(Playback::Step(Way::Back))) }
                    { button(say::time::EVENT_ON, "→", Action::Playback(Playback::Step(Way::Forward))) }
                    { button("Step back", "PageUp", Action::Playback(Playback::Advance(Way::Back))) }
                    { button("Step forward", "PageDown", Action::Playback(Playback::Advance(Way::Forward))) }
                    { button(say::time::TO_START, say::keyboard::HOME, Action::Playback(Playback::Rewind)) }
                </div>
            </section>
            <section>
                { tag::heading(say::run_until::RUN_UNTIL) }
                <RunUntil nodes={shown.nodes()} {search} />
            </section>
        </>
    }
}
