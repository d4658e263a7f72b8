//! The client and the key of a request. A put changes neither, so they are not rendered again.

use std::rc::Rc;

use dynamo_core::{ClientId, Key};
use dynamo_session::request_form::FormChange;
use dynamo_session::session::{Action, Select};
use dynamo_session::trace::index::clients;
use dynamo_session::trace::shared::SharedRun;
use yew::prelude::*;

use super::Piece;
use crate::kit::fields::{Field, on_type, use_select};
use crate::kit::hooks::{find, use_media};
use crate::state::store::use_dispatch;

/// With more clients than this, they are chosen from a list.
const MOST_SEGMENTS: usize = 4;
/// Matches if Value has room for a row of its own, which leaves room for a button for each client.
const ROOMY: &str = "(width >= 64rem) and (height >= 42rem)";

/// The clients and the keys of a run.
#[derive(PartialEq, Eq)]
pub(crate) struct Known {
    clients: Vec<ClientId>,
    keys: Vec<Key>,
}

impl Known {
    pub(crate) fn of(run: &SharedRun) -> Known {
        Known { clients: clients(&run.get()), keys: run.index().keys.clone() }
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct TargetProps {
    pub(crate) pieces: Vec<Piece>,
    pub known: Rc<Known>,
    pub client: ClientId,
    pub key_text: String,
    /// What is wrong with the key.
    pub error: Option<String>,
}

#[component]
pub(crate) fn Target(TargetProps { pieces, known, client, key_text, error }: &TargetProps) -> Html {
    let dispatch = use_dispatch();
    let choose = {
        let dispatch = dispatch.clone();
        let known = known.clone();
        Callback::from(move |name: String| {
            let chosen = known.clients.iter().find(|it| it.to_string() == name);
            dispatch.dispatch(Select::Client(chosen.copied().unwrap_or(ClientId(1))));
        })
    };
    let (node, onchange) = use_select(client.to_string(), choose);
    let has_segments =
        use_media(ROOMY) && *pieces == Piece::ALL && known.clients.len() <= MOST_SEGMENTS;
    // The text under the cursor must stay while playback moves the focus to other keys.
    let onfocus = dispatch.callback::<FocusEvent>(FormChange::Key(Some(key_text.clone())));
    let on_key = move |text: String| {
        // A reload restores the field too, but the run has its own focused key.
        let is_typed = !text.is_empty() && find("#put-key:focus").is_some();
        let key = Key::new(text.as_str()).ok().filter(|_| is_typed);
        let mut actions = vec![Action::from(FormChange::Key(Some(text)))];
        actions.extend(key.map(|key| Select::Type(key).into()));
        dispatch.dispatch_together(actions);
    };
    let key = Field { id: "put-key", label: "Key", error: error.as_deref(), ..Field::default() };
    html! {
        <>
            if has_segments {
                <div class="segments" role="radiogroup" aria-label="Client">
                    <span aria-hidden="true">{ "Client" }</span>
                    { for known.clients.iter().map(|id| html! {
                        <label>
                            <input type="radio" name="client" value={id.to_string()} checked={*id == *client} onchange={onchange.clone()} />
                            { id.to_string() }
                        </label>
                    }) }
                </div>
            } else if pieces.contains(&Piece::Client) {
                <div class="entry is-client">
                    <label for="put-client">{ "Client" }</label>
                    <select ref={node} id="put-client" class="input" onchange={onchange.clone()}>
                        { for known.clients.iter().map(|id| html! {
                            <option key={id.0} value={id.to_string()} selected={*id == *client}>{ id.to_string() }</option>
                        }) }
                    </select>
                </div>
            }
            if pieces.contains(&Piece::Key) { { key.around(html! { <>
                <input id="put-key" class="input" list="known-keys" autocomplete="off" spellcheck="false"
                    autocapitalize="none" autocorrect="off" aria-describedby="put-key-more" value={key_text.clone()}
                    title={key_text.clone()} {onfocus} oninput={on_type(on_key)} />
                <datalist id="known-keys">
                    { for known.keys.iter().map(|key| html! { <option key={key.as_str()} value={key.as_str().to_string()} /> }) }
                </datalist>
            </> }) } }
        </>
    }
}
