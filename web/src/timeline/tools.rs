//! The time tool: the exact time, single steps, and running on until an event happens.

use dynamo_sim::Moment;
use dynamo_sim::transcript::millis;
use dynamo_words as say;
use yew::prelude::*;

use crate::run::session::{Action, Way};
use crate::run::shown::Shown;
use crate::run::store::use_dispatch;
use crate::timeline::until::RunUntil;

/// The props of [`TimeTools`].
#[derive(Clone, PartialEq, Properties)]
pub struct TimeToolsProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The current moment, whether playback runs, and whether a search runs.
    pub now: (Moment, bool, bool),
}

/// The time tool.
#[component]
pub fn TimeTools(props: &TimeToolsProps) -> Html {
    let shown = &props.shown;
    let dispatch = use_dispatch();
    let session = dispatch.session();
    let button = |name: &'static str, keys: &'static str, action: Action| {
        let onclick = dispatch.callback::<MouseEvent>(action);
        html! { <button type="button" class="button" title={keys} {onclick}>{ name }</button> }
    };
    let search = session.playback.search.map(|search| (search, session.document.run.known_until()));
    html! {
        <>
            <section>
                <h3>{ say::time::NOW }</h3>
                <p class="exact">{ say::time::exactly(millis(session.playback.playhead.time)) }</p>
                <p class="hint">
                    if session.playback.playing { { say::time::time_runs_at(session.playback.rate.name()) } } else { { say::time::TIME_STANDS_STILL } }
                </p>
            </section>
            <section>
                <h3>{ say::time::STEPS }</h3>
                <div class="actions">
                    { button(say::time::EVENT_BACK, "←", Action::Step(Way::Back)) }
                    { button(say::time::EVENT_ON, "→", Action::Step(Way::Forward)) }
                    { button(say::time::MARK_BACK, say::keyboard::SHIFT_LEFT, Action::Jump(Way::Back)) }
                    { button(say::time::MARK_ON, say::keyboard::SHIFT_RIGHT, Action::Jump(Way::Forward)) }
                    { button(say::time::TO_START, say::keyboard::HOME, Action::Rewind) }
                </div>
            </section>
            <section>
                <h3>{ say::run_until::RUN_UNTIL }</h3>
                <RunUntil nodes={shown.nodes()} {search} />
            </section>
        </>
    }
}
