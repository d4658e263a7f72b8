//! The gossip that matters: it brings a membership change to a node, or is lost on the way there.

use dynamo_core::NodeId;
use dynamo_core::membership::Stamp;
use dynamo_sim::Moment;
use dynamo_sim::trace::EventId;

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
    /// Whether it has begun and not ended at a moment.
    pub fn is_in_flight(&self, now: Moment) -> bool {
        (self.start..self.end).contains(&now)
    }
}
