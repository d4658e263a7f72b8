//! The line below the cluster: what its marks mean, and the button that heals the network.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::Duration;
use dynamo_sim::latency::Model;
use dynamo_words as say;

use super::belief::Difference;
use super::changes::Moves;
use super::partition;
use super::scene::Scene;
use super::text::{REGULAR, centred, fitted, text_width};
use crate::layout::area::Area;
use crate::layout::{FIELD, HEIGHT, WIDTH};
use crate::letters::spelled;
use crate::network;
use crate::shape::{Anchor, Item, Point, Shape, Touch};
use crate::words::length;

const MIDDLE: f64 = (FIELD + HEIGHT) / 2.0 + 1.0;
const HEAL: Area = Area::new(Point::new(WIDTH - 48.0, MIDDLE), (88.0, 27.0));
/// The largest and the smallest font size, and the space between two notes in ems.
const FONT: (f64, f64) = (19.0, 14.0);
const SPACE: f64 = 1.0;

/// The notes by importance, each with its id and its classes.
fn notes(scene: &Scene<'_>) -> Vec<(&'static str, &'static str, String)> {
    let mut notes = Vec::new();
    if let Some(eyes) = scene.eyes {
        notes.push(("eyes.note", "eyes-note", say::eyes::as_sees_it(scene.view.name(eyes))));
        notes.push(match scene.differences.len() {
            0 => ("eyes.count", "eyes-note", say::eyes::ALL_TRUE.into()),
            1 => ("eyes.count", "differs-word", say::eyes::ONE_DIFFERENCE.into()),
            many => ("eyes.count", "differs-word", say::eyes::differences(many)),
        });
    }
    for difference in &scene.differences {
        if let Difference::Lacks(puts) = difference {
            let letters = spelled(&scene.letters.numbers(puts.iter().copied()));
            notes.push(("eyes.missing", "differs-word", say::eyes::not_heard_of(letters)));
        }
    }
    if scene.plan.sides.is_split() {
        notes.push(("cut.note", "note shut", say::region::PARTITION.into()));
    }
    if partition::blocked(scene).next().is_some() {
        notes.push(("cut.links", "note shut", say::region::BLOCKED.into()));
    }
    if !scene.view.links.clogs.is_empty() {
        notes.push(("held.links", "note held", say::region::HELD.into()));
    }
    if network::has_zones(scene.view) {
        notes.push(("zone.latency", "note plain", zone_latency(scene)));
    }
    if let Some(moves) = Moves::of(scene.view) {
        let text = if moves.is_done { say::ring_label::MOVED } else { say::ring_label::MOVING };
        notes.push(("moved.note", "note plain", format!("═ {text}")));
    }
    if let Some(spread) = &scene.spread {
        let (known, all) = (spread.informed.len(), spread.informed.len() + spread.uninformed.len());
        notes.push((
            "gossip.note",
            "note plain",
            format!("✓ {}", say::ring_label::informed(known, all)),
        ));
    }
    notes
}

/// The typical one-way latency between two zones.
fn zone_latency(scene: &Scene<'_>) -> String {
    let settings = &scene.view.settings;
    let typical = match settings.zone_latency.unwrap_or(settings.latency).body {
        Model::Uniform(least, most) => (least.as_micros() + most.as_micros()) / 2,
        Model::Constant(it)
        | Model::Lognormal { median: it, .. }
        | Model::Exponential(it)
        | Model::Pareto { least: it, .. } => it.as_micros(),
    };
    say::region::zone_latency(length(Duration::micros(
        typical + scene.view.links.zone_delay().as_micros(),
    )))
}

pub(super) fn paint(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let notes = notes(scene);
    let end = if scene.view.links.cuts.is_empty() { WIDTH } else { HEAL.left() } - 6.0;
    let ems = |class: &str, text: &str| {
        text_width(text, if class == "note plain" { REGULAR } else { 1.0 })
    };
    let all: f64 = notes.iter().map(|(_, class, text)| ems(class, text) + SPACE).sum();
    let (size, mut x) = ((end / all).clamp(FONT.1, FONT.0), 6.0);
    for (id, class, text) in notes {
        let (at, width) = (Point::new(x, MIDDLE), ems(class, &text) * size);
        let text = if x + width <= end { text } else { fitted(&text, size, end - x) };
        if end - x > 3.0 * size {
            items.push(Item::new(id, class, Shape::Text { at, text, size, anchor: Anchor::Start }));
        }
        x += width + SPACE * size;
    }
}

/// Draws the button that says what is cut and heals it.
pub(super) fn paint_stops(scene: &Scene<'_>, items: &mut Vec<Item>) {
    if scene.view.links.cuts.is_empty() {
        return;
    }
    let title = say::cut::press_to_heal(partition::sentence(scene), "");
    let item =
        Item::new("stop.cut", "heal", HEAL.shape(HEAL.height / 2.0)).titled(title).stopping();
    items.push(Item { touch: Some(Touch::Heal), ..item });
    items.push(Item::new(
        "stop.cut.word",
        "heal-word",
        centred(HEAL.at, say::cut::HEAL.into(), 19.0),
    ));
}
