//! The curves that a message can take among boxes. One that stays in a data centre stays in its box,
//! and all others cross the corridor.

use dynamo_core::Endpoint;

use crate::layout::Way;
use crate::layout::area::Area;
use crate::layout::plan::Plan;
use crate::layout::sites::{Boxes, Site, edge};
use crate::layout::way::mix;
use crate::shape::Point;

/// How far a response is from its request.
const APART: f64 = 4.0;
/// How far toward the other end a way leaves its tile, as shares of the distance between them. The
/// ways of one tile thus fan out.
const LEANS: [f64; 3] = [0.1, 0.0, -0.1];

/// A tile at the end of a way.
#[derive(Clone, Copy)]
struct End<'a> {
    area: Area,
    site: Option<&'a Site>,
}

/// What tells the ways between two tiles apart.
#[derive(Clone, Copy)]
struct Course {
    lean: f64,
    /// [`APART`], with the sign of the message's direction.
    offset: f64,
}

impl Course {
    /// Where a way leaves a tile through its bottom (1) or its top (-1).
    fn port(self, tile: &Area, direction: f64, toward: f64, shift: f64) -> Point {
        let most = (tile.width / 2.0 - 12.0 - APART).max(0.0);
        let lean = (self.lean * (toward - tile.at.x)).clamp(-most, most);
        let shift = shift * (tile.width / 30.0).min(1.0);
        Point::new(tile.at.x + lean + shift, edge(tile, direction) - direction)
    }
}

impl Plan {
    /// The ways between two tiles, from the best. There are none on a ring.
    pub(in crate::layout) fn ways_in_boxes(
        &self,
        [from, to]: [Endpoint; 2],
        areas: [Area; 2],
    ) -> impl Iterator<Item = Way> {
        // The curves are made from the client, or else from the lower node.
        let rank = |end: Endpoint| (matches!(end, Endpoint::Node(_)), end);
        let is_reversed = rank(from) > rank(to);
        let (first, second) = if is_reversed { (1, 0) } else { (0, 1) };
        let endpoints = [from, to];
        let boxes = self.boxes.iter().filter(move |_| from != to);
        let curves = boxes.flat_map(move |boxes| {
            let end =
                |index: usize| End { area: areas[index], site: boxes.site_of(endpoints[index]) };
            let ends = [end(first), end(second)];
            LEANS.into_iter().flat_map(move |lean| {
                let course = Course { lean, offset: if is_reversed { -APART } else { APART } };
                match endpoints[first] {
                    Endpoint::Client(_) => self.curves_of_client(boxes, ends, course),
                    Endpoint::Node(_) => curves_of_nodes(boxes, ends, course),
                }
            })
        });
        curves.map(move |mut points| {
            if is_reversed {
                points.reverse();
            }
            Way::along(&points, areas)
        })
    }

    fn curves_of_client(
        &self,
        boxes: &Boxes,
        [client, node]: [End<'_>; 2],
        course: Course,
    ) -> Vec<Vec<Point>> {
        let Some(site) = node.site else { return Vec::new() };
        let Some(home) = client.site else {
            return from_outskirts(boxes, client.area, (node.area, site), course);
        };
        if home.centre.zone == site.centre.zone {
            return at_home(client.area, (node.area, site), course);
        }
        let start = course.port(&client.area, home.facing, node.area.at.x, course.offset);
        let end = course.port(&node.area, site.facing, client.area.at.x, course.offset);
        let mut gates = self.gates(home);
        let detour = |x: &f64| 2.0 * (x - start.x).abs() + (x - end.x).abs();
        gates.sort_by(|one, other| detour(one).total_cmp(&detour(other)));
        let mut curves = Vec::new();
        for x in gates.into_iter().take(3) {
            let [entry, exit] =
                [-home.facing, home.facing].map(|side| Point::new(x, edge(&home.row, side)));
            let lane = entry.y - home.facing * home.outer_lane() / 2.0;
            // A gate that is not in front of the client is reached along the lane.
            let reach = (client.area.width / 2.0 - 24.0).max(0.0);
            let across = (x - client.area.at.x).clamp(-reach, reach);
            let start = Point::new(client.area.at.x + across, start.y);
            for y in corridor_heights(boxes, course.offset) {
                let turn = Point::new(f64::midpoint(x, end.x), y);
                let through = [start, Point::new(x, lane), entry, mix(entry, exit, 0.5), exit];
                curves.push(
                    [&through[..], &[Point::new(x, y), turn, Point::new(end.x, y), end]].concat(),
                );
            }
        }
        curves
    }

    /// The middles of the gaps in the row of a box, and those at its ends.
    fn gates(&self, site: &Site) -> Vec<f64> {
        let named = site.centre.nodes.iter().filter(|node| !self.emphasis.is_dot(**node));
        let mut left = site.frame.left();
        let mut gates = Vec::new();
        for tile in named.filter_map(|node| self.port((*node).into())) {
            gates.push(f64::midpoint(left, tile.left()));
            left = tile.right();
        }
        gates.push(f64::midpoint(left, site.frame.right()));
        gates
    }
}

/// The heights at which a way can run along the corridor.
fn corridor_heights(boxes: &Boxes, offset: f64) -> [f64; 3] {
    let corridor = boxes.corridor;
    [0.45, 0.2, 0.75].map(|share| corridor.top() + share * corridor.height + offset / 2.0)
}

/// Two curves that leave one point and reach another vertically, with control points at these heights.
fn upright(from: Point, [first, second]: [f64; 2], to: Point) -> Vec<Point> {
    let before = Point::new(from.x, first);
    let after = Point::new(to.x, second);
    vec![from, before, mix(before, after, 0.5), after, to]
}

/// Curves that sway from one point to another, from the straightest to the one that keeps longest to
/// a height.
fn swaying(from: Point, middle: f64, to: Point) -> Vec<Vec<Point>> {
    let curve = |share: f64| {
        let heights = [from.y, to.y].map(|y| y + (middle - y) * share);
        upright(from, heights, to)
    };
    [0.6, 0.85, 1.0].map(curve).into()
}

fn curves_of_nodes(boxes: &Boxes, [one, other]: [End<'_>; 2], course: Course) -> Vec<Vec<Point>> {
    let (Some(site), Some(other_site)) = (one.site, other.site) else { return Vec::new() };
    let across = other.area.at.x - one.area.at.x;
    if site.facing != other_site.facing {
        let from = course.port(&one.area, site.facing, other.area.at.x, course.offset);
        let to = course.port(&other.area, other_site.facing, one.area.at.x, course.offset);
        let middle = boxes.corridor.at.y - course.offset * across.signum() * site.facing / 2.0;
        return swaying(from, middle, to);
    }
    // Of two loops between the same tiles, one lies inside the other.
    let inward = course.offset * across.signum();
    let from = course.port(&one.area, site.facing, other.area.at.x, inward);
    let to = course.port(&other.area, site.facing, one.area.at.x, -inward);
    // The rest of the corridor is left to the ways into a lower box.
    let upper_part = if boxes.sites.iter().any(|site| site.facing < 0.0) { 0.6 } else { 0.9 };
    let (start, room, span) = match site.centre.zone == other_site.centre.zone {
        true => (edge(&site.row, site.facing), site.inner_lane(), site.frame.width),
        false => (boxes.corridor.top(), upper_part * boxes.corridor.height, boxes.corridor.width),
    };
    // A longer way passes outside the shorter ones.
    let usual = 0.4 + 0.45 * across.abs() / span;
    let curve = |share: f64| {
        let y = start + site.facing * (room * share - course.offset / 2.0);
        upright(from, [y, y], to)
    };
    [usual, 0.85, 0.3].map(curve).into()
}

/// From a client to a node of its own box, through the outer lane.
fn at_home(client: Area, (node, site): (Area, &Site), course: Course) -> Vec<Vec<Point>> {
    let across = node.at.x - client.at.x;
    let from = course.port(&client, site.facing, node.at.x, course.offset);
    let to = course.port(&node, -site.facing, client.at.x, course.offset);
    let mut curves = Vec::new();
    if across.abs() > client.width / 2.0 + 24.0 {
        let x = client.at.x + across.signum() * (client.width / 2.0 - 1.0);
        let y = client.at.y - course.offset * across.signum() * site.facing;
        for y in [y, y + site.facing * (client.height / 2.0 - 12.0).max(0.0)] {
            curves.push(vec![Point::new(x, y), Point::new(to.x, y), to]);
        }
    }
    let lane = edge(&site.row, -site.facing) - site.facing * site.outer_lane() / 2.0;
    curves.extend(swaying(from, lane, to));
    curves
}

/// From a client outside the boxes to a node, through the corridor.
fn from_outskirts(
    boxes: &Boxes,
    client: Area,
    (node, site): (Area, &Site),
    course: Course,
) -> Vec<Vec<Point>> {
    let to = course.port(&node, site.facing, client.at.x, course.offset);
    let mut curves = Vec::new();
    for y in corridor_heights(boxes, course.offset) {
        let direction = (y - client.at.y).signum();
        if (y - client.at.y).abs() < client.height / 2.0 + 4.0 {
            let y = y.clamp(client.top() + 6.0, client.bottom() - 6.0);
            curves.push(upright(Point::new(client.at.x, y), [y, y], to));
            continue;
        }
        let from = course.port(&client, direction, node.at.x, course.offset);
        curves.push(upright(from, [y, y], to));
        // Past other clients in its column, on the side of the boxes.
        let side = Point::new(client.left() + 1.0, client.at.y + course.offset);
        let bend = Point::new(client.left() - 5.0, y - direction * 8.0);
        let tail = upright(bend, [y, y], to);
        curves.push([&[side, Point::new(bend.x, side.y)], &tail[..]].concat());
    }
    curves
}
