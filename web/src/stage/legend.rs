//! The legend above the stage: the key in focus and the values of its versions.

use crate::kit::fields::use_select;
use crate::kit::text::text;
use crate::run::shown::PanelProps;
use crate::run::store::use_dispatch;
use crate::run::things::badge;
use dynamo_core::collections::Set;
use dynamo_core::{Key, RequestId};
use dynamo_sim::View;
use dynamo_words as say;
use yew::prelude::*;

use crate::run::index::has_workload;
use crate::run::session::Action;
use crate::run::shared::SharedRun;
use crate::run::shown::written;
use crate::words::inspect;

/// How many versions the legend lists: the newest.
const MOST: usize = 8;
/// Of more than so many, it leaves out those that no node holds any more.
const SHORT: usize = 3;

/// The versions of the key in focus, a choice of keys if there are several, and the node whose view
/// is shown, if there is one.
#[component]
pub fn Legend(props: &PanelProps) -> Html {
    let shown = &props.shown;
    let dispatch = &use_dispatch();
    html! {
        <div class="legend">
            <KeyInFocus run={shown.run.clone()} focus={shown.focus.clone()} />
            { for shown.focus.iter().map(|key| versions(&shown.view, key)) }
            if let Some(variant) = dispatch.session().document.shown_variant() {
                <p class="eyes-said" role="status">{ say::health::shows_other(variant.name()) }</p>
            }
            if let Some(node) = shown.eyes {
                <p class="eyes-said" role="status">
                    { inspect::eyes(&shown.view, shown.focus.as_ref(), node) }{ " " }
                    <button type="button" class="link" onclick={dispatch.callback::<MouseEvent>(Action::Eyes(None))}>{ say::eyes::SEE_ALL }</button>
                </p>
            }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct KeyInFocusProps {
    run: SharedRun,
    focus: Option<Key>,
}

/// The choice of a key, if there are several.
#[component]
fn KeyInFocus(props: &KeyInFocusProps) -> Html {
    let KeyInFocusProps { run, focus } = props;
    let dispatch = use_dispatch();
    let mut keys = run.index().keys.clone();
    keys.extend(focus.clone().filter(|focus| !keys.contains(focus)));
    let choose = Callback::from(move |name: String| {
        dispatch.dispatch(Key::new(name).map_or(Action::AllKeys, Action::Focus));
    });
    let now = focus.as_ref().map(|key| key.as_str().to_string());
    let (node, onchange) = use_select(now.unwrap_or_default(), choose);
    let has_workload = has_workload(run.get().script());
    if keys.len() < 2 && !has_workload {
        return html! {};
    }
    html! {
        <label class="focus">
            <span>{ say::common::KEY }</span>
            <select ref={node} class="input" {onchange}>
                if has_workload { <option value="" selected={focus.is_none()}>{ say::traffic::ALL_KEYS }</option> }
                <>{ for keys.iter().map(|key| html! {
                    <option key={key.as_str().to_string()} value={key.as_str().to_string()}
                        selected={focus.as_ref() == Some(key)}>{ text(key.as_str()) }</option>
                }) }</>
            </select>
        </label>
    }
}

/// The newest versions of a key: the letter of each, and its value.
pub fn versions(view: &View, key: &Key) -> Html {
    let minted = view.minted.get(key).map(|puts| puts.as_slice()).unwrap_or_default();
    let mut told: Vec<(usize, &RequestId)> = minted.iter().enumerate().collect();
    if told.len() > SHORT {
        let held = held(view, key);
        told.retain(|(_, put)| held.contains(put));
    }
    let older = told.len().saturating_sub(MOST);
    html! {
        <ul class="plain" aria-label={say::stage::VERSIONS}>
            if older > 0 { <li class="hint">{ say::stage::older(older) }</li> }
            // A list of its own: Yew goes by keys only where all items have one.
            <>{ for told.into_iter().skip(older).map(|(index, put)| html! {
                <li key={put.to_string()}>{ badge(index, true, *put) }<span class="value">{ short(view, *put) }</span></li>
            }) }</>
        </ul>
    }
}

/// The versions of a key that some node holds, for itself or as a hint.
fn held(view: &View, key: &Key) -> Set<RequestId> {
    let copies = view.nodes.values().flat_map(|node| {
        let hints = node.hints().filter(|(_, of, _)| *of == key);
        hints.map(|(.., versions)| versions).chain(node.replica(key))
    });
    copies.flat_map(|versions| versions.siblings()).map(|(_, sibling)| sibling.request).collect()
}

/// The beginning of a value.
fn short(view: &View, put: RequestId) -> String {
    const MOST: usize = 24;
    let value = crate::kit::text::value(written(view, put).as_deref());
    match value.char_indices().nth(MOST) {
        Some((end, _)) => format!("{}…", &value[..end]),
        None => value,
    }
}
