//! What All keys draws besides its spokes: the load on each tile, the moves of a membership change,
//! the writes in flight, and a legend.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use dynamo_core::collections::Map;
use dynamo_core::{Change, Endpoint, Message, NodeId, Store, Subject};
use dynamo_sim::view::NodeView;
use dynamo_words::{self as say, number};

use super::arrows::Arrow;
use super::content::{Content, Note};
use super::flight::part;
use super::partition::barrier;
use super::room::{Room, edges};
use super::scene::Scene;
use super::spokes::{self, Spokes};
use super::text::{SMALLEST, centred, starting, text_width};
use super::{keys, nodes};
use crate::layout::area::Area;
use crate::layout::plan::Plan;
use crate::node_class;
use crate::overview::{Damage, Placement, State};
use crate::pick::Pick;
use crate::shape::{Item, Point, Shape};
use crate::words::members;
use crate::words::overview::{counted, unit};

/// The most writes in flight that are drawn.
const MOST_WRITES: usize = 300;
/// The height of a line of the legend.
const LINE: f64 = 16.0;

/// The tile of a node: how many keys it stores, and how many it has gained or lost.
pub(super) fn content(
    scene: &Scene<'_>,
    placement: &Placement,
    node: NodeId,
    state: &NodeView,
) -> Content {
    let mut tile = nodes::card(scene, node, state);
    let load = placement.inventory.load(node);
    let gain = placement.shown_rebalance().map_or(0, |it| it.gain(node));
    let weight = scene.view.ring.member(node).map_or(1, |it| it.weight);
    let role = |text| Note::new("role", "role", text);
    tile.roles.extend((gain != 0).then(|| role(format!("{gain:+}").replace('-', "−"))));
    tile.roles.extend((weight > 1).then(|| role(format!("×{weight}"))));
    let standing = members::standing(scene.view, node);
    let keys = number::keys(load.keys);
    tile.notes.push(match standing.filter(|_| load.keys == 0) {
        Some(standing) => Note::new("standing", "remark", standing).or("–"),
        None => Note::new("keys", "load", keys.clone()).or(load.keys.to_string()),
    });
    if state.is_up() && standing != Some(say::members::HAS_LEFT) {
        tile.tint = Some(node_class(node));
        tile.class += &format!(" {}{}", node_class(node), if gain > 0 { " gains" } else { "" });
    }
    if load.behind > 0 {
        tile.class += " behind";
    }
    let mut parts = Vec::from([keys]);
    parts.extend((load.behind > 0).then(|| format!("behind on {}", number::keys(load.behind))));
    parts.extend((load.hints > 0).then(|| counted(load.hints, "hint")));
    tile.summary = parts.join("; ");
    tile
}

/// An arrow from each node to each that it has given keys, unless they would be a tangle.
pub(super) fn arrows(scene: &Scene<'_>, placement: &Placement) -> Vec<Arrow> {
    let moves =
        placement.shown_rebalance().filter(|it| it.flows.len() < scene.view.nodes.len() + 2);
    let arrow = |(&(from, to), &count): (&(NodeId, NodeId), &u32)| {
        let ([giver, taker], keys) =
            ([from, to].map(|it| scene.view.name(it)), number::keys(count));
        let title = format!("{giver} sent {keys} to {taker}");
        let (class, texts) = (format!("move {}", node_class(to)), [keys, count.to_string()].into());
        Arrow { from, to, class, texts, title, is_lost: false }
    };
    moves.iter().flat_map(|it| it.flows.iter()).map(arrow).collect()
}

/// Draws the writes that bring a node something new, as the dots that they will become.
pub(super) fn paint_writes(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let (view, plan) = (scene.view, scene.plan);
    let mut paths: Map<(State, bool, NodeId), String> = Map::new();
    let writes = view.flights.values().filter(|it| Message::as_write(&it.message).is_some());
    for flight in writes.take(MOST_WRITES) {
        let (from, to) = (flight.name.from, flight.name.to);
        let (Some(write), Endpoint::Node(node)) = (flight.message.as_write(), to) else { continue };
        let stored = view.nodes.get(&node).and_then(|it| it.disk.get(&write.slot));
        let is_new = stored.is_none_or(|it| !it.includes(&write.versions));
        let Some(way) = is_new.then(|| plan.way(from, to)).flatten() else { continue };
        let end = if scene.is_fast { None } else { barrier(scene, from, to, &way) };
        let at = way.at(part(flight, view.moment.time) * end.unwrap_or(1.0));
        let state = if write.slot.store == Store::Main { State::Current } else { State::Hint };
        // Transfers and repairs stand out from the writes of clients.
        let is_strong = matches!(write.subject, Subject::Task(_));
        let radius = if is_strong && plan.detail.has_body() { 6.5 } else { 4.5 };
        paths
            .entry((state, is_strong, node))
            .or_default()
            .push_str(&spokes::outline(state, at, radius));
    }
    for ((state, is_strong, node), d) in paths {
        let (state, strong) = (spokes::class(state), if is_strong { " strong" } else { "" });
        let class = format!("bead flying {state}{strong} {}", node_class(node));
        items.push(Item::new(
            format!("writes.{node}.{state}.{}", u8::from(is_strong)),
            class,
            Shape::Path { d },
        ));
    }
}

/// A line of text: its ID, its classes, its font size, and the dot that it explains.
type Line = (&'static str, &'static str, f64, String, Option<State>);

/// Draws the headline, the legend and the hash of the followed key.
pub(super) fn paint_notes(
    scene: &Scene<'_>,
    placement: &Placement,
    spokes: &Spokes<'_>,
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    let (view, plan) = (scene.view, scene.plan);
    let is_roomy = plan.size.width > 500.0;
    let pick = |long: String, short: String| if is_roomy { long } else { short };
    let mut head: Vec<Line> = Vec::new();
    if let Some(it) = placement.shown_rebalance().filter(|it| it.is_agreed && it.replicas > 0) {
        let percent = |count: u32| (200 * count + it.replicas) / (2 * it.replicas);
        let (moved, all) = (it.moved(), counted(it.replicas, unit(view)));
        let font = if plan.size.width > 600.0 { 24.0 } else { 15.0 };
        let verb = if matches!(it.change, Change::Replicas(_)) { "new" } else { "moved" };
        head.push(("moved", "headline", font, format!("{}% {verb}", percent(moved)), None));
        let count = pick(format!("{moved} of {all}"), format!("{moved} of {}", it.replicas));
        head.push(("moved.count", "note", SMALLEST, count, Some(State::Current)));
        if let Some(modulo) = it.modulo.map(percent) {
            let text = pick(format!("hash mod N: {modulo}%"), format!("mod N: {modulo}%"));
            head.push(("moved.modulo", "note plain", SMALLEST, text, None));
        }
    }
    paint_lines(plan, &head, [0.0, 0.0], room, items);

    let Damage { stale, missing, hints, conflicts } = placement.inventory.damage;
    let damage = [
        (State::Stale, stale, format!("{stale} stale")),
        (State::Missing, missing, format!("{missing} missing")),
        (State::Hint, hints, counted(hints, "hint")),
        (State::Sibling, conflicts, counted(conflicts, "conflict")),
    ];
    let damage = damage.into_iter().filter(|it| it.1 > 0);
    let line = |(state, _, text)| (spokes::class(state), "note", SMALLEST, text, Some(state));
    paint_lines(plan, &damage.map(line).collect::<Vec<_>>(), [1.0, 0.0], room, items);

    let (count, n) = (placement.inventory.spokes.len(), view.ring.replicas(view.founding.n()));
    let keys = number::keys(count);
    let total = pick(format!("{keys} × {}", counted(n.into(), "replica")), format!("{keys} × {n}"));
    let mut legend: Vec<Line> = Vec::from([("total", "note", SMALLEST, total, None)]);
    let parts = match spokes.are_ranges() {
        true => [("arc", "arc: keys"), ("lane", "lane: a replica")],
        false => [("spoke", "spoke: a key"), ("dot", "dot: a replica")],
    };
    let parts = parts.into_iter().filter(|_| plan.size.width > 350.0);
    legend.extend(parts.map(|(id, text)| (id, "note plain", SMALLEST, text.into(), None)));
    if is_roomy && !head.is_empty() {
        legend.push(("strong", "note plain", SMALLEST, "strong colour: moved".into(), None));
    }
    if count > 0 {
        paint_lines(plan, &legend, [0.0, 1.0], room, items);
    }

    let lines = match scene.pick {
        Some(Pick::Node(node)) if head.is_empty() => {
            let tokens = counted(view.ring.marks_of(*node).count() as u32, "token");
            let share = crate::overview::share(&view.ring, *node);
            [format!("{} has {tokens}", view.name(*node)), format!("{share}% of the ring")]
        }
        _ => match scene.focus.filter(|_| scene.walk.is_some()) {
            Some(key) => keys::hash_lines(view, key),
            None => return,
        },
    };
    let size = (text_width(&lines[0], 13.0 * 0.9), 2.0 * LINE);
    if let Some(area) = room.take_clear([Area::new(plan.centre, size)]) {
        let [first, second] = lines;
        items.push(Item::new("centre", "note", centred(area.at.shifted(0.0, -9.0), first, 13.0)));
        let second = centred(area.at.shifted(0.0, 9.0), second, SMALLEST);
        items.push(Item::new("centre.more", "note plain", second));
    }
}

/// Draws lines in a corner, or else anywhere along the edge. The last ones are left out if they
/// would cover something.
fn paint_lines(
    plan: &Plan,
    lines: &[Line],
    corner: [f64; 2],
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    let indent = |line: &Line| if line.4.is_some() { 15.0 } else { 0.0 };
    let height = |line: &Line| line.2 + LINE - SMALLEST;
    let margin = ((plan.size.width - 300.0) / 30.0).clamp(3.0, 12.0);
    let size = |count: usize| {
        let width = |it: &Line| {
            text_width(&it.3, it.2 * if it.1 == "note plain" { 0.86 } else { 0.97 }) + indent(it)
        };
        (
            lines[..count].iter().map(width).fold(0.0, f64::max),
            lines[..count].iter().map(height).sum(),
        )
    };
    let in_corner = |count: usize| {
        let size: (f64, f64) = size(count);
        let spare = [plan.size.width - size.0, plan.size.height - size.1];
        let [x, y] = [0, 1].map(|it| margin + corner[it] * (spare[it] - 2.0 * margin));
        (count, Area::from_corner(x, y, size))
    };
    let counts = || (1..=lines.len()).rev();
    let elsewhere = counts().flat_map(|count| edges(plan, size(count)).map(move |it| (count, it)));
    // The outermost lane is rarely used, and the round ring leaves a corner's tip free.
    let is_free = |area: &Area| {
        room.is_open(area) && area.distance(plan.centre) > plan.band + plan.rim * 0.72
    };
    let Some((count, area)) = counts().map(in_corner).chain(elsewhere).find(|it| is_free(&it.1))
    else {
        return;
    };
    room.reserve(area);
    let mut y = area.top();
    for line @ (id, class, font, text, state) in &lines[..count] {
        let at = Point::new(area.left(), y + height(line) / 2.0);
        if let Some(state) = *state {
            let strong = if state == State::Current { " strong" } else { "" };
            let (class, d) = (
                format!("bead {}{strong}", spokes::class(state)),
                spokes::outline(state, at.shifted(5.5, 0.0), 4.5),
            );
            items.push(Item::new(format!("legend.{id}.dot"), class, Shape::Path { d }));
        }
        let shape = starting(at.shifted(indent(line), 0.0), text.clone(), *font);
        items.push(Item::new(format!("legend.{id}"), *class, shape));
        y += height(line);
    }
}
