//! Parts of a picture of the default size. The page draws at the size of its screen.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::Endpoint;
use dynamo_sim::{Trace, TraceEvent, View};

use crate::compare::{self, Aspect};
use crate::layout::area::Area;
use crate::layout::{BAND, CENTRE, Detail, HEIGHT, Layout, Size, WIDTH, Way, around, way};
use crate::phrases::told::Told;
use crate::pick::Pick;
use crate::shape::{Item, Point, number};
use crate::stage::{
    Counted, Drawing, Knife, Lasso, Layer, Quorums, in_crowd_at, knife_at, lasso_at, marks_at,
};

/// The height of a row below the ring.
pub const CLIENTS: f64 = 592.0;

/// A place at an angle and a distance from [`CENTRE`].
pub fn polar(angle: f64, radius: f64) -> Point {
    around(CENTRE, angle, radius)
}

impl Layout {
    /// Whether nodes are drawn at their tokens.
    pub fn is_on_ring(&self) -> bool {
        self.orbit >= self.band()
    }

    /// The radius of the ring.
    pub fn band(&self) -> f64 {
        BAND
    }

    /// Whether the nodes stand so close that their values are left out.
    pub fn is_crowded(&self) -> bool {
        self.radius < Detail::Small.reach()
    }

    /// Whether a node has room for its name.
    pub fn holds_names(&self) -> bool {
        self.radius >= Detail::Name.reach()
    }

    /// The place of a node or a client, and how far it reaches.
    pub fn rim(&self, endpoint: Endpoint) -> Option<(Point, f64)> {
        match endpoint {
            Endpoint::Node(node) => self.nodes.get(&node).map(|spot| (spot.at, self.radius)),
            Endpoint::Client(client) => self.clients.get(&client).map(|at| (*at, 2.0)),
        }
    }

    /// A way from rim to rim; none if one of them is not on the stage.
    pub fn way(&self, from: Endpoint, to: Endpoint) -> Option<Way> {
        let area = |it| self.rim(it).map(|(at, radius)| Area::new(at, (radius, radius)));
        Way::between(area(from)?, area(to)?, CENTRE, way::bends(from, to)[0])
    }
}

/// The SVG attribute `viewBox` of every scene.
pub fn view_box() -> String {
    format!("0 0 {} {}", number(WIDTH), number(HEIGHT))
}

/// The cut that a stroke between two places means, if it means one: the line through both crosses
/// the ring and leaves nodes on both sides.
pub fn knife(view: &View, from: Point, to: Point) -> Option<Knife> {
    knife_at(view, Size::default(), from, to)
}

/// What a stroke goes around, if it comes back to where it began.
pub fn lasso(view: &View, line: &[Point]) -> Option<Lasso> {
    lasso_at(view, Size::default(), line)
}

/// A mark at each of some.
pub fn marks(view: &View, these: &[Endpoint]) -> Vec<Item> {
    marks_at(view, Size::default(), these)
}

/// The message of a crowd that is nearest to a place, within reach.
pub fn in_crowd(view: &View, place: Point, reach: f64) -> Option<Pick> {
    in_crowd_at(view, Size::default(), place, reach)
}

/// What an explanation adds to the ring of a view: the nodes that counted for the last request in it.
pub fn on_the_ring(view: &View, trace: &Trace, told: &[Told]) -> Vec<Item> {
    let last = told.iter().rev().find_map(|it| match trace.get(it.id)?.event {
        TraceEvent::OperationEnded { request, .. } => view.requests.get(&request),
        _ => None,
    });
    let Some(started) = last.map(|it| &it.started) else { return Vec::new() };
    let counted = Counted::of(trace, view, started.request);
    let quorums = match started.access {
        dynamo_sim::trace::Access::Get { .. } => Quorums { write: None, read: counted },
        _ => Quorums { write: counted, read: None },
    };
    let drawing =
        Drawing { focus: Some(&started.key), quorums: Some(&quorums), ..Drawing::of(view) };
    let items = drawing.layers([Layer::Nodes, Layer::Holds]).into_iter().flatten();
    items.filter(|it| it.class.starts_with("quorum-")).collect()
}

/// Marks whatever differs on a ring: the nodes and the clients that have to do with it.
pub fn difference_marks(view: &View, differences: &[Aspect]) -> Vec<Item> {
    compare::marks_at(view, Size::default(), differences)
}
