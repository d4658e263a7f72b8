//! The card of each node: its role for the focused key, its values, its condition and its quorum
//! count. The Replicas view and the node's inspector have what a card summarizes.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use dynamo_core::{Key, NodeId, Slot, Store, Versioning};
use dynamo_sim::view::NodeView;
use dynamo_words as say;

use super::belief::said_named;
use super::card::{Card, Span, flow, room};
use super::crowd::is_crowd;
use super::preference::{Choice, Step};
use super::quorum;
use super::scene::Scene;
use super::text::centred;
use super::traffic;
use crate::layout::area::Area;
use crate::letters::{letter, spelled};
use crate::pick::Pick;
use crate::replicas::{self, Clocks, Status};
use crate::shape::{Item, Shape};
use crate::words::{Names, machines, members, shortened};

pub(super) fn paint(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let cards = scene.plan.cards(&shown(scene));
    for (node, area) in &cards {
        let Some(spot) = scene.layout.nodes.get(node) else { continue };
        let to = area.grown(-4.0).nearest(spot.at);
        let part = scene.layout.radius / spot.at.distance(to);
        let from = spot.at.shifted((to.x - spot.at.x) * part, (to.y - spot.at.y) * part);
        items.push(Item::new(format!("tether.{node}"), "tether", Shape::Line { from, to }));
    }
    for (node, state) in &scene.view.nodes {
        match cards.iter().find(|(it, _)| it == node) {
            Some((_, area)) => paint_card(scene, *node, state, *area, items),
            None => paint_marks(scene, *node, state, items),
        }
    }
}

/// The nodes that get a card, the most important first.
fn shown(scene: &Scene<'_>) -> Vec<NodeId> {
    let all = || scene.view.nodes.keys().copied();
    if scene.plan.size.is_full() {
        return all().collect();
    }
    if let Some(summary) = scene.summary {
        let needs_attention = |node: &NodeId| {
            let state = &scene.view.nodes[node];
            !state.is_up() || summary.stale_keys(*node) > 0 || scene.is_picked(&Pick::Node(*node))
        };
        let others = all().filter(|it| !needs_attention(it) && !scene.plan.shares_seats());
        return all().filter(needs_attention).chain(others).collect();
    }
    let steps = scene.walk.iter().flat_map(|walk| &walk.steps);
    let is_listed = |step: &&Step| step.choice != Choice::SameZone || !scene.plan.shares_seats();
    let mut nodes: Vec<NodeId> = steps.filter(is_listed).map(|step| step.node).collect();
    let matters = |node: &NodeId| {
        let state = &scene.view.nodes[node];
        let is_unusual = || {
            !state.is_up()
                || replicas::hints(state).next().is_some()
                || !machines::signs(state).is_empty()
                || members::standing(scene.view, *node).is_some()
                || scene.differences.iter().any(|it| it.node() == Some(*node))
        };
        scene.status(*node).is_some_and(|it| it != Status::Empty)
            || counting_node(scene) == Some(*node)
            || scene.is_picked(&Pick::Node(*node))
            || !scene.plan.shares_seats() && is_unusual()
    };
    let others: Vec<NodeId> = all().filter(|it| !nodes.contains(it)).filter(matters).collect();
    nodes.extend(others);
    nodes
}

/// The node that coordinates the shown request, or that rejected it.
fn counting_node(scene: &Scene<'_>) -> Option<NodeId> {
    // In a crowd the coordinator changes too often to follow, unless a request is selected.
    let is_followed =
        matches!(scene.pick, Some(Pick::Request(_))) || !(scene.is_fast || is_crowd(scene.view));
    scene.counted_request().filter(|_| is_followed).and_then(|it| it.coordinator.or(it.started.via))
}

fn paint_card(
    scene: &Scene<'_>,
    node: NodeId,
    state: &NodeView,
    area: Area,
    items: &mut Vec<Item>,
) {
    let (size, pick) = (scene.plan.size, Pick::Node(node));
    let card =
        Card { id: format!("card.{node}"), area, font: size.font, row: scene.plan.row(), pick };
    let request = scene.counted_request().filter(|_| counting_node(scene) == Some(node));
    let count = request.and_then(|it| Some((quorum::label(scene.view, it)?, it.started.request)));
    let step = scene.walk.as_ref().and_then(|walk| walk.step(node));
    let mut values = scene.focus.map(|key| values(scene, node, state, key)).unwrap_or_default();
    let mut header = Vec::from([Span::new("name", "holder", scene.view.name(node))]);
    header.extend(role(scene, step, count.is_some()).map(|it| Span::new("role", "role", it)));
    header.extend(scene.summary.map(|_| traffic::keys(state)));
    let mut notes = notes(scene, node, state, step, room(&area));
    if !size.is_full() && notes.first().is_some_and(|it| it.name == "status" || it.name == "down") {
        // A small card has one line less, and a short role.
        let (mut line, is_cut) =
            flow([&header[..], &notes[..1]].concat(), 1, room(&area), card.font);
        if !is_cut && line[0].len() > header.len() {
            (header, _) = (line.remove(0), notes.remove(0));
        }
    }
    let free = size.rows - 1 - usize::from(count.is_some());
    let essential = notes.iter().filter(|it| !it.is_optional).cloned().collect();
    let needed = flow(essential, free, room(&area), card.font).0.len();
    if values.len() > 1 && values.len() + needed > free {
        let title = values[0].title.clone();
        let summary = Span::new("values", "sibling", say::ring_label::siblings(values.len()));
        let chips = values.into_iter().flat_map(|it| it.chips).collect();
        let mut summary = Span { chips, title, ..summary };
        if summary.width(card.font) > room(&area) {
            summary.chips.clear();
        }
        notes.retain(|it| it.class != "sibling" || !it.is_optional);
        values = Vec::from([summary]);
    }
    let (notes, is_cut) = flow(notes, free - values.len(), room(&area), card.font);
    let look = match scene.status(node) {
        _ if !state.is_up() => "down",
        Some(Status::Stale) => "stale",
        Some(Status::Hint) => "hinted",
        Some(Status::Sibling) => "sibling",
        _ if scene.summary.is_some_and(|it| it.stale_keys(node) > 0) => "stale",
        _ if scene.summary.is_some() => "plain",
        _ if values.is_empty() && step.is_none() && count.is_none() => "idle",
        _ => "plain",
    };
    let class = format!("frame {look}{}", scene.mark(&card.pick));
    items.push(Item::new(card.id.clone(), class, area.shape(8.0)).picking(card.pick.clone()));
    let values = values.into_iter().map(|value| Vec::from([value]));
    card.paint_lines([header].into_iter().chain(values).chain(notes).collect(), items);
    if let Some((label, request)) = count {
        card.paint_quorum(size.rows - 1, label, Pick::Request(request), items);
    }
    if is_cut {
        card.paint_more(items);
    }
}

fn role(scene: &Scene<'_>, step: Option<&Step>, is_counting: bool) -> Option<String> {
    let Some(step) = step else {
        let role = if is_counting { say::card::COORDINATOR } else { say::ring_label::NOT_REPLICA };
        return (is_counting || !scene.latest.is_empty()).then(|| role.into());
    };
    Some(match step.choice {
        Choice::Primary if scene.plan.size.is_full() => {
            say::ring_label::primary(say::ring::place(step.rank))
        }
        Choice::Primary => say::ring::place(step.rank),
        Choice::Fallback(_) => say::card::FALLBACK.into(),
        Choice::SameZone => say::card::SKIPPED.into(),
        Choice::Unused => say::card::listed(say::ring::place(step.rank)),
    })
}

/// One span for each version of the node's replica, or else of its hints.
fn values(scene: &Scene<'_>, node: NodeId, state: &NodeView, key: &Key) -> Vec<Span> {
    let has_replica = matches!(replicas::stored(state, key).next(), Some((None, _)));
    let mut spans: Vec<Span> = Vec::new();
    for (owner, stored) in replicas::stored(state, key).filter(|it| it.0.is_none() || !has_replica)
    {
        let slot = Slot { store: owner.map_or(Store::Main, Store::Hints), key: key.clone() };
        let (name, is_unflushed) = (scene.view.name(node), state.unflushed.contains(&slot));
        let buffered = if is_unflushed { say::ring::ONLY_IN_ITS_WRITE_BUFFER } else { "" };
        let title = match owner {
            Some(owner) => {
                say::ring::hint(name, shortened(key.as_str(), 24), scene.view.name(owner))
            }
            None => {
                say::ring::replica(name, spelled(&scene.letters.versions(stored)), key, buffered)
            }
        };
        for (_, sibling) in stored.siblings() {
            let Some(number) = scene.letters.index(sibling.request) else { continue };
            let Err(at) = spans.binary_search_by_key(&number, |it| it.chips[0].0) else { continue };
            let look = match (state.is_up(), is_unflushed, sibling.value.is_none()) {
                (true, false, false) => "",
                (true, false, true) => " tombstone",
                (true, true, false) => " unflushed",
                (true, true, true) => " unflushed tombstone",
                (false, _, false) => " down",
                (false, _, true) => " down tombstone",
            };
            let (class, text) =
                sibling.text().map_or(("remark", say::ring_label::DELETED), |it| ("value", it));
            let span = Span::new(format!("value{number}"), class, shortened(text, 32));
            spans.insert(
                at,
                Span { chips: Vec::from([(number, look)]), ..span.titled(title.clone()) },
            );
        }
    }
    spans
}

/// Everything else about a node, the most important first.
fn notes(
    scene: &Scene<'_>,
    node: NodeId,
    state: &NodeView,
    step: Option<&Step>,
    room: f64,
) -> Vec<Span> {
    let mut notes = Vec::new();
    if !state.is_up() {
        notes.push(Span::new("down", "down-word", say::common::DOWN));
    }
    notes.extend(scene.summary.and_then(|it| it.staleness(node, state)));
    let status = |class, status: Status| Span::new("status", class, status.word());
    notes.extend(match scene.status(node) {
        Some(Status::Current) => Some(status("current", Status::Current).optional()),
        Some(Status::Stale) => Some(stale_note(scene, state)),
        Some(Status::Sibling) => Some(sibling_note(scene, state)),
        Some(Status::Empty) if scene.rank(node).is_some() => Some(status("stale", Status::Empty)),
        None if scene.rank(node).is_some() && scene.sees_into(node) => {
            Some(status("remark", Status::Empty).optional())
        }
        _ => None,
    });
    notes.extend(
        members::standing(scene.view, node).map(|it| Span::new("standing", "standing", it)),
    );
    notes.extend(hint_note(scene, node, state).or_else(|| match step?.choice {
        Choice::Fallback(owner) => {
            Some(Span::new("owner", "remark", say::card::instead_of(scene.view.name(owner))))
        }
        Choice::SameZone => Some(Span::new("zone", "remark", say::card::SAME_ZONE).optional()),
        Choice::Primary | Choice::Unused => None,
    }));
    for difference in scene.differences.iter().filter(|it| it.node() == Some(node)) {
        if let (Some(truth), Some(eyes)) = (difference.truth(), scene.eyes) {
            let letters = |puts: &[_]| spelled(&scene.letters.numbers(puts.iter().copied()));
            let title = said_named(difference, eyes, &letters, Names::of(scene.view));
            notes.push(
                Span::new(format!("differs{}", notes.len()), "differs-word", truth).titled(title),
            );
        }
    }
    for (index, sign) in machines::signs(state).into_iter().enumerate() {
        let title = format!("{}: {}", scene.view.name(node), sign.said);
        notes.push(Span::new(format!("sign{index}"), sign.class, sign.word).titled(title));
    }
    notes.extend(clock_note(scene, state));
    notes.extend(suspicion_note(scene, node, room));
    notes
}

/// The numbers of the versions in a node's replica.
fn held(scene: &Scene<'_>, state: &NodeView) -> Vec<usize> {
    let replica = scene.focus.and_then(|key| state.replica(key));
    replica.map(|it| scene.letters.versions(it)).unwrap_or_default()
}

/// Names the stale version if the node also has one that is not stale.
fn stale_note(scene: &Scene<'_>, state: &NodeView) -> Span {
    let (held, latest) = (held(scene, state), scene.letters.versions(&scene.latest));
    let stale: Vec<usize> = held.iter().copied().filter(|it| !latest.contains(it)).collect();
    match stale.as_slice() {
        [only] if held.len() > 1 => {
            Span::new("status", "stale", say::card::is_stale(letter(*only)))
        }
        _ => Span::new("status", "stale", Status::Stale.word()),
    }
}

/// Which of the key's concurrent versions a node lacks, or that it has them all.
fn sibling_note(scene: &Scene<'_>, state: &NodeView) -> Span {
    let (held, mut missing) = (held(scene, state), scene.letters.versions(&scene.latest));
    missing.retain(|it| !held.contains(it));
    let span = |text: String| Span::new("status", "sibling", text);
    match missing.as_slice() {
        // Its lines show them, or their summary does.
        [] => span(say::ring_label::siblings(held.len())).optional(),
        [only] => span(say::card::lacks_sibling(letter(*only))),
        all => span(say::card::lacks_siblings(all.len())),
    }
}

/// All hints of a node, for any key.
fn hint_note(scene: &Scene<'_>, node: NodeId, state: &NodeView) -> Option<Span> {
    let (owner, key, _) = replicas::hints(state).next()?;
    let (count, name) = (replicas::hints(state).count(), scene.view.name(node));
    let mut owners: Vec<NodeId> = replicas::hints(state).map(|it| it.0).collect();
    owners.dedup();
    owners.reverse();
    let (intended, names) = (scene.view.name(owner), scene.names(&owners));
    let (text, title) = match (count, owners.len()) {
        (1, _) => (
            say::ring_label::hint_for(&intended),
            say::ring::hint(name, shortened(key.as_str(), 24), intended),
        ),
        (_, 1) => (say::card::hints_for(count, intended), say::ring::hints(name, count, names)),
        _ => (say::card::hints(count), say::ring::hints(name, count, names)),
    };
    Some(Span::new("hints", "hint-owner", text).titled(title))
}

/// The vector clock or the timestamp of a single version. Dotted versions need more room.
fn clock_note(scene: &Scene<'_>, state: &NodeView) -> Option<Span> {
    let key = scene.focus.filter(|_| scene.view.settings.config.versions != Versioning::Dotted)?;
    let stored = state.replica(key).filter(|it| it.siblings().len() == 1)?;
    let clock = Clocks::of(scene.view, key).clock(stored, stored.siblings().next()?.0).to_string();
    Some(Span::new("clock", "vector", clock).optional())
}

fn suspicion_note(scene: &Scene<'_>, node: NodeId, room: f64) -> Option<Span> {
    let by = scene.suspecting(node);
    let names: Vec<String> = by.iter().map(|it| scene.view.name(*it)).collect();
    let (all, name) = (scene.names(&by), scene.view.name(node));
    let (title, short) = match by.len() {
        0 => return None,
        1 => (say::ring::suspicion(all, name), say::card::suspects(&names[0])),
        _ => (say::ring::suspicions(all, name), say::card::suspect(names.join(", "))),
    };
    let span = |text: String| Span::new("belief", "belief", text);
    let fits = |span: &Span| span.width(scene.plan.size.font) <= room;
    let named = [say::ring::suspected_by(names.join(", ")), short].map(span).into_iter().find(fits);
    let span = named.unwrap_or_else(|| span(say::card::suspected_by_many(by.len())));
    Some(span.titled(title).optional())
}

/// For a node without a card: a dashed square if it stores hints, and a sign if it has a fault.
fn paint_marks(scene: &Scene<'_>, node: NodeId, state: &NodeView, items: &mut Vec<Item>) {
    let Some(spot) = scene.layout.nodes.get(&node) else { return };
    let offset = scene.layout.radius * 0.85;
    if let Some(note) = hint_note(scene, node, state) {
        let square = Area::new(spot.at.shifted(offset, offset), (11.0, 11.0)).shape(2.0);
        let item = Item::new(format!("hint.{node}"), "hint-chip", square).picking(Pick::Node(node));
        items.push(Item { title: note.title, ..item });
    }
    if let Some(sign) = machines::signs(state).into_iter().next() {
        let shape = centred(spot.at.shifted(-offset, offset), "!".into(), 17.0);
        let title = format!("{}: {}", scene.view.name(node), sign.said);
        items.push(Item::new(format!("node.{node}.sign"), sign.class, shape).titled(title));
    }
}
