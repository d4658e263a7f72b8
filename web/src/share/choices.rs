//! The checkboxes of Share's builder: the controls of a widget, and the view beside its ring.

use dynamo_session::selection::topic::Topic;
use yew::prelude::*;

use crate::adapters::embed_code::{Embedding, Options};
use crate::platform::controls::Control;

/// The controls that a mode has, with those of its first experiment in front.
fn controls_of(topic: Topic) -> &'static [Control] {
    use Control::*;
    match topic {
        Topic::OneKey => &[
            Put, Get, Crash, Delete, Key, Client, Partition, Conflict, N, R, W, Sloppy, AddNode,
            Traffic,
        ],
        Topic::AllKeys => {
            &[Tokens, AddKeys, AddNode, Weight, N, Put, Get, Crash, Partition, Traffic]
        }
        Topic::Traffic => &[Traffic, Crash, Partition, N, R, W, Sloppy, AddNode],
        Topic::Merkle => &[Merkle, Put, Get, Crash, Partition],
        Topic::Gossip => &[AddNode, Put, Get, Crash, Partition, Traffic],
    }
}

/// The checkboxes, if there is anything to choose.
pub(crate) fn choices(
    embedding: &Embedding,
    options: &Options,
    on_change: &Callback<Options>,
) -> Html {
    let chosen = options.chosen();
    let control = |&control: &Control| {
        let is_chosen = chosen.has(control);
        let next = Options { chosen: Some(chosen.with(control, !is_chosen)), ..options.clone() };
        checkbox(control.label().into(), is_chosen, next, on_change)
    };
    let view = embedding.view(options).map(|(view, is_shown)| {
        let next = Options { shows_view: Some(!is_shown), ..options.clone() };
        checkbox(format!("Show {}", view.label()), is_shown, next, on_change)
    });
    let has_list = options.controls == Options::CHOSEN;
    html! {
        if has_list || view.is_some() {
            <div class="embed-choices">
                if has_list {
                    <div role="group" aria-label="Chosen controls">{ for controls_of(options.topic()).iter().map(control) }</div>
                }
                { view }
            </div>
        }
    }
}

/// A checkbox whose click leads to the `next` options.
fn checkbox(label: String, checked: bool, next: Options, on_change: &Callback<Options>) -> Html {
    let onchange = on_change.reform(move |_: Event| next.clone());
    html! { <label class="check"><input type="checkbox" {checked} {onchange} />{ label }</label> }
}
