//! Messages on their way and where they were lost. A message stands at exactly
//! (now - sent) / (due - sent) of its way.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{Duration, Message, Subject};
use dynamo_sim::view::{Flight, LostFlight};
use dynamo_sim::{EventId, Time};
use dynamo_words as say;

use super::chip::{CHIP, Copies, Hint, Look};
use super::crowd::{Crowd, is_countless, is_crowd, paint_counts};
use super::scene::Scene;
use super::text::text_width;
use crate::mark::{cross, drawn_hint, outline, sign};
use crate::pick::Pick;
use crate::shape::{Anchor, Item, Shape};
use crate::words::{self, message_title, shortened};

/// The side of a message with versions: what is written is nearly as large as a stored copy, a reply
/// is smaller.
pub(super) const WRITTEN: f64 = 32.0;
pub(super) const REPLIED: f64 = 23.0;
/// Half the size of a message without versions.
pub(super) const SMALL: f64 = 9.5;
/// The type size of a value that is not yet a version, and how much of it is told.
const VALUE: f64 = 17.0;
const VALUE_SHOWN: usize = 9;
/// Messages of a crowd have letters where everything is at least of this size.
const LEAST_FOR_LETTERS: f64 = 0.8;
/// How long a loss stays visible.
const LOSS_FADES: Duration = Duration::millis(400);

/// The part of the way behind a message at a time.
pub(super) fn part(flight: &Flight, now: Time) -> f64 {
    let length = flight.due.since(flight.sent).as_micros();
    if length == 0 {
        return 1.0;
    }
    (now.since(flight.sent).as_micros() as f64 / length as f64).clamp(0.0, 1.0)
}

fn is_picked(scene: &Scene<'_>, id: EventId, flight: &Flight) -> bool {
    match (scene.pick, &flight.name.subject) {
        (Some(Pick::Message(picked)), _) => *picked == id,
        (Some(Pick::Request(picked)), Subject::Request(request)) => picked == request,
        _ => false,
    }
}

/// Draws the ways of messages, under everything else.
pub(super) fn paint_ways(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let flights = &scene.view.flights;
    for (id, flight) in flights {
        let is_picked = is_picked(scene, *id, flight);
        // What goes on for ever is a dot that passes.
        if (is_crowd(scene.view) || flight.message.is_background()) && !is_picked {
            continue;
        }
        let Some(way) = scene.layout.way(flight.name.from, flight.name.to) else { continue };
        let class = match (is_picked, flight.message.is_request()) {
            (true, _) => "way picked",
            (false, true) => "way",
            (false, false) => "way reply",
        };
        let d = format!("{}{}", way.path(), way.arrow(1.0, 10.0));
        items.push(Item::new(format!("way.{}", id.0), class, Shape::Path { d }));
    }
    for lost in &scene.view.losses {
        let (Some(faded), flight) = (scene.faded(lost.at, LOSS_FADES), &lost.flight) else {
            continue;
        };
        // What goes on for ever is lost all the time: its cross is enough.
        if flight.message.is_background() {
            continue;
        }
        let Some(way) = scene.layout.way(flight.name.from, flight.name.to) else { continue };
        let shape = Shape::Path { d: way.path() };
        items.push(Item {
            faded,
            ..Item::new(format!("lost.{}.way", lost.id.0), "way lost", shape)
        });
    }
}

/// Draws messages and losses, over everything else.
pub(super) fn paint(scene: &Scene<'_>, items: &mut Vec<Item>) {
    if is_countless(scene.view) {
        paint_counts(scene, items);
    } else {
        let mut crowd = Crowd::default();
        for (id, flight) in &scene.view.flights {
            paint_flight(scene, *id, flight, &mut crowd, items);
        }
        crowd.paint(scale(scene), items);
    }
    for lost in &scene.view.losses {
        paint_loss(scene, lost, items);
    }
}

/// Whether a message asks or answers, as a class.
pub(super) fn direction(message: &Message) -> &'static str {
    if message.is_request() { "request" } else { "reply" }
}

/// The side of a message that carries versions.
fn side(message: &Message) -> f64 {
    if message.is_request() { WRITTEN } else { REPLIED }
}

/// The size of messages, 1 where there is room. They stay large enough to be seen.
fn scale(scene: &Scene<'_>) -> f64 {
    scene.layout.scale.max(0.62)
}

fn paint_flight(
    scene: &Scene<'_>,
    id: EventId,
    flight: &Flight,
    crowd: &mut Crowd,
    items: &mut Vec<Item>,
) {
    let (name, message) = (&flight.name, &flight.message);
    let Some(way) = scene.layout.way(name.from, name.to) else { return };
    let at = way.at(part(flight, scene.view.moment.time));
    let carried = scene.letters.carried(message);
    let is_picked = is_picked(scene, id, flight);
    let is_one_of_many = !is_picked && is_crowd(scene.view);
    let scale = scale(scene);
    // Where nodes stand close, letters would be too small to read: the hue alone tells versions.
    if is_one_of_many && (carried.is_empty() || scene.layout.scale < LEAST_FOR_LETTERS) {
        return crowd.add(message, at, carried.first().copied());
    }
    // In a crowd nobody can point at one; the words would cost more than the shapes.
    let told = !is_one_of_many;
    let title = told.then(|| {
        message_title(
            name,
            message,
            flight.copy_of.is_some(),
            &carried,
            words::Names::of(scene.view),
        )
    });
    let pick = Pick::Message(id);
    let picked = if is_picked { " picked" } else { "" };
    let item_id = format!("message.{}", id.0);
    if let Some(owner) = drawn_hint(message) {
        // The same thing as where it rests.
        let is_named = !scene.layout.is_crowded();
        let hint = Hint {
            owner: &scene.view.name(owner),
            numbers: &carried,
            side: CHIP * scale,
            is_named,
        };
        return hint.paint(&item_id, at, &format!(" flying{picked}"), title, pick, items);
    }
    let direction = direction(message);
    let class = format!("message {} {direction}", message.kind().name());
    if carried.is_empty() {
        let (half, value) = (SMALL * scale, value(message));
        let shape = match &value {
            Some(value) => {
                let width = text_width(value, VALUE * scale) + 12.0 * scale;
                Shape::Rectangle { at, width, height: half * 2.6, corner: half * 0.5 }
            }
            None => outline(message.kind(), at, half),
        };
        let item = Item::new(item_id.clone(), format!("{class} plain{picked}"), shape);
        items.push(Item { title, ..item.picking(pick) });
        if let Some(text) = value {
            let shape = Shape::Text { at, text, size: VALUE * scale, anchor: Anchor::Middle };
            let class = format!("message-letter {direction} plain");
            items.push(Item::new(format!("{item_id}.value"), class, shape));
        } else if let Some((tone, d)) = sign(message, at, half) {
            let class = format!("sign {tone} {direction}");
            items.push(Item::new(format!("{item_id}.sign"), class, Shape::Path { d }));
        }
        return;
    }
    let copies = Copies::new(&carried, side(message) * scale);
    let letters = format!("message-letter {direction}");
    let look = Look { classes: (&class, &letters), state: &|_| picked, title, pick };
    copies.paint(&item_id, at, &look, items);
}

/// What a client writes, before a disk has made it a version.
fn value(message: &Message) -> Option<String> {
    let (Message::Put(put) | Message::PutAgain(put)) = message else { return None };
    let value = put.value.as_ref().map_or("delete", |value| value.as_str());
    Some(shortened(value, VALUE_SHOWN))
}

fn paint_loss(scene: &Scene<'_>, lost: &LostFlight, items: &mut Vec<Item>) {
    let flight = &lost.flight;
    let (Some(faded), Some(way)) =
        (scene.faded(lost.at, LOSS_FADES), scene.layout.way(flight.name.from, flight.name.to))
    else {
        return;
    };
    let at = way.at(part(flight, lost.at));
    let d = cross(at, 8.0 * scene.layout.scale.max(0.6));
    let carried = scene.letters.carried(&flight.message);
    let title = message_title(
        &flight.name,
        &flight.message,
        flight.copy_of.is_some(),
        &carried,
        words::Names::of(scene.view),
    );
    let title = say::ladder::lost(title, words::loss(lost.why));
    let item = Item::new(format!("lost.{}", lost.id.0), "lost", Shape::Path { d });
    items.push(Item { faded, ..item.titled(title).picking(Pick::Message(lost.id)) });
}
