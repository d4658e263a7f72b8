//! The settings of All keys: tokens per node, and the weight of a node.

use dynamo_core::{NodeId, Strategy};
use dynamo_session::commands::presets::Preset;
use dynamo_session::session::{Action, Input};

use crate::kit::fields::NumberChoice;
use crate::kit::prelude::*;
use crate::state::store::use_dispatch;

const TOKENS: &[u8] = &[1, 2, 4, 8, 32, 128];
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
    /// Whether an action is playing, or the membership is changing.
    pub is_busy: bool,
    /// Why the tokens cannot be changed now, and why the weight cannot.
    pub obstacles: [Option<String>; 2],
}

/// The lists for the tokens and the weight.
#[component]
pub fn RingSettings(props: &RingProps) -> Html {
    let dispatch = use_dispatch();
    // A node leaves the ring to change its weight. Meanwhile the list stays its own.
    let changing = use_state_eq(|| None::<(NodeId, String, u8)>);
    if !props.is_busy && changing.is_some() {
        changing.set(None);
    }
    let (node, name, weight) = (*changing).clone().unwrap_or_else(|| props.node.clone());
    let [fixed_tokens, fixed_weight] = props.obstacles.clone();
    let (about, fixed_weight) =
        (format!("Weight of {name}"), fixed_weight.filter(|_| changing.is_none()));
    let reweigh = {
        let dispatch = dispatch.clone();
        Callback::from(move |weight| {
            changing.set(Some((node, name.clone(), weight)));
            dispatch.dispatch(Action::in_turn(Preset::Weight(node, weight)));
        })
    };
    let (tokens, other) = match props.strategy {
        Strategy::RandomRanges { tokens: 1 } if props.is_even => (1, Some("1, even")),
        Strategy::RandomRanges { tokens } => {
            u8::try_from(tokens).map_or((1, Some("over 255")), |it| (it, None))
        }
        Strategy::RandomOwners { .. } => (1, Some("strategy 2")),
        Strategy::EqualShares { .. } => (1, Some("strategy 3")),
    };
    let set_tokens =
        Callback::from(move |it: u8| dispatch.dispatch(Action::InTurn(Input::Tokens(it.into()))));
    html! {
        <>
            <NumberChoice label="Tokens per node" about="Tokens per node" now={tokens} {other} most={u8::MAX} only={TOKENS}
                is_costly=true obstacle={fixed_tokens} on_choose={set_tokens} />
            <NumberChoice label={about.clone()} {about} now={weight} most={MOST_WEIGHT}
                is_costly=true obstacle={fixed_weight} on_choose={reweigh} />
        </>
    }
}
