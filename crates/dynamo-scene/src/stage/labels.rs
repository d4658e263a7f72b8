//! The words around the tiles: the names of sides and lines, and notes on the whole cluster.

use dynamo_analysis::belief::Difference;
use dynamo_analysis::overview::Overview;
use dynamo_core::{Endpoint, Ring, Strategy};
use dynamo_explain::phrases::descriptions::side_label;
use dynamo_sim::english;

use super::overview::spokes::MOST_NAMED;
use super::parts::room::{Room, beside, edges, inward, take_end, touching};
use super::parts::scene::Scene;
use super::ring::walk;
use super::scale::{paint_tag, tag_size};
use super::tiles::content::State;
use super::tiles::tile::Tile;
use crate::layout::Size;
use crate::layout::area::Area;
use crate::layout::detail::Detail;
use crate::layout::nodes::Form;
use crate::layout::plan::Plan;
use crate::shape::{Item, Point};
use crate::text::{REGULAR, SMALLEST, centred, text_width};

/// The look of a label.
#[derive(Clone, Copy)]
enum Font {
    Plain,
    /// Bold, with these classes.
    Bold(&'static str),
}

impl Font {
    fn size(self, text: &str) -> (f64, f64) {
        let weight = if matches!(self, Font::Plain) { REGULAR } else { 1.0 };
        (text_width(text, SMALLEST * weight), 15.0)
    }

    fn item(self, id: String, text: String, area: Area) -> Item {
        let class = match self {
            Font::Plain => "note plain",
            Font::Bold(class) => class,
        };
        Item::new(id, class, centred(area.at, text, SMALLEST))
    }
}

const REGION: Font = Font::Bold("region-name");

/// Names a coordinator that is too small for the word, beside its tile.
pub(super) fn paint_coordinator(
    scene: &Scene<'_>,
    tile: &Tile,
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    let has_tag = tile.detail > scene.plan.detail;
    if tile.shows_role() || tile.content.is_client() || has_tag {
        return;
    }
    let text = "coordinator";
    let size = (text_width(text, SMALLEST * 0.95) + 8.0, 17.0);
    let (x, y) = (tile.area.at.x - scene.plan.centre.x, tile.area.at.y - scene.plan.centre.y);
    let [below, above, right, left] = beside(tile.area, size, 2.5);
    let [outer, inner] = if x > 0.0 { [right, left] } else { [left, right] };
    let [far, near] = if y > 0.0 { [below, above] } else { [above, below] };
    // Flush with one side of the tile, it may pass a neighbour.
    let flush = (far.width - tile.area.width).copysign(x) / 2.0;
    let low = (tile.area.height - outer.height) / 2.0;
    let shifts = [
        (outer, 0.0, 0.0),
        (far, 0.0, 0.0),
        (far, flush, 0.0),
        (near, flush, 0.0),
        (near, 0.0, 0.0),
        (far, -flush, 0.0),
        (near, -flush, 0.0),
        (inner, 0.0, 0.0),
        (outer, 0.0, low),
        (outer, 0.0, -low),
        (inner, 0.0, low),
        (inner, 0.0, -low),
    ];
    let mut places = shifts.iter().map(|(place, x, y)| Area::new(place.at.shifted(*x, *y), size));
    // Across a partition, the tag would seem to belong to a node on the other side.
    if let Some(area) = places.find(|place| room.is_open(place)) {
        room.reserve(area);
        items.push(Item::new("coordinator", "gather tag", area.shape(6.0)));
        items.push(Item::new("coordinator.word", "ack", centred(area.at, text.into(), SMALLEST)));
    }
}

/// Names it in the nearest free place, if it has no word yet. A line leads from there to its tile.
pub(super) fn paint_distant_coordinator(
    scene: &Scene<'_>,
    tile: &Tile,
    node: Endpoint,
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    if !lacks_name(tile, items) {
        return;
    }
    let text = format!("{} coordinator", tile.content.name);
    if let Some(area) = room.near(tile.area.at, tag_size(&text), [node; 2]) {
        room.reserve(area);
        return paint_tag(tile, area, ("coordinator", "gather tag", "ack"), &text, items);
    }
    // The edges of the picture may be inside another box.
    if scene.plan.boxes.is_some() {
        return;
    }
    // A tag at the edge would seem to belong to another node, so this is a sentence.
    let text = format!("{} coordinates", tile.content.name);
    let places = || edges(scene.plan, Font::Plain.size(&text));
    if let Some(area) = room.take_clear(places()).or_else(|| room.take(places())) {
        items.push(Font::Plain.item("coordinator".into(), text, area));
    }
}

/// Names it in the line of the key, if boxes have left no other room.
pub(super) fn paint_coordinator_in_line(tile: &Tile, line: &mut Area, items: &mut Vec<Item>) {
    if lacks_name(tile, items) {
        let text = format!("{} coordinates", tile.content.name);
        let area = take_end(line, Font::Plain.size(&text).0);
        items.push(Font::Plain.item("coordinator".into(), text, area));
    }
}

/// Whether a coordinating node is not yet called that.
fn lacks_name(tile: &Tile, items: &[Item]) -> bool {
    !tile.content.is_client() && !tile.shows_role() && items.iter().all(|it| it.id != "coordinator")
}

/// Writes "down" or "hint" beside each tile that is too small for the word.
pub(super) fn paint_states(tiles: &[Tile], room: &mut Room<'_>, items: &mut Vec<Item>) {
    // Smaller tiles are too close together for a word to belong to one of them.
    for tile in tiles.iter().filter(|tile| tile.detail <= Detail::Mini) {
        let is_down = tile.content.state == State::Down;
        let (class, word) = if is_down && !tile.shows_role() {
            ("note outlined down-word", "down")
        } else if tile.has_unnamed_hint() {
            ("note outlined", "hint")
        } else {
            continue;
        };
        let places = beside(tile.area, Font::Bold(class).size(word), 2.5);
        if let Some(area) = room.take_clear(places).or_else(|| room.take(places)) {
            let id = format!("state.{}", tile.content.id);
            items.push(Item::new(id, class, centred(area.at, word.into(), SMALLEST)));
        }
    }
}

/// Says who stores which versions, if the nodes are too small to show more than a colour.
pub(super) fn paint_holders(
    tiles: &[Tile],
    room: &mut Room<'_>,
    plan: &Plan,
    items: &mut Vec<Item>,
) {
    let mut lines: Vec<(String, String)> = Vec::new();
    for tile in tiles.iter().filter(|it| !plan.detail.has_body() && !it.content.is_client()) {
        for group in &tile.content.groups {
            let letters: Vec<&str> = group.chips.iter().map(|it| it.name.as_str()).collect();
            let kind = if group.holder.is_some() { "hint " } else { "" };
            let versions = format!("{kind}{}:", letters.join(" "));
            match lines.iter_mut().find(|it| it.0 == versions) {
                Some((_, nodes)) => *nodes += &format!(" {}", tile.content.name),
                None => lines.push((versions, tile.content.name.clone())),
            }
        }
    }
    let texts: Vec<String> = lines.iter().map(|it| format!("{} {}", it.0, it.1)).collect();
    // A part of the list would say that the other nodes store nothing.
    let mut trial = room.clone();
    let place = |text: &String| {
        let (size, Size { width, height, .. }) = (Font::Plain.size(text), plan.size);
        let point = |it: u16| Point::new(f64::from(it % 24) * width, f64::from(it / 24) * height);
        let anywhere = (0..24 * 24).rev().map(point).map(|it| Point::new(it.x / 24.0, it.y / 24.0));
        trial.take_clear(edges(plan, size).chain(anywhere.map(|it| Area::new(it, size))))
    };
    let Some(areas) = texts.iter().map(place).collect::<Option<Vec<Area>>>() else { return };
    *room = trial;
    for (index, (text, area)) in texts.into_iter().zip(areas).enumerate() {
        items.push(Font::Plain.item(format!("holders.{index}"), text, area));
    }
}

pub(super) fn paint(scene: &Scene<'_>, tiles: &[Tile], room: &mut Room<'_>, items: &mut Vec<Item>) {
    let plan = scene.plan;
    let mut put = |id: String, font: Font, text: String, area: Option<Area>| {
        items.extend(area.map(|it| font.item(id, text, it)));
    };
    for (index, region) in plan.regions.iter().enumerate() {
        let text = side_label(region.side + 1);
        let next = &plan.regions[(index + 1) % plan.regions.len()];
        let middle = region.angle + crate::layout::clockwise(region.angle, next.angle) / 2.0;
        let size = REGION.size(&text);
        let places = edges(plan, size).chain(inward(plan, plan.polar(middle, plan.band), size));
        let area = room.take_clear(places.filter(|it| region.contains(it.at)));
        put(format!("region.{index}.name"), REGION, text, area);
    }
    for (id, font, text) in notes(scene) {
        let size = font.size(&text);
        let centre = [0.0, 18.0, -18.0, 36.0].map(|y| Area::new(plan.centre.shifted(0.0, y), size));
        let outside = edges(plan, size).filter(|area| !may_meet_spokes(scene, area));
        put(id.into(), font, text, room.take_clear(outside).or_else(|| room.take(centre)));
    }
    let has_stripes = plan.form == Form::Virtual && plan.detail.has_values();
    // On a ring with a scale, a node with one token has its position as its subtitle.
    let has_shares = plan.form == Form::Virtual || scene.view.ring.scale().is_none();
    if has_stripes || has_shares && tiles.iter().any(Tile::shows_subtitle) {
        let text = "% = share of the ring";
        let area = room.take_clear(edges(plan, Font::Plain.size(text)));
        put("shares.note".into(), Font::Plain, text.into(), area);
    }
    if !has_stripes && plan.detail == Detail::Large && plan.boxes.is_none() {
        for (id, text, from, to) in walk::parts(scene) {
            let [from, to] = [from, to].map(|angle| plan.emphasis.drawn(angle));
            let angles = [0.5, 0.42, 0.58, 0.3, 0.7].map(|it| from + (to - from) * it);
            let places =
                angles.map(|it| touching(plan, it, plan.band + 12.0, 1.0, Font::Plain.size(text)));
            put(id.into(), Font::Plain, text.into(), room.take_clear(places));
        }
    }
}

/// Many spokes reserve no room, so a note keeps out of the whole rim in which they are drawn.
fn may_meet_spokes(scene: &Scene<'_>, area: &Area) -> bool {
    let Some(Overview::Keys(placement)) = scene.overview else { return false };
    let plan = scene.plan;
    let is_in_rim = area.distance(plan.centre) < plan.band + plan.rim;
    is_in_rim && placement.inventory.spokes.len() > MOST_NAMED
}

/// Whether nodes have different weights, and so few tokens that chance decides their shares.
fn has_too_few_tokens(ring: &Ring) -> bool {
    let has_weights = ring.members().iter().any(|it| it.weight != ring.members()[0].weight);
    has_weights && matches!(ring.strategy(), Strategy::RandomRanges { tokens: ..8 })
}

/// The notes by importance, each with its ID and its font.
fn notes(scene: &Scene<'_>) -> Vec<(&'static str, Font, String)> {
    let mut notes = Vec::new();
    if let Some(viewed_node) = scene.viewed_node {
        notes.push((
            "eyes.note",
            Font::Bold("eyes-note"),
            format!("{}'s local view", scene.view.name(viewed_node)),
        ));
        notes.push(match scene.differences.len() {
            0 => ("eyes.count", Font::Bold("eyes-note"), "up to date".into()),
            count => (
                "eyes.count",
                Font::Bold("differs-word"),
                english::counted_as(count, "discrepancy", "discrepancies"),
            ),
        });
    }
    for difference in &scene.differences {
        if let Difference::Lacks(puts) = difference {
            let letters = scene.spelled(&scene.letters.numbers(puts.iter().copied()));
            notes.push(("eyes.missing", Font::Bold("differs-word"), format!("missing {letters}")));
        }
    }
    if !scene.view.links.clogs.is_empty() {
        notes.push(("held.links", Font::Bold("note held"), "× messages held back".into()));
    }
    if scene.overview.is_some() {
        return notes;
    }
    if has_too_few_tokens(&scene.view.ring) && scene.plan.boxes.is_none() {
        notes.push(("weights.note", Font::Plain, "Weights need more tokens per node".into()));
    }
    if let Some(spread) = &scene.spread {
        let (known, all) = (spread.informed.len(), spread.informed.len() + spread.uninformed.len());
        notes.push(("gossip.note", Font::Plain, format!("✓ known to {known} of {all}")));
    }
    let hidden = scene.plan.clients.values().filter(|it| it.is_hidden).count();
    if hidden > 0 {
        notes.push((
            "clients.note",
            Font::Plain,
            format!("+{}", english::counted(hidden, "client")),
        ));
    }
    notes
}
