//! Details of a request: who was asked, who answered, how it ended, and what it cost.

use crate::kit::tag;
use crate::kit::text::{fact, text};
use crate::parts::{chip, key, link, node, time};
use crate::state::store::Dispatch;
use dynamo_core::{Replica, RequestId};
use dynamo_scene::Pick;
use dynamo_session::shown::Shown;
use dynamo_sim::account::{Account, Contact};
use dynamo_sim::trace::Access;
use dynamo_sim::view::RequestView;
use dynamo_words as say;
use yew::prelude::*;

use crate::panels::meter::cost_of;
use crate::panels::operations::outcome;
use crate::words;

/// Whether each replica of the last coordinator has responded, in words.
pub fn responses(shown: &Shown, request: &RequestView) -> Vec<(Replica, &'static str)> {
    let account = Account::of(shown.run.get().trace(), &shown.view, request.started.request);
    let contacts = account.iter().filter_map(Account::latest).flat_map(|it| &it.contacts);
    let word = |contact: &Contact| match contact.response {
        Some(_) => say::operation_card::ANSWERED,
        None if request.ended.is_some() => "no response",
        None => say::operation_card::NO_ANSWER,
    };
    contacts.map(|contact| (contact.replica, word(contact))).collect()
}

pub fn inspect(shown: &Shown, dispatch: &Dispatch, id: RequestId) -> Html {
    let Some(view) = shown.view.requests.get(&id) else {
        return html! {
            <><div class="inspector-head"><h2>{ say::operation_card::title(id) }</h2></div>
            <p class="nothing">{ say::operation_card::NOT_BEGUN }</p></>
        };
    };
    let started = &view.started;
    let (verb, letter) = match &started.access {
        Access::Get { .. } => ("get", "R"),
        Access::Put { value: Some(_), .. } => ("put", "W"),
        Access::Put { value: None, .. } => ("delete", "W"),
    };
    html! {
        <>
            <div class="inspector-head">
                <h2>{ format!("{id} {verb} ") }<span class="value">{ text(started.key.as_str()) }</span></h2>
            </div>
            { outcome(shown, dispatch, view, usize::MAX) }
            <dl class="facts">
                { fact(say::operation_card::CLIENT, link(dispatch, Pick::Client(id.client), id.client)) }
                { fact(say::common::KEY, key(dispatch, &started.key)) }
                if let Access::Put { replaces, .. } = &started.access {
                    { fact(say::operation_card::VALUE, chip(shown, &started.key, id)) }
                    { fact("Based on", if replaces.is_empty() {
                        html! { "nothing (empty context)" }
                    } else {
                        replaces.iter().map(|old| chip(shown, &started.key, *old)).collect()
                    }) }
                }
                if view.attempts > 1 { { fact(say::operation_card::ATTEMPTS, html! { view.attempts }) } }
                { fact(say::operation_card::BEGAN, time(view.at)) }
                { fact(say::operation_card::ASKED, match started.via {
                    Some(via) => node(dispatch, via),
                    None => html! { say::caption::ITS_OWN_LIBRARY },
                }) }
                { fact(say::settings::COORDINATOR, match view.coordinator {
                    Some(id) => node(dispatch, id),
                    None if view.replicas.is_empty() && view.ended.is_some() => html! { "none" },
                    None if view.replicas.is_empty() => html! { say::operation_card::NOBODY_YET },
                    None => link(dispatch, Pick::Client(id.client), id.client),
                }) }
                if let Access::Get { not_found } = started.access {
                    { fact(say::settings::NOT_FOUND, html! { words::not_found(not_found) }) }
                }
                { fact(letter, html! { format!("{}, {}", started.needed, words::strictness(started.strictness)) }) }
            </dl>
            { cost_of(shown, view) }
            <section>
                { tag::heading(say::operation_card::REPLICAS) }
                if view.replicas.is_empty() { { tag::hint(say::operation_card::NOBODY_ASKED) } }
                <ul class="plain">
                    { for responses(shown, view).into_iter().map(|(replica, response)| {
                        let answered = response == say::operation_card::ANSWERED;
                        html! {
                            <li key={replica.node.0}>
                                { node(dispatch, replica.node) }{ " " }<span class="hint">{ words::role(replica.role, shown.names()) }</span>{ " " }
                                <span class={if answered { "state is-up" } else { "state is-open" }}>
                                    { response }
                                </span>
                            </li>
                        }
                    }) }
                </ul>
            </section>
        </>
    }
}
