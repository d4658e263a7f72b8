//! The message diagram. Each node's line has the colour of the version that it stores, a request is
//! a span with its result, and messages are arrows.
//!
//! `read.rs` selects the events, and `paint.rs` draws them. Between the two, `page.rs` fits whole
//! requests into a size.

mod groups;
mod marks;
mod page;
mod paint;
mod read;
mod rungs;

use dynamo_analysis::pick::Pick;
use dynamo_sim::trace::EventId;

pub use page::Page;
pub use paint::Context;
pub use read::{Events, Scope};

use crate::shape::Point;

/// Something in the picture that leads to a moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Thing {
    /// The events that it stands for, in order.
    pub events: Vec<EventId>,
    /// What it picks.
    pub pick: Option<Pick>,
    /// Where it begins.
    pub from: Point,
    /// Where it ends.
    pub to: Point,
}

impl Thing {
    /// How far a point is from it, and how much of its length lies before that place.
    pub(crate) fn distance(&self, point: Point) -> (f64, f64) {
        let (dx, dy) = (self.to.x - self.from.x, self.to.y - self.from.y);
        let square = dx * dx + dy * dy;
        let along = (point.x - self.from.x) * dx + (point.y - self.from.y) * dy;
        let share = if square > 0.0 { (along / square).clamp(0.0, 1.0) } else { 0.0 };
        (point.distance(self.from.shifted(dx * share, dy * share)), share)
    }
}
