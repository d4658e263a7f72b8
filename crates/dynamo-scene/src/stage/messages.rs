//! Messages on their way and where they were lost. A message stands at exactly
//! (now - sent) / (due - sent) of its way, which ends early where a partition blocks it.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{Duration, Message, Subject};
use dynamo_sim::EventId;
use dynamo_sim::trace::{Access, Loss};
use dynamo_sim::view::{Flight, LostFlight};
use dynamo_words as say;

use super::chip::{CHIP, Copies, Hint, Look};
use super::crowd::{Crowd, is_countless, is_crowd, paint_counts};
use super::flight::{REPLIED, SMALL, WRITTEN, direction, part};
use super::partition::barrier;
use super::scene::Scene;
use super::text::{centred, text_width};
use crate::layout::Way;
use crate::mark::{cross, drawn_hint, outline, sign};
use crate::pick::Pick;
use crate::shape::{Anchor, Item, Point, Shape};
use crate::words::{self, label, message_title, shortened};

/// The type size of a value that is not yet a version, and how much of it is told.
const VALUE: f64 = 17.0;
const VALUE_SHOWN: usize = 9;
/// Messages of a crowd have letters where everything is at least of this size.
const LEAST_FOR_LETTERS: f64 = 0.8;
/// With more messages of clients in flight than this, they are not named.
const MOST_NAMED: usize = 8;
/// The font size of a message's name.
const NAME: f64 = 17.0;
/// How long a loss stays visible.
const LOSS_FADES: Duration = Duration::millis(400);

/// The way of a message, and the part of it that the message will cover.
fn route(scene: &Scene<'_>, flight: &Flight) -> Option<(Way, f64)> {
    let (from, to) = (flight.name.from, flight.name.to);
    let way = scene.layout.way(from, to)?;
    let end = if is_crowd(scene.view) { None } else { barrier(scene, from, to, &way) };
    Some((way, end.unwrap_or(1.0)))
}

/// The way of a lost message, and the part of it at which the message was lost. None if the
/// loss is not worth drawing.
fn route_of_loss(scene: &Scene<'_>, lost: &LostFlight) -> Option<(Way, f64)> {
    match &lost.flight.name.subject {
        Subject::Request(request) if scene.is_superseded(request) => return None,
        // The boundary explains lost gossip.
        _ if lost.why == Loss::Cut && lost.flight.message.is_background() => return None,
        _ => {}
    }
    let (way, end) = route(scene, &lost.flight)?;
    Some((way, part(&lost.flight, lost.at) * if lost.why == Loss::Cut { end } else { 1.0 }))
}

/// Draws what a message is, below it.
fn paint_name(scene: &Scene<'_>, id: EventId, flight: &Flight, at: Point, items: &mut Vec<Item>) {
    let request = match &flight.name.subject {
        Subject::Request(request) => scene.view.requests.get(request),
        _ => None,
    };
    let of_get = request.is_some_and(|it| matches!(it.started.access, Access::Get { .. }));
    let shape = centred(at.shifted(0.0, 24.0), label(&flight.message, of_get).into(), NAME);
    items.push(Item::new(format!("message.{}.name", id.0), "note message-name", shape));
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
        let Some((way, end)) = route(scene, flight) else { continue };
        let class = match (is_picked, flight.message.is_request()) {
            (true, _) => "way picked",
            (false, true) => "way",
            (false, false) => "way reply",
        };
        let d = format!("{}{}", way.path_to(end), way.arrow(end, 10.0));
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
        let Some((way, end)) = route_of_loss(scene, lost) else { continue };
        let shape = Shape::Path { d: way.path_to(end) };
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
    } else if scene.is_fast {
        return paint_dots(scene, items);
    } else {
        let mut crowd = Crowd::default();
        let flights = &scene.view.flights;
        let has_names =
            flights.values().filter(|it| !it.message.is_background()).count() <= MOST_NAMED;
        for (id, flight) in flights {
            let Some((way, end)) = route(scene, flight) else { continue };
            let at = way.at(part(flight, scene.view.moment.time) * end);
            let is_relevant =
                flight.message.key().zip(scene.focus).is_none_or(|(key, it)| key == it);
            if has_names && is_relevant && !flight.message.is_background() {
                paint_name(scene, *id, flight, at, items);
            }
            paint_flight(scene, *id, flight, at, &mut crowd, items);
        }
        crowd.paint(scale(scene), items);
    }
    for lost in &scene.view.losses {
        paint_loss(scene, lost, items);
    }
}

/// Draws messages that last a frame or two, so that words and signs would only flicker.
fn paint_dots(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let mut crowd = Crowd::default();
    for flight in scene.view.flights.values() {
        let Some((way, end)) = route(scene, flight) else { continue };
        crowd.add(&flight.message, way.at(part(flight, scene.view.moment.time) * end), None);
    }
    crowd.paint(scale(scene), items);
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
    at: Point,
    crowd: &mut Crowd,
    items: &mut Vec<Item>,
) {
    let (name, message) = (&flight.name, &flight.message);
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
    let Some(faded) = scene.faded(lost.at, LOSS_FADES) else { return };
    let Some((way, end)) = route_of_loss(scene, lost) else { return };
    let d = cross(way.at(end), 8.0 * scene.layout.scale.max(0.6));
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
