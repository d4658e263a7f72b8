//! The settings of All keys: tokens per node, the weight of a node, and N.

use dynamo_core::{NodeId, Strategy};
use yew::prelude::*;

use crate::kit::fields::{NumberChoice, use_select};
use crate::run::presets::Preset;
use crate::run::session::Action;
use crate::run::store::use_dispatch;

const TOKENS: [u16; 6] = [1, 2, 4, 8, 32, 128];
const MOST_WEIGHT: u8 = 4;

/// The props of [`RingSettings`].
#[derive(Clone, PartialEq, Properties)]
pub struct RingProps {
    /// The strategy once all changes are complete.
    pub strategy: Strategy,
    /// Whether the first token of each node is evenly spaced and not hashed.
    pub is_even: bool,
    /// The node that is selected, or else the newest member, with its name and its weight.
    pub node: (NodeId, String, u8),
    /// N, and the number of members.
    pub replicas: [u8; 2],
}

/// Three lists.
#[component]
pub fn RingSettings(props: &RingProps) -> Html {
    let (dispatch, (node, name, weight), [n, members]) =
        (use_dispatch(), &props.node, props.replicas);
    let send = Callback::from(move |action| dispatch.dispatch(action));
    let (node, preset) = (*node, send.reform(Action::Preset));
    let now = match props.strategy {
        Strategy::RandomRanges { tokens: 1 } if props.is_even => "1, even".to_string(),
        Strategy::RandomRanges { tokens } => tokens.to_string(),
        Strategy::RandomOwners { .. } => "strategy 2".into(),
        Strategy::EqualShares { .. } => "strategy 3".into(),
    };
    let mut options = Vec::from(TOKENS.map(|it| it.to_string()));
    if !options.contains(&now) {
        options.insert(0, now.clone());
    }
    let choose = send.filter_reform(|text: String| text.parse().ok().map(Action::Tokens));
    let (select, onchange) =
        use_select(now.clone(), Callback::from(move |text| _ = choose.emit(text)));
    html! {
        <div class="ring-settings">
            <label class="labelled" title="More tokens, or virtual nodes, even out the load">
                { "Tokens per node" }
                <select ref={select} class="input" aria-label="Tokens per node" {onchange}>
                    { for options.iter().map(|it| html! { <option selected={*it == now}>{ it }</option> }) }
                </select>
            </label>
            <NumberChoice label={format!("Weight of {name}")} about={format!("Weight of {name}")} now={*weight}
                most={MOST_WEIGHT.max(*weight)} on_choose={preset.reform(move |it| Preset::Weight(node, it))} />
            <NumberChoice label="Replicas (N)" about={dynamo_words::controls::N} now={n} most={members.max(n)} on_choose={preset.reform(Preset::Replicas)} />
        </div>
    }
}
