//! The clockwise walk from the focused key, and the nodes that it meets: the preference list (4.3,
//! 4.6). The line is solid up to the last primary and dashed from there to the fallbacks.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::f64::consts::TAU;

use dynamo_core::{Key, NodeId, Position, PreferenceList, Ring};
use dynamo_sim::View;
use dynamo_sim::view::RequestView;
use dynamo_words as say;

use super::keys::KeyLabel;
use super::ring::{LABELLED, MOST_ITEMS, extent, has_free_tokens};
use super::scene::Scene;
use super::space::{Area, Space, outward};
use super::text::{centred, fitted, text_width};
use crate::layout::{CENTRE, Layout, WIDTH, angle_of, arc, polar, spread};
use crate::mark::cross;
use crate::node_class;
use crate::pick::Pick;
use crate::replicas::{self, Role};
use crate::shape::{Item, Shape, place};

/// How many possible fallbacks the walk reaches while the key is selected.
pub(super) const OTHERS: usize = 2;
/// The font size and the height of a rank's label.
const SIZE: f64 = 18.0;
const HEIGHT: f64 = 24.0;
/// With more nodes than this on the walk, a rank is a bare number.
const SPELLED: usize = 12;

/// What the walk makes of a node.
#[derive(Clone, Copy, PartialEq)]
enum Choice {
    Primary,
    /// It replaces this primary, or would in the next request.
    Fallback(NodeId),
    /// Passed before the last primary, because its zone has a replica already.
    SameZone,
    Unused,
}

/// A node on the walk.
struct Step {
    node: NodeId,
    /// Its position in the preference list, from 1.
    rank: usize,
    choice: Choice,
    /// The angle from the key to where it is met.
    sweep: f64,
    text: String,
    label: Area,
}

pub(super) struct Walk {
    pub list: PreferenceList,
    pub key: KeyLabel,
    /// The angle of the key.
    pub angle: f64,
    position: Position,
    steps: Vec<Step>,
}

impl Walk {
    pub fn of(
        view: &View,
        key: &Key,
        request: Option<&RequestView>,
        is_selected: bool,
        layout: &Layout,
        space: &mut Space,
    ) -> Self {
        let (ring, position) = (&view.ring, view.ring.position(key));
        let list = ring.preference(key, view.founding.n());
        let n = list.primaries().len();
        let fallbacks = fallbacks(view, key, &list, request);
        let is_shown = |node: &NodeId| {
            fallbacks.iter().any(|(it, _)| it == node)
                || is_selected && list.others().iter().take(OTHERS).any(|it| it == node)
        };
        let shown = list.others().iter().rposition(is_shown).map_or(0, |last| last + 1);
        let (mut steps, mut primaries, mut others) = (Vec::new(), 0, 0);
        for (token, node) in ring.met_from(key) {
            let (rank, choice) = if list.primaries().contains(&node) {
                primaries += 1;
                (primaries, Choice::Primary)
            } else if primaries < n || others < shown {
                others += 1;
                let passed = if primaries < n { Choice::SameZone } else { Choice::Unused };
                let owner = fallbacks.iter().find(|(it, _)| *it == node);
                (n + others, owner.map_or(passed, |(_, owner)| Choice::Fallback(*owner)))
            } else {
                break;
            };
            let sweep = sweep(ring, layout, position, token);
            steps.push(Step {
                node,
                rank,
                choice,
                sweep,
                text: String::new(),
                label: Area::default(),
            });
        }
        let angle = angle_of(position);
        place_labels(view, layout, angle, &mut steps, space);
        space.walk = steps.last().map(|last| (layout.walk(), angle, last.sweep));
        let key = KeyLabel::place(view, key, angle, layout, space);
        Walk { list, key, angle, position, steps }
    }

    /// The rank of a primary, from 1.
    pub fn rank(&self, node: NodeId) -> Option<usize> {
        self.list.primaries().iter().position(|it| *it == node).map(|index| index + 1)
    }

    fn last_primary(&self) -> f64 {
        self.steps.iter().rfind(|it| it.choice == Choice::Primary).map_or(0.0, |it| it.sweep)
    }
}

/// Fallbacks with the primaries that they replace: those in use, then those that the next request
/// would need.
fn fallbacks(
    view: &View,
    key: &Key,
    list: &PreferenceList,
    request: Option<&RequestView>,
) -> Vec<(NodeId, NodeId)> {
    let used = view.nodes.iter().filter_map(|(node, state)| {
        match replicas::role(*node, state, key, list, request)? {
            Role::Fallback { owner } => Some((*node, owner)),
            Role::Primary { .. } | Role::NotReplica => None,
        }
    });
    let needed = list.replicas(view.settings.strictness, |node| is_down(view, node));
    used.chain(needed.iter().filter_map(|it| Some((it.node, it.hint()?)))).collect()
}

fn is_down(view: &View, node: NodeId) -> bool {
    view.nodes.get(&node).is_some_and(|it| !it.is_up())
}

/// The angle from a key to where the walk shows a token. A token at the boundary of two ranges
/// would be ambiguous, so the middle of its range stands for it, or the key if that is later.
fn sweep(ring: &Ring, layout: &Layout, key: Position, token: Position) -> f64 {
    let start = ring.token(ring.partition_of(key));
    let exact = between(key, start) + between(start, token);
    match layout.is_on_ring() || has_free_tokens(ring) {
        true => exact,
        false => (exact - extent(ring.range(ring.partition_of(token))).1 / 2.0).max(0.0),
    }
}

fn between(from: Position, to: Position) -> f64 {
    angle_of(Position(to.0.wrapping_sub(from.0)))
}

/// Puts the labels outside the ring, in the order of the walk and clear of each other.
fn place_labels(view: &View, layout: &Layout, angle: f64, steps: &mut [Step], space: &mut Space) {
    let is_brief = steps.len() > SPELLED;
    let ranges = view.ring.partitions().len() as f64;
    let is_named = has_free_tokens(&view.ring) || TAU * layout.band() / ranges < LABELLED;
    let mut gap = 0.0;
    for step in steps.iter_mut() {
        step.text = match step.choice {
            Choice::SameZone if is_brief => "–".into(),
            Choice::SameZone => say::ring_label::SKIP.into(),
            _ if is_brief => step.rank.to_string(),
            _ => say::ring::place(step.rank),
        };
        if is_named && !is_brief {
            step.text = format!("{} {}", step.text, fitted(&view.name(step.node), SIZE, 38.0));
        }
        let width = if is_brief { HEIGHT } else { text_width(&step.text, SIZE) + 12.0 };
        step.label = Area { width, height: HEIGHT, corner: HEIGHT / 2.0, ..step.label };
    }
    let radius = if layout.is_on_ring() { layout.walk() } else { layout.walk() + 14.0 };
    let angles: Vec<f64> = steps.iter().map(|step| angle + step.sweep).collect();
    // Labels need more room side by side than stacked, so the gap grows until they are clear.
    while gap < 120.0 {
        for (step, angle) in steps.iter_mut().zip(spread(&angles, gap / radius)) {
            let (at, half) = (polar(angle, radius), step.label.width / 2.0);
            let x = at.x + (half - HEIGHT / 2.0) * (outward(angle).x * 2.0).clamp(-1.0, 1.0);
            step.label.at = at.shifted(x.min(WIDTH - half).max(half) - at.x, 0.0);
        }
        let next = |index: usize| &steps[(index + 1) % steps.len()].label;
        if steps.len() < 2 || (0..steps.len()).all(|it| !steps[it].label.is_within(2.0, next(it))) {
            break;
        }
        gap = (gap + 8.0).max(HEIGHT + 3.0);
    }
    for step in steps {
        space.take(step.label);
    }
}

/// Draws the part that depends only on the ring: the line to the last primary, and a cross at each
/// token on it whose node was met before.
pub(super) fn paint_line(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let Some(walk) = &scene.walk else { return };
    let (ring, radius, end) = (&scene.view.ring, scene.layout.walk(), walk.last_primary());
    let line = |from: f64, to: f64| arc(CENTRE, radius, walk.angle + from, walk.angle + to);
    let mut start = 0.0;
    if has_free_tokens(ring) {
        start = between(walk.position, ring.token(ring.partition_of(walk.position)));
        let item = Item::new("walk.lead", "walk lead", Shape::Path { d: line(0.0, start) });
        items.push(item.titled(say::ring_label::PARTITION_END));
    }
    let stem = Shape::Line { from: walk.key.dot.at, to: polar(walk.angle, radius) };
    items.push(Item::new("walk.stem", "walk stem", stem));
    items.push(Item::new("walk.line", "walk route", Shape::Path { d: line(start, end) }));
    let (mut arrows, mut crosses) = (String::new(), String::new());
    for step in walk.steps.iter().filter(|step| step.sweep <= end) {
        if scene.layout.is_on_ring() && (step.sweep - start) * radius > 80.0 {
            let tip = walk.angle + (start + step.sweep) / 2.0;
            let wing = |side: f64| place(polar(tip - 10.0 / radius, radius + side));
            arrows += &format!("M{}L{}L{}", wing(6.0), place(polar(tip, radius)), wing(-6.0));
        }
        start = step.sweep;
        let sweeps =
            ring.marks_of(step.node).map(|it| sweep(ring, &scene.layout, walk.position, it));
        for sweep in sweeps.filter(|it| step.sweep < *it && *it < end).take(MOST_ITEMS) {
            crosses += &cross(polar(walk.angle + sweep, radius + 1.0), 4.5);
        }
    }
    items.push(Item::new("walk.arrows", "walk route", Shape::Path { d: arrows }));
    let item = Item::new("walk.repeats", "walk route", Shape::Path { d: crosses });
    items.push(item.titled(say::ring_label::SKIPPED_TOKENS));
}

/// Draws the ranks, and the line on to the fallbacks.
pub(super) fn paint_ranks(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let Some(walk) = &scene.walk else { return };
    let (layout, end) = (&scene.layout, walk.last_primary());
    if let Some(last) = walk.steps.last().filter(|last| last.sweep > end) {
        let d = arc(CENTRE, layout.walk(), walk.angle + end, walk.angle + last.sweep);
        items.push(Item::new("walk.fallbacks", "walk route beyond", Shape::Path { d }));
    }
    for step in &walk.steps {
        let from = polar(walk.angle + step.sweep, layout.band() + 8.0);
        let class = if step.choice == Choice::Primary { "walk" } else { "walk other" };
        let line = Shape::Line { from, to: step.label.nearest(from) };
        items.push(Item::new(format!("walk.{}", step.rank), class, line));
    }
    for Step { node, rank, choice, text, label, .. } in &walk.steps {
        let is_down = is_down(scene.view, *node);
        let (look, role) = match *choice {
            Choice::Primary => ("primary", Role::Primary { rank: *rank }.words(scene.view)),
            Choice::Fallback(owner) => ("fallback", Role::Fallback { owner }.words(scene.view)),
            Choice::SameZone => ("skipped", say::ring_label::SKIPPED_ZONE.into()),
            Choice::Unused if is_down => ("skipped", say::ring_label::SKIPPED_DOWN.into()),
            Choice::Unused => ("skipped", say::ring_label::NEXT_FALLBACK.into()),
        };
        let down = if is_down { " down" } else { "" };
        let class = format!("place {look} {}{down}", node_class(*node));
        let item = Item::new(format!("rank.{rank}"), class.clone(), label.shape(label.corner));
        let title = format!("{}: {role}", scene.view.name(*node));
        items.push(item.titled(title).picking(Pick::Node(*node)));
        let size = if walk.steps.len() > SPELLED { SIZE - 4.0 } else { SIZE };
        items.push(Item::new(
            format!("rank.{rank}.text"),
            class,
            centred(label.at, text.clone(), size),
        ));
    }
}
