//! The fields and buttons of a request.

use dynamo_core::{ClientId, Key};
use dynamo_words as say;

use super::{FormState, change};
use crate::kit::fields::{Field, on_type, use_select};
use crate::kit::hooks::{find, use_media};
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::kit::text::text;
use crate::run::commands::forms::{OperationErrors, Verb};
use crate::run::session::Action;
use crate::run::storage::store::use_dispatch;
use crate::run::trace::index::clients;
use crate::run::trace::shared::SharedRun;

/// A field or a button of the form.
#[derive(Clone, Copy, PartialEq)]
pub enum Piece {
    Client,
    Key,
    Value,
    Put,
    Get,
    Delete,
}

impl Piece {
    pub const ALL: &[Piece] =
        &[Piece::Client, Piece::Key, Piece::Value, Piece::Put, Piece::Get, Piece::Delete];
}

#[derive(Clone, PartialEq, Properties)]
pub struct RequestProps {
    pub pieces: &'static [Piece],
    pub run: SharedRun,
    pub client: UseStateHandle<ClientId>,
    pub form: FormState,
    pub value: String,
    pub on_value: Callback<String>,
    pub errors: UseStateHandle<OperationErrors>,
    pub ask: Callback<Verb>,
}

/// The characters that fit into Key beside Value, and into a line of their own.
const SHORT_KEY: usize = 8;
const LINE: usize = 26;

/// Key, value and the buttons. Nothing here depends on the moment, so it rests while time passes.
#[component]
pub fn Request(props: &RequestProps) -> Html {
    let RequestProps { pieces, run, client, form, value, on_value, errors, ask } = props;
    let has = |piece| pieces.contains(&piece);
    let on_value = on_value.clone();
    let (dispatch, set_key) = (use_dispatch(), change(form, |form, text| form.key = text));
    let on_key = move |text: String| {
        // A reload restores the field too, but the run has its own focused key.
        let is_typed = !text.is_empty() && find("#put-key:focus").is_some();
        let key = Key::new(text.as_str()).ok().filter(|_| is_typed);
        set_key(text);
        key.into_iter().for_each(|it| dispatch.dispatch(Action::Type(it)));
    };
    let keys = run.index().keys.iter().map(|key| key.as_str().to_string());
    let button = |name: &'static str, verb: Verb| {
        let onclick = ask.reform(move |_: MouseEvent| verb);
        tag::button("button", name, onclick)
    };
    let put = ask.clone();
    let onkeydown = move |key: KeyboardEvent| {
        if key.key() == "Enter" && !key.shift_key() && !key.is_composing() {
            key.prevent_default();
            put.emit(Verb::Put);
        }
    };
    // The field may show only a line or two, which should be the first.
    let onblur = |_| find("#put-value").iter().for_each(|field| field.set_scroll_top(0));
    let (key_length, lines) = (form.key.chars().count(), value.chars().count().div_ceil(LINE));
    let is_long = key_length > SHORT_KEY || lines > 1 || value.contains('\n');
    // Only an `input` can suggest keys, and it cannot wrap.
    let is_cut = key_length > LINE && Key::new(form.key.as_str()).is_ok();
    let whole_key = if is_cut { text(&form.key) } else { String::new() };
    html! {
        <>
            <div class={classes!("request-fields", is_long.then_some("is-long"), (key_length > SHORT_KEY).then_some("has-long-key"))}>
                if has(Piece::Client) { <Client run={run.clone()} client={client.clone()} is_list={*pieces != Piece::ALL} /> }
                if has(Piece::Key) { { Field { id: "put-key", label: say::common::KEY, error: errors.key.as_deref(), hint: &whole_key, ..Field::default() }.around(html! { <>
                    <input id="put-key" class="input" list="known-keys" autocomplete="off" spellcheck="false"
                        autocapitalize="none" aria-describedby="put-key-more" value={form.key.clone()}
                        oninput={on_type(on_key)} />
                    <datalist id="known-keys">
                        { for keys.map(|key| html! { <option key={key.clone()} value={key} /> }) }
                    </datalist>
                </> }) } }
                if has(Piece::Value) { { Field { id: "put-value", label: say::play::VALUE, error: errors.value.as_deref(), ..Field::default() }.around(html! {
                    <textarea id="put-value" class="input" rows={lines.clamp(1, 5).to_string()} enterkeyhint="send" {onkeydown} {onblur} autocomplete="off" spellcheck="false"
                        autocapitalize="none" aria-describedby="put-value-more" value={value.clone()}
                        oninput={on_type(move |text| on_value.emit(text))} />
                }) } }
            </div>
            <div class="actions">
                if has(Piece::Put) { <button type="submit" class="button is-main">{ say::play::PUT }</button> }
                if has(Piece::Get) { { button(say::play::GET, Verb::Get) } }
                if has(Piece::Delete) { { button(say::play::DELETE, Verb::Delete) } }
            </div>
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ClientProps {
    run: SharedRun,
    client: UseStateHandle<ClientId>,
    /// Whether it is a list even on a wide screen.
    is_list: bool,
}

/// With more clients than this, they are chosen from a list.
const MOST_SEGMENTS: usize = 4;
/// Matches if the clients have room for a row of their own.
const ROOMY: &str = "(width >= 64rem) and (height >= 42rem)";

/// Who writes and reads.
#[component]
fn Client(props: &ClientProps) -> Html {
    let ClientProps { run, client, is_list } = props;
    let all = clients(&run.get());
    let choose = {
        let (client, all) = (client.clone(), all.clone());
        Callback::from(move |name: String| {
            let chosen = all.iter().find(|it| it.to_string() == name);
            client.set(chosen.copied().unwrap_or(ClientId(1)));
        })
    };
    let (node, onchange) = use_select(client.to_string(), choose);
    if use_media(ROOMY) && !is_list && all.len() <= MOST_SEGMENTS {
        return html! {
            <div class="segments" role="radiogroup" aria-label={say::play::CLIENT}>
                <span aria-hidden="true">{ say::play::CLIENT }</span>
                { for all.into_iter().map(|id| html! {
                    <label>
                        <input type="radio" name="client" value={id.to_string()} checked={id == **client} onchange={onchange.clone()} />
                        { id.to_string() }
                    </label>
                }) }
            </div>
        };
    }
    html! {
        <div class="entry is-client">
            <label for="put-client">{ say::play::CLIENT }</label>
            <select ref={node} id="put-client" class="input" {onchange}>
                { for all.into_iter().map(|id| html! {
                    <option key={id.0} value={id.to_string()} selected={id == **client}>{ id.to_string() }</option>
                }) }
            </select>
        </div>
    }
}
