//! The fields and buttons of a request.

use dynamo_session::commands::forms::Verb;
use yew::prelude::*;

use super::Piece;
use super::state::RequestState;
use super::target::Target;
use super::value::ValueField;
use crate::kit::fields::{Field, on_enter, on_type};
use crate::kit::hooks::find;
use crate::kit::lock::for_command;
use crate::kit::tag;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct RequestProps {
    pub(crate) pieces: Vec<Piece>,
    pub state: RequestState,
    /// Whether its first button, Put or else Get, is the main one.
    pub is_main: bool,
}

/// The characters that fit into Value on a row of its own.
const LINE: usize = 26;

/// Whether the value needs a row of its own. The key has no say, because Value is the next field to
/// be clicked.
pub(crate) fn has_long_value(state: &RequestState) -> bool {
    state.value.length > Some(LINE) || state.value.text.contains('\n')
}

/// The fields and the buttons. Nothing here depends on the moment, so it rests while time passes.
#[component]
pub(crate) fn Request(RequestProps { pieces, state, is_main }: &RequestProps) -> Html {
    let RequestState { known, client, key, value, replaced, errors, submit, .. } = state;
    let has = |piece| pieces.contains(&piece);
    let ValueField { text: value, length, is_open, on_open, on_input, .. } = value.clone();
    let warning = replaced.as_ref().map(|siblings| format!("Put replaces {siblings}"));
    let button = |name: &'static str, verb: Verb, is_main: bool| {
        let onclick = submit.reform(move |_: MouseEvent| verb);
        tag::command_button(if is_main { "button is-main" } else { "button" }, name, onclick)
    };
    let put = submit.clone();
    let onkeydown = on_enter(move || put.emit(Verb::Put));
    // The field may show only a line or two, which should be the first.
    let onblur = |_| find("#put-value").iter().for_each(|field| field.set_scroll_top(0));
    let lines = length.map_or(1, |length| length.div_ceil(LINE));
    html! {
        <>
            <div class={classes!("request-fields", has_long_value(state).then_some("is-long"), length.map(|_| "grows"), is_open.then_some("is-open"))}>
                <Target pieces={pieces.clone()} known={known.clone()} client={*client} key_text={key.clone()} error={errors.key.clone()} />
                if has(Piece::Value) { { Field { id: "put-value", label: "Value", error: errors.value.as_deref(), ..Field::default() }.around(html! {
                    <>
                    <textarea id="put-value" class="input" rows={lines.clamp(1, 5).to_string()} enterkeyhint="send" {onkeydown} {onblur} autocomplete="off" spellcheck="false"
                        autocapitalize="none" autocorrect="off" aria-describedby="put-value-more" value={value.clone()}
                        placeholder={warning.clone()} onclick={on_open.reform(|_| ())} oninput={on_type(move |text| on_input.emit(text))} />
                    if let Some(siblings) = replaced.as_ref().filter(|_| !value.is_empty()) {
                        <span class="replaces">{ format!("replaces {siblings}") }</span>
                    }
                    </>
                }) } }
            </div>
            <div class="actions">
                if has(Piece::Put) { { for_command(html! {
                    <button type="submit" class={classes!("button", is_main.then_some("is-main"))} title={warning}>{ "Put" }</button>
                }) } }
                if has(Piece::Get) { { button("Get", Verb::Get, *is_main && !has(Piece::Put)) } }
                if has(Piece::Delete) { { button("Delete", Verb::Delete, false) } }
            </div>
        </>
    }
}
