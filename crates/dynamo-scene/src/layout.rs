//! Where everything is. Angles run clockwise from the top.
//!
//! ```text
//! nodes and the seats of their cards -> regions of partitions and zones -> clients
//! ```
//!
//! Nodes and cards depend only on the membership. With one token each, nodes sit on the ring at
//! their tokens (4.2). With virtual nodes or fixed partitions they form a circle inside it.

pub(crate) mod area;
mod clients;
mod nodes;
pub(crate) mod plan;
pub(crate) mod regions;
pub(crate) mod seats;

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::f64::consts::TAU;
use dynamo_core::collections::Map;

use dynamo_core::{ClientId, Endpoint, NodeId, Position};
use dynamo_sim::View;

use crate::shape::{Point, number, place};

/// The width of every scene.
pub const WIDTH: f64 = 700.0;
/// The height of every scene. With the width it fills the upper part of a phone.
pub const HEIGHT: f64 = 620.0;
/// The middle of the ring.
pub const CENTRE: Point = Point::new(350.0, FIELD / 2.0);
/// The largest radius of the ring. See [`Layout::band`].
pub const BAND: f64 = 164.0;
/// The height of a row below the ring.
#[deprecated = "Clients are drawn on their side of a partition: use `Layout::clients`."]
pub const CLIENTS: f64 = 592.0;

/// The height of the cluster's picture. Below it is one line of notes.
pub(crate) const FIELD: f64 = 588.0;
/// Up to this many nodes, everything at a node has its full size and each card has its own seat.
const FEW: usize = 12;
/// A node of this radius has room for its name.
const HOLDS_NAME: f64 = 14.0;
/// Below this size of a node details are left out.
const CROWDED: f64 = 0.6;
/// The distance of the focused key's walk from the ring.
const WALK: f64 = 20.0;
/// Half the angle of the arc that a message flies: how much its way bends to the right.
const BEND: Bend =
    Bend { angle: 0.24, sin: 0.237_702_626_427_134_58, cos: 0.971_337_974_852_029_6 };

#[derive(Clone, Copy, Debug, PartialEq)]
struct Bend {
    angle: f64,
    sin: f64,
    cos: f64,
}

/// A place at an angle and a distance from the middle.
pub fn polar(angle: f64, radius: f64) -> Point {
    CENTRE.shifted(radius * libm::sin(angle), -radius * libm::cos(angle))
}

/// The angle of a position on the ring.
pub fn angle_of(position: Position) -> f64 {
    // The top 53 bits are all that an angle can hold.
    (position.0 >> 75) as f64 / (1u64 << 53) as f64 * TAU
}

/// The angle of a point as seen from the centre.
pub(crate) fn bearing(at: Point) -> f64 {
    clockwise(0.0, libm::atan2(at.x - CENTRE.x, CENTRE.y - at.y))
}

/// The clockwise turn from one angle to another, less than a full one.
pub(crate) fn clockwise(from: f64, to: f64) -> f64 {
    if to < from { to - from + TAU } else { to - from }
}

/// The shorter turn from one angle to another; negative if it is counterclockwise.
pub(crate) fn turn(from: f64, to: f64) -> f64 {
    to - from - TAU * libm::round((to - from) / TAU)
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

/// An arc around any centre, clockwise, as path commands. A full turn is drawn as two halves.
pub fn arc(centre: Point, radius: f64, from: f64, to: f64) -> String {
    let at =
        |angle: f64| place(centre.shifted(radius * libm::sin(angle), -radius * libm::cos(angle)));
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
    /// The angle of its token if nodes are on the ring, or else of its place.
    pub angle: f64,
}

/// Where everybody stands.
#[derive(Clone, Debug)]
pub struct Layout {
    /// The places of the nodes.
    pub nodes: Map<NodeId, Spot>,
    /// For each client, the point of its card at which its messages start and end.
    pub clients: Map<ClientId, Point>,
    /// The radius of the circle of nodes.
    pub orbit: f64,
    /// The radius of a node.
    pub radius: f64,
    /// The size of everything at a node: 1 where there is room.
    pub scale: f64,
    /// The width of the narrowest client.
    pub client_step: f64,
    /// That width as a fraction of a full card's.
    pub client_scale: f64,
}

impl Layout {
    /// The places for what a view holds.
    pub fn of(view: &View) -> Self {
        plan::Plan::of(view).layout
    }

    /// Whether nodes are drawn at their tokens.
    pub fn is_on_ring(&self) -> bool {
        self.orbit >= self.band()
    }

    /// The radius of the ring.
    pub fn band(&self) -> f64 {
        seats::Size::of(self.nodes.len()).band
    }

    /// The radius of the focused key's walk.
    pub(crate) fn walk(&self) -> f64 {
        self.band() + WALK
    }

    /// Whether the nodes stand so close that details are left out.
    pub fn is_crowded(&self) -> bool {
        self.scale < CROWDED
    }

    /// Whether a node has room for its name.
    pub fn holds_names(&self) -> bool {
        self.radius >= HOLDS_NAME
    }

    /// The place of a node or a client, and how far it reaches.
    pub fn rim(&self, endpoint: Endpoint) -> Option<(Point, f64)> {
        match endpoint {
            Endpoint::Node(node) => self.nodes.get(&node).map(|spot| (spot.at, self.radius)),
            Endpoint::Client(client) => self.clients.get(&client).map(|at| (*at, 2.0)),
        }
    }

    /// The way from rim to rim; none if one of them is not on the stage.
    pub fn way(&self, from: Endpoint, to: Endpoint) -> Option<Way> {
        let ((from, near), (to, far)) = (self.rim(from)?, self.rim(to)?);
        let length = from.distance(to);
        if length < 1.0 {
            return None;
        }
        let along = Point::new((to.x - from.x) / length, (to.y - from.y) / length);
        // Where the two all but touch, the way is a point between them.
        let (near, far) = if near + far + 2.0 < length {
            (near, far)
        } else {
            (length / 2.0 - 1.0, length / 2.0 - 1.0)
        };
        let from = from.shifted(along.x * near, along.y * near);
        let to = to.shifted(-along.x * far, -along.y * far);
        Some(Way::new(from, to, along, BEND))
    }
}

/// The way of a message: an arc that bends to the right, so that an answer does not meet its
/// question.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Way {
    from: Point,
    to: Point,
    along: Point,
    /// The radius of the arc.
    curve: f64,
    bend: Bend,
}

impl Way {
    fn new(from: Point, to: Point, along: Point, bend: Bend) -> Self {
        let length = (to.x - from.x) * along.x + (to.y - from.y) * along.y;
        Way { from, to, along, curve: length / (2.0 * bend.sin), bend }
    }

    /// The place at this part of the way, measured along the arc: 0 is the start, 1 the end.
    pub fn at(&self, part: f64) -> Point {
        let part = part.clamp(0.0, 1.0);
        let right = Point::new(-self.along.y, self.along.x);
        let middle = Point::new((self.from.x + self.to.x) / 2.0, (self.from.y + self.to.y) / 2.0);
        let turn = self.bend.angle * (2.0 * part - 1.0);
        let out = self.curve * (libm::cos(turn) - self.bend.cos);
        let on = self.curve * libm::sin(turn);
        middle.shifted(right.x * out + self.along.x * on, right.y * out + self.along.y * on)
    }

    /// The way as path commands.
    pub fn path(&self) -> String {
        self.path_to(1.0)
    }

    /// The first part of the way as path commands.
    pub(crate) fn path_to(&self, part: f64) -> String {
        let (curve, to) = (number(self.curve), if part < 1.0 { self.at(part) } else { self.to });
        format!("M{}A{curve} {curve} 0 0 0 {}", place(self.from), place(to))
    }

    /// A small arrow head at this part of the way, as path commands.
    pub fn arrow(&self, part: f64, size: f64) -> String {
        let tip = self.at(part);
        let turn = self.bend.angle * (2.0 * part - 1.0);
        let right = Point::new(-self.along.y, self.along.x);
        let (cos, sin) = (libm::cos(turn), libm::sin(turn));
        let on = Point::new(self.along.x * cos - right.x * sin, self.along.y * cos - right.y * sin);
        let wing = |side: f64| {
            tip.shifted(
                -on.x * size - on.y * side * size * 0.6,
                -on.y * size + on.x * side * size * 0.6,
            )
        };
        format!("M{}L{}L{}", place(wing(1.0)), place(tip), place(wing(-1.0)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn way() -> Way {
        let (from, to) = (Point::new(100.0, 100.0), Point::new(300.0, 100.0));
        Way::new(from, to, Point::new(1.0, 0.0), BEND)
    }

    #[test]
    fn a_message_stands_at_its_part_of_the_way() {
        let Bend { angle, sin, cos } = BEND;
        assert!((sin - libm::sin(angle)).abs() < 1e-15 && (cos - libm::cos(angle)).abs() < 1e-15);
        let near = |a: Point, b: Point| a.distance(b) < 1e-9;
        assert!(near(way().at(0.0), Point::new(100.0, 100.0)));
        assert!(near(way().at(1.0), Point::new(300.0, 100.0)));
        assert!((way().at(0.5).x - 200.0).abs() < 1e-9);
        let steps: alloc::vec::Vec<Point> =
            (0..=10).map(|step| way().at(f64::from(step) / 10.0)).collect();
        let first = steps[0].distance(steps[1]);
        assert!(steps.windows(2).all(|two| (two[0].distance(two[1]) - first).abs() < 1e-9));
    }

    #[test]
    fn ways_bend_to_the_right_so_question_and_answer_do_not_meet() {
        assert!(way().at(0.5).y > 100.0);
        let back = Way::new(way().to, way().from, Point::new(-1.0, 0.0), BEND);
        assert!(back.at(0.5).y < 100.0);
    }

    #[test]
    fn the_ring_starts_at_the_top_and_runs_clockwise() {
        assert_eq!(angle_of(Position(0)), 0.0);
        assert!((angle_of(Position(1 << 126)) - TAU / 4.0).abs() < 1e-9);
        assert!(polar(TAU / 4.0, 10.0).x > CENTRE.x);
    }
}
