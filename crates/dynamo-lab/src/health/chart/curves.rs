//! The lanes for latency and convergence. Each line is labelled where it ends.

use dynamo_scene::chart::axes::{add, write};
use dynamo_scene::shape::{Anchor, Item, Point, Shape, number, place};
use dynamo_scene::stage::{fitted, text_width};

use super::{HealthChart, MEASURE, RUN_CLASSES, scale};
use crate::health::figures::short_names;
use crate::health::{Interval, Timeline};
use crate::picture::time;

/// The least distance between the labels of two lines.
const LABEL_HEIGHT: f64 = 12.0;
/// Between a label and what precedes it.
const LABEL_GAP: f64 = 6.0;
const WIDEST_LABEL: f64 = 120.0;

type Reading = fn(&Interval) -> Option<f64>;

const SLOWEST: Reading = |interval| interval.slowest.map(|(latency, _)| latency.as_micros() as f64);
const MEDIAN: Reading = |interval| interval.percentile(500).map(|micros| micros as f64);
const STALE_REPLICAS: Reading = |interval| Some(interval.stale_replicas.into());
const HINTS: Reading = |interval| Some(interval.hints.into());

/// One line.
struct Curve<'a> {
    class: &'static str,
    label: String,
    run: &'a Timeline,
    reading: Reading,
}

impl HealthChart<'_> {
    pub(super) fn paint_latency(&self, items: &mut Vec<Item>) {
        let of_one_run = [("slowest", "slowest", SLOWEST), ("median", "median", MEDIAN)];
        let title = if self.runs.len() > 1 { "Median latency" } else { "Latency" };
        self.paint_lane(self.runs.len(), title, &self.curves(of_one_run, MEDIAN), time, items);
    }

    pub(super) fn paint_convergence(&self, items: &mut Vec<Item>) {
        let of_one_run =
            [("replicas", "stale replicas", STALE_REPLICAS), ("hints", "hints", HINTS)];
        let title = if self.runs.len() > 1 { "Stale replicas" } else { "Convergence" };
        let curves = self.curves(of_one_run, STALE_REPLICAS);
        self.paint_lane(self.runs.len() + 1, title, &curves, number, items);
    }

    /// One run has two lines, each with a class and a label. Two runs have one line each.
    fn curves(
        &self,
        of_one_run: [(&'static str, &str, Reading); 2],
        compared: Reading,
    ) -> Vec<Curve<'_>> {
        if let [(_, run)] = self.runs {
            let curve = |(class, label, reading): (_, &str, _)| Curve {
                class,
                label: label.into(),
                run,
                reading,
            };
            return of_one_run.map(curve).into();
        }
        let named = self.runs.iter().zip(short_names(self.runs)).zip(RUN_CLASSES);
        named
            .map(|(((_, run), label), class)| Curve { class, label, run, reading: compared })
            .collect()
    }

    fn paint_lane(
        &self,
        lane: usize,
        title: &str,
        curves: &[Curve<'_>],
        show: fn(f64) -> String,
        items: &mut Vec<Item>,
    ) {
        let values =
            curves.iter().flat_map(|curve| curve.run.intervals.iter().filter_map(curve.reading));
        let scale = scale(values.fold(0.0, f64::max), &show);
        let title_end = self.paint_frame(lane, ("health-title", title), &scale, items);
        let floor = self.top(lane + 1);
        let mut ends = Vec::new();
        for curve in curves {
            let mut d = String::new();
            let mut is_drawing = false;
            let mut end = None;
            for interval in &curve.run.intervals {
                let value = (curve.reading)(interval);
                if let Some(value) = value {
                    let at = Point::new(
                        self.x(interval.end),
                        floor - scale.part(value) * self.data_height(),
                    );
                    // A value between two gaps is a dot.
                    d.push_str(&if is_drawing {
                        format!("L{}", place(at))
                    } else {
                        format!("M{}h0", place(at))
                    });
                    end = Some(at);
                }
                is_drawing = value.is_some();
            }
            add(items, &format!("health-line {}", curve.class), Shape::Path { d });
            ends.extend(end.map(|end| (end, curve)));
        }
        self.paint_labels(ends, floor, title_end, items);
    }

    /// A label follows its line, or stands above its end where the axis has no room left.
    fn paint_labels(
        &self,
        mut ends: Vec<(Point, &Curve<'_>)>,
        floor: f64,
        title_end: f64,
        items: &mut Vec<Item>,
    ) {
        ends.sort_by(|(one, _), (other, _)| other.y.total_cmp(&one.y));
        let mut lowest_free = floor - LABEL_HEIGHT / 2.0;
        for (end, curve) in ends {
            let label = fitted(&curve.label, MEASURE, WIDEST_LABEL);
            let label_width = text_width(&label, MEASURE);
            let (left, y) = match end.x + LABEL_GAP + label_width <= self.width {
                true => (end.x + LABEL_GAP, end.y),
                false => (self.width - label_width, end.y - LABEL_HEIGHT * 0.75),
            };
            let y = y.min(lowest_free);
            // In a low lane a label reaches the title's line, and then stands after the title.
            let is_beside_title = y < floor - self.data_height() + LABEL_HEIGHT / 2.0;
            let left = if is_beside_title { left.max(title_end + LABEL_GAP) } else { left };
            if left + label_width > self.width + 1.0 {
                continue;
            }
            let class = format!("health-title {} label", curve.class);
            let (x, anchor) = match left + label_width < self.width - 1.0 {
                true => (left, Anchor::Start),
                false => (self.width, Anchor::End),
            };
            write(items, &class, (x, y), &label, anchor);
            lowest_free = y - LABEL_HEIGHT;
        }
    }
}
