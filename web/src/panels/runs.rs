//! The gallery of ready-made runs.

use dynamo_sim::Saved;
use dynamo_words as say;
use yew::prelude::*;

use crate::adapters::reload::last_run;
use crate::run::famous::{Famous, RUNS};
use crate::run::session::Action;
use crate::run::shown::{PanelProps, Shown};
use crate::run::store::{Dispatch, use_dispatch};

/// The gallery.
#[component]
pub fn Runs(props: &PanelProps) -> Html {
    let dispatch = use_dispatch();
    let last = use_memo((), |()| last_run());
    html! {
        <>
            <ul class="plain cards">
                if let Some(last) = (*last).clone() {
                    <li key="last">
                        <button type="button" class="card famous" onclick={dispatch.callback::<MouseEvent>(last)}>
                            <b>{ say::share::LAST_RUN }</b>
                            <span>{ say::share::LAST_RUN_ABOUT }</span>
                        </button>
                    </li>
                }
                { for RUNS.iter().map(|run| card(&props.shown, &dispatch, *run)) }
            </ul>
            <p class="hint">{ say::share::OPEN_ABOUT }</p>
        </>
    }
}

fn card(shown: &Shown, dispatch: &Dispatch, run: Famous) -> Html {
    let is_shown = shown.tree.trunk().title() == Some(run.title());
    let dispatch = dispatch.clone();
    let onclick = Callback::from(move |_| {
        // Cannot fail: a test parses every run of the gallery.
        if let Ok(saved) = run.script().parse::<Saved>() {
            dispatch.dispatch(Action::Open(Box::new(saved)));
        }
    });
    html! {
        <li key={run.name}>
            <button type="button" class={classes!("card", "famous", is_shown.then_some("is-chosen"))} {onclick}>
                <b>{ run.title() }</b>
                <span>{ run.about() }</span>
            </button>
        </li>
    }
}
