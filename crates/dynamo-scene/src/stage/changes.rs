//! Marks the nodes that know a membership change which is spreading (4.8.1).

use dynamo_analysis::pick::Pick;

use super::parts::scene::Scene;
use super::tiles::tile::Tile;
use crate::mark::{question, tick};
use crate::shape::{Item, Point, Shape};

/// Marks the nodes that know the change and those that do not, at a corner of their tiles.
pub(super) fn paint_marks(scene: &Scene<'_>, tiles: &[Tile], items: &mut Vec<Item>) {
    let Some(spread) = &scene.spread else { return };
    for tile in tiles {
        let Pick::Node(node) = tile.content.pick else { continue };
        // On a row of dots, the marks would cover each other.
        let Some(knows) = spread.is_known_to(node).filter(|_| !scene.plan.emphasis.is_dot(node))
        else {
            continue;
        };
        let radius = if tile.detail.has_body() { 7.5 } else { 4.5 };
        let at = Point::new(tile.area.left() + 1.0, tile.area.top() + 1.0);
        paint_mark(&format!("gossip.{node}"), knows, at, radius, items);
    }
}

fn paint_mark(id: &str, knows: bool, at: Point, radius: f64, items: &mut Vec<Item>) {
    let (class, d) = match knows {
        true => ("sign informed", tick(at, radius)),
        false => ("sign uninformed", question(at, radius)),
    };
    items.push(Item::new(id, class, Shape::Circle { at, radius }));
    items.push(Item::new(format!("{id}.sign"), class, Shape::Path { d }));
}
