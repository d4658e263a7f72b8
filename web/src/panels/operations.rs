//! The operations of a client and how they ended: ok, failed or unknown. Word and colour tell these
//! apart.

use dynamo_core::ClientId;
use dynamo_scene::Pick;
use dynamo_scene::words::{Tone, ended_after_named, tone};
use dynamo_session::session::Playback;
use dynamo_session::shown::Shown;
use dynamo_session::sort::InOrder;
use dynamo_sim::explain::Question;
use dynamo_sim::trace::{Access, Ended};
use dynamo_sim::view::RequestView;
use dynamo_words as say;
use itertools::Itertools;
use yew::prelude::*;

use crate::kit::tag;
use crate::kit::text::{text, woven};
use crate::parts::{chip, request, time, version, why};
use crate::state::store::Dispatch;
use crate::words;

/// How many operations are listed.
const MOST: usize = 6;

/// How many versions of an answer are listed.
const MOST_VERSIONS: usize = 8;

/// A client's last operations, the newest first.
pub fn operations(shown: &Shown, dispatch: &Dispatch, client: ClientId) -> Html {
    let own = shown.view.requests.values().map(|view| &**view);
    let own = own.filter(|view| view.started.request.client == client);
    let all = own.in_order(|view| view.event).collect_vec();
    let older = all.len().saturating_sub(MOST);
    html! {
        <>
        <section class="operations" aria-label={say::operations::operations_of(client)}>
            { tag::heading(say::operations::what_did(client)) }
            if all.is_empty() {
                { tag::hint(say::operations::EMPTY) }
            }
            <ul class="plain">
                { for all.into_iter().rev().take(MOST).map(|view| html! {
                    <li key={view.started.request.to_string()}>{ operation(shown, dispatch, view) }</li>
                }) }
            </ul>
            if older > 0 {
                { tag::hint(say::operations::older(older)) }
            }
        </section>
        </>
    }
}

/// One operation and its outcome.
pub fn operation(shown: &Shown, dispatch: &Dispatch, view: &RequestView) -> Html {
    let started = &view.started;
    let key = html! { <b>{ text(started.key.as_str()) }</b> };
    let what = match &started.access {
        Access::Get { .. } => woven([key], |[key]| say::operations::get(key)),
        Access::Put { value: Some(_), .. } => {
            html! { <>{ "put " }{ key }{ " " }{ chip(shown, &started.key, started.request) }</> }
        }
        Access::Put { value: None, .. } => {
            let version = version(shown, &started.key, started.request);
            woven([key, version], |[key, version]| say::operations::delete(key, version))
        }
    };
    html! {
        <article class="operation">
            <p class="operation-what">{ request(dispatch, started.request) }{ " " }{ what }</p>
            { outcome(shown, dispatch, view, MOST_VERSIONS) }
        </article>
    }
}

/// The outcome of an operation, with at most `most` of the versions that it found.
pub fn outcome(shown: &Shown, dispatch: &Dispatch, view: &RequestView, most: usize) -> Html {
    let Some((at, ended, event)) = &view.ended else {
        return html! { <p class="ending is-open">{ woven(
            [html! { <b>{ say::operations::WAITING }</b> }],
            |[waiting]| say::operations::waiting_for_answer(waiting),
        ) }</p> };
    };
    let (look, word) = match tone(ended) {
        Tone::Good => ("is-ok", say::tally::OK),
        Tone::Bad => ("is-failed", say::tally::FAILED),
        Tone::Unknown => ("is-unknown", say::tally::UNKNOWN),
    };
    let key = &view.started.key;
    let found = match ended {
        Ended::Found { siblings } if !siblings.is_empty() => html! {
            <ul class="versions">
                { for siblings.iter().in_order(|it| shown.version(key, it.request)).take(most).map(|sibling| html! {
                    <li>{ chip(shown, key, sibling.request) }</li>
                }) }
                if siblings.len() > most {
                    <li class="hint">{ words::more(siblings.len() - most, view.started.request) }</li>
                }
            </ul>
        },
        _ => html! {},
    };
    let show = {
        let (dispatch, event) = (dispatch.clone(), *event);
        let pick = Pick::Request(view.started.request);
        Callback::from(move |_| dispatch.dispatch(Playback::Show(event, Some(pick.clone()))))
    };
    html! {
        <>
            <p class={classes!("ending", look)}>
                <b>{ word }</b>{ " " }{ ended_after_named(ended, None, shown.names()) }{ " " }
                <button type="button" class="link" onclick={show} title={say::operations::GO_THERE}>{ time(*at) }</button>
                { " " }{ why(dispatch, Question::Event(*event), view.started.request) }
            </p>
            { found }
        </>
    }
}
