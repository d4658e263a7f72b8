//! Ranges that move to new owners: who gives how many to whom, and who has (4.9).

use alloc::format;
use alloc::vec::Vec;
use dynamo_words as say;

use super::scene::Scene;
use crate::shape::{Anchor, Item, Shape};

/// The most moves that are drawn with their number of ranges.
const WORDED: usize = 12;

/// Draws the moves of the change under way.
pub(super) fn paint(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let Some(pending) = scene.view.newest().agreed() else { return };
    for ((from, to), ranges) in &pending.moves {
        let Some(way) = scene.layout.way((*from).into(), (*to).into()) else { continue };
        let is_done = pending.given.contains(from);
        let moved = say::number::ranges(*ranges);
        let (source, target) = (scene.view.name(*from), scene.view.name(*to));
        let title = match is_done {
            true => say::ring::transfer_done(source, moved, target),
            false => say::ring::transfer(source, moved, target),
        };
        let state = if is_done { " given" } else { "" };
        let id = format!("transfer.{from}.{to}");
        let d = format!("{}{}", way.path(), way.arrow(0.93, 14.0));
        let item = Item::new(id.clone(), format!("transfer{state}"), Shape::Path { d });
        items.push(item.titled(title));
        if pending.moves.len() <= WORDED && !scene.layout.is_crowded() {
            let text = format!("{}{}", ranges, if is_done { " ✓" } else { "" });
            let (at, anchor) = (way.at(0.4), Anchor::Middle);
            let shape = Shape::Text { at, text, size: 17.0, anchor };
            items.push(Item::new(format!("{id}.word"), "transfer-word", shape));
        }
    }
}
