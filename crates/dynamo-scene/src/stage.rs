//! The stage: a moment as a picture of the ring. A view becomes a list of shapes, from the back to the
//! front.
//!
//! | what | file |
//! |---|---|
//! | ranges, keys, the walk from the focused key | `ring.rs`, `keys.rs`, `walk.rs` |
//! | machines | `nodes.rs` |
//! | their labels: replicas, hints, conditions | `labels.rs`, `card.rs`, `chip.rs` |
//! | label placement and text widths | `space.rs`, `text.rs` |
//! | messages on their way, losses; hundreds of them | `messages.rs`, `crowd.rs` |
//! | quorums | `requests.rs`, `quorum.rs` |
//! | clients | `clients.rs` |
//! | cuts, and cuts being drawn by hand | `cuts.rs`, `borders.rs`, `knife.rs`, `lasso.rs` |
//! | membership changes and their transfers | `changes.rs`, `transfers.rs` |
//! | the world as one node believes it to be | `belief.rs`, `eyes.rs` |
//! | the numbers of an explanation | `causes.rs` |

pub mod belief;
mod borders;
mod card;
mod causes;
mod changes;
mod chip;
mod clients;
mod crowd;
mod cuts;
mod eyes;
mod keys;
mod knife;
mod labels;
mod lasso;
mod messages;
mod nodes;
mod quorum;
mod requests;
mod ring;
mod scene;
mod space;
mod text;
mod transfers;
mod walk;

use alloc::vec::Vec;

use dynamo_core::{Key, NodeId};
use dynamo_sim::View;

use crate::pick::Pick;
use crate::shape::Item;
use changes::Moves;
use scene::Scene;

pub use causes::on_the_ring;
pub use crowd::{in_crowd, is_crowd};
pub use knife::{Knife, knife};
pub use lasso::{Lasso, NoCut, Stops, cut_off, lasso, marks};

/// A view as shapes, from the back to the front. The versions of the key in focus give the hues;
/// what is picked is marked.
pub fn stage(view: &View, focus: Option<&Key>, pick: Option<&Pick>) -> Vec<Item> {
    seen(view, None, focus, pick)
}

/// A view as one node sees it, with what differs from how things stand; as it is without a node.
pub fn seen(
    view: &View,
    eyes: Option<NodeId>,
    focus: Option<&Key>,
    pick: Option<&Pick>,
) -> Vec<Item> {
    layers(LAYERS, view, eyes, focus, pick).into_iter().flatten().collect()
}

/// The layers, from the back to the front.
pub const LAYERS: [Layer; 6] =
    [Layer::Ring, Layer::Nodes, Layer::Waits, Layer::Holds, Layer::Stops, Layer::Messages];

/// A part of the stage; its parts change together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layer {
    /// The ranges, shares and keys, and the line of the walk. It seldom changes: see [`is_same_ring`].
    Ring,
    /// The nodes, and the cuts and ways between them.
    Nodes,
    /// What nodes wait for and gather.
    Waits,
    /// What they hold and how they are; and the clients.
    Holds,
    /// The areas where the keyboard stops: key, nodes, clients, cuts.
    Stops,
    /// Messages, and in what somebody's eyes see it otherwise than it is.
    Messages,
}

/// Whether two views have the same [`Layer::Ring`] in their actual state, given one key in focus and
/// one selection.
pub fn is_same_ring(one: &View, other: &View) -> bool {
    one.ring == other.ring
        && one.founding == other.founding
        && one.nodes.keys().eq(other.nodes.keys())
        && keys::drawn(one).eq(keys::drawn(other))
        && Moves::of(one) == Moves::of(other)
}

/// Some layers of what is [`seen`].
pub fn layers<const N: usize>(
    wanted: [Layer; N],
    view: &View,
    eyes: Option<NodeId>,
    focus: Option<&Key>,
    pick: Option<&Pick>,
) -> [Vec<Item>; N] {
    let Some(eyes) = eyes.filter(|eyes| view.nodes.contains_key(eyes)) else {
        let scene = Scene::of(view, None, focus, pick);
        return wanted.map(|which| paint(which, &scene));
    };
    let believed = belief::believed(view, eyes);
    let differences = belief::differences(view, eyes, focus);
    let scene = Scene { differences, ..Scene::of(&believed, Some(eyes), focus, pick) };
    wanted.map(|which| {
        let mut items = paint(which, &scene);
        if which == Layer::Messages {
            eyes::paint(&scene, eyes, &mut items);
        }
        items
    })
}

fn paint(which: Layer, scene: &Scene<'_>) -> Vec<Item> {
    let mut items = Vec::new();
    match which {
        Layer::Ring => {
            let moves = Moves::of(scene.view);
            ring::paint(scene, &mut items);
            if let Some(moves) = &moves {
                moves.paint(scene, &mut items);
            }
            walk::paint_line(scene, &mut items);
            keys::paint_dots(scene, moves.as_ref(), &mut items);
        }
        Layer::Nodes => {
            cuts::paint(scene, &mut items);
            transfers::paint(scene, &mut items);
            messages::paint_ways(scene, &mut items);
            walk::paint_ranks(scene, &mut items);
            nodes::paint(scene, &mut items);
            keys::paint(scene, &mut items);
        }
        Layer::Waits => {
            nodes::paint_ticks(scene, &mut items);
            requests::paint(scene, &mut items);
        }
        Layer::Holds => {
            labels::paint(scene, &mut items);
            clients::paint(scene, &mut items);
        }
        Layer::Stops => {
            keys::paint_stops(scene, &mut items);
            nodes::paint_stops(scene, &mut items);
            clients::paint_stops(scene, &mut items);
            cuts::paint_stops(scene, &mut items);
        }
        Layer::Messages => messages::paint(scene, &mut items),
    }
    items
}
