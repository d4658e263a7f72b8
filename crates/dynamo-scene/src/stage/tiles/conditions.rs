//! What is wrong with a node that is up, in words that are seen at any size.

use alloc::format;
use alloc::vec::Vec;

use dynamo_core::NodeId;
use dynamo_sim::reach;
use dynamo_sim::view::NodeView;

use super::content::{Note, Style};
use super::tile::Tile;
use crate::layout::detail::Detail;
use crate::replicas;
use crate::shape::Item;
use crate::stage::parts::room::{Room, beside};
use crate::stage::parts::scene::Scene;
use crate::stage::parts::text::{SMALLEST, centred, text_width};

/// Marks a primary that lacks a sibling which nothing is about to bring. Its own versions are
/// current, so none of its chips says "old".
pub(super) fn missing_sibling(scene: &Scene<'_>, node: NodeId, state: &NodeView) -> Option<Note> {
    let (view, key) = (scene.view, scene.focus?);
    let own = state.replica(key).filter(|own| !own.includes(&scene.latest))?;
    let is_current = own.siblings().all(|(_, it)| scene.latest.dot_of(it.request).is_some());
    let is_hinted =
        |other: &NodeView| replicas::stored(other, key).any(|(owner, _)| owner == Some(node));
    let is_settled = reach::are_all_open(&view.links)
        && view.under_way.is_empty()
        && view.flights.values().all(|flight| flight.message.key() != Some(key))
        && state.disk_queue.is_empty()
        && !view.nodes.values().any(|other| is_hinted(other));
    let puts = scene.latest.siblings().map(|(_, sibling)| sibling.request);
    let missing = scene.letters.numbers(puts.filter(|put| own.dot_of(*put).is_none()));
    (state.is_up() && is_current && is_settled && !scene.is_fast && !missing.is_empty()).then(
        || {
            Note::new("lacks", Style::Warning, format!("lacks {}", scene.spelled(&missing)))
                .or("stale")
        },
    )
}

/// The one word for the worst fault of a machine.
pub(super) fn word(state: &NodeView) -> Option<&'static str> {
    let machine = &state.machine;
    let all = [
        (machine.paused, "paused"),
        (machine.slow > 1, "slow"),
        (machine.full, "full"),
        (!machine.clock.is_right(), "skew"),
    ];
    all.into_iter().find_map(|(applies, word)| applies.then_some(word))
}

/// Writes that word beside each node whose tile has no line for it. The tiles begin with the nodes.
pub(in crate::stage) fn paint(
    scene: &Scene<'_>,
    tiles: &[Tile],
    room: &mut Room<'_>,
    items: &mut Vec<Item>,
) {
    for (state, tile) in scene.view.nodes.values().zip(tiles) {
        let is_needed = state.is_up() && tile.detail < Detail::Dot && !tile.shows_notes();
        let Some(word) = word(state).filter(|_| is_needed) else { continue };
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
