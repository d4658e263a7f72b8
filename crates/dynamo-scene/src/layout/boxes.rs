//! Two or three data centres as boxes, in place of the ring of One key.
//!
//! ```text
//! | name        clients |      | name        clients |   header
//! |                     |      |                     |   outer lane: between a client and its nodes
//! | [n1]   [n4]   [n7]  | 35ms | [n2]   [n5]   [n8]  |   row
//! |                     |      |                     |   inner lane: between the nodes of one box
//!                                                        corridor: between boxes
//!               | [n3]   [n6]   [n9]  |                  a box below the corridor is mirrored
//! ```
//!
//! The places depend only on the size, the membership and the key, so no request or fault moves a
//! node. `members.rs` says what each box holds, `fit.rs` in how much detail, `frames.rs` where the
//! boxes and their links go, `seats.rs` where their nodes and clients go, and `ways.rs` how messages
//! travel.

mod fit;
mod frames;
mod members;
mod seats;
mod ways;

use dynamo_analysis::overview::Mode;
use dynamo_core::{Endpoint, NodeId};
use dynamo_sim::View;
use dynamo_sim::data_centres::DataCentre;
use dynamo_sim::links::Cuts;
use dynamo_sim::reach::Sides;

use super::area::Area;
use super::detail::Detail;
use super::lens::Emphasis;
use super::nodes::Form;
use super::plan::Plan;
use super::{Size, arrange};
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
    corridor: Area,
    /// The rooms outside the boxes for the clients that belong to none, the best first.
    outskirts: Vec<Area>,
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
    row: Area,
    /// 1 if the corridor is below it, and -1 if that is above it.
    facing: f64,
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
    pub(crate) fn allow(&self, endpoint: Endpoint, area: &Area) -> bool {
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
    fn outer_lane(&self) -> f64 {
        self.header.gaps(&self.row).1
    }

    /// The height between its row and the corridor.
    fn inner_lane(&self) -> f64 {
        (edge(&self.frame, self.facing) - edge(&self.row, self.facing)).abs()
    }
}

/// The bottom of an area for the direction 1, and its top for -1.
fn edge(area: &Area, direction: f64) -> f64 {
    area.at.y + direction * area.height / 2.0
}

/// The plan of a view with two or three data centres, unless the picture is too small for boxes.
pub(super) fn place(view: &View, size: Size) -> Option<Plan> {
    if size.mode != Mode::Key {
        return None;
    }
    let members = members::of(view, size.lens.map(|lens| lens.key))?;
    let fit = fit::choose(&members, size)?;
    let mut boxes = frames::place(&members, &fit, size);
    let nodes = seats::of_nodes(&members, &fit, &boxes);
    let clients = seats::of_clients(view, size, &mut boxes);
    let small: Vec<NodeId> = members.iter().flat_map(|own| own.small(fit.tiles)).collect();
    let dots = if fit.small == Detail::Dot { small.len() } else { 0 };
    Some(Plan {
        size,
        form: Form::Boxes,
        detail: fit.detail,
        emphasis: Emphasis::of_small(small, fit.small),
        centre: boxes.corridor.at,
        band: 0.0,
        half: 0.0,
        rim: 0.0,
        orbit: 0.0,
        order: nodes.keys().map(|node| (0.0, *node)).collect(),
        is_routed: arrange::is_routed(view, nodes.len() - dots),
        nodes,
        clients,
        sides: Sides::of(view),
        regions: Vec::new(),
        line: Some(frames::key_line(size)),
        boxes: Some(boxes),
        drawn: Default::default(),
        ways: Default::default(),
    })
}
