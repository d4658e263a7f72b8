//! What All keys draws besides its spokes: the load on each tile, the moves of a membership change,
//! the writes in flight, and a legend.

use dynamo_analysis::condition::members::Standing;
use dynamo_analysis::overview::inventory::State;
use dynamo_analysis::overview::rebalance::Rebalance;
use dynamo_analysis::overview::shares::{Shares, has_hashed_tokens};
use dynamo_analysis::overview::{Damage, Placement, Risk, share};
use dynamo_analysis::pick::Pick;
use dynamo_core::collections::Map;
use dynamo_core::id::Subject;
use dynamo_core::{Change, Endpoint, Message, NodeId, Ring, Store};
use dynamo_explain::phrases::overview::{state_word, unit, up_word};
use dynamo_explain::phrases::shares::spread;
use dynamo_explain::phrases::{descriptions, members, tooltips};
use dynamo_sim::english;
use dynamo_sim::view::NodeView;

use super::arrows::Arrow;
use super::legend::{self, Line};
use super::look::{self, Look};
use super::outage;
use super::spokes::Spokes;
use crate::layout::area::Area;
use crate::layout::detail::Detail;
use crate::palette::node_class;
use crate::shape::{Item, Shape};
use crate::stage::messages::flight::part;
use crate::stage::parts::room::{Room, beside};
use crate::stage::parts::scene::Scene;
use crate::stage::ring::keys;
use crate::stage::ring::partition::barrier;
use crate::stage::tiles::content::{Content, Note, Style};
use crate::stage::tiles::nodes;
use crate::text::{SMALLEST, centred, text_width};

/// The most writes in flight that are drawn.
const MOST_WRITES: usize = 300;
/// The height of a line of the legend.
const LINE: f64 = 16.0;

/// The tile of a node: how many keys it stores, and how many it has gained or lost. With hashed
/// tokens, and after a change of tokens or weights, it has its share of the ring instead, of which
/// the keys are only a sample.
pub(in crate::stage) fn content(
    scene: &Scene<'_>,
    placement: &Placement,
    node: NodeId,
    state: &NodeView,
) -> Content {
    let mut tile = nodes::card(scene, node, state);
    let load = placement.inventory.load(node);
    let change = placement.shown_rebalance();
    let owned = shown_share(scene, placement, node);
    let is_about_shares = owned.is_some() && change.and_then(Shares::after).is_some();
    let gain = if is_about_shares { 0 } else { change.map_or(0, |change| change.gain(node)) };
    let weight = scene.view.ring.member(node).map_or(1, |it| it.weight);
    let role = |text| Note::new("role", Style::Role, text);
    if gain != 0 {
        let signed = format!("{gain:+}").replace('-', "−");
        // Above a share, a bare number would read as a percentage.
        let noun = english::form(gain.abs(), "key", "keys");
        let full = if owned.is_some() { format!("{signed} {noun}") } else { signed.clone() };
        tile.roles.push(role(full).or(signed));
    }
    tile.roles.extend((weight > 1).then(|| role(format!("×{weight}"))));
    let standing = members::standing(scene.view, node);
    let keys = english::counted(load.keys, "key");
    let hints = english::counted(load.hints, "hint");
    let outage = placement.outage.as_ref();
    let is_apart = outage.is_some_and(|it| !it.reaches(node)) && state.is_up();
    if is_apart {
        tile.class += " apart";
        tile.notes.push(Note::new("reach", Style::Remark, "out of reach").or("cut off"));
    }
    tile.notes.push(match standing.filter(|_| load.keys == 0) {
        Some(standing) if !is_about_shares => {
            Note::new("standing", Style::Remark, standing).or("–")
        }
        _ if load.hints > 0 => Note::new("hints", Style::Load, format!("{} + {hints}", load.keys))
            .or(hints)
            .or(format!("■ {}", load.hints)),
        _ if let Some(owned) = &owned => Note::new("share", Style::Load, owned.clone()),
        _ => Note::new("keys", Style::Load, keys).or(load.keys.to_string()),
    });
    if outage.is_none() && state.is_up() && Standing::of(scene.view, node) != Standing::Left {
        tile.tint = Some(node_class(node));
        tile.class += &format!(" {}{}", node_class(node), if gain > 0 { " gains" } else { "" });
    }
    if load.behind > 0 && outage.is_none() {
        tile.class += " behind";
    }
    let apart_from = outage.filter(|_| is_apart).map(|outage| outage.client);
    tile.summary = descriptions::load(&load, standing.is_none(), owned.as_deref(), apart_from);
    tile
}

/// The ring whose shares the tiles have: one with hashed tokens, or the result of a change that was
/// about shares. During a fault, the keys at risk matter more.
fn ring_of_shares<'a>(scene: &Scene<'a>, placement: &'a Placement) -> Option<&'a Ring> {
    match placement.shown_rebalance() {
        _ if placement.outage.is_some() => None,
        Some(change) if Shares::after(change).is_some() => Some(&change.rings[1]),
        _ if has_hashed_tokens(&scene.view.ring) => Some(&scene.view.ring),
        _ => None,
    }
}

/// A member's share of the ring that `ring_of_shares` selects.
fn shown_share(scene: &Scene<'_>, placement: &Placement, node: NodeId) -> Option<String> {
    let ring = ring_of_shares(scene, placement)?;
    ring.member(node).map(|_| format!("{}%", share(ring, node)))
}

/// An arrow from each node to each that it has given keys, unless they would be a tangle.
pub(in crate::stage) fn arrows(scene: &Scene<'_>, placement: &Placement) -> Vec<Arrow> {
    let moves =
        placement.shown_rebalance().filter(|it| it.flows.len() < scene.view.nodes.len() + 2);
    // While a node returns with another weight, the arrows would still be those of its departure.
    let moves = moves.filter(|change| change.is_done || !change.is_rejoin);
    let arrow = |(&(from, to), &count): (&(NodeId, NodeId), &u32)| {
        let keys = english::counted(count, "key");
        let title = tooltips::moved_keys(scene.view, from, to, count);
        let (tint, texts) = (Some(node_class(to)), [keys, count.to_string()].into());
        let message = moves.and_then(|it| it.last_transfer(from, to));
        Arrow { from, to, kind: "move", tint, texts, title, lost_at: None, message }
    };
    moves.iter().flat_map(|it| it.flows.iter()).map(arrow).collect()
}

/// Draws the writes that bring a node something new, as the dots that they will become.
pub(in crate::stage) fn paint_writes(
    scene: &Scene<'_>,
    placement: &Placement,
    items: &mut Vec<Item>,
) {
    let (view, plan) = (scene.view, scene.plan);
    let mut paths: Map<(Look, NodeId), String> = Map::new();
    let writes = view.flights.values().filter(|it| Message::as_write(&it.message).is_some());
    for flight in writes.take(MOST_WRITES) {
        let (from, to) = (flight.name.from, flight.name.to);
        let (Some(write), Endpoint::Node(node)) = (flight.message.as_write(), to) else { continue };
        let is_new = dynamo_analysis::overview::is_new_to(view, node, write);
        let Some(way) = is_new.then(|| plan.way(from, to)).flatten() else { continue };
        let end = if scene.is_fast { None } else { barrier(scene, from, to, &way) };
        let at = way.at(part(flight, view.moment.time) * end.unwrap_or(1.0));
        let state = if write.slot.store == Store::Main { State::Current } else { State::Hint };
        // Transfers and repairs stand out from the writes of clients.
        let is_strong = matches!(write.subject, Subject::Task(_));
        let radius = if is_strong && plan.detail.has_body() { 6.5 } else { 4.5 };
        let risk = placement.outage.as_ref().map(|_| Risk::Reduced);
        let look = Look { is_strong, risk, ..Look::of(state) };
        paths.entry((look, node)).or_default().push_str(&look.outline(at, radius));
    }
    for ((look, node), d) in paths {
        let class = format!("{} flying {}", look.class(), node_class(node));
        items.push(Item::new(format!("writes.{node}.{}", look.id()), class, Shape::Path { d }));
    }
}

/// Draws the number of hints, or else the share, beside each tile that is too small to state it.
pub(in crate::stage) fn paint_hints(
    scene: &Scene<'_>,
    placement: &Placement,
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    let plan = scene.plan;
    for (node, spot) in plan.nodes.iter().filter(|_| !plan.detail.has_body()) {
        let hints = placement.inventory.load(*node).hints;
        let text = if hints > 0 {
            Some(english::counted(hints, "hint"))
        } else {
            shown_share(scene, placement, *node)
        };
        let Some(mut text) = text else { continue };
        // Beside a node without a name, the figure would read as that of the whole cluster.
        if plan.detail == Detail::Dot {
            text = format!("{}: {text}", scene.view.name(*node));
        }
        let tile = Area::new(spot.at, plan.detail.size());
        let places = beside(tile, (text_width(&text, SMALLEST * 0.9), 12.0), 2.5);
        if scene.view.nodes[node].is_up()
            && let Some(area) = room.take_clear(places)
        {
            items.push(Item::new(
                format!("node.{node}.hints"),
                "note",
                centred(area.at, text, SMALLEST),
            ));
        }
    }
}

/// The point of a membership change: the shares after new tokens or a new weight, and otherwise how
/// little has moved.
fn headline(scene: &Scene<'_>, it: &Rebalance, moved: Look) -> Vec<Line<'static>> {
    let (view, is_roomy) = (scene.view, scene.plan.size.width > 500.0);
    let percent = |count: u32| (200 * count + it.replicas) / (2 * it.replicas);
    let all =
        if is_roomy { english::counted(it.replicas, unit(view)) } else { it.replicas.to_string() };
    let mut count = format!("{} of {all}", it.moved());
    let (mut lines, mut modulo) = (Vec::new(), None);
    let title = match &it.change {
        _ if let Some(shares) = Shares::after(it) => {
            let (title, of) = match shares {
                Shares::All => (spread(&it.rings[1]), "of the ring each"),
                Shares::Of(member) => {
                    let owned = share(&it.rings[1], member.node);
                    (format!("{} owns {owned}%", view.name(member.node)), "of the ring")
                }
            };
            lines.push(Line::new("moved.shares", "note", of.into()));
            count += " moved";
            title
        }
        Change::Replicas(n) => {
            count += " new";
            english::counted_as(*n, "copy", "copies") + " each"
        }
        _ => {
            modulo = it.modulo.map(percent);
            format!("{}% moved", percent(it.moved()))
        }
    };
    let font = legend::headline_font(scene.plan);
    lines.insert(0, Line { font, ..Line::new("moved", "headline", title) });
    if it.replicas > 0 {
        lines.push(Line::new("moved.count", "note", count).marked(moved));
    }
    let hash = if is_roomy { "hash " } else { "" };
    lines.extend(modulo.map(|it| Line::plain("moved.modulo", format!("{hash}mod nodes: {it}%"))));
    lines
}

/// Draws the headline, the legend and the hash of the followed key.
pub(in crate::stage) fn paint_notes(
    scene: &Scene<'_>,
    placement: &Placement,
    spokes: &Spokes<'_>,
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    let (view, plan, inventory) = (scene.view, scene.plan, &placement.inventory);
    let (is_roomy, outage) = (plan.size.width > 500.0, placement.outage.as_ref());
    if scene.is_brief && outage.is_some() {
        return;
    }
    let look = |state| Look {
        is_lane: spokes.are_ranges(),
        risk: outage.map(|_| Risk::Reduced),
        ..Look::of(state)
    };
    let change = placement
        .shown_rebalance()
        .filter(|it| it.is_agreed && outage.is_none())
        .filter(|it| it.replicas > 0 || Shares::after(it).is_some());
    if let Some(it) = change {
        let lines = headline(scene, it, Look { is_strong: true, ..look(State::Current) });
        legend::paint(plan, &lines, [0.0, 0.0], room, items);
    }

    if let Some(outage) = outage {
        outage::paint_availability(scene, inventory, outage, room, items);
    }

    // A replica that is out of reach is a cross, whatever its state.
    let dots = inventory.spokes.iter().flat_map(|it| &it.dots);
    let mut counts = [0; State::Hint as usize + 1];
    for dot in dots.filter(|dot| outage.is_none_or(|it| it.reaches(dot.node))) {
        match dot.state {
            State::Hint => counts[State::Hint as usize] += 1,
            State::Missing => counts[State::Missing as usize] += u32::from(dot.is_behind),
            _ => counts[State::Stale as usize] += u32::from(dot.is_behind),
        }
    }
    counts[State::Sibling as usize] = inventory.damage.conflicts;
    let mut lines = Vec::new();
    for state in [State::Stale, State::Missing, State::Hint, State::Sibling] {
        let text = match (state, counts[state as usize]) {
            (_, 0) => continue,
            // Small tiles have their hints beside them, and an outage needs the corners.
            (State::Hint, _)
                if !plan.detail.has_body() && outage.is_some_and(|it| it.worst() < Risk::One) =>
            {
                continue;
            }
            (State::Hint, count) => english::counted(count, "hint"),
            (State::Sibling, count) => english::counted(count, "conflict"),
            (_, count) => {
                let Damage { stale, missing, .. } = inventory.damage;
                let all = if state == State::Stale { stale } else { missing };
                // The caption also counts the replicas that are crosses.
                match outage.filter(|_| count < all) {
                    Some(outage) => format!("{count} {} {}", state_word(state), up_word(outage)),
                    None => format!("{count} {}", state_word(state)),
                }
            }
        };
        lines.push(Line::new(look::name(state), "note", text).marked(look(state)));
    }
    legend::paint(plan, &lines, [1.0, 0.0], room, items);

    let (count, n) = (inventory.spokes.len(), view.ring.replicas(view.founding.n()));
    let plain = |id, text: &str| Line::plain(id, text.into());
    let [key, replica] = match spokes.are_ranges() {
        true => [plain("arc", "arc: keys"), plain("lane", "lane: a replica")],
        false => [plain("spoke", "spoke: a key"), plain("dot", "circle: a replica")],
    };
    let has_shares = ring_of_shares(scene, placement).is_some();
    lines.clear();
    if let Some(outage) = outage {
        let subject = if plan.size.width > 640.0 { "a replica that is " } else { "" };
        let down = if outage.is_partition { "out of reach" } else { "down" };
        for (id, word, is_down) in [("up", up_word(outage), false), ("down", down, true)] {
            lines.push(
                plain(id, &format!("{subject}{word}"))
                    .marked(Look { is_down, ..look(State::Current) }),
            );
        }
        if outage.count(Risk::Full) > 0 {
            let full = Look { risk: Some(Risk::Full), ..look(State::Current) };
            let copies = match (n, outage.counts_hints) {
                (1, true) => "a replica or hint".into(),
                (1, false) => "its only copy".into(),
                (_, true) => format!("{n} replicas or hints"),
                (_, false) => format!("all {n} copies"),
            };
            lines.push(plain("full", &format!("{copies} {}", up_word(outage))).marked(full));
        }
        lines.push(key);
    } else if count > 0 {
        let each = if is_roomy { english::counted(n, "replica") } else { n.to_string() };
        lines.push(Line::new(
            "total",
            "note",
            format!("{} × {each}", english::counted(count, "key")),
        ));
        // Circles and moved keys can seem to contradict the shares.
        if has_shares {
            lines.push(plain("sample", "a small sample"));
        }
        if plan.size.width > 350.0 {
            lines.extend([key, replica]);
            if crate::stage::ring::marks_tokens(scene) {
                lines.push(plain("token", "tick: a token"));
            }
        }
        if is_roomy && change.is_some() {
            lines.push(plain(
                "strong",
                if spokes.are_ranges() { "wide: moved" } else { "solid: moved" },
            ));
        }
    }
    // A headline about shares says what the percentages are.
    if has_shares && change.and_then(Shares::after).is_none() {
        lines.insert(
            lines.len().min(2),
            plain("share", if is_roomy { "%: share of the ring" } else { "%: share" }),
        );
    }
    if let Some(it) = view.ring.members().iter().find(|it| it.weight > 1 && plan.detail.has_body())
    {
        lines.push(plain("weight", &format!("×{}: weight", it.weight)));
    }
    // On a small stage, the counts of an outage take the corners.
    if outage.is_none()
        || legend::fits(plan, &lines, [0.0, 1.0], room)
        || !legend::paint_inside(plan, &lines[..2], room, items)
    {
        legend::paint(plan, &lines, [0.0, 1.0], room, items);
    }

    let lines = match scene.pick {
        Some(Pick::Node(node)) if change.is_none() => {
            let next = crate::stage::ring::ring_after_join(view, *node);
            let (ring, verb) = next.map_or((&*view.ring, "has"), |it| (it, "will have"));
            let tokens = english::counted(ring.marks_of(*node).count(), "token");
            let share = share(ring, *node);
            [format!("{} {verb} {tokens}", view.name(*node)), format!("{share}% of the ring")]
        }
        _ => match scene.focus.filter(|_| scene.walk.is_some()) {
            Some(key) => keys::hash_lines(view, key),
            None => return,
        },
    };
    let size = (text_width(&lines[0], 13.0 * 0.9), 2.0 * LINE);
    let centre = Area::new(plan.centre, size);
    let crosses_centre = |arrow: &Arrow| {
        let Some(way) = plan.way(arrow.from.into(), arrow.to.into()) else { return false };
        (0..=16).any(|part| centre.overlaps(&Area::new(way.at(f64::from(part) / 16.0), (4.0, 4.0))))
    };
    if !arrows(scene, placement).iter().any(crosses_centre)
        && let Some(area) = room.take_clear([centre])
    {
        let [first, second] = lines;
        items.push(Item::new("centre", "note", centred(area.at.shifted(0.0, -9.0), first, 13.0)));
        let second = centred(area.at.shifted(0.0, 9.0), second, SMALLEST);
        items.push(Item::new("centre.more", "note plain", second));
    }
}
