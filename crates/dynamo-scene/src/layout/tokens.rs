//! Nodes with one token each sit on the ring at their tokens, as in the paper's Figure 2.
//!
//! A node is never shifted along the ring, since a key could then appear on its wrong side. Nodes
//! that would overlap, and nodes that are not members, move inside the ring instead.

use alloc::vec::Vec;
use core::f64::consts::TAU;

use dynamo_core::collections::{Map, map};
use dynamo_core::{NodeId, Ring, Strategy};
use dynamo_sim::View;

use super::{Spot, TOKEN_BAND, angle_of, clockwise, polar, spread};

/// The radius of a node, and how far it may shrink to stay on the ring.
const RADIUS: (f64, f64) = (31.0, 24.0);
/// The distance between neighbours, in radii.
const APART: f64 = 2.1;

/// Whether every member has one token and the ranges end at the tokens.
pub(super) fn applies(ring: &Ring) -> bool {
    ring.strategy() == Strategy::RandomRanges { tokens: 1 }
        && ring.members().iter().all(|member| member.weight == 1)
}

/// The angle of the token that a node has, will have or had.
fn token(view: &View, node: NodeId) -> f64 {
    let on = |ring: &Ring| ring.marks_of(node).next();
    let joining = || on(&view.newest().pending.as_ref()?.next);
    let former = || on(view.membership(node).previous_ring());
    let expected = || on(&view.ring.with_member(node.into()).ok()?);
    on(&view.ring).or_else(joining).or_else(former).or_else(expected).map_or(0.0, angle_of)
}

/// The positions of the nodes, and their radius. The angle of a spot is that of its token.
pub(super) fn place(view: &View) -> (Map<NodeId, Spot>, f64) {
    let all = map(view.nodes.keys().map(|node| ((token(view, *node).to_bits(), *node), ())));
    let all: Vec<_> = all.keys().map(|(angle, node)| (f64::from_bits(*angle), *node)).collect();
    let is_member = |node: NodeId| view.ring.member(node).is_some();
    let members: Vec<_> = all.iter().copied().filter(|(_, node)| is_member(*node)).collect();
    // The largest radius at which each member clears its neighbours.
    let room = map(members.iter().enumerate().map(|(index, (angle, node))| {
        let other = |step: usize| members[(index + step) % members.len()].0;
        let gap = clockwise(*angle, other(1)).min(clockwise(other(members.len() - 1), *angle));
        (*node, if members.len() == 1 { RADIUS.0 } else { gap * TOKEN_BAND / APART })
    }));
    let count = all.len() as f64;
    let fitting = room.values().copied().fold(RADIUS.0, f64::min);
    // Even if all nodes move inside, they fit on the smaller circle.
    let inside = (TAU * (TOKEN_BAND - 12.0) / (APART * count + 2.0 * TAU)).min(RADIUS.1);
    // A third of the ring stays visible, as long as the nodes can hold their numbers.
    let radius = fitting.max(inside).min((TAU * TOKEN_BAND / (3.0 * count)).max(10.0));
    let orbit = TOKEN_BAND - 2.0 * radius - 12.0;

    let mut spots = Map::new();
    let mut moved = Vec::new();
    for (angle, node) in all {
        spots.insert(node, Spot { at: polar(angle, TOKEN_BAND), angle });
        if room.get(&node).is_none_or(|room| *room < radius) {
            moved.push((angle, node));
        }
    }
    // Start after the widest gap, so that no cluster is split.
    let nth = |index: usize| moved[index % moved.len()];
    let gap = |index: &usize| clockwise(nth(*index).0, nth(index + 1).0).to_bits();
    let first = (0..moved.len()).max_by_key(gap).map_or(0, |last| last + 1);
    let unrolled = |index: usize| nth(index).0 + if index < moved.len() { 0.0 } else { TAU };
    let angles: Vec<f64> = (first..first + moved.len()).map(unrolled).collect();
    for (index, shifted) in spread(&angles, APART * radius / orbit).into_iter().enumerate() {
        let (angle, node) = nth(first + index);
        spots.insert(node, Spot { at: polar(shifted, orbit), angle });
    }
    (spots, radius)
}
