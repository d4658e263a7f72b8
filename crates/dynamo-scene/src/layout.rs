//! Where everything is, for a picture of a given size in CSS pixels. Angles run clockwise from the
//! top.
//!
//! ```text
//! level of detail, ring and nodes -> clients -> regions of a partition -> (tiles) -> ways
//! ```
//!
//! Two or three data centres have a placement of their own in One key: see `boxes.rs`.
//! The ring and the nodes depend only on the size and the membership, and with a lens on its key.
//! Clients that have [`Seats`] keep them wherever a partition lets them.
//! A smaller picture shows less detail, and its text keeps its size.

pub(crate) mod area;
mod arrange;
mod boxes;
mod clients;
pub(crate) mod detail;
mod lens;
pub(crate) mod nodes;
pub(crate) mod plan;
pub(crate) mod regions;
mod route;
mod seats;
pub(crate) mod sites;
pub(crate) mod way;

use dynamo_analysis::overview::Mode;
use dynamo_core::collections::Map;
use std::f64::consts::TAU;

use dynamo_core::ring::Position;
use dynamo_core::{ClientId, NodeId, RequestId};
use dynamo_sim::View;

use crate::shape::{Point, number, place};
use area::Area;
use detail::Detail;
pub use seats::Seats;
pub(crate) use way::Way;

/// The width of a scene of the default size.
pub const WIDTH: f64 = 700.0;
/// The height of a scene of the default size.
pub const HEIGHT: f64 = 620.0;
/// The centre of the ring at the default size.
pub const CENTRE: Point = Point::new(350.0, 320.0);
/// The radius of the ring at the default size.
pub const BAND: f64 = 232.0;
/// The distance that everything keeps from the edge of the picture.
pub(crate) const MARGIN: f64 = 4.0;

/// The size of a picture in CSS pixels, and the mode that it is laid out for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Size {
    /// Its width.
    pub width: f64,
    /// Its height.
    pub height: f64,
    /// Its mode.
    pub mode: Mode,
    /// The key whose nodes get the room, if there is too little for all.
    pub lens: Option<Lens>,
    /// The places that clients keep. Without them, each state of the network places them anew.
    pub seats: Seats,
    /// The request that is explained. Other requests, keys and clients are then left out.
    pub explained: Option<RequestId>,
}

/// What decides the seats of a magnified ring.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Lens {
    /// The position of the key.
    pub key: Position,
    /// The size of the stage while no panel takes a part of it. A picture of another size has the
    /// same seats, in more or less detail.
    pub room: (f64, f64),
    /// Whether the user has asked for the true ring.
    pub is_to_scale: bool,
}

/// The nodes that have given their room to those of a key, clockwise.
pub fn small_nodes(view: &View, size: Size) -> Vec<NodeId> {
    match boxes::place(view, size) {
        Some(plan) => plan.emphasis.small,
        None => lens::place(view, size).1.small,
    }
}

/// Whether a view is drawn as the boxes of its data centres, and not as a ring.
pub fn has_boxes(view: &View, size: Size) -> bool {
    boxes::place(view, size).is_some()
}

impl Size {
    /// A picture of one key.
    pub const fn new(width: f64, height: f64) -> Self {
        Size { width, height, mode: Mode::Key, lens: None, seats: Seats::NONE, explained: None }
    }

    /// The SVG attribute `viewBox`.
    pub fn view_box(self) -> String {
        format!("0 0 {} {}", number(self.width), number(self.height))
    }

    pub(crate) fn area(self) -> Area {
        Area::new(Point::new(self.width / 2.0, self.height / 2.0), (self.width, self.height))
    }

    /// Whether an area is inside the picture.
    pub(crate) fn shows(self, area: &Area) -> bool {
        self.area().grown(-1.0).holds(area)
    }
}

impl Default for Size {
    fn default() -> Self {
        Size::new(WIDTH, HEIGHT)
    }
}

/// The angle of a position on the ring.
pub fn angle_of(position: Position) -> f64 {
    // The top 53 bits are all that an angle can hold.
    (position.0 >> 75) as f64 / (1u64 << 53) as f64 * TAU
}

/// The point at an angle and a distance from a centre.
pub(crate) fn around(centre: Point, angle: f64, radius: f64) -> Point {
    centre.shifted(radius * libm::sin(angle), -radius * libm::cos(angle))
}

/// The angle of a point as seen from a centre.
pub(crate) fn bearing(centre: Point, at: Point) -> f64 {
    clockwise(0.0, libm::atan2(at.x - centre.x, centre.y - at.y))
}

/// The clockwise turn from one angle to another, less than a full one.
pub(crate) fn clockwise(from: f64, to: f64) -> f64 {
    if to < from { to - from + TAU } else { to - from }
}

/// The shorter turn from one angle to another; negative if it is counterclockwise.
pub(crate) fn turn(from: f64, to: f64) -> f64 {
    to - from - TAU * ((to - from) / TAU).round()
}

/// Like [`spread`], for angles anywhere on the circle. Each result is near its input, so it may be
/// negative or more than a full turn.
pub(crate) fn spread_around(angles: &[f64], gap: f64) -> Vec<f64> {
    let count = angles.len();
    let unrolled = |index: usize| angles[index % count] + if index < count { 0.0 } else { TAU };
    // Start after the widest gap, so that no cluster is split.
    let width = |index: &usize| (unrolled(index + 1) - unrolled(*index)).to_bits();
    let first = (0..count).max_by_key(width).map_or(0, |last| (last + 1) % count);
    let mut all = spread(&(first..first + count).map(unrolled).collect::<Vec<_>>(), gap);
    all.rotate_right(first);
    all[..first].iter_mut().for_each(|angle| *angle -= TAU);
    all
}

/// Moves ascending angles apart to at least a gap, in the same order and within one turn.
pub(crate) fn spread(angles: &[f64], gap: f64) -> Vec<f64> {
    let gap = gap.min(TAU / angles.len() as f64);
    // With the gaps subtracted, the angles only have to ascend.
    let packed = |index: usize| angles[index] - gap * index as f64;
    let level = |index: usize| {
        let before = (0..=index).map(packed).fold(f64::MIN, f64::max);
        (before + (index..angles.len()).map(packed).fold(f64::MAX, f64::min)) / 2.0
    };
    let Some(last) = angles.len().checked_sub(1) else { return Vec::new() };
    let (middle, slack) = ((level(0) + level(last)) / 2.0, (TAU - gap * angles.len() as f64) / 2.0);
    (0..=last)
        .map(|it| level(it).max(middle - slack).min(middle + slack) + gap * it as f64)
        .collect()
}

/// Moves ascending angles apart to a gap, or as far as they fit between zero and an end.
pub(crate) fn spread_between(angles: &[f64], gap: f64, end: f64) -> Vec<f64> {
    let gap = gap.min(end / angles.len() as f64);
    let last = end - gap * (angles.len() as f64 - 0.5);
    let within = |(index, angle): (usize, f64)| {
        let before = gap * index as f64;
        (angle - before).min(last).max(gap / 2.0) + before
    };
    spread(angles, gap).into_iter().enumerate().map(within).collect()
}

/// An arc around any centre, clockwise, as path commands. A full turn is drawn as two halves.
pub(crate) fn arc(centre: Point, radius: f64, from: f64, to: f64) -> String {
    let at = |angle: f64| place(around(centre, angle, radius));
    let r = number(radius);
    if to - from >= TAU - 1e-6 {
        let half = from + TAU / 2.0;
        return format!("M{}A{r} {r} 0 0 1 {}A{r} {r} 0 0 1 {}", at(from), at(half), at(from));
    }
    let large = u8::from(to - from > TAU / 2.0);
    format!("M{}A{r} {r} 0 {large} 1 {}", at(from), at(to))
}

/// A node's place.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spot {
    /// Its place.
    pub at: Point,
    /// The angle of its token if every node has one token, or else of its place.
    pub angle: f64,
}

/// Where the nodes and clients are on a ring of the default size.
#[derive(Clone, Debug)]
pub struct Layout {
    /// The places of the nodes.
    pub nodes: Map<NodeId, Spot>,
    /// For each client, the point at which its messages start and end.
    pub clients: Map<ClientId, Point>,
    /// The radius of the circle of nodes.
    pub orbit: f64,
    /// The radius of a circle that contains a node.
    pub radius: f64,
    /// The width of a node as a fraction of the largest that there is.
    pub scale: f64,
    /// The width of the narrowest client.
    pub client_step: f64,
    /// The width of the narrowest client as a fraction of the largest that there is.
    pub client_scale: f64,
}

impl Layout {
    /// The places for what a view holds.
    pub fn of(view: &View) -> Self {
        let (plan, widest) = (plan::Plan::on_ring(view, Size::default()), Detail::Large.size().0);
        let port = |client: &ClientId| Some((*client, plan.port((*client).into())?.at));
        let narrowest = plan.clients.values().map(|it| it.area.width).fold(widest, f64::min);
        Layout {
            clients: plan.clients.keys().filter_map(port).collect(),
            orbit: plan.orbit,
            radius: plan.detail.reach(),
            scale: plan.detail.size().0 / widest,
            client_step: narrowest,
            client_scale: narrowest / widest,
            nodes: plan.nodes,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_ring_starts_at_the_top_and_runs_clockwise() {
        assert_eq!(angle_of(Position(0)), 0.0);
        assert!((angle_of(Position(1 << 126)) - TAU / 4.0).abs() < 1e-9);
        assert!(around(CENTRE, TAU / 4.0, 10.0).x > CENTRE.x);
    }
}
