//! The settings of All keys: tokens per node, the weight of a node, and N.

use dynamo_analysis::condition::settling::is_changing;
use dynamo_analysis::overview::shares::{MANY_TOKENS, poor_gain};
use dynamo_core::{Key, NodeId, Strategy};
use dynamo_session::commands::offers::{obstacle, requested_strategy};
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::Action;
use dynamo_session::shown::Shown;
use yew::prelude::*;

use super::members::chosen;
use crate::cluster::group;
use crate::cluster::settings::Replicas;
use crate::kit::fields::NumberChoice;
use crate::kit::lock::for_command;
use crate::kit::tag;
use crate::state::store::{Dispatch, use_dispatch};

const TOKENS: [u16; 4] = [1, 8, 32, MANY_TOKENS];
const MOST_WEIGHT: u8 = 4;

/// Whether a node has too few tokens for its weight to count. That takes a ring for each heavy node,
/// so it is worked out only if it `is_wanted`.
#[hook]
pub(crate) fn use_needs_tokens(shown: &Shown, is_wanted: bool) -> bool {
    let needs_tokens = use_memo(is_wanted.then(|| shown.view.ring.clone()), |ring| match ring {
        Some(ring) => ring.members().iter().any(|member| poor_gain(ring, member).is_some()),
        None => false,
    });
    *needs_tokens
}

/// The groups of settings. `has_tokens` is false if an embed has those in its row.
pub(crate) fn settings(
    shown: &Shown,
    focus: &Key,
    dispatch: &Dispatch,
    has_tokens: bool,
    needs_tokens: bool,
) -> Html {
    if chosen(shown).and_then(|node| shown.view.ring.member(node)).is_none() {
        return Html::default();
    }
    // The remedy follows the result on screen.
    let remedy = (needs_tokens && shown.next_turn.is_none()).then(|| {
        let onclick = dispatch.callback::<MouseEvent>(Action::in_turn(Preset::Tokens(MANY_TOKENS)));
        tag::command_button("link is-remedy", format!("Use {MANY_TOKENS} tokens"), onclick)
    });
    let numbers = html! {
        <div class="quorum-numbers">
            <Weight shown={shown.clone()} focus={focus.clone()} />
            { Replicas::of(shown, focus).html(dispatch) }
        </div>
    };
    html! {
        <>
            if has_tokens { { token_group(shown, focus, dispatch) } }
            { group("Capacity, copies", remedy.unwrap_or_default(), numbers) }
        </>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct WeightProps {
    pub shown: Shown,
    pub focus: Key,
}

/// The list for the weight of the selected member, or else of the newest.
#[component]
pub(crate) fn Weight(WeightProps { shown, focus }: &WeightProps) -> Html {
    let dispatch = use_dispatch();
    let view = &shown.view;
    // A node leaves the ring to change its weight. Meanwhile the list stays its own.
    let changing = use_state_eq(|| None::<(NodeId, u8)>);
    if changing.is_some() && !dispatch.session().player.is_playing() && !is_changing(view) {
        changing.set(None);
    }
    let Some(member) = chosen(shown).and_then(|node| view.ring.member(node)) else {
        return Html::default();
    };
    let (node, weight) = changing.unwrap_or((member.node, member.weight));
    let about = format!("Weight of {}", view.name(node));
    let fixed = match *changing {
        Some(_) => None,
        None => obstacle(&shown.run, view, focus, Preset::Weight(node, 0)),
    };
    let reweigh = move |weight| {
        if !dispatch.refuse_if_busy() {
            changing.set(Some((node, weight)));
            dispatch.dispatch(Action::in_turn(Preset::Weight(node, weight)));
        }
    };
    html! {
        <NumberChoice label={about.clone()} {about} now={weight} most={MOST_WEIGHT} is_costly=true obstacle={fixed} on_choose={reweigh} />
    }
}

/// The tokens with their label, for an embed's row.
pub(crate) fn token_choice(shown: &Shown, key: &Key, dispatch: &Dispatch) -> Html {
    // The group of buttons has this name already.
    html! { <><b aria-hidden="true">{ "Tokens" }<span>{ " per node" }</span></b>{ token_buttons(shown, key, dispatch) }</> }
}

fn token_group(shown: &Shown, key: &Key, dispatch: &Dispatch) -> Html {
    let hint = match requested_strategy(&shown.view) {
        Strategy::RandomRanges { tokens } if TOKENS.contains(&tokens) => {
            "A token is a position on the ring.".into()
        }
        Strategy::RandomRanges { tokens } => format!("Each node has {tokens} now."),
        Strategy::RandomOwners { .. } => "The ring uses strategy 2 now.".into(),
        Strategy::EqualShares { .. } => "The ring uses strategy 3 now.".into(),
    };
    let body = html! { <>{ token_buttons(shown, key, dispatch) }{ tag::hint(hint) }</> };
    group("Virtual nodes: tokens each", Html::default(), body)
}

/// These are buttons, because among radio buttons each arrow key would start a membership change.
fn token_buttons(shown: &Shown, key: &Key, dispatch: &Dispatch) -> Html {
    let (view, strategy) = (&shown.view, requested_strategy(&shown.view));
    // Any change meets the same obstacle, and a small ring is the quickest to try.
    let in_use = [strategy, view.ring.strategy()];
    let other = (1..=3).find(|&tokens| !in_use.contains(&Strategy::RandomRanges { tokens }));
    let fixed = other.and_then(|tokens| obstacle(&shown.run, view, key, Preset::Tokens(tokens)));
    let segment = |tokens: u16| {
        let is_pressed = strategy == Strategy::RandomRanges { tokens };
        let action = fixed.clone().map_or(Action::in_turn(Preset::Tokens(tokens)), Action::Say);
        let onclick = (!is_pressed).then(|| dispatch.callback::<MouseEvent>(action));
        for_command(html! {
            <button type="button" class="button is-quiet" aria-pressed={is_pressed.to_string()} {onclick}
                aria-disabled={fixed.as_ref().map(|_| "true")} title={fixed.clone()}>
                { if tokens == 1 && view.ring.layout().even { "1, even".into() } else { tokens.to_string() } }
            </button>
        })
    };
    html! { <div class="mode-row tokens" role="group" aria-label="Tokens per node">{ for TOKENS.map(segment) }</div> }
}
