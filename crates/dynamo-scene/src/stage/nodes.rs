//! The machines: up or down, primaries or not, and what they are in words.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::f64::consts::TAU;

use dynamo_core::collections::{Map, map};
use dynamo_core::{NodeId, Timer};
use dynamo_sim::Time;
use dynamo_sim::view::NodeView;
use dynamo_words as say;

use super::crowd::is_crowd;
use super::preference::OTHERS;
use super::scene::Scene;
use super::text::{centred, fitted_name};
use super::{changes, quorum, ring};
use crate::layout::{Spot, arc, polar};
use crate::letters::spelled;
use crate::mark::cross;
use crate::pick::Pick;
use crate::replicas::{self, Status};
use crate::shape::{Item, Point, Shape};
use crate::words::{machines, members};
use crate::{network, node_class};

/// The smallest and the largest font size of a node's name.
const NAME: (f64, f64) = (14.0, 24.0);
/// A node of this radius has room for a second line.
const TWO_LINES: f64 = 18.0;
/// How far the end of an arc that shrinks moves at once.
const DIAL_STEP: f64 = 0.75;
/// The least radius of the area that takes a press.
const LEAST_STOP: f64 = 10.0;

/// Draws the nodes with their names.
pub(super) fn paint(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let mut subtitles = subtitles(scene);
    if scene.layout.is_on_ring() {
        scene.layout.nodes.iter().for_each(|(node, spot)| paint_token(scene, *node, spot, items));
    }
    for (node, view) in &scene.view.nodes {
        let Some(spot) = scene.layout.nodes.get(node) else { continue };
        paint_body(scene, *node, view, spot, items);
        let mut at = spot.at;
        let (name, mut size) = name_label(scene, *node);
        let class = if view.is_up() { "name" } else { "name down" };
        if let Some(text) = subtitles.remove(node) {
            let radius = scene.layout.radius;
            let (text, small) = fitted_name(&text, (6.0, radius * 0.6), radius * 1.4);
            let shape = centred(at.shifted(0.0, radius * 0.42), text, small);
            items.push(Item::new(
                format!("node.{node}.subtitle"),
                format!("{class} subtitle"),
                shape,
            ));
            (at.y, size) = (at.y - radius * 0.27, size.min(radius * 0.76));
        }
        items.push(Item::new(format!("node.{node}.name"), class, centred(at, name, size)));
    }
    paint_beliefs(scene, items);
}

/// The name inside a node, and its font size.
fn name_label(scene: &Scene<'_>, node: NodeId) -> (String, f64) {
    let radius = scene.layout.radius;
    let largest =
        if scene.layout.holds_names() { (radius * 0.76).max(NAME.0) } else { radius * 1.3 };
    fitted_name(&scene.view.name(node), (NAME.0, largest.min(NAME.1)), radius * 1.7)
}

/// The second lines of nodes: shares of the ring, unless equal ranges show them, or else positions
/// on a ring that has a scale.
fn subtitles(scene: &Scene<'_>) -> Map<NodeId, String> {
    let ring = &scene.view.ring;
    if scene.layout.radius < TWO_LINES {
        return Map::new();
    }
    if !scene.layout.is_on_ring() {
        return ring::shares(ring);
    }
    if ring.scale().is_none() {
        let shares = ring::shares(ring);
        return if shares.values().min() == shares.values().max() { Map::new() } else { shares };
    }
    let next = scene.view.newest().pending.as_ref().map_or(ring, |pending| &pending.next);
    let token = |node: NodeId| ring.marks_of(node).chain(next.marks_of(node)).next();
    let position = |node: &NodeId| Some((*node, ring::tokens::short(ring.number(token(*node)?)?)));
    map(scene.view.nodes.keys().filter_map(position))
}

/// For a node that is drawn inside the ring, its present or future token and a line to it.
fn paint_token(scene: &Scene<'_>, node: NodeId, spot: &Spot, items: &mut Vec<Item>) {
    let at = polar(spot.angle, scene.layout.band());
    let is_joining =
        || scene.view.newest().pending.as_ref().is_some_and(|it| it.next.member(node).is_some());
    let state = match scene.view.ring.member(node) {
        Some(_) if at.distance(spot.at) > 1.0 => "",
        None if is_joining() => " joining",
        _ => return,
    };
    let class = format!("tether token {}{state}", node_class(node));
    items.push(Item::new(
        format!("stalk.{node}"),
        class.clone(),
        Shape::Line { from: spot.at, to: at },
    ));
    let shape = Shape::Circle { at, radius: (scene.layout.radius * 0.3).max(3.5) };
    let title = say::ring_label::token(scene.view.name(node));
    items.push(Item::new(format!("token.{node}"), class, shape).titled(title));
}

fn paint_body(
    scene: &Scene<'_>,
    node: NodeId,
    view: &NodeView,
    spot: &Spot,
    items: &mut Vec<Item>,
) {
    let radius = scene.layout.radius;
    let (at, shape) = (spot.at, Shape::Circle { at: spot.at, radius });
    let form = if scene.layout.is_crowded() { " small" } else { " disc" };
    let state = if view.is_up() { "up" } else { "down" };
    let role = if scene.rank(node).is_some() { " primary" } else { "" };
    let outside = if scene.view.ring.member(node).is_none() { " outside" } else { "" };
    let (colour, mark) = (node_class(node), scene.mark(&Pick::Node(node)));
    let class = format!("node {state}{role}{outside}{form} {colour}{mark}");
    let standing = members::standing(scene.view, node);
    let title = standing.map(|standing| format!("{}: {standing}", scene.view.name(node)));
    items.push(Item { title, ..Item::new(format!("node.{node}"), class, shape) });
    if !view.is_up() {
        let d = cross(at, radius * 0.68);
        items.push(Item::new(format!("node.{node}.cross"), "cross", Shape::Path { d }));
    }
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
    let at = spot.at.shifted(0.0, radius * 0.76);
    let shape = Shape::Rectangle { at, width, height, corner: height / 2.0 };
    let title = say::ring::waits_for_its_disk(scene.view.name(node));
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
        let title = say::ring::timer(scene.view.name(node), does);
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

/// In a node's local view, marks that node and those about which it is wrong.
pub(super) fn paint_local_view(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let Some(eyes) = scene.eyes else { return };
    let radius = scene.layout.radius + 6.0 * scene.layout.scale.max(0.5);
    for (node, spot) in &scene.layout.nodes {
        let shape = Shape::Circle { at: spot.at, radius };
        if *node == eyes {
            let title = say::eyes::belief(scene.view.name(eyes));
            items.push(Item::new(format!("eyes.{eyes}"), "eyes", shape.clone()).titled(title));
        }
        if scene.differences.iter().any(|it| it.node() == Some(*node)) {
            items.push(Item::new(format!("differs.{node}"), "differs", shape));
        }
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
        let title = state(scene, *node, view);
        items.push(item.titled(title).picking(pick).stopping());
    }
}

/// What a node is at this moment, in words.
fn state(scene: &Scene<'_>, node: NodeId, view: &NodeView) -> String {
    let mut parts: Vec<String> = Vec::new();
    parts.push(if view.is_up() { say::common::UP.into() } else { say::ring::DOWN.into() });
    if let (Some(key), Some(walk)) = (scene.focus, &scene.walk) {
        if let Some(rank) = walk.rank(node) {
            parts.push(say::ring::primary(say::ring::place(rank), key));
        } else if walk.list.others().iter().take(OTHERS).any(|other| *other == node) {
            parts.push(say::ring::not_primary(key));
        }
    }
    if let Some(key) = scene.focus.filter(|_| scene.sees_into(node)) {
        let held = view.replica(key).map(|held| scene.letters.versions(held)).unwrap_or_default();
        match held.as_slice() {
            [] if scene.rank(node).is_some() => {
                parts.push(say::ring::holds_nothing_of(key));
            }
            [] => {}
            [only] => parts.push(say::ring::holds_version(spelled(&[*only]))),
            all => parts.push(say::ring::holds_versions(spelled(all))),
        }
    }
    parts.extend(ring::tokens::of_node(scene, node));
    if network::has_zones(scene.view) {
        parts.extend(network::zone(scene.view, node).map(say::region::zone));
    }
    if scene.plan.sides.is_split() {
        parts.push(say::region::side(scene.plan.sides.side(node) + 1));
    }
    parts.extend(machines::signs(view).into_iter().map(|sign| sign.said));
    let mut owners: Vec<NodeId> = replicas::hints(view).map(|(owner, ..)| owner).collect();
    owners.dedup();
    owners.reverse();
    if !owners.is_empty() {
        parts.push(say::ring::keeps_hints_for(scene.names(&owners)));
    }
    let suspects: Vec<NodeId> = view.suspects.keys().copied().collect();
    if !suspects.is_empty() {
        parts.push(say::ring::suspects(scene.names(&suspects)));
    }
    let believers = scene.suspecting(node);
    if !believers.is_empty() {
        parts.push(say::ring::suspected_by(scene.names(&believers)));
    }
    if scene.status(node) == Some(Status::Stale) {
        parts.push(Status::Stale.word().into());
    }
    if let Some(request) = scene.request.filter(|it| it.coordinator == Some(node)) {
        parts.extend(quorum::label(scene.view, request).map(|(text, _)| text));
    }
    if let Some(knows) = changes::knows(scene, node) {
        parts.push(
            if knows { say::ring_label::INFORMED } else { say::ring_label::UNINFORMED }.into(),
        );
    }
    format!("{}: {}", scene.view.name(node), parts.join("; "))
}
