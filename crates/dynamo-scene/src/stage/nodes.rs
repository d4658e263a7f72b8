//! The machines: up or down, primaries or not, and what they are in words.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::f64::consts::TAU;

use dynamo_core::{NodeId, Timer};
use dynamo_sim::Time;
use dynamo_sim::view::NodeView;
use dynamo_words as say;

use super::crowd::is_crowd;
use super::scene::Scene;
use super::walk::Met;
use crate::layout::{BAND, Spot, arc, polar};
use crate::letters::spelled;
use crate::mark::cross;
use crate::pick::Pick;
use crate::shape::{Anchor, Item, Point, Shape};
use crate::words::{listed, machines, members};

/// The type size of a node's name where there is room, and where there is none.
const NAME: f64 = 25.0;
const SMALLEST_NAME: f64 = 11.0;
/// How far the end of an arc that shrinks moves at once.
const DIAL_STEP: f64 = 0.75;
/// The least radius of the area that takes a press.
const LEAST_STOP: f64 = 10.0;

/// Draws the machines with their names.
pub(super) fn paint(scene: &Scene<'_>, items: &mut Vec<Item>) {
    for (node, view) in &scene.view.nodes {
        let Some(spot) = scene.layout.nodes.get(node) else { continue };
        paint_disc(scene, *node, view, spot, items);
        paint_name(scene, *node, view, spot, items);
    }
    paint_beliefs(scene, items);
}

fn paint_disc(
    scene: &Scene<'_>,
    node: NodeId,
    view: &NodeView,
    spot: &Spot,
    items: &mut Vec<Item>,
) {
    let radius = scene.layout.radius;
    let state = if view.is_up() { "up" } else { "down" };
    let role = if scene.met(node).is_some_and(|met| met.is_primary) { " primary" } else { "" };
    let standing = members::standing(scene.view, node);
    let outside = if scene.view.ring.member(node).is_none() { " outside" } else { "" };
    let class = format!("node {state}{role}{outside}{}", scene.mark(&Pick::Node(node)));
    let disc = Item::new(format!("node.{node}"), class, Shape::Circle { at: spot.at, radius });
    items.push(match standing {
        Some(standing) => disc.titled(format!("{node}: {standing}")),
        None => disc,
    });
    if !view.is_up() {
        let d = cross(spot.at, radius * 0.68);
        items.push(Item::new(format!("node.{node}.cross"), "cross", Shape::Path { d }));
    }
}

fn paint_name(
    scene: &Scene<'_>,
    node: NodeId,
    view: &NodeView,
    spot: &Spot,
    items: &mut Vec<Item>,
) {
    let layout = &scene.layout;
    let text = node.to_string();
    let letters = text.chars().count() as f64;
    // Three letters are to fit into a small disc, too.
    let size = (NAME * layout.scale.max(0.6)).min(layout.radius * 3.0 / letters);
    let (at, size) = match layout.holds_names() {
        true => (spot.at, size.max(SMALLEST_NAME)),
        // Between a small node and the ring.
        false => {
            (polar(spot.angle, (layout.orbit + layout.radius + BAND) / 2.0 - 2.0), SMALLEST_NAME)
        }
    };
    let class = if view.is_up() { "name" } else { "name down" };
    let shape = Shape::Text { at, text, size, anchor: Anchor::Middle };
    items.push(Item::new(format!("node.{node}.name"), class, shape));
}

/// Draws whether a node waits for its disk, and at a picked one what comes round again.
pub(super) fn paint_ticks(scene: &Scene<'_>, items: &mut Vec<Item>) {
    for (node, view) in &scene.view.nodes {
        let Some(spot) = scene.layout.nodes.get(node) else { continue };
        let is_picked = scene.is_picked(&Pick::Node(*node));
        // In a crowd, the disks of all nodes would only flicker.
        if is_picked || !is_crowd(scene.view) {
            paint_disk(scene, *node, view, spot, items);
        }
        if is_picked {
            paint_rounds(scene, *node, view, spot, items);
        }
    }
}

fn paint_disk(
    scene: &Scene<'_>,
    node: NodeId,
    view: &NodeView,
    spot: &Spot,
    items: &mut Vec<Item>,
) {
    if view.disk_queue.is_empty() {
        return;
    }
    let radius = scene.layout.radius;
    let (width, height) = (radius * 0.6, (radius * 0.12).max(2.0));
    let at = spot.at.shifted(0.0, radius * 0.66);
    let shape = Shape::Rectangle { at, width, height, corner: height / 2.0 };
    let title = say::ring::waits_for_its_disk(node);
    items.push(Item::new(format!("node.{node}.disk"), "disk", shape).titled(title));
}

/// What comes round again at a node, as arcs that shrink: its hints, its write buffer, its gossip,
/// its comparison of trees.
fn paint_rounds(
    scene: &Scene<'_>,
    node: NodeId,
    view: &NodeView,
    spot: &Spot,
    items: &mut Vec<Item>,
) {
    let ticks = [
        (
            Timer::HintScan,
            "scan",
            say::ring::LOOKS_THROUGH_ITS_HINTS,
            view.hints().next().is_some(),
        ),
        (Timer::Gossip, "gossip", say::ring::GOSSIPS, true),
        (Timer::Flush, "flush", say::ring::STORES_ITS_WRITE_BUFFER, !view.unflushed.is_empty()),
        (Timer::Exchange, "exchange", say::ring::COMPARES_TREES, true),
    ];
    let mut radius = scene.layout.radius - 5.0;
    for (timer, name, does, is_shown) in ticks {
        let Some((armed, due)) = view.timers.get(&timer).filter(|_| is_shown) else { continue };
        let d = dial(scene, spot.at, radius, (*armed, *due));
        let title = say::ring::timer(node, does);
        let class = format!("timer {name}");
        let item = Item::new(format!("node.{node}.{name}"), class, Shape::Path { d });
        items.push(item.titled(title));
        radius -= 3.5;
    }
}

/// An arc as long as the part of a span of time that is still to come. It shrinks by steps that
/// nobody sees, so that most of the time it stays as it is.
pub(super) fn dial(scene: &Scene<'_>, at: Point, radius: f64, (from, to): (Time, Time)) -> String {
    let now = scene.view.moment.time;
    let left = to.since(now).as_micros() as f64 / to.since(from).as_micros().max(1) as f64;
    let steps = libm::ceil(TAU * radius / DIAL_STEP);
    arc(at, radius, 0.0, TAU * libm::ceil(left * steps) / steps)
}

/// The running nodes that believe a node to be down.
pub(super) fn believers(scene: &Scene<'_>, node: NodeId) -> Vec<NodeId> {
    let holds = |view: &NodeView| view.is_up() && view.suspects.contains_key(&node);
    scene.view.nodes.iter().filter(|(_, view)| holds(view)).map(|(by, _)| *by).collect()
}

/// Who suspects a node, in a few words.
pub(super) fn belief_words(believers: &[NodeId]) -> String {
    match believers {
        [only] => say::ring::suspected_by(only),
        all => say::ring::suspected_by(say::number::nodes(all.len())),
    }
}

/// The same in a sentence.
pub(super) fn belief_sentence(believers: &[NodeId], node: NodeId) -> String {
    match believers {
        [only] => say::ring::suspicion(only, node),
        all => say::ring::suspicions(listed(all), node),
    }
}

/// Lines from the picked node to those that it believes to be down.
fn paint_beliefs(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let Some(Pick::Node(node)) = scene.pick else { return };
    let Some(view) = scene.view.nodes.get(node) else { return };
    for suspect in view.suspects.keys() {
        let Some(way) = scene.layout.way((*node).into(), (*suspect).into()) else { continue };
        let id = format!("belief.{node}.{suspect}");
        items.push(Item::new(id, "belief-line", Shape::Path { d: way.path() }));
    }
}

/// Draws, over everything at a node, the area that takes clicks and stops the keyboard.
pub(super) fn paint_stops(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let radius = (scene.layout.radius * 1.22).max(LEAST_STOP);
    for (node, view) in &scene.view.nodes {
        let Some(spot) = scene.layout.nodes.get(node) else { continue };
        let pick = Pick::Node(*node);
        let class = format!("stop{}", scene.mark(&pick));
        let shape = Shape::Circle { at: spot.at, radius };
        let item = Item::new(format!("stop.{node}"), class, shape);
        let title = state(scene, *node, view, scene.met(*node));
        items.push(item.titled(title).picking(pick).stopping());
    }
}

/// What a node is at this moment, in words.
fn state(scene: &Scene<'_>, node: NodeId, view: &NodeView, met: Option<&Met>) -> String {
    let mut parts: Vec<String> = Vec::new();
    parts.push(if view.is_up() { say::common::UP.into() } else { say::ring::DOWN.into() });
    if let (Some(key), Some(met)) = (scene.focus, met) {
        parts.push(match met.is_primary {
            true => say::ring::primary(say::ring::place(met.place), key),
            false => say::ring::not_primary(key),
        });
    }
    if let Some(key) = scene.focus.filter(|_| scene.sees_into(node)) {
        let held = view.replica(key).map(|held| scene.letters.versions(held)).unwrap_or_default();
        match held.as_slice() {
            [] if met.is_some_and(|met| met.is_primary) => {
                parts.push(say::ring::holds_nothing_of(key));
            }
            [] => {}
            [only] => parts.push(say::ring::holds_version(spelled(&[*only]))),
            all => parts.push(say::ring::holds_versions(spelled(all))),
        }
    }
    parts.extend(machines::signs(view).into_iter().map(|sign| sign.said));
    let mut owners: Vec<NodeId> = view.hints().map(|(owner, ..)| owner).collect();
    owners.dedup();
    if !owners.is_empty() {
        parts.push(say::ring::keeps_hints_for(listed(&owners)));
    }
    let suspects: Vec<NodeId> = view.suspects.keys().copied().collect();
    if !suspects.is_empty() {
        parts.push(say::ring::suspects(listed(&suspects)));
    }
    let believers = believers(scene, node);
    if !believers.is_empty() {
        parts.push(say::ring::suspected_by(listed(&believers)));
    }
    format!("{node}: {}", parts.join("; "))
}
