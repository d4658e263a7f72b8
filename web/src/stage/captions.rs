//! The caption under the ring, and what a screen reader is told.

use dynamo_sim::EventId;
use yew::prelude::*;

use super::layers::is_same_period;
use crate::kit::hooks::use_readable;
use crate::kit::text::text;
use crate::run::selection::Mode;
use crate::run::shown::Shown;
use crate::words;

/// In a presentation, a caption with more characters gets more lines.
const LONG: usize = 80;

/// The props of [`Captions`].
#[derive(Clone, Properties)]
pub struct CaptionsProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The record whose caption is shown in place of the newest one.
    pub held: Option<EventId>,
    /// Whether time passes.
    pub playing: bool,
    /// Whether the stage changes only once in each period of fast traffic.
    #[prop_or_default]
    pub is_paced: bool,
}

/// Under fast traffic the caption changes with the stage, so that both show the same counts.
impl PartialEq for CaptionsProps {
    fn eq(&self, other: &Self) -> bool {
        let flags = |it: &Self| (it.playing, it.is_paced);
        let (one, two) = (&self.shown, &other.shown);
        flags(self) == flags(other)
            && match self.is_paced {
                true => {
                    (one.mode, &one.pick) == (two.mode, &two.pick)
                        && is_same_period(&one.view, &two.view)
                }
                false => one == two && self.held == other.held,
            }
    }
}

/// One sentence about what is happening.
#[component]
pub fn Captions(CaptionsProps { shown, held, playing, is_paced }: &CaptionsProps) -> Html {
    // Playback does not wait for the captions of the other modes, whose counts change all the time.
    let is_moving = *playing && shown.mode != Mode::Key;
    let readable = use_readable(vec![shown.clone()], is_moving && !is_paced).pop();
    let shown = readable.filter(|it| it.mode == shown.mode).unwrap_or_else(|| shown.clone());
    html! { <Sentence {shown} held={held.filter(|_| !is_moving)} playing=false /> }
}

fn sentence(shown: &Shown, held: Option<EventId>) -> Option<String> {
    let explained = shown.reason().and_then(|it| it.caption.clone());
    explained.or_else(|| {
        shown.run.caption_in(shown.mode, &shown.view, shown.pick.as_ref(), shown.client, held)
    })
}

#[component]
fn Sentence(CaptionsProps { shown, held, .. }: &CaptionsProps) -> Html {
    let caption = sentence(shown, *held);
    let is_long = caption.as_ref().is_some_and(|it| it.chars().count() > LONG);
    html! { <p class={if is_long { "caption is-long" } else { "caption" }}>{ for caption }</p> }
}

/// The props of [`Spoken`].
#[derive(Clone, PartialEq, Properties)]
pub struct SpokenProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// Whether time passes.
    pub playing: bool,
}

/// What a screen reader is told: while time passes the end of each step, and otherwise the caption
/// or the single event that the user has stopped at.
#[component]
pub fn Spoken(SpokenProps { shown, playing }: &SpokenProps) -> Html {
    let (run, view, steps) = (&shown.run, &shown.view, &shown.run.index().steps);
    let over = steps.all()[..steps.over(view.moment)].last();
    let rests = steps.current(view.moment) == steps.over(view.moment).checked_sub(1);
    let told = match *playing {
        true => over.and_then(|it| run.caption(view, Some(it.record))).map(|it| it.text),
        false if rests || shown.mode != Mode::Key || shown.why.is_some() => sentence(shown, None),
        false => {
            let event = run.row_at(view.moment).map(|it| it.row);
            let event = event.map(|it| format!(" {} {}", words::who(&it.who), text(&it.what)));
            Some(sentence(shown, None).unwrap_or_default() + &event.unwrap_or_default())
        }
    };
    let told = use_readable(vec![told.unwrap_or_default()], *playing);
    html! { <p class="hidden" role="status">{ for told }</p> }
}
