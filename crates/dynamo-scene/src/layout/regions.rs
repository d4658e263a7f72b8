//! The regions of a partition's sides and of zones. Each is a sector of the picture that contains
//! neighbouring nodes and their cards. A side whose nodes are not neighbours has several.

use alloc::vec::Vec;
use core::f64::consts::TAU;

use dynamo_core::{NodeId, Zone};

use super::area::{Area, contains};
use super::nodes::Nodes;
use super::seats::{Seat, Size};
use super::{CENTRE, FIELD, WIDTH, bearing, clockwise, polar, turn};
use crate::shape::Point;

/// The least angle between a straight boundary and a seat.
const MARGIN: f64 = 0.012;

/// What the nodes of a region have in common.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Group {
    pub side: usize,
    /// None if the cluster has one zone.
    pub zone: Option<Zone>,
}

pub(crate) struct Region {
    pub group: Group,
    /// The line between it and the region before it, from the inside to the edge of the picture.
    pub boundary: Vec<Point>,
    pub outline: Vec<Point>,
}

impl Region {
    pub fn contains(&self, at: Point) -> bool {
        contains(&self.outline, at)
    }
}

/// The regions clockwise; none if all nodes are in one group.
pub(super) fn place(nodes: &Nodes, size: &Size, group: &dyn Fn(NodeId) -> Group) -> Vec<Region> {
    let groups: Vec<Group> = nodes.order.iter().map(|(_, node)| group(*node)).collect();
    let count = groups.len();
    let orbit = nodes.spots.values().map(|it| it.at.distance(CENTRE)).fold(size.band, f64::min);
    let mut regions: Vec<Region> = (0..count)
        .filter(|last| groups[*last] != groups[(last + 1) % count])
        .map(|last| Region {
            group: groups[(last + 1) % count].clone(),
            boundary: boundary(nodes, last, orbit - nodes.radius, size),
            outline: Vec::new(),
        })
        .collect();
    // Two boundaries meet off centre, so that fewer messages of the larger side cross the smaller.
    let apex = match regions.as_slice() {
        [one, other] => {
            let (a, b) = (one.boundary[0], other.boundary[0]);
            CENTRE.shifted((a.x + b.x - 2.0 * CENTRE.x) * 0.4, (a.y + b.y - 2.0 * CENTRE.y) * 0.4)
        }
        _ => CENTRE,
    };
    regions.iter_mut().for_each(|region| region.boundary.insert(0, apex));
    for index in 0..regions.len() {
        let next = &regions[(index + 1) % regions.len()];
        regions[index].outline = outline(&regions[index].boundary, &next.boundary);
    }
    regions
}

/// The line after the node with this index: between the nodes, then between their seats.
fn boundary(nodes: &Nodes, index: usize, start: f64, size: &Size) -> Vec<Point> {
    let Nodes { order, seats, .. } = nodes;
    let wrap = |index: usize, count: usize| if index == count { TAU } else { 0.0 };
    let next = order[(index + 1) % order.len()].0 + wrap(index + 1, order.len());
    let mut angle = (order[index].0 + next) / 2.0;
    let mut before = index;
    if seats.len() != order.len() {
        angle %= TAU;
        before = ((angle / TAU * seats.len() as f64) as usize).min(seats.len() - 1);
    }
    let (a, mut b) = (seats[before], seats[(before + 1) % seats.len()]);
    b.angle += wrap(before + 1, seats.len());
    let radius = size.clear - 2.0;
    let (from, to) = (extent(&a).1 + MARGIN, extent(&b).0 - MARGIN);
    let (exit, direction) = if from <= to {
        let exit = angle.max(from).min(to);
        (exit, polar(exit, 1.0).shifted(-CENTRE.x, -CENTRE.y))
    } else {
        let (at, direction) = alley(&a.area, &b.area, radius);
        (angle + turn(angle, bearing(at)), direction)
    };
    let steps = libm::ceil((exit - angle).abs() / 0.1).max(1.0);
    let mut line = Vec::from([polar(angle, start)]);
    let arc = (0..=steps as usize).map(|step| angle + (exit - angle) * step as f64 / steps);
    line.extend(arc.map(|angle| polar(angle, radius)));
    line.push(to_edge(polar(exit, radius), direction));
    line
}

/// The first and the last angle that a seat covers.
fn extent(seat: &Seat) -> (f64, f64) {
    let angles = seat.area.corners().map(|at| seat.angle + turn(seat.angle, bearing(at)));
    angles.into_iter().fold((f64::MAX, f64::MIN), |(from, to), it| (from.min(it), to.max(it)))
}

/// Where the gap between two clockwise neighbours meets a circle, and its outward direction.
fn alley(a: &Area, b: &Area, radius: f64) -> (Point, Point) {
    let middle = ((a.at.x + b.at.x) / 2.0 - CENTRE.x, (a.at.y + b.at.y) / 2.0 - CENTRE.y);
    let other = |known: f64| libm::sqrt((radius * radius - known * known).max(0.0));
    let (x, y) = a.gaps(b);
    if x > y {
        let sign = if a.at.x < b.at.x { -1.0 } else { 1.0 };
        (CENTRE.shifted(middle.0, sign * other(middle.0)), Point::new(0.0, sign))
    } else {
        let sign = if a.at.y < b.at.y { 1.0 } else { -1.0 };
        (CENTRE.shifted(sign * other(middle.1), middle.1), Point::new(sign, 0.0))
    }
}

fn to_edge(from: Point, direction: Point) -> Point {
    let steps = |at: f64, step: f64, end: f64| if step > 0.0 { end - at } else { at } / step.abs();
    let steps = steps(from.x, direction.x, WIDTH).min(steps(from.y, direction.y, FIELD));
    from.shifted(direction.x * steps, direction.y * steps)
}

/// The polygon between two boundaries and the edge of the picture.
fn outline(first: &[Point], second: &[Point]) -> Vec<Point> {
    let end = |line: &[Point]| line.last().map_or(0.0, |at| bearing(*at));
    let (from, sweep) = (end(first), clockwise(end(first), end(second)));
    let mut corners = Area::new(CENTRE, (WIDTH, FIELD)).corners();
    let after = |at: &Point| clockwise(from, bearing(*at));
    let nearest = (0..4).min_by_key(|it| after(&corners[*it]).to_bits());
    corners.rotate_left(nearest.unwrap_or(0));
    let passed = corners.into_iter().filter(|at| after(at) < sweep);
    first.iter().copied().chain(passed).chain(second.iter().rev().copied()).collect()
}
