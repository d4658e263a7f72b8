//! The modes of free play: their switch, and the few controls that each has of its own.

pub(crate) mod members;
pub(crate) mod merkle;
pub(crate) mod ring;
mod workload;

use dynamo_session::selection::topic::Topic;
use dynamo_session::session::Select;
use dynamo_session::shown::Shown;
use strum::VariantArray;
use yew::prelude::*;

use crate::cluster::group;
use crate::kit::fields::Choice;
use crate::state::store::use_dispatch;

/// The props of [`Modes`].
#[derive(PartialEq, Properties)]
pub(crate) struct ModesProps {
    /// The current mode.
    pub topic: Topic,
    /// Whether it is a list, for a header without room.
    #[prop_or_default]
    pub is_menu: bool,
}

/// The switch between One key, All keys, Traffic, Merkle and Gossip.
#[component]
pub(crate) fn Modes(ModesProps { topic, is_menu }: &ModesProps) -> Html {
    let dispatch = use_dispatch();
    if *is_menu {
        let of = Topic::VARIANTS
            .iter()
            .copied()
            .map(|topic| (topic.label(), topic.label()))
            .collect::<Vec<_>>();
        let on_choose = move |label: String| {
            if let Some(topic) =
                Topic::VARIANTS.iter().copied().find(|topic| topic.label() == label)
            {
                dispatch.dispatch(Select::Topic(topic));
            }
        };
        return html! { <Choice id="mode-menu" label="Mode" {of} now={topic.label()} {on_choose} /> };
    }
    let segment = |other: Topic| {
        html! {
            <label>
                <input type="radio" name="mode" checked={other == *topic} onchange={dispatch.callback::<Event>(Select::Topic(other))} />
                { other.label() }
            </label>
        }
    };
    html! { <div class="segments modes" role="radiogroup" aria-label="Mode">{ for Topic::VARIANTS.iter().copied().map(segment) }</div> }
}

/// The props of [`ModeControls`].
#[derive(PartialEq, Properties)]
pub(crate) struct ModeProps {
    /// The run where a button applies.
    pub shown: Shown,
    /// The current mode.
    pub topic: Topic,
    /// Where they are.
    #[prop_or_default]
    pub place: Place,
    /// Whether that place has the tokens of All keys.
    #[prop_or(true)]
    pub has_tokens: bool,
}

/// Where the controls of a mode are.
#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) enum Place {
    /// All of them are together.
    #[default]
    Column,
    /// An embed's row of actions has the first experiment.
    Bar,
    /// Its More has the others.
    More,
}

impl Place {
    /// Whether it has a control, given whether that belongs to the first experiment.
    fn has(self, is_first: bool) -> bool {
        self == Place::Column || is_first == (self == Place::Bar)
    }

    /// Controls in a row under a heading. The bar has only the controls.
    fn group(self, name: &str, controls: Vec<Html>) -> Html {
        match self {
            Place::Bar => controls.into_iter().collect(),
            _ if controls.is_empty() => Html::default(),
            _ => {
                group(name, Html::default(), html! { <div class="mode-row">{ for controls }</div> })
            }
        }
    }
}

/// The question that a mode answers, and its controls. Those of One key are the request form.
#[component]
pub(crate) fn ModeControls(ModeProps { shown, topic, place, has_tokens }: &ModeProps) -> Html {
    let (dispatch, place) = (use_dispatch(), *place);
    let has_settings = *topic == Topic::AllKeys && place != Place::Bar;
    let needs_tokens = ring::use_needs_tokens(shown, has_settings);
    let Some(key) = shown.form_key() else {
        return Html::default();
    };
    let (class, question, groups) = match topic {
        Topic::OneKey => return Html::default(),
        Topic::AllKeys => {
            // Under traffic, the quorum takes the place of the ring's settings.
            let has_traffic = shown.run.index().loads.at(shown.view.moment).is_some();
            let groups = html! {
                <>
                    { members::nodes_and_keys(shown, &key, &dispatch, place) }
                    if place == Place::Bar {
                        if *has_tokens { <div class="chosen">{ ring::token_choice(shown, &key, &dispatch) }</div> }
                    } else if !has_traffic {
                        { ring::settings(shown, &key, &dispatch, *has_tokens, needs_tokens) }
                    }
                </>
            };
            ("mode", "Where does each key live?", groups)
        }
        // An embed's row has the faults, which are the first experiment under traffic.
        Topic::Traffic if place == Place::Bar => return Html::default(),
        Topic::Traffic => {
            let now = shown.view.moment;
            let (next, running) = (shown.run.next_traffic(now), shown.run.index().loads.at(now));
            (
                "mode",
                "What do clients experience?",
                html! { <workload::Sliders {next} {running} /> },
            )
        }
        Topic::Merkle => (
            "mode is-merkle",
            "How do replicas find what they missed?",
            merkle::steps(shown, &key, &dispatch, place),
        ),
        Topic::Gossip => (
            "mode",
            "Who knows what, with nobody in charge?",
            members::nodes(shown, &key, &dispatch, place),
        ),
    };
    if place == Place::Bar {
        return groups;
    }
    html! { <section {class} aria-label={question}><h2>{ question }</h2>{ groups }</section> }
}
