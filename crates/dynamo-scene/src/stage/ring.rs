//! The ring and its ranges, which have their owners' colours if there are virtual nodes (4.2, 6.2).

pub(super) mod keys;
pub(super) mod partition;
pub(super) mod tokens;
pub(super) mod walk;

use std::f64::consts::TAU;
use std::fmt::Display;

use dynamo_analysis::overview::{Mode, Overview};
use dynamo_analysis::pick::Pick;
use dynamo_core::collections::Map;
use dynamo_core::ring::{Position, Range};
use dynamo_core::{NodeId, Ring, Strategy};
use dynamo_sim::View;

use super::parts::scene::Scene;
use crate::layout::nodes::Form;
use crate::layout::plan::Plan;
use crate::layout::{angle_of, clockwise};
use crate::palette::node_class;
use crate::shape::{Item, Shape, place};
use crate::text::{SMALLEST, centred, fitted_name};

/// The most ranges or tokens that are separate items.
pub(super) const MOST_ITEMS: usize = 256;
/// The most range boundaries that are marked as tokens.
const MOST_TICKS: usize = 64;
/// Beyond this many ranges each is about a pixel long, so the ring is sampled instead.
const SAMPLES: usize = 1024;
/// The space between two ranges, and the length that a range needs for a label.
const GAP: f64 = 2.0;
const LABELLED: f64 = 14.0;

pub(super) fn paint(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let (numbers, plan) = (tokens::Labels::of(scene), scene.plan);
    if plan.size.mode == Mode::Gossip {
        let shape = Shape::Path { d: plan.arc(plan.band, 0.0, TAU) };
        return items.push(Item::new("ring", "vnode single", shape));
    }
    if is_coloured(plan) && plan.size.mode != Mode::Keys {
        // Ranges are translucent, and a side's colour must not show through them.
        let shape = Shape::Dots { d: plan.arc(plan.band, 0.0, TAU), size: 2.0 * plan.half };
        items.push(Item::new("ring", "vnode-base", shape));
    }
    match scene.view.ring.partitions().len() {
        ..=MOST_ITEMS => paint_ranges(scene, &numbers, items),
        _ => paint_samples(scene, items),
    }
    paint_tokens(scene, items);
}

fn is_coloured(plan: &Plan) -> bool {
    plan.form == Form::Virtual || plan.size.mode == Mode::Keys
}

/// The classes of a range.
fn class(scene: &Scene<'_>, owner: NodeId) -> String {
    let look = if is_coloured(scene.plan) { node_class(owner) } else { "single" };
    let narrow = if scene.plan.size.mode == Mode::Keys {
        if scene.plan.half < 5.0 { " thin narrow" } else { " thin" }
    } else if scene.plan.half < 4.0 || (5.0..12.0).contains(&scene.plan.half) {
        " narrow"
    } else {
        ""
    };
    format!("vnode {look}{narrow}{}", if scene.is_picked(&Pick::Node(owner)) { " lit" } else { "" })
}

/// Draws the token of each node that does not cover its own, and a line from the node to it.
pub(super) fn paint_pointers(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let (plan, view) = (scene.plan, scene.view);
    for (node, spot) in plan.nodes.iter().filter(|_| plan.form == Form::Pointing) {
        let is_next =
            || view.newest().pending.as_ref().is_some_and(|it| it.next.member(*node).is_some());
        let state = match view.ring.member(*node) {
            Some(_) => "",
            None if is_next() => " joining",
            None => continue,
        };
        if plan.size.mode == Mode::Keys {
            let ends = [-plan.half - 3.0, plan.half]
                .map(|it| place(plan.polar(spot.angle, plan.band + it)));
            let d = format!("M{}L{}L{}", place(spot.at), ends[0], ends[1]);
            let is_outage =
                matches!(scene.overview, Some(Overview::Keys(it)) if it.outage.is_some());
            let class =
                format!("pointer{state} {}", if is_outage { "neutral" } else { node_class(*node) });
            let item = Item::new(format!("token.{node}"), class, Shape::Path { d });
            items.push(item.titled(token_title(view.name(*node))));
            continue;
        }
        let (at, class) = (plan.polar(spot.angle, plan.band), format!("tether token{state}"));
        items.push(Item::new(
            format!("stalk.{node}"),
            class.clone(),
            Shape::Line { from: spot.at, to: at },
        ));
        let shape = Shape::Circle { at, radius: if plan.detail.has_body() { 6.0 } else { 3.5 } };
        let title = token_title(view.name(*node));
        items.push(Item::new(format!("token.{node}"), class, shape).titled(title));
    }
    tokens::Labels::of(scene).paint(scene, items);
}

fn paint_ranges(scene: &Scene<'_>, numbers: &tokens::Labels, items: &mut Vec<Item>) {
    let (ring, plan) = (&scene.view.ring, scene.plan);
    let is_coloured = plan.form == Form::Virtual;
    // In All keys, gaps are worth their noise only where they show fixed partitions.
    let has_gaps =
        plan.size.mode == Mode::Key || !matches!(ring.strategy(), Strategy::RandomRanges { .. });
    for (partition, owner) in ring.partitions() {
        let (from, sweep) = extent(ring.range(partition));
        let gap =
            if is_coloured && has_gaps { (GAP / plan.band).min(sweep / 3.0) / 2.0 } else { 0.0 };
        let shape = Shape::Path { d: plan.arc(plan.band, from + gap, from + sweep - gap) };
        let name = scene.view.name(owner);
        let item = Item::new(format!("vnode.{}", partition.0), class(scene, owner), shape);
        items.push(item.titled(range_title(&name)).picking(Pick::Node(owner)));
        let (middle, room) = (plan.polar(from + sweep / 2.0, plan.band), sweep * plan.band);
        if is_coloured && plan.size.mode == Mode::Key && room >= LABELLED && !numbers.cover(middle)
        {
            let text = fitted_name(&name, SMALLEST, room.min(2.0 * plan.half + 6.0));
            if text.len() == 1 || room >= 1.3 * LABELLED {
                let shape = centred(middle, text, SMALLEST);
                items.push(Item::new(format!("owner.{}", partition.0), "name owner", shape));
            }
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
        path.push_str(&scene.plan.arc(scene.plan.band, from, from + sweep));
    }
    for (owner, d) in paths {
        let id = if scene.is_picked(&Pick::Node(owner)) {
            "vnodes".into()
        } else {
            format!("vnodes.{owner}")
        };
        let item = Item::new(id, class(scene, owner), Shape::Path { d });
        let title = range_title(scene.view.name(owner));
        items.push(item.titled(title).picking(Pick::Node(owner)));
    }
}

/// The ring in [`SAMPLES`] equal ranges.
fn samples() -> impl Iterator<Item = Range> {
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

/// The ring in which a node that is still joining will have its tokens.
pub(super) fn ring_after_join(view: &View, node: NodeId) -> Option<&Ring> {
    let next = &*view.newest().pending.as_ref()?.next;
    (view.ring.member(node).is_none() && next.member(node).is_some()).then_some(next)
}

/// Whether tokens have marks of their own. In All keys, colours alone would hide the token between
/// two ranges of one node.
pub(super) fn marks_tokens(scene: &Scene<'_>) -> bool {
    let ring = &scene.view.ring;
    let (tokens, most) = match ring.strategy() {
        Strategy::RandomOwners { tokens, .. } => (tokens, MOST_ITEMS),
        Strategy::RandomRanges { tokens: tokens @ 2.. } if scene.plan.size.mode == Mode::Keys => {
            (tokens, MOST_TICKS)
        }
        _ => return false,
    };
    let weights: usize = ring.members().iter().map(|member| usize::from(member.weight)).sum();
    weights * usize::from(tokens) <= most
}

fn paint_tokens(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let (view, plan) = (scene.view, scene.plan);
    for node in view.nodes.keys().copied().filter(|_| marks_tokens(scene)) {
        let next = ring_after_join(view, node).filter(|_| plan.size.mode == Mode::Keys);
        for (index, angle) in next.unwrap_or(&view.ring).marks_of(node).map(angle_of).enumerate() {
            let at = |offset: f64| plan.polar(angle, plan.band + offset);
            // In All keys a dot is a replica, and the outside of the ring is for those.
            let tick =
                |length: f64| Shape::Line { from: at(plan.half), to: at(-plan.half - length) };
            let (class, shape) = match plan.size.mode {
                Mode::Keys if next.is_some() => ("pointer joining", tick(22.0)),
                Mode::Keys => ("pointer", tick(10.0)),
                _ => ("walk token", Shape::Circle { at: at(plan.half + 4.0), radius: 3.0 }),
            };
            let class = format!("{class} {}", node_class(node));
            let item = Item::new(format!("token.{node}.{index}"), class, shape);
            items.push(item.titled(token_title(scene.view.name(node))));
        }
    }
}

/// Each owner's share of the ring as a percentage, in one pass over the ranges.
pub(super) fn shares(ring: &Ring) -> Map<NodeId, String> {
    let mut sweeps: Map<NodeId, f64> = Map::new();
    for (partition, owner) in ring.partitions() {
        *sweeps.entry(owner).or_default() += extent(ring.range(partition)).1;
    }
    let percent = |sweep: f64| match (sweep / TAU * 100.0).round() as u32 {
        0 => "<1%".into(),
        percent => format!("{percent}%"),
    };
    sweeps.iter().map(|(node, sweep)| (*node, percent(*sweep))).collect()
}

fn token_title(owner: impl Display) -> String {
    format!("A token of {owner}")
}

fn range_title(owner: impl Display) -> String {
    format!("A range of {owner}")
}
