//! Chooses the way between two tiles from a fixed list of curves: the first that touches no other
//! tile, which its message would otherwise seem to visit.

use dynamo_analysis::overview::Mode;
use dynamo_core::Endpoint;

use super::area::Area;
use super::plan::Plan;
use super::sites::Boxes;
use super::way::{self, Way, mix};
use crate::shape::Point;

/// A way touches a tile within the first distance, and is too close for comfort within the second.
const TOUCH: f64 = 1.5;
const NEAR: f64 = 10.0;
/// The distance between the points of a way that are examined.
const STEP: f64 = 5.0;
/// A shorter arrow has no room for its message.
const SHORTEST: f64 = 24.0;
/// The cost of a point on a tile. That of a point near one is 1.
const BLOCKED: f64 = 1000.0;
/// In a crowd, a way is computed sooner than it is found in a longer list.
const MOST_KEPT: usize = 32;

impl Plan {
    /// The way of a message. Each is chosen once, and [`Plan::ways`] lists it from then on.
    pub(crate) fn way(&self, from: Endpoint, to: Endpoint) -> Option<Way> {
        let mut ways = self.ways.borrow_mut();
        if let Some((_, way)) = ways.iter().find(|it| it.0 == [from, to]) {
            return Some(*way);
        }
        let way = self.choose(from, to)?;
        if ways.len() < if self.is_routed { usize::MAX } else { MOST_KEPT } {
            ways.push(([from, to], way));
        }
        Some(way)
    }

    fn choose(&self, from: Endpoint, to: Endpoint) -> Option<Way> {
        let (start, end) = (self.port(from)?, self.port(to)?);
        let is_key = self.size.mode == Mode::Key;
        let bends = way::bends(from, to);
        let bent = |bend| Way::between(start, end, self.centre, bend);
        let mut lanes = self.ways_in_boxes([from, to], [start, end]);
        if !self.is_routed {
            return lanes.next().or_else(|| bent(if is_key { bends[0] } else { way::STRAIGHT }));
        }
        let mut tiles = Vec::from_iter(self.boxes.iter().flat_map(Boxes::labels));
        tiles.extend(self.line);
        for node in self.obstacles() {
            tiles.extend(self.port(node.into()));
        }
        for (client, place) in &self.clients {
            tiles.extend(self.port((*client).into()).filter(|_| !place.is_hidden));
        }
        tiles.retain(|it| *it != start && *it != end);
        let (mut best, mut least, mut handicap) = (None, f64::MAX, 0.0);
        // Returns whether no later way can be better. A detour must be clearly better to be taken.
        let mut is_settled = |way: Option<Way>| {
            if let Some(way) = way {
                let length = way.length();
                let shortness = if is_key { (SHORTEST - length).max(0.0) * 2.0 } else { 0.0 };
                let detour = (length - start.gap(&end) - SHORTEST).max(0.0) / 20.0;
                let cost =
                    self.cost(&way, [start, end], &tiles, handicap + shortness + detour, least);
                if cost < least {
                    (best, least) = (Some(way), cost);
                }
            }
            handicap += 1.0 / 3.0;
            handicap >= least
        };
        if self.boxes.is_some() {
            let _ = lanes.any(|it| is_settled(Some(it)));
            return best;
        }
        let gated = || match (from, to) {
            (Endpoint::Client(_), _) => self.through_gates(start, end, false),
            (_, Endpoint::Client(_)) => self.through_gates(end, start, true),
            _ => Vec::new(),
        };
        let _ = !is_key && is_settled(bent(way::STRAIGHT))
            || bends.iter().any(|it| is_settled(bent(*it)))
            || gated().iter().any(|it| is_settled(Some(*it)))
            || (0..way::WIDE_BENDS).any(|it| is_settled(bent(way::wide_bend(it))));
        best
    }

    /// Adds what a way touches to a cost, until that reaches a limit.
    fn cost(&self, way: &Way, ends: [Area; 2], others: &[Area], mut cost: f64, limit: f64) -> f64 {
        let (stage, marker) = (self.size.area().grown(-3.0), self.drawn.get().map(|it| it.marker));
        for at in way.points((way.length() / STEP) as u16 + 2) {
            let nearest = others.iter().map(|it| it.clearance(at)).fold(f64::MAX, f64::min);
            cost += match nearest.min(TOUCH - stage.clearance(at)) {
                _ if ends.iter().any(|it| it.clearance(at) < TOUCH) => BLOCKED,
                ..TOUCH => BLOCKED,
                ..NEAR => 1.0,
                _ => 0.0,
            };
            cost += if marker.is_some_and(|it| it.clearance(at) < 4.0) { 3.0 } else { 0.0 };
            if cost >= limit {
                return cost;
            }
        }
        // A message that stays on its side of a partition must not seem to cross the other.
        let side = self.side_at(way.at(0.0));
        if !self.regions.is_empty() && side == self.side_at(way.at(1.0)) {
            cost += 6.0 * way.points(8).filter(|at| self.side_at(*at) != side).count() as f64;
        }
        cost
    }

    /// The ways between a client and a node that enter the ring between two other nodes.
    fn through_gates(&self, client: Area, node: Area, is_response: bool) -> Vec<Way> {
        let mut ways = Vec::new();
        let gates = self.gates_near(client.at).into_iter();
        for (one, other) in gates.filter(|(one, other)| one.at != node.at && other.at != node.at) {
            let (x, y) = (other.at.x - one.at.x, other.at.y - one.at.y);
            let shift = (one.reach(x, y) - other.reach(x, y)) / one.at.distance(other.at).max(1.0);
            for gate in [0.5 + shift / 2.0, 0.5].map(|part| mix(one.at, other.at, part)) {
                let (outside, inside) = (client.at.distance(gate), gate.distance(self.centre));
                let ahead = mix(client.at, gate, 1.0 + inside / outside.max(1.0));
                for (aim, depth) in [(ahead, 0.7), (self.centre, 0.8), (ahead, 0.3)] {
                    let before = mix(gate, aim, -0.4 * outside / inside.max(1.0));
                    let after = mix(gate, aim, depth);
                    ways.push(match is_response {
                        true => Way::through(node, [after, gate, before], client),
                        false => Way::through(client, [before, gate, after], node),
                    });
                }
            }
        }
        ways
    }

    /// The three pairs of neighbouring nodes that are nearest to a point.
    pub(super) fn gates_near(&self, at: Point) -> [(Area, Area); 3] {
        let tiles: Vec<Area> = self.obstacles().filter_map(|node| self.port(node.into())).collect();
        let pair = |index: usize| (tiles[index], tiles[(index + 1) % tiles.len()]);
        let distance = |index: usize| mix(pair(index).0.at, pair(index).1.at, 0.5).distance(at);
        let nearest = (0..tiles.len()).min_by_key(|it| distance(*it).to_bits()).unwrap_or(0);
        let [before, after] = [tiles.len() - 1, 1].map(|it| (nearest + it) % tiles.len());
        let [second, third] =
            if distance(before) < distance(after) { [before, after] } else { [after, before] };
        [nearest, second, third].map(pair)
    }
}
