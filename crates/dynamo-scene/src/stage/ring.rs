//! The ring: every range in its owner's colour, and each node's share (4.2, 6.2).

pub(super) mod tokens;

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::f64::consts::TAU;

use dynamo_core::collections::Map;
use dynamo_core::{NodeId, Position, Range, Ring, Strategy};
use dynamo_words as say;

use super::scene::Scene;
use super::text::{centred, fitted_name};
use crate::layout::{CENTRE, angle_of, arc, clockwise, polar};
use crate::node_class;
use crate::pick::Pick;
use crate::shape::{Item, Shape};

/// The most ranges or tokens that are separate items.
pub(super) const MOST_ITEMS: usize = 256;
/// Beyond this many ranges each is about a pixel long, so the ring is sampled instead.
pub(super) const SAMPLES: usize = 1024;
/// The space between two ranges, and the length that a range needs for a label.
const GAP: f64 = 1.25;
const LABELLED: f64 = 13.0;

pub(super) fn paint(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let numbers = tokens::Labels::of(scene);
    match scene.view.ring.partitions().len() {
        ..=MOST_ITEMS => paint_ranges(scene, &numbers, items),
        _ => paint_samples(scene, items),
    }
    if !scene.layout.is_on_ring() {
        paint_tokens(scene, items);
    }
    numbers.paint(scene, items);
}

fn paint_ranges(scene: &Scene<'_>, numbers: &tokens::Labels, items: &mut Vec<Item>) {
    let (ring, band) = (&scene.view.ring, scene.layout.band());
    let home = scene.focus.map(|key| ring.partition_of(ring.position(key)));
    for (partition, owner) in ring.partitions() {
        let (from, sweep) = extent(ring.range(partition));
        let gap = (GAP / band).min(sweep / 3.0) / 2.0;
        let d = arc(CENTRE, band, from + gap, from + sweep - gap);
        let class = format!(
            "vnode {}{}{}{}",
            node_class(owner),
            if scene.layout.is_on_ring() { " single" } else { "" },
            if home == Some(partition) { " home" } else { "" },
            if scene.is_picked(&Pick::Node(owner)) { " lit" } else { "" },
        );
        let name = scene.view.name(owner);
        let item = Item::new(format!("vnode.{}", partition.0), class, Shape::Path { d });
        items.push(item.titled(say::ring_label::range(&name)).picking(Pick::Node(owner)));
        let middle = polar(from + sweep / 2.0, band);
        if !scene.layout.is_on_ring() && sweep * band >= LABELLED && !numbers.cover(middle) {
            let (text, size) = fitted_name(&name, (13.0, 15.0), (sweep * band - GAP).min(22.0));
            // An initial says more than an ellipsis.
            let text = if text.ends_with('…') { name.chars().take(1).collect() } else { text };
            let shape = centred(middle, text, size);
            items.push(Item::new(format!("owner.{}", partition.0), "name owner", shape));
        }
    }
}

/// Many ranges, as one path for each node.
fn paint_samples(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let ring = &scene.view.ring;
    let owners: Vec<NodeId> = ring.partitions().map(|(_, owner)| owner).collect();
    let mut paths: Map<NodeId, String> = Map::new();
    for range in samples() {
        let (from, sweep) = extent(range);
        let path = paths.entry(owners[usize::from(ring.partition_of(range.end).0)]).or_default();
        path.push_str(&arc(CENTRE, scene.layout.band(), from, from + sweep));
    }
    for (owner, d) in paths {
        let (id, lit) = match scene.is_picked(&Pick::Node(owner)) {
            true => ("vnodes".into(), " lit"),
            false => (format!("vnodes.{owner}"), ""),
        };
        let item = Item::new(id, format!("vnode {}{lit}", node_class(owner)), Shape::Path { d });
        let title = say::ring_label::range(scene.view.name(owner));
        items.push(item.titled(title).picking(Pick::Node(owner)));
    }
}

/// The ring in [`SAMPLES`] equal ranges.
pub(super) fn samples() -> impl Iterator<Item = Range> {
    let at = |index: usize| Position((u128::MAX / SAMPLES as u128 + 1).wrapping_mul(index as u128));
    (0..SAMPLES).map(move |index| Range { start: at(index), end: at(index + 1) })
}

/// The angle at which a range starts, and its sweep.
pub(super) fn extent(range: Range) -> (f64, f64) {
    let from = angle_of(range.start);
    (from, if range.start == range.end { TAU } else { clockwise(from, angle_of(range.end)) })
}

/// Whether tokens lie anywhere within the ranges (strategy 2) and not at their ends.
pub(super) fn has_free_tokens(ring: &Ring) -> bool {
    matches!(ring.strategy(), Strategy::RandomOwners { .. })
}

fn paint_tokens(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let (ring, band) = (&scene.view.ring, scene.layout.band());
    let Strategy::RandomOwners { tokens, .. } = ring.strategy() else { return };
    let weights: usize = ring.members().iter().map(|member| usize::from(member.weight)).sum();
    if weights * usize::from(tokens) > MOST_ITEMS {
        return;
    }
    for node in ring.members().iter().map(|member| member.node) {
        for (index, angle) in ring.marks_of(node).map(angle_of).enumerate() {
            let shape = Shape::Circle { at: polar(angle, band + 11.0), radius: 4.0 };
            let class = format!("walk token {}", node_class(node));
            let item = Item::new(format!("token.{node}.{index}"), class, shape);
            items.push(item.titled(say::ring_label::token(scene.view.name(node))));
        }
    }
}

/// Each owner's share of the ring as a percentage, in one pass over the ranges.
pub(super) fn shares(ring: &Ring) -> Map<NodeId, String> {
    let mut sweeps: Map<NodeId, f64> = Map::new();
    for (partition, owner) in ring.partitions() {
        *sweeps.entry(owner).or_default() += extent(ring.range(partition)).1;
    }
    let percent = |sweep: f64| match libm::round(sweep / TAU * 100.0) as u32 {
        0 => "<1%".into(),
        percent => format!("{percent}%"),
    };
    dynamo_core::collections::map(sweeps.iter().map(|(node, sweep)| (*node, percent(*sweep))))
}
