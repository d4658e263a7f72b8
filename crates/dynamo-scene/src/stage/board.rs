//! The tiles and everything that is placed around them, the most important first. Whatever finds no
//! room is left out.

use alloc::format;
use alloc::vec::Vec;

use dynamo_core::{Endpoint, Key};
use dynamo_words as say;

use super::arrows::Arrow;
use super::quorum::Quorum;
use super::room::{Room, beside, edges, inward};
use super::scene::Scene;
use super::spokes::Spokes;
use super::text::{SMALLEST, text_width};
use super::tile::Tile;
use super::trail::Trail;
use super::{
    all_keys, clients, conflict, context, gossip, held, keys, labels, nodes, outage, overlap,
    partition, paths,
};
use crate::layout::area::Area;
use crate::layout::detail::Detail;
use crate::layout::spread_around;
use crate::overview::Overview;
use crate::pick::Pick;
use crate::shape::{Item, Point, Shape};

/// The most nodes that are shown enlarged in a cluster whose nodes have room only for a name.
const MOST_ENLARGED: usize = 8;

pub(super) struct Board {
    /// The nodes, then the clients.
    pub tiles: Vec<Tile>,
    /// The focused key's nodes once more, where their own tiles cannot show versions.
    enlarged: Vec<(Point, Tile)>,
    pub quorum: Option<(Quorum, Area)>,
    /// The button that heals the network.
    pub heal: Option<(&'static str, Area)>,
    /// The area of the focused key's label, or else of its marker.
    pub key: Area,
    /// The labels of the other keys.
    pub other_keys: Vec<(Key, Area)>,
    /// The areas of the labels that hide the lines behind them.
    pub plates: Vec<Area>,
    arrows: Vec<Arrow>,
    labels: Vec<Item>,
}

impl Board {
    fn new(tiles: Vec<Tile>) -> Self {
        let (enlarged, other_keys, arrows, labels) = Default::default();
        Board {
            tiles,
            enlarged,
            quorum: None,
            heal: None,
            key: Area::default(),
            other_keys,
            plates: Vec::new(),
            arrows,
            labels,
        }
    }

    pub fn of(scene: &Scene<'_>, trail: &Trail) -> Self {
        if let Some(overview) = scene.overview {
            return Board::of_overview(scene, overview);
        }
        let (plan, quorum) = (scene.plan, Quorum::of(scene.view, trail));
        let coordinator = match quorum.as_ref().map(|it| it.at) {
            Some(Endpoint::Node(node)) => Some(node),
            _ => None,
        };
        let mut tiles: Vec<Tile> = Vec::new();
        for (node, mut content) in nodes::contents(scene, coordinator) {
            nodes::add_history(scene, trail, node, &mut content);
            tiles.push(Tile::new(content, plan.detail, plan.nodes[&node].at));
        }
        for (client, place) in plan.clients.iter().filter(|(_, it)| !it.is_hidden) {
            let mut tile =
                Tile::new(clients::content(scene, trail, *client), place.detail, place.area.at);
            // A short tile still covers the point at which its messages end.
            let above = (place.detail.usual().1 - tile.area.height).max(0.0) / 2.0;
            tile.area.at.y = place.area.top() + above + tile.area.height / 2.0;
            tiles.push(tile);
        }
        let mut room = Room::new(plan, tiles.iter().map(|it| it.area).collect());
        let mut board = Board::new(tiles);
        let marker = keys::paint_marker(scene, &mut room, &mut board.labels);
        for at in paths::losses(scene, trail).into_iter().filter(|_| plan.detail.has_body()) {
            room.reserve(Area::new(at, (12.0, 12.0)));
        }
        overlap::paint_labels(scene, &board.tiles, &mut room, &mut board.labels);
        board.heal = heal(scene, &mut room);
        held::paint(scene, &mut room, &mut board.labels);
        if !plan.detail.has_body() && !scene.is_fast {
            board.enlarge(scene, coordinator, &mut room);
        }
        board.quorum = quorum
            .filter(|_| scene.quorums.is_none())
            .and_then(|it| board.place_quorum(scene, it, &mut room));
        board.other_keys = keys::paint_labels(scene, marker.at, &mut room, &mut board.labels);
        let focused = board.other_keys.iter().position(|it| scene.focus == Some(&it.0));
        board.key = focused.map_or(marker, |it| board.other_keys.remove(it).1);
        board.plates = context::paint(scene, trail, &board.tiles, &mut room, &mut board.labels);
        board.plates.push(board.key);
        conflict::paint(scene, &mut room, &mut board.labels);
        labels::paint(scene, trail, &mut room, &mut board.labels);
        board
    }

    fn of_overview(scene: &Scene<'_>, overview: Overview<'_>) -> Self {
        let (plan, mut tiles) = (scene.plan, Vec::new());
        for (node, state) in &scene.view.nodes {
            let content = match overview {
                Overview::Keys(placement) => all_keys::content(scene, placement, *node, state),
                Overview::Gossip(rumour) => gossip::content(scene, rumour, *node, state),
            };
            tiles.push(Tile::new(content, plan.detail, plan.nodes[node].at));
        }
        let mut room = Room::new(plan, tiles.iter().map(|it| it.area).collect());
        let mut board = Board::new(tiles);
        board.heal = heal(scene, &mut room);
        let labels = &mut board.labels;
        match overview {
            Overview::Keys(placement) => {
                let spokes = Spokes::of(scene, placement);
                board.arrows = all_keys::arrows(scene, placement);
                if let Some(it) = &placement.outage {
                    outage::paint_headline(scene, &placement.inventory, it, &mut room, labels);
                    if it.is_partition {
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
        labels::paint(scene, &Trail::default(), &mut room, labels);
        board
    }

    /// The tile of a node or client.
    pub fn tile(&self, of: Endpoint) -> Option<&Tile> {
        self.tiles.iter().find(|it| it.content.pick == pick(of))
    }

    fn enlarge(
        &mut self,
        scene: &Scene<'_>,
        coordinator: Option<dynamo_core::NodeId>,
        room: &mut Room<'_>,
    ) {
        let matter = nodes::contents(scene, coordinator).into_iter().filter(|(node, it)| {
            !it.groups.is_empty() || scene.rank(*node).is_some() || Some(*node) == coordinator
        });
        let (plan, mut matter): (_, Vec<_>) = (scene.plan, matter.take(MOST_ENLARGED).collect());
        // They keep the order of their nodes, on a circle that leaves room for the messages.
        let radius = (plan.orbit * 0.56).max(1.0);
        let seats = plan.order.iter().filter(|(_, node)| matter.iter().any(|it| it.0 == *node));
        let (angles, order): (Vec<f64>, Vec<_>) = seats.copied().unzip();
        let gap = 2.0 * libm::asin(((Detail::Letters.reach() + 5.0) / radius).min(1.0));
        for (angle, node) in spread_around(&angles, gap).into_iter().zip(order) {
            let Some(index) = matter.iter().position(|it| it.0 == node) else { continue };
            let (mut content, at, size) =
                (matter.swap_remove(index).1, plan.nodes[&node].at, Detail::Letters.size());
            let places = [Area::new(plan.polar(angle, radius), size)]
                .into_iter()
                .chain(inward(plan, at, size));
            let Some(area) = room.take_clear(places) else { continue };
            content.id = format!("enlarged.{node}");
            self.enlarged.push((at, Tile::new(content, Detail::Letters, area.at)));
        }
    }

    fn place_quorum(
        &mut self,
        scene: &Scene<'_>,
        quorum: Quorum,
        room: &mut Room<'_>,
    ) -> Option<(Quorum, Area)> {
        let enlarged =
            self.enlarged.iter().map(|(_, it)| it).find(|it| it.content.pick == pick(quorum.at));
        let tile = enlarged.or_else(|| self.tile(quorum.at))?.area;
        let size = quorum.size(scene.plan.detail);
        let within = |area: Area| {
            let x =
                area.at.x.min(scene.plan.size.width - size.0 / 2.0 - 2.0).max(size.0 / 2.0 + 2.0);
            Area::new(Point::new(x, area.at.y), size)
        };
        let [below, above, ..] = beside(tile, size, 2.5).map(within);
        let area = room.take([below, above]).or_else(|| {
            let area = room.take(inward(scene.plan, tile.at, size))?;
            let line = Shape::Line { from: tile.nearest(area.at), to: area.nearest(tile.at) };
            self.labels.push(Item::new("quorum.tether", "tether strong", line));
            Some(area)
        })?;
        Some((quorum, area))
    }

    /// Draws the arrows, and the frames and the names of the nodes.
    pub fn paint_nodes(&self, scene: &Scene<'_>, items: &mut Vec<Item>) {
        self.arrows.iter().for_each(|it| it.paint(scene, items));
        for (from, tile) in &self.enlarged {
            let line = Shape::Line { from: *from, to: tile.area.at };
            items.push(Item::new(format!("{}.tether", tile.content.id), "tether strong", line));
        }
        self.all().filter(|it| is_node(it)).for_each(|it| it.paint_frame(items));
    }

    /// Draws what nodes hold, the clients and the labels.
    pub fn paint_rest(&self, scene: &Scene<'_>, items: &mut Vec<Item>) {
        items.extend(self.labels.iter().filter(|it| !it.is_stop).cloned());
        for tile in self.all() {
            if !is_node(tile) {
                tile.paint_frame(items);
            }
            tile.paint_body(items);
        }
        if let Some((quorum, area)) = &self.quorum {
            quorum.paint(*area, scene.plan.detail, items);
        }
    }

    /// The labels that can be selected.
    pub fn stops(&self) -> impl Iterator<Item = Item> {
        self.labels.iter().filter(|it| it.is_stop).cloned()
    }

    fn all(&self) -> impl Iterator<Item = &Tile> {
        self.tiles.iter().chain(self.enlarged.iter().map(|(_, it)| it))
    }
}

fn pick(endpoint: Endpoint) -> Pick {
    match endpoint {
        Endpoint::Node(node) => Pick::Node(node),
        Endpoint::Client(client) => Pick::Client(client),
    }
}

fn is_node(tile: &Tile) -> bool {
    matches!(tile.content.pick, Pick::Node(_))
}

/// The button lies on the lowest boundary of a partition, or on a blocked link. It is shown even
/// if it covers something.
fn heal(scene: &Scene<'_>, room: &mut Room<'_>) -> Option<(&'static str, Area)> {
    let plan = scene.plan;
    if scene.view.links.cuts.is_empty() {
        return None;
    }
    let long = if plan.sides.is_split() { "Partition · Heal" } else { "Blocked · Heal" };
    let size = |text| (text_width(text, SMALLEST + 1.0) + 16.0, 28.0);
    let lowest = plan.regions.iter().max_by_key(|it| it.boundary[2].y.to_bits());
    let texts = [long, say::cut::HEAL].into_iter().skip(usize::from(plan.band < 140.0));
    for text in texts {
        let on_boundary = lowest.into_iter().chain(&plan.regions).flat_map(|region| {
            let [apex, inner, knee, edge] = region.boundary;
            let mix = |from: Point, to: Point, part: f64| {
                from.shifted((to.x - from.x) * part, (to.y - from.y) * part)
            };
            let points =
                [mix(apex, inner, 0.62), mix(apex, inner, 0.35), mix(knee, edge, 0.6), apex];
            points.map(|at| Area::new(at, size(text)))
        });
        // At the edge, "Blocked" would seem to be about the nearest node.
        let at_edge = edges(plan, size(text)).filter(|_| plan.sides.is_split() || text != long);
        let on_link = partition::on_links(scene, size(text));
        if let Some(area) = room.take(on_boundary.chain(on_link).chain(at_edge)) {
            return Some((text, area));
        }
    }
    Some((say::cut::HEAL, Area::new(plan.centre, size(say::cut::HEAL))))
}
