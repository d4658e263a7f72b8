//! Gives the room to the nodes of one key, where a ring has too little for the values of all.
//!
//! The primaries and one or two fallbacks keep their tiles, and the others become names or dots.
//! With one token each, the tiles take the seats of a small, evenly spaced ring, and the others
//! share its spare seats. That magnifies a part of the ring. With several tokens, the nodes inside
//! the ring only move closer together or farther apart.

use std::f64::consts::TAU;

use dynamo_analysis::condition::members::Standing;
use dynamo_analysis::network;
use dynamo_analysis::overview::Mode;
use dynamo_core::ring::Position;
use dynamo_core::{NodeId, Ring, Strategy};
use dynamo_sim::View;

use super::area::Area;
use super::detail::Detail::{
    self, Compact, Dot, Large, Letters, Mini, Name, Narrow, Number, Small, Tiny,
};
use super::nodes::{self, Form, Nodes, Seat, attempt};
use super::{Seats, Size, angle_of, around, clockwise};

/// The levels of detail of a tile, from the most.
const LEVELS: [Detail; 9] = [Large, Small, Compact, Narrow, Letters, Mini, Tiny, Name, Number];
/// The length of arc that a name needs, with room for an arrow beside it.
const NAME_PITCH: f64 = 43.0;
/// The length of arc that a name of two characters needs, which fits into a circle.
const NUMBER_PITCH: f64 = 38.0;
/// The length of arc that a dot takes inside the ring, and its greatest diameter.
pub(super) const DOT: f64 = 9.0;
/// The distance of the key's marker from the nodes on both sides.
const MARKER: f64 = 13.0;
/// The most seats that are left to the small nodes.
const MOST_SPARE: usize = 3;

/// How a layout differs from the one in which all nodes are alike.
#[derive(Default)]
pub(crate) struct Emphasis {
    /// The nodes without a tile, clockwise.
    pub small: Vec<NodeId>,
    /// The length of arc that each of them has.
    pitch: f64,
    /// Whether each of their names fits into a circle. A bare number would pass for a rank.
    has_short_names: bool,
    /// The angle that a tile has to itself.
    pub sector: f64,
    /// True and drawn angles for a whole turn from the key, ascending. Empty if they are equal.
    knots: Vec<(f64, f64)>,
    /// Whether the ring is to scale only because the user has asked for that.
    pub is_declined: bool,
}

impl Emphasis {
    /// Makes some nodes names, numbers or dots, without a ring.
    pub(super) fn of_small(small: Vec<NodeId>, look: Detail) -> Self {
        let pitch = match look {
            Name => NAME_PITCH,
            Number => NUMBER_PITCH,
            _ => DOT,
        };
        Emphasis { small, pitch, has_short_names: true, ..Emphasis::default() }
    }

    pub(crate) fn is_magnified(&self) -> bool {
        !self.knots.is_empty()
    }

    /// The detail and the size of a node that has no tile.
    pub(crate) fn small_look(&self, node: NodeId) -> Option<(Detail, (f64, f64))> {
        let dot = (self.pitch * 0.75).min(DOT);
        let look = match self.pitch {
            NAME_PITCH.. => (Name, Name.size()),
            NUMBER_PITCH.. if self.has_short_names => (Number, Number.size()),
            _ => (Dot, (dot, dot)),
        };
        self.small.contains(&node).then_some(look)
    }

    pub(crate) fn is_dot(&self, node: NodeId) -> bool {
        matches!(self.small_look(node), Some((Dot, _)))
    }

    /// The angle at which a true angle is drawn. It keeps the order of keys and tokens.
    pub(crate) fn drawn(&self, angle: f64) -> f64 {
        let Some(&(key, _)) = self.knots.first() else { return angle };
        let turns = TAU * ((angle - key) / TAU).floor();
        let next = self
            .knots
            .partition_point(|(exact, _)| *exact < angle - turns)
            .clamp(1, self.knots.len() - 1);
        let ((from, start), (to, end)) = (self.knots[next - 1], self.knots[next]);
        turns + start + (end - start) * (angle - turns - from) / (to - from).max(1e-12)
    }
}

/// The nodes of a key that get tiles, and the angle that each tile has.
struct Seating<'a> {
    tiles: &'a [NodeId],
    sector: f64,
}

pub(super) fn place(view: &View, size: Size) -> (Nodes, Emphasis) {
    let lens = size.lens;
    let size = Size { lens: None, seats: Seats::NONE, ..size };
    let alike =
        |is_declined| (nodes::place(view, size), Emphasis { is_declined, ..Emphasis::default() });
    let Some(lens) = lens.filter(|_| size.mode == Mode::Key && !are_positions_the_point(view))
    else {
        return alike(false);
    };
    let room = Size::new(lens.room.0, lens.room.1);
    let plain = nodes::place(view, room);
    if plain.detail.has_values() {
        return if room == size { (plain, Emphasis::default()) } else { alike(false) };
    }
    let form = if plain.form == Form::Virtual { Form::Virtual } else { Form::OnRing };
    let (ranked, least) = ranked(view, lens.key, form);
    let Some(seating) = choose(&ranked, least, &plain, room) else { return alike(false) };
    if lens.is_to_scale && form == Form::OnRing {
        return alike(true);
    }
    // In a smaller picture than the room, the same seats show less.
    let fitted = LEVELS.into_iter().find_map(|detail| fit(seating.sector, size, detail, form));
    let (ring, mut emphasis) = match (fitted, form) {
        (None, _) => alike(false),
        (Some(ring), Form::Virtual) => seat_inside(view, &seating, ring),
        (Some(ring), _) => seat_on_ring(view, &seating, ring, angle_of(lens.key)),
    };
    emphasis.has_short_names = emphasis.small.iter().all(|node| view.name(*node).len() <= 2);
    (ring, emphasis)
}

fn are_positions_the_point(view: &View) -> bool {
    let layout = view.ring.layout();
    !layout.tokens.is_empty()
        || !layout.keys.is_empty()
        || network::has_zones(view)
        || !matches!(view.ring.strategy(), Strategy::RandomRanges { .. })
}

/// The nodes clockwise from an angle, with angles that ascend from there.
fn clockwise_from(view: &View, start: f64) -> Vec<(f64, NodeId)> {
    let mut all = nodes::wanted(view);
    let before = all.partition_point(|(angle, _)| *angle < start);
    all.rotate_left(before);
    all.into_iter().map(|(angle, node)| (start + clockwise(start, angle), node)).collect()
}

/// The nodes in the order in which they get tiles, and how many must have one.
fn ranked(view: &View, key: Position, form: Form) -> (Vec<NodeId>, usize) {
    let list = |ring: &Ring| ring.preference_of(ring.partition_of(key), view.founding.n());
    let next = view.newest().pending.as_ref().map_or(&view.ring, |pending| &pending.next);
    let (now, next) = (list(&view.ring), list(next));
    let candidates: Vec<NodeId> = match form {
        Form::Virtual => [now.primaries(), next.primaries(), next.others(), now.others()].concat(),
        _ => clockwise_from(view, angle_of(key)).into_iter().map(|(_, node)| node).collect(),
    };
    let mut ranked = Vec::new();
    for node in candidates {
        let is_gone = Standing::of(view, node) == Standing::Left || !view.nodes.contains_key(&node);
        if !is_gone && !ranked.contains(&node) {
            ranked.push(node);
        }
    }
    // New tokens put the next primaries anywhere, and end the magnified ring anyway.
    let stays = form == Form::Virtual
        || view.newest().pending.iter().all(|it| nodes::has_single_tokens(&it.next));
    let is_primary =
        |node: &NodeId| now.primaries().contains(node) || stays && next.primaries().contains(node);
    let primaries = ranked.iter().rposition(is_primary).map_or(0, |last| last + 1);
    let least = primaries.max(now.primaries().len() + 1).min(ranked.len());
    ranked.truncate(least.max(now.primaries().len() + 2));
    (ranked, least)
}

/// The seating that shows the most in a room, if that is more than the plain layout shows.
/// Values matter more than a second fallback, and that matters more than the names of the rest.
fn choose<'a>(
    ranked: &'a [NodeId],
    least: usize,
    plain: &Nodes,
    room: Size,
) -> Option<Seating<'a>> {
    for detail in [Compact, Narrow, Letters, Mini].into_iter().filter(|it| *it < plain.detail) {
        for tiles in (least.max(1)..=ranked.len()).rev() {
            let rest = plain.seats.len() - tiles;
            let sector = match plain.form {
                // Inside the ring, dots would lie scattered between the tiles, so they are a last resort.
                Form::Virtual => {
                    sector_inside(tiles, rest as f64 * (NAME_PITCH + 1.0), room, detail).or_else(
                        || {
                            sector_inside(tiles, rest as f64 * DOT, room, detail)
                                .filter(|_| tiles == least)
                        },
                    )
                }
                _ => (rest.min(1)..=rest.div_ceil(2).min(MOST_SPARE))
                    .rev()
                    .map(|spare| TAU / (tiles + spare) as f64)
                    .find(|sector| fit(*sector, room, detail, Form::OnRing).is_some()),
            };
            if let Some(sector) = sector {
                return Some(Seating { tiles: &ranked[..tiles], sector });
            }
        }
    }
    None
}

/// The angle that each tile inside the ring has beside an arc of small nodes, if that is enough.
fn sector_inside(tiles: usize, arc: f64, room: Size, detail: Detail) -> Option<f64> {
    let ring = fit(TAU, room, detail, Form::Virtual)?;
    let sector = (TAU - arc / outer_orbit(&ring)) / tiles as f64;
    fit(sector, room, detail, Form::Virtual).map(|_| sector)
}

/// The radius at which small nodes inside the ring are out of the way of the arrows.
fn outer_orbit(ring: &Nodes) -> f64 {
    (ring.band - ring.half - Name.reach() - 4.0).max(ring.orbit)
}

/// The ring for tiles that are an angle apart, if they fit at every seat, whatever the key.
fn fit(sector: f64, size: Size, detail: Detail, form: Form) -> Option<Nodes> {
    let count = if form == Form::OnRing { (TAU / sector).round() as u16 } else { 1 };
    let seats: Vec<_> = (0..count).map(|seat| (sector * f64::from(seat), NodeId(seat))).collect();
    let (ring, fits) = attempt(&seats, size, detail, form);
    let half_chord = ring.orbit * libm::sin((sector / 2.0).clamp(0.0, TAU / 4.0));
    let is_apart = form == Form::OnRing || half_chord >= detail.reach() + detail.gate() / 2.0 + 2.0;
    (fits && is_apart).then_some(ring)
}

fn seat_inside(view: &View, seating: &Seating<'_>, mut ring: Nodes) -> (Nodes, Emphasis) {
    let Seating { tiles, sector } = *seating;
    let first = nodes::wanted(view).into_iter().find(|(_, node)| *node == tiles[0]);
    let all = clockwise_from(view, first.map_or(0.0, |(angle, _)| angle));
    let step = (TAU - sector * tiles.len() as f64) / (all.len() - tiles.len()).max(1) as f64;
    let mut emphasis = Emphasis { pitch: step * outer_orbit(&ring), sector, ..Emphasis::default() };
    let mut edge = all[0].0 - sector / 2.0;
    ring.seats.clear();
    for (_, node) in all {
        let (width, orbit) = if tiles.contains(&node) {
            (sector, ring.orbit)
        } else {
            emphasis.small.push(node);
            (step, outer_orbit(&ring))
        };
        let angle = edge + width / 2.0;
        ring.seats.push(Seat { node, token: angle, angle, orbit });
        edge += width;
    }
    (ring, emphasis)
}

fn seat_on_ring(
    view: &View,
    seating: &Seating<'_>,
    mut ring: Nodes,
    key: f64,
) -> (Nodes, Emphasis) {
    let Seating { tiles, sector } = *seating;
    let (large, small): (Vec<_>, Vec<_>) =
        clockwise_from(view, key).into_iter().partition(|(_, node)| tiles.contains(node));
    let first = sector * (large[0].0 / sector).round();
    let marker = before_tile(&ring, first, if small.is_empty() { sector / 2.0 } else { sector });
    let start = first + sector * (large.len() as f64 - 0.5);
    let end = TAU + (first - sector / 2.0).min(marker - MARKER / ring.band);
    let step = (end - start) / small.len().max(1) as f64;

    let mut knots = Vec::from([(key, marker)]);
    ring.seats.clear();
    for (index, &(token, node)) in large.iter().chain(&small).enumerate() {
        let angle = match index.checked_sub(large.len()) {
            None => first + sector * index as f64,
            Some(rank) => start + step * (rank as f64 + 0.5),
        };
        // A node that has left may have moved past the tiles, and has no token to keep in order.
        if knots.last().is_some_and(|(last, _)| *last <= token) {
            knots.push((token, angle));
        }
        ring.seats.push(Seat { node, token: angle, angle, orbit: ring.orbit });
    }
    knots.push((key + TAU, marker + TAU));
    let small = small.into_iter().map(|(_, node)| node).collect();
    let emphasis =
        Emphasis { small, pitch: step * ring.band, sector, knots, ..Emphasis::default() };
    (ring, emphasis)
}

/// The angle at which the key's marker is clear of the tile at a seat, at most so far before it.
fn before_tile(ring: &Nodes, seat: f64, most: f64) -> f64 {
    let at = |angle| around(ring.centre, angle, ring.band);
    let tile = Area::new(at(seat), ring.detail.with_footer());
    let mut angles = (1..32).map(|step| seat - most * f64::from(step) / 32.0);
    angles.find(|angle| tile.distance(at(*angle)) >= MARKER).unwrap_or(seat - most)
}
