//! The help: the legend, the keys and the manual.

use dynamo_scene::badges::{BADGES, Badge};
use dynamo_scene::stage::{SYMBOL, symbol};
use dynamo_words as say;
use yew::prelude::*;

use crate::kit::dialog::Dialog;
use crate::kit::fields::switch;
use crate::kit::shapes::element;
use crate::kit::tag;
use crate::platform::{manual, shortcuts};
use crate::words;

/// The symbols of a put or a get, with the most common faults. The others are folded.
const COMMON: [&str; 9] = {
    use say::badge::{ANSWERS, CLIENT, CUT, DOWN, HINT, KEY, MESSAGE, NODES, VERSION};
    [NODES, KEY, VERSION, CLIENT, MESSAGE, ANSWERS, DOWN, HINT, CUT]
};

/// The props of [`Help`].
#[derive(Clone, PartialEq, Properties)]
pub struct HelpProps {
    /// Called when the dialog closes.
    pub on_close: Callback<()>,
}

/// The URL of the licence notices. A page that is one file contains them.
fn licenses() -> String {
    let tag = gloo_utils::document().query_selector("meta[name=licenses]").ok().flatten();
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
pub fn Help(props: &HelpProps) -> Html {
    let render = use_force_update();
    let on_switch = Callback::from(move |on| {
        shortcuts::set(on);
        render.force_update();
    });
    html! {
        <Dialog id="help" title={say::header::HELP} on_close={props.on_close.clone()}>
            { manual::link("index.html", "Manual: tutorial, teacher’s guide and reference") }
            <div class="help">
                <section>
                    { tag::heading(say::badge::TITLE) }
                    { legend(COMMON.iter().filter_map(|what| BADGES.iter().find(|it| it.what == *what)).collect()) }
                    { tag::fold("More symbols", legend(BADGES.iter().filter(|it| !COMMON.contains(&it.what)).collect())) }
                </section>
                <section>
                    { tag::heading(say::header::KEYS) }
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
