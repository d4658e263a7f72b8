//! The positions of the nodes, and the seats of their cards.
//!
//! A node with one token is never shifted along the ring, since a key could then appear on its
//! wrong side. If it is no member, or too close to another node, it moves inside the ring instead.

use alloc::vec::Vec;
use core::f64::consts::TAU;

use dynamo_core::collections::{Map, map};
use dynamo_core::{NodeId, Ring, Strategy};
use dynamo_sim::View;

use super::seats::{self, Seat, Size};
use super::{FEW, Spot, angle_of, clockwise, polar, spread_around};
use crate::network;

/// The distance between neighbours, in radii.
const APART: f64 = 2.2;
/// More nodes than this alternate between two circles inside the ring, and have this radius.
const STAGGERED: (usize, f64) = (40, 10.5);

pub(super) struct Nodes {
    pub spots: Map<NodeId, Spot>,
    pub radius: f64,
    pub orbit: f64,
    /// The nodes clockwise, each with the angle at which it is drawn.
    pub order: Vec<(f64, NodeId)>,
    /// One for each node in that order, or [`FEW`] that the nodes of a large cluster share.
    pub seats: Vec<Seat>,
}

pub(super) fn place(view: &View) -> Nodes {
    let (size, has_tokens) = (Size::of(view.nodes.len()), has_single_tokens(&view.ring));
    let wanted = if has_tokens { by_token(view) } else { evenly(view) };
    let is_token = |node: NodeId| has_tokens && view.ring.member(node).is_some();
    let (radius, seats, drawn);
    if wanted.len() <= FEW {
        radius = size.radius;
        seats = seats::place(&wanted.iter().map(|it| it.0).collect::<Vec<_>>(), size);
        drawn = at_seats(&wanted, &seats, size, &is_token);
    } else {
        let hours: Vec<f64> = (0..FEW).map(|hour| TAU * hour as f64 / FEW as f64).collect();
        seats = seats::place(&hours, size);
        (drawn, radius) = if has_tokens {
            many_tokens(&wanted, size, &is_token)
        } else {
            many_inside(&wanted, size)
        };
    }
    let all = || wanted.iter().zip(&drawn);
    let spot = |angle, &(at, orbit)| Spot { at: polar(at, orbit), angle };
    let mut order: Vec<_> = all().map(|((_, node), (angle, _))| (*angle, *node)).collect();
    if order.len() > FEW {
        order = ascending(order.into_iter().map(|(angle, node)| ((angle + TAU) % TAU, node)));
    }
    Nodes {
        spots: map(all().map(|((angle, node), drawn)| (*node, spot(*angle, drawn)))),
        radius,
        orbit: if has_tokens { size.band } else { drawn.iter().map(|it| it.1).fold(0.0, f64::max) },
        order,
        seats,
    }
}

/// Whether every member has one token and the ranges end at the tokens.
fn has_single_tokens(ring: &Ring) -> bool {
    ring.strategy() == Strategy::RandomRanges { tokens: 1 }
        && ring.members().iter().all(|member| member.weight == 1)
}

fn ascending(nodes: impl Iterator<Item = (f64, NodeId)>) -> Vec<(f64, NodeId)> {
    let all = map(nodes.map(|(angle, node)| ((angle.to_bits(), node), ())));
    all.keys().map(|(angle, node)| (f64::from_bits(*angle), *node)).collect()
}

/// The nodes at the tokens that they have, will have or had.
fn by_token(view: &View) -> Vec<(f64, NodeId)> {
    let token = |node: NodeId| {
        let on = |ring: &Ring| ring.marks_of(node).next();
        let joining = || on(&view.newest().pending.as_ref()?.next);
        let former = || on(view.membership(node).previous_ring());
        let expected = || on(&view.ring.with_member(node.into()).ok()?);
        on(&view.ring).or_else(joining).or_else(former).or_else(expected).map_or(0.0, angle_of)
    };
    ascending(view.nodes.keys().map(|node| (token(*node), *node)))
}

/// The nodes zone by zone at equal distances, with the last at the top as with `positions=even`.
fn evenly(view: &View) -> Vec<(f64, NodeId)> {
    // Until the members have recorded a new node, it counts as part of the last zone.
    let last = view.ring.members().iter().map(|member| &member.zone).max();
    let by_zone =
        map(view.nodes.keys().map(|node| ((network::zone(view, *node).or(last), *node), ())));
    let angle = |index: usize| TAU * (index + 1) as f64 / by_zone.len() as f64;
    by_zone.keys().enumerate().map(|(index, (_, node))| (angle(index), *node)).collect()
}

/// The angle and the distance from the centre of each node. A node leaves its token for the inside
/// of the ring, in line with its card, where it would crowd a neighbour or the neighbour's card.
fn at_seats(
    wanted: &[(f64, NodeId)],
    seats: &[Seat],
    size: &Size,
    is_token: &dyn Fn(NodeId) -> bool,
) -> Vec<(f64, f64)> {
    let inside = |index: usize| (seats[index].angle, size.inner());
    let start = |index: usize| match wanted[index] {
        (angle, node) if is_token(node) => (angle, size.band),
        _ => inside(index),
    };
    let count = wanted.len();
    let mut drawn: Vec<(f64, f64)> = (0..count).map(start).collect();
    loop {
        let points: Vec<_> = drawn.iter().map(|(angle, orbit)| polar(*angle, *orbit)).collect();
        let is_misread = |own: usize, other: usize| {
            let card = seats[own].card().at;
            card.distance(points[other]) < card.distance(points[own]) + 3.0
        };
        let to_move = (0..count).filter(|_| count > 1).find_map(|a| {
            let b = (a + 1) % count;
            let apart = drawn[b].0 - drawn[a].0 + if b == 0 { TAU } else { 0.0 };
            let is_close = apart * drawn[a].1.min(drawn[b].1) < APART * size.radius;
            // The newer node gives way first.
            let both = if wanted[a].1 > wanted[b].1 { [a, b] } else { [b, a] };
            let movable = both.into_iter().find(|it| drawn[*it].1 == size.band);
            movable.filter(|_| is_close || is_misread(a, b) || is_misread(b, a))
        });
        match to_move {
            Some(index) => drawn[index] = inside(index),
            None => return drawn,
        }
    }
}

/// The same in a large cluster, and the radius of a node.
fn many_tokens(
    wanted: &[(f64, NodeId)],
    size: &Size,
    is_token: &dyn Fn(NodeId) -> bool,
) -> (Vec<(f64, f64)>, f64) {
    let count = wanted.len();
    // Even if all nodes move inside, they fit on the smaller circle.
    let radius = (TAU * (size.band - 6.0) / (2.05 * count as f64 + 2.0 * TAU)).min(size.radius);
    let orbit = size.band - 2.0 * radius - 6.0;
    let is_moved = |index: &usize| {
        let (before, after) = (wanted[(index + count - 1) % count], wanted[(index + 1) % count]);
        let (angle, node) = wanted[*index];
        let is_close = |gap: f64, other| is_token(other) && gap * size.band < 2.05 * radius;
        !is_token(node)
            || is_close(clockwise(before.0, angle), before.1)
            || is_close(clockwise(angle, after.0), after.1)
    };
    let moved: Vec<usize> = (0..count).filter(is_moved).collect();
    let angles: Vec<f64> = moved.iter().map(|index| wanted[*index].0).collect();
    let mut drawn: Vec<_> = wanted.iter().map(|(angle, _)| (*angle, size.band)).collect();
    for (index, angle) in moved.into_iter().zip(spread_around(&angles, 2.05 * radius / orbit)) {
        drawn[index] = (angle, orbit);
    }
    (drawn, radius)
}

fn many_inside(wanted: &[(f64, NodeId)], size: &Size) -> (Vec<(f64, f64)>, f64) {
    let (count, room) = (wanted.len(), size.band - 15.0);
    let (radius, stagger) = match count > STAGGERED.0 {
        true => (STAGGERED.1, 2.0 * STAGGERED.1),
        false => ((TAU * room / (APART * count as f64 + TAU)).min(size.radius), 0.0),
    };
    let orbit = |index: usize| room - radius - stagger * (index % 2) as f64;
    (wanted.iter().enumerate().map(|(index, it)| (it.0, orbit(index))).collect(), radius)
}
