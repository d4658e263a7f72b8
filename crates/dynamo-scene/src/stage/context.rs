//! The context of `put(key, context, value)` (4.1), as the letters of the versions that it covers.
//! A client holds one for the focused key, and its put carries it.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{ClientId, Message, RequestId, Versioning};
use dynamo_sim::script::ContextChoice;
use dynamo_sim::trace::Access;

use super::chip::{Chip, row_items, row_width, shortened_row};
use super::crowd::is_crowd;
use super::room::{Room, beside};
use super::scene::Scene;
use super::text::{SMALLEST, centred, text_width};
use super::tile::Tile;
use super::trail::Trail;
use crate::layout::area::Area;
use crate::letters::hue;
use crate::pick::Pick;
use crate::shape::{Item, Point, Shape};

const HEIGHT: f64 = 23.0;
const PAD: f64 = 4.0;
/// The room for letters. Further ones are counted.
const LETTERS: f64 = 70.0;
/// A narrower stage shows only the context of the acting client.
const ROOMY: f64 = 520.0;
/// On a lower stage, a context away from its client would seem to belong to a node.
const LOW: f64 = 270.0;

/// A context as it is drawn.
#[derive(PartialEq)]
struct Tag {
    words: String,
    chips: Vec<Chip>,
}

impl Tag {
    fn new(scene: &Scene<'_>, puts: impl Iterator<Item = RequestId>) -> Option<Tag> {
        // Last write wins ignores contexts, and in a crowd they would only flicker.
        let is_shown = scene.has_contexts
            && scene.view.settings.config.versions != Versioning::Newest
            && scene.eyes.is_none()
            && !(scene.is_fast || is_crowd(scene.view));
        is_shown.then(|| {
            // No letter is hollow: a client does not know that its version is superseded.
            let chip = |number| Chip { hue: hue(number), ..Chip::plain(scene.spelled(&[number])) };
            let chips: Vec<Chip> = scene.letters.numbers(puts).into_iter().map(chip).collect();
            let words = if chips.is_empty() { "no context" } else { "context" };
            Tag { words: words.into(), chips: shortened_row(&chips, LETTERS) }
        })
    }

    /// What a client's next put would carry.
    fn held(scene: &Scene<'_>, client: ClientId) -> Option<Tag> {
        Tag::new(scene, scene.view.clients.get(&client)?.held.get(scene.focus?)?.iter().copied())
    }

    fn of_put(scene: &Scene<'_>, put: RequestId) -> Option<Tag> {
        let started = &scene.view.requests.get(&put)?.started;
        let Access::Put { context, replaces, .. } = &started.access else { return None };
        let mut tag = Tag::new(scene, replaces.iter().copied())?;
        if *context == ContextChoice::Forged {
            tag.words = "forged context".into();
        }
        (scene.focus == Some(&started.key)).then_some(tag)
    }

    fn after(self, word: &str) -> Tag {
        Tag { words: format!("{word} {}", self.words), ..self }
    }

    fn indent(&self) -> f64 {
        text_width(&self.words, SMALLEST) + 2.0 * PAD
    }

    fn size(&self) -> (f64, f64) {
        (self.indent() + row_width(&self.chips) + PAD, HEIGHT)
    }

    /// Its places around an area, moved into the picture.
    fn around(&self, scene: &Scene<'_>, area: Area) -> [Area; 4] {
        beside(area, self.size(), 2.5).map(|mut place| {
            let margin = place.width / 2.0 + 2.0;
            place.at.x = place.at.x.min(scene.plan.size.width - margin).max(margin);
            place
        })
    }

    fn paint(&self, id: &str, area: Area, items: &mut Vec<Item>) {
        let class = if self.chips.is_empty() { "context-plate empty" } else { "context-plate" };
        let at = |x: f64| Point::new(area.left() + x, area.at.y);
        let words = centred(at(self.indent() / 2.0 + 1.0), self.words.clone(), SMALLEST);
        items.push(Item::new(id, class, area.shape(6.0)));
        items.push(Item::new(format!("{id}.words"), "context-word", words));
        items.extend(row_items(&format!("{id}."), &self.chips, at(self.indent()), HEIGHT - 6.0));
    }
}

/// Draws the contexts at the clients, and returns their areas. A still picture of a put also shows
/// the one that it sent, because its response has replaced that.
pub(super) fn paint(
    scene: &Scene<'_>,
    trail: &Trail,
    tiles: &[Tile],
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) -> Vec<Area> {
    let (mut areas, is_roomy) = (Vec::new(), scene.plan.size.width >= ROOMY);
    for tile in tiles.iter().filter(|it| it.detail.has_body()) {
        let Pick::Client(client) = tile.content.pick else { continue };
        let request = trail.request.filter(|it| it.client == client);
        let held = Tag::held(scene, client).filter(|_| is_roomy || request.is_some());
        let is_open = request.is_some_and(|it| scene.view.under_way.contains(&it));
        let tags = match request.and_then(|it| Tag::of_put(scene, it)) {
            Some(sent) if is_open || !is_roomy || held.as_ref() == Some(&sent) => {
                [Some(sent), None]
            }
            Some(sent) => [Some(sent.after("sent")), held.map(|it| it.after("holds"))],
            None => [None, held],
        };
        let mut above = tile.area;
        for (name, tag) in ["sent", "held"].into_iter().zip(tags) {
            let Some(tag) = tag else { continue };
            // A little lower, it passes the marker of the key.
            let places = [0.0, 7.0, 14.0, 21.0, 28.0]
                .map(|gap| tag.around(scene, above.grown(gap))[0])
                .into_iter()
                .chain([tag.around(scene, above)[1]]);
            let Some(area) = room.take(places.chain(tag.around(scene, tile.area))) else {
                continue;
            };
            if !area.overlaps(&above.grown(PAD)) {
                if scene.plan.size.height < LOW {
                    continue;
                }
                let line = Shape::Line {
                    from: tile.area.nearest(area.at),
                    to: area.nearest(tile.area.at),
                };
                items.insert(
                    0,
                    Item::new(format!("context.{client}.{name}.tether"), "tether strong", line),
                );
            }
            tag.paint(&format!("context.{client}.{name}"), area, items);
            areas.push(area);
            above = area;
        }
    }
    areas
}

/// Draws the context of a put in flight, below the area of its value.
pub(super) fn paint_carried(
    scene: &Scene<'_>,
    id: &str,
    message: &Message,
    value: Area,
    items: &mut Vec<Item>,
) {
    if let Message::Put(put) | Message::PutAgain(put) = message
        && let Some(tag) = Tag::of_put(scene, put.request).filter(|_| scene.plan.detail.has_body())
    {
        tag.paint(&format!("{id}.context"), tag.around(scene, value)[0], items);
    }
}

/// A client's context for screen readers.
pub(super) fn sentence(scene: &Scene<'_>, client: ClientId) -> Option<String> {
    let names: Vec<String> =
        Tag::held(scene, client)?.chips.into_iter().map(|it| it.name).collect();
    (!names.is_empty()).then(|| format!(" It holds the context {}.", names.join(", ")))
}
