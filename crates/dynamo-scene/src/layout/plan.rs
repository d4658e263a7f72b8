//! The fixed places of one view: the ring, the nodes, the clients and the sides of a partition.

use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::collections::Map;
use dynamo_core::{ClientId, Endpoint, NodeId};

use super::area::{Area, contains};
use super::detail::Detail;
pub(crate) use super::nodes::Form;
use super::{Size, Spot, Way, arc, around, bearing, way};
use crate::network::Sides;
use crate::overview::Mode;
use crate::shape::Point;

pub(crate) struct Plan {
    pub size: Size,
    pub form: Form,
    pub detail: Detail,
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
    pub(super) is_routed: bool,
}

/// The room of a client. It fills it from the top.
#[derive(Clone, Copy)]
pub(crate) struct Place {
    pub area: Area,
    pub detail: Detail,
    /// Whether there was no room left, so that only its messages are drawn.
    pub is_hidden: bool,
}

impl Place {
    /// The area of a client with one chip and one note.
    pub fn usual(&self) -> Area {
        self.area.upper(self.detail.usual().1 + 14.0)
    }
}

/// A sector of the picture that belongs to one side of a partition.
pub(crate) struct Region {
    pub side: usize,
    /// The angle of the line between it and the region before it.
    pub angle: f64,
    /// That line, from the inside to the edge of the picture.
    pub boundary: [Point; 4],
    pub outline: Vec<Point>,
}

impl Region {
    pub fn contains(&self, at: Point) -> bool {
        contains(&self.outline, at)
    }
}

impl Plan {
    pub fn polar(&self, angle: f64, radius: f64) -> Point {
        around(self.centre, angle, radius)
    }

    pub fn bearing(&self, at: Point) -> f64 {
        bearing(self.centre, at)
    }

    pub fn arc(&self, radius: f64, from: f64, to: f64) -> String {
        arc(self.centre, radius, from, to)
    }

    /// The radius of the focused key's walk. Coloured ranges leave no room for it on the ring.
    pub fn walk(&self) -> f64 {
        let is_outside = self.form == Form::Virtual && self.size.mode == Mode::Key;
        if is_outside { self.band + self.rim - 9.0 } else { self.band }
    }

    /// The most room that each node can take.
    pub fn seats(&self) -> impl Iterator<Item = Area> {
        self.nodes.values().map(|spot| Area::new(spot.at, self.detail.size()))
    }

    /// The side of the partition at a point.
    pub fn side_at(&self, at: Point) -> usize {
        self.regions.iter().find(|region| region.contains(at)).map_or(0, |region| region.side)
    }

    /// The usual area of a node or client, at which its messages start and end.
    pub fn port(&self, endpoint: Endpoint) -> Option<Area> {
        Some(match endpoint {
            Endpoint::Node(node) => Area::new(self.nodes.get(&node)?.at, self.detail.usual()),
            Endpoint::Client(client) => {
                let Place { area, detail, .. } = self.clients.get(&client)?;
                area.upper(detail.usual().1)
            }
        })
    }

    /// The way of a message. It goes around other nodes, which it would otherwise seem to visit.
    pub fn way(&self, from: Endpoint, to: Endpoint) -> Option<Way> {
        let (start, end) = (self.port(from)?, self.port(to)?);
        let straight = (self.size.mode != Mode::Key).then_some(way::STRAIGHT);
        let bends = straight.into_iter().chain(way::bends(from, to));
        let mut ways = bends.filter_map(|it| Way::between(start, end, self.centre, it));
        if !self.is_routed {
            return ways.next();
        }
        let (width, height) = self.detail.usual();
        let nodes = self.nodes.values().map(|it| Area::new(it.at, (width, height)));
        let clients = self.clients.keys().filter_map(|it| self.port((*it).into()));
        let others: Vec<Area> =
            nodes.chain(clients).filter(|it| it.at != start.at && it.at != end.at).collect();
        let mut best: Option<(usize, Way)> = None;
        for way in ways {
            // Passing close to a tile is much better than passing behind it.
            let cost = |step: u8| {
                let at = way.at(f64::from(step) / 20.0);
                let nearest = others.iter().map(|it| it.distance(at)).fold(f64::MAX, f64::min);
                let is_outside = !self.size.area().holds(&Area::new(at, (20.0, 20.0)));
                if is_outside || nearest < 3.0 { 20 } else { usize::from(nearest < 14.0) }
            };
            let covered = (0..=20).map(cost).sum();
            if covered == 0 {
                return Some(way);
            }
            if best.as_ref().is_none_or(|it| covered < it.0) {
                best = Some((covered, way));
            }
        }
        best.map(|it| it.1)
    }
}
