//! The transfer of the focused key to a new owner (4.9). All keys shows what else moves.

use dynamo_explain::phrases::members::transfer_caption;
use dynamo_explain::phrases::shortened;

use crate::shape::{Item, Shape};
use crate::stage::parts::scene::Scene;

/// Draws an arrow from each old owner of the key to a new one that still lacks it.
pub(in crate::stage) fn paint(scene: &Scene<'_>, items: &mut Vec<Item>) {
    let (view, known) = (scene.view, scene.view.newest());
    let Some(key) = scene.focus.filter(|_| known.agreed().is_some()) else { return };
    for (from, _) in view.nodes.iter().filter(|(_, it)| it.replica(key).is_some()) {
        let lacks = |to: &_| view.nodes.get(to).is_some_and(|it| it.replica(key).is_none());
        for to in known.new_owners(*from, key).into_iter().filter(lacks) {
            let Some(way) = scene.plan.way((*from).into(), to.into()) else { continue };
            let title =
                transfer_caption(view.name(*from), shortened(key.as_str(), 40), view.name(to));
            let shape = Shape::Path { d: way.line(1.0) + &way.arrow(1.0, 11.0) };
            items.push(Item::new(format!("transfer.{from}.{to}"), "transfer", shape).titled(title));
        }
    }
}
