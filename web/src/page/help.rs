//! The help: what there is to read, the legend and the keys.

use dynamo_scene::badges::{BADGES, Badge, badge_of};
use dynamo_scene::stage::{SYMBOL, symbol};
use dynamo_session::session::Select;
use dynamo_session::tool::Tool;
use yew::prelude::*;

use crate::kit::dialog::Dialog;
use crate::kit::fields::switch;
use crate::kit::shapes::element;
use crate::kit::tag;
use crate::platform::{manual, shortcuts};
use crate::state::store::use_dispatch;
use crate::words;

/// The symbols of a put or a get, with the most common faults, by their classes. The others are
/// folded.
const COMMON: [&str; 9] =
    ["node", "walk", "chip", "client", "message", "gather", "cross", "hint-chip", "tear"];

/// The props of [`Help`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct HelpProps {
    /// Called when the dialog closes.
    pub on_close: Callback<()>,
}

/// The URL of the licence notices. A page that is one file contains them.
fn licenses() -> String {
    let tag = gloo_utils::document().query_selector("meta[name='licenses.txt']").ok().flatten();
    match tag.and_then(|it| it.get_attribute("content")) {
        Some(text) => {
            let text = String::from(js_sys::encode_uri_component(&text));
            format!("data:text/plain;charset=utf-8,{text}")
        }
        None => "licenses.txt".into(),
    }
}

fn legend(badges: Vec<&Badge>) -> Html {
    html! {
        <ul class="plain badges">
            { for badges.into_iter().map(|badge| html! {
                <li>
                    <svg class="stage symbol" viewBox={format!("0 0 {} {}", SYMBOL.0, SYMBOL.1)} aria-hidden="true">
                        { for symbol(badge).iter().map(element) }
                    </svg>
                    <span>{ badge.what }{ " " }<small>{ badge.origin.words() }</small></span>
                </li>
            }) }
        </ul>
    }
}

/// The dialog with the help.
#[component]
pub(crate) fn Help(props: &HelpProps) -> Html {
    let render = use_force_update();
    let on_switch = Callback::from(move |on| {
        shortcuts::set(on);
        render.force_update();
    });
    let dispatch = use_dispatch();
    let on_close = props.on_close.clone();
    let open_glossary = Callback::from(move |_: MouseEvent| {
        on_close.emit(());
        dispatch.dispatch(Select::Tool(Some(Tool::Glossary)));
    });
    let common: Vec<&Badge> = COMMON.into_iter().filter_map(badge_of).collect();
    let others = BADGES.iter().filter(|badge| !common.contains(badge)).collect();
    html! {
        <Dialog id="help" title="Help" on_close={props.on_close.clone()}>
            <div class="actions help-reading">
                { manual::article("button") }
                if let Some(href) = manual::address("index.html") {
                    <a class="button" {href} target="_blank">{ "Manual" }</a>
                }
                { tag::button("button", Tool::Glossary.name(), open_glossary) }
            </div>
            <div class="help">
                <section>
                    { tag::heading("Legend") }
                    { legend(common) }
                    { tag::fold("More symbols", legend(others)) }
                </section>
                <section>
                    { tag::heading("Keyboard shortcuts") }
                    { switch("Single-key shortcuts, such as K and P", shortcuts::are_on(), on_switch) }
                    <dl class="keys">
                        { for words::KEYS.iter().map(|(key, what)| html! {
                            <><dt><kbd>{ *key }</kbd></dt><dd>{ *what }</dd></>
                        }) }
                    </dl>
                </section>
            </div>
            <p class="hint"><a href={licenses()} download="licenses.txt">{ "Licences" }</a></p>
        </Dialog>
    }
}
