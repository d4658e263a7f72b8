//! Keys at their positions on the ring: the focused one with a label, the others as dots (4.2).

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::Key;
use dynamo_sim::View;
use dynamo_words as say;

use super::changes::Moves;
use super::ring::tokens;
use super::scene::Scene;
use super::text::{centred, fitted, text_width};
use crate::layout::area::Area;
use crate::layout::{CENTRE, FIELD, Layout, WIDTH, angle_of, polar};
use crate::pick::Pick;
use crate::shape::{Item, Point, Shape};
use crate::words::shortened;

/// The most keys that are drawn. Positions are hashes, so the first keys by name are a fair sample.
const MOST: usize = 100;
/// The most unfocused keys that get a label.
const LABELLED: usize = 12;
/// The font size and the greatest width of the label.
const SIZE: f64 = 20.0;
const WIDEST: f64 = 120.0;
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
        return polar(angle, layout.band() - 11.0);
    }
    let (at, out) = (polar(angle, layout.band()), polar(angle, 1.0).shifted(-CENTRE.x, -CENTRE.y));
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

/// Where the focused key is drawn.
pub(super) fn focus_point(layout: &Layout, angle: f64) -> Point {
    point(layout, angle, -1.0, layout.radius + 5.0)
}

/// The room for a key's label: outside the ring if no card or boundary is there, or else inside.
fn label_area(scene: &Scene<'_>, angle: f64, size: (f64, f64), taken: &[Area]) -> Option<Area> {
    let (layout, clear) = (scene.layout, scene.plan.size.clear);
    let outside = |(gap, shift): (f64, f64)| Area::touching(clear + gap, angle + shift, size);
    let inside = |(depth, shift): (f64, f64)| {
        let (sin, cos) = (libm::sin(angle + shift).abs(), libm::cos(angle + shift).abs());
        let reach = (size.0 * sin + size.1 * cos) / 2.0;
        Area::new(polar(angle + shift, layout.band() - depth - reach), size)
    };
    let depths = [18.0, 42.0, 70.0, 100.0].into_iter();
    let inner = depths.flat_map(|depth| [0.0, 0.25, -0.25, 0.6, -0.6].map(|shift| (depth, shift)));
    let shifts = [0.0, 0.1, -0.1, 0.2, -0.2, 0.3, -0.3, 0.45, -0.45];
    let outer = |gap: f64| shifts.map(|shift| (gap, shift)).into_iter().map(outside);
    let mut areas = outer(0.0).chain(inner.map(inside)).chain(outer(50.0)).chain(outer(95.0));
    areas.find(|area| {
        let covers = |at: Point| area.nearest(at).distance(at) < layout.radius + 3.0;
        (area.at.x - CENTRE.x).abs() + area.width / 2.0 < WIDTH / 2.0
            && (area.at.y - CENTRE.y).abs() + area.height / 2.0 < FIELD / 2.0
            && scene.plan.is_free(area)
            && !layout.nodes.values().any(|spot| covers(spot.at))
            && !taken.iter().any(|other| other.overlaps(area))
    })
}

/// The text and the room of a key's label. Where there is none, the key's dot has only a title.
fn label(scene: &Scene<'_>, key: &Key, size: f64, taken: &[Area]) -> Option<(String, Area)> {
    let text = with_position(scene.view, key, fitted(key.as_str(), size, WIDEST));
    let angle = angle_of(scene.view.ring.position(key));
    let area = label_area(scene, angle, (text_width(&text, size), size + 2.0), taken)?;
    Some((text, area))
}

/// Draws the keys that are not in focus.
pub(super) fn paint_dots(scene: &Scene<'_>, moves: Option<&Moves<'_>>, items: &mut Vec<Item>) {
    for key in drawn(scene.view).filter(|key| scene.focus != Some(key)) {
        let position = scene.view.ring.position(key);
        let at = dot(scene.layout, angle_of(position));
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
    match view.ring.number(view.ring.position(key)) {
        Some(number) => say::ring_label::at(name, tokens::short(number)),
        None => name,
    }
}

/// Draws the focused key, and labels it and the keys whose positions the script has chosen.
pub(super) fn paint(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let ring = &scene.view.ring;
    let placed = ring.layout().keys.iter().map(|(key, _)| key);
    let others = placed.filter(|key| scene.focus != Some(key)).take(LABELLED);
    let mut taken = Vec::new();
    for key in scene.focus.into_iter().chain(others) {
        let (angle, mark) = (angle_of(ring.position(key)), scene.mark(&Pick::Key(key.clone())));
        let (id, class, size, at) = match scene.focus == Some(key) {
            true => (
                "key.name".into(),
                format!("key-name{mark}"),
                SIZE,
                focus_point(scene.layout, angle),
            ),
            false => (
                format!("key.label.{key}"),
                "note plain".into(),
                SIZE - 3.0,
                dot(scene.layout, angle),
            ),
        };
        if let Some((text, area)) = label(scene, key, size, &taken) {
            let line = Shape::Line { from: at, to: area.nearest(at) };
            items.push(Item::new(format!("tether.{id}"), "tether", line));
            items.push(Item::new(id, class, centred(area.at, text, size)));
            taken.push(area);
        }
        if scene.focus == Some(key) {
            let shape = Shape::Circle { at, radius: 7.5 };
            items.push(Item::new("key.mark", format!("key-mark{mark}"), shape));
        }
    }
}

/// Draws, over the label of the focused key, the area that takes clicks and keyboard focus.
pub(super) fn paint_stops(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let (Some(key), Some(walk)) = (scene.focus, &scene.walk) else { return };
    let dot = Area::new(focus_point(scene.layout, angle_of(walk.position)), (0.0, 0.0));
    let Area { at, width, .. } = label(scene, key, SIZE, &[]).map_or(dot, |(_, area)| area);
    let shape = Area::new(at, ((width + 14.0).max(LEAST_STOP.0), LEAST_STOP.1)).shape(8.0);
    let title = say::ring::key(key, scene.names(walk.list.primaries()));
    let pick = Pick::Key(key.clone());
    let class = format!("stop{}", scene.mark(&pick));
    items.push(Item::new("stop.key", class, shape).titled(title).picking(pick).stopping());
}
