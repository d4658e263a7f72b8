//! The timer on which the next event depends: on the unanswered message, or at the hint.

use dynamo_analysis::wait::TimerWait;
use dynamo_core::{Endpoint, NodeId, Timer};
use dynamo_sim::hold;

use super::parts::room::{Room, beside};
use super::parts::scene::Scene;
use super::ring::partition::barrier;
use super::selection::dial;
use crate::layout::area::Area;
use crate::shape::{Item, Point};
use crate::text::{SMALLEST, starting, text_width};

/// The height of a label, and its width without text.
const HEIGHT: f64 = 24.0;
/// With more unanswered messages, the others get no dial.
const MOST: usize = 3;
/// The parts of a way that are tried.
const PARTS: [f64; 7] = [0.55, 0.65, 0.45, 0.75, 0.35, 0.25, 0.15];

/// A text, and the size that its label keeps while the text changes.
struct Label {
    text: String,
    size: (f64, f64),
}

impl Label {
    fn new(text: &str, widest: &str) -> Label {
        let words = if text.is_empty() { 0.0 } else { text_width(widest, SMALLEST) + 9.0 };
        Label { text: text.into(), size: (HEIGHT + words, HEIGHT) }
    }
}

pub(super) fn paint(scene: &Scene<'_>, room: &mut Room<'_>, items: &mut Vec<Item>) {
    let is_shown = |wait: &&TimerWait| scene.focus == Some(&wait.key) && scene.sees_into(wait.node);
    if let Some(wait) = scene.wait.filter(is_shown) {
        paint_dials(scene, wait, room, items);
    }
}

/// Draws a dial for each node that is waited for.
pub(super) fn paint_dials(
    scene: &Scene<'_>,
    wait: &TimerWait,
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    let timers = scene.view.nodes.get(&wait.node).map(|node| &node.timers);
    let Some(span) = timers.and_then(|timers| timers.get(&wait.timer)) else { return };
    let labels = labels(scene, wait);
    for peer in wait.peers.iter().take(MOST) {
        let Some((label, area)) = place(scene, room, wait, *peer, &labels) else { continue };
        room.reserve(area);
        let id = format!("wait.{peer}");
        let at = Point::new(area.left() + HEIGHT / 2.0, area.at.y);
        items.push(Item::new(format!("{id}.plate"), "wait-plate", area.shape(HEIGHT / 2.0)));
        items.extend(dial(&id, "timer awaited", at, *span, scene.view.moment.time));
        if !label.text.is_empty() {
            let text = starting(at.shifted(HEIGHT / 2.0, 0.0), label.text.clone(), SMALLEST);
            items.push(Item::new(format!("{id}.name"), "note wait-name", text));
        }
    }
}

/// From the longest to none. Little may be left of a hint's timer, so that also counts down.
fn labels(scene: &Scene<'_>, wait: &TimerWait) -> Vec<Label> {
    let name = match wait.timer {
        Timer::HintScan => "scan",
        Timer::Probe(_) => "probe",
        _ => "timeout",
    };
    let left = |now| format!("{name} in {}", dynamo_explain::phrases::length(wait.due.since(now)));
    let widest = format!("{name} in 00 ms");
    let countdown = wait.is_for_hint().then(|| Label::new(&left(scene.view.moment.time), &widest));
    countdown.into_iter().chain([Label::new(name, name), Label::new("", "")]).collect()
}

/// The longest label that covers nothing.
fn place<'a>(
    scene: &Scene<'_>,
    room: &Room<'_>,
    wait: &TimerWait,
    peer: NodeId,
    labels: &'a [Label],
) -> Option<(&'a Label, Area)> {
    let ends: [Endpoint; 2] = [wait.node.into(), peer.into()];
    // A held message has a label of its own.
    if scene
        .view
        .flights
        .values()
        .any(|flight| hold::is_held(flight.due) && flight.name.to == ends[1])
    {
        return None;
    }
    let way = scene.plan.way(ends[0], ends[1])?;
    let reach = barrier(scene, ends[0], ends[1], &way).unwrap_or(1.0);
    let tile = scene.plan.port(ends[0])?;
    let cross = way.at(way.before(reach, 5.0));
    let free = labels.iter().find_map(|label| {
        let is_free = |area: &Area| room.is_free_between(area, ends);
        let area = if wait.is_for_hint() {
            let [below, above, right, left] = beside(tile, label.size, 3.0);
            [below, right, left, above].into_iter().find(is_free)
        } else {
            let on_way = PARTS.map(|part| Area::new(way.at(part * reach), label.size));
            on_way.into_iter().filter(|area| area.distance(cross) > 10.0).find(is_free)
        };
        Some((label, area?))
    });
    free.or_else(|| {
        let label = labels.last()?;
        let part = if wait.is_for_hint() { 0.0 } else { 0.5 * reach };
        Some((label, room.near(way.at(part), label.size, ends)?))
    })
}
