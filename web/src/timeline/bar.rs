//! The time bar: play, a step back or forward, the speed, and the steps of the run.

use std::rc::Rc;

use dynamo_session::selection::Mode;
use dynamo_session::selection::tool::Tool;
use dynamo_session::session::{Playback, Session};
use dynamo_sim::{Moment, Time};
use dynamo_words as say;

use super::axis::Axis;
use super::incidents::Incidents;
use super::labels::{self, Label};
use super::list;
use super::scale::{self, Scale};
use super::speed::SpeedChoice;
use super::transport::Transport;
use crate::kit::fields::on_type;
use crate::kit::hooks::use_size;
use crate::kit::prelude::*;
use crate::kit::text::length;
use crate::state::store::{Dispatch, use_dispatch};
use crate::state::surface::Surface;

/// A pointer that has moved less than this has clicked; in pixels.
const CLICK: u32 = 5;

/// The props of [`TimeBar`].
#[derive(Clone, PartialEq, Properties)]
pub struct TimeBarProps {
    /// The state of the page.
    pub session: Rc<Session>,
    /// What the user may do here.
    pub surface: Surface,
    /// The end of the health chart's axis. While there is traffic, it takes the place of the steps.
    pub chart_end: Option<Time>,
}

/// The time bar.
#[component]
pub fn TimeBar(TimeBarProps { session, surface, chart_end }: &TimeBarProps) -> Html {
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
    let is_editing = session.selection.tool == Some(Tool::Steps);
    // Each keeps its slot, or Yew would mount the bar again and lose its width.
    html! {
        <>
            <section class={classes!("timebar", class)} aria-label={say::time::TIME}>
                <Transport playing={session.player.is_playing()} {is_first} can_present={surface.present} />
                if surface.speed { <SpeedChoice speed={session.speed()} /> }
                { scrubber }
                if surface.pencil && can_edit_steps { { list::opener(&dispatch, is_editing) } }
                <span class="clock">{ clock(session) }</span>
            </section>
            { list::adding_bar(session, &dispatch).unwrap_or_default() }
        </>
    }
}

fn clock(session: &Session) -> String {
    length(session.playhead().time.since(Time::ZERO))
}

/// A pointer that is down on the slider.
#[derive(Clone, Copy, PartialEq)]
struct Press {
    x: i32,
    /// The step that was current then. It stays the anchor, so that no cell moves under the pointer.
    step: usize,
}

/// The labels of the steps, the track and the slider on it.
#[hook]
fn use_scrubber(session: &Session, scale: Scale, dispatch: &Dispatch) -> Html {
    let node = use_node_ref();
    let press = use_state_eq(|| None::<Press>);
    let labels = use_labels(session, scale);
    let room = (use_size(&node).0 - THUMB).max(0.0);
    let run = session.pictured_run();
    let steps = &run.index().steps;
    let current = steps.current(session.playhead());
    let (axis, label_count) = match scale {
        Scale::Chart(end) | Scale::Time(end) => (Axis::Linear(end, room), 0),
        Scale::Steps => {
            let anchor = press.map_or(current.unwrap_or(0), |press| press.step);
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
    let onpointerdown = on_press(press.setter(), current.unwrap_or(0));
    let onpointercancel = press.setter().to_callback().reform(|_| None);
    let onclick = on_click(press, &axis, dispatch);
    html! {
        <div class="scrubber" ref={node}>
            if !matches!(scale, Scale::Chart(_)) {
                <Incidents run={run.clone()} axis={axis.clone()} labels={labels.clone()} known={known.min(label_count)} {current} />
            }
            { track(&axis, position) }
            <input type="range" class="range" min="0" max={max.to_string()} step="any"
                value={value.to_string()} aria-label={say::time::PLACE_IN_TIME}
                aria-valuetext={spoken(session, &labels, current, known)} oninput={on_drag(session, &axis, dispatch)}
                {onpointerdown} {onpointercancel} {onclick} />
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

/// Seeks to the slider's value, which is a time or else a distance along the cells.
fn on_drag(session: &Session, axis: &Rc<Axis>, dispatch: &Dispatch) -> Callback<InputEvent> {
    let run = session.pictured_run().clone();
    let axis = axis.clone();
    let dispatch = dispatch.clone();
    on_type(move |text| {
        let value = js_sys::parse_float(&text).max(0.0);
        dispatch.dispatch(Playback::Aim(match *axis {
            Axis::Linear(..) => Moment::at(Time(value as u64)),
            Axis::Steps(..) => axis.moment(&run.index().steps, value),
        }));
    })
}

fn on_press(press: UseStateSetter<Option<Press>>, step: usize) -> Callback<PointerEvent> {
    Callback::from(move |event: PointerEvent| {
        // Only the main button ends in a click, which releases the press.
        if event.button() == 0 {
            press.set(Some(Press { x: event.client_x(), step }));
        }
    })
}

/// A click goes to the end of a step, and only a drag to a time within it.
fn on_click(
    press: UseStateHandle<Option<Press>>,
    axis: &Rc<Axis>,
    dispatch: &Dispatch,
) -> Callback<MouseEvent> {
    let axis = axis.clone();
    let dispatch = dispatch.clone();
    Callback::from(move |event: MouseEvent| {
        let has_stayed = press.is_some_and(|press| press.x.abs_diff(event.client_x()) < CLICK);
        press.set(None);
        if has_stayed && let Some(step) = axis.step_at(f64::from(event.offset_x()) - THUMB / 2.0) {
            dispatch.dispatch(Playback::GoTo(step));
        }
    })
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
