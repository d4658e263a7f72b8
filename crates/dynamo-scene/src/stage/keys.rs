//! Keys at their positions on the ring: the focused one with a marker and a label, the others as
//! dots (4.2).

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{Key, Position};
use dynamo_sim::View;
use dynamo_words as say;

use super::ring::tokens;
use super::room::{Room, inward, touching};
use super::scene::Scene;
use super::text::{REGULAR, SMALLEST, centred, fitted, text_width};
use crate::layout::area::Area;
use crate::layout::detail::Detail;
use crate::layout::plan::{Form, Plan};
use crate::layout::{angle_of, around, turn};
use crate::phrases::{isolated, shortened};
use crate::pick::Pick;
use crate::shape::{Item, Point, Shape, place};

/// The most keys that are drawn. Positions are hashes, so the first keys by name are a fair sample.
const MOST: usize = 100;
/// The most unfocused keys that get a label.
const LABELLED: usize = 12;
/// The greatest width of a key's name.
const WIDEST: f64 = 100.0;
/// The room of the focused key's marker.
const MARKER: (f64, f64) = (14.0, 14.0);

/// The keys that are drawn as dots: those with chosen positions, then those that were written.
pub(super) fn drawn(view: &View) -> impl Iterator<Item = &Key> {
    let placed = view.ring.layout().keys.iter().map(|(key, _)| key);
    placed.chain(view.minted.keys().filter(|key| !view.ring.is_key_placed(key))).take(MOST)
}

fn dot(plan: &Plan, angle: f64) -> Point {
    // The middle of a coloured range is for its owner's name.
    plan.polar(angle, plan.band + if plan.form == Form::Virtual { plan.half } else { 0.0 })
}

/// Draws the keys that are not in focus.
pub(super) fn paint_dots(scene: &Scene<'_>, items: &mut Vec<Item>) {
    for key in drawn(scene.view).filter(|key| scene.focus != Some(key)) {
        let position = scene.view.ring.position(key);
        let at = dot(scene.plan, angle_of(position));
        let name = with_position(scene.view, key, shortened(key.as_str(), 40));
        let is_named = scene.view.minted.len() <= LABELLED || scene.view.ring.is_key_placed(key);
        let (class, radius) =
            if is_named { ("key-mark named", 4.5) } else { ("key-mark other", 3.0) };
        let item = Item::new(format!("key.dot.{key}"), class, Shape::Circle { at, radius });
        items.push(item.titled(say::ring_label::other_key(name)).picking(Pick::Key(key.clone())));
    }
}

fn with_position(view: &View, key: &Key, name: String) -> String {
    match view.ring.number(view.ring.position(key)) {
        Some(number) => say::ring_label::at(name, tokens::short(number)),
        None => name,
    }
}

/// How a key gets its position, in two lines.
pub(super) fn hash_lines(view: &View, key: &Key) -> [String; 2] {
    let (position, name) = (view.ring.position(key), fitted(key.as_str(), SMALLEST, 70.0));
    // The cut-off bits must not turn position 83 of 100 into 82%.
    let percent = ((((position.0 >> 112) + 1) * 100) >> 16).min(99);
    let percent = format!("{percent}% round the ring");
    match view.ring.is_key_placed(key) {
        true => [with_position(view, key, name), percent],
        false => [format!("MD5({name}) = {}…", hash(key)), percent],
    }
}

/// The first digits of a key's hash.
fn hash(key: &Key) -> String {
    format!("{:04x}", Position::of(key).0 >> 112)
}

/// Draws the focused key's marker, which points clockwise, and returns its area. If a tile covers
/// the key's position, the marker stands beside that tile, on the side of its token that the key is on.
pub(super) fn paint_marker(scene: &Scene<'_>, room: &mut Room<'_>, items: &mut Vec<Item>) -> Area {
    let (Some(key), plan) = (scene.focus, scene.plan) else { return Area::default() };
    let exact = angle_of(scene.view.ring.position(key));
    let (mut angle, mut radius) = (exact, plan.walk());
    if plan.form == Form::OnRing {
        let turns = || plan.nodes.values().map(|it| turn(it.angle, exact));
        let nearest = turns().min_by_key(|it| it.abs().to_bits());
        let step = if nearest.is_some_and(|it| it > 0.0) { 3.0 } else { -3.0 } / plan.band;
        // It must not pass the next token.
        let ahead = turns().filter(|it| it * step < 0.0).map(f64::abs).fold(1.0, f64::min);
        let along = (0..40)
            .map(|it| step * f64::from(it))
            .take_while(|it| it.abs() < ahead)
            .map(|it| (exact + it, radius));
        let inward = (1..28).map(|it| (exact, radius - 4.0 * f64::from(it)));
        let is_free = |(angle, radius): &(f64, f64)| {
            room.is_free(&Area::new(plan.polar(*angle, *radius), (10.0, 10.0)))
        };
        (angle, radius) = along.chain(inward).find(is_free).unwrap_or((angle, radius));
    }
    let area = Area::new(plan.polar(angle, radius), MARKER);
    room.reserve(area.grown(2.0));
    let corner = |turn: f64, length: f64| place(around(area.at, angle + turn, length));
    let size = if plan.detail <= Detail::Large && plan.form != Form::Virtual { 12.0 } else { 9.5 };
    let quarter = core::f64::consts::FRAC_PI_2;
    let d = format!(
        "M{}L{}L{}Z",
        corner(quarter, size),
        corner(quarter + 2.1, size),
        corner(quarter - 2.1, size)
    );
    items.push(Item::new(
        "key.mark",
        format!("key-mark{}", scene.mark(&Pick::Key(key.clone()))),
        Shape::Path { d },
    ));
    area
}

/// Labels the focused key with its hash, and the other keys while they are few. Returns the area of
/// each label.
pub(super) fn paint_labels(
    scene: &Scene<'_>,
    marker: Point,
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) -> Vec<(Key, Area)> {
    let (ring, plan) = (&scene.view.ring, scene.plan);
    let is_named = |key: &&Key| scene.view.minted.len() <= LABELLED || ring.is_key_placed(key);
    let others =
        drawn(scene.view).filter(|key| scene.focus != Some(key)).filter(is_named).take(LABELLED);
    let mut areas = Vec::new();
    for key in scene.focus.into_iter().chain(others) {
        let is_focus = scene.focus == Some(key);
        let at = if is_focus { marker } else { dot(plan, angle_of(ring.position(key))) };
        let angle = plan.bearing(at);
        let font = if is_focus { plan.detail.font() + 1.0 } else { SMALLEST };
        let mut text =
            with_position(scene.view, key, isolated(&fitted(key.as_str(), font, WIDEST)));
        if is_focus && plan.band > 190.0 {
            text = format!("key: {text}");
        }
        let has_hash = is_focus && plan.band > 140.0 && !ring.is_key_placed(key);
        let hash = has_hash.then(|| format!("MD5 {}…", hash(key)));
        let below = if has_hash { 14.0 } else { 0.0 };
        let width = hash.as_ref().map_or(0.0, |it| text_width(it, SMALLEST * REGULAR));
        let size = (text_width(&text, font).max(width), font + 3.0 + below);
        let near = |radius: f64, side: f64| {
            [0.0, -0.06, 0.06, -0.14, 0.14, -0.24, 0.24]
                .map(|it| touching(plan, angle + it, radius, side, size))
        };
        let (inside, outside) =
            (near(plan.band - plan.half - 12.0, -1.0), near(plan.walk() + 13.0, 1.0));
        let (first, second) =
            if plan.form == Form::OnRing { (inside, outside) } else { (outside, inside) };
        let places =
            first[..3].iter().chain(&second[..3]).chain(&first[3..]).chain(&second[3..]).copied();
        let Some(area) = room.take_clear(places.chain(inward(plan, at, size).take(35))) else {
            continue;
        };
        let (id, class) = match is_focus {
            true => ("key.name".into(), format!("key-name{}", scene.mark(&Pick::Key(key.clone())))),
            false => (format!("key.label.{key}"), String::from("key-name other")),
        };
        if area.distance(at) > if is_focus { 40.0 } else { 22.0 } {
            let from = if is_focus { at } else { room.exit(at, &area) };
            let line = Shape::Line { from, to: area.nearest(from) };
            items.insert(0, Item::new(format!("tether.{id}"), "tether", line));
        }
        // The label keeps its place, and the lines of messages pass behind it.
        items.push(Item::new(format!("plate.{id}"), "key-plate", area.shape(6.0)));
        items.push(Item::new(id, class, centred(area.at.shifted(0.0, -below / 2.0), text, font)));
        let second = area.at.shifted(0.0, font / 2.0 + 2.0);
        items.extend(
            hash.map(|it| Item::new("key.hash", "note plain", centred(second, it, SMALLEST))),
        );
        areas.push((key.clone(), area));
    }
    areas
}
