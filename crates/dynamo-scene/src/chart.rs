//! Charts: two scales, lines with their uncertainty, and points that can be pressed.
//!
//! Series differ in colour, and also in dashes and markers, which survive printing in grey.

pub mod axes;
pub mod export;

use crate::shape::{Item, Point, Shape, place};
use axes::Axes;

/// The height of every chart; it is as wide as its room.
pub const HEIGHT: f64 = 320.0;
/// Room for the words around the field.
const LEFT: f64 = 58.0;
const RIGHT: f64 = 14.0;
const TOP: f64 = 26.0;
const BOTTOM: f64 = 44.0;
/// The size of the type.
const TYPE: f64 = 12.0;

/// One of the two directions.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scale {
    /// What is shown, with its unit.
    pub title: String,
    /// The value at the beginning.
    pub from: f64,
    /// The value at the end.
    pub to: f64,
    /// Whether every tenfold is as long.
    pub is_log: bool,
    /// Values that are written beside it, and how.
    pub ticks: Vec<(f64, String)>,
}

impl Scale {
    /// Where a value stands, from 0 to 1. What lies outside stands at the end.
    pub fn part(&self, value: f64) -> f64 {
        let part = match self.is_log {
            true => libm::log(value.max(self.from) / self.from) / libm::log(self.to / self.from),
            false => (value - self.from) / (self.to - self.from),
        };
        part.clamp(0.0, 1.0)
    }
}

/// A point with its uncertainty.
#[derive(Clone, Debug, PartialEq)]
pub struct Mark {
    /// Its place to the right.
    pub x: f64,
    /// Its value.
    pub y: f64,
    /// The least value that is likely.
    pub low: f64,
    /// The largest value that is likely.
    pub high: f64,
    /// What stands there, in words.
    pub title: String,
}

/// Points that belong together.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Series {
    /// What they have in common.
    pub name: String,
    /// From left to right.
    pub marks: Vec<Mark>,
}

/// What is drawn.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chart {
    /// To the right.
    pub x: Scale,
    /// Up.
    pub y: Scale,
    /// Our own results.
    pub lines: Vec<Series>,
    /// Results of others.
    pub published: Vec<Mark>,
}

/// The mark of a line, centred on a place.
fn sign(line: usize, at: Point) -> Shape {
    let d = match line % 4 {
        0 => return Shape::Circle { at, radius: 4.5 },
        1 => "m0-6l6 6l-6 6l-6-6z",
        2 => "m-4.5-4.5h9v9h-9z",
        _ => "m0-6l5.5 10h-11z",
    };
    Shape::Path { d: format!("M{}{d}", place(at)) }
}

/// The colour of a series. With 7 colours and 4 markers, the first 28 series all look different.
fn color(line: usize) -> usize {
    line % 7
}

fn class(kind: &str, line: usize) -> String {
    format!("chart-{kind} line-{} series-{}", line % 4, color(line))
}

/// The sample of a series in a legend: a line of length 34 that starts at `from`, and a marker.
pub fn series_items(line: usize, from: Point) -> [Item; 2] {
    let along = |length| Point::new(from.x + length, from.y);
    let stroke = Shape::Line { from, to: along(34.0) };
    [
        Item::new(format!("legend-line.{line}"), class("line", line), stroke),
        Item::new(format!("legend-mark.{line}"), class("point", line), sign(line, along(17.0))),
    ]
}

impl Chart {
    /// The shapes in a room of this width. The id of a point is `point.LINE.MARK`.
    pub fn items(&self, width: f64) -> Vec<Item> {
        let mut items = Vec::new();
        let axes = self.paint_axes(width, &mut items);
        let at = |x, y| axes.at(x, y);
        for (index, line) in self.lines.iter().enumerate() {
            paint_line(index, line, self.y.is_log, at, &mut items);
        }
        for (index, mark) in self.published.iter().enumerate() {
            let at = at(mark.x, mark.y);
            let d = format!("M{}m-6-6l12 12m0-12l-12 12", place(at));
            let item =
                Item::new(format!("published.{index}"), "chart-published", Shape::Path { d });
            items.push(item.titled(mark.title.as_str()));
        }
        // Points lie above all lines.
        for (index, line) in self.lines.iter().enumerate() {
            for (number, mark) in line.marks.iter().enumerate() {
                let shape = sign(index, at(mark.x, mark.y));
                let item =
                    Item::new(format!("point.{index}.{number}"), class("point", index), shape);
                let comma = if line.name.is_empty() { "" } else { ", " };
                items.push(item.titled(format!("{}{comma}{}", line.name, mark.title)));
            }
        }
        items
    }

    fn paint_axes(&self, width: f64, items: &mut Vec<Item>) -> Axes<'_> {
        let width = width.max(LEFT + RIGHT + 100.0);
        let (right, floor) = (width - RIGHT, HEIGHT - BOTTOM);
        let axes = Axes { x: &self.x, y: &self.y, left: LEFT, right, top: TOP, floor };
        axes.paint_y(items);
        axes.paint_x(width, items);
        axes
    }
}

/// The band of what is likely, and the line. Points at the bottom of a chart have no band: there it
/// would cover everything below the others. A logarithmic scale has no zero, so the line skips it.
fn paint_line(
    index: usize,
    line: &Series,
    is_log: bool,
    at: impl Fn(f64, f64) -> Point,
    items: &mut Vec<Item>,
) {
    let path =
        |points: &mut dyn Iterator<Item = Point>| points.map(place).collect::<Vec<_>>().join("L");
    let banded = || line.marks.iter().filter(|it| it.y > 0.0);
    let upper = path(&mut banded().map(|it| at(it.x, it.high)));
    let lower = path(&mut banded().rev().map(|it| at(it.x, it.low)));
    let mut middle = String::new();
    for part in line.marks.split(|it| is_log && it.y <= 0.0).filter(|part| !part.is_empty()) {
        middle.extend(["M", &path(&mut part.iter().map(|it| at(it.x, it.y)))]);
    }
    if middle.is_empty() {
        return;
    }
    if !upper.is_empty() {
        let band = Shape::Path { d: format!("M{upper}L{lower}Z") };
        items.push(Item::new(format!("band.{index}"), class("band", index), band));
    }
    let path = Shape::Path { d: middle };
    items.push(Item::new(format!("line.{index}"), class("line", index), path));
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scale(from: f64, to: f64, is_log: bool) -> Scale {
        Scale { from, to, is_log, ..Scale::default() }
    }

    #[test]
    fn every_tenfold_is_as_long_and_nothing_stands_outside() {
        let log = scale(1.0, 10_000.0, true);
        assert_eq!([1.0, 100.0, 0.0, 1e9].map(|it| log.part(it)), [0.0, 0.5, 0.0, 1.0]);
        assert_eq!(scale(2.0, 6.0, false).part(3.0), 0.25);
    }

    #[test]
    fn a_point_can_be_told_by_its_id_and_says_what_it_is() {
        let mark = |x| Mark { x, y: 0.5, low: 0.4, high: 0.6, title: "half".into() };
        let line = Series { name: "r=1".into(), marks: Vec::from([mark(1.0), mark(2.0)]) };
        let (x, y) = (scale(1.0, 2.0, false), scale(0.0, 1.0, false));
        let chart = Chart { x, y, lines: Vec::from([line]), published: Vec::new() };
        let items = chart.items(400.0);
        let point = items.iter().find(|item| item.id == "point.0.1").expect("the second point");
        assert_eq!(point.title.as_deref(), Some("r=1, half"));
        let at = Point::new(400.0 - RIGHT, HEIGHT - BOTTOM - (HEIGHT - TOP - BOTTOM) / 2.0);
        assert_eq!(point.shape, Shape::Circle { at, radius: 4.5 });
    }
}
