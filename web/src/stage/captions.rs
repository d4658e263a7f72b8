//! The last captions, under the ring and for screen readers.

use dynamo_words as say;
use yew::prelude::*;

use crate::kit::hooks::use_readable;
use crate::run::caption::{latest, latest_marked, story};
use crate::run::shown::Shown;

/// How many captions are shown.
const MOST: usize = 3;

/// The props of [`Captions`] and [`Spoken`].
#[derive(Clone, PartialEq, Properties)]
pub struct CaptionsProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// Whether time passes.
    pub playing: bool,
}

/// The last captions, the newest last.
#[component]
pub fn Captions(props: &CaptionsProps) -> Html {
    let told = use_readable(story(&props.shown, MOST), props.playing);
    html! {
        <ol class="captions" aria-label={say::room::STORY}>
            { for told.into_iter().map(|(id, text)| html! { <li key={id.0}>{ text }</li> }) }
        </ol>
    }
}

/// What a screen reader is told: every event that a person stops at; while time passes only what
/// the time bar marks.
#[component]
pub fn Spoken(props: &CaptionsProps) -> Html {
    let CaptionsProps { shown, playing } = props;
    let told = if *playing { latest_marked(shown) } else { latest(shown) };
    let told = told.map(|told| format!("{} {} {}", told.who, told.text, told.note));
    let told = use_readable(vec![told.unwrap_or_default()], *playing);
    html! { <p class="hidden" role="status">{ for told }</p> }
}
