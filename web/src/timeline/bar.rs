//! The time bar: play, a step back or forward, the speed, and the current moment.

use std::rc::Rc;

use dynamo_sim::{Moment, Time};
use dynamo_words as say;
use yew::prelude::*;

use super::incidents::Incidents;
use super::speed::SpeedChoice;
use crate::kit::fields::on_type;
use crate::kit::hooks::use_size;
use crate::kit::text::length;
use crate::run::index::{Mark, MarkKind, RunIndex};
use crate::run::session::{Action, Session, Way};
use crate::run::shared::SharedRun;
use crate::run::store::use_dispatch;

/// The props of [`TimeBar`].
#[derive(Clone, PartialEq, Properties)]
pub struct TimeBarProps {
    /// The state of the page.
    pub session: Rc<Session>,
    /// The end of the health chart's axis. The chart takes the place of the marks.
    pub chart_end: Option<Time>,
}

/// The time bar.
#[component]
pub fn TimeBar(props: &TimeBarProps) -> Html {
    let session = &props.session;
    let dispatch = use_dispatch();
    let now = session.playback.playhead;
    // The end changes in large steps, so that playback does not rescale the bar all the time.
    let (run, has_chart) = (&session.document.run, props.chart_end.is_some());
    let end =
        props.chart_end.unwrap_or_else(|| span(run, session.document.title().is_none(), now.time));
    let seek = {
        let dispatch = dispatch.clone();
        on_type(move |text| {
            let micros = js_sys::parse_float(&text).max(0.0) as u64;
            dispatch.dispatch(Action::Seek(Moment::at(Time(micros))));
        })
    };
    let said = length(now.time.since(Time::ZERO));
    let scrubber = use_node_ref();
    let (width, _) = use_size(&scrubber);
    let nearest = MARK / width.max(MARK) * 100.0;
    html! {
        <section class="timebar" aria-label={say::time::TIME}>
            <Transport playing={session.playback.playing} />
            <SpeedChoice speed={session.playback.speed} />
            <div class="scrubber" ref={scrubber}>
                if !has_chart {
                    <Marks index={run.index().clone()} {end} {nearest} />
                    <Incidents run={run.clone()} {end} {width} />
                }
                <input type="range" class="range" min="0" max={end.as_micros().to_string()} step="any"
                    value={thumb(now.time, end).to_string()} aria-label={say::time::PLACE_IN_TIME}
                    aria-valuetext={said.clone()} oninput={seek} />
            </div>
            <span class="clock">{ said }</span>
        </section>
    }
}

/// Into how many steps the thumb divides the bar. They are shorter than a pixel; while it rests, a
/// browser need not lay out the page again.
const THUMB_STEPS: u64 = 4_000;

/// Where the thumb stands, in microseconds.
fn thumb(now: Time, end: Time) -> u64 {
    let step = (end.as_micros() / THUMB_STEPS).max(1);
    if now >= end { end.as_micros() } else { now.as_micros() / step * step }
}

#[derive(Clone, PartialEq, Properties)]
struct TransportProps {
    playing: bool,
}

/// Buttons for play and pause, and for one caption back or forward.
#[component]
fn Transport(props: &TransportProps) -> Html {
    let dispatch = use_dispatch();
    let (icon, name) = match props.playing {
        true => (PAUSE, say::time::PAUSE),
        false => (PLAY, say::time::PLAY),
    };
    let step = |way: Way, name: &'static str, icon: &'static str| {
        let onclick = dispatch.callback::<MouseEvent>(Action::Caption(way));
        html! {
            <button type="button" class="button is-icon" aria-label={name} title={name} {onclick}>{ icon_html(icon) }</button>
        }
    };
    html! {
        <div class="transport" role="group" aria-label={say::time::TRANSPORT}>
            { step(Way::Back, say::time::STEP_BACK, BACK) }
            <button type="button" class="button is-main is-play" title={say::keyboard::SPACE}
                onclick={dispatch.callback::<MouseEvent>(Action::Toggle)}>
                { icon_html(icon) }<span>{ name }</span>
            </button>
            { step(Way::Forward, say::time::STEP_FORWARD, FORWARD) }
        </div>
    }
}

const PLAY: &str = "M4 2.5v11l9-5.5z";
const PAUSE: &str = "M4 3h3v10H4zM9 3h3v10H9z";
const FORWARD: &str = "M4 3l6 5-6 5zM10.5 3h2v10h-2z";
const BACK: &str = "M12 3L6 8l6 5zM5.5 3h-2v10h2z";

fn icon_html(path: &'static str) -> Html {
    html! { <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d={path} /></svg> }
}

/// The time that the bar spans: up to the horizon of the script. For a run that is being made, or
/// that has passed its horizon, up to what has happened.
pub fn span(run: &SharedRun, is_made: bool, now: Time) -> Time {
    let horizon = run.horizon();
    if !is_made && now <= horizon {
        return horizon.max(Time(1_000_000));
    }
    let last = run.index().story.last().map_or(Time::ZERO, |(moment, _)| moment.time);
    let shown = now.max(last).as_micros().max(SHORTEST);
    // Rounded up to 1, 2 or 5 times a power of ten, so that it seldom changes.
    let steps = (0..).flat_map(|power| [1, 2, 5].map(|step| step * 10_u64.pow(power)));
    let mut steps = steps.filter(|step| *step * 4 >= shown * 5);
    Time(steps.next().unwrap_or(shown))
}

/// The shortest time that the bar spans, in microseconds.
const SHORTEST: u64 = 80_000;

#[derive(Clone, Properties)]
struct MarksProps {
    index: Rc<RunIndex>,
    end: Time,
    /// Marks that are closer together than this are drawn as one, in per cent of the bar.
    nearest: f64,
}

impl PartialEq for MarksProps {
    fn eq(&self, other: &Self) -> bool {
        let is_as_wide = self.nearest == other.nearest;
        Rc::ptr_eq(&self.index, &other.index) && self.end == other.end && is_as_wide
    }
}

/// The width of a mark, in pixels.
const MARK: f64 = 18.0;

/// Marks at one place: where, and their kinds, the most important first.
type Place = (f64, Vec<MarkKind>);

/// Combines marks that would hide each other.
fn merged(marks: impl Iterator<Item = (MarkKind, f64)>, nearest: f64) -> Vec<Place> {
    let mut places: Vec<Place> = Vec::new();
    for (kind, x) in marks {
        match places.last_mut() {
            Some((at, kinds)) if x - *at < nearest => {
                if !kinds.contains(&kind) {
                    kinds.insert(kinds.partition_point(|it| *it < kind), kind);
                }
            }
            _ => places.push((x, vec![kind])),
        }
    }
    places
}

/// The marks on the bar.
#[component]
fn Marks(props: &MarksProps) -> Html {
    let end = props.end.as_micros().max(1) as f64;
    let is_start = |mark: &&Mark| mark.kind != MarkKind::Restart || mark.moment.time > Time::ZERO;
    let marks =
        props.index.marks.iter().filter(is_start).filter(|mark| mark.moment.time <= props.end);
    let marks = marks.map(|mark| (mark.kind, mark.moment.time.as_micros() as f64 / end * 100.0));
    html! {
        <svg class="marks" aria-hidden="true">
            { for merged(marks, props.nearest).into_iter().enumerate().map(|(index, (x, kinds))| {
                let (class, path) = shape(kinds[0]);
                let names = kinds.into_iter().map(mark_name).collect::<Vec<_>>().join(", ");
                html! {
                    <svg key={index} x={per_cent(x)} width="1" height="16" class="mark-at">
                        <path class={classes!("mark", class)} d={path}><title>{ names }</title></path>
                    </svg>
                }
            }) }
        </svg>
    }
}

/// The name of a mark on the time bar.
fn mark_name(kind: MarkKind) -> &'static str {
    match kind {
        MarkKind::Act => say::mark::ACT,
        MarkKind::Crash => say::until::CRASHED,
        MarkKind::Restart => say::until::STARTED,
        MarkKind::Stored => say::mark::STORED,
        MarkKind::Found => say::mark::FOUND,
        MarkKind::Failed => say::mark::FAILED,
        MarkKind::Unknown => say::until::ENDED_UNKNOWN,
        MarkKind::Conflict => say::mark::CONFLICT,
        MarkKind::QuorumMissed => say::mark::QUORUM_MISSED,
        MarkKind::HintKept => say::until::HINT_KEPT,
        MarkKind::HintDelivered => say::mark::HINT_DELIVERED,
        MarkKind::ReadRepair => say::mark::READ_REPAIR,
        MarkKind::KeyRepaired => say::mark::KEY_REPAIRED,
    }
}

/// A number as a length in per cent.
pub fn per_cent(share: f64) -> String {
    format!("{share:.3}%")
}

/// The class and the path of a mark, 16 high and centred on x = 0.
fn shape(kind: MarkKind) -> (&'static str, &'static str) {
    const CROSS: &str = "M-7 3L-5 1 0 6 5 1 7 3 2 8 7 13 5 15 0 10-5 15-7 13-2 8z";
    const DISC: &str = "M-6 8a6 6 0 1 0 12 0a6 6 0 1 0-12 0z";
    const SQUARE: &str = "M-6 2H6V14H-6z";
    const DIAMOND: &str = "M0 0L8 8 0 16-8 8z";
    match kind {
        MarkKind::Crash => ("is-bad", CROSS),
        MarkKind::Failed => ("is-bad", SQUARE),
        MarkKind::QuorumMissed => ("is-bad", DIAMOND),
        MarkKind::Unknown => ("is-warn", SQUARE),
        MarkKind::Conflict => ("is-warn", DIAMOND),
        // A box, and a house.
        MarkKind::HintKept => ("is-accent", "M-7 2H7V7H-7zM-6 8H6V15H-6z"),
        MarkKind::HintDelivered => ("is-accent", "M0 0L8 7H-8zM-6 8H6V15H-6z"),
        MarkKind::Restart => ("is-good", "M0 1L7 15H-7z"),
        MarkKind::Stored | MarkKind::Found => ("is-good", DISC),
        MarkKind::ReadRepair => ("is-accent", "M-2 1H2V6H7V10H2V15H-2V10H-7V6H-2z"),
        MarkKind::KeyRepaired => ("is-accent", "M-7 3H7V7H-7zM-7 9H7V13H-7z"),
        MarkKind::Act => ("is-act", "M-1 1H1V15H-1z"),
    }
}

#[cfg(test)]
mod tests {
    use super::{MarkKind, merged};

    #[test]
    fn marks_that_would_hide_each_other_stand_as_one() {
        let (act, crash) = (MarkKind::Act, MarkKind::Crash);
        let marks = [(act, 0.0), (crash, 0.1), (act, 0.2), (act, 9.0)];
        assert_eq!(merged(marks.into_iter(), 1.8), [(0.0, vec![crash, act]), (9.0, vec![act])]);
    }
}
