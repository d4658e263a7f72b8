//! The health chart above the time bar, on the same axis.

use std::rc::Rc;

use dynamo_lab::health::chart::{HealthChart, MARGIN};
use dynamo_scene::shape::{Point, number};
use dynamo_session::shown::health::Report;
use dynamo_sim::Time;
use web_sys::Element;
use yew::prelude::*;

use crate::kit::hooks::{WIDE, find, use_media, use_size};
use crate::kit::shapes::element;
use crate::state::store::use_dispatch;
use crate::state::surface::Surface;

/// Half the width of the slider's thumb, by which its axis is inset.
const THUMB: f64 = 10.0;
/// Matches if the screen has room for taller lanes.
const ROOMY: &str = "(min-width: 64rem) and (min-height: 44rem)";
/// A narrower chart has no margin for the labels of its scales.
const NARROW: f64 = 480.0;
/// A larger chart is magnified, so that it can be read from the back of a room.
const NATURAL_SIZE: (f64, f64) = (700.0, 400.0);

/// The props of [`HealthPanel`].
#[derive(PartialEq, Properties)]
pub(crate) struct HealthProps {
    /// What is drawn.
    pub report: Rc<Report>,
    /// The current time.
    pub now: Time,
    /// Whether it is the stage's picture, and so takes the height that it is given.
    #[prop_or_default]
    pub is_large: bool,
}

/// The chart and a line at the current time.
#[component]
pub(crate) fn HealthPanel(HealthProps { report, now, is_large }: &HealthProps) -> Html {
    let node = use_node_ref();
    let axis = use_state_eq(|| (0.0, 0.0));
    let (room, height) = use_size(&node);
    let zoom =
        if *is_large { (room / NATURAL_SIZE.0).min(height / NATURAL_SIZE.1).max(1.0) } else { 1.0 };
    let margin = if *is_large && room > NARROW { MARGIN * zoom } else { 2.0 * THUMB };
    use_effect_with((room, margin, node.clone()), {
        let axis = axis.setter();
        // A slide or a printed figure has no slider to align with.
        move |(room, margin, node)| {
            axis.set(slider_axis(node).unwrap_or((*margin, room - margin - 2.0 * THUMB)))
        }
    });
    let (left, width) = *axis;
    let low = if use_media(WIDE) { 28.0 } else { 22.0 };
    let lane =
        if use_media(ROOMY) { 42.0 } else { low } * if report.runs.len() > 1 { 0.8 } else { 1.0 };
    let height = is_large.then_some((height / zoom).floor());
    let x = left + (now.as_micros() as f64 / report.end.as_micros() as f64).min(1.0) * width;
    // Not a style attribute, which the page's security policy forbids.
    let line = use_node_ref();
    use_effect_with((x.round(), line.clone()), |(x, line)| {
        if let Some(line) = line.cast::<web_sys::HtmlElement>() {
            let _ = line.style().set_property("translate", &format!("{}px", number(*x)));
        }
    });
    html! {
        <section class="health" aria-label="Health" ref={node}>
            <div class="health-now" ref={line} />
            <Plot report={report.clone()} axis={*axis} {lane} {height} {zoom} />
        </section>
    }
}

/// Where the track of the time bar begins within an element, and its width, if it lies below that.
fn slider_axis(node: &NodeRef) -> Option<(f64, f64)> {
    let own = node.cast::<Element>()?.get_bounding_client_rect();
    let slider = find(".timebar .range")
        .filter(|slider| slider.client_width() > 0)?
        .get_bounding_client_rect();
    let (left, width) = (slider.left() - own.left() + THUMB, slider.width() - 2.0 * THUMB);
    (left >= 0.0 && left + width <= own.width()).then_some((left, width))
}

#[derive(Clone, PartialEq, Properties)]
struct PlotProps {
    report: Rc<Report>,
    /// Where the time axis begins, and its width, in pixels.
    axis: (f64, f64),
    lane: f64,
    /// The height that the lanes fill, in place of their own.
    height: Option<f64>,
    zoom: f64,
}

impl PlotProps {
    /// The chart before it is magnified.
    fn chart(&self) -> HealthChart<'_> {
        let (left, width) = (self.axis.0 / self.zoom, self.axis.1 / self.zoom);
        let (runs, end) = (&self.report.runs, self.report.end);
        let has_margin = left >= MARGIN - 0.5;
        let chart =
            HealthChart { runs, end, width, lane: self.lane, has_margin, has_convergence: true };
        match self.height {
            Some(height) => chart.with_height(height),
            None => chart,
        }
    }
}

#[component]
fn Plot(props: &PlotProps) -> Html {
    let PlotProps { axis: (left, width), zoom, .. } = *props;
    let (node, dispatch, report) = (use_node_ref(), use_dispatch(), props.report.clone());
    let onclick = {
        let (node, report, props) = (node.clone(), report.clone(), props.clone());
        Callback::from(move |event: MouseEvent| {
            let Some(area) = node.cast::<Element>().map(|it| it.get_bounding_client_rect()) else {
                return;
            };
            let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
            let chart = props.chart();
            let at = Point::new((x - area.left() - left) / zoom, (y - area.top()) / zoom);
            let session = dispatch.session();
            let can_choose = Surface::of(&session).chooses_period(&session);
            let fault = chart.fault_at(at).filter(|_| can_choose);
            if let Some(choice) = fault.and_then(|band| report.press_band(band)) {
                dispatch.dispatch(choice);
            } else if let Some((run, id)) = chart.select(at) {
                dispatch.dispatch(report.why(run, id));
            }
        })
    };
    let chart = props.chart();
    let items = if width > 0.0 { chart.items() } else { Vec::new() };
    html! {
        <svg ref={node} class="health-chart" role="img" aria-label={report.summary()} width="100%" height={number(chart.height() * zoom)} {onclick}>
            <g transform={format!("translate({}) scale({})", number(left), number(zoom))}>{ for items.iter().map(element) }</g>
        </svg>
    }
}
