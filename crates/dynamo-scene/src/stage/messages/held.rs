//! Held messages. Each rests on its way, between the buttons that release it and overtake it.
//! Among several, only the selected one has buttons, and each of the others is one label.

use dynamo_analysis::messages::behind_held;
use dynamo_analysis::pick::Pick;
use dynamo_explain::phrases::label;
use dynamo_sim::hold;
use dynamo_sim::trace::EventId;
use dynamo_sim::view::Flight;

use super::{chips, place, size_of};
use crate::layout::area::Area;
use crate::shape::{Item, Shape};
use crate::stage::parts::room::{FINGER, Room};
use crate::stage::parts::scene::Scene;
use crate::text::{SMALLEST, centred, fitted, text_width};

/// The beginning of the ID of the button that releases a message.
pub const RELEASE: &str = "release.";
/// The beginning of the ID of the button that reads through a held message's receiver.
pub const GET_THROUGH: &str = "get-through.";

/// The height of a button, and the distance of its centre from that of the message.
const PILL: f64 = 24.0;
const PITCH: f64 = 27.0;
/// The size of a message that has no room for anything else.
const DOT: f64 = 11.0;
/// The longest name of a node on a button.
const NAME: f64 = 70.0;

/// Places the held messages. One that has no room for its buttons can still be selected, and its
/// card has them.
pub(in crate::stage) fn paint(scene: &Scene<'_>, room: &mut Room<'_>, items: &mut Vec<Item>) {
    let (is_alone, first) = (hold::held(scene.view).nth(1).is_none(), items.len());
    let can_release = scene.has_power && scene.can_release;
    for (id, flight) in hold::held(scene.view).filter(|_| !scene.compares_quorums()) {
        let has_buttons = is_alone || scene.is_picked(&Pick::Message(id));
        let Some(way) = scene.plan.way(flight.name.from, flight.name.to) else { continue };
        let title = scene.title(&flight.name, &flight.message, false);
        let receiver = behind_held(scene.view, flight).filter(|_| scene.has_shortcuts);
        let get = receiver
            .map(|it| format!("Get through {}", fitted(&scene.view.name(it), SMALLEST, NAME)));
        let release = if can_release { "held · Release" } else { "held" };
        let size = if has_buttons { body_size(scene, flight) } else { label_size(scene, flight) };
        let (ends, parts) =
            ([flight.name.from, flight.name.to], [0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2, 0.9, 0.1]);
        let places = parts.map(|part| way.at(part));
        // From the most complete form to the bare message.
        let forms = [(Some(release), get.as_deref()), (Some(release), None), (None, None)];
        let mut forms = forms.into_iter().filter(|(above, _)| has_buttons || above.is_none());
        let placed = forms.find_map(|(above, below)| {
            let width = above.into_iter().chain(below).map(pill_width).fold(size.0, f64::max);
            let [up, down] = [above, below].map(|it| if it.is_some() { PITCH } else { 0.0 });
            let (whole, shift) = ((width, PILL.max(size.1) + up + down), (down - up) / 2.0);
            let mut on_way = places.into_iter().map(|at| Area::new(at.shifted(0.0, shift), whole));
            let area = on_way.find(|it| room.is_free_between(it, ends));
            let area = area.or_else(|| room.near(places[0], whole, ends))?;
            room.reserve(area);
            Some((Area::new(area.at.shifted(0.0, -shift), size), above, below))
        });
        let (area, above, below) = placed.unwrap_or_else(|| {
            let (_, dot) = place(scene, flight, (way, 1.0), &[(DOT, DOT)], room);
            room.reserve(dot);
            (dot, None, None)
        });
        let at = area.at;
        if way.points(20).all(|it| area.distance(it) > 4.0) {
            let tether = Shape::Line { from: places[0], to: at };
            // It passes behind the other messages.
            items.insert(first, Item::new(format!("held.{}.tether", id.0), "tether", tether));
        }
        let stop = |prefix: &str, area: Area, title: String| {
            let item = Item::new(format!("{prefix}{}", id.0), "stop", area.shape(13.0));
            item.titled(title).picking(Pick::Message(id)).stopping()
        };
        let paint = if has_buttons || area.width == DOT { paint_body } else { paint_label };
        paint(scene, id, flight, area, items);
        items.push(stop("stop.held.", area.at_least((FINGER.0, PILL)), format!("Held: {title}")));
        for (prefix, text, side) in [(RELEASE, above, -1.0), (GET_THROUGH, below, 1.0)] {
            let Some(text) = text else { continue };
            let pill = Area::new(at.shifted(0.0, side * PITCH), (pill_width(text), PILL));
            let class = if prefix == RELEASE { "hold" } else { "overtake" };
            items.push(Item::new(format!("held.{}.{class}", id.0), class, pill.shape(PILL / 2.0)));
            let word = centred(pill.at, text.into(), SMALLEST);
            items.push(Item::new(
                format!("held.{}.{class}.word", id.0),
                format!("{class}-word"),
                word,
            ));
            // The target grows away from the message.
            let target = pill.at.shifted(0.0, side * (FINGER.1 - PILL) / 2.0);
            let title = if prefix == RELEASE { format!("Release {title}") } else { text.into() };
            if can_release {
                items.push(stop(prefix, Area::new(target, (pill.width, FINGER.1)), title));
            }
        }
    }
}

fn pill_width(text: &str) -> f64 {
    text_width(text, SMALLEST) + 14.0
}

/// The words of a label. The letters of the versions follow them.
fn label_words(scene: &Scene<'_>, flight: &Flight) -> String {
    match scene.carried(&flight.message)[..] {
        [] => format!("held {}", label(&flight.message, scene.is_of_get(&flight.name))),
        _ => "held".into(),
    }
}

fn label_size(scene: &Scene<'_>, flight: &Flight) -> (f64, f64) {
    let (letters, _) = size_of(scene, &scene.carried(&flight.message), false);
    (pill_width(&label_words(scene, flight)) + letters + 2.0, PILL)
}

/// Draws one of several messages.
fn paint_label(scene: &Scene<'_>, id: EventId, flight: &Flight, area: Area, items: &mut Vec<Item>) {
    let (id, words) = (format!("held.{}", id.0), label_words(scene, flight));
    items.push(Item::new(&id, "held-message", area.shape(8.0)));
    let width = pill_width(&words);
    let word = centred(area.at.shifted((width - area.width) / 2.0, 0.0), words, SMALLEST);
    items.push(Item::new(format!("{id}.word"), "held", word));
    let size = (area.width - width, PILL - 6.0);
    let letters = Area::from_corner(area.left() + width - 2.0, area.top() + 3.0, size);
    items.extend(chips(scene, &id, &scene.carried(&flight.message), letters, false));
}

fn body_size(scene: &Scene<'_>, flight: &Flight) -> (f64, f64) {
    let (width, height) = match &scene.carried(&flight.message)[..] {
        [] => (pill_width(label(&flight.message, scene.is_of_get(&flight.name))), PILL - 4.0),
        carried => size_of(scene, carried, scene.plan.detail.has_values()),
    };
    (width + 3.0, height + 3.0)
}

/// Draws the versions that a message carries, or else its purpose.
fn paint_body(scene: &Scene<'_>, id: EventId, flight: &Flight, area: Area, items: &mut Vec<Item>) {
    let id = format!("held.{}", id.0);
    items.push(Item::new(&id, "held-message", area.shape(8.0)));
    match &scene.carried(&flight.message)[..] {
        _ if area.width == DOT => {}
        [] => {
            let text = label(&flight.message, scene.is_of_get(&flight.name));
            let word = centred(area.at, text.into(), SMALLEST);
            items.push(Item::new(format!("{id}.word"), "overtake-word", word));
        }
        carried => {
            items.extend(chips(
                scene,
                &id,
                carried,
                area.grown(-1.5),
                scene.plan.detail.has_values(),
            ));
        }
    }
}
