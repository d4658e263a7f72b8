//! Nodes, keys, requests, versions and times as they look in every panel. A press selects them.

mod abridged;
pub(crate) mod choices;
pub(crate) mod enlarge;
pub(crate) mod quorum_mode;
pub(crate) mod reading;
mod term;
mod value;
pub(crate) mod withheld;

use std::fmt::Display;

use dynamo_analysis::causality::Question;
use dynamo_analysis::pick::Pick;
use dynamo_analysis::replicas::{Notation, merged};
use dynamo_core::{Key, NodeId, RequestId, Versions};
use dynamo_explain::excerpt;
use dynamo_explain::phrases::clocks::version_clock;
use dynamo_explain::phrases::text::instant;
use dynamo_scene::palette::hue;
use dynamo_session::session::{Action, Explain, Select};
use dynamo_session::shown::Shown;
use dynamo_session::shown::phrase::{Part, Phrase};
use dynamo_session::words::text;
use dynamo_sim::{Command, Time};
use itertools::Itertools;
use yew::prelude::*;

use crate::kit::lock::for_command;
use crate::kit::tag;
use crate::state::store::Dispatch;
pub(crate) use abridged::Abridged;
pub(crate) use term::Term;
use value::stored_value;
pub(crate) use value::{Chip, FullValue};

/// A time in milliseconds.
pub(crate) fn time(time: Time) -> Html {
    html! { <span class="time">{ instant(time) }</span> }
}

/// A version as a chip with its name and value.
pub(crate) fn chip(shown: &Shown, key: &Key, put: RequestId) -> Html {
    match look(shown, key, put) {
        Some(look) => look.with_put(&shown.view, put, &excerpt::values(&shown.view, key)),
        None => {
            html! { <span class="version is-unborn" title={not_stored(put)}>{ stored_value(shown.value(put).as_deref(), &[]) }</span> }
        }
    }
}

/// A version with its value as it was typed, in about `most` characters. A longer one keeps its
/// start and what tells it from its siblings.
pub(crate) fn typed(
    shown: &Shown,
    key: &Key,
    put: RequestId,
    siblings: &[&str],
    most: usize,
) -> Html {
    match (look(shown, key, put), shown.value(put)) {
        (Some(look), Some(value)) if !value.is_empty() => look.with_typed(&value, siblings, most),
        _ => chip(shown, key, put),
    }
}

/// A version as a chip with its name alone.
pub(crate) fn version(shown: &Shown, key: &Key, put: RequestId) -> Html {
    match look(shown, key, put) {
        Some(look) => look.with(html! {}),
        None => {
            html! { <span class="version is-unborn" title={not_stored(put)}>{ "–" }</span> }
        }
    }
}

/// Only the versions of the key in focus have colours.
fn look(shown: &Shown, key: &Key, put: RequestId) -> Option<Chip> {
    let index = shown.version(key, put)?;
    Some(Chip {
        name: shown.names().version(put, index),
        hue: (shown.focus.as_ref() == Some(key)).then(|| hue(index)),
        is_hollow: merged(&shown.view, key).dot_of(put).is_none(),
    })
}

/// Words with the chips of their versions. It has no controls, so it can label a button.
pub(crate) fn phrase(phrase: &Phrase) -> Html {
    let part = |part: &Part| match part {
        Part::Words(words) => Html::from(words),
        Part::Version { name, hue, value } => {
            let chip = Chip { name: name.clone(), hue: *hue, is_hollow: false };
            match value {
                Some(value) => chip.with_value(Some(value), &[]),
                None => chip.with(Html::default()),
            }
        }
    };
    phrase.parts.iter().map(part).collect()
}

/// Chips in the dashed holder of a hint.
pub(crate) fn hint(label: Html, chips: Html) -> Html {
    html! { <div class="hint-holder"><span class="hint-for">{ label }</span>{ chips }</div> }
}

/// The siblings of a key, each with its value. A long clock is left to the Replicas view.
pub(crate) fn versions(shown: &Shown, key: &Key, set: &Versions) -> Html {
    const LONGEST_CLOCK: usize = 18;
    let siblings =
        set.siblings().sorted_by_cached_key(|(_, sibling)| shown.version(key, sibling.request));
    let notation = Notation::of(shown.run.get().trace(), &shown.view, key);
    let clock =
        |dot| Some(version_clock(&notation, set, dot)).filter(|text| text.len() <= LONGEST_CLOCK);
    html! {
        <ul class="versions">
            { for siblings.map(|(dot, sibling)| html! {
                <li>{ chip(shown, key, sibling.request) }{ " " }<code class="dot">{ clock(dot) }</code></li>
            }) }
        </ul>
    }
}

/// The number of an event in the open explanation, if it has one.
pub(crate) fn step_number(number: Option<usize>) -> Html {
    match number {
        Some(number) => html! { <span class="step-number">{ number }</span> },
        None => html! {},
    }
}

/// A button that asks why. `about` tells screen readers what the question is about.
pub(crate) fn why(dispatch: &Dispatch, question: Question, about: impl Display) -> Html {
    let dispatch = dispatch.clone();
    let onclick =
        Callback::from(move |_: MouseEvent| dispatch.dispatch(Explain::Why(question.clone())));
    html! {
        <button type="button" class="link why" aria-label={format!("Why? {about}")} {onclick}>{ "Why?" }</button>
    }
}

/// A button that selects something.
pub(crate) fn link(dispatch: &Dispatch, pick: Pick, name: impl Display) -> Html {
    let dispatch = dispatch.clone();
    let onclick = Callback::from(move |_| dispatch.dispatch(Select::Pick(Some(pick.clone()))));
    tag::button("link", name.to_string(), onclick)
}

/// A button that selects a node, and keeps the panel that it is in.
pub(crate) fn marked_node(dispatch: &Dispatch, node: NodeId) -> Html {
    let onclick = dispatch.callback::<MouseEvent>(Select::Mark(Some(Pick::Node(node))));
    tag::button("link", node_name(dispatch, node), onclick)
}

/// A button that selects a node.
pub(crate) fn node(dispatch: &Dispatch, node: NodeId) -> Html {
    link(dispatch, Pick::Node(node), node_name(dispatch, node))
}

/// The display name of a node.
pub(crate) fn node_name(dispatch: &Dispatch, node: NodeId) -> String {
    dispatch.session().document.run.get().script().setup.name(node)
}

/// The label of a node that is down.
pub(crate) fn down(is_up: bool) -> Html {
    html! { if !is_up { <span class="state is-down">{ "down" }</span> } }
}

/// A button that selects a key.
pub(crate) fn key(dispatch: &Dispatch, key: &Key) -> Html {
    link(dispatch, Pick::Key(key.clone()), text(key.as_str()))
}

/// A button that crashes or restarts a node.
pub(crate) fn process_button(dispatch: &Dispatch, node: NodeId, is_up: bool) -> Html {
    let (name, command) = match is_up {
        true => ("Crash", Command::Crash(node)),
        false => ("Restart", Command::Restart(node)),
    };
    act_button(dispatch, name, format!("{name} {}", node_name(dispatch, node)), command)
}

/// A small button that gives a command in its turn.
pub(crate) fn act_button(dispatch: &Dispatch, name: &str, label: String, command: Command) -> Html {
    let (dispatch, name) = (dispatch.clone(), name.to_string());
    let onclick = Callback::from(move |_| dispatch.dispatch(Action::in_turn(command.clone())));
    for_command(html! {
        <button type="button" class="button is-small" aria-label={label} {onclick}>{ name }</button>
    })
}

fn not_stored(request: impl Display) -> String {
    format!("{request}, not stored")
}
