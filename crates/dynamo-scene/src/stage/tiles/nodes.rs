//! What the tile of a node says: its role for the focused key, what it stores and its condition.
//! The Replicas view and the inspector have what a tile leaves out.

use std::fmt::Display;

use dynamo_analysis::belief::Difference;
use dynamo_analysis::condition::copies;
use dynamo_analysis::pick::Pick;
use dynamo_analysis::preference::Choice;
use dynamo_analysis::replicas;
use dynamo_analysis::requests::trail::{Hop, Trail};
use dynamo_core::collections::{Map, Set};
use dynamo_core::storage::EngineKind;
use dynamo_core::{Change, Endpoint, Key, Message, NodeId, Slot, Store, Versioning};
use dynamo_explain::phrases::beliefs::said;
use dynamo_explain::phrases::clocks::clock_text;
use dynamo_explain::phrases::descriptions::side_label;
use dynamo_explain::phrases::machines::SignKind;
use dynamo_explain::phrases::replicas::NOT_REPLICA;
use dynamo_explain::phrases::{Names, machines, members, tooltips};
use dynamo_sim::english;
use dynamo_sim::view::NodeView;

use super::conditions::missing_sibling;
use super::content::{Content, Group, Note, State, Style};
use super::zone;
use crate::layout::nodes::Form;
use crate::palette::node_class;
use crate::stage::parts::box_cuts;
use crate::stage::parts::scene::Scene;
use crate::stage::ring;

/// The contents of all nodes, given the one that coordinates the shown request.
pub(in crate::stage) fn contents(
    scene: &Scene<'_>,
    coordinator: Option<Endpoint>,
) -> Vec<(NodeId, Content)> {
    let mut shares = shares(scene);
    let content = |(node, state): (&NodeId, &NodeView)| {
        let mut content = content(scene, *node, state, coordinator == Some((*node).into()));
        content.roles.extend(shares.remove(node).map(|it| Note::new("subtitle", Style::Role, it)));
        (*node, content)
    };
    scene.view.nodes.iter().map(|(node, state)| (node, &**state)).map(content).collect()
}

/// Adds what only the past tells: that a node forwarded the shown request, or lost its disk.
pub(in crate::stage) fn add_history(
    scene: &Scene<'_>,
    trail: &Trail,
    node: NodeId,
    tile: &mut Content,
) {
    let is_forwarded =
        |it: &Hop| it.name.from == node.into() && matches!(*it.message, Message::Put(_));
    if tile.roles.iter().all(|it| it.name != "role") && trail.hops.iter().any(is_forwarded) {
        tile.roles.insert(0, Note::new("role", Style::Role, "forwarder"));
    }
    if trail.wiped.contains(&node) && scene.view.nodes[&node].disk.is_empty() {
        tile.notes.insert(0, Note::new("wiped", Style::Fault, "disk wiped").or("wiped"));
    }
}

/// Each node's share of the ring, unless all are equal, or its position on a ring with a scale.
fn shares(scene: &Scene<'_>) -> Map<NodeId, String> {
    let ring = &scene.view.ring;
    match (scene.plan.form, ring.scale()) {
        _ if !scene.plan.detail.has_body() => Map::new(),
        (Form::Boxes, _) => Map::new(),
        (Form::Virtual, _) => ring::shares(ring),
        (_, None) => {
            let shares = ring::shares(ring);
            if shares.values().min() == shares.values().max() { Map::new() } else { shares }
        }
        (Form::Pointing, Some(_)) => Map::new(),
        (Form::OnRing, Some(_)) => {
            let next = scene.view.newest().pending.as_ref().map_or(ring, |pending| &pending.next);
            let token = |node: NodeId| ring.marks_of(node).chain(next.marks_of(node)).next();
            let position =
                |node: &NodeId| Some((*node, ring::tokens::short(ring.number(token(*node)?)?)));
            scene.view.nodes.keys().filter_map(position).collect()
        }
    }
}

/// A node's tile with only its name and its state.
fn blank(scene: &Scene<'_>, node: NodeId, state: &NodeView) -> Content {
    Content {
        state: if state.is_up() { State::Up } else { State::Down },
        has_power: scene.has_power,
        zone: zone::note(scene, node),
        ..Content::new(format!("node.{node}"), Pick::Node(node), scene.view.name(node))
    }
}

fn content(scene: &Scene<'_>, node: NodeId, state: &NodeView, is_coordinator: bool) -> Content {
    let (standing, is_primary) = (members::standing(scene.view, node), scene.rank(node).is_some());
    let mut tile = blank(scene, node, state);
    tile.tint = (scene.plan.form == Form::Virtual && state.is_up()).then(|| node_class(node));
    tile.title = standing.map(|standing| format!("{}: {standing}", tile.name));
    if let Some(key) = scene.focus {
        tile.groups = groups(scene, node, state, key);
    }
    if is_primary && scene.sees_into(node) {
        let is_written = !scene.latest.is_empty() && scene.view.under_way.is_empty();
        tile.slot = Some(if is_written { "empty" } else { "" });
    }
    tile.roles.extend(role(scene, node, state, is_coordinator, &tile.groups));
    if let Some(standing) = standing {
        let line = if tile.roles.is_empty() { &mut tile.roles } else { &mut tile.notes };
        line.push(Note::new("standing", Style::Standing, standing));
    }
    let has_holder = tile.groups.iter().any(|it| it.holder.is_some());
    tile.notes.extend(conditions(scene, node, state));
    if is_primary {
        tile.notes.extend(missing_sibling(scene, node, state));
    }
    let side = box_cuts::side(scene, &tile.pick);
    tile.notes
        .extend(side.map(|it| Note::new("side", Style::Reach, side_label(it + 1)).optional()));
    tile.notes.extend(tile.zone.clone());
    tile.notes.extend(medium(scene, state));
    if scene.has_other_keys() {
        tile.notes.extend(other_hints(scene, node, state));
    }
    tile.notes.extend(clock(scene, state));
    if scene.has_other_keys() {
        tile.notes.extend(other_keys(scene, node, state));
    }
    let flag = |is: bool, class| if is { class } else { "" };
    tile.class = format!(
        "node {}{}{}{}{}{}",
        if state.is_up() { "up" } else { "down" },
        flag(is_primary, " primary"),
        flag(scene.view.ring.member(node).is_none(), " outside"),
        flag(has_holder && !scene.plan.detail_of(node).has_body(), " hinted"),
        flag(scene.plan.emphasis.is_dot(node), " speck"),
        scene.mark(&tile.pick)
    );
    tile
}

/// What the card of a node says in both All keys and Gossip: that it is down or hindered.
pub(in crate::stage) fn card(scene: &Scene<'_>, node: NodeId, state: &NodeView) -> Content {
    let mut tile = Content { is_card: true, ..blank(scene, node, state) };
    let up = if state.is_up() { "up" } else { "down" };
    let outside = if scene.view.ring.member(node).is_none() { " outside" } else { "" };
    tile.class = format!("node card {up}{outside}{}", scene.mark(&tile.pick));
    if state.is_up() {
        tile.notes.extend(conditions(scene, node, state).into_iter().filter(|it| it.is_essential));
    } else {
        tile.notes.push(Note::new("role", Style::Fault, "down"));
    }
    tile
}

/// How many replicas of other keys than the focused one a node has, so that it does not look empty.
fn other_keys(scene: &Scene<'_>, node: NodeId, state: &NodeView) -> Option<Note> {
    let own = usize::from(scene.focus.is_some_and(|it| state.replica(it).is_some()));
    let count = state.disk.len() - copies::hints(state).count() - own;

    let note = match scene.focus {
        Some(_) => Note::new("keys", Style::Remark, english::counted(count, "other key"))
            .or(english::counted(count + own, "key")),
        None => Note::new("keys", Style::Remark, english::counted(count, "key")),
    };
    (count > 0 && scene.sees_into(node)).then(|| note.optional())
}

fn role(
    scene: &Scene<'_>,
    node: NodeId,
    state: &NodeView,
    is_coordinator: bool,
    groups: &[Group],
) -> Option<Note> {
    let note = |text: &str| Note::new("role", Style::Role, text);
    if !state.is_up() {
        return Some(Note::new("role", Style::Fault, "down"));
    }
    if is_coordinator {
        return Some(note("coordinator"));
    }
    let step = scene.walk.as_ref().and_then(|walk| walk.step(node));
    let is_next_owner = || {
        scene.focus.is_some_and(|key| {
            scene.view.newest().pending.as_ref().is_some_and(|it| {
                it.next.preference(key, scene.view.founding.n()).primaries().contains(&node)
            })
        })
    };
    let hints = scene.focus.into_iter().flat_map(|key| copies::stored(state, key));
    let owners: Vec<NodeId> = hints.filter_map(|(owner, _)| owner).collect::<Set<_>>().into();
    Some(match step.map(|it| (it.choice, english::ordinal(it.rank))) {
        Some((Choice::Primary, rank)) => note(&format!("{rank} replica")).or(rank),
        Some((Choice::Fallback(owner), _)) => {
            let short = for_owner(scene.view.name(owner));
            // Beside a holder, which names the owner, the role itself is news.
            let is_named = scene.plan.detail.has_values() && !groups.is_empty();
            if is_named {
                note("fallback")
            } else if owners.len() > 1 {
                let (names, count) = (for_owner(scene.names(&owners)), owners.len());
                note(&names).or(format!("{count} hints")).or(format!("×{count}"))
            } else {
                note(&format!("fallback for {}", scene.view.name(owner))).or(short)
            }
        }
        Some((Choice::SameZone, _)) => note("skipped").titled(tooltips::SKIPPED_ZONE.into()),
        Some((Choice::Unused, rank)) => note(&format!("{rank} in list")).or(rank),
        None if is_next_owner() => note("new replica").or("new"),
        None if !groups.is_empty() => note(NOT_REPLICA).or("extra"),
        None => return None,
    })
}

/// The node's replica of the key, then all its hints for the key in one holder.
fn groups(scene: &Scene<'_>, node: NodeId, state: &NodeView, key: &Key) -> Vec<Group> {
    let (mut groups, mut owners, mut hinted) = (Vec::new(), Vec::new(), Vec::new());
    let is_unflushed = |store| state.unflushed.contains(&Slot { store, key: key.clone() });
    for (owner, versions) in copies::stored(state, key) {
        let siblings = versions.siblings().map(|(_, it)| it);
        if let Some(owner) = owner {
            owners.insert(0, owner);
            hinted.extend(siblings);
            continue;
        }
        let mut chips = scene.chips(siblings);
        chips.iter_mut().for_each(|it| it.is_unflushed = is_unflushed(Store::Main));
        let held = scene.spelled(&scene.letters.versions(versions));
        groups.push(Group {
            chips,
            holder: None,
            title: Some(tooltips::replica(scene.view, node, key, &held, is_unflushed(Store::Main))),
        });
    }
    if !owners.is_empty() {
        let mut chips = scene.chips(hinted.into_iter());
        let is_buffered = owners.iter().any(|it| is_unflushed(Store::Hints(*it)));
        chips.iter_mut().for_each(|it| it.is_unflushed = is_buffered);
        let names: Vec<String> = owners.iter().map(|it| scene.view.name(*it)).collect();
        let holder = Note::new("hints", Style::Hint, format!("hint for {}", names.join(", ")))
            .or(for_owner(names.join(", ")))
            .or(match owners.len() {
                1 => "hint".into(),
                count => format!("{count} hints"),
            });
        let title = tooltips::hints_of_key(scene.view, node, key, &owners);
        groups.push(Group { chips, holder: Some(holder), title: Some(title) });
    }
    groups
}

/// What is wrong with its machine, and in a local view what the viewer has wrong about it.
fn conditions(scene: &Scene<'_>, node: NodeId, state: &NodeView) -> Vec<Note> {
    let mut notes = Vec::new();
    for difference in scene.differences.iter().filter(|it| it.node() == Some(node)) {
        if let (Some(truth), Some(viewed_node)) = (truth(difference), scene.viewed_node) {
            let letters = |puts: &[_]| scene.spelled(&scene.letters.numbers(puts.iter().copied()));
            let title = said(difference, viewed_node, &letters, Names::of(scene.view));
            notes.push(
                Note::new(format!("differs{}", notes.len()), Style::Misbelief, truth).titled(title),
            );
        }
    }
    for (index, sign) in machines::signs(state).into_iter().enumerate() {
        let kind = sign.kind;
        if kind == SignKind::Buffer && medium(scene, state).is_some() {
            continue;
        }
        // A node that is down is only that. Its inspector has the rest.
        if kind == SignKind::Machine && !state.is_up() {
            continue;
        }
        let title = format!("{}: {}", scene.view.name(node), sign.said);
        let mut note =
            Note::new(format!("sign{index}"), Style::Sign(kind), sign.word).titled(title);
        note.texts.extend(machines::worst_fault(state).filter(|_| index == 0).map(String::from));
        notes.push(if kind == SignKind::Machine { note } else { note.optional() });
    }
    notes
}

/// Whether the focused key is only in memory or on disk, where a write buffer makes that a question.
fn medium(scene: &Scene<'_>, state: &NodeView) -> Option<Note> {
    let key = scene.focus.filter(|_| scene.view.engine == EngineKind::Buffered)?;
    let note = match state.unflushed.contains(&Slot { store: Store::Main, key: key.clone() }) {
        true => Note::new("medium", Style::Warning, "in memory only").or("in memory").or("memory"),
        false => Note::new("medium", Style::Remark, "on disk"),
    };
    state.replica(key).map(|_| note)
}

/// The hints for keys that are not in focus.
fn other_hints(scene: &Scene<'_>, node: NodeId, state: &NodeView) -> Option<Note> {
    let hints = || copies::hints(state).filter(|(_, key, _)| Some(*key) != scene.focus);
    let owners: Vec<NodeId> = hints().map(|it| it.0).collect::<Set<_>>().into();
    let (count, names) = (hints().count(), scene.names(&owners));
    let more = if count < copies::hints(state).count() { "+" } else { "" };
    let short = format!("{more}{}", english::counted(count, "hint"));
    let note = Note::new("other-hints", Style::Hint, format!("{short} for {names}")).or(short);
    (count > 0).then(|| note.titled(tooltips::other_hints(scene.view, node, count, &owners)))
}

/// The vector clock or the timestamp of a single version, where the script has chosen those.
fn clock(scene: &Scene<'_>, state: &NodeView) -> Option<Note> {
    let key = scene.focus.filter(|_| scene.view.settings.config.versions != Versioning::Dotted)?;
    let stored = state.replica(key).filter(|it| it.siblings().len() == 1)?;
    let clock = replicas::clock(scene.view, key, stored, stored.siblings().next()?.0);
    Some(Note::new("clock", Style::Clock, clock_text(&clock)).optional())
}

fn for_owner(owner: impl Display) -> String {
    format!("for {owner}")
}

/// How things stand, in two words for the picture.
fn truth(difference: &Difference) -> Option<&'static str> {
    match difference {
        Difference::TakenForDead(_) => Some("actually up"),
        Difference::TakenForAlive(_) => Some("actually down"),
        Difference::NotHeard(Change::Join(_) | Change::Replace { .. }) => Some("joining"),
        Difference::NotHeard(_) => Some("leaving"),
        Difference::Behind(_) => Some("outdated"),
        Difference::Lacks(_) | Difference::Cut => None,
    }
}
