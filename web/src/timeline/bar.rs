//! The time bar: play, a step back or forward, the speed, and the current moment.

use std::rc::Rc;

use dynamo_sim::{Moment, Time};
use dynamo_words as say;
use yew::prelude::*;

use super::incidents::Incidents;
use super::marks::Marks;
use super::speed::SpeedChoice;
use crate::kit::fields::on_type;
use crate::kit::hooks::use_size;
use crate::kit::text::length;
use crate::run::selection::Mode;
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
    let width = (use_size(&scrubber).0 - THUMB).max(0.0);
    let thumb = thumb(now.time, end);
    html! {
        <section class="timebar" aria-label={say::time::TIME}>
            <Transport playing={session.playback.playing} />
            <SpeedChoice speed={session.playback.speed} />
            <div class="scrubber" ref={scrubber}>
                if !has_chart { <Incidents run={run.clone()} {end} {width} /> }
                <svg class="time-track" aria-hidden="true">
                    <line x2="100%" />
                    <line class="is-past" x2={per_cent(thumb as f64 / end.as_micros().max(1) as f64 * 100.0)} />
                </svg>
                <input type="range" class="range" min="0" max={end.as_micros().to_string()} step="any"
                    value={thumb.to_string()} aria-label={say::time::PLACE_IN_TIME}
                    aria-valuetext={said.clone()} oninput={seek} />
                if !has_chart { <Marks run={run.clone()} focus={session.selection.focus.clone().filter(|_| session.mode() == Mode::Key)} {end} {width} /> }
            </div>
            <span class="clock">{ said }</span>
        </section>
    }
}

/// The width of the thumb, in pixels. The track ends at its centre.
const THUMB: f64 = 20.0;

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
            <button type="button" class="button is-icon is-quiet" aria-label={name} title={name} {onclick}>{ icon_html(icon) }</button>
        }
    };
    html! {
        <div class="transport" role="group" aria-label={say::time::TRANSPORT}>
            <button type="button" class="button is-main is-play" title={say::keyboard::SPACE}
                onclick={dispatch.callback::<MouseEvent>(Action::Toggle)}>
                { icon_html(icon) }<span>{ name }</span>
            </button>
            { step(Way::Back, say::time::STEP_BACK, BACK) }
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

/// A number as a length in per cent.
pub fn per_cent(share: f64) -> String {
    format!("{share:.3}%")
}
