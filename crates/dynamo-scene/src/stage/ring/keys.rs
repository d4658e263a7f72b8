//! Keys at their positions on the ring: the focused one with a marker and a label, the others as
//! dots (4.2).

use dynamo_analysis::pick::Pick;
use dynamo_core::Key;
use dynamo_core::ring::Position;
use dynamo_explain::phrases::shortened;
use dynamo_explain::phrases::text::isolated;
use dynamo_sim::View;

use super::tokens;
use crate::layout::area::Area;
use crate::layout::detail::Detail;
use crate::layout::nodes::Form;
use crate::layout::plan::Plan;
use crate::layout::{angle_of, around, turn};
use crate::shape::{Item, Point, Shape, place};
use crate::stage::parts::room::{Room, touching};
use crate::stage::parts::scene::Scene;
use crate::text::{REGULAR, SMALLEST, centred, fitted, text_width};

/// The most keys that are drawn. Positions are hashes, so the first keys by name are a fair sample.
const MOST: usize = 100;
/// The most unfocused keys that get a label.
const LABELLED: usize = 12;
/// The greatest width of an unfocused key's name, if the whole name has no room.
const SHORT: f64 = 70.0;
/// The room of a key's dot.
const DOT: (f64, f64) = (10.0, 10.0);
/// The room of the focused key's marker.
const MARKER: (f64, f64) = (14.0, 14.0);

/// The keys that are drawn as dots: those with chosen positions, then those that were written.
pub(in crate::stage) fn drawn(view: &View) -> impl Iterator<Item = &Key> {
    let placed = view.ring.layout().keys.iter().map(|(key, _)| key);
    placed.chain(view.minted.keys().filter(|key| !view.ring.is_key_placed(key))).take(MOST)
}

/// The angle at which a key is drawn, unless a tile covers it.
fn angle(scene: &Scene<'_>, key: &Key) -> f64 {
    scene.plan.emphasis.drawn(angle_of(scene.view.ring.position(key)))
}

fn dot(plan: &Plan, angle: f64) -> Point {
    // The middle of a coloured range is for its owner's name.
    plan.polar(angle, plan.band + if plan.form == Form::Virtual { plan.half } else { 0.0 })
}

/// The keys that are drawn besides the focused one.
fn others<'a>(scene: &Scene<'a>) -> impl Iterator<Item = &'a Key> {
    drawn(scene.view).filter(|key| scene.has_other_keys() && scene.focus != Some(*key))
}

/// The keys besides the focused one that are drawn with a label.
fn named<'a>(scene: &Scene<'a>) -> Vec<&'a Key> {
    let view = scene.view;
    let is_named = |key: &&Key| view.minted.len() <= LABELLED || view.ring.is_key_placed(key);
    others(scene).filter(is_named).take(LABELLED).collect()
}

fn mark(view: &View, key: &Key, class: &str, shape: Shape) -> Item {
    let name = with_position(view, key, shortened(key.as_str(), 40));
    let item = Item::new(format!("key.dot.{key}"), class, shape);
    item.titled(format!("Key {name}")).picking(Pick::Key(key.clone()))
}

/// Draws the keys that have no label.
pub(in crate::stage) fn paint_dots(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let named = named(scene);
    for key in others(scene).filter(|key| !named.contains(key)) {
        let at = dot(scene.plan, angle(scene, key));
        items.push(mark(scene.view, key, "key-mark other", Shape::Circle { at, radius: 3.0 }));
    }
}

pub(in crate::stage) fn with_position(view: &View, key: &Key, name: String) -> String {
    match view.ring.number(view.ring.position(key)) {
        Some(number) => format!("{name} at {}", tokens::short(number)),
        None => name,
    }
}

/// How a key gets its position, in two lines.
pub(in crate::stage) fn hash_lines(view: &View, key: &Key) -> [String; 2] {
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

/// The angle and radius at which a key on the ring is drawn. If a tile covers its position, it
/// stands beside that tile, on the side of its token that the key is on.
fn uncovered(plan: &Plan, exact: f64, is_free: &dyn Fn(&Area) -> bool) -> (f64, f64) {
    let radius = plan.walk();
    if plan.form != Form::OnRing {
        return (exact, radius);
    }
    let turns = || plan.nodes.values().map(|it| turn(it.angle, exact));
    let nearest = turns().min_by_key(|it| it.abs().to_bits());
    let step = if nearest.is_some_and(|it| it > 0.0) { 3.0 } else { -3.0 } / plan.band;
    // It must not pass the next token.
    let ahead = turns().filter(|it| it * step < 0.0).map(f64::abs).fold(1.0, f64::min);
    let along = (0..40)
        .map(|it| step * f64::from(it))
        .take_while(|it| it.abs() < ahead)
        .map(|it| (exact + it, radius));
    let across =
        (1..28).flat_map(|it| [4.0, -4.0].map(|step| (exact, radius + step * f64::from(it))));
    let is_free =
        |(angle, radius): &(f64, f64)| is_free(&Area::new(plan.polar(*angle, *radius), DOT));
    along.chain(across).find(is_free).unwrap_or((exact, radius))
}

/// Draws the focused key's marker, which points clockwise, and returns its area.
pub(in crate::stage) fn paint_marker(
    scene: &Scene<'_>,
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) -> Area {
    let (Some(key), plan) = (scene.focus, scene.plan) else { return Area::default() };
    let exact = angle(scene, key);
    let (angle, radius) = uncovered(plan, exact, &|area| room.is_free(area));
    let area = Area::new(plan.polar(angle, radius), MARKER);
    room.reserve(area.grown(2.0));
    let corner = |turn: f64, length: f64| place(around(area.at, angle + turn, length));
    let size = if plan.detail == Detail::Large && plan.form != Form::Virtual { 12.0 } else { 9.5 };
    let quarter = std::f64::consts::FRAC_PI_2;
    let d = format!(
        "M{}L{}L{}Z",
        corner(quarter, size),
        corner(quarter + 2.1, size),
        corner(quarter - 2.1, size)
    );
    let pick = Pick::Key(key.clone());
    let mark = Item::new("key.mark", format!("key-mark{}", scene.mark(&pick)), Shape::Path { d });
    items.push(mark.picking(pick));
    area
}

/// Says what the marker is, and names the other keys while they are few. Returns the areas of
/// all these labels.
pub(in crate::stage) fn paint_labels(
    scene: &Scene<'_>,
    marker: Point,
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) -> Vec<(Key, Area)> {
    let (view, plan) = (scene.view, scene.plan);
    let place = |room: &mut Room<'_>, at: Point, texts: &[String], font: f64| {
        let (angle, radius) = (plan.bearing(at), at.distance(plan.centre));
        let sides = [
            (radius.max(plan.walk()) + 11.0, 1.0),
            (radius.min(plan.band - plan.half) - 9.0, -1.0),
        ];
        sides.into_iter().find_map(|(radius, side)| {
            texts.iter().find_map(|text| {
                let size = (text_width(text, font), 14.0);
                let shifts = [0.0, -8.0, 8.0, -16.0, 16.0, -26.0, 26.0];
                let places =
                    shifts.map(|it| touching(plan, angle + it / plan.band, radius, side, size));
                let area =
                    room.take_clear(places.into_iter().filter(|it| it.distance(at) < 42.0))?;
                Some((area, centred(area.at, text.clone(), SMALLEST)))
            })
        })
    };
    let mut areas = Vec::new();
    if let Some(key) = scene.focus {
        let name = isolated(key.as_str());
        let texts = match view.ring.is_key_placed(key) {
            true => Vec::from([with_position(view, key, name.clone()), name, "key".into()]),
            false => Vec::from([format!("MD5({name})"), "key".into()]),
        };
        let is_roomy = plan.is_roomy() && key.as_str().len() <= 24;
        let label = place(
            room,
            marker,
            &texts[if is_roomy { 0 } else { texts.len() - 1 }..],
            SMALLEST * REGULAR,
        );
        if let Some((area, text)) = label {
            items.push(Item::new("key.hash", "note plain", text));
            areas.push((key.clone(), area));
        }
    }
    let mut covered: Vec<Area> =
        plan.nodes.keys().filter_map(|node| plan.port((*node).into())).collect();
    covered.push(Area::new(marker, DOT));
    for key in named(scene) {
        let exact = angle(scene, key);
        let is_free = |area: &Area| covered.iter().all(|other| !other.overlaps(&area.grown(2.0)));
        let (angle, radius) = uncovered(plan, exact, &is_free);
        let at =
            if plan.form == Form::OnRing { plan.polar(angle, radius) } else { dot(plan, exact) };
        covered.push(Area::new(at, (4.0, 4.0)));
        let name =
            |width| with_position(view, key, isolated(&fitted(key.as_str(), SMALLEST, width)));
        let (names, font) = ([3.0 * SHORT, SHORT].map(name), SMALLEST * 0.95);
        let label = place(room, at, &names, font).or_else(|| {
            let [_, short] = names;
            let area = room.take_in_sight(at, (text_width(&short, font), 14.0))?;
            let to = Point::new(
                at.x.max(area.left()).min(area.right()),
                at.y.max(area.top()).min(area.bottom()),
            );
            items.push(Item::new(
                format!("key.tether.{key}"),
                "tether",
                Shape::Line { from: at, to },
            ));
            Some((area, centred(area.at, short, SMALLEST)))
        });
        items.push(mark(view, key, "key-mark named", Shape::Circle { at, radius: 4.5 }));
        if let Some((area, text)) = label {
            items.push(Item::new(format!("key.label.{key}"), "key-name other", text));
            areas.push((key.clone(), area));
        }
    }
    areas
}
