//! Texts for running on until an event happens.

use dynamo_explain::phrases::text::instant;
use dynamo_explain::phrases::until::until;
use dynamo_sim::Time;
use dynamo_sim::trace::Condition;
use dynamo_sim::transcript::TranscriptRow;

/// Says that the event must involve this node.
pub fn with_node(node: impl std::fmt::Display) -> String {
    format!("involving {node}")
}

fn said(condition: &Condition) -> String {
    let words = until(condition.name).map_or(condition.name, |(_, words)| words);
    let node = condition.node.map(|node| format!(", {}", with_node(node)));
    format!("{words}{}", node.unwrap_or_default())
}

/// Says how far a search has come.
pub fn searching(known: Time, bound: Time) -> String {
    format!("No match up to {} of {}", instant(known), instant(bound))
}

/// Says that the event has happened.
pub(crate) fn reached(condition: &Condition, at: Time, row: Option<&TranscriptRow>) -> String {
    let event = row.map(|row| format!(" ({} {})", super::who(&row.who), row.what));
    format!(
        "{at}: {condition}{event}.",
        at = instant(at),
        condition = said(condition),
        event = event.unwrap_or_default()
    )
}

/// Says that the event did not happen before the end of the search.
pub(crate) fn not_before(condition: &Condition, bound: Time) -> String {
    format!(
        "No match for “{}” up to {}. Press “Run” to search further.",
        said(condition),
        instant(bound)
    )
}
