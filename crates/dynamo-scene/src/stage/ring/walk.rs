//! The line of the walk from the focused key. It is solid up to the last primary and dotted from
//! there to the fallbacks (4.3, 4.6).

use dynamo_analysis::pick::Pick;
use dynamo_analysis::preference::{Choice, Walk, WalkStep, is_down};
use dynamo_core::ring::Position;
use dynamo_explain::phrases::tooltips::{self, ALREADY_LISTED, WALK_START};

use super::{MOST_ITEMS, extent, has_free_tokens};
use crate::layout::nodes::Form;
use crate::layout::{angle_of, spread};
use crate::mark::cross;
use crate::shape::{Item, Shape};
use crate::stage::parts::scene::Scene;
use crate::text::{SMALLEST, centred};

/// The radius of the disc with a rank.
const RANK: f64 = 9.0;
/// The most skipped tokens that get discs.
const MOST_SKIPPED: usize = 3;

/// The angle from the key to where the walk shows a token. A token at the boundary of two ranges
/// would be ambiguous, so the middle of its range stands for it, or the key if that is later.
fn sweep(scene: &Scene<'_>, walk: &Walk, token: Position) -> f64 {
    let ring = &scene.view.ring;
    let start = ring.token(ring.partition_of(walk.position));
    let exact = between(walk.position, start) + between(start, token);
    match scene.plan.form != Form::Virtual || has_free_tokens(ring) {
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

/// The angle from the key to the last node on the walk.
fn last_step(scene: &Scene<'_>, walk: &Walk) -> f64 {
    walk.steps.last().map_or(0.0, |step| sweep(scene, walk, step.token))
}

/// The parts of the line: an ID, a name, and the angles at which each starts and ends.
pub(in crate::stage) fn parts(scene: &Scene<'_>) -> Vec<(&'static str, &'static str, f64, f64)> {
    let Some(walk) = &scene.walk else { return Vec::new() };
    let angle = angle_of(walk.position);
    let (end, last) = (angle + last_primary(scene, walk), angle + last_step(scene, walk));
    let first = walk.steps.first().filter(|_| walk.list.primaries().len() > 1);
    let first = angle + first.map_or(0.0, |step| sweep(scene, walk, step.token));
    let all =
        [("walk.name", "preference list", first, end), ("walk.more", "on to fallbacks", end, last)];
    all.into_iter().filter(|(.., from, to)| to > from).collect()
}

fn class(scene: &Scene<'_>, part: &str) -> String {
    let is_thin = scene.plan.form == Form::Virtual || scene.overview.is_some();
    format!("walk {part}{}", if is_thin { "" } else { " on-ring" })
}

/// The angles from the key to the tokens on the way to its last primary whose nodes were met before.
fn repeats(scene: &Scene<'_>, walk: &Walk) -> Vec<f64> {
    let (mut all, end) = (Vec::new(), last_primary(scene, walk));
    for step in &walk.steps {
        let met = sweep(scene, walk, step.token);
        let sweeps = scene.view.ring.marks_of(step.node).map(|it| sweep(scene, walk, it));
        all.extend(sweeps.filter(|it| met < *it && *it < end).take(MOST_ITEMS));
    }
    all
}

/// Draws the part that depends only on the ring: the line to the last primary, and a cross at each
/// token on it whose node was met before.
pub(in crate::stage) fn paint_line(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let (Some(walk), plan) = (&scene.walk, scene.plan) else { return };
    let (ring, radius, angle) = (&scene.view.ring, plan.walk(), angle_of(walk.position));
    let end = last_primary(scene, walk);
    let line = |from: f64, to: f64| Shape::Path { d: plan.arc(radius, angle + from, angle + to) };
    let mut start = 0.0;
    if has_free_tokens(ring) {
        start = between(walk.position, ring.token(ring.partition_of(walk.position)));
        let item = Item::new("walk.lead", "walk lead", line(0.0, start));
        items.push(item.titled(WALK_START));
    }
    items.push(Item::new("walk.line", class(scene, "route"), line(start, end)));
    if scene.overview.is_some() {
        let shape = Shape::Circle { at: plan.polar(angle, radius), radius: 5.5 };
        items.push(Item::new("key.mark", "key-mark", shape));
    }
    let crosses: String =
        repeats(scene, walk).iter().map(|it| cross(plan.polar(angle + it, radius), 4.5)).collect();
    if !crosses.is_empty() {
        let item = Item::new("walk.repeats", "walk repeat", Shape::Path { d: crosses });
        items.push(item.titled(ALREADY_LISTED));
    }
}

/// Draws the line on to the fallbacks. With virtual nodes, a disc gives the rank of each node at
/// the range where the walk meets it.
pub(in crate::stage) fn paint_steps(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let (Some(walk), plan) = (&scene.walk, scene.plan) else { return };
    let (radius, angle) = (plan.walk(), angle_of(walk.position));
    let (end, last) = (angle + last_primary(scene, walk), angle + last_step(scene, walk));
    if last > end && scene.overview.is_none() {
        let shape = Shape::Path { d: plan.arc(radius, end, last) };
        items.push(Item::new("walk.fallbacks", class(scene, "route beyond"), shape));
    }
    if plan.form != Form::Virtual && scene.overview.is_none() {
        return;
    }
    let mut met: Vec<f64> =
        walk.steps.iter().map(|it| angle + sweep(scene, walk, it.token)).collect();
    let mut steps: Vec<Option<&WalkStep>> = walk.steps.iter().map(Some).collect();
    // The discs would hide the crosses between them, so a few of those get discs of their own.
    let repeats =
        Some(repeats(scene, walk)).filter(|it| it.len() <= MOST_SKIPPED).unwrap_or_default();
    for repeat in repeats.into_iter().map(|it| angle + it) {
        let at = met.partition_point(|it| *it <= repeat);
        met.insert(at, repeat);
        steps.insert(at, None);
    }
    // The first disc keeps clear of the key's marker.
    let gap = 2.15 * RANK / radius;
    let mut shown = spread(&met, gap);
    let shift = shown.first().map_or(0.0, |first| (angle + gap - first).max(0.0));
    for (index, it) in shown.iter_mut().enumerate().filter(|_| shift > 0.0) {
        *it = it.max(angle + gap * (index + 1) as f64);
    }
    for (index, ((step, met), shown)) in steps.into_iter().zip(met).zip(shown).enumerate() {
        let Some(step) = step else {
            let at = plan.polar(shown, radius);
            let disc = Item::new(
                format!("skip.{index}"),
                "place skipped",
                Shape::Circle { at, radius: RANK },
            );
            items.push(disc.titled(ALREADY_LISTED));
            items.push(Item::new(
                format!("skip.{index}.sign"),
                "walk crossed",
                Shape::Path { d: cross(at, 3.5) },
            ));
            continue;
        };
        if scene.overview.is_some() && step.choice != Choice::Primary {
            continue;
        }
        let class = if step.choice == Choice::Primary { "walk" } else { "walk other" };
        let line = Shape::Line {
            from: plan.polar(met, plan.band + plan.half),
            to: plan.polar(shown, radius),
        };
        items.push(Item::new(format!("walk.{}", step.rank), class, line));
        paint_rank(scene, step, shown, items);
    }
}

fn paint_rank(scene: &Scene<'_>, step: &WalkStep, angle: f64, items: &mut Vec<Item>) {
    let WalkStep { node, rank, choice, .. } = *step;
    let is_down = is_down(scene.view, node);
    let look = match choice {
        Choice::Primary => "primary",
        Choice::Fallback(_) => "fallback",
        Choice::SameZone | Choice::Unused => "skipped",
    };
    let class = format!("place {look}{}", if is_down { " down" } else { "" });
    let at = scene.plan.polar(angle, scene.plan.walk());
    let disc = Item::new(format!("rank.{rank}"), class.clone(), Shape::Circle { at, radius: RANK });
    items.push(disc.titled(tooltips::walk_step(scene.view, step)).picking(Pick::Node(node)));
    let text = if choice == Choice::SameZone { "–".into() } else { rank.to_string() };
    items.push(Item::new(format!("rank.{rank}.text"), class, centred(at, text, SMALLEST)));
}
