//! The distribution of the latency under a workload, with its percentiles (2.2).

use std::rc::Rc;

use dynamo_lab::histogram::TOO_FEW_SAMPLES;
use dynamo_lab::picture::time;
use dynamo_scene::chart::Scale;
use dynamo_scene::chart::axes::{Axes, add, rectangle, write};
use dynamo_scene::shape::{Anchor, Point, Shape, number};
use dynamo_session::shown::health::Report;
use dynamo_sim::english;
use yew::prelude::*;

use super::summary::{ID, nothing};
use crate::kit::hooks::use_size;
use crate::kit::shapes::element;

const BINS: usize = 40;
/// The plot, in pixels. Above it is a row for the label of each percentile.
const LEFT: f64 = 42.0;
const TOP: f64 = 52.0;
const ROW: f64 = 16.0;

const PERCENTILES: [(u64, &str); 3] = [(500, "median"), (990, "p99"), (999, "p99.9")];

#[derive(PartialEq, Properties)]
pub(crate) struct LatencyProps {
    pub report: Rc<Report>,
}

#[component]
pub(crate) fn Latency(LatencyProps { report }: &LatencyProps) -> Html {
    let node = use_node_ref();
    let (width, _) = use_size(&node);
    html! { <section ref={node} class="chart-view">{ histogram(report, (width - LEFT).max(100.0)) }</section> }
}

fn histogram(report: &Report, width: f64) -> Html {
    let floor = TOP + (width * 0.3).clamp(100.0, 240.0).round();
    let total = &report.shown_timeline().total;
    let Some(slowest) = total.slowest.map(|(latency, _)| latency.as_micros()) else {
        return nothing("No request has succeeded in this period.");
    };
    let mut x = Scale::linear(slowest.max(1_000) as f64, &time);
    // A narrow view has room for every other label only.
    if width < 300.0 {
        x.ticks.iter_mut().skip(1).step_by(2).for_each(|tick| tick.1.clear());
    }
    let mut bins = [0u32; BINS];
    for (point, count) in total.latencies.points() {
        let latency = point.value.unwrap_or(slowest).min(slowest);
        bins[((x.part(latency as f64) * BINS as f64) as usize).min(BINS - 1)] += count as u32;
    }
    // A logarithmic axis that starts below 1, so that a single slow request has a bar.
    let most = bins.into_iter().max().unwrap_or(1);
    let ticks = (0..=most.ilog10()).map(|it| 10u32.pow(it)).map(|it| (it.into(), it.to_string()));
    let y = Scale {
        from: 0.33,
        to: most.into(),
        is_log: true,
        ticks: ticks.collect(),
        ..Scale::default()
    };
    let axes = Axes { x: &x, y: &y, left: LEFT, right: LEFT + width, top: TOP, floor };
    let mut items = Vec::new();
    axes.paint_y(&mut items);
    axes.paint_x(axes.right, &mut items);
    for (count, bin) in bins.into_iter().zip(0u8..).filter(|(count, _)| *count > 0) {
        let from = x.to * f64::from(bin) / BINS as f64;
        let at = axes.at(from, count.into());
        let d = rectangle(at.x, at.y, width / BINS as f64 - 1.0, floor - at.y);
        add(&mut items, "histogram-bar", Shape::Path { d });
        items
            .last_mut()
            .into_iter()
            .for_each(|it| it.title = Some(format!("from {}: {count}", time(from))));
    }
    let known =
        PERCENTILES.into_iter().filter_map(|(it, name)| Some((name, total.percentile(it)?)));
    let mut label = Vec::new();
    for ((name, micros), row) in known.zip(1u8..) {
        let (to, top) = (axes.at(micros as f64, 0.0), f64::from(row) * ROW - 8.0);
        let (shift, anchor) =
            if micros as f64 > x.to / 2.0 { (-4.0, Anchor::End) } else { (4.0, Anchor::Start) };
        let text = format!("{name} {}", time(micros as f64));
        add(&mut items, "histogram-rule", Shape::Line { from: Point::new(to.x, top - 5.0), to });
        write(&mut items, "histogram-label", (to.x + shift, top), &text, anchor);
        label.push(text);
    }
    html! {
        <>
            <h2>{ "Latency of " }{ english::counted_or_no(total.latencies.total(), "request") }</h2>
            <svg class="histogram" width="100%" height={number(floor + ROW + 2.0)} role="img"
                aria-label={format!("Histogram of the latency. {}", label.join(", "))}>
                { for items.iter().map(element) }
            </svg>
            <p id={ID}>{ format!("Mean {}, slowest {}.", time(total.mean()), time(slowest as f64)) }</p>
            <p class="hint">
                { "Bars count requests, on a logarithmic scale." }
                if label.len() < PERCENTILES.len() { { " " }{ TOO_FEW_SAMPLES } }
            </p>
        </>
    }
}
