//! What only a selected node or request shows: timers, suspicions and the marks of a local view.

use std::f64::consts::TAU;

use dynamo_analysis::pick::Pick;
use dynamo_core::{NodeId, Timer};
use dynamo_explain::phrases::timers::{
    FLUSHES_BUFFER, GOSSIPS, SCANS_FOR_HINTS, STARTS_ANTI_ENTROPY,
};
use dynamo_explain::phrases::tooltips;
use dynamo_sim::Time;

use super::parts::room::{Room, beside, inward};
use super::parts::scene::Scene;
use super::tiles::tile::Tile;
use crate::layout::arc;
use crate::shape::{Item, Point, Shape};
use crate::text::{SMALLEST, starting, text_width};

/// The radius of a timer, and the steps in which it runs down.
const DIAL: f64 = 6.0;
const STEPS: f64 = 40.0;
/// The least distance of the tiles from the centre at which the names of timers fit between them.
const NAMED: f64 = 130.0;

/// Draws the timers of the selected node in a column beside it.
pub(super) fn paint_timers(scene: &Scene<'_>, room: &mut Room<'_>, items: &mut Vec<Item>) {
    let node = match scene.pick {
        Some(Pick::Node(node)) => Some(*node),
        // A coordinator still waits for late replies, which would look like a failure of the request.
        Some(Pick::Request(id)) => {
            let open = scene.view.requests.get(id).filter(|request| request.ended.is_none());
            open.and_then(|request| request.coordinator)
        }
        _ => None,
    };
    let Some((node, state)) = node.and_then(|it| Some((it, scene.view.nodes.get(&it)?))) else {
        return;
    };
    let Some(port) = scene.plan.port(node.into()) else { return };
    let timers = state
        .timers
        .iter()
        .filter_map(|(timer, span)| Some((timer_look(scene, node, *timer)?, *span)));
    // Without room for their names they would mean nothing.
    let plan = scene.plan;
    let has_room = if plan.boxes.is_some() { plan.is_roomy() } else { plan.orbit >= NAMED };
    let most = if plan.detail.has_body() && has_room { 4 } else { 0 };
    let timers: Vec<_> = timers.take(most).collect();
    let widest = timers.iter().map(|it| text_width(it.0.1, SMALLEST)).fold(0.0, f64::max);
    let size = (widest + 20.0, 18.0 * timers.len() as f64);
    let places = [8.0, 20.0].into_iter().flat_map(|gap| beside(port, size, gap).into_iter().rev());
    let near = inward(scene.plan, port.at, size).filter(|it| it.gap(&port) < 40.0);
    let Some(area) = room.take(places.chain(near).filter(|_| widest > 0.0)) else { return };
    for (index, ((class, name, title), span)) in timers.into_iter().enumerate() {
        let at = Point::new(area.left() + 8.0, area.top() + 18.0 * index as f64 + 9.0);
        let word = starting(at.shifted(12.0, 0.0), name.into(), SMALLEST);
        items.push(Item::new(format!("timer.{index}.name"), "note message-name timed", word));
        let [face, hand] = dial(&format!("timer.{index}"), class, at, span, scene.view.moment.time);
        items.extend([face.titled(title).picking(Pick::Node(node)), hand]);
    }
}

/// The face of a timer, and the arc of the time that it has left.
pub(super) fn dial(
    id: &str,
    class: &str,
    at: Point,
    (armed, due): (Time, Time),
    now: Time,
) -> [Item; 2] {
    let left = due.since(now).as_micros() as f64;
    let part = (STEPS * left / due.since(armed).as_micros().max(1) as f64).ceil() / STEPS;
    [
        Item::new(
            format!("{id}.face"),
            format!("{class} face"),
            Shape::Circle { at, radius: DIAL },
        ),
        Item::new(id, class, Shape::Path { d: arc(at, DIAL, 0.0, TAU * part) }),
    ]
}

/// The class, the name and the title of a timer that is shown.
fn timer_look(
    scene: &Scene<'_>,
    node: NodeId,
    timer: Timer,
) -> Option<(&'static str, &'static str, String)> {
    let state = &scene.view.nodes[&node];
    let (class, word, does) = match timer {
        Timer::Deadline(id) | Timer::Stragglers(id) => {
            return Some(("timer", "timeout", tooltips::request_timer(scene.view, node, id)));
        }
        _ if !scene.is_picked(&Pick::Node(node)) => return None,
        Timer::HintScan if state.hints().next().is_some() => {
            ("timer scan", "next handoff", SCANS_FOR_HINTS)
        }
        Timer::Flush if !state.unflushed.is_empty() => {
            ("timer flush", "next flush", FLUSHES_BUFFER)
        }
        Timer::Gossip => ("timer gossip", "next gossip", GOSSIPS),
        Timer::Exchange => ("timer exchange", "next anti-entropy", STARTS_ANTI_ENTROPY),
        _ => return None,
    };
    Some((class, word, tooltips::periodic_timer(scene.view, node, does)))
}

/// Draws lines from the selected node to those that it suspects.
pub(super) fn paint_suspicions(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let Some(Pick::Node(node)) = scene.pick else { return };
    let Some(view) = scene.view.nodes.get(node) else { return };
    for suspect in view.suspects.keys() {
        let Some(way) = scene.plan.way((*node).into(), (*suspect).into()) else { continue };
        let title = tooltips::suspicion(scene.view, *node, *suspect);
        let shape = Shape::Path { d: way.path() };
        items.push(
            Item::new(format!("belief.{node}.{suspect}"), "belief-line", shape).titled(title),
        );
    }
}

/// In a node's local view, marks that node and those about which it is wrong.
pub(super) fn paint_local_view(scene: &Scene<'_>, tiles: &[Tile], items: &mut Vec<Item>) {
    let Some(viewed_node) = scene.viewed_node else { return };
    for node in scene.view.nodes.keys() {
        let Some(tile) = tiles.iter().find(|it| it.content.pick == Pick::Node(*node)) else {
            continue;
        };
        let shape = tile.area.grown(4.0).shape(14.0);
        if *node == viewed_node {
            let title = format!("{}'s local view of the cluster", scene.view.name(viewed_node));
            items.push(
                Item::new(format!("eyes.{viewed_node}"), "eyes", shape.clone()).titled(title),
            );
        }
        if scene.differences.iter().any(|it| it.node() == Some(*node)) {
            items.push(Item::new(format!("differs.{node}"), "differs", shape));
        }
    }
}
