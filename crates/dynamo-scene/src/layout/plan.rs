//! The fixed places of one view: the ring, the nodes, the clients and the sides of a partition.

use std::cell::{OnceCell, RefCell};

use dynamo_analysis::overview::Mode;
use dynamo_core::collections::Map;
use dynamo_core::{ClientId, Endpoint, NodeId};
use dynamo_sim::View;
use dynamo_sim::reach::Sides;

use super::area::{Area, contains};
use super::detail::Detail;
use super::lens::Emphasis;
use super::nodes::Form;
use super::sites::Boxes;
use super::way::mix;
use super::{Size, Spot, Way, arc, around, bearing};
use crate::shape::Point;

/// With more messages in flight or more nodes than this, ways do not go around tiles.
const MOST_ROUTED: usize = 40;
const MOST_NODES: usize = 24;

/// Whether the ways of One key go around so many tiles.
pub(super) fn is_routed(view: &View, obstacles: usize) -> bool {
    obstacles <= MOST_NODES && view.flights.len() <= MOST_ROUTED
}

pub(crate) struct Plan {
    pub size: Size,
    pub form: Form,
    /// The detail of the nodes, except for those that the emphasis makes small.
    pub detail: Detail,
    pub emphasis: Emphasis,
    pub centre: Point,
    /// The radius of the ring, half its width, and the room that is kept free outside it.
    pub band: f64,
    pub half: f64,
    pub rim: f64,
    /// The radius of the circle of nodes.
    pub orbit: f64,
    pub nodes: Map<NodeId, Spot>,
    /// The nodes clockwise, with the ascending angles at which they are drawn.
    pub order: Vec<(f64, NodeId)>,
    pub clients: Map<ClientId, Place>,
    pub sides: Sides,
    pub regions: Vec<Region>,
    /// In One key, the room of the line that names the key.
    pub line: Option<Area>,
    /// The data centres, if they are drawn in place of the ring. No angle or radius then applies.
    pub boxes: Option<Boxes>,
    pub(super) is_routed: bool,
    pub(super) drawn: OnceCell<Drawn>,
    pub(super) ways: RefCell<Vec<([Endpoint; 2], Way)>>,
}

/// What ways have to go around.
pub(crate) struct Drawn {
    pub tiles: Vec<(Endpoint, Area)>,
    /// The marker of the focused key.
    pub marker: Area,
}

/// The room of a client. It fills it from the top.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Place {
    pub area: Area,
    pub detail: Detail,
    pub lane: Option<Lane>,
    /// Whether there was no room left, so that only its messages are drawn.
    pub is_hidden: bool,
}

impl Place {
    pub(super) fn new(area: Area, detail: Detail) -> Self {
        Place { area, detail, lane: None, is_hidden: false }
    }

    /// The area of a client with one chip.
    pub(crate) fn usual(&self) -> Area {
        self.area.upper(self.detail.usual().1)
    }

    /// Whether an area covers it or its lane.
    pub(super) fn is_blocked_by(&self, area: &Area) -> bool {
        self.area.grown(2.0).overlaps(area) || self.lane.is_some_and(|lane| lane.touches(area))
    }
}

/// The line from a client to the middle between two nodes, which no seat may cover.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Lane {
    pub from: Point,
    pub nodes: [Point; 2],
}

impl Lane {
    pub(super) fn touches(&self, tile: &Area) -> bool {
        self.touches_at(0.5, tile)
    }

    /// Whether it passes these tiles, if need be nearer to one of its nodes.
    pub(crate) fn passes(&self, tiles: &[Area]) -> bool {
        [0.5, 0.4, 0.6].into_iter().any(|part| !tiles.iter().any(|it| self.touches_at(part, it)))
    }

    fn touches_at(&self, part: f64, tile: &Area) -> bool {
        let gate = mix(self.nodes[0], self.nodes[1], part);
        let is_near = |step: u8| tile.clearance(mix(self.from, gate, f64::from(step) / 32.0)) < 2.0;
        tile.grown(2.0).is_crossed_by(&[self.from, gate]) && (0..=32).any(is_near)
    }
}

/// A sector of the picture that belongs to one side of a partition.
pub(crate) struct Region {
    pub side: usize,
    /// The angle of the line between it and the region before it.
    pub angle: f64,
    /// The line between it and the region before it, from the inside to the edge of the picture.
    pub boundary: [Point; 4],
    pub outline: Vec<Point>,
}

impl Region {
    pub(crate) fn contains(&self, at: Point) -> bool {
        contains(&self.outline, at)
    }
}

impl Plan {
    pub(crate) fn polar(&self, angle: f64, radius: f64) -> Point {
        around(self.centre, angle, radius)
    }

    pub(crate) fn bearing(&self, at: Point) -> f64 {
        bearing(self.centre, at)
    }

    /// An arc between two true angles of the ring.
    pub(crate) fn arc(&self, radius: f64, from: f64, to: f64) -> String {
        arc(self.centre, radius, self.emphasis.drawn(from), self.emphasis.drawn(to))
    }

    /// The radius of the focused key's walk. Coloured ranges leave no room for it on the ring.
    pub(crate) fn walk(&self) -> f64 {
        let is_outside = self.form == Form::Virtual && self.size.mode == Mode::Key;
        if is_outside { self.band + self.rim - 9.0 } else { self.band }
    }

    /// Whether there is room for words that are not essential.
    pub(crate) fn is_roomy(&self) -> bool {
        match self.boxes {
            Some(_) => self.size.width.min(self.size.height) > 340.0,
            None => self.band > 140.0,
        }
    }

    /// The room that each node is sure to have.
    pub(crate) fn seats(&self) -> impl Iterator<Item = Area> {
        let is_key = self.size.mode == Mode::Key;
        let size = if is_key { self.detail.with_footer() } else { self.detail.size() };
        self.nodes.keys().filter_map(move |node| self.area_of(*node, size))
    }

    /// The area of a node, given the size of a tile.
    pub(crate) fn area_of(&self, node: NodeId, tile: (f64, f64)) -> Option<Area> {
        let size = self.emphasis.small_look(node).map_or(tile, |(_, size)| size);
        Some(Area::new(self.nodes.get(&node)?.at, size))
    }

    pub(crate) fn detail_of(&self, node: NodeId) -> Detail {
        self.emphasis.small_look(node).map_or(self.detail, |(detail, _)| detail)
    }

    /// The nodes that ways go around, clockwise. A row of dots has no gaps, so ways cross it.
    pub(super) fn obstacles(&self) -> impl Iterator<Item = NodeId> {
        self.order.iter().map(|(_, node)| *node).filter(|node| !self.emphasis.is_dot(*node))
    }

    /// The side of the partition at a point.
    pub(crate) fn side_at(&self, at: Point) -> usize {
        self.regions.iter().find(|region| region.contains(at)).map_or(0, |region| region.side)
    }

    /// Tells it the sizes that tiles are drawn in, before any way is chosen.
    pub(crate) fn fit(&self, drawn: Drawn) {
        self.drawn.get_or_init(|| drawn);
    }

    /// The area of a node or client, at which its messages start and end: as drawn, or else as usual.
    pub(crate) fn port(&self, endpoint: Endpoint) -> Option<Area> {
        let drawn = self.drawn.get().and_then(|it| it.tiles.iter().find(|it| it.0 == endpoint));
        drawn.map(|it| it.1).or_else(|| match endpoint {
            Endpoint::Node(node) => self.area_of(node, self.detail.usual()),
            Endpoint::Client(client) => Some(self.clients.get(&client)?.usual()),
        })
    }

    /// The ways that have been asked for, with their senders and receivers.
    pub(crate) fn ways(&self) -> Vec<([Endpoint; 2], Way)> {
        self.ways.borrow().clone()
    }
}
