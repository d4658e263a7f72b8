//! Explains a ring that is magnified or striped, and names the small nodes that play a part.

use dynamo_analysis::pick::Pick;
use dynamo_analysis::requests::trail::Trail;
use dynamo_core::{NodeId, Strategy};
use dynamo_explain::phrases::machines::SignKind;

use super::parts::room::{Room, edges, inward, touching};
use super::parts::scene::Scene;
use super::tiles::content::{State, Style};
use super::tiles::tile::Tile;
use crate::layout::area::Area;
use crate::layout::detail::Detail;
use crate::layout::nodes::Form;
use crate::layout::plan::Plan;
use crate::shape::{Item, Point, Shape};
use crate::text::{REGULAR, SMALLEST, centred, starting, text_width};

/// The ID of the link between the magnified ring and the true one.
pub const SCALE: &str = "stop.scale";
/// The ID of the link to the list of the nodes that are dots.
pub const MORE_NODES: &str = "stop.more";
/// The ID of the link that gives each node one token.
pub const ONE_TOKEN: &str = "stop.tokens";

/// The most small nodes that get a tag.
const MOST_TAGS: usize = 3;
/// The height of a link.
const LINK: f64 = 22.0;

fn width(text: &str) -> f64 {
    text_width(text, SMALLEST * REGULAR)
}

/// Places below the line of the key, then along the edges.
fn corner_places(plan: &Plan, size: (f64, f64)) -> impl Iterator<Item = Area> {
    let line = plan.line.unwrap_or_default();
    let below = [3.0, 21.0, LINK + 6.0]
        .map(|y| Area::from_corner(line.left() + 4.0, line.bottom() + y, size));
    below.into_iter().chain(edges(plan, size))
}

fn note(id: &str, class: &str, text: &str, area: Area) -> Item {
    Item::new(id, class, starting(Point::new(area.left(), area.at.y), text.into(), SMALLEST))
}

/// Draws a text that can be pressed, unless the picture is a still one.
fn paint_link(
    scene: &Scene<'_>,
    id: &str,
    [text, effect]: [&str; 2],
    area: Area,
    items: &mut Vec<Item>,
) {
    let class = if scene.has_links { "note plain underlined" } else { "note plain" };
    items.push(note(&format!("{id}.word"), class, text, area));
    if let Some(key) = scene.focus.filter(|_| scene.has_links) {
        let stop = Item::new(id, "stop worded", area.grown(2.0).shape(6.0));
        items.push(
            stop.titled(format!("{text}: {effect}")).picking(Pick::Key(key.clone())).stopping(),
        );
    }
}

/// Draws the link to the other form of the ring.
pub(super) fn paint_switch(scene: &Scene<'_>, room: &mut Room<'_>, items: &mut Vec<Item>) {
    let plan = scene.plan;
    let has_many_tokens =
        matches!(scene.view.ring.strategy(), Strategy::RandomRanges { tokens: 2.. });
    let (id, words) = if plan.boxes.is_some() {
        return;
    } else if plan.emphasis.is_magnified() {
        (SCALE, ["Not to scale", "show the true ring"])
    } else if plan.emphasis.is_declined && scene.has_links {
        (SCALE, ["Magnify", "give the room to this key’s nodes"])
    } else if scene.offers_one_token && has_many_tokens && !plan.detail.has_values() {
        (ONE_TOKEN, ["Use 1 token", "make room for the values"])
    } else {
        return;
    };
    let size = (width(words[0]), LINK);
    let area = room
        .take_clear(corner_places(plan, size))
        .or_else(|| room.take_in_sight(plan.centre, size))
        .or_else(|| room.take(edges(plan, size)));
    if let Some(area) = area {
        paint_link(scene, id, words, area, items);
    }
}

/// Counts the dots, and says what the stripes are or how much is magnified.
pub(super) fn paint_notes(scene: &Scene<'_>, room: &mut Room<'_>, items: &mut Vec<Item>) {
    let (plan, small) = (scene.plan, &scene.plan.emphasis.small);
    if plan.boxes.is_some() {
        return paint_dot_count(scene, room, items);
    }
    if let Some(middle) = small.get(small.len() / 2).filter(|node| plan.emphasis.is_dot(**node)) {
        let (text, at) = (format!("{} more", small.len()), plan.nodes[middle].at);
        let (size, angle, radius) =
            ((width(&text), LINK), plan.bearing(at), at.distance(plan.centre));
        let beside = [1.0, -1.0].into_iter().flat_map(|side| {
            [0.0, -0.2, 0.2, -0.4, 0.4]
                .map(|turn| touching(plan, angle + turn, radius + 8.0 * side, side, size))
        });
        if let Some(area) = room.take_clear(beside.chain(edges(plan, size))) {
            paint_link(scene, MORE_NODES, [&text, "list these nodes"], area, items);
        }
    }
    for text in legend(scene) {
        // The share continues "Not to scale", and would be a riddle anywhere else.
        let most = if plan.form == Form::Virtual { usize::MAX } else { 3 };
        if let Some(area) = room.take_clear(corner_places(plan, (width(&text), 15.0)).take(most)) {
            return items.push(note("scale.note", "note plain", &text, area));
        }
    }
}

/// Counts the dots of all boxes.
fn paint_dot_count(scene: &Scene<'_>, room: &mut Room<'_>, items: &mut Vec<Item>) {
    let emphasis = &scene.plan.emphasis;
    if emphasis.small.first().is_some_and(|node| emphasis.is_dot(*node)) {
        let text = format!("{} more in all boxes", emphasis.small.len());
        if let Some(area) = room.take_clear(edges(scene.plan, (width(&text), LINK))) {
            paint_link(scene, MORE_NODES, [&text, "list these nodes"], area, items);
        }
    }
}

/// What the ring shows, from the longest wording.
fn legend(scene: &Scene<'_>) -> Vec<String> {
    let (plan, ring) = (scene.plan, &scene.view.ring);
    if plan.form == Form::Virtual {
        let Strategy::RandomRanges { .. } = ring.strategy() else {
            return ["stripe = partition".into()].into();
        };
        return ["stripe = range of a virtual node", "stripe = virtual node", "stripe = token"]
            .map(String::from)
            .into();
    }
    let tiles = &plan.order[..plan.order.len() - plan.emphasis.small.len()];
    let [(_, first), .., (_, last)] = *tiles else { return Vec::new() };
    // Unequal shares are on the tiles.
    let is_equal = |node: &NodeId| ring.share(*node).abs_diff(ring.share(first)) <= 1;
    if !plan.emphasis.is_magnified() || !plan.nodes.keys().all(is_equal) {
        return Vec::new();
    }
    let percent = (ring.share(first) * tiles.len() as u32 + 5_000) / 10_000;
    let short = format!("{} to {} own {percent}%", scene.view.name(first), scene.view.name(last));
    [format!("{short} of the ring"), short].into()
}

/// Why a small node has a tag, the most important reason first.
#[derive(Clone, Copy, PartialEq)]
enum Part {
    Coordinator,
    Holder,
    Faulty,
    Other,
}

/// The part that a small node plays, and the words of its tag.
fn tag(scene: &Scene<'_>, trail: &Trail, tile: &Tile) -> Option<(Part, String)> {
    let content = &tile.content;
    let role = content.roles.iter().find(|role| role.name != "subtitle");
    let fault = content
        .notes
        .iter()
        .find(|note| matches!(note.style, Style::Fault | Style::Sign(SignKind::Machine)));
    // A name has the word for its fault beside it anyway.
    let fault = fault.filter(|_| tile.detail == Detail::Dot);
    // A caption names the sender of a forward or a handoff, although it stores nothing.
    let has_sent = matches!(content.pick, Pick::Node(node)
        if !scene.is_fast && trail.hops.iter().any(|hop| hop.name.from == node.into()));
    let subject = scene.spread.as_ref().and_then(|spread| spread.change.node()).map(Pick::Node);
    let is_involved = has_sent
        || role.is_some()
        || scene.is_picked(&content.pick)
        || subject.as_ref() == Some(&content.pick);
    let (part, note) = match content.groups[..] {
        _ if content.footer.is_some() => (Part::Coordinator, role),
        [_, ..] => (Part::Holder, role.filter(|_| content.state == State::Down)),
        _ if content.state == State::Down => (Part::Faulty, role),
        _ if fault.is_some() => (Part::Faulty, fault),
        _ if tile.detail == Detail::Dot && is_involved => (Part::Other, role),
        _ => return None,
    };
    let mut words: Vec<&str> = Vec::new();
    words.extend((tile.detail == Detail::Dot).then_some(&*content.name));
    words.extend(note.and_then(|note| note.texts.last()).map(String::as_str));
    for group in &content.groups {
        words.extend(group.holder.as_ref().map(|_| "hint"));
        words.extend(group.chips.iter().map(|chip| chip.name.as_str()));
    }
    Some((part, words.join(" ")))
}

/// Draws a tag beside the small nodes that matter most. The nodes themselves stay where they are.
pub(super) fn paint_tags(
    scene: &Scene<'_>,
    trail: &Trail,
    tiles: &[Tile],
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    let plan = scene.plan;
    let small = tiles.iter().filter(
        |tile| matches!(tile.content.pick, Pick::Node(node) if plan.emphasis.small.contains(&node)),
    );
    let tags: Vec<_> = small.filter_map(|tile| Some((tile, tag(scene, trail, tile)?))).collect();
    let parts = [Part::Coordinator, Part::Holder, Part::Faulty, Part::Other].into_iter();
    let ordered =
        parts.flat_map(|wanted| tags.iter().filter(move |(_, (part, _))| *part == wanted));
    for (tile, (part, text)) in ordered.take(MOST_TAGS) {
        let from = tile.area.at;
        let own = format!("tag.{}", tile.content.id);
        let mut place = |text: &str| {
            let size = tag_size(text);
            room.take_in_sight(from, size).or_else(|| room.take(inward(plan, from, size)))
        };
        let Some(area) = place(text) else { continue };
        let (id, plate, word) =
            match (part, tile.content.groups.first().and_then(|group| group.chips.first())) {
                (Part::Coordinator, _) => ("coordinator", "gather tag".into(), "ack".into()),
                (_, Some(chip)) => (&*own, chip.class("chip tag"), chip.class("chip-letter")),
                (Part::Faulty, _) => (&*own, "count tag".into(), "count-number down-word".into()),
                _ => (&*own, "count tag".into(), "count-number".into()),
            };
        paint_tag(tile, area, (id, &plate, &word), text, items);
    }
}

pub(super) fn tag_size(text: &str) -> (f64, f64) {
    (text_width(text, SMALLEST * 0.95) + 8.0, 18.0)
}

/// Draws a tag with a line to its tile, given its ID and the classes of its plate and its text.
pub(super) fn paint_tag(
    tile: &Tile,
    area: Area,
    (id, plate, word): (&str, &str, &str),
    text: &str,
    items: &mut Vec<Item>,
) {
    let to = area.nearest(tile.area.at);
    let tether = Shape::Line { from: tile.area.nearest(to), to };
    items.push(Item::new(format!("{id}.tether"), "tether", tether));
    items.push(Item::new(id, plate, area.shape(6.0)).picking(tile.content.pick.clone()));
    items.push(Item::new(format!("{id}.word"), word, centred(area.at, text.into(), SMALLEST)));
}
