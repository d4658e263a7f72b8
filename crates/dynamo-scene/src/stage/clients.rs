//! The clients, below the ring: what each asked last, how that ended, and which versions of the key
//! in focus it has seen (4.4).

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use dynamo_core::{ClientId, RequestId};
use dynamo_sim::trace::{Access, Ended};
use dynamo_sim::view::{ClientView, RequestView};
use dynamo_words as say;

use super::chip::{Copies, Look};
use super::requests;
use super::scene::Scene;
use super::text::{REGULAR, fitted};
use crate::layout::{CLIENT, WIDTH};
use crate::letters::spelled;
use crate::mark::{cross, question, tick};
use crate::pick::Pick;
use crate::shape::{Anchor, Item, Point, Shape};
use crate::words::{self, Tone, shortened};

/// The type size of a name, and of the last operation.
const NAME: f64 = 22.0;
const LAST: f64 = 16.0;
/// The side of a version that a client has seen.
const SEEN: f64 = 21.0;
/// Between a client and what stands beside it.
const GAP: f64 = 7.0;
/// The least size of the area that takes a press.
const LEAST_STOP: (f64, f64) = (76.0, 56.0);

/// Draws the clients.
pub(super) fn paint(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let scale = scene.layout.client_scale;
    for (client, view) in &scene.view.clients {
        let Some(at) = scene.layout.clients.get(client).copied() else { continue };
        let id = format!("client.{client}");
        let last = scene.view.requests.last_of(*client);
        let waits = if last.is_some_and(|(_, it)| it.ended.is_none()) { " waits" } else { "" };
        let class = format!("client{waits}{}", scene.mark(&Pick::Client(*client)));
        let (width, height) = (CLIENT.0 * scale, CLIENT.1 * scale);
        let shape = Shape::Rectangle { at, width, height, corner: 10.0 * scale };
        items.push(Item::new(id.clone(), class, shape));
        let text = client.to_string();
        let shape = Shape::Text { at, text, size: NAME * scale, anchor: Anchor::Middle };
        items.push(Item::new(format!("{id}.name"), "client-name", shape));
        if let Some((request, view)) = last {
            let corner = at.shifted(width / 2.0, -height / 2.0);
            paint_outcome(scene, &id, (request, view), corner, scale, items);
        }
        if scale >= 1.0 {
            paint_words(scene, *client, view, at, items);
        }
    }
}

/// Beside a client its last operation, as far as there is room. Before it the versions that it wrote or
/// found: its context covers them. They are those of the key in focus, so other keys have none.
fn paint_words(
    scene: &Scene<'_>,
    client: ClientId,
    view: &ClientView,
    at: Point,
    items: &mut Vec<Item>,
) {
    let last = scene.view.requests.last_of(client);
    let has_context = |last: &RequestView| {
        scene.focus == Some(&last.started.key)
            && matches!(last.ended, Some((_, Ended::Stored | Ended::Found { .. }, _)))
    };
    let focus = scene.focus.filter(|_| last.is_some_and(|(_, it)| has_context(it)));
    let held = focus.and_then(|key| view.held.get(key));
    let numbers = scene.letters.numbers(held.into_iter().flatten().copied());
    let seen = Copies::new(&numbers, SEEN);
    let left = at.x + CLIENT.0 / 2.0 + GAP;
    let next = scene.layout.clients.values().map(|it| it.x).find(|x| *x > at.x);
    let end = next.map_or(WIDTH, |x| x - CLIENT.0 / 2.0) - GAP;
    let mut at = Point::new(left, at.y);
    if !numbers.is_empty() {
        let title = Some(say::ring::client_has_seen(spelled(&numbers)));
        let (classes, pick) = (("seen", "seen-letter"), Pick::Client(client));
        let look = Look { classes, state: &|_| "", title, pick };
        let id = format!("client.{client}.seen");
        seen.paint(&id, at.shifted(seen.width() / 2.0, 0.0), &look, items);
        at.x += seen.width() + GAP;
    }
    if let Some((request, view)) = last.filter(|_| end - at.x > 4.0 * LAST) {
        let text = fitted(&brief(view), LAST * REGULAR, end - at.x);
        let shape = Shape::Text { at, text, size: LAST, anchor: Anchor::Start };
        let item = Item::new(format!("client.{client}.last"), "client-last", shape);
        items.push(item.titled(sentence(scene, request, view)).picking(Pick::Request(request)));
    }
}

/// How it ended: the three outcomes differ in sign and colour.
fn paint_outcome(
    scene: &Scene<'_>,
    id: &str,
    (request, view): (RequestId, &RequestView),
    at: Point,
    scale: f64,
    items: &mut Vec<Item>,
) {
    let Some((_, ended, _)) = &view.ended else { return };
    let (half, tone) = (10.0 * scale.max(0.6), words::tone(ended));
    let disc = Shape::Circle { at, radius: half };
    let class = format!("outcome {}", tone.class());
    let item = Item::new(format!("{id}.outcome"), class, disc);
    items.push(item.titled(sentence(scene, request, view)).picking(Pick::Request(request)));
    let d = match tone {
        Tone::Good => tick(at, half),
        Tone::Bad => cross(at, half * 0.36),
        Tone::Unknown => question(at, half),
    };
    items.push(Item::new(format!("{id}.outcome.sign"), "outcome-sign", Shape::Path { d }));
}

fn brief(view: &RequestView) -> String {
    let key = shortened(view.started.key.as_str(), 12);
    match &view.started.access {
        Access::Get { .. } => format!("get {key}"),
        Access::Put { value: None, .. } => format!("delete {key}"),
        Access::Put { value: Some(value), .. } => {
            format!("put {key} {}", shortened(value.as_str(), 12))
        }
    }
}

fn sentence(scene: &Scene<'_>, request: RequestId, view: &RequestView) -> String {
    let key = &view.started.key;
    let what = match &view.started.access {
        Access::Get { .. } => say::ring::reads(request, key),
        Access::Put { value: None, .. } => say::ring::deletes(request, key),
        Access::Put { value: Some(value), .. } => {
            say::ring::writes(request, key, format_args!("{:?}", value.as_str()))
        }
    };
    match &view.ended {
        None => say::ring::answers_so_far(what, requests::answered(scene, view)),
        Some((_, ended, _)) => {
            let asked = view.started.via.filter(|_| view.attempts == 1);
            format!(
                "{what}. {}",
                words::ended_after_named(ended, asked, words::Names::of(scene.view))
            )
        }
    }
}

/// Draws, over everything at a client, the area that takes clicks and stops the keyboard.
pub(super) fn paint_stops(scene: &Scene<'_>, items: &mut Vec<Item>) {
    for client in scene.view.clients.keys() {
        let Some(at) = scene.layout.clients.get(client).copied() else { continue };
        let pick = Pick::Client(*client);
        let class = format!("stop{}", scene.mark(&pick));
        let width = LEAST_STOP.0.min(scene.layout.client_step);
        let shape = Shape::Rectangle { at, width, height: LEAST_STOP.1, corner: 12.0 };
        let title = match scene.view.requests.last_of(*client) {
            None => say::ring::client(client),
            Some((request, view)) => {
                say::ring::client_with_request(client, sentence(scene, request, view))
            }
        };
        let item = Item::new(format!("stop.{client}"), class, shape);
        items.push(item.titled(title).picking(pick).stopping());
    }
}
