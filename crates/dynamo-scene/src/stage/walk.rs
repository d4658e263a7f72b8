//! The line of the walk from the focused key. It is solid up to the last primary and dashed from
//! there to the fallbacks (4.3, 4.6).

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use dynamo_core::Position;
use dynamo_words as say;

use super::keys::focus_point;
use super::preference::{Choice, Step, Walk, is_down};
use super::ring::{MOST_ITEMS, extent, has_free_tokens};
use super::scene::Scene;
use super::text::centred;
use crate::layout::{CENTRE, angle_of, arc, polar, spread};
use crate::mark::cross;
use crate::node_class;
use crate::pick::Pick;
use crate::replicas::Role;
use crate::shape::{Item, Shape, place};

/// The radius of the disc with a rank.
const RANK: f64 = 9.0;

/// The angle from the key to where the walk shows a token. A token at the boundary of two ranges
/// would be ambiguous, so the middle of its range stands for it, or the key if that is later.
fn sweep(scene: &Scene<'_>, walk: &Walk, token: Position) -> f64 {
    let ring = &scene.view.ring;
    let start = ring.token(ring.partition_of(walk.position));
    let exact = between(walk.position, start) + between(start, token);
    match scene.layout.is_on_ring() || has_free_tokens(ring) {
        true => exact,
        false => (exact - extent(ring.range(ring.partition_of(token))).1 / 2.0).max(0.0),
    }
}

fn between(from: Position, to: Position) -> f64 {
    angle_of(Position(to.0.wrapping_sub(from.0)))
}

/// The angle from the key to its last primary.
fn last_primary(scene: &Scene<'_>, walk: &Walk) -> f64 {
    let last = walk.steps.iter().rfind(|it| it.choice == Choice::Primary);
    last.map_or(0.0, |step| sweep(scene, walk, step.token))
}

/// Draws the part that depends only on the ring: the line to the last primary, and a cross at each
/// token on it whose node was met before.
pub(super) fn paint_line(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let Some(walk) = &scene.walk else { return };
    let (ring, radius, angle) = (&scene.view.ring, scene.layout.walk(), angle_of(walk.position));
    let end = last_primary(scene, walk);
    let line = |from: f64, to: f64| arc(CENTRE, radius, angle + from, angle + to);
    let mut start = 0.0;
    if has_free_tokens(ring) {
        start = between(walk.position, ring.token(ring.partition_of(walk.position)));
        let item = Item::new("walk.lead", "walk lead", Shape::Path { d: line(0.0, start) });
        items.push(item.titled(say::ring_label::PARTITION_END));
    }
    let stem = Shape::Line { from: focus_point(scene.layout, angle), to: polar(angle, radius) };
    items.push(Item::new("walk.stem", "walk stem", stem));
    items.push(Item::new("walk.line", "walk route", Shape::Path { d: line(start, end) }));
    let (mut arrows, mut crosses) = (String::new(), String::new());
    for step in &walk.steps {
        let met = sweep(scene, walk, step.token);
        if met > end {
            break;
        }
        if scene.layout.is_on_ring() && (met - start) * radius > 70.0 {
            let tip = angle + (start + met) / 2.0;
            let wing = |side: f64| place(polar(tip - 9.0 / radius, radius + side));
            arrows += &format!("M{}L{}L{}", wing(5.0), place(polar(tip, radius)), wing(-5.0));
        }
        start = met;
        let sweeps = ring.marks_of(step.node).map(|it| sweep(scene, walk, it));
        for sweep in sweeps.filter(|it| met < *it && *it < end).take(MOST_ITEMS) {
            crosses += &cross(polar(angle + sweep, radius + 1.0), 4.5);
        }
    }
    items.push(Item::new("walk.arrows", "walk route", Shape::Path { d: arrows }));
    let item = Item::new("walk.repeats", "walk route", Shape::Path { d: crosses });
    items.push(item.titled(say::ring_label::SKIPPED_TOKENS));
}

/// Draws the line on to the fallbacks and where each node is met. Where a node is not at that
/// point, a disc gives its rank.
pub(super) fn paint_steps(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let Some(walk) = &scene.walk else { return };
    let (layout, angle) = (scene.layout, angle_of(walk.position));
    let (radius, end) = (layout.walk(), angle + last_primary(scene, walk));
    let angles: Vec<f64> =
        walk.steps.iter().map(|it| angle + sweep(scene, walk, it.token)).collect();
    if let Some(last) = angles.last().filter(|last| **last > end) {
        let d = arc(CENTRE, radius, end, *last);
        items.push(Item::new("walk.fallbacks", "walk route beyond", Shape::Path { d }));
    }
    let has_ranks = !layout.is_on_ring();
    let shown = if has_ranks { spread(&angles, 2.1 * RANK / radius) } else { angles.clone() };
    for ((step, met), shown) in walk.steps.iter().zip(angles).zip(shown) {
        let class = if step.choice == Choice::Primary { "walk" } else { "walk other" };
        let line = Shape::Line { from: polar(met, layout.band() + 8.0), to: polar(shown, radius) };
        items.push(Item::new(format!("walk.{}", step.rank), class, line));
        if has_ranks {
            paint_rank(scene, step, shown, items);
        }
    }
}

fn paint_rank(scene: &Scene<'_>, step: &Step, angle: f64, items: &mut Vec<Item>) {
    let Step { node, rank, choice, .. } = *step;
    let is_down = is_down(scene.view, node);
    let (look, role) = match choice {
        Choice::Primary => ("primary", Role::Primary { rank }.words(scene.view)),
        Choice::Fallback(owner) => ("fallback", Role::Fallback { owner }.words(scene.view)),
        Choice::SameZone => ("skipped", say::ring_label::SKIPPED_ZONE.into()),
        Choice::Unused if is_down => ("skipped", say::ring_label::SKIPPED_DOWN.into()),
        Choice::Unused => ("skipped", say::ring_label::NEXT_FALLBACK.into()),
    };
    let class = format!("place {look} {}{}", node_class(node), if is_down { " down" } else { "" });
    let at = polar(angle, scene.layout.walk());
    let disc = Item::new(format!("rank.{rank}"), class.clone(), Shape::Circle { at, radius: RANK });
    items.push(disc.titled(format!("{}: {role}", scene.view.name(node))).picking(Pick::Node(node)));
    let text = if choice == Choice::SameZone { "–".into() } else { rank.to_string() };
    let size = if text.len() == 2 { 11.0 } else { 15.0 };
    items.push(Item::new(format!("rank.{rank}.text"), class, centred(at, text, size)));
}
