//! The curve along which a message travels, from the edge of one tile to the edge of another.

use dynamo_core::Endpoint;

use super::area::Area;
use crate::shape::{Point, place};

/// How far a way bends to its right, and how far its ends are shifted there, so that a response
/// does not meet its request.
const SIDE: f64 = 14.0;
const LANE: f64 = 5.0;
/// The distance between a way and the tiles that it connects.
const CLEAR: f64 = 3.0;
/// The most curves that a way is made of.
const CURVES: usize = 4;

/// How strongly a way bends toward the centre of the ring, and how far to its right.
pub(crate) type Bend = (f64, f64);

pub(super) const STRAIGHT: Bend = (0.0, 0.0);

/// The usual bends of a way, in order of preference.
pub(crate) fn bends(from: Endpoint, to: Endpoint) -> &'static [Bend] {
    match (from, to) {
        (Endpoint::Node(_), Endpoint::Node(_)) => {
            &[(0.45, SIDE), (0.7, SIDE), (1.0, SIDE), (1.3, SIDE), (0.15, SIDE)]
        }
        _ => &[(0.0, SIDE), (0.5, SIDE), (1.0, SIDE)],
    }
}

pub(super) const WIDE_BENDS: u8 = 28;

/// One of the bends that pass a tile on the direct line, or lengthen the way between close
/// neighbours: ever wider, to the right and to the left.
pub(super) fn wide_bend(index: u8) -> Bend {
    let side = 40.0 * f64::from(index / 4 + 1);
    (0.5 * f64::from(index % 2), if index % 4 < 2 { side } else { -side })
}

/// The way of a message: a curve that bends to the right, so that an answer does not meet its
/// question.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Way {
    /// Up to four quadratic Bézier curves, each of which starts where the one before it ends. They
    /// lead from inside one tile to inside the other.
    points: [Point; 2 * CURVES + 1],
    /// The parameter at which each curve ends. The first that ends at 1 is the last.
    joints: [f64; CURVES],
    ends: [Area; 2],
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
        let [start, end] = [from, to].map(|tile| {
            let lane = side.abs().min(LANE).min(tile.height / 5.0);
            tile.at.shifted(-y * lane, x * lane)
        });
        Some(Way::new(&[start, control, end], &[], [from, to]))
    }

    /// A way through a point, with the control points before and after it.
    pub(super) fn through(from: Area, [before, gate, after]: [Point; 3], to: Area) -> Way {
        let first = from.at.distance(gate).max(1.0);
        let joint = first / (first + gate.distance(to.at).max(1.0));
        Way::new(&[from.at, before, gate, after, to.at], &[joint], [from, to])
    }

    /// A way along curves: a start, and then a control point and an end for each.
    pub(super) fn along(points: &[Point], ends: [Area; 2]) -> Way {
        let mut joints = Vec::new();
        let mut total = 0.0;
        for [from, control, to] in points.array_windows().step_by(2) {
            // The length of a curve lies between those of its chord and its control polygon.
            let polygon = from.distance(*control) + control.distance(*to);
            total += f64::midpoint(polygon, from.distance(*to)).max(1.0);
            joints.push(total);
        }
        joints.iter_mut().for_each(|joint| *joint /= total);
        Way::new(points, &joints, ends)
    }

    fn new(points: &[Point], joints: &[f64], ends: [Area; 2]) -> Way {
        let points = std::array::from_fn(|index| points[index.min(points.len() - 1)]);
        let joints = std::array::from_fn(|index| joints.get(index).copied().unwrap_or(1.0));
        let way = Way { points, joints, ends, span: (0.0, 1.0) };
        let (start, end) = way.outside(|tile, at| tile.clearance(at) > CLEAR);
        // Between tiles that touch, it still has a direction.
        let middle = (start + end) / 2.0;
        Way { span: (start.min(middle - 0.005), end.max(middle + 0.005)), ..way }
    }

    /// The first parameter outside the sender, and the last one outside the receiver.
    fn outside(&self, is_outside: impl Fn(&Area, Point) -> bool) -> (f64, f64) {
        // A way of more than two curves is long, and needs finer steps to start at its tile.
        let halvings = if self.joints[1] < 1.0 { 12 } else { 9 };
        let edge = |tile: &Area, mut inside: f64, mut outside: f64| {
            for _ in 0..halvings {
                let middle = (inside + outside) / 2.0;
                *if is_outside(tile, self.point(middle)) { &mut outside } else { &mut inside } =
                    middle;
            }
            outside
        };
        (edge(&self.ends[0], 0.0, 1.0), edge(&self.ends[1], 1.0, 0.0))
    }

    fn parameter(&self, part: f64) -> f64 {
        self.span.0 + (self.span.1 - self.span.0) * part.clamp(0.0, 1.0)
    }

    /// The blossom of the curve that has both parameters: a point on it if they are equal, or else
    /// the control point of the piece between them.
    fn blossom(&self, one: f64, other: f64) -> Point {
        let has_both = |joint: &f64| one.max(other) <= *joint || *joint == 1.0;
        let curve = self.joints.iter().position(has_both).unwrap_or(CURVES - 1);
        let start = curve.checked_sub(1).map_or(0.0, |before| self.joints[before]);
        let [one, other] = [one, other].map(|it| (it - start) / (self.joints[curve] - start));
        let [from, control, to] = [0, 1, 2].map(|it| self.points[2 * curve + it]);
        mix(mix(from, control, one), mix(control, to, one), other)
    }

    fn point(&self, parameter: f64) -> Point {
        self.blossom(parameter, parameter)
    }

    /// The place at this part of the way: 0 is the start, 1 the end.
    pub(crate) fn at(&self, part: f64) -> Point {
        self.point(self.parameter(part))
    }

    /// Points that divide it into so many steps, including both ends.
    pub(crate) fn points(&self, steps: u16) -> impl Iterator<Item = Point> + '_ {
        (0..=steps).map(move |step| self.at(f64::from(step) / f64::from(steps)))
    }

    /// Its approximate length.
    pub(crate) fn length(&self) -> f64 {
        let points = [0.0, 0.35, 0.65, 1.0].map(|part| self.at(part));
        points.windows(2).map(|it| it[0].distance(it[1])).sum()
    }

    /// The direction at a part, with a length of 1.
    fn direction(&self, part: f64) -> (f64, f64) {
        let [before, after] = [-0.002, 0.002].map(|it| self.point(self.parameter(part) + it));
        let length = before.distance(after).max(1e-9);
        ((after.x - before.x) / length, (after.y - before.y) / length)
    }

    /// The part that lies some distance before another.
    pub(crate) fn before(&self, part: f64, distance: f64) -> f64 {
        let earlier = (part - 0.05).max(0.0);
        let speed = self.at(earlier).distance(self.at(part)) / (part - earlier).max(1e-9);
        (part - distance / speed.max(1.0)).max(part / 3.0)
    }

    /// The area of a message of some size that has covered a part of its journey to the part `end`.
    /// It starts and ends outside both tiles; none if it does not fit between them.
    pub(crate) fn carry(&self, size: (f64, f64), part: f64, end: f64) -> Option<Area> {
        let (start, last) =
            self.outside(|tile, at| !tile.overlaps(&Area::new(at, size).grown(1.0)));
        let last = last.min(self.parameter(end));
        (start < last).then(|| Area::new(self.point(start + (last - start) * part), size))
    }

    /// The places of a label to the right and to the left of a part, at a distance from the line.
    pub(crate) fn beside(&self, part: f64, size: (f64, f64), gap: f64) -> [Area; 2] {
        let (at, (x, y)) = (self.at(part), self.direction(part));
        let offset = ((size.0 + 2.0 * gap) * y.abs() + (size.1 + 2.0 * gap) * x.abs()) / 2.0;
        [offset, -offset].map(|it| Area::new(at.shifted(-y * it, x * it), size))
    }

    /// The way as path commands.
    pub(crate) fn path(&self) -> String {
        self.line(1.0)
    }

    /// The way as path commands, up to the fraction `end` of it.
    pub(crate) fn line(&self, end: f64) -> String {
        let (start, end) = (self.span.0, self.parameter(end));
        let mut path = format!("M{}", place(self.point(start)));
        let mut from = start;
        let joints = self.joints.into_iter().filter(|joint| start < *joint && *joint < end);
        for to in joints.chain([end]) {
            path += &format!("Q{} {}", place(self.blossom(from, to)), place(self.point(to)));
            from = to;
        }
        path
    }

    /// A small arrow head at this part of the way, as path commands.
    pub(crate) fn arrow(&self, part: f64, size: f64) -> String {
        let (tip, (x, y)) = (self.at(part), self.direction(self.before(part, size / 2.0)));
        let wing = |side: f64| place(tip.shifted((-x - y * side) * size, (-y + x * side) * size));
        format!("M{}L{}L{}", wing(0.48), place(tip), wing(-0.48))
    }
}

pub(crate) fn mix(from: Point, to: Point, part: f64) -> Point {
    from.shifted((to.x - from.x) * part, (to.y - from.y) * part)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_way_runs_from_edge_to_edge_and_its_response_beside_it() {
        let [one, other] = [100.0, 400.0].map(|x| Area::new(Point::new(x, 100.0), (100.0, 40.0)));
        let way =
            |from, to| Way::between(from, to, Point::default(), (0.0, SIDE)).expect("two places");
        let (there, back) = (way(one, other), way(other, one));
        assert!((2.0..5.0).contains(&one.distance(there.at(0.0))));
        assert!((2.0..5.0).contains(&other.distance(there.at(1.0))));
        assert!(there.at(0.5).y > 105.0 && back.at(0.5).y < 95.0);
        let message = |part| there.carry((80.0, 20.0), part, 1.0).expect("it fits");
        assert!(!message(0.0).overlaps(&one) && !message(1.0).overlaps(&other));
        assert_eq!(there.carry((210.0, 20.0), 0.5, 1.0), None);
    }
}
