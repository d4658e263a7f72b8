//! The branches of a run as parallel tracks: where each leaves its parent, its commands, and which
//! one is shown. Dragging along a track changes the moment, dragging across changes the run.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_session::session::Branching;
use dynamo_sim::history::{BranchTree, Place};
use dynamo_sim::script::Trigger;
use dynamo_sim::{Moment, Time};
use web_sys::Element;
use yew::prelude::*;

use super::press::Press;
use crate::state::store::Dispatch;
use crate::words;

/// The props of [`Tracks`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TracksProps {
    /// The run that was opened, with its branches.
    pub tree: Rc<BranchTree>,
    /// The shown run.
    pub place: Place,
    /// The second run, if two runs are compared.
    pub comparison: Option<Place>,
    /// The current moment.
    pub now: Time,
    /// The time that the tracks span.
    pub end: Time,
    /// Receives the actions.
    pub dispatch: Dispatch,
}

/// The height of a track, in pixels.
const HEIGHT: usize = 24;
/// Commands that are closer together than this share a mark, in per cent of the width.
const MARK_WIDTH: f64 = 0.25;

/// A track. Its places are in per cent of its width.
struct Track {
    place: Place,
    name: String,
    /// Where it leaves its parent, and the row of the parent.
    leaves: Option<(f64, usize)>,
    acts: Vec<f64>,
}

/// The tracks; nothing while there are no branches.
#[component]
pub(crate) fn Tracks(props: &TracksProps) -> Html {
    let press = use_mut_ref(|| None::<Press>);
    let lines = use_node_ref();
    if props.tree.branches().is_empty() {
        return html! {};
    }
    let tracks = props.tracks();
    let height = tracks.len() * HEIGHT;
    let now = per_cent(props.at(Moment::at(props.now)));
    html! {
        <div class="tracks" role="group" aria-label="Branches">
            <ul class="plain track-names">
                { for tracks.iter().map(|track| html! {
                    <li key={format!("{:?}", track.place)}>
                        <button type="button" class="track-name" aria-pressed={(track.place == props.place).to_string()}
                            title={track.name.clone()} onclick={props.switch(track.place)}>{ &track.name }</button>
                    </li>
                }) }
            </ul>
            <svg ref={lines.clone()} class="track-lines" height={height.to_string()} aria-hidden="true"
                onpointerdown={TracksProps::on_press(&press)} onpointermove={props.on_drag(&press, &lines)}
                onpointerup={props.on_release(&press, &lines)} onpointercancel={TracksProps::on_cancel(&press)}>
                { for tracks.iter().enumerate().map(|(row, track)| props.line(row, track)) }
                <line class="track-now" x1={now.clone()} x2={now} y1="0" y2="100%" />
            </svg>
        </div>
    }
}

type Pressed = Rc<RefCell<Option<Press>>>;

impl TracksProps {
    fn on_press(press: &Pressed) -> Callback<PointerEvent> {
        let press = press.clone();
        Callback::from(move |event: PointerEvent| {
            *press.borrow_mut() = Press::begin(&event);
        })
    }

    fn on_cancel(press: &Pressed) -> Callback<PointerEvent> {
        let press = press.clone();
        Callback::from(move |_: PointerEvent| *press.borrow_mut() = None)
    }

    /// Dragging along a track changes the moment, dragging across changes the run.
    fn on_drag(&self, press: &Pressed, lines: &NodeRef) -> Callback<PointerEvent> {
        let (press, dispatch) = (press.clone(), self.dispatch.clone());
        let (rows, end, lines) = (self.rows(), self.end, lines.clone());
        Callback::from(move |event: PointerEvent| {
            let mut press = press.borrow_mut();
            let Some(press) = press.as_mut().filter(|_| event.buttons() != 0) else { return };
            *press = press.moved(&event);
            let Some(lines) = lines.cast::<Element>() else { return };
            if press.is_drag {
                // Receives moves outside the tracks, too. Without the capture a drag ends at the
                // edge.
                let _ = lines.set_pointer_capture(event.pointer_id());
                let area = lines.get_bounding_client_rect();
                let share = (f64::from(event.client_x()) - area.left()) / area.width().max(1.0);
                let micros = share.clamp(0.0, 1.0) * end.as_micros() as f64;
                let place = row_at(&rows, &lines, event.client_y());
                dispatch.dispatch(Branching::Visit(place, Moment::at(Time(micros as u64))));
            }
        })
    }

    /// A press without a drag shows another run at the same moment.
    fn on_release(&self, press: &Pressed, lines: &NodeRef) -> Callback<PointerEvent> {
        let (press, dispatch) = (press.clone(), self.dispatch.clone());
        let (rows, lines) = (self.rows(), lines.clone());
        Callback::from(move |event: PointerEvent| {
            let Some(press) = press.borrow_mut().take() else { return };
            if let Some(lines) = lines.cast::<Element>().filter(|_| !press.is_drag) {
                dispatch.dispatch(Branching::Switch(row_at(&rows, &lines, event.client_y())));
            }
        })
    }

    fn rows(&self) -> Vec<Place> {
        self.tree.places().into_iter().map(|(place, _)| place).collect()
    }

    fn switch(&self, place: Place) -> Callback<MouseEvent> {
        let dispatch = self.dispatch.clone();
        Callback::from(move |_| dispatch.dispatch(Branching::Switch(place)))
    }

    fn at(&self, moment: Moment) -> f64 {
        let (time, end) = (moment.time.as_micros(), self.end.as_micros().max(1));
        (time as f64 / end as f64 * 100.0).min(100.0)
    }

    fn tracks(&self) -> Vec<Track> {
        let places = self.tree.places();
        let row_of = |place: Place| places.iter().position(|(other, _)| *other == place);
        let track = |(place, _): &(Place, usize)| {
            let branch = self.tree.branch(*place);
            let lines = branch.map_or(&self.tree.trunk().lines, |branch| &branch.lines);
            let acts = lines.iter().filter_map(|line| match line.trigger {
                Trigger::At(moment) => Some(self.at(moment)),
                Trigger::When(_) => None,
            });
            let mut acts: Vec<f64> = acts.collect();
            acts.dedup_by(|next, kept| (*next - *kept).abs() < MARK_WIDTH);
            let leaves =
                branch.and_then(|branch| Some((self.at(branch.at()), row_of(branch.parent)?)));
            let name = words::run_name(&self.tree, *place);
            Track { place: *place, name, leaves, acts }
        };
        places.iter().map(track).collect()
    }

    fn line(&self, row: usize, track: &Track) -> Html {
        let middle = |row: usize| row * HEIGHT + HEIGHT / 2;
        let y = middle(row);
        let x = per_cent(track.leaves.map_or(0.0, |(x, _)| x));
        let is_shown = (track.place == self.place).then_some("is-shown");
        let is_twin = (self.comparison == Some(track.place)).then_some("is-twin");
        html! {
            <g key={format!("{:?}", track.place)} class={classes!("track", is_twin, is_shown)}>
                <rect class="track-field" y={(row * HEIGHT).to_string()} width="100%" height={HEIGHT.to_string()} />
                if let Some((_, parent)) = track.leaves {
                    <line class="track-fork" x1={x.clone()} x2={x.clone()}
                        y1={middle(parent).to_string()} y2={y.to_string()} />
                }
                <line x1={x} x2="100%" y1={y.to_string()} y2={y.to_string()} />
                { for track.acts.iter().map(|act| html! {
                    <line class="track-act" x1={per_cent(*act)} x2={per_cent(*act)}
                        y1={(y - 5).to_string()} y2={(y + 5).to_string()} />
                }) }
            </g>
        }
    }
}

/// The run whose track is at this height on the screen.
fn row_at(rows: &[Place], lines: &Element, y: i32) -> Place {
    let height = f64::from(y) - lines.get_bounding_client_rect().top();
    let row = (height.max(0.0) as usize / HEIGHT).min(rows.len().saturating_sub(1));
    rows.get(row).copied().unwrap_or_default()
}

/// A number as a length in per cent.
fn per_cent(share: f64) -> String {
    format!("{share:.3}%")
}
