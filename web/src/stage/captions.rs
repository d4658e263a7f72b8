//! The caption under the ring, and what a screen reader is told.

use dynamo_analysis::overview::Mode;
use dynamo_explain::steps::StepKind;
use dynamo_session::session::Session;
use dynamo_session::shown::log::LogEntry;
use dynamo_session::shown::{Shown, trees};
use dynamo_sim::trace::EventId;
use yew::prelude::*;

use super::layers::is_same_period;
use crate::kit::hooks::use_readable;
use crate::state::store::use_dispatch;
use crate::words;

/// In a presentation, a caption with more characters gets more lines.
const LONG: usize = 80;

/// The props of [`Captions`].
#[derive(Clone, Properties)]
pub(crate) struct CaptionsProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// The record whose caption is shown in place of the newest one.
    pub held: Option<EventId>,
    /// Whether time passes.
    pub playing: bool,
    /// Whether the stage changes only once in each period of fast traffic.
    #[prop_or_default]
    pub is_paced: bool,
    /// The text that the player has chosen, if any.
    pub fixed: Option<String>,
    /// A small line below the caption.
    pub advice: Option<&'static str>,
}

/// Under fast traffic the caption changes with the stage, so that both show the same counts.
impl PartialEq for CaptionsProps {
    fn eq(&self, other: &Self) -> bool {
        let flags = |it: &Self| (it.playing, it.is_paced, it.advice);
        let (one, two) = (&self.shown, &other.shown);
        flags(self) == flags(other)
            && self.fixed == other.fixed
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
pub(crate) fn Captions(
    CaptionsProps { shown, held, playing, is_paced, fixed, advice }: &CaptionsProps,
) -> Html {
    // Without a schedule, the counts in the captions of the other modes change all the time.
    let is_moving = *playing && shown.mode != Mode::Key;
    let readable = use_readable(vec![shown.clone()], is_moving && !is_paced).pop();
    let shown = readable.filter(|it| it.mode == shown.mode).unwrap_or_else(|| shown.clone());
    html! { <Sentence {shown} held={held.filter(|_| !is_moving)} playing=false fixed={fixed.clone()} advice={*advice} /> }
}

/// Whether a slide asks for a prediction. The caption is then that of the slide before, and one such
/// as "C conflicts with B" would answer the question.
pub(crate) fn is_withheld(session: &Session) -> bool {
    session.is_lecture() && session.reading().awaits_prediction()
}

fn sentence(shown: &Shown, held: Option<EventId>) -> Option<String> {
    let explained = shown.reason().and_then(|it| it.caption);
    explained.or_else(|| {
        shown.run.caption_in(
            shown.mode,
            &shown.view,
            shown.pick.as_ref(),
            shown.viewer(),
            held,
            shown.focus.as_ref(),
        )
    })
}

/// The caption of Traffic, which says what has gone wrong, unless an author has written one.
pub(crate) fn traffic_caption(shown: &Shown, held: Option<EventId>) -> Option<String> {
    let is_own = shown.is_traffic() && !is_narrated(shown, held);
    is_own.then(|| shown.report.as_ref().map(|report| report.caption()).unwrap_or_default())
}

fn is_narrated(shown: &Shown, held: Option<EventId>) -> bool {
    let caption = shown.run.caption_beside(&shown.view, held, shown.focus.as_ref());
    caption.is_some_and(|caption| caption.is_narrated)
}

#[component]
fn Sentence(CaptionsProps { shown, held, fixed, advice, .. }: &CaptionsProps) -> Html {
    let caption = fixed.clone().or_else(|| sentence(shown, *held));
    let is_long = caption.as_ref().is_some_and(|it| it.chars().count() > LONG);
    // A lesson and the tour point at parts of the picture, so their captions cover none of it.
    let is_free_play = use_dispatch().session().offers().controls;
    // An author's text may be far too long to lie over the picture.
    let is_long_narration = is_long && is_narrated(shown, *held);
    let is_verdict = shown.is_traffic() && !is_narrated(shown, *held);
    let has_fixed_room = is_free_play && !is_long_narration;
    html! {
        <p class={classes!("caption", is_long.then_some("is-long"), has_fixed_room.then_some("has-fixed-room"), is_verdict.then_some("is-verdict"))}>
            { for caption }
            if let Some(advice) = *advice { <small data-say="notice">{ advice }</small> }
        </p>
    }
}

/// What the announcer says of the run: during playback the end of each step, and otherwise the
/// caption or the single event that the user has stopped at. `is_busy` makes it wait for a result.
pub(crate) fn narration(session: &Session, shown: &Shown, is_busy: bool) -> Html {
    let (run, view, steps) = (&shown.run, &shown.view, &shown.run.index().steps);
    let (count, held) = (steps.over(view.moment), session.caption());
    let last = steps.all()[..count].last();
    let rests = steps.current(view.moment) == count.checked_sub(1) || held.is_some();
    let told = match session.player.is_playing() {
        _ if is_busy || session.is_text_only() || is_withheld(session) => None,
        true => last
            .and_then(|it| run.caption_beside(view, Some(it.record), shown.focus.as_ref()))
            .map(|it| it.text),
        false if let Some(text) = trees::caption(session, shown) => Some(text),
        false if let Some(text) = traffic_caption(shown, held) => Some(text),
        false if rests || shown.mode != Mode::Key || shown.why.is_some() => sentence(shown, held),
        false => {
            let event = run.row_at(view.moment).filter(|_| session.offers().spoilers);
            let event = event.map(|it| {
                format!(" {} {}", words::who(&it.row.who), LogEntry::of(shown, &it.row).what)
            });
            Some(sentence(shown, None).unwrap_or_default() + &event.unwrap_or_default())
        }
    };
    let is_asked = session.player.request().is_some();
    let kind = if is_asked || last.is_some_and(|it| it.kind == StepKind::Request) {
        "request"
    } else {
        "caption"
    };
    html! {
        <p class="hidden narration" aria-hidden="true" data-say={kind} data-say-id={count.to_string()} data-busy={is_busy.then_some("")}>{ for told }</p>
    }
}
