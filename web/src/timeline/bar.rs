//! The time bar: play, a step back or forward, the speed, and the steps of the run.

use std::rc::Rc;

use dynamo_analysis::overview::Mode;
use dynamo_session::session::Session;
use dynamo_session::tool::Tool;
use dynamo_sim::Time;
use yew::prelude::*;

use super::axis::Axis;
use super::incidents::Incidents;
use super::labels::{self, Label};
use super::list;
use super::scale::{self, Scale};
use super::slider::{Grip, Slider, THUMB};
use super::speed::SpeedChoice;
use super::transport::TransportButtons;
use crate::kit::hooks::use_size;
use crate::kit::text::length;
use crate::state::store::{Dispatch, use_dispatch};
use crate::state::surface::Surface;

/// The props of [`TimeBar`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TimeBarProps {
    /// The state of the page.
    pub session: Rc<Session>,
    /// What the user may do here.
    pub surface: Surface,
    /// The end of the health chart's axis. While there is traffic, it takes the place of the steps.
    pub chart_end: Option<Time>,
}

/// The time bar.
#[component]
pub(crate) fn TimeBar(TimeBarProps { session, surface, chart_end }: &TimeBarProps) -> Html {
    let dispatch = use_dispatch();
    let scale = Scale::of(session, *chart_end);
    let scrubber = use_scrubber(session, scale, &dispatch);
    let (class, can_edit_steps) = match scale {
        Scale::Chart(_) => {
            (Some("is-axis"), !session.pictured_run().index().steps.all().is_empty())
        }
        Scale::Time(_) => (None, false),
        Scale::Steps => (Some("is-steps"), true),
    };
    let is_first = surface.navigation && session.is_first_screen();
    let is_editing = session.overlays.tool() == Some(Tool::Steps);
    // Each keeps its slot, or Yew would mount the bar again and lose its width.
    html! {
        <>
            <section class={classes!("timebar", class)} aria-label="Time">
                <TransportButtons playing={session.player.is_playing()} {is_first} is_main={is_play_main(session, *surface)} can_present={surface.present} />
                if surface.speed { <SpeedChoice speed={session.speed()} /> }
                { scrubber }
                if surface.pencil && can_edit_steps { { list::opener(&dispatch, is_editing) } }
                <span class="clock">{ clock(session) }</span>
            </section>
            { list::adding_bar(session, &dispatch).unwrap_or_default() }
        </>
    }
}

/// A widget is there for its own controls, so its Play stands out only while steps are waiting.
fn is_play_main(session: &Session, surface: Surface) -> bool {
    if surface.chosen.is_none() {
        return true;
    }
    let steps = &session.pictured_run().index().steps;
    !session.player.is_playing() && steps.over(session.playhead()) < steps.all().len()
}

fn clock(session: &Session) -> String {
    length(session.playhead().time.since(Time::ZERO))
}

/// The labels of the steps, the track and the slider on it.
#[hook]
fn use_scrubber(session: &Session, scale: Scale, dispatch: &Dispatch) -> Html {
    let node = use_node_ref();
    let grip = use_mut_ref(|| None::<Grip>);
    let redraw = use_force_update();
    let labels = use_labels(session, scale);
    let room = (use_size(&node).0 - THUMB).max(0.0);
    let run = session.pictured_run();
    let steps = &run.index().steps;
    let current = steps.current(session.playhead());
    let (axis, label_count) = match scale {
        Scale::Chart(end) | Scale::Time(end) => (Axis::Linear(end, room), 0),
        Scale::Steps => {
            let anchor = grip.borrow().map_or(current.unwrap_or(0), |grip| grip.step);
            scale::cells(session, labels.iter().map(Label::width).collect(), anchor, room)
        }
    };
    let axis = Rc::new(axis);
    let known = scale::known_steps(session);
    let position = axis.x(steps, session.playhead());
    let (max, value) = match *axis {
        Axis::Linear(end, _) => {
            (end.as_micros() as f64, thumb(session.playhead().time, end) as f64)
        }
        Axis::Steps(..) => (room.max(1.0), position.round()),
    };
    let step = current.unwrap_or(0);
    let slider =
        Rc::new(Slider { axis: axis.clone(), step, grip, redraw, dispatch: dispatch.clone() });
    html! {
        <div class="scrubber" ref={node}>
            if !matches!(scale, Scale::Chart(_)) {
                <Incidents run={run.clone()} axis={axis.clone()} labels={labels.clone()} known={known.min(label_count)} {current} />
            }
            { track(&axis, position) }
            <input type="range" class="range" min="0" max={max.to_string()} step="any"
                value={value.to_string()} aria-label="Simulation time"
                aria-valuetext={spoken(session, &labels, current, known)}
                oninput={slider.on(Slider::input)}
                onpointerdown={slider.on(Slider::pointer_down)}
                onpointermove={slider.on(Slider::pointer_move)}
                onpointerup={slider.on(Slider::pointer_up)}
                onpointercancel={slider.on(Slider::let_go_unless_touch)}
                ontouchend={slider.on(Slider::touch_end)}
                ontouchcancel={slider.on(Slider::touch_end)} />
        </div>
    }
}

/// A label for each cell. Only One key has names for the versions.
#[hook]
fn use_labels(session: &Session, scale: Scale) -> Rc<Vec<Label>> {
    let focus = if session.mode() == Mode::Key { session.selection.focus.clone() } else { None };
    let inputs = (scale == Scale::Steps).then(|| (session.pictured_run().clone(), focus));
    use_memo(inputs, |inputs| match inputs {
        Some((run, focus)) => labels::of(run, focus.as_ref()),
        None => Vec::new(),
    })
}

fn track(axis: &Axis, position: f64) -> Html {
    html! {
        <svg class="time-track" aria-hidden="true">
            <line x2={format!("{:.0}", axis.width())} />
            <line class="is-past" x2={format!("{position:.0}")} />
            <path d={gaps(axis)} />
        </svg>
    }
}

/// The slider's value for a screen reader: the time, and the current step if it may be named.
fn spoken(session: &Session, labels: &[Label], current: Option<usize>, known: usize) -> String {
    let time = clock(session);
    match current {
        Some(index) if index < known.min(labels.len()) => {
            format!("{time}, step {} of {}: {}", index + 1, labels.len(), labels[index].words())
        }
        _ => time,
    }
}

/// The gaps in the track between cells, unless these are too narrow to be told apart.
fn gaps(axis: &Axis) -> String {
    let Axis::Steps(edges, _) = axis else { return String::new() };
    let inner = edges.windows(3).filter(|it| it[2] - it[0] > 10.0);
    inner.map(|it| format!("M{:.0} -3v6", it[1])).collect()
}

/// Into how many steps the thumb divides the bar. They are shorter than a pixel; while it rests, a
/// browser need not lay out the page again.
const THUMB_STEPS: u64 = 4_000;

/// Where the thumb stands, in microseconds.
fn thumb(now: Time, end: Time) -> u64 {
    let step = (end.as_micros() / THUMB_STEPS).max(1);
    if now >= end { end.as_micros() } else { now.as_micros() / step * step }
}
