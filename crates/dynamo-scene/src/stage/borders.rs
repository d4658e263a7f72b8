//! The line between the sides of a network partition. It runs wherever the two nearest nodes are on
//! different sides, so it separates any groups in any layout.

use alloc::vec::Vec;

use crate::layout::CENTRE;
use crate::shape::Point;

/// A straight piece of the line.
pub(super) struct Border {
    pub from: Point,
    pub to: Point,
    /// The unit vector across it, from the earlier group to the later one.
    pub across: Point,
}

/// The borders between nodes, given with the numbers of their groups, within a circle.
pub(super) fn borders(nodes: &[(usize, Point)], radius: f64) -> Vec<Border> {
    let mut all = Vec::new();
    for (group, a) in nodes {
        let others = nodes.iter().filter(|(other, _)| other > group);
        all.extend(others.filter_map(|(_, b)| border(*a, *b, nodes, radius)));
    }
    all
}

/// The part of the bisector of two nodes to which no other node is nearer.
fn border(a: Point, b: Point, nodes: &[(usize, Point)], radius: f64) -> Option<Border> {
    let length = a.distance(b).max(1.0);
    let across = Point::new((b.x - a.x) / length, (b.y - a.y) / length);
    let middle = Point::new((a.x + b.x) / 2.0, (a.y + b.y) / 2.0);
    // A point's offset along the bisector, and its squared distance from the middle.
    let measure = |at: Point| {
        let (x, y) = (at.x - middle.x, at.y - middle.y);
        (y * across.x - x * across.y, x * x + y * y)
    };
    let (foot, square) = measure(CENTRE);
    let reach = libm::sqrt((radius * radius - square + foot * foot).max(0.0));
    let (mut from, mut to) = (foot - reach, foot + reach);
    for (_, other) in nodes.iter().filter(|(_, at)| *at != a && *at != b) {
        let (along, square) = measure(*other);
        let limit = (square - length * length / 4.0) / (2.0 * along);
        match along.is_sign_positive() {
            true => to = to.min(limit),
            false => from = from.max(limit),
        }
        if to - from < 1.0 {
            return None;
        }
    }
    let at = |along: f64| middle.shifted(-across.y * along, across.x * along);
    Some(Border { from: at(from), to: at(to), across })
}
