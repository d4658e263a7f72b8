//! A line of an explanation.

use dynamo_analysis::pick::Pick;
use dynamo_core::Endpoint;
use dynamo_sim::trace::EventId;

/// A link in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Told {
    /// The event.
    pub id: EventId,
    /// The messages that carried it on.
    pub ways: Vec<EventId>,
    /// Who did it; an act is nobody's.
    pub who: Option<Endpoint>,
    /// What it picks.
    pub pick: Option<Pick>,
    /// The sentence.
    pub text: String,
}
