//! The gossip that matters: it brings a membership change to a node, or is lost on the way there.

use dynamo_core::NodeId;
use dynamo_core::membership::Stamp;
use dynamo_sim::trace::EventId;
use dynamo_sim::{Moment, View};

use crate::condition::has_departed;

/// A caption names at most this many hops.
const MOST_NAMED: usize = 3;

/// A message from a node that knows of a change to one that does not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GossipHop {
    /// The change.
    pub stamp: Stamp,
    /// The node that knows.
    pub from: NodeId,
    /// The node that does not.
    pub to: NodeId,
    /// The record that sends the message.
    pub message: EventId,
    /// When it is sent.
    pub start: Moment,
    /// When the receiver has stored the change, or the message is lost.
    pub end: Moment,
    /// Whether it is lost.
    pub is_lost: bool,
}

impl GossipHop {
    /// The caption of more hops than can be named.
    pub const MANY: &str = "The gossip continues.";

    /// Whether it has begun and not ended at a moment.
    pub fn is_in_flight(&self, now: Moment) -> bool {
        (self.start..self.end).contains(&now)
    }

    /// Who tells whom in hops that overlap.
    pub fn caption(view: &View, hops: &[GossipHop]) -> String {
        if hops.len() > MOST_NAMED {
            return GossipHop::MANY.into();
        }
        let sentence = |hop: &GossipHop| {
            let verb = if hop.is_lost { "cannot reach" } else { "tells" };
            let aside = if has_departed(view, hop.from) { ", which has left," } else { "" };
            format!("{}{aside} {verb} {}.", view.name(hop.from), view.name(hop.to))
        };
        hops.iter().map(sentence).collect::<Vec<_>>().join(" ")
    }
}
