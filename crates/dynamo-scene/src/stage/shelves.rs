//! What stands beside a node, towards the middle of the ring: how it is in words, its copy of the key
//! in focus, the hints that it keeps for others (4.4, 4.6).

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{Key, NodeId, Slot, Store, Versions};
use dynamo_sim::view::NodeView;
use dynamo_words as say;

use super::belief::said;
use super::chip::{CHIP, Copies, Hint, Look, text_width};
use super::nodes::{belief_sentence, belief_words, believers};
use super::scene::Scene;
use crate::layout::Spot;
use crate::letters::spelled;
use crate::pick::Pick;
use crate::shape::{Anchor, Item, Point, Shape};
use crate::words::{machines, members, shortened};

/// The type size of words.
const WORDS: f64 = 18.5;
const SMALLEST_WORDS: f64 = 13.0;
/// Between two rows, and between a node and what stands beside it.
const GAP: f64 = 5.0;
const OFF: f64 = 9.0;
/// From so many nodes on there is no room to say who suspects whom.
const MANY: usize = 9;
/// Between what belongs to different nodes.
const CLEAR: f64 = 8.0;
/// From this far away a line says whose rows they are.
const FAR: f64 = 24.0;
/// How near rows are moved to their node.
const STEP: f64 = 2.0;
/// How many steps rows give way to others, towards the middle and to a side, and how long such a step
/// is.
const SLIDE: i8 = 9;
const ASIDE: i8 = 4;
const SIDESTEP: f64 = 8.0;
/// The most hints that are drawn at one node.
const HINTS: usize = 3;
/// The most conditions of a machine that are told at one node.
const SIGNS: usize = 2;
/// Sizes, from the one where there is room down; the first without an overlap is taken.
const SIZES: [f64; 6] = [1.0, 0.9, 0.8, 0.7, 0.6, 0.5];

/// Something in a row of its own.
struct Row {
    id: String,
    at: Point,
    width: f64,
    height: f64,
    what: What,
}

enum What {
    Words { class: &'static str, text: String, title: Option<String> },
    Copy { numbers: Vec<usize>, graves: Vec<usize>, is_unflushed: bool, title: String },
    Hint { owner: NodeId, numbers: Vec<usize>, title: String },
}

/// Draws what stands beside every node.
pub(super) fn paint(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let most = scene.layout.scale.max(0.36);
    let sizes = if scene.layout.is_crowded() { &SIZES[..1] } else { &SIZES };
    let mut shelves = Vec::new();
    for size in sizes {
        let is_free;
        (shelves, is_free) = place_all(scene, most * size);
        if is_free {
            break;
        }
    }
    for (node, rows) in shelves {
        paint_tether(scene, node, &rows, items);
        rows.iter().for_each(|row| row.paint(scene, node, items));
    }
}

/// A line from a node to what stands far from it.
fn paint_tether(scene: &Scene<'_>, node: NodeId, rows: &[Row], items: &mut Vec<Item>) {
    let (Some(spot), Some(row)) = (scene.layout.nodes.get(&node), rows.first()) else { return };
    if !is_near(row.at, row.width, row.height, spot.at, scene.layout.radius + FAR) {
        let length = spot.at.distance(row.at);
        let (x, y) = ((row.at.x - spot.at.x) / length, (row.at.y - spot.at.y) / length);
        let from = spot.at.shifted(x * scene.layout.radius, y * scene.layout.radius);
        let line = Shape::Line { from, to: row.at };
        items.push(Item::new(format!("tether.{node}"), "tether", line));
    }
}

/// Places the rows of all nodes, and says whether none of them lies on another.
fn place_all(scene: &Scene<'_>, size: f64) -> (Vec<(NodeId, Vec<Row>)>, bool) {
    let mut shelves: Vec<(NodeId, Vec<Row>)> = Vec::new();
    let mut is_free = true;
    for (node, view) in &scene.view.nodes {
        let Some(spot) = scene.layout.nodes.get(node) else { continue };
        let mut rows = rows(scene, *node, view, size);
        if rows.is_empty() {
            continue;
        }
        place(&mut rows, scene, spot, size);
        is_free &= give_way(&mut rows, scene, (*node, spot), &shelves);
        shelves.push((*node, rows));
    }
    (shelves, is_free)
}

/// Stacks rows towards the middle of the ring, the first next to the node.
fn place(rows: &mut [Row], scene: &Scene<'_>, spot: &Spot, size: f64) {
    let gap = GAP * size;
    let width = rows.iter().map(|row| row.width).fold(0.0, f64::max);
    let height = rows.iter().map(|row| row.height + gap).sum::<f64>() - gap;
    let (x, y) = (-libm::sin(spot.angle), libm::cos(spot.angle));
    let mut middle = spot.at;
    while is_near(middle, width, height, spot.at, scene.layout.radius + OFF * size) {
        middle = middle.shifted(x * STEP, y * STEP);
    }
    // Below the middle of the ring the node is under its rows.
    let down = if y < -0.3 { -1.0 } else { 1.0 };
    let mut top = middle.y - down * height / 2.0;
    for row in rows {
        // On the left and on the right rows begin at the node's side.
        let slack = (width - row.width) / 2.0;
        let x = middle.x - slack * (x * 2.0).clamp(-1.0, 1.0);
        row.at = Point::new(x, top + down * row.height / 2.0);
        top += down * (row.height + gap);
    }
}

/// Moves rows away from those of others: towards the middle, and a little to the side. Says whether
/// there was room.
fn give_way(
    rows: &mut [Row],
    scene: &Scene<'_>,
    (node, spot): (NodeId, &Spot),
    shelves: &[(NodeId, Vec<Row>)],
) -> bool {
    if !lies_on_another(scene, node, rows, shelves) {
        return true;
    }
    let (x, y) = (-libm::sin(spot.angle), libm::cos(spot.angle));
    let from: Vec<Point> = rows.iter().map(|row| row.at).collect();
    for (on, aside) in sidesteps() {
        let (on, aside) = (f64::from(on), f64::from(aside));
        let (dx, dy) = ((x * on - y * aside) * SIDESTEP, (y * on + x * aside) * SIDESTEP);
        rows.iter_mut().zip(&from).for_each(|(row, at)| row.at = at.shifted(dx, dy));
        if !lies_on_another(scene, node, rows, shelves) {
            return true;
        }
    }
    rows.iter_mut().zip(&from).for_each(|(row, at)| row.at = *at);
    false
}

/// The steps that rows may take towards the middle and to a side, the shortest way first.
fn sidesteps() -> impl Iterator<Item = (i8, i8)> {
    let of_length = |all: i8| {
        let ons = 0.max(all - ASIDE)..=all.min(SLIDE);
        ons.flat_map(move |on| {
            [all - on, on - all]
                .into_iter()
                .take(if on == all { 1 } else { 2 })
                .map(move |aside| (on, aside))
        })
    };
    (0..=SLIDE + ASIDE).flat_map(of_length)
}

/// Whether a place is within reach of a box.
fn is_near(middle: Point, width: f64, height: f64, place: Point, reach: f64) -> bool {
    let beyond = |far: f64, half: f64| if far.abs() > half { far.abs() - half } else { 0.0 };
    let x = beyond(place.x - middle.x, width / 2.0);
    let y = beyond(place.y - middle.y, height / 2.0);
    x * x + y * y < reach * reach
}

fn lies_on_another(
    scene: &Scene<'_>,
    node: NodeId,
    rows: &[Row],
    shelves: &[(NodeId, Vec<Row>)],
) -> bool {
    let near = |a: f64, b: f64, reach: f64| libm::fabs(a - b) < reach / 2.0 + CLEAR;
    let meets = |a: &Row, b: &Row| {
        near(a.at.x, b.at.x, a.width + b.width) && near(a.at.y, b.at.y, a.height + b.height)
    };
    rows.iter().any(|row| {
        shelves.iter().flat_map(|(_, others)| others).any(|other| meets(row, other))
            || scene.layout.nodes.iter().any(|(other, spot)| {
                let off = if *other == node { CLEAR } else { CLEAR * 1.5 };
                let reach = scene.layout.radius + off;
                is_near(row.at, row.width, row.height, spot.at, reach)
            })
    })
}

fn rows(scene: &Scene<'_>, node: NodeId, view: &NodeView, size: f64) -> Vec<Row> {
    let mut rows = Vec::new();
    if scene.sees_into(node) {
        rows.extend(scene.focus.and_then(|key| copy(scene, key, node, view, size)));
        hints(scene, node, view, size, &mut rows);
    }
    // Words come and go: what a node holds stays where it is.
    words(scene, node, view, size, &mut rows);
    rows
}

/// How a node is, as far as that is not usual.
fn words(scene: &Scene<'_>, node: NodeId, view: &NodeView, size: f64, rows: &mut Vec<Row>) {
    let is_crowded = scene.layout.is_crowded();
    let height = (WORDS * size).max(SMALLEST_WORDS.min(WORDS * scene.layout.scale.max(0.6)));
    let mut add = |name: &str, class: &'static str, text: String, title: Option<String>| {
        let (id, width) = (format!("node.{node}.{name}"), text_width(&text, height));
        rows.push(Row::new(id, width, height, What::Words { class, text, title }));
    };
    if let Some(met) = scene.met(node).filter(|_| scene.tells_places()) {
        let class = if met.is_primary { "place" } else { "place other" };
        add("place", class, say::ring::place(met.place), None);
    }
    if !view.is_up() && !is_crowded {
        add("down", "down-word", say::common::DOWN.into(), None);
    }
    if let Some(standing) = members::standing(scene.view, node).filter(|_| !is_crowded) {
        add("standing", "standing", standing.into(), None);
    }
    let believers = believers(scene, node);
    let is_narrow = scene.view.nodes.len() >= MANY;
    // Where there is little room only a suspicion that is wrong is told.
    if !believers.is_empty() && (view.is_up() || !is_narrow) {
        let text = match is_narrow {
            _ if is_crowded => "?".into(),
            true => say::ring::SUSPECTED.into(),
            false => belief_words(&believers),
        };
        add("belief", "belief", text, Some(belief_sentence(&believers, node)));
    }
    let signs = machines::signs(view);
    let all = signs.len();
    for (line, sign) in signs.into_iter().take(if is_crowded { 1 } else { SIGNS }).enumerate() {
        // The last line says that there are more.
        let more = if line + 1 == SIGNS && all > SIGNS { " …" } else { "" };
        let text = if is_crowded { "!".into() } else { format!("{}{more}", sign.word) };
        add(&format!("sign.{line}"), sign.class, text, Some(format!("{node}: {}", sign.said)));
    }
    for difference in scene.differences.iter().filter(|it| it.node() == Some(node)) {
        if let (Some(truth), Some(eyes)) = (difference.truth(), scene.eyes) {
            let letters = |puts: &[_]| spelled(&scene.letters.numbers(puts.iter().copied()));
            let title = said(difference, eyes, &letters);
            add(&format!("differs.{truth}"), "differs-word", truth.into(), Some(title));
        }
    }
}

/// What a node holds of the key in focus.
fn copy(scene: &Scene<'_>, key: &Key, node: NodeId, view: &NodeView, size: f64) -> Option<Row> {
    let held = view.replica(key)?;
    let numbers = scene.letters.versions(held);
    if numbers.is_empty() {
        return None;
    }
    let slot = Slot { store: Store::Main, key: key.clone() };
    let is_unflushed = view.unflushed.contains(&slot);
    let buffered = if is_unflushed { say::ring::ONLY_IN_ITS_WRITE_BUFFER } else { "" };
    let title = say::ring::replica(node, spelled(&numbers), key, buffered);
    let side = CHIP * size;
    let width = Copies::new(&numbers, side).width();
    let graves = graves(scene, held);
    let what = What::Copy { numbers, graves, is_unflushed, title };
    Some(Row::new(format!("chip.{node}"), width, side, what))
}

/// The versions of a set that are tombstones.
fn graves(scene: &Scene<'_>, held: &Versions) -> Vec<usize> {
    let deleted = held.siblings().filter(|(_, sibling)| sibling.value.is_none());
    scene.letters.numbers(deleted.map(|(_, sibling)| sibling.request))
}

/// The hints of a node: one for each owner. What it holds of the key in focus gives its letters.
fn hints(scene: &Scene<'_>, node: NodeId, view: &NodeView, size: f64, rows: &mut Vec<Row>) {
    let mut hints: Vec<(NodeId, Vec<usize>, usize, String)> = Vec::new();
    for (owner, key, versions) in view.hints() {
        if hints.last().is_none_or(|(last, ..)| *last != owner) {
            hints.push((owner, Vec::new(), 0, String::new()));
        }
        if let Some((_, numbers, keys, name)) = hints.last_mut() {
            *keys += 1;
            *name = shortened(key.as_str(), 24);
            if scene.letters.is_about(key) {
                *numbers = scene.letters.versions(versions);
            }
        }
    }
    // Those of the key in focus come first, because they may be all that is drawn.
    hints.sort_by_key(|(_, numbers, ..)| numbers.is_empty());
    let all = hints.len();
    let most = if scene.layout.is_crowded() { 1 } else { HINTS };
    for (owner, numbers, keys, name) in hints.into_iter().take(most) {
        let title = match keys {
            1 => say::ring::hint(node, name, owner),
            many => say::ring::hints(node, many, owner),
        };
        let is_named = !scene.layout.is_crowded();
        let width = Hint { owner, numbers: &numbers, side: CHIP * size, is_named }.width();
        let what = What::Hint { owner, numbers, title };
        let id = format!("hint.{node}.{owner}");
        rows.push(Row::new(id, width, CHIP * size, what));
    }
    if all > most && !scene.layout.is_crowded() {
        let (text, height) = (say::ring::more_hints(all - most), WORDS * size);
        let width = text_width(&text, height);
        let what = What::Words { class: "note", text, title: None };
        rows.push(Row::new(format!("hints.{node}.more"), width, height, what));
    }
}

impl Row {
    fn new(id: String, width: f64, height: f64, what: What) -> Self {
        Row { id, at: Point::default(), width, height, what }
    }

    fn paint(&self, scene: &Scene<'_>, node: NodeId, items: &mut Vec<Item>) {
        let at = self.at;
        let is_up = scene.view.nodes.get(&node).is_some_and(|view| view.is_up());
        let down = if is_up { "" } else { " down" };
        let pick = Pick::Node(node);
        match &self.what {
            What::Words { class, text, title } => {
                let (text, size) = (text.clone(), self.height);
                let shape = Shape::Text { at, text, size, anchor: Anchor::Middle };
                let item = Item::new(self.id.clone(), *class, shape);
                items.push(Item { title: title.clone(), ..item });
            }
            What::Copy { numbers, graves, is_unflushed, title } => {
                let state = |number: usize| match (is_up, *is_unflushed, graves.contains(&number)) {
                    (true, false, false) => "",
                    (true, false, true) => " tombstone",
                    (true, true, false) => " unflushed",
                    (true, true, true) => " unflushed tombstone",
                    (false, _, false) => " down",
                    (false, _, true) => " down tombstone",
                };
                let (title, classes) = (Some(title.clone()), ("chip", "chip-letter"));
                let look = Look { classes, state: &state, title, pick };
                Copies::new(numbers, self.height).paint(&self.id, at, &look, items);
            }
            What::Hint { owner, numbers, title } => {
                let is_named = !scene.layout.is_crowded();
                let hint = Hint { owner: *owner, numbers, side: self.height, is_named };
                hint.paint(&self.id, at, down, Some(title.clone()), pick, items);
            }
        }
    }
}
