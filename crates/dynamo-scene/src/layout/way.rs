//! The curve along which a message travels.

use alloc::format;
use alloc::string::String;

use dynamo_core::Endpoint;

use super::area::Area;
use crate::shape::{Point, place};

/// How far a way is shifted to its right, so that a response does not meet its request.
const SIDE: f64 = 14.0;
/// How far from a node a message appears.
const CLEAR: f64 = 12.0;

/// How strongly a way bends toward the centre of the ring, and how far to its right.
pub(crate) type Bend = (f64, f64);

pub(super) const STRAIGHT: Bend = (0.0, 0.0);

/// The bends of a way, in order of preference. The wide ones pass a node on the line to the centre.
pub(crate) fn bends(from: Endpoint, to: Endpoint) -> impl Iterator<Item = Bend> {
    let pulls = match (from, to) {
        (Endpoint::Node(_), Endpoint::Node(_)) => [0.6, 1.0, 1.3, 0.3],
        _ => [0.0, 0.5, 1.0, 1.5],
    };
    let wide = (2..=7).map(|it| f64::from(it) * 40.0).flat_map(|side| [side, -side]);
    let wide = wide.flat_map(|side| [0.0, 0.5].map(|pull| (pull, side)));
    pulls.into_iter().map(|pull| (pull, SIDE)).chain(wide)
}

/// The way of a message: a curve that bends to the right, so that an answer does not meet its
/// question.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Way {
    /// A quadratic Bézier curve from centre to centre.
    points: [Point; 3],
    /// The parameters at which it leaves the sender and reaches the receiver.
    span: (f64, f64),
}

impl Way {
    pub(crate) fn between(from: Area, to: Area, centre: Point, (pull, side): Bend) -> Option<Way> {
        let length = from.at.distance(to.at);
        if length < 1.0 {
            return None;
        }
        let (x, y) = ((to.at.x - from.at.x) / length, (to.at.y - from.at.y) / length);
        // Close neighbours would otherwise be joined by a long loop.
        let middle = mix(from.at, to.at, 0.5);
        let pull = pull.min((length + 20.0) / middle.distance(centre).max(1.0));
        let control = mix(middle, centre, pull).shifted(-y * side, x * side);
        let clear = if side == 0.0 { 3.0 } else { CLEAR };
        let hidden = |end: Area| {
            let reach = end.reach(control.x - end.at.x, control.y - end.at.y) + clear;
            (reach / (2.0 * end.at.distance(control)).max(1.0)).min(if side == 0.0 {
                0.49
            } else {
                0.42
            })
        };
        Some(Way { points: [from.at, control, to.at], span: (hidden(from), 1.0 - hidden(to)) })
    }

    fn parameter(&self, part: f64) -> f64 {
        self.span.0 + (self.span.1 - self.span.0) * part.clamp(0.0, 1.0)
    }

    /// The curve's blossom: a point on it if both parameters are equal, or else the control point
    /// of the piece between them.
    fn blossom(&self, one: f64, other: f64) -> Point {
        let [from, control, to] = self.points;
        mix(mix(from, control, one), mix(control, to, one), other)
    }

    fn piece(&self, from: f64, to: f64) -> String {
        let [a, b, c] =
            [(from, from), (from, to), (to, to)].map(|(a, b)| place(self.blossom(a, b)));
        format!("M{a}Q{b} {c}")
    }

    /// The place at this part of the way: 0 is the start, 1 the end.
    pub fn at(&self, part: f64) -> Point {
        self.blossom(self.parameter(part), self.parameter(part))
    }

    /// The way as path commands.
    pub fn path(&self) -> String {
        self.piece(self.span.0, self.span.1)
    }

    /// The way from the sender's centre up to a part of it, or else to the receiver's centre. It is
    /// meant to be drawn below both.
    pub(crate) fn line(&self, end: Option<f64>) -> String {
        self.piece(0.0, end.map_or(1.0, |part| self.parameter(part)))
    }

    /// A small arrow head at this part of the way, as path commands.
    pub fn arrow(&self, part: f64, size: f64) -> String {
        let (tip, parameter) = (self.at(part), self.parameter(part));
        let (before, after) = (self.blossom(parameter, 0.0), self.blossom(parameter, 1.0));
        let scale = size / before.distance(after).max(1e-9);
        let (x, y) = ((after.x - before.x) * scale, (after.y - before.y) * scale);
        let wing = |side: f64| place(tip.shifted(-x - y * side, -y + x * side));
        format!("M{}L{}L{}", wing(0.48), place(tip), wing(-0.48))
    }
}

fn mix(from: Point, to: Point, part: f64) -> Point {
    from.shifted((to.x - from.x) * part, (to.y - from.y) * part)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_way_runs_between_two_tiles_and_its_response_beside_it() {
        let [one, other] = [100.0, 400.0].map(|x| Area::new(Point::new(x, 100.0), (100.0, 40.0)));
        let way =
            |from, to| Way::between(from, to, Point::default(), (0.0, SIDE)).expect("two places");
        let (there, back) = (way(one, other), way(other, one));
        assert!((1.0..20.0).contains(&one.distance(there.at(0.0))));
        assert!((1.0..20.0).contains(&other.distance(there.at(1.0))));
        assert!(there.at(0.5).y > 105.0 && back.at(0.5).y < 95.0);
    }
}
