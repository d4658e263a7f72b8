//! Details of a client: the contexts it holds, and its operations.

use crate::kit::tag;
use crate::kit::text::woven;
use crate::parts::{chip, key, node, time};
use crate::state::store::Dispatch;
use dynamo_core::ClientId;
use dynamo_session::shown::Shown;
use dynamo_words as say;
use yew::prelude::*;

use crate::panels::operations::operations;

pub fn inspect(shown: &Shown, dispatch: &Dispatch, id: ClientId) -> Html {
    let client = shown.view.clients.get(&id);
    let held = client.map(|client| &client.held);
    let zone = shown.run.get().script().setup.client_zones.get(&id).cloned();
    html! {
        <>
            <div class="inspector-head"><h2>{ say::client_card::title(id) }</h2></div>
            if let Some(zone) = zone { { tag::hint(say::client_card::zone(zone)) } }
            <section>
                { tag::heading(say::client_card::CONTEXTS) }
                if held.is_none_or(|held| held.is_empty()) {
                    { tag::hint(say::client_card::NO_CONTEXTS) }
                }
                { for held.into_iter().flatten().map(|(of, seen)| html! {
                    <div key={of.as_str().to_string()} class="slot">
                        { key(dispatch, of) }
                        <span>
                            if seen.is_empty() { { say::client_card::SAW_NOTHING } }
                            else { { woven(
                                [seen.iter().map(|request| chip(shown, of, *request)).collect()],
                                |[versions]| say::client_card::saw(versions),
                            ) } }
                        </span>
                    </div>
                }) }
            </section>
            if let Some((from, epoch, since)) = client.and_then(|client| client.ring) {
                <section>
                    { tag::heading(say::client_card::LIBRARY) }
                    <p>{ woven([node(dispatch, from), time(since)], |[node, time]| {
                        say::client_card::goes_by_ring(node, epoch, time)
                    }) }</p>
                </section>
            }
            { operations(shown, dispatch, id) }
        </>
    }
}
