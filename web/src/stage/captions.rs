//! The caption under the ring, and what a screen reader is told.

use dynamo_sim::EventId;
use yew::prelude::*;

use crate::kit::hooks::use_readable;
use crate::run::caption::{Caption, latest, latest_marked, line, text};
use crate::run::selection::Mode;
use crate::run::shown::Shown;

/// The props of [`Captions`].
#[derive(Clone, PartialEq, Properties)]
pub struct CaptionsProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The record whose caption is shown in place of the newest one.
    pub held: Option<EventId>,
    /// Whether time passes.
    pub playing: bool,
}

/// One sentence about what is happening.
#[component]
pub fn Captions(CaptionsProps { shown, held, playing }: &CaptionsProps) -> Html {
    // Playback does not wait for the captions of the other modes, whose counts change all the time.
    let is_moving = *playing && shown.mode != Mode::Key;
    let readable =
        use_readable(vec![shown.clone()], is_moving).pop().filter(|it| it.mode == shown.mode);
    let shown = readable.unwrap_or_else(|| shown.clone());
    html! { <Sentence {shown} held={held.filter(|_| !is_moving)} playing=false /> }
}

#[component]
fn Sentence(CaptionsProps { shown, held, .. }: &CaptionsProps) -> Html {
    html! { <p class="caption">{ for text(&shown.run, &shown.view, shown.mode, shown.pick.as_ref(), *held) }</p> }
}

/// The props of [`Spoken`].
#[derive(Clone, PartialEq, Properties)]
pub struct SpokenProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// Whether time passes.
    pub playing: bool,
}

/// What a screen reader is told: every event that a person stops at; while time passes only what
/// the time bar marks.
#[component]
pub fn Spoken(props: &SpokenProps) -> Html {
    let SpokenProps { shown: Shown { run, view, mode, pick, .. }, playing } = props;
    let whole = |told: Caption| format!("{} {} {}", told.who, told.text, told.note);
    let told = match (*playing, run.index().loads.at(view.moment)) {
        // The requests of a workload are too many to be announced.
        (true, Some(_)) => line(run, view, None).map(|line| line.text),
        (true, None) => latest_marked(run, view).map(whole),
        (false, _) if *mode != Mode::Key => text(run, view, *mode, pick.as_ref(), None),
        (false, _) => latest(run, view).map(whole),
    };
    let told = use_readable(vec![told.unwrap_or_default()], *playing);
    html! { <p class="hidden" role="status">{ for told }</p> }
}
