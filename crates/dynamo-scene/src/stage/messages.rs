//! Messages in flight. One that carries versions is their chips. A message is at
//! (now - sent) / (due - sent) of its way, which ends early where a partition blocks it.

pub(super) mod crowd;
pub(super) mod flight;
pub(super) mod held;
pub(super) mod paths;
pub(super) mod transfers;

use dynamo_analysis::overview::chronicle::is_transfer;
use dynamo_analysis::pick::Pick;
use dynamo_core::id::Subject;
use dynamo_core::{Duration, Endpoint, Message};
use dynamo_explain::phrases::messages::lost_message;
use dynamo_explain::phrases::{label, messages};
use dynamo_sim::hold;
use dynamo_sim::trace::{EventId, Loss};
use dynamo_sim::view::{Flight, LostFlight};

use self::crowd::{Crowd, is_countless, is_crowd, paint_counts};
use self::flight::{direction, part};
use self::paths::lost_at;
use super::parts::chip::{self, Chip};
use super::parts::room::{Room, beside};
use super::parts::scene::Scene;
use super::ring::partition::barrier;
use crate::layout::Way;
use crate::layout::area::Area;
use crate::mark::{cross, drawn_hint, outline, sign};
use crate::shape::{Item, Point, Shape};
use crate::text::{SMALLEST, centred, text_width};

/// With more messages of clients in flight than this, they have no names and no values.
const MOST_NAMED: usize = 8;
/// Half the size of a message without versions.
const SMALL: f64 = 8.5;
/// The room for the letters of the versions that a message carries.
const LETTERS: f64 = 48.0;
/// How long the loss of a background message stays visible.
const LOSS_FADES: Duration = Duration::millis(400);

/// The way of a message, and the part of it at which a partition stops the message.
fn route(scene: &Scene<'_>, flight: &Flight) -> Option<(Way, Option<f64>)> {
    let (from, to) = (flight.name.from, flight.name.to);
    let way = scene.plan.way(from, to)?;
    Some((way, if is_crowd(scene.view) { None } else { barrier(scene, from, to, &way) }))
}

fn is_picked(scene: &Scene<'_>, id: EventId, flight: &Flight) -> bool {
    match (scene.pick, &flight.name.subject) {
        (Some(Pick::Message(picked)), _) => *picked == id,
        (Some(Pick::Request(picked)), Subject::Request(request)) => picked == request,
        _ => false,
    }
}

/// Whether a message transfers only versions that its receiver already stores.
fn is_redundant(scene: &Scene<'_>, Flight { name, message, .. }: &Flight) -> bool {
    let (Endpoint::Node(to), Some(write)) = (name.to, message.as_write()) else { return false };
    is_transfer(&name.subject)
        && scene.view.nodes.get(&to).and_then(|it| it.replica(&write.slot.key)).is_some_and(|own| {
            write.versions.siblings().all(|(_, it)| own.dot_of(it.request).is_some())
        })
}

/// Whether a message can change neither a replica nor a response any more.
fn is_spent(scene: &Scene<'_>, flight: &Flight) -> bool {
    let Subject::Request(request) = &flight.name.subject else { return false };
    let is_reply_or_read =
        !flight.message.is_request() || matches!(*flight.message, Message::Read(_));
    is_reply_or_read && !scene.view.under_way.contains(request) && !hold::is_held(flight.due)
}

/// The messages in flight, except transfers that would look like a move and are none. While one is
/// held, playback stops with others in flight, and those that are spent would only cover the race.
fn drawn<'a>(scene: &'a Scene<'_>) -> impl Iterator<Item = (&'a EventId, &'a Flight)> {
    let is_race = hold::held(scene.view).next().is_some();
    let is_hidden = move |it: &Flight| is_redundant(scene, it) || is_race && is_spent(scene, it);
    let all = scene.view.flights.iter().map(|(id, it)| (id, &**it));
    all.filter(move |(id, it)| !is_hidden(it) || is_picked(scene, **id, it))
}

/// Draws the ways of messages, below the tiles.
pub(super) fn paint_ways(scene: &Scene<'_>, items: &mut Vec<Item>) {
    for (id, flight) in drawn(scene) {
        let is_picked = is_picked(scene, *id, flight);
        let is_picked_or_held = is_picked || hold::is_held(flight.due);
        if is_crowd(scene.view) && !is_picked_or_held {
            continue;
        }
        let carried = scene.carried(&flight.message);
        // Background messages are dots, and an acknowledgement returns along its write's line.
        let is_quiet = flight.message.is_background() || !flight.message.is_request();
        let has_line = !carried.is_empty() || !is_quiet || is_picked_or_held;
        // Labels keep off every way that is asked for here, with or without a line.
        let is_kept = has_line || !flight.message.is_background();
        let route = is_kept.then(|| route(scene, flight)).flatten();
        let Some((way, end)) = route.filter(|_| has_line) else { continue };
        let end = end.unwrap_or(1.0);
        let hue = carried.last().map_or("plain", |it| it.hue);
        let class = format!("way {hue}{}", if is_picked { " picked" } else { "" });
        items.push(Item::new(format!("way.{}", id.0), class, Shape::Path { d: way.line(end) }));
        let head = Shape::Path { d: way.arrow(end, 10.0) + "Z" };
        items.push(Item::new(format!("way.{}.head", id.0), format!("way head {hue}"), head));
    }
}

/// Draws the messages, over everything else.
pub(super) fn paint(scene: &Scene<'_>, room: &mut Room<'_>, items: &mut Vec<Item>) {
    if is_countless(scene.view) {
        return paint_counts(scene, items);
    }
    let (flights, mut crowd) = (&scene.view.flights, Crowd::default());
    let is_few = flights.values().filter(|it| !it.message.is_background()).count() <= MOST_NAMED;
    // The board places a held message, which does not move.
    for (id, flight) in drawn(scene).filter(|(_, it)| !hold::is_held(it.due)) {
        let Some((way, end)) = route(scene, flight) else { continue };
        let end = end.unwrap_or(1.0);
        // These last a frame or two or cannot be told apart, so words and signs would only flicker.
        if scene.is_fast || is_crowd(scene.view) && !is_picked(scene, *id, flight) {
            let at = way.at(part(flight, scene.view.moment.time) * end);
            crowd.add(&flight.message, at, scene.letters.carried(&flight.message).last().copied());
        } else {
            paint_flight(scene, (*id, flight), (way, end), is_few, room, items);
        }
    }
    crowd.paint(items);
    if !scene.is_fast {
        scene.view.losses.iter().for_each(|lost| paint_loss(scene, lost, items));
    }
}

/// The area of a message in the first of some sizes that fits between its tiles, and the index of
/// that size. In a still picture, it takes the nearest place on its way that covers nothing.
pub(super) fn place(
    scene: &Scene<'_>,
    flight: &Flight,
    (way, end): (Way, f64),
    sizes: &[(f64, f64)],
    room: &Room<'_>,
) -> (usize, Area) {
    let (part, ends) = (part(flight, scene.view.moment.time), [flight.name.from, flight.name.to]);
    // A press finds a message of a crowd at this point.
    if is_crowd(scene.view) {
        return (0, Area::new(way.at(part), sizes[0]));
    }
    let first = |steps: u8, is_good: &dyn Fn(&Area) -> bool| {
        sizes.iter().enumerate().find_map(|(index, size)| {
            let shifts = (1..=2 * steps + 1)
                .map(|it| f64::from(it / 2) * [0.04, -0.04][usize::from(it % 2)]);
            let parts = shifts.map(|it| part + it).filter(|it| (0.0..=1.0).contains(it));
            Some((index, parts.map_while(|it| way.carry(*size, it, end)).find(is_good)?))
        })
    };
    let last = sizes.len() - 1;
    // Where other arrows cover all of a short way, it stands next to that.
    let aside = || Some((last, room.near(way.at(0.5 * end), sizes[last], ends)?));
    let clear = || first(25, &|it| room.is_free_between(it, ends)).or_else(aside);
    let placed = (!scene.is_animated).then(clear).flatten().or_else(|| first(0, &|_| true));
    placed.unwrap_or((last, Area::new(way.at((0.4 + 0.2 * part) * end), sizes[last])))
}

fn paint_flight(
    scene: &Scene<'_>,
    (id, flight): (EventId, &Flight),
    route: (Way, f64),
    is_few: bool,
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    let (name, message, detail) = (&flight.name, &*flight.message, scene.plan.detail);
    let (item, carried, hint) =
        (format!("message.{}", id.0), scene.carried(message), drawn_hint(message));
    let picked = if is_picked(scene, id, flight) { " picked" } else { "" };
    let class = format!("message {} {}", message.kind().name(), direction(message));
    let title = scene.title(name, message, flight.copy_of.is_some());
    let body = |class: String, shape: Shape| {
        Item::new(item.clone(), class + picked, shape)
            .titled(title.clone())
            .picking(Pick::Message(id))
    };
    let (area, text) = if carried.is_empty() {
        // Gossip has its own mode, and would cover the key's transfer here.
        let is_gossip = matches!(message, Message::History(_)) && picked.is_empty();
        let radii = [SMALL, SMALL / 2.0];
        let radii = &radii[usize::from(is_gossip)..];
        let sizes: Vec<_> = radii.iter().map(|it| (2.0 * it, 2.0 * it)).collect();
        let (index, area) = place(scene, flight, route, &sizes, room);
        items.push(body(class + " plain", outline(message.kind(), area.at, radii[index])));
        if let Some((tone, d)) = sign(message, area.at, radii[index]) {
            let class = format!("sign {tone} {}", direction(message));
            items.push(Item::new(format!("{item}.sign"), class, Shape::Path { d }));
        }
        let is_relevant = message.key().zip(scene.focus).is_none_or(|(key, it)| key == it);
        let is_named = is_relevant && !message.is_background() && !is_gossip;
        (area, is_named.then(|| label(message, scene.is_of_get(name)).into()))
    } else {
        let has_value = is_few && detail.has_values() && !has_rival(scene, flight);
        let rim = if hint.is_some() { 4.0 } else { 1.5 };
        let sizes = [has_value, false].map(|it| size_of(scene, &carried, it));
        let [value, letters] = sizes.map(|(width, height)| (width + 2.0 * rim, height + 2.0 * rim));
        let (index, area) = place(scene, flight, route, &[value, letters, (SMALL, SMALL)], room);
        if let (Some(newest), 2) = (carried.last(), index) {
            items.push(body(format!("{class} {}", newest.hue), area.shape(2.0)));
        } else {
            let class = if hint.is_some() { "hint-chip flying".into() } else { class + " carrier" };
            items.push(body(class, area.shape(8.0)));
            items.extend(chips(scene, &item, &carried, area.grown(-rim), has_value && index == 0));
        }
        let owner = hint.map(|it| format!("hint for {}", scene.view.name(it)));
        (area, owner.or_else(|| scene.mechanism(name, message).map(String::from)))
    };
    room.reserve(area);
    if let Some(text) = text.filter(|_| is_few && scene.plan.is_roomy()) {
        let size = (text_width(&text, SMALLEST), SMALLEST);
        if let Some(place) = room.take(beside(area, size, 4.0)) {
            let text = centred(place.at, text, SMALLEST);
            items.push(Item::new(format!("{item}.name"), "note message-name", text));
        }
    }
}

/// Whether a message between nodes belongs to a request that began together with another. Their
/// ways cross, and only letters are small enough to pass each other.
fn has_rival(scene: &Scene<'_>, flight: &Flight) -> bool {
    let (Subject::Request(id), Endpoint::Node(_), Endpoint::Node(_)) =
        (&flight.name.subject, flight.name.from, flight.name.to)
    else {
        return false;
    };
    let Some(own) = scene.view.requests.get(id) else { return false };
    let others = scene.view.clients.keys().filter(|client| **client != id.client);
    let mut others = others.filter_map(|client| scene.view.requests.last_of(*client));
    others.any(|(_, other)| other.at == own.at && other.started.key == own.started.key)
}

/// The width of a message with the text of a version, unless that is too long for one.
fn width_with_text(scene: &Scene<'_>, chip: &Chip) -> Option<f64> {
    let detail = scene.plan.detail;
    let width = chip.width(detail.font()).min(detail.size().0);
    let fits = chip.line_count(chip::Space { width, lines: 1 }).is_some();
    (fits && !chip.text().is_empty()).then_some(width)
}

/// The size of the chips of a message. A single one may show its value.
pub(super) fn size_of(scene: &Scene<'_>, carried: &[Chip], has_value: bool) -> (f64, f64) {
    let detail = scene.plan.detail;
    match (carried, has_value) {
        ([only], true) if let Some(width) = width_with_text(scene, only) => (width, detail.row()),
        _ => (chip::row_width(&chip::shortened_row(carried, LETTERS)), detail.row().min(20.0)),
    }
}

/// The chips of a message, in an area of the size that `size_of` returns.
pub(super) fn chips(
    scene: &Scene<'_>,
    id: &str,
    carried: &[Chip],
    area: Area,
    has_value: bool,
) -> Vec<Item> {
    let (id, left) = (format!("{id}.chip"), Point::new(area.left(), area.at.y));
    match (carried, has_value) {
        ([only], true) if width_with_text(scene, only).is_some() => {
            only.items(&id, area, scene.plan.detail.font())
        }
        _ => chip::row_items(&id, &chip::shortened_row(carried, LETTERS), left, area.height),
    }
}

/// Draws a loss that nothing else explains. A request's own losses are part of its path, and a dead
/// node or a boundary explains the background messages that end there.
fn paint_loss(scene: &Scene<'_>, lost: &LostFlight, items: &mut Vec<Item>) {
    let (flight, name) = (&lost.flight, &lost.flight.name);
    let is_of_path = matches!(name.subject, Subject::Request(_))
        && scene.focus.is_some()
        && flight.message.key() == scene.focus;
    let is_explained = !matches!(name.subject, Subject::Request(_))
        && matches!(lost.why, Loss::Cut | Loss::ReceiverDown);
    let Some(faded) = scene.faded(lost.at, LOSS_FADES).filter(|_| !is_of_path && !is_explained)
    else {
        return;
    };
    let Some(way) = scene.plan.way(name.from, name.to) else { return };
    let d = cross(way.at(lost_at(scene, (name.from, name.to), &way, lost.why)), 5.0);
    let title = lost_message(
        scene.title(name, &flight.message, flight.copy_of.is_some()),
        messages::loss(lost.why),
    );
    let item = Item::new(format!("faded.{}", lost.id.0), "lost", Shape::Path { d });
    items.push(Item { faded, ..item.titled(title).picking(Pick::Message(lost.id)) });
}
