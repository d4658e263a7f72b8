//! The picture of the cluster at one simulation time, as a list of shapes from back to front.
//!
//! ```text
//! view -> what to show (scene.rs) -> where (crate::layout) -> shapes (the painters)
//! ```
//!
//! | What | Files |
//! |---|---|
//! | what to show | `scene.rs`, `preference.rs`, `quorum.rs`, `belief.rs` |
//! | ranges, keys, the walk from the focused key | `ring.rs`, `keys.rs`, `walk.rs` |
//! | nodes, and the quorums around them | `nodes.rs`, `requests.rs` |
//! | the cards of nodes and clients | `node_cards.rs`, `clients.rs`, `card.rs`, `chip.rs`, `text.rs` |
//! | what they say under traffic | `traffic.rs` |
//! | messages and losses; hundreds of them | `messages.rs`, `crowd.rs`, `flight.rs` |
//! | sides, zones and blocked links; a partition being drawn | `partition.rs`, `knife.rs`, `lasso.rs` |
//! | membership changes and their transfers | `changes.rs`, `transfers.rs` |
//! | the notes below the cluster | `footer.rs` |
//! | the numbers of an explanation | `causes.rs` |
//! | the symbols of the legend | `symbols.rs` |

pub mod belief;
mod card;
mod causes;
mod changes;
mod chip;
mod clients;
mod crowd;
mod flight;
mod footer;
mod keys;
mod knife;
mod lasso;
mod messages;
mod node_cards;
mod nodes;
mod partition;
mod preference;
mod quorum;
mod requests;
mod ring;
mod scene;
mod symbols;
mod text;
mod traffic;
mod transfers;
mod walk;

use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{Key, NodeId, RequestId};
use dynamo_sim::View;

use crate::layout::plan::Plan;
use crate::pick::Pick;
use crate::shape::Item;
use changes::Moves;
use scene::Scene;

pub use causes::on_the_ring;
pub use crowd::{in_crowd, is_crowd};
pub use knife::{Knife, knife};
pub use lasso::{Lasso, NoCut, Stops, cut_off, lasso, marks};
#[doc(hidden)]
pub use symbols::{SYMBOL, symbol};
#[doc(hidden)]
pub use text::{fitted, text_width};
#[doc(hidden)]
pub use traffic::{Summary, Traffic};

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
    /// The regions, ranges and keys, and the line of the walk. It seldom changes: see [`is_same_ring`].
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
        && one.links == other.links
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
    flagged_layers(wanted, view, eyes, focus, pick, &[], &Traffic::default())
}

/// The same as [`layers`], with a short label on each client whose last request had a wrong result,
/// and with what is known of a workload.
#[doc(hidden)]
pub fn flagged_layers<const N: usize>(
    wanted: [Layer; N],
    view: &View,
    eyes: Option<NodeId>,
    focus: Option<&Key>,
    pick: Option<&Pick>,
    flags: &[(RequestId, String)],
    traffic: &Traffic,
) -> [Vec<Item>; N] {
    let eyes = eyes.filter(|eyes| view.nodes.contains_key(eyes));
    let differences = eyes.map(|it| belief::differences(view, it, focus)).unwrap_or_default();
    let believed = eyes.map(|it| belief::believed(view, it));
    let view = believed.as_ref().unwrap_or(view);
    let plan = Plan::of(view);
    // One node cannot see which of its replicas are stale.
    let (summary, is_fast) = (traffic.summary.as_ref().filter(|_| eyes.is_none()), traffic.is_fast);
    let plain = Scene::of(view, &plan, eyes, focus, pick);
    let scene = Scene { differences, flags, summary, is_fast, ..plain };
    wanted.map(|which| paint(which, &scene))
}

fn paint(which: Layer, scene: &Scene<'_>) -> Vec<Item> {
    let mut items = Vec::new();
    match which {
        Layer::Ring => {
            let moves = Moves::of(scene.view);
            partition::paint_regions(scene, &mut items);
            ring::paint(scene, &mut items);
            if let Some(moves) = &moves {
                moves.paint(scene, &mut items);
            }
            walk::paint_line(scene, &mut items);
            keys::paint_dots(scene, moves.as_ref(), &mut items);
        }
        Layer::Nodes => {
            partition::paint_links(scene, &mut items);
            transfers::paint(scene, &mut items);
            if !scene.is_fast {
                messages::paint_ways(scene, &mut items);
            }
            walk::paint_steps(scene, &mut items);
            nodes::paint(scene, &mut items);
        }
        Layer::Waits if scene.is_fast => {}
        Layer::Waits => {
            nodes::paint_ticks(scene, &mut items);
            requests::paint(scene, &mut items);
        }
        Layer::Holds => {
            keys::paint(scene, &mut items);
            changes::paint_marks(scene, &mut items);
            node_cards::paint(scene, &mut items);
            clients::paint(scene, &mut items);
            footer::paint(scene, &mut items);
        }
        Layer::Stops => {
            keys::paint_stops(scene, &mut items);
            nodes::paint_stops(scene, &mut items);
            clients::paint_stops(scene, &mut items);
            footer::paint_stops(scene, &mut items);
        }
        Layer::Messages => {
            messages::paint(scene, &mut items);
            nodes::paint_local_view(scene, &mut items);
        }
    }
    items
}
