//! Keys at their positions on the ring: the focused one with a label, the others as dots (4.2).

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::f64::consts::PI;

use dynamo_core::Key;
use dynamo_sim::View;
use dynamo_words as say;

use super::changes::Moves;
use super::scene::Scene;
use super::space::{Area, NEAR, Space, outward};
use super::text::{centred, fitted, text_width};
use crate::layout::{CENTRE, Layout, angle_of, polar};
use crate::pick::Pick;
use crate::shape::{Item, Point, Shape};
use crate::words::shortened;

/// The most keys that are drawn. Positions are hashes, so the first keys by name are a fair sample.
const MOST: usize = 100;
/// The most unfocused keys that get a label.
const LABELLED: usize = 12;
/// The font size and the greatest width of the label.
const SIZE: f64 = 22.0;
const WIDEST: f64 = 150.0;
/// The least size of the area that takes a press.
const LEAST_STOP: (f64, f64) = (76.0, 53.0);

/// The keys that are drawn as dots: those with chosen positions, then those that were written.
pub(super) fn drawn(view: &View) -> impl Iterator<Item = &Key> {
    let placed = view.ring.layout().keys.iter().map(|(key, _)| key);
    placed.chain(view.minted.keys().filter(|key| !view.ring.is_key_placed(key))).take(MOST)
}

/// Where a key at an angle is drawn. If a node covers that point, the key keeps its angle and moves
/// to a circle around the node: outward if `side` is 1, inward if it is -1.
fn point(layout: &Layout, angle: f64, side: f64, clearance: f64) -> Point {
    if !layout.is_on_ring() {
        // The middle of the band is for the owners' names.
        return polar(angle, layout.band() - 13.0);
    }
    let (at, out) = (polar(angle, layout.band()), outward(angle));
    let covering = layout.nodes.values().find(|spot| spot.at.distance(at) < clearance);
    covering.map_or(at, |spot| {
        let (x, y) = (spot.at.x - CENTRE.x, spot.at.y - CENTRE.y);
        let (along, across) = (x * out.x + y * out.y, x * out.y - y * out.x);
        polar(angle, along + side * libm::sqrt((clearance * clearance - across * across).max(0.0)))
    })
}

/// Where an unfocused key is drawn: clear of the area that takes a node's clicks.
fn dot(layout: &Layout, angle: f64) -> Point {
    point(layout, angle, -1.0, layout.radius * 1.22 + 2.0)
}

/// Labels the unfocused keys whose positions the script has chosen, where there is room.
pub(super) fn paint_placed(scene: &Scene<'_>, space: &mut Space, items: &mut Vec<Item>) {
    let (ring, size) = (&scene.view.ring, SIZE - 4.0);
    for (key, _) in
        ring.layout().keys.iter().filter(|(key, _)| scene.focus != Some(key)).take(LABELLED)
    {
        let angle = angle_of(ring.position(key));
        let text = with_position(scene.view, key, fitted(key.as_str(), size, WIDEST));
        let subject = Area::circle(dot(&scene.layout, angle), 8.0);
        if let Some(area) =
            space.place((text_width(&text, size), size), &subject, outward(angle + PI), &NEAR[..2])
        {
            items.push(Item::new(
                format!("key.label.{key}"),
                "note plain",
                centred(area.at, text, size),
            ));
        }
    }
}

/// Draws the keys that are not in focus.
pub(super) fn paint_dots(scene: &Scene<'_>, moves: Option<&Moves<'_>>, items: &mut Vec<Item>) {
    for key in drawn(scene.view).filter(|key| scene.focus != Some(key)) {
        let position = scene.view.ring.position(key);
        let at = dot(&scene.layout, angle_of(position));
        let name = with_position(scene.view, key, shortened(key.as_str(), 40));
        let (class, radius, title) = match moves.is_some_and(|it| it.includes(position)) {
            true => ("key-mark other moved", 5.5, say::ring_label::moved_key(name)),
            false => ("key-mark other", 4.0, say::ring_label::other_key(name)),
        };
        let item = Item::new(format!("key.dot.{key}"), class, Shape::Circle { at, radius });
        items.push(item.titled(title).picking(Pick::Key(key.clone())));
    }
}

fn with_position(view: &View, key: &Key, name: String) -> String {
    match view.ring.scale() {
        Some(scale) => say::ring_label::at(name, view.ring.position(key).on_scale(scale)),
        None => name,
    }
}

/// The dot and the label of the focused key.
pub(super) struct KeyLabel {
    pub dot: Area,
    area: Area,
    text: String,
}

impl KeyLabel {
    pub fn place(view: &View, key: &Key, angle: f64, layout: &Layout, space: &mut Space) -> Self {
        let dot = space.take(Area::circle(point(layout, angle, 1.0, layout.radius + 3.0), 8.0));
        let text = with_position(view, key, fitted(key.as_str(), SIZE, WIDEST));
        let size = (text_width(&text, SIZE), SIZE + 2.0);
        // The start of the walk is the best place: the inside is needed for the replicas.
        let start = Area::circle(polar(angle, layout.walk()), 0.0);
        space.take(Area::circle(polar(angle, layout.walk() - 14.0), 4.0));
        let inside = if layout.is_on_ring() || outward(angle).y.abs() > 0.7 { NEAR } else { &[] };
        let area = space
            .place(size, &start, outward(angle), &NEAR[..2])
            .or_else(|| space.place(size, &dot, outward(angle + PI), inside))
            .unwrap_or_else(|| space.place_anywhere(size, &start, outward(angle)));
        KeyLabel { dot, area, text }
    }
}

/// Draws the focused key.
pub(super) fn paint(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let (Some(key), Some(walk)) = (scene.focus, &scene.walk) else { return };
    let KeyLabel { dot, area, text } = &walk.key;
    let mark = scene.mark(&Pick::Key(key.clone()));
    let start = Area::circle(polar(walk.angle, scene.layout.walk()), 0.0);
    if !area.adjoins(&start) && !area.adjoins(dot) {
        let from = if area.at.distance(start.at) < area.at.distance(dot.at) { &start } else { dot };
        items.push(Item::new("key.tether", "tether", from.line_to(area)));
    }
    let shape = Shape::Circle { at: dot.at, radius: dot.corner };
    items.push(Item::new("key.mark", format!("key-mark{mark}"), shape));
    let shape = centred(area.at, text.clone(), SIZE);
    items.push(Item::new("key.name", format!("key-name{mark}"), shape));
}

/// Draws, over the label of the focused key, the area that takes clicks and keyboard focus.
pub(super) fn paint_stops(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let (Some(key), Some(walk)) = (scene.focus, &scene.walk) else { return };
    let Area { at, width, .. } = walk.key.area;
    let shape = Area::new(at, ((width + 14.0).max(LEAST_STOP.0), LEAST_STOP.1)).shape(8.0);
    let title = say::ring::key(key, scene.names(walk.list.primaries()));
    let pick = Pick::Key(key.clone());
    let class = format!("stop{}", scene.mark(&pick));
    items.push(Item::new("stop.key", class, shape).titled(title).picking(pick).stopping());
}
