//! The health chart: fault bands above lanes for requests, latency and convergence.

mod bands;
mod curves;

use dynamo_explain::phrases::text::instant;
use dynamo_scene::chart::axes::{Axes, add, rectangle, write};
use dynamo_scene::chart::{Scale, export};
use dynamo_scene::shape::{Anchor, Item, Point, Shape, number};
use dynamo_scene::stage::{fitted, text_width};
use dynamo_scene::svg::escaped;
use dynamo_sim::trace::EventId;
use dynamo_sim::{Time, english};

use super::{Interval, Timeline};

const FONT: f64 = 12.0;
/// The font size at which bold text, which the stage measures, is as wide as this text.
const MEASURE: f64 = FONT * 0.9;
/// The height of a row of text.
const ROW: f64 = 15.0;
/// The space that keeps the data of a lane clear of the legends around it.
const GAP: f64 = 4.0;
/// From the left edge of a legend's swatch to its text.
const SWATCH_ROOM: f64 = 13.0;
/// Between two entries of a legend.
const ENTRY_GAP: f64 = 8.0;
/// The height of a lane that has no space to spare.
const LOW_LANE: f64 = 22.0;
/// The height of the time axis.
const AXIS: f64 = 17.0;
/// The rows for the labels of bands.
const BAND_ROWS: usize = 2;
/// The least height of a bar, so that one failure among many requests is visible.
const LEAST_BAR: f64 = 2.0;
/// The room that the labels of a scale need to the left of the time axis.
pub const MARGIN: f64 = 50.0;
/// A lane of this height has a grid line in its middle, too.
const TALL_LANE: f64 = 64.0;
/// Below this height, the lanes of two runs take the room of the lane for convergence.
const CRAMPED_LANE: f64 = 50.0;
/// The least distance between two labels of the time axis.
const TICK_DISTANCE: f64 = 70.0;
/// The classes that give each of two runs its colour.
const RUN_CLASSES: [&str; 2] = ["first", "second"];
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
    /// Whether the scales are labelled in a [`MARGIN`]. Otherwise the titles state them.
    pub has_margin: bool,
    /// Whether it has the lane for convergence, which gives way where two runs need the height.
    pub has_convergence: bool,
}

/// Requests per second. The last interval may be short, and would then exaggerate.
fn rate(count: u64, timeline: &Timeline) -> f64 {
    count as f64 * 1e6 / timeline.intervals[0].end.as_micros() as f64
}

/// A scale from zero to a round number, with a tick at its end and in its middle.
fn scale(most: f64, show: &dyn Fn(f64) -> String) -> Scale {
    let to = Scale::linear(most.max(1.0), &|_| String::new()).to.ceil();
    // The shortest times have no number, so a latency scale then ends at a millisecond.
    let to = if show(to) == "immediately" { 1_000.0 } else { to };
    let ticks = vec![(0.0, "0".into()), (to / 2.0, show(to / 2.0)), (to, show(to))];
    Scale { to, ticks, ..Scale::default() }
}

/// Whether a number is whole, and has at most two significant digits, so that its label is exact.
fn is_round(value: f64) -> bool {
    let whole = value as u64;
    value.fract() == 0.0 && whole.is_multiple_of(10_u64.pow(whole.max(10).ilog10() - 1))
}

impl HealthChart<'_> {
    /// This chart with the lanes that give it a height, if it can be so low.
    pub fn with_height(self, height: f64) -> Self {
        let lane_among =
            |lanes: usize| (height - AXIS - BAND_ROWS as f64 * ROW) / lanes as f64 - ROW;
        let has_convergence =
            self.runs.len() == 1 || lane_among(self.runs.len() + 2) >= CRAMPED_LANE;
        let chart = HealthChart { has_convergence, ..self };
        HealthChart { lane: lane_among(chart.lanes()).max(LOW_LANE), ..chart }
    }

    fn lanes(&self) -> usize {
        self.runs.len() + 1 + usize::from(self.has_convergence)
    }

    /// The height of the whole chart.
    pub fn height(&self) -> f64 {
        self.top(self.lanes()) + AXIS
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
        let interval = super::interval_for(self.end).as_micros();
        let mut steps = [10, 20].into_iter().map(|intervals| interval * intervals);
        let step = steps.find(|step| self.x(Time(*step)) >= TICK_DISTANCE).unwrap_or(30 * interval);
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
        self.paint_latency(&mut items);
        if self.has_convergence {
            self.paint_convergence(&mut items);
        }
        let mut axis = self.time_scale();
        self.paint_period(&mut axis, &mut items);
        self.axes(self.lanes() - 1, &axis, &requests).paint_x(self.width, &mut items);
        items
    }

    /// The height at which the title of a lane stands.
    fn title_height(&self, lane: usize) -> f64 {
        self.top(lane + 1) - self.data_height() - FONT * 0.75
    }

    /// Draws the title and the scale of a lane. Returns where the title ends.
    fn paint_frame(
        &self,
        lane: usize,
        (class, title): (&str, &str),
        scale: &Scale,
        items: &mut Vec<Item>,
    ) -> f64 {
        let y = self.title_height(lane);
        let title = fitted(title, MEASURE, self.width);
        write(items, class, (0.0, y), &title, Anchor::Start);
        let mut end = text_width(&title, FONT) + 6.0;
        let time_scale = Scale::default();
        let axes = self.axes(lane, &time_scale, scale);
        for (index, (value, label)) in scale.ticks.iter().enumerate() {
            if index == 1 && (self.lane < TALL_LANE || !is_round(*value)) {
                continue;
            }
            let y = axes.floor - scale.part(*value) * self.data_height();
            add(
                items,
                "chart-grid",
                Shape::Line { from: Point::new(0.0, y), to: Point::new(self.width, y) },
            );
            if self.has_margin {
                write(items, "chart-text", (-6.0, y), label, Anchor::End);
            }
        }
        let range = format!("0 to {}", scale.ticks[2].1);
        if !self.has_margin && end + text_width(&range, MEASURE) <= self.width {
            write(items, "chart-text", (end, y), &range, Anchor::Start);
            end += text_width(&range, MEASURE);
        }
        end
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
        let class = format!("health-title {}", RUN_CLASSES[lane]);
        let name = english::capitalized(name);
        let title =
            if self.runs.len() > 1 { (&*class, &*name) } else { ("health-title", "Requests") };
        let title_end = self.paint_frame(lane, title, scale, items);
        let counted = |outcome: usize, word| {
            format!("{} {word}", english::thousands(run.total.counts[outcome]))
        };
        let mut legend = [
            (classes[2], counted(2, "failed")),
            (classes[1], counted(1, "stale")),
            (classes[0], "ok".into()),
        ];
        // Where only one entry fits, it names what has gone wrong most often.
        let needed: f64 = legend[..2].iter().map(|(_, name)| entry_width(name)).sum();
        let [_, stale, failed] = run.total.counts;
        if stale > failed && title_end + GAP + needed + ENTRY_GAP > self.width {
            legend.swap(0, 1);
        }
        self.paint_legend(&legend, (title_end, self.title_height(lane)), items);
    }

    /// Draws as much of a legend as fits between `left` and the end of the axis, the first entry last.
    fn paint_legend(
        &self,
        legend: &[(&str, String)],
        (left, y): (f64, f64),
        items: &mut Vec<Item>,
    ) {
        let mut right = self.width;
        for (class, name) in legend {
            let start = right - entry_width(name);
            if start < left + GAP {
                break;
            }
            add(items, class, Shape::Path { d: rectangle(start, y - 4.5, 9.0, 9.0) });
            write(items, "chart-text", (start + SWATCH_ROOM, y), name, Anchor::Start);
            right = start - ENTRY_GAP;
        }
    }

    /// The run and the response that a press at a point selects. In a lane of requests that is a
    /// nearby stale or failed one; otherwise it is the slowest of the interval.
    pub fn select(&self, at: Point) -> Option<(usize, EventId)> {
        let lane = (0..self.lanes()).rfind(|it| self.top(*it) <= at.y).unwrap_or(0);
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

/// The width of an entry of the legend.
fn entry_width(name: &str) -> f64 {
    SWATCH_ROOM + text_width(name, MEASURE)
}

/// The chart as a standalone file. `theme` gives the value of a colour of `tokens.css`.
pub fn svg(runs: &[(String, Timeline)], title: &str, theme: &dyn Fn(&str) -> String) -> String {
    let end = runs.first().map_or(Time::ZERO, |(_, run)| run.end).max(Time(1));
    let chart = HealthChart {
        runs,
        end,
        width: export::WIDTH,
        lane: 80.0,
        has_margin: false,
        has_convergence: true,
    };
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
        "ok" => "--track",
        "median" | "first" => "--h0",
        "second" => "--h3",
        "stale" => "--stale",
        "replicas" => "--warn",
        "failed" | "node" | "network" => "--bad",
        "change" | "health-period" => "--accent",
        "hints" => "--sibling",
        "chart-grid" => "--line",
        "chart-text" | "slowest" => "--ink-soft",
        _ => "--ink",
    });
    let is_line = has("health-line") || has("chart-grid");
    let optional = [
        (is_line, "fill", "none"),
        (has("health-line"), "stroke-width", "2"),
        (has("health-line"), "stroke-linecap", "round"),
        (has("health-line") && has("slowest"), "stroke-dasharray", "2 4"),
        (has("health-band"), "opacity", if has("head") { "0.16" } else { "0.06" }),
        (has("health-title"), "font-weight", "bold"),
    ];
    let mut all = Vec::from([(if is_line { "stroke" } else { "fill" }, colour)]);
    all.extend(optional.iter().filter(|it| it.0).map(|(_, name, it)| (*name, it.to_string())));
    all
}
