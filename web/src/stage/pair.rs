//! Two rings side by side, with their differences marked. A press on the second run swaps the two,
//! so that commands go to it. A run and its variant share their commands, and show their counts of
//! failed and stale requests instead.

use std::rc::Rc;

use dynamo_analysis::pick::Pick;
use dynamo_check::audit::health::ClientOutcome;
use dynamo_session::session::Branching;
use dynamo_session::shown::health::{WHY_LATEST, counts};
use dynamo_session::shown::pair::SecondRun;
use dynamo_session::shown::ring_data::RingData;
use dynamo_session::shown::{Shown, Side, sides};
use dynamo_sim::{Command, english};
use yew::prelude::*;

use crate::kit::hooks::{REDUCED_MOTION, use_media};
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
    let is_variant = beside.is_variant;
    let is_animated = !use_media(REDUCED_MOTION) && is_variant && session.player.is_playing();
    let now = shown.view.moment.time;
    let period = shown.report.as_ref().and_then(|it| it.shown_timeline().period_name.as_deref());
    let side = |(index, side): (usize, Side)| {
        let Side { name, view, is_shown } = side;
        let name = session.document.variant_names().map_or(name, |names| names[index].clone());
        let here = {
            let dispatch = dispatch.clone();
            move || {
                if !is_shown && !is_variant {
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
        let is_fast = is_animated && session.is_fast();
        let sight = RingData {
            is_animated,
            is_fast,
            ..RingData::new(run, view, events, &session.selection)
        };
        let why = |outcome| {
            let action = shown.report.as_ref()?.why_latest(index, outcome)?;
            Some(dispatch.callback::<MouseEvent>(action))
        };
        html! {
            <div key={index} class={classes!("twin-side", is_shown.then_some("is-shown"))}>
                if is_variant {
                    { score(&name, counts(shown.report.as_deref(), run, now), period, &why) }
                } else {
                    <button type="button" class="twin-name" aria-pressed={is_shown.to_string()} title={name.clone()} {onclick}>
                        { name.clone() }
                    </button>
                }
                <div class="twin-ring">
                    <Stage {sight} {differences} {name} cutting={*cutting && is_shown} on_cutting={on_cutting.clone()} {on_pick} {on_command} />
                </div>
            </div>
        }
    };
    let label = if is_variant { "The same run with two settings" } else { "Apply actions to" };
    html! {
        <div class={classes!("twin-rings", is_variant.then_some("is-variant"))} role="group" aria-label={label}>
            { for sides(shown, beside).into_iter().enumerate().map(side) }
        </div>
    }
}

/// The name of a run, and what has gone wrong for its clients in the counted period. `why` explains
/// the latest request with an outcome.
fn score(
    name: &str,
    counts: [u64; 3],
    period: Option<&str>,
    why: &dyn Fn(ClientOutcome) -> Option<Callback<MouseEvent>>,
) -> Html {
    let [ok, stale, failed] = counts;
    let count = |outcome: ClientOutcome, what: &str, class: &'static str| {
        let count = counts[outcome as usize];
        let class = classes!("twin-count", class, (count > 0).then_some("is-bad"));
        let text = html! { <><b>{ count }</b>{ " " }<span>{ what }</span></> };
        match why(outcome) {
            Some(onclick) => {
                html! { <button type="button" {class} title={WHY_LATEST} {onclick}>{ text }</button> }
            }
            None => html! { <p {class}>{ text }</p> },
        }
    };
    // The ring below shows the playhead, which may be long after the period.
    let mut counted = english::counted(ok + stale + failed, "request");
    if let Some(period) = period {
        counted += &format!(" {period}");
    }
    html! {
        <div class="twin-score">
            <h2>{ name }{ " " }<small>{ counted }</small></h2>
            { count(ClientOutcome::Failed, "failed", "is-failed") }
            { count(ClientOutcome::Stale, english::form(stale, "stale read", "stale reads"), "is-stale") }
        </div>
    }
}
