//! The places of the boxes of data centres, as `boxes.rs` has chosen them.

use dynamo_core::{Endpoint, NodeId};
use dynamo_sim::data_centres::DataCentre;
use dynamo_sim::links::Cuts;
use dynamo_sim::reach::Sides;

use super::area::Area;
use crate::shape::Point;

/// The font size of a data centre's name.
pub(crate) const NAME_FONT: f64 = 14.0;
/// The width of the sign after that name, which says that it can be pressed.
pub(crate) const MENU_WIDTH: f64 = 22.0;

/// The height that a lane keeps when a tile grows.
const KEPT_LANE: f64 = 14.0;

pub(crate) struct Boxes {
    pub sites: Vec<Site>,
    pub links: Vec<Link>,
    /// The band that the rows of all boxes face.
    pub(super) corridor: Area,
    /// The rooms outside the boxes for the clients that belong to none, the best first.
    pub(super) outskirts: Vec<Area>,
}

/// The box of one data centre.
pub(crate) struct Site {
    /// What stands in it, which includes nodes that have left and are still drawn.
    pub centre: DataCentre,
    pub frame: Area,
    /// The room of its name and its clients.
    pub header: Area,
    pub name: Area,
    /// The room of its nodes.
    pub(super) row: Area,
    /// 1 if the corridor is below it, and -1 if that is above it.
    pub(super) facing: f64,
}

/// The line between two boxes.
pub(crate) struct Link {
    /// The indices of their sites.
    pub ends: [usize; 2],
    pub line: Vec<Point>,
    /// The room of their delay, which lies on the line.
    pub label: Area,
}

impl Boxes {
    /// The box that a node or a client stands in.
    pub(crate) fn site_of(&self, endpoint: Endpoint) -> Option<&Site> {
        self.sites.iter().find(|site| site.centre.has(endpoint))
    }

    /// Whether a partition separates a box from all others.
    pub(crate) fn is_cut_off(&self, site: &Site, cuts: &Cuts) -> bool {
        site.centre.is_cut_off(self.sites.iter().map(|other| &other.centre), cuts)
    }

    /// The areas of the names and the delays, which nothing may cover.
    pub(crate) fn labels(&self) -> impl Iterator<Item = Area> {
        let names = self.sites.iter().map(|site| site.name);
        names.chain(self.links.iter().map(|link| link.label))
    }

    /// Whether a partition runs through a box.
    pub(crate) fn are_divided(&self, sides: &Sides) -> bool {
        let are_apart = |[one, other]: &[NodeId; 2]| sides.side(*one) != sides.side(*other);
        self.sites.iter().any(|site| site.centre.nodes.array_windows().any(are_apart))
    }

    /// Whether a tile may grow to an area. It stays in its box, and leaves room in the lanes.
    pub(crate) fn lets_tile_grow_to(&self, endpoint: Endpoint, area: &Area) -> bool {
        let Some(site) = self.site_of(endpoint) else { return false };
        let room = match endpoint {
            Endpoint::Client(_) => site.header,
            Endpoint::Node(_) => {
                let spare = (site.outer_lane().min(site.inner_lane()) - KEPT_LANE).max(0.0);
                Area::new(site.row.at, (site.row.width, site.row.height + 2.0 * spare))
            }
        };
        room.grown(0.01).holds(area) && !site.name.overlaps(area)
    }
}

impl Site {
    /// The height between its header and its row.
    pub(super) fn outer_lane(&self) -> f64 {
        self.header.gaps(&self.row).1
    }

    /// The height between its row and the corridor.
    pub(super) fn inner_lane(&self) -> f64 {
        (edge(&self.frame, self.facing) - edge(&self.row, self.facing)).abs()
    }
}

/// The bottom of an area for the direction 1, and its top for -1. With a site's `facing`, that is the
/// edge toward the corridor.
pub(super) fn edge(area: &Area, direction: f64) -> f64 {
    area.at.y + direction * area.height / 2.0
}
