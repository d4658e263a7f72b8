//! The picture of the cluster at one simulation time, as a list of shapes from back to front.
//!
//! ```text
//! view -> fixed places (crate::layout) -> what to show (scene.rs) -> tiles, arrows, labels (board.rs)
//! ```
//!
//! | What | Where |
//! |---|---|
//! | what to show; chips and free room | `parts` |
//! | ranges, keys, the walk from the focused key, and sides | `ring` |
//! | data centres, which take the place of the ring | `boxes.rs` |
//! | messages, the lines that they leave, and transfers | `messages` |
//! | what nodes and clients say, and how that fits on a tile | `tiles` |
//! | All keys and Gossip | `overview` |
//! | a partition being drawn | `gestures` |
//! | what is placed around the tiles | `board.rs`, `headline.rs`, `labels.rs`, `changes.rs` |
//! | the notes of a magnified or striped ring | `scale.rs` |
//! | the timer on which the next event depends | `waiting.rs` |
//! | what can be selected, and what a selection shows | `stops.rs`, `power.rs`, `selection.rs`, `overlap.rs` |

mod board;
mod boxes;
mod changes;
mod gestures;
mod headline;
mod labels;
mod messages;
mod overlap;
mod overview;
mod parts;
mod power;
mod ring;
mod scale;
mod selection;
mod stops;
mod tiles;
mod waiting;

use std::cell::OnceCell;

use dynamo_analysis::belief;
use dynamo_analysis::overview::Overview;
use dynamo_analysis::pick::Pick;
use dynamo_analysis::preference::Walk;
use dynamo_analysis::quorums::Quorums;
use dynamo_analysis::requests::trail::Trail;
use dynamo_analysis::wait::TimerWait;
use dynamo_core::{Key, NodeId, RequestId};
use dynamo_explain::phrases::flags::ClientFlag;
use dynamo_sim::View;

use crate::layout::Size;
use crate::layout::plan::Plan;
use crate::shape::Item;
use board::Board;
use overview::spokes::Spokes;
use parts::chip::Texts;
use parts::room::{Room, Taken};
use parts::scene::Scene;

pub use crate::text::{fitted, text_width, wrapped_lines};
pub use gestures::knife::{Knife, knife};
pub use gestures::lasso::{Lasso, NoCut, Stops, cut_off, lasso, marks};
pub use messages::crowd::{in_crowd, is_crowd};
pub use messages::held::{GET_THROUGH, RELEASE};
pub use parts::symbols::{SYMBOL, symbol};
pub use power::{POWER, REACH_SUFFIX};
pub use scale::{MORE_NODES, ONE_TOKEN, SCALE};
pub use stops::CONFLICT;

/// A view as shapes, from the back to the front. The versions of the key in focus give the hues;
/// what is picked is marked.
pub fn stage(view: &View, focus: Option<&Key>, pick: Option<&Pick>) -> Vec<Item> {
    Drawing { focus, pick, ..Drawing::of(view) }.items()
}

/// The layers, from the back to the front.
pub const LAYERS: [Layer; 6] =
    [Layer::Ring, Layer::Waits, Layer::Nodes, Layer::Holds, Layer::Stops, Layer::Messages];

/// A part of the stage; its parts change together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layer {
    /// The regions, ranges and keys, and the line of the walk; or else the boxes of the data centres.
    /// It seldom changes: see [`is_same_ring`].
    Ring,
    /// The nodes, and the cuts and ways between them.
    Nodes,
    /// The ways of the messages that nodes wait for.
    Waits,
    /// What they hold and how they are; and the clients.
    Holds,
    /// The areas where the keyboard stops: key, nodes, clients, cuts.
    Stops,
    /// Messages, and timers.
    Messages,
}

/// Whether two views have the same [`Layer::Ring`] in their actual state, given one key in focus and
/// one selection.
pub fn is_same_ring(one: &View, other: &View) -> bool {
    one.ring == other.ring
        && one.links == other.links
        && one.founding == other.founding
        && one.settings.zone_latency == other.settings.zone_latency
        && one.newest().history.len() == other.newest().history.len()
        && one.newest().pending.is_some() == other.newest().pending.is_some()
        && one.nodes.keys().eq(other.nodes.keys())
        && one.clients.keys().eq(other.clients.keys())
        && ring::keys::drawn(one).eq(ring::keys::drawn(other))
}

/// A view, how it is drawn, and what only its run can tell about it.
#[derive(Clone, Copy)]
pub struct Drawing<'a> {
    /// The view.
    pub view: &'a View,
    /// The size of the picture.
    pub size: Size,
    /// The node whose local view is drawn.
    pub viewed_node: Option<NodeId>,
    /// The key whose versions are shown.
    pub focus: Option<&'a Key>,
    /// The selection.
    pub pick: Option<&'a Pick>,
    /// The path of the latest request. Without it, only what the view tells is drawn.
    pub trail: Option<&'a Trail>,
    /// The puts of the focused key in the order in which the run stores them, later ones included.
    pub puts: &'a [RequestId],
    /// A short label for each client whose last request had a wrong result.
    pub flags: &'a [ClientFlag],
    /// The writes that last write wins has discarded.
    pub discards: &'a [dynamo_check::audit::Discard],
    /// What All keys or Gossip is drawn from, if the size is for that mode.
    pub overview: Option<Overview<'a>>,
    /// The quorums that an explanation outlines.
    pub quorums: Option<&'a Quorums>,
    /// The timer on which the next event depends.
    pub wait: Option<&'a TimerWait>,
    /// Whether messages pass too quickly to be followed.
    pub is_fast: bool,
    /// Whether it is a frame of an animation. In a still picture, a message moves along its way
    /// until it covers nothing.
    pub is_animated: bool,
    /// Whether the focused key has been typed since the last command.
    pub is_typed: bool,
    /// Whether nodes have a button that crashes or restarts them.
    pub has_power: bool,
    /// Whether those buttons are the only way to act, as in a figure.
    pub has_only_power: bool,
    /// Whether a held message has a button that releases it.
    pub can_release: bool,
    /// Whether a held write also offers a get through its receiver.
    pub has_shortcuts: bool,
    /// Whether clients and puts show their contexts.
    pub has_contexts: bool,
    /// Whether its words can be pressed, as on the page.
    pub has_links: bool,
    /// Whether it offers one token for each node, if it has no room for values.
    pub offers_one_token: bool,
    /// Whether an outage has only its headline, because a chart and a view say the rest.
    pub is_brief: bool,
    /// Whether every request of the running traffic fails.
    pub are_requests_failing: bool,
    /// Whether students have yet to predict what happens, which a label such as "Conflict" could tell.
    pub is_asking: bool,
}

/// Where the tiles, ways and labels of One key were last drawn.
#[derive(Default)]
pub struct Geometry(Option<Placed>);

struct Placed {
    plan: Plan,
    taken: Taken,
    texts: OnceCell<Texts>,
}

impl<'a> Drawing<'a> {
    /// A view at the default size, with nothing in focus.
    pub fn of(view: &'a View) -> Self {
        Drawing {
            view,
            size: Size::default(),
            viewed_node: None,
            focus: None,
            pick: None,
            trail: None,
            puts: &[],
            flags: &[],
            discards: &[],
            overview: None,
            quorums: None,
            wait: None,
            is_fast: false,
            is_animated: false,
            is_typed: false,
            has_power: false,
            has_only_power: false,
            can_release: true,
            has_shortcuts: true,
            has_contexts: true,
            has_links: false,
            offers_one_token: false,
            is_brief: false,
            are_requests_failing: false,
            is_asking: false,
        }
    }

    /// The shapes of all layers, from the back to the front.
    pub fn items(&self) -> Vec<Item> {
        self.layers(LAYERS).into_iter().flatten().collect()
    }

    /// Some of its layers.
    pub fn layers<const N: usize>(&self, wanted: [Layer; N]) -> [Vec<Item>; N] {
        self.next_layers(wanted, &mut Geometry::default())
    }

    /// The wanted layers for a frame of an animation. If only messages are wanted, they move
    /// between the tiles of the frame before, so that those need not be fitted again.
    pub fn next_layers<const N: usize>(
        &self,
        wanted: [Layer; N],
        last: &mut Geometry,
    ) -> [Vec<Item>; N] {
        let mut layers = self.paint(&wanted, last).into_iter();
        wanted.map(|_| layers.next().unwrap_or_default())
    }

    fn paint(&self, wanted: &[Layer], last: &mut Geometry) -> Vec<Vec<Item>> {
        let Drawing { view, focus, pick, puts, flags, overview, is_fast, has_power, .. } = *self;
        let has_only_power = self.has_only_power;
        if let Some(overview) = overview {
            let plan = Plan::of(view, self.size);
            let plain = Scene::of(view, &plan, None, None, pick);
            let walk = followed(overview, focus, self.is_typed)
                .map(|key| Walk::of(view, key, None, false));
            let scene = Scene {
                focus,
                walk,
                wait: self.wait,
                has_power,
                has_only_power,
                is_fast,
                overview: Some(overview),
                is_brief: self.is_brief,
                are_requests_failing: self.are_requests_failing,
                ..plain
            };
            let mut board = None;
            return wanted
                .iter()
                .map(|it| paint_overview(*it, &scene, overview, &mut board))
                .collect();
        }
        let viewed_node =
            self.viewed_node.filter(|viewed_node| view.nodes.contains_key(viewed_node));
        let differences =
            viewed_node.map(|it| belief::differences(view, it, focus)).unwrap_or_default();
        let believed = viewed_node.map(|it| belief::believed(view, it));
        let view = believed.as_ref().unwrap_or(view);
        let kept = last.0.take().filter(|_| wanted == [Layer::Messages]);
        let (plan, taken, texts) = match kept {
            Some(Placed { plan, taken, texts }) => (plan, Some(taken), texts),
            None => (Plan::of(view, self.size), None, OnceCell::new()),
        };
        let has_power = has_power && viewed_node.is_none();
        let plain = Scene::of(view, &plan, viewed_node, focus, pick);
        let Drawing { quorums, discards, has_contexts, is_animated, .. } = *self;
        let scene = Scene {
            texts,
            differences,
            wait: self.wait,
            quorums,
            discards,
            flags,
            puts,
            has_power,
            has_only_power,
            can_release: self.can_release,
            has_shortcuts: has_power && self.has_shortcuts,
            has_links: self.has_links,
            offers_one_token: self.offers_one_token,
            is_asking: self.is_asking,
            has_contexts,
            is_fast,
            is_animated,
            ..plain
        };
        // In a crowd requests change too often to follow, unless one is selected.
        let is_followed =
            matches!(pick, Some(Pick::Request(_))) || !(is_fast || messages::crowd::is_busy(view));
        let is_of_other_request = |trail: &Trail| {
            trail.request.zip(self.size.explained).is_some_and(|(own, explained)| own != explained)
        };
        let trail = match self.trail.filter(|_| viewed_node.is_none()) {
            _ if !is_followed || scene.compares_quorums() => &Trail::default(),
            Some(trail) if trail.is_overtaken(view) || is_of_other_request(trail) => {
                &trail.repairs()
            }
            Some(trail) => trail,
            None => &Trail::of_view(view, focus, pick, self.trail),
        };
        let is_fitted = taken.is_none() && wanted != [Layer::Ring];
        let mut board = if is_fitted { Board::of(&scene, trail) } else { Board::default() };
        let taken = taken.unwrap_or_else(|| std::mem::take(&mut board.taken));
        let room = Room::with(&plan, taken);
        let layers = wanted.iter().map(|which| paint(*which, &scene, &mut board, &room)).collect();
        let taken = room.into_taken();
        let texts = scene.texts;
        last.0 = Some(Placed { plan, taken, texts });
        layers
    }
}

/// The key whose walk All keys shows: one that was just requested, or is being typed.
fn followed<'a>(overview: Overview<'_>, focus: Option<&'a Key>, is_typed: bool) -> Option<&'a Key> {
    let Overview::Keys(placement) = overview else { return None };
    let spokes = &placement.inventory.spokes;
    focus.filter(|key| {
        let is_subject = placement.requested.as_ref() == Some(key) || spokes.is_empty();
        is_typed || is_subject && placement.shown_rebalance().is_none()
    })
}

fn paint_overview(
    which: Layer,
    scene: &Scene<'_>,
    overview: Overview<'_>,
    board: &mut Option<Board>,
) -> Vec<Item> {
    let mut items = Vec::new();
    let new = || Board::of_overview(scene, overview);
    match (which, overview) {
        (Layer::Ring, _) => {
            ring::partition::paint_regions(scene, &mut items);
            let boundaries = items.split_off(scene.plan.regions.len());
            ring::paint(scene, &mut items);
            items.extend(boundaries);
        }
        (Layer::Waits, Overview::Keys(placement)) => {
            Spokes::of(scene, placement).paint(scene, &mut items)
        }
        (Layer::Waits, Overview::Gossip(_)) => {}
        (Layer::Nodes, _) => {
            ring::paint_pointers(scene, &mut items);
            ring::walk::paint_line(scene, &mut items);
            // The digit in a dot is a node, and a rank beside it would be misread.
            let keys = &scene.view.minted;
            if keys.len() > overview::spokes::MOST_NAMED
                || scene.focus.is_none_or(|it| !keys.contains_key(it))
            {
                ring::walk::paint_steps(scene, &mut items);
            }
            ring::partition::paint_links(scene, &mut items);
            board.get_or_insert_with(new).paint_nodes(scene, &mut items);
        }
        (Layer::Holds, _) => board.get_or_insert_with(new).paint_rest(&mut items),
        (Layer::Stops, _) => stops::paint(scene, board.get_or_insert_with(new), &mut items),
        (Layer::Messages, Overview::Keys(it)) => {
            overview::all_keys::paint_writes(scene, it, &mut items)
        }
        (Layer::Messages, Overview::Gossip(rumour)) => {
            if let Some(wait) = scene.wait.filter(|wait| rumour.depends_on(wait)) {
                let tiles = board.get_or_insert_with(new).tiles.iter().map(|tile| tile.area);
                waiting::paint_dials(
                    scene,
                    wait,
                    &mut Room::new(scene.plan, tiles.collect()),
                    &mut items,
                );
            }
            overview::gossip::paint_messages(scene, rumour, &mut items)
        }
    }
    items
}

fn paint(which: Layer, scene: &Scene<'_>, board: &mut Board, room: &Room<'_>) -> Vec<Item> {
    let mut items = Vec::new();
    match which {
        Layer::Ring if let Some(boxes) = &scene.plan.boxes => {
            boxes::paint(scene, boxes, &mut items)
        }
        Layer::Ring => {
            ring::partition::paint_regions(scene, &mut items);
            let boundaries = items.split_off(scene.plan.regions.len());
            ring::paint(scene, &mut items);
            ring::walk::paint_line(scene, &mut items);
            items.extend(boundaries);
            ring::keys::paint_dots(scene, &mut items);
        }
        Layer::Waits => items.append(&mut board.waits),
        Layer::Nodes => {
            boxes::paint_sides(scene, &board.tiles, &mut items);
            overlap::paint(scene, &board.tiles, &mut items);
            items.append(&mut board.lines);
            board.paint_nodes(scene, &mut items);
        }
        Layer::Holds => {
            board.paint_rest(&mut items);
            changes::paint_marks(scene, &board.tiles, &mut items);
            selection::paint_local_view(scene, &board.tiles, &mut items);
        }
        Layer::Stops => stops::paint(scene, board, &mut items),
        Layer::Messages if scene.compares_quorums() => {}
        Layer::Messages => {
            let mut room = room.clone();
            waiting::paint(scene, &mut room, &mut items);
            selection::paint_timers(scene, &mut room, &mut items);
            messages::paint(scene, &mut room, &mut items);
        }
    }
    items
}
