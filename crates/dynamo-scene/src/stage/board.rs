//! What is placed in the picture, in this order: the tiles, the arrows between them, and the labels
//! from the most important. A label that finds no room is left out.

use dynamo_analysis::overview::Overview;
use dynamo_analysis::requests::trail::Trail;
use dynamo_core::{Endpoint, Key};

use super::messages::crowd::is_crowd;
use super::messages::{held, paths, transfers};
use super::overview::arrows::Arrow;
use super::overview::spokes::Spokes;
use super::overview::{all_keys, gossip, outage};
use super::parts::box_cuts;
use super::parts::quorum::Quorum;
use super::parts::room::{Room, Taken, edges, take_end};
use super::parts::scene::Scene;
use super::ring::{keys, partition, walk};
use super::tiles::tile::Tile;
use super::{boxes, headline, labels, messages, overlap, ring, scale, selection, tiles};
use crate::layout::area::Area;
use crate::layout::plan::Drawn;
use crate::layout::sites::Boxes;
use crate::layout::way::mix;
use crate::shape::Item;
use crate::text::{SMALLEST, text_width};

#[derive(Default)]
pub(super) struct Board {
    /// The nodes, then the clients.
    pub tiles: Vec<Tile>,
    pub quorum: Option<Quorum>,
    /// The button that heals the network.
    pub heal: Option<(&'static str, Area)>,
    /// The area of the focused key's name.
    pub key: Area,
    /// The label of its conflict.
    pub conflict: Option<Area>,
    /// The labels of the keys on the ring.
    pub key_labels: Vec<(Key, Area)>,
    /// The ways of the messages in flight, and all other lines of One key.
    pub waits: Vec<Item>,
    pub lines: Vec<Item>,
    /// What messages must not cover.
    pub taken: Taken,
    arrows: Vec<Arrow>,
    labels: Vec<Item>,
}

impl Board {
    pub(crate) fn of(scene: &Scene<'_>, trail: &Trail) -> Self {
        let (plan, quorum) = (scene.plan, Quorum::of(scene.view, trail));
        let mut board =
            Board { tiles: tiles::of(scene, trail, quorum.as_ref()), ..Board::default() };
        let Board { tiles, labels, lines, waits, heal: button, key, key_labels, .. } = &mut board;
        let mut room = Room::new(plan, tiles.iter().map(|it| it.area).chain(plan.line).collect());
        let has_ring = plan.boxes.is_none();
        plan.boxes.iter().flat_map(Boxes::labels).for_each(|area| room.reserve(area));
        let marker =
            if has_ring { keys::paint_marker(scene, &mut room, labels) } else { Area::default() };
        // A press finds a message of a crowd by the usual sizes.
        if !is_crowd(scene.view) {
            let drawn = tiles.iter().filter_map(|it| Some((it.content.endpoint()?, it.area)));
            plan.fit(Drawn { tiles: drawn.collect(), marker });
        }

        if has_ring {
            walk::paint_steps(scene, lines);
            ring::paint_pointers(scene, lines);
        }
        lines.iter().for_each(|it| room.reserve_mark(it));
        partition::paint_links(scene, lines);
        transfers::paint(scene, lines);
        selection::paint_suspicions(scene, lines);
        paths::paint(scene, trail, lines);
        if !scene.is_fast && !scene.compares_quorums() {
            messages::paint_ways(scene, waits);
        }
        room.reserve_ways();

        let coordinator =
            tiles.iter().find(|it| it.content.endpoint() == quorum.as_ref().map(|it| it.at));
        if let Some(tile) = coordinator {
            labels::paint_coordinator(scene, tile, &mut room, labels);
        }
        scale::paint_switch(scene, &mut room, labels);
        scale::paint_tags(scene, trail, tiles, &mut room, labels);
        if let Some((tile, quorum)) = coordinator.zip(quorum.as_ref()) {
            labels::paint_distant_coordinator(scene, tile, quorum.at, &mut room, labels);
        }
        held::paint(scene, &mut room, labels);
        overlap::paint_labels(scene, tiles, &mut room, labels);
        let mut line = plan.line.unwrap_or_default();
        *button = heal(scene, &mut room, &mut line);
        if let Some(tile) = coordinator.filter(|_| !has_ring) {
            labels::paint_coordinator_in_line(tile, &mut line, labels);
        }
        let headline = headline::paint(scene, line, labels);
        *key = headline.key;
        if !scene.is_fast {
            labels::paint_states(tiles, &mut room, labels);
            labels::paint_holders(tiles, &mut room, plan, labels);
        }
        tiles::conditions::paint(scene, tiles, &mut room, labels);
        boxes::paint_side_names(scene, tiles, &mut room, labels);
        paths::paint_names(scene, trail, &mut room, labels);
        scale::paint_notes(scene, &mut room, labels);
        if has_ring {
            *key_labels = keys::paint_labels(scene, marker.at, &mut room, labels);
        }
        labels::paint(scene, tiles, &mut room, labels);
        Board { quorum, conflict: headline.conflict, taken: room.into_taken(), ..board }
    }

    pub(crate) fn of_overview(scene: &Scene<'_>, overview: Overview<'_>) -> Self {
        let (plan, mut tiles) = (scene.plan, Vec::new());
        for (node, state) in &scene.view.nodes {
            let content = match overview {
                Overview::Keys(placement) => all_keys::content(scene, placement, *node, state),
                Overview::Gossip(rumour) => gossip::content(scene, rumour, *node, state),
            };
            tiles.push(Tile::new(
                content,
                plan.detail,
                Area::new(plan.nodes[node].at, plan.detail.size()),
            ));
        }
        let mut room = Room::new(plan, tiles.iter().map(|it| it.area).collect());
        let mut board = Board { tiles, ..Board::default() };
        board.heal = heal(scene, &mut room, &mut Area::default());
        let labels = &mut board.labels;
        tiles::conditions::paint(scene, &board.tiles, &mut room, labels);
        match overview {
            Overview::Keys(placement) => {
                let spokes = Spokes::of(scene, placement);
                board.arrows = all_keys::arrows(scene, placement);
                if let Some(it) = &placement.outage {
                    outage::paint_headline(scene, &placement.inventory, it, &mut room, labels);
                    if it.is_partition && !scene.is_brief {
                        outage::paint_client(scene, it, &mut room, labels);
                    }
                }
                all_keys::paint_hints(scene, placement, &mut room, labels);
                spokes.reserve(plan, &mut room);
                spokes.paint_names(scene, &mut room, labels);
                all_keys::paint_notes(scene, placement, &spokes, &mut room, labels);
            }
            Overview::Gossip(rumour) => {
                board.arrows = gossip::arrows(scene, rumour);
                gossip::paint_count(scene, rumour, &board.arrows, &mut room, labels);
            }
        }
        board.arrows.iter().for_each(|it| it.paint_label(plan, &mut room, labels));
        labels::paint(scene, &[], &mut room, labels);
        board
    }

    /// The tile of a node or client.
    pub(crate) fn tile(&self, of: Endpoint) -> Option<&Tile> {
        self.tiles.iter().find(|it| it.content.endpoint() == Some(of))
    }

    /// Draws the arrows, and the frames and the names of the nodes.
    pub(crate) fn paint_nodes(&self, scene: &Scene<'_>, items: &mut Vec<Item>) {
        self.arrows.iter().for_each(|it| it.paint(scene, items));
        self.tiles.iter().filter(|it| !it.content.is_client()).for_each(|it| it.paint_frame(items));
    }

    /// Draws what nodes hold, the clients and the labels.
    pub(crate) fn paint_rest(&self, items: &mut Vec<Item>) {
        items.extend(self.labels.iter().filter(|it| !it.is_stop).cloned());
        for tile in &self.tiles {
            if tile.content.is_client() {
                tile.paint_frame(items);
            }
            tile.paint_body(items);
        }
    }

    /// The labels that can be selected.
    pub(crate) fn stops(&self) -> impl Iterator<Item = Item> {
        self.labels.iter().filter(|it| it.is_stop).cloned()
    }
}

/// The button lies on the lowest boundary of a partition, or beside a blocked link. Without room
/// there, it takes the end of the line of the key.
fn heal(scene: &Scene<'_>, room: &mut Room<'_>, line: &mut Area) -> Option<(&'static str, Area)> {
    let plan = scene.plan;
    if scene.view.links.cuts.is_empty() {
        return None;
    }
    let long = if plan.sides.is_split() { "Partition · Heal" } else { "Blocked · Heal" };
    let size = |text| (text_width(text, SMALLEST + 1.0) + 16.0, 28.0);
    if plan.boxes.is_some() {
        return Some(heal_among_boxes(scene, room, line));
    }
    let lowest = plan.regions.iter().max_by_key(|it| it.boundary[2].y.to_bits());
    let texts = [long, "Heal"].into_iter().skip(usize::from(plan.band < 140.0));
    for text in texts {
        let on_boundary = lowest.into_iter().chain(&plan.regions).flat_map(|region| {
            let [apex, inner, knee, edge] = region.boundary;
            // Outside the ring, no later arrow makes it move.
            let outside = [0.6, 0.45, 0.75, 0.3].map(|part| mix(knee, edge, part));
            let inside = [0.62, 0.35, 0.0].map(|part| mix(apex, inner, part));
            let is_key = scene.overview.is_none();
            let points = outside.into_iter().filter(move |_| is_key).chain(inside);
            points.map(|at| Area::new(at, size(text)))
        });
        // At the edge, "Blocked" would seem to be about the nearest node.
        let at_edge = edges(plan, size(text)).filter(|_| plan.sides.is_split() || text != long);
        let on_link = partition::on_links(scene, size(text));
        if let Some(area) = room.take(on_boundary.chain(on_link).chain(at_edge)) {
            return Some((text, area));
        }
    }
    let (width, height) = size("Heal");
    if plan.line.is_none() {
        return Some(("Heal", Area::new(plan.centre, (width, height))));
    }
    Some(("Heal", take_end(line, width)))
}

/// The button is in the only box that is cut off, or else at the end of the line of the key.
fn heal_among_boxes(
    scene: &Scene<'_>,
    room: &mut Room<'_>,
    line: &mut Area,
) -> (&'static str, Area) {
    let width = |text| text_width(text, SMALLEST + 1.0) + 16.0;
    let text = "Cut off · Heal";
    let places =
        box_cuts::isolated(scene).map(|site| boxes::heal_places(site, (width(text), 24.0)));
    if let Some(area) = places.and_then(|places| room.take(places)) {
        return (text, area);
    }
    let text = if scene.plan.sides.count() > 2 { "Heal all" } else { "Heal" };
    (text, take_end(line, width(text)))
}
