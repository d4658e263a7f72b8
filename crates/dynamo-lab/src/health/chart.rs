//! The health chart: fault bands above lanes for requests, latency and convergence.

mod bands;

use dynamo_explain::phrases::text::instant;
use dynamo_scene::chart::axes::{Axes, add, rectangle, write};
use dynamo_scene::chart::{Scale, export};
use dynamo_scene::shape::{Anchor, Item, Point, Shape, number, place};
use dynamo_scene::stage::text_width;
use dynamo_scene::svg::escaped;
use dynamo_sim::Time;
use dynamo_sim::trace::EventId;

use super::{Interval, Timeline};
use crate::picture::time;

const FONT: f64 = 12.0;
/// The font size at which bold text, which the stage measures, is as wide as this text.
const MEASURE: f64 = FONT * 0.9;
/// The height of a row of text.
const ROW: f64 = 15.0;
/// The space that keeps the data of a lane clear of the legends around it.
const GAP: f64 = 4.0;
/// The height of a lane that has no space to spare.
const LOW_LANE: f64 = 22.0;
/// The height of the time axis.
const AXIS: f64 = 17.0;
/// The rows for the labels of bands.
const BAND_ROWS: usize = 2;
/// The least height of a bar, so that one failure among many requests is visible.
const LEAST_BAR: f64 = 2.0;
/// Below this width, both shares fit beside a title only in their short form.
const NARROW: f64 = 400.0;
/// How far from a fault, or from a stale or failed request, a press still selects it.
const REACH: f64 = 12.0;

/// A chart of one run, or of two that are compared.
pub struct HealthChart<'a> {
    /// The runs with their names.
    pub runs: &'a [(String, Timeline)],
    /// The end of the time axis.
    pub end: Time,
    /// The width of the time axis.
    pub width: f64,
    /// The height of a lane without its legend.
    pub lane: f64,
}

/// The class, the name and the values of a curve.
type Curve = (&'static str, &'static str, fn(&Interval) -> Option<f64>);

const LATENCY: [Curve; 2] = [
    ("slowest", "slowest", |it| it.slowest.map(|(it, _)| it.as_micros() as f64)),
    ("median", "median", |it| it.percentile(500).map(|it| it as f64)),
];
const BACKLOG: [Curve; 2] = [
    ("replicas", "stale replicas", |it| Some(it.stale_replicas.into())),
    ("hints", "hints", |it| Some(it.hints.into())),
];

/// Requests per second. The last interval may be short, and would then exaggerate.
fn rate(count: u64, timeline: &Timeline) -> f64 {
    count as f64 * 1e6 / timeline.intervals[0].end.as_micros() as f64
}

/// A scale from zero to a round number. A lane has room for one label only.
fn scale(most: f64, show: &dyn Fn(f64) -> String) -> Scale {
    let to = Scale::linear(most.max(1.0), &|_| String::new()).to.ceil();
    // The shortest times have no number, so a latency scale then ends at a millisecond.
    let to = if show(to) == "immediately" { 1_000.0 } else { to };
    Scale {
        to,
        ticks: Vec::from([(0.0, String::new()), (to, format!("0 to {}", show(to)))]),
        ..Scale::default()
    }
}

impl HealthChart<'_> {
    /// The height of the whole chart.
    pub fn height(&self) -> f64 {
        self.top(self.runs.len() + 2) + AXIS
    }

    /// Where the legend of a lane begins.
    fn top(&self, lane: usize) -> f64 {
        BAND_ROWS as f64 * ROW + lane as f64 * (ROW + self.lane)
    }

    /// The height of the data in a lane. A tall lane leaves space above its legend.
    fn data_height(&self) -> f64 {
        self.lane - GAP - ((self.lane - LOW_LANE) / 1.5).clamp(0.0, 2.0 * GAP)
    }

    fn x(&self, time: Time) -> f64 {
        let axis = Scale { to: self.end.as_micros() as f64, ..Scale::default() };
        axis.part(time.as_micros() as f64) * self.width
    }

    fn time_scale(&self) -> Scale {
        let intervals = if self.width < 500.0 { 20 } else { 10 };
        let step = super::interval_for(self.end).as_micros() * intervals;
        let tick = |time| (time as f64, if time == 0 { "0".into() } else { instant(Time(time)) });
        let ticks = (0..=self.end.as_micros()).step_by(step as usize).map(tick).collect();
        Scale { to: self.end.as_micros() as f64, ticks, ..Scale::default() }
    }

    fn axes<'a>(&self, lane: usize, x: &'a Scale, y: &'a Scale) -> Axes<'a> {
        let floor = self.top(lane + 1);
        Axes { x, y, left: 0.0, right: self.width, top: floor - self.data_height(), floor }
    }

    fn intervals(&self) -> impl Iterator<Item = (&Timeline, &Interval)> {
        self.runs.iter().flat_map(|(_, run)| run.intervals.iter().map(move |it| (run, it)))
    }

    /// The shapes, from back to front.
    pub fn items(&self) -> Vec<Item> {
        let mut items = Vec::new();
        self.paint_bands(&mut items);
        let rates = self.intervals().map(|(run, it)| rate(it.requests(), run));
        let requests = scale(rates.fold(0.0, f64::max), &|it| format!("{}/s", number(it)));
        for lane in 0..self.runs.len() {
            self.paint_requests(lane, &requests, &mut items);
        }
        let lane = self.runs.len();
        self.paint_curves(lane, "Latency", LATENCY, time, &mut items);
        self.paint_curves(lane + 1, "Convergence", BACKLOG, number, &mut items);
        let mut axis = self.time_scale();
        self.paint_period(&mut axis, &mut items);
        self.axes(lane + 1, &axis, &requests).paint_x(self.width, &mut items);
        items
    }

    /// Draws the title, the legend and the scale of a lane. Returns its floor.
    fn paint_frame(
        &self,
        lane: usize,
        (title, scale): (&str, &Scale),
        (symbol, legend): (Symbol, &[(&str, String)]),
        items: &mut Vec<Item>,
    ) -> f64 {
        let floor = self.top(lane + 1);
        let y = floor - self.data_height() - FONT * 0.75;
        write(items, "health-title", (0.0, y), title, Anchor::Start);
        let mut x = text_width(title, FONT) + 8.0;
        // The scale is labelled at the end of this row. It gives way to the first two entries only.
        let mut scale = scale.clone();
        let label_from = self.width - text_width(&scale.ticks[1].1, MEASURE) - 6.0;
        for (index, (class, name)) in legend.iter().enumerate() {
            let end = x + 15.0 + text_width(name, MEASURE);
            if end > if index < 2 { self.width } else { label_from } {
                break;
            } else if end > label_from {
                scale.ticks[1].1.clear();
            }
            let d = match symbol {
                Symbol::Bar => rectangle(x + 3.0, y - 4.5, 9.0, 9.0),
                Symbol::Line => format!("M{}h12", place(Point::new(x, y))),
            };
            add(items, class, Shape::Path { d });
            write(items, "chart-text", (x + 15.0, y), name, Anchor::Start);
            x = end + 6.0;
        }
        self.axes(lane, &self.time_scale(), &scale).paint_y(items);
        floor
    }

    fn paint_requests(&self, lane: usize, scale: &Scale, items: &mut Vec<Item>) {
        let (name, run) = &self.runs[lane];
        let mut bars = [String::new(), String::new(), String::new()];
        for interval in &run.intervals {
            let (left, mut y) = (self.x(interval.start), self.top(lane + 1));
            let width = (self.x(interval.end) - left) * 0.88;
            // What went wrong is at the bottom, where heights are easiest to compare.
            for (bars, count) in bars.iter_mut().zip(interval.counts).rev().filter(|it| it.1 > 0) {
                let height = (scale.part(rate(count, run)) * self.data_height()).max(LEAST_BAR);
                y -= height;
                bars.push_str(&rectangle(left, y, width, height));
            }
        }
        let classes = ["health-bar ok", "health-bar stale", "health-bar failed"];
        for (class, d) in classes.into_iter().zip(bars) {
            add(items, class, Shape::Path { d });
        }
        let (stale, failed) = (run.total.stale_share(), run.total.failed_share());
        let title = if self.runs.len() > 1 { name } else { "Requests/s" };
        let [failed, stale] = match self.width < NARROW {
            true => [format!("{failed} failed"), format!("{stale} stale")],
            false => [format!("failed ({failed})"), format!("stale ({stale} of reads)")],
        };
        let legend = [(classes[2], failed), (classes[1], stale), (classes[0], "ok".into())];
        self.paint_frame(lane, (title, scale), (Symbol::Bar, &legend), items);
    }

    fn paint_curves(
        &self,
        lane: usize,
        title: &str,
        curves: [Curve; 2],
        show: fn(f64) -> String,
        items: &mut Vec<Item>,
    ) {
        let values = self.intervals().flat_map(|(_, it)| curves.map(|(.., value)| value(it)));
        let scale = scale(values.flatten().fold(0.0, f64::max), &show);
        let classes = curves.map(|(class, ..)| format!("health-line {class}"));
        let mut legend = Vec::from([0, 1].map(|at| (&*classes[at], curves[at].1.to_string())));
        legend.extend(
            self.runs
                .get(1)
                .map(|(name, _)| ("health-line slowest other", format!("faint: {name}"))),
        );
        let floor = self.paint_frame(lane, (title, &scale), (Symbol::Line, &legend), items);
        for ((_, run), other) in self.runs.iter().zip(["", " other"]).rev() {
            for (class, (.., value)) in classes.iter().zip(curves) {
                let (mut d, mut is_drawing) = (String::new(), false);
                for interval in &run.intervals {
                    let y = value(interval).map(|it| floor - scale.part(it) * self.data_height());
                    if let Some(y) = y {
                        let at = place(Point::new(self.x(interval.end), y));
                        // A value between two gaps is a dot.
                        d.push_str(&if is_drawing { format!("L{at}") } else { format!("M{at}h0") });
                    }
                    is_drawing = y.is_some();
                }
                add(items, &format!("{class}{other}"), Shape::Path { d });
            }
        }
    }

    /// The run and the response that a press at a point selects. In a lane of requests that is a
    /// nearby stale or failed one; otherwise it is the slowest of the interval.
    pub fn select(&self, at: Point) -> Option<(usize, EventId)> {
        let lane = (0..self.runs.len() + 2).rfind(|it| self.top(*it) <= at.y).unwrap_or(0);
        let run = if lane < self.runs.len() { lane } else { 0 };
        let example = |it: &Interval| it.examples[1].or(it.examples[0]);
        let nearest = |within: f64, event: &dyn Fn(&Interval) -> Option<EventId>| {
            let found = self.runs.get(run)?.1.intervals.iter().filter_map(|it| {
                let distance = (self.x(it.start) - at.x).max(at.x - self.x(it.end)).max(0.0);
                event(it).filter(|_| distance <= within).map(|it| (distance.to_bits(), it))
            });
            found.min().map(|(_, event)| (run, event))
        };
        let wrong = nearest(REACH, &example).filter(|_| lane != self.runs.len());
        wrong.or_else(|| nearest(0.0, &|it| it.slowest.map(|(_, event)| event)))
    }
}

/// The chart as a standalone file. `theme` gives the value of a colour of `tokens.css`.
pub fn svg(runs: &[(String, Timeline)], title: &str, theme: &dyn Fn(&str) -> String) -> String {
    let end = runs.first().map_or(Time::ZERO, |(_, run)| run.end).max(Time(1));
    let chart = HealthChart { runs, end, width: export::WIDTH, lane: 80.0 };
    let paint = |name: &str| escaped(&theme(name));
    let look = |item: &Item| {
        let attributes = attributes(&item.class, &paint);
        attributes.iter().map(|(name, value)| format!("{name}=\"{value}\" ")).collect()
    };
    export::document(title, &chart.items(), chart.height(), &look, theme)
}

/// The presentation attributes for the classes of an item, as in `web/styles/health.css`.
pub fn attributes(classes: &str, paint: &dyn Fn(&str) -> String) -> Vec<(&'static str, String)> {
    let has = |name| classes.split(' ').any(|it| it == name);
    let colour = paint(match classes.split(' ').nth(1).unwrap_or(classes) {
        "ok" => "--good",
        "stale" | "replicas" => "--stale",
        "failed" => "--bad",
        "hints" | "change" | "health-period" => "--accent",
        "network" => "--sibling",
        "chart-grid" => "--line",
        "chart-text" | "node" => "--ink-soft",
        _ => "--ink",
    });
    let is_line = has("health-line") || has("chart-grid");
    let optional = [
        (is_line, "fill", "none"),
        (has("health-line"), "stroke-width", "1.75"),
        (has("health-line"), "stroke-linecap", "round"),
        (has("median") || has("hints"), "stroke-dasharray", "2 4"),
        (has("health-band"), "opacity", if has("strip") { "0.22" } else { "0.08" }),
        (has("ok") || has("other"), "opacity", "0.35"),
        (has("health-title"), "font-weight", "bold"),
    ];
    let mut all = Vec::from([(if is_line { "stroke" } else { "fill" }, colour)]);
    all.extend(optional.iter().filter(|it| it.0).map(|(_, name, it)| (*name, it.to_string())));
    all
}

/// What a legend draws before each name.
#[derive(Clone, Copy)]
enum Symbol {
    Bar,
    Line,
}
