//! The scales, grid lines, labels and bars of every chart.

use super::{Scale, TYPE};
use crate::shape::{Anchor, Item, Point, Shape, number, place};
use crate::text::text_width;

impl Scale {
    /// From zero to a round number that is at least `most`, in at most five steps.
    pub fn linear(most: f64, label: &dyn Fn(f64) -> String) -> Scale {
        let most = if most > 0.0 { most } else { 1.0 };
        let unit = libm::pow(10.0, libm::log10(most / 5.0).floor());
        let step =
            unit * [1.0, 2.0, 5.0].into_iter().find(|it| most <= 5.0 * it * unit).unwrap_or(10.0);
        let steps = (most / step).ceil();
        let tick = |index: u8| {
            let value = f64::from(index) * step;
            (value, if index == 0 { "0".into() } else { label(value) })
        };
        Scale { to: steps * step, ticks: (0..=steps as u8).map(tick).collect(), ..Scale::default() }
    }
}

/// Two scales on a rectangle, in pixels.
#[derive(Clone, Copy, Debug)]
pub struct Axes<'a> {
    /// The horizontal scale.
    pub x: &'a Scale,
    /// The vertical scale.
    pub y: &'a Scale,
    /// The left edge. Without room to its left, the vertical scale is labelled above its lines.
    pub left: f64,
    /// The right edge.
    pub right: f64,
    /// The upper edge.
    pub top: f64,
    /// The lower edge.
    pub floor: f64,
}

/// Adds a shape whose ID is its position.
pub fn add(items: &mut Vec<Item>, class: &str, shape: Shape) {
    items.push(Item::new(format!("{}", items.len()), class, shape));
}

/// Adds a line of text.
pub fn write(items: &mut Vec<Item>, class: &str, (x, y): (f64, f64), text: &str, anchor: Anchor) {
    add(items, class, Shape::Text { at: Point::new(x, y), text: text.into(), size: TYPE, anchor });
}

/// A rectangle as path commands, so that many bars can be one element.
pub fn rectangle(left: f64, top: f64, width: f64, height: f64) -> String {
    let (at, width) = (place(Point::new(left, top)), number(width));
    format!("M{at}h{width}v{}h-{width}z", number(height))
}

impl Axes<'_> {
    /// Where a pair of values is drawn.
    pub fn at(&self, x: f64, y: f64) -> Point {
        Point {
            x: self.left + self.x.part(x) * (self.right - self.left),
            y: self.floor - self.y.part(y) * (self.floor - self.top),
        }
    }

    /// The vertical scale: a grid line and a label for each tick, and its title above.
    pub fn paint_y(&self, items: &mut Vec<Item>) {
        for (value, label) in &self.y.ticks {
            let from = self.at(self.x.from, *value);
            add(items, "chart-grid", Shape::Line { from, to: Point::new(self.right, from.y) });
            let beside = match self.left > 0.0 {
                true => (self.left - 8.0, from.y),
                false => (self.right, from.y - TYPE * 0.75),
            };
            if !label.is_empty() {
                write(items, "chart-text", beside, label, Anchor::End);
            }
        }
        if !self.y.title.is_empty() {
            write(items, "chart-text", (4.0, self.top - 17.0), &self.y.title, Anchor::Start);
        }
    }

    /// The horizontal scale: a mark and a label for each tick, and its title below. Labels stay
    /// within a chart of this width.
    pub fn paint_x(&self, width: f64, items: &mut Vec<Item>) {
        for (value, label) in &self.x.ticks {
            let from = self.at(*value, self.y.from);
            add(items, "chart-grid", Shape::Line { from, to: from.shifted(0.0, 3.0) });
            let half = text_width(label, TYPE * 0.9) / 2.0;
            let x = from.x.min(width - half).max(half);
            write(items, "chart-text", (x, self.floor + 10.0), label, Anchor::Middle);
        }
        if !self.x.title.is_empty() {
            write(items, "chart-text", (self.right, self.floor + 30.0), &self.x.title, Anchor::End);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_linear_scale_ends_at_a_round_number_in_at_most_five_steps() {
        for (most, end) in
            [(0.0, 1.0), (0.37, 0.4), (4.0, 4.0), (11.0, 15.0), (130.0, 150.0), (501.0, 600.0)]
        {
            let scale = Scale::linear(most, &number);
            assert_eq!(number(scale.to), number(end));
            assert!((3..=6).contains(&scale.ticks.len()), "{scale:?}");
            assert_eq!(scale.ticks.last().map(|it| it.0), Some(scale.to));
        }
    }
}
