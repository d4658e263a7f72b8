//! The areas that take clicks and keyboard focus.

use dynamo_analysis::overview::Overview;
use dynamo_analysis::pick::Pick;
use dynamo_core::{ClientId, NodeId};
use dynamo_explain::phrases;
use dynamo_explain::phrases::descriptions::{self, ShownNode};

use super::board::Board;
use super::overview::spokes::Spokes;
use super::parts::room::FINGER;
use super::parts::scene::Scene;
use super::ring::partition;
use super::tiles::context;
use super::tiles::tile::Tile;
use super::{boxes, power, ring};
use crate::layout::area::Area;
use crate::shape::{Item, Touch};
use crate::text::{SMALLEST, centred};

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
        for (labelled, area) in &board.key_labels {
            let area = area.at_least((24.0, 24.0));
            let pick = Pick::Key(labelled.clone());
            if labelled != key {
                let title = format!("Key {}", phrases::shortened(labelled.as_str(), 40));
                items.push(stop(format!("stop.key.{labelled}"), area, pick, title));
            } else if scene.has_power {
                // Otherwise a finger on this label could reach a power button.
                items.push(Item::new("key.target", "reach", area.shape(0.0)).picking(pick));
            }
        }
        let title = descriptions::key_position(scene.view, key, walk);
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
    if let Some(all) = &scene.plan.boxes {
        boxes::paint_stops(scene, all, items);
    }
    for tile in &board.tiles {
        let area = tile.area.grown(if tile.detail.has_body() { 2.0 } else { 0.5 });
        let area = if tile.detail.has_body() { area.at_least(FINGER) } else { area };
        let pick = tile.content.pick.clone();
        match pick {
            Pick::Node(node) => {
                let title = describe_node(scene, board, tile, node);
                items.push(stop(format!("stop.{node}"), area, pick, title));
                if scene.has_power {
                    power::paint(scene, tile, node, area, items);
                }
            }
            Pick::Client(id) => {
                let title = describe_client(scene, id);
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
        let title =
            descriptions::heal_button(scene.view, &scene.plan.sides, partition::blocked(scene));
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

/// Collects what the picture shows of a node, for its description.
fn describe_node(scene: &Scene<'_>, board: &Board, tile: &Tile, node: NodeId) -> String {
    let quorum = board.quorum.as_ref().filter(|quorum| quorum.at == node.into());
    let shown = ShownNode {
        view: scene.view,
        node,
        summary: &tile.content.summary,
        key: scene.focus.filter(|_| scene.overview.is_none()),
        walk: scene.walk.as_ref(),
        letters: &scene.letters,
        shows_data: scene.sees_into(node),
        shows_other_keys: scene.has_other_keys(),
        status: scene.status(node),
        tokens: ring::tokens::of_node(scene, node),
        sides: &scene.plan.sides,
        quorum: quorum.map(|quorum| quorum.words()),
        knows_change: scene.spread.as_ref().and_then(|spread| spread.is_known_to(node)),
    };
    shown.description()
}

fn describe_client(scene: &Scene<'_>, client: ClientId) -> String {
    let request = scene.request_of(client);
    let flag = request.and_then(|request| scene.flag(request.started.request));
    let flag = flag.map(|flag| flag.label.as_str());
    descriptions::client(scene.view, client, request, flag, &context::names(scene, client))
}
