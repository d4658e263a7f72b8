//! The health chart above the time bar, on the same axis.

use std::rc::Rc;

use dynamo_lab::health::chart::HealthChart;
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

/// The props of [`HealthPanel`].
#[derive(PartialEq, Properties)]
pub(crate) struct HealthProps {
    /// What is drawn.
    pub report: Rc<Report>,
    /// The current time.
    pub now: Time,
}

/// The chart and a line at the current time.
#[component]
pub(crate) fn HealthPanel(HealthProps { report, now }: &HealthProps) -> Html {
    let node = use_node_ref();
    let axis = use_state_eq(|| (0.0, 0.0));
    let (room, _) = use_size(&node);
    use_effect_with((room, node.clone()), {
        let axis = axis.setter();
        move |(room, node)| {
            let slider = find(".timebar .range").filter(|it| it.client_width() > 0);
            if let Some((own, slider)) = node.cast::<Element>().zip(slider) {
                let (own, slider) =
                    (own.get_bounding_client_rect(), slider.get_bounding_client_rect());
                axis.set((slider.left() - own.left() + THUMB, slider.width() - 2.0 * THUMB));
            } else {
                // A slide or a printed figure has no slider to align with.
                axis.set((2.0 * THUMB, room - 4.0 * THUMB));
            }
        }
    });
    let (left, width) = *axis;
    let low = if use_media(WIDE) { 28.0 } else { 22.0 };
    let lane =
        if use_media(ROOMY) { 42.0 } else { low } * if report.runs.len() > 1 { 0.8 } else { 1.0 };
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
            <Plot report={report.clone()} {left} {width} {lane} />
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct PlotProps {
    report: Rc<Report>,
    left: f64,
    width: f64,
    lane: f64,
}

#[component]
fn Plot(props: &PlotProps) -> Html {
    let PlotProps { left, width, lane, .. } = *props;
    let (node, dispatch, report) = (use_node_ref(), use_dispatch(), props.report.clone());
    let onclick = {
        let (node, report) = (node.clone(), report.clone());
        Callback::from(move |event: MouseEvent| {
            let Some(area) = node.cast::<Element>().map(|it| it.get_bounding_client_rect()) else {
                return;
            };
            let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
            let chart = HealthChart { runs: &report.runs, end: report.end, width, lane };
            let at = Point::new(x - area.left() - left, y - area.top());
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
    let chart = HealthChart { runs: &report.runs, end: report.end, width, lane };
    let items = if width > 0.0 { chart.items() } else { Vec::new() };
    html! {
        <svg ref={node} class="health-chart" role="img" aria-label={report.summary()} width="100%" height={number(chart.height())} {onclick}>
            <g transform={format!("translate({})", number(left))}>{ for items.iter().map(element) }</g>
        </svg>
    }
}
