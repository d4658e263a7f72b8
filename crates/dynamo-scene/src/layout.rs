//! Where everything is: the ring, the nodes, the clients in a row below, and the paths of messages.
//!
//! With one token each, nodes sit on the ring at their tokens (4.2). With virtual nodes or fixed
//! partitions they are boxes in rows inside it. Angles run clockwise from the top.

mod grid;
mod tokens;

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
pub const CENTRE: Point = Point::new(350.0, 290.0);
/// The radius of a ring that has the nodes inside it. See [`Layout::band`].
pub const BAND: f64 = 246.0;
/// The height at which clients stand.
pub const CLIENTS: f64 = 592.0;

/// The radius of a ring that has the nodes on it.
const TOKEN_BAND: f64 = 224.0;
/// Half the side of a node's box, as a fraction of its radius.
pub(crate) const BOX: f64 = 0.86;
/// Up to this many nodes, everything at a node has its full size.
const FEW: f64 = 12.0;
/// A node of this radius has room for its name.
const HOLDS_NAME: f64 = 14.0;
/// Below this size of a node details are left out.
const CROWDED: f64 = 0.6;
/// The room of a client in its row, and how far from the edge the row begins.
const CLIENT_STEP: f64 = 230.0;
const MARGIN: f64 = 10.0;
/// The size of a client's plate.
pub(crate) const CLIENT: (f64, f64) = (54.0, 34.0);
/// Half the angle of the arc that a message flies: how much its way bends to the right.
const BEND: Bend =
    Bend { angle: 0.24, sin: 0.237_702_626_427_134_58, cos: 0.971_337_974_852_029_6 };
/// The same for a message that has to pass a node in the same row or column.
const DETOUR: Bend =
    Bend { angle: 0.9, sin: 0.783_326_909_627_483_4, cos: 0.621_609_968_270_664_4 };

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
    /// The places of the clients.
    pub clients: Map<ClientId, Point>,
    /// The radius of the circle of nodes. Nodes in rows lie within a smaller one.
    pub orbit: f64,
    /// The radius of a node.
    pub radius: f64,
    /// The size of everything at a node: 1 where there is room.
    pub scale: f64,
    /// The room of a client in its row.
    pub client_step: f64,
    /// The size of everything at a client, 1 where there is room.
    pub client_scale: f64,
}

impl Layout {
    /// The places for what a view holds.
    pub fn of(view: &View) -> Self {
        let is_on_ring = tokens::applies(&view.ring);
        let (nodes, radius) = if is_on_ring { tokens::place(view) } else { grid::place(view) };
        let orbit = nodes.values().map(|spot| spot.at.distance(CENTRE)).fold(0.0, f64::max);
        let orbit = if is_on_ring { TOKEN_BAND } else { orbit.min(TOKEN_BAND - 1.0) };
        // Clients come one by one: the first few stay where they are.
        let step = CLIENT_STEP.min((WIDTH - 2.0 * MARGIN) / view.clients.len().max(1) as f64);
        let client_scale = (step / (CLIENT.0 + 6.0)).min(1.0);
        let left = MARGIN + CLIENT.0 * client_scale / 2.0;
        let client = |(index, client): (usize, &ClientId)| {
            (*client, Point::new(left + step * index as f64, CLIENTS))
        };
        let clients = view.clients.keys().enumerate().map(client).collect();
        let scale = (FEW / view.nodes.len() as f64).min(1.0);
        Layout { nodes, clients, orbit, radius, scale, client_step: step, client_scale }
    }

    /// Whether nodes are drawn at their tokens and not in rows.
    pub fn is_on_ring(&self) -> bool {
        self.orbit >= TOKEN_BAND
    }

    /// The radius of the ring.
    pub fn band(&self) -> f64 {
        if self.is_on_ring() { TOKEN_BAND } else { BAND }
    }

    /// The radius of the focused key's walk.
    pub(crate) fn walk(&self) -> f64 {
        self.band() + if self.is_on_ring() { self.radius.max(20.0) + 17.0 } else { 17.0 }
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
            Endpoint::Client(client) => {
                self.clients.get(&client).map(|at| (*at, CLIENT.0 / 2.0 * self.client_scale))
            }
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
        let is_between = |spot: &Spot| {
            let (x, y) = (spot.at.x - from.x, spot.at.y - from.y);
            (x * along.y - y * along.x).abs() < 1.0
                && (near..length - far).contains(&(x * along.x + y * along.y))
        };
        let is_blocked =
            !self.is_on_ring() && !self.is_crowded() && self.nodes.values().any(is_between);
        // Where the two all but touch, the way is a point between them.
        let (near, far) = if near + far + 2.0 < length {
            (near, far)
        } else {
            (length / 2.0 - 1.0, length / 2.0 - 1.0)
        };
        let from = from.shifted(along.x * near, along.y * near);
        let to = to.shifted(-along.x * far, -along.y * far);
        Some(Way::new(from, to, along, if is_blocked { DETOUR } else { BEND }))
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
        let curve = number(self.curve);
        format!("M{}A{curve} {curve} 0 0 0 {}", place(self.from), place(self.to))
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
        for Bend { angle, sin, cos } in [BEND, DETOUR] {
            assert!(
                (sin - libm::sin(angle)).abs() < 1e-15 && (cos - libm::cos(angle)).abs() < 1e-15
            );
        }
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
