//! The areas that take clicks and keyboard focus, and what a screen reader says of each.

use dynamo_analysis::condition::copies;
use dynamo_analysis::condition::members::Standing;
use dynamo_analysis::network;
use dynamo_analysis::overview::Overview;
use dynamo_analysis::pick::Pick;
use dynamo_analysis::replicas::ReplicaStatus;
use dynamo_core::{ClientId, NodeId};
use dynamo_explain::phrases;
use dynamo_explain::phrases::replicas::status_word;
use dynamo_explain::phrases::{Names, machines, members};
use dynamo_sim::english;
use dynamo_sim::view::NodeView;

use super::board::Board;
use super::overview::spokes::Spokes;
use super::parts::preference::OTHERS;
use super::parts::room::FINGER;
use super::parts::scene::Scene;
use super::parts::text::{SMALLEST, centred};
use super::ring::partition;
use super::tiles::context;
use super::{changes, power, ring};
use crate::layout::area::Area;
use crate::shape::{Item, Touch};
use crate::stage::parts::scene::side_label;

/// The ID of the target on the label of a conflict.
pub const CONFLICT: &str = "stop.conflict";

pub(super) fn paint(scene: &Scene<'_>, board: &Board, items: &mut Vec<Item>) {
    let stop = |id: String, area: Area, pick: Pick, title: String| {
        let class = format!("stop{}", scene.mark(&pick));
        Item::new(id, class, area.shape(13.0)).titled(title).picking(pick).stopping()
    };
    if scene.has_power {
        power::paint_reaches(scene, &board.tiles, items);
    }
    if let Some(Overview::Keys(placement)) = scene.overview {
        items.extend(board.stops());
        Spokes::of(scene, placement).paint_stops(scene, items);
    } else if let (Some(key), Some(walk)) = (scene.focus, &scene.walk) {
        for (key, area) in &board.other_keys {
            let title = format!("Key {}", phrases::shortened(key.as_str(), 40));
            items.push(stop(
                format!("stop.key.{key}"),
                area.at_least((24.0, 24.0)),
                Pick::Key(key.clone()),
                title,
            ));
        }
        let title = format!(
            "Position of the key {key}. Clockwise from it: {}",
            scene.names(walk.list.primaries())
        );
        items.push(stop(
            "stop.key".into(),
            board.key.at_least((FINGER.0, 24.0)),
            Pick::Key(key.clone()),
            title,
        ));
        if let Some(label) = board.conflict.filter(|_| scene.has_links) {
            // No tab stop, because the keyboard has the button that it stands for.
            let target = Item::new(CONFLICT, "conflict-target", label.at_least(FINGER).shape(0.0));
            items.push(target.picking(Pick::Key(key.clone())));
        }
    }
    for tile in &board.tiles {
        let area = tile.area.grown(if tile.detail.has_body() { 2.0 } else { 0.5 });
        let area = if tile.detail.has_body() { area.at_least(FINGER) } else { area };
        let pick = tile.content.pick.clone();
        match pick {
            Pick::Node(node) => {
                let view = &scene.view.nodes[&node];
                items.push(stop(
                    format!("stop.{node}"),
                    area,
                    pick,
                    state(scene, board, node, view),
                ));
                if scene.has_power {
                    power::paint(scene, tile, node, area, items);
                }
            }
            Pick::Client(id) => {
                let title = client(scene, id) + &context::sentence(scene, id).unwrap_or_default();
                items.push(stop(format!("stop.{id}"), area, pick, title))
            }
            _ => {}
        }
    }
    if scene.overview.is_none() {
        items.extend(board.stops());
        items.extend(quorum_target(board));
    }
    if let Some((text, area)) = &board.heal {
        let title = format!("{} Press to heal the network.", partition::sentence(scene));
        items.push(Item::new("cut.button", "heal", area.shape(area.height / 2.0)));
        let word = centred(area.at, (*text).into(), SMALLEST + 1.0);
        items.push(Item::new("stop.cut.word", "heal-word", word));
        let stop = Item::new("stop.cut", "stop", area.at_least(FINGER).shape(20.0)).titled(title);
        items.push(Item { touch: Some(Touch::Heal), ..stop.stopping() });
    }
}

/// A click on the quorum selects its request, unless that leaves too little of the tile for its node.
fn quorum_target(board: &Board) -> Option<Item> {
    let quorum = board.quorum.as_ref()?;
    let tile = board.tile(quorum.at)?;
    let row = tile.footer().filter(|row| tile.area.height - row.height >= FINGER.1)?;
    let target = Item::new("quorum.target", "gather target", row.shape(tile.detail.corner()));
    Some(target.titled(quorum.words()).picking(Pick::Request(quorum.request)))
}

/// What a node is at this moment, in words.
fn state(scene: &Scene<'_>, board: &Board, node: NodeId, view: &NodeView) -> String {
    let mut parts: Vec<String> = Vec::new();
    let standing = members::standing(scene.view, node);
    if !view.is_up() {
        parts.push("down".into());
    } else if Standing::of(scene.view, node) != Standing::Left {
        parts.push("up".into());
    }
    parts.extend(standing.map(String::from));
    let summary = board.tile(node.into()).map(|it| it.content.summary.clone());
    parts.extend(summary.filter(|it| !it.is_empty() && Some(it.as_str()) != standing));
    let focus = scene.focus.filter(|_| scene.overview.is_none());
    if let (Some(key), Some(walk)) = (focus, &scene.walk) {
        if let Some(rank) = walk.rank(node) {
            parts.push(format!("{} in the preference list of {key}", english::ordinal(rank)));
        } else if walk.list.others().iter().take(OTHERS).any(|other| *other == node) {
            parts.push(format!("not a primary replica of {key}, possible fallback"));
        }
    }
    if let Some(key) = focus.filter(|_| scene.sees_into(node)) {
        let held = view.replica(key).map(|held| scene.letters.versions(held)).unwrap_or_default();
        match held.as_slice() {
            [] if scene.rank(node).is_some() => {
                parts.push(format!("stores no version of {key}"));
            }
            [] => {}
            [only] => parts.push(format!("stores version {}", scene.spelled(&[*only]))),
            all => parts.push(format!("stores siblings {}", scene.spelled(all))),
        }
    }
    parts.extend(ring::tokens::of_node(scene, node));
    if network::has_zones(scene.view) {
        parts.extend(network::zone(scene.view, node).map(|name| format!("Zone {name}")));
    }
    if scene.plan.sides.is_split() {
        parts.push(side_label(scene.plan.sides.side(node) + 1));
    }
    parts.extend(machines::signs(view).into_iter().map(|sign| sign.said));
    let hints =
        copies::hints(view).filter(|(_, key, _)| scene.has_other_keys() || focus == Some(*key));
    let mut owners: Vec<NodeId> = hints.map(|(owner, ..)| owner).collect();
    owners.dedup();
    owners.reverse();
    if !owners.is_empty() {
        parts.push(format!("stores hints for {}", scene.names(&owners)));
    }
    let suspects: Vec<NodeId> = view.suspects.keys().copied().collect();
    if !suspects.is_empty() {
        parts.push(format!("suspects {}", scene.names(&suspects)));
    }
    let believers = scene.suspecting(node);
    if !believers.is_empty() {
        parts.push(format!("suspected by {}", scene.names(&believers)));
    }
    if scene.status(node) == Some(ReplicaStatus::Stale) {
        parts.push(status_word(ReplicaStatus::Stale).into());
    }
    let quorum = board.quorum.as_ref().filter(|it| it.at == node.into());
    parts.extend(quorum.map(|it| it.words()));
    if let Some(knows) = changes::knows(scene, node) {
        parts.push(
            if knows {
                "knows the membership change"
            } else {
                "does not know the membership change yet"
            }
            .into(),
        );
    }
    format!("{}: {}", scene.view.name(node), parts.join("; "))
}

/// A client and its last request, in words.
fn client(scene: &Scene<'_>, client: ClientId) -> String {
    let mut title = match scene.request_of(client) {
        None => format!("{client}: a client"),
        Some(request) => {
            let flag = scene.flag(request.started.request);
            let flag = flag.map(|it| format!(" ({})", it.label)).unwrap_or_default();
            format!(
                "{client}: a client. {}",
                phrases::request_sentence(request, Names::of(scene.view)) + &flag
            )
        }
    };
    let is_apart = |node: &NodeId| !network::reaches(scene.view, client, *node);
    if !scene.view.links.cuts.is_empty() {
        let apart: Vec<NodeId> = scene.view.nodes.keys().copied().filter(is_apart).collect();
        if !apart.is_empty() {
            title = format!("{title}; {client} is partitioned from {}", scene.names(&apart));
        }
    }
    title
}
