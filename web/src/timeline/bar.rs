//! The time bar: play, a step back or forward, the speed, and the steps of the run.

use std::rc::Rc;

use dynamo_session::selection::Mode;
use dynamo_session::selection::tool::Tool;
use dynamo_session::session::{Playback, Presenting, Session};
use dynamo_session::trace::order::Way;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::{Moment, Time};
use dynamo_words as say;

use super::axis::Axis;
use super::incidents::Incidents;
use super::labels::{self, Label};
use super::list;
use super::speed::SpeedChoice;
use crate::kit::fields::on_type;
use crate::kit::hooks::use_size;
use crate::kit::icons::Icon;
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::kit::text::length;
use crate::parts::reading::read_on;
use crate::platform::location::{is_embedded, parameter};
use crate::platform::presentation;
use crate::state::store::{Dispatch, use_dispatch};

/// The props of [`TimeBar`].
#[derive(Clone, PartialEq, Properties)]
pub struct TimeBarProps {
    /// The state of the page.
    pub session: Rc<Session>,
    /// The end of the health chart's axis. The chart takes the place of the steps.
    pub chart_end: Option<Time>,
}

/// The time bar.
#[component]
pub fn TimeBar(props: &TimeBarProps) -> Html {
    let session = &props.session;
    let (dispatch, scrubber) = (use_dispatch(), use_node_ref());
    let (run, now) = (&session.document.run, session.playhead());
    let steps = &run.index().steps;
    let can_edit =
        *use_memo((), |()| !is_embedded() || parameter("controls").as_deref() == Some("all"));
    let chart_end = props.chart_end.filter(|_| !steps.is_after_traffic());
    let has_chart = chart_end.is_some();
    let is_linear = has_chart || steps.is_under_traffic() || steps.all().is_empty();
    let focus = session.selection.focus.clone().filter(|_| session.mode() == Mode::Key);
    let labels = use_memo((!is_linear).then(|| (run.clone(), focus)), |it| {
        it.as_ref().map(|(run, focus)| labels::of(run, focus.as_ref())).unwrap_or_default()
    });
    // Where the pointer went down, and the step that was current then: cells must not move under it.
    let press = use_state_eq(|| None::<(i32, usize)>);
    let (width, current) = ((use_size(&scrubber).0 - THUMB).max(0.0), steps.current(now));
    // A lesson asks what will happen, so its bar must not tell.
    let is_lesson = session.document.is_lesson();
    let mut labelled = labels.len();
    let axis = match chart_end {
        Some(end) => Axis::Linear(end, width),
        // The end changes in large steps, so that playback does not rescale the bar all the time.
        None if is_linear => Axis::Linear(
            span(run, session.is_own() || session.document.title().is_none(), now.time),
            width,
        ),
        None => {
            let anchor = press.map_or(current.unwrap_or(0), |it| it.1);
            let mut widths: Vec<f64> = labels.iter().map(Label::width).collect();
            // Hidden labels leave their room to those of past steps.
            if is_lesson && widths.iter().sum::<f64>() > width {
                labelled = labelled.min(anchor + 2);
                widths[labelled..].fill(4.0);
            }
            Axis::of_steps(&widths, anchor, width)
        }
    };
    let (axis, said) = (Rc::new(axis), length(now.time.since(Time::ZERO)));
    let known = match is_lesson {
        true if session.is_step_over() => steps
            .all()
            .iter()
            .rposition(|it| it.start < now)
            .map_or(0, |it| it + 1)
            .max(steps.over(now)),
        true => steps.over(now),
        false if session.is_slide_copy() && !session.document.is_edited => steps.over(now),
        false => labels.len(),
    };
    let (max, value) = match *axis {
        Axis::Linear(end, _) => (end.as_micros() as f64, thumb(now.time, end) as f64),
        Axis::Steps(..) => (width.max(1.0), axis.x(steps, now).round()),
    };
    let seek = {
        let (dispatch, axis, run) = (dispatch.clone(), axis.clone(), run.clone());
        on_type(move |text| {
            let value = js_sys::parse_float(&text).max(0.0);
            dispatch.dispatch(Playback::Aim(match *axis {
                Axis::Linear(..) => Moment::at(Time(value as u64)),
                Axis::Steps(..) => axis.moment(&run.index().steps, value),
            }));
        })
    };
    let adding = list::adding_bar(session, &dispatch);
    let opener = list::opener(&dispatch, session.selection.tool == Some(Tool::Steps));
    // A click goes to the end of a step, and only a drag to a time within it.
    let onpointer = {
        let (press, axis) = (press.clone(), axis.clone());
        Callback::from(move |event: MouseEvent| {
            let is_click = event.type_() == "click"
                && press.is_some_and(|it| it.0.abs_diff(event.client_x()) < 5);
            let step = axis.step_at(f64::from(event.offset_x()) - THUMB / 2.0).filter(|_| is_click);
            press.set(
                (event.type_() == "pointerdown").then(|| (event.client_x(), current.unwrap_or(0))),
            );
            step.into_iter().for_each(|it| dispatch.dispatch(Playback::GoTo(it)));
        })
    };
    let onpress = onpointer.reform(|it: PointerEvent| it.into());
    let step =
        current.and_then(|it| Some((it + 1, labels[..known.min(labels.len())].get(it)?.words())));
    let spoken =
        step.map(|(number, name)| format!("{said}, step {number} of {}: {name}", labels.len()));
    let kind = if has_chart { Some("is-axis") } else { (!is_linear).then_some("is-steps") };
    let is_tour = session.chapter().is_some() && !is_embedded();
    let bar = html! {
        <section class={classes!("timebar", kind)} aria-label={say::time::TIME}>
            <Transport playing={session.player.is_playing()} is_first={is_tour && session.is_first_screen()} />
            if !is_tour { <SpeedChoice speed={session.speed()} /> }
            <div class="scrubber" ref={scrubber}>
                if !has_chart { <Incidents run={run.clone()} axis={axis.clone()} labels={labels.clone()} known={known.min(labelled)} {current} /> }
                <svg class="time-track" aria-hidden="true">
                    <line x2={format!("{:.0}", axis.width())} />
                    <line class="is-past" x2={format!("{:.0}", axis.x(steps, now))} />
                    <path d={gaps(&axis)} />
                </svg>
                <input type="range" class="range" min="0" max={max.to_string()} step="any"
                    value={value.to_string()} aria-label={say::time::PLACE_IN_TIME}
                    aria-valuetext={spoken.unwrap_or(said.clone())} oninput={seek}
                    onpointerdown={onpress.clone()} onpointercancel={onpress} onclick={onpointer} />
            </div>
            if can_edit && !is_tour && !is_lesson && !steps.all().is_empty() && (has_chart || !is_linear) { { opener } }
            <span class="clock">{ said }</span>
        </section>
    };
    // Each keeps its slot, or Yew would mount the bar again and lose its width.
    html! { <>{ bar }{ adding.unwrap_or_default() }</> }
}

/// The gaps in the track between cells, unless these are too narrow to be told apart.
fn gaps(axis: &Axis) -> String {
    let Axis::Steps(edges, _) = axis else { return String::new() };
    let inner = edges.windows(3).filter(|it| it[2] - it[0] > 10.0);
    inner.map(|it| format!("M{:.0} -3v6", it[1])).collect()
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
    /// Whether this is the first screen, which has no earlier step.
    is_first: bool,
}

/// Buttons for play and pause, and for one step back or forward.
#[component]
fn Transport(props: &TransportProps) -> Html {
    let dispatch = use_dispatch();
    let (icon, name) = play_or_pause(props.playing);
    let step = |way: Way, name: &'static str, icon: &'static str| {
        let dispatch = dispatch.clone();
        let onclick = move |_| {
            let action = if presentation::is_on() { Playback::Page } else { Playback::Advance };
            dispatch.dispatch(action(way));
        };
        html! {
            <button type="button" class="button is-icon is-quiet" aria-label={name} title={name} {onclick}>{ icon_html(icon) }</button>
        }
    };
    let (player, presenter) = (dispatch.clone(), dispatch.clone());
    html! {
        <div class={classes!("transport", props.is_first.then_some("is-first"))} role="group" aria-label={say::time::TRANSPORT}>
            <button type="button" class="button is-main is-play" title={say::keyboard::SPACE}
                onclick={move |_| toggle(&player)}>
                { icon }<span>{ name }</span>
            </button>
            { step(Way::Back, "Previous step", BACK) }
            { step(Way::Forward, "Next step", FORWARD) }
            <button type="button" class="button is-icon is-quiet present" aria-label="Present" title="Present (P)" onclick={move |_| present(&presenter)}>{ Icon::Present.html() }</button>
            { tag::button("button is-quiet present-exit", "Exit", |_| presentation::set(false)) }
        </div>
    }
}

/// The icon and the name of the button that starts or pauses playback.
pub fn play_or_pause(is_playing: bool) -> (Html, &'static str) {
    match is_playing {
        true => (icon_html(PAUSE), say::time::PAUSE),
        false => (icon_html(PLAY), say::time::PLAY),
    }
}

/// Plays or pauses. Like Next, Play shows the rest of a lesson's text before it leaves the step.
pub fn toggle(dispatch: &Dispatch) {
    if !(dispatch.session().play_leaves_step() && read_on(".is-play")) {
        dispatch.dispatch(Playback::Toggle);
    }
}

/// Begins to present.
pub fn present(dispatch: &Dispatch) {
    dispatch.dispatch(Presenting::Begin(presentation::presenter()));
    presentation::set(true);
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
    let last = run.index().steps.cues().last().map_or(Time::ZERO, |it| it.moment.time);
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
