//! The button that crashes or restarts a node, and the larger target that a finger gets for it.

use dynamo_analysis::pick::Pick;
use dynamo_core::NodeId;

use super::parts::room::FINGER;
use super::parts::scene::Scene;
use super::tiles::tile::Tile;
use crate::layout::area::Area;
use crate::shape::{Item, Shape, place};

/// The beginning of the IDs of a node's power button and of its targets.
pub const POWER: &str = "power.";
/// The end of the ID of the part of a finger's target that is outside the tile.
pub const REACH_SUFFIX: &str = ".reach";

const RADIUS: f64 = 12.0;
/// How far a finger's target reaches to the left of the button's centre: only as far as its sign,
/// because the middle of a small tile is right beside that.
const LEFTWARD: f64 = 6.0;
const DOWNWARD: f64 = 12.0;

/// A finger's target. It grows up and to the right, away from the name and the middle of the tile.
fn reach(tile: &Tile) -> Area {
    let (at, _) = tile.power();
    // At the top of the picture it has to grow downward, where it is still beside the middle.
    let (_, height) = FINGER;
    let top = (at.y + DOWNWARD - height).max(0.0);
    Area::from_corner(at.x - LEFTWARD, top, FINGER)
}

/// A shape that crashes or restarts a node.
fn target(node: NodeId, id_suffix: &str, class: String, shape: Shape) -> Item {
    Item::new(format!("{POWER}{node}{id_suffix}"), class, shape).picking(Pick::Node(node))
}

/// Draws a finger's targets. They go below all other targets, so they take nothing from a neighbour.
pub(super) fn paint_reaches(scene: &Scene<'_>, tiles: &[Tile], items: &mut Vec<Item>) {
    for tile in tiles {
        let Pick::Node(node) = tile.content.pick else { continue };
        let (_, is_inside) = tile.power();
        // The class `corner` hides the target together with its button.
        let is_shown = is_inside || scene.pick == Some(&Pick::Node(node));
        let class = if is_shown { "reach" } else { "reach corner" };
        items.push(target(node, REACH_SUFFIX, class.into(), reach(tile).shape(0.0)));
    }
}

/// Draws the button above the target of its tile. It is a tab stop only where the keyboard has no
/// other way to act. On a small tile, the style sheet hides it until its node is pointed at or selected.
pub(super) fn paint(
    scene: &Scene<'_>,
    tile: &Tile,
    node: NodeId,
    tile_target: Area,
    items: &mut Vec<Item>,
) {
    let (at, is_inside) = tile.power();
    if is_inside {
        // The tile's target covers this part of the finger's, so it is drawn again on top.
        let reach = reach(tile);
        let width = tile_target.right() - reach.left();
        let height = reach.bottom().min(tile_target.bottom()) - tile_target.top();
        let covered = Area::from_corner(reach.left(), tile_target.top(), (width, height));
        items.push(target(node, ".inner", "reach".into(), covered.shape(0.0)));
    }
    let is_up = scene.view.nodes[&node].is_up();
    let (verb, state) = if is_up { ("Crash", "") } else { ("Restart", " down") };
    let class = format!("{state}{}", if is_inside { "" } else { " corner" });
    let circle = Shape::Circle { at, radius: RADIUS };
    let button = target(node, "", format!("power{class}"), circle)
        .titled(format!("{verb} {}", tile.content.name));
    items.push(Item { is_stop: scene.has_only_power, ..button });
    let d = format!("M{0}m-3.4 -3.6a5.3 5.3 0 1 0 6.8 0M{0}m0 -6.2v5.6", place(at));
    items.push(Item::new(
        format!("node.{node}.power"),
        format!("power-sign{class}"),
        Shape::Path { d },
    ));
}
