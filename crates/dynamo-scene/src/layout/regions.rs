//! The regions of a partition's sides. Each is a sector of the picture that contains neighbouring
//! nodes. A side whose nodes are not neighbours has several.
//!
//! In All keys the sectors end at the ring: a key's position says nothing about its replicas' sides.

use std::f64::consts::TAU;

use dynamo_analysis::overview::Mode;
use dynamo_sim::View;

use super::area::Area;
use super::plan::{Place, Plan, Region};
use super::{around, clockwise, turn};
use crate::shape::Point;

/// The angles by which a boundary may bend at the ring, in order of preference.
const TURNS: [f64; 9] = [0.0, 0.3, -0.3, 0.55, -0.55, 0.8, -0.8, 1.05, -1.05];
/// The number of points inside the ring at which it may bend.
const INSIDE: usize = 14;
/// With more regions or clients than this, boundaries stay straight.
const MOST_BENT: usize = 6;
/// The number of lines that approximate an arc of the ring.
const ARC_STEPS: u8 = 32;

/// Where a boundary bends, as a part of the ring's radius, and by which angle.
type Bend = (f64, f64);
const STRAIGHT: Bend = (1.0, 0.0);

/// The bends of a boundary at an angle. The last ones lead straight up, down or sideways from
/// inside the ring, where only a narrow gap is left between a client and a node.
fn bends(angle: f64) -> impl Iterator<Item = Bend> {
    let upright = turn(angle, if libm::cos(angle) > 0.0 { 0.0 } else { TAU / 2.0 });
    let level = turn(angle, if libm::sin(angle) > 0.0 { TAU / 4.0 } else { -TAU / 4.0 });
    (0..TURNS.len() + 2 * INSIDE).map(move |index| match index.checked_sub(TURNS.len()) {
        None => (1.0, TURNS[index]),
        Some(it) => (1.0 - 0.03 * (it % INSIDE) as f64, [upright, level][it / INSIDE]),
    })
}

/// The regions clockwise; none if all nodes are on one side. Their boundaries bend around the
/// clients, or else as far away from one side as they can.
pub(super) fn place(view: &View, plan: &Plan, widest: Option<usize>) -> Vec<Region> {
    let (order, count) = (&plan.order, plan.order.len());
    let side = |index: usize| plan.sides.side(order[index % count].1);
    let is_small = |index: usize| plan.emphasis.small.contains(&order[index % count].1);
    let starts: Vec<(f64, usize)> = (0..count)
        .filter(|last| side(*last) != side(last + 1))
        .map(|last| {
            let next = order[(last + 1) % count].0 + if last + 1 == count { TAU } else { 0.0 };
            // Halfway to a small node, a boundary would cross the tile.
            let angle = match (is_small(last), is_small(last + 1)) {
                (false, true) => order[last].0 + plan.emphasis.sector / 2.0,
                (true, false) => next - plan.emphasis.sector / 2.0,
                _ => (order[last].0 + next) / 2.0,
            };
            (angle, side(last + 1))
        })
        .collect();
    let mut chosen = vec![STRAIGHT; starts.len()];
    if starts.len().max(plan.clients.len()) <= MOST_BENT {
        let reached: Vec<_> =
            plan.clients.keys().map(|it| plan.sides.reached_by(view, *it)).collect();
        for index in 0..starts.len() {
            let (angle, side) = starts[index];
            let mut best = (i32::MAX, STRAIGHT);
            for bend in bends(angle) {
                chosen[index] = bend;
                let regions = regions(plan, &starts, &chosen);
                let is_astray = |(place, sides): &(&Place, &Vec<usize>)| {
                    let side = side_of(&regions, &place.area);
                    side.is_none_or(|it| !sides.is_empty() && !sides.contains(&it))
                };
                let shift = || 100.0 * turn(angle, plan.bearing(regions[index].boundary[3]));
                let cost = match widest {
                    Some(widest) => (if side == widest { shift() } else { -shift() }) as i32,
                    None => plan.clients.values().zip(&reached).filter(is_astray).count() as i32,
                };
                if cost < best.0 && (bend == STRAIGHT || is_clear(plan, &regions, index)) {
                    best = (cost, bend);
                }
                if widest.is_none() && best.0 == 0 {
                    break;
                }
            }
            chosen[index] = best.1;
        }
    }
    regions(plan, &starts, &chosen)
}

/// The side that contains all of an area.
pub(crate) fn side_of(regions: &[Region], area: &Area) -> Option<usize> {
    let is_whole = !regions.iter().any(|it| area.grown(3.0).is_crossed_by(&it.boundary));
    regions.iter().find(|it| is_whole && it.contains(area.at)).map(|it| it.side)
}

/// Whether a bent boundary leaves each node on its side and keeps away from the other boundaries.
fn is_clear(plan: &Plan, regions: &[Region], index: usize) -> bool {
    let Region { angle, boundary, .. } = &regions[index];
    let shift = turn(*angle, plan.bearing(boundary[3]));
    let is_passed = |other: &Region| {
        let apart = turn(*angle, other.angle);
        apart * shift > 0.0 && apart.abs() < 2.2 * shift.abs()
    };
    let is_on_its_side = |(node, spot): (&dynamo_core::NodeId, &super::Spot)| {
        let mut here = regions.iter().filter(|it| it.contains(spot.at));
        here.next().is_some_and(|it| it.side == plan.sides.side(*node)) && here.next().is_none()
    };
    plan.nodes.iter().all(is_on_its_side)
        && !regions.iter().any(is_passed)
        && !plan.seats().any(|it| it.is_crossed_by(&boundary[2..]))
}

fn regions(plan: &Plan, starts: &[(f64, usize)], bends: &[Bend]) -> Vec<Region> {
    let inner = (plan.orbit - plan.detail.reach() * if plan.detail.has_body() { 1.0 } else { 3.2 })
        .max(1.0);
    // Two boundaries meet off centre, so that fewer messages of the larger side cross the smaller.
    let apex = match starts {
        [(one, _), (other, _)] => {
            let half = turn(*one, *other) / 2.0;
            plan.polar(one + half, inner * libm::cos(half) * 0.75)
        }
        _ => plan.centre,
    };
    let boundary = |index: usize| {
        let (angle, (part, bend)) = (starts[index % starts.len()].0, bends[index % starts.len()]);
        if plan.size.mode == Mode::Keys {
            let end = plan.polar(angle, plan.band - plan.half - 4.0);
            return [apex, plan.polar(angle, inner), end, end];
        }
        let knee =
            plan.size.area().grown(-1.0).nearest(plan.polar(angle, (plan.band * part).max(inner)));
        [apex, plan.polar(angle, inner), knee, to_edge(plan, knee, angle + bend)]
    };
    let region = |(index, &(angle, side)): (usize, &(f64, usize))| {
        let outline = outline(plan, &boundary(index), &boundary(index + 1));
        Region { side, angle, boundary: boundary(index), outline }
    };
    starts.iter().enumerate().map(region).collect()
}

fn to_edge(plan: &Plan, from: Point, angle: f64) -> Point {
    let steps = |at: f64, step: f64, end: f64| if step > 0.0 { end - at } else { at } / step.abs();
    let (x, y) = (libm::sin(angle), -libm::cos(angle));
    around(from, angle, steps(from.x, x, plan.size.width).min(steps(from.y, y, plan.size.height)))
}

/// The polygon between two boundaries and the edge of the picture.
fn outline(plan: &Plan, first: &[Point; 4], second: &[Point; 4]) -> Vec<Point> {
    let from = plan.bearing(first[3]);
    let after = |at: &Point| clockwise(from, plan.bearing(*at));
    if plan.size.mode == Mode::Keys {
        let step = after(&second[3]) / f64::from(ARC_STEPS);
        let arc = (0..=ARC_STEPS).map(|it| plan.polar(from + step * f64::from(it), plan.band));
        return first.iter().copied().chain(arc).chain(second.iter().rev().copied()).collect();
    }
    let mut corners = plan.size.area().corners();
    let nearest = (0..4).min_by_key(|it| after(&corners[*it]).to_bits());
    corners.rotate_left(nearest.unwrap_or(0));
    let passed = corners.into_iter().filter(|at| after(at) < after(&second[3]));
    first.iter().copied().chain(passed).chain(second.iter().rev().copied()).collect()
}
