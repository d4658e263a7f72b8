//! What is wrong with a node that is up, in words that are seen at any size.

use dynamo_analysis::condition::Copies;
use dynamo_analysis::condition::copies::stores_superseded;
use dynamo_core::NodeId;
use dynamo_explain::phrases::machines::worst_fault;
use dynamo_sim::reach;
use dynamo_sim::view::NodeView;

use super::content::{Note, Style};
use super::tile::Tile;
use crate::layout::detail::Detail;
use crate::shape::Item;
use crate::stage::parts::room::{Room, beside};
use crate::stage::parts::scene::Scene;
use crate::text::{SMALLEST, centred, text_width};

/// Marks a primary that lacks a sibling which nothing is about to bring. Its own versions are
/// current, so none of its chips says "old". A partition or a hint already shows why it lacks one.
pub(super) fn missing_sibling(scene: &Scene<'_>, node: NodeId, state: &NodeView) -> Option<Note> {
    let (view, key) = (scene.view, scene.focus?);
    let own = state.replica(key).filter(|own| !own.includes(&scene.latest))?;
    let is_current = !stores_superseded(own, &scene.latest);
    let copies = Copies::of(view, key);
    let lack = copies.lack(node).filter(|lack| !lack.is_on_its_way)?;
    // The mark would otherwise flicker while a request plays.
    let is_settled = reach::are_all_open(&view.links)
        && view.under_way.is_empty()
        && view.flights.values().all(|flight| flight.message.key() != Some(key))
        && copies.hint_for(node).is_none();
    let missing = scene.letters.numbers(lack.puts.into_iter());
    (state.is_up() && is_current && is_settled && !scene.is_fast && !missing.is_empty()).then(
        || {
            Note::new("lacks", Style::Warning, format!("lacks {}", scene.spelled(&missing)))
                .or("stale")
        },
    )
}

/// Writes the worst fault beside each node whose tile has no line for it. The tiles begin with the nodes.
pub(in crate::stage) fn paint(
    scene: &Scene<'_>,
    tiles: &[Tile],
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    for (state, tile) in scene.view.nodes.values().zip(tiles) {
        let is_needed = state.is_up() && tile.detail < Detail::Dot && !tile.shows_notes();
        let Some(word) = worst_fault(state).filter(|_| is_needed) else { continue };
        let places = beside(tile.area, (text_width(word, SMALLEST), 13.0), 2.5);
        if let Some(area) = room.take_clear(places).or_else(|| room.take(places)) {
            let id = format!("condition.{}", tile.content.id);
            items.push(Item::new(
                id,
                "note outlined condition",
                centred(area.at, word.into(), SMALLEST),
            ));
        }
    }
}
