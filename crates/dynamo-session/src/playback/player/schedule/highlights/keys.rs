//! The keys that move: in All keys every write that is drawn, and beside the Merkle view a batch.

use dynamo_analysis::gossip;
use dynamo_analysis::overview::{Mode, is_new_to};
use dynamo_core::Endpoint;
use dynamo_core::id::Subject;
use dynamo_explain::phrases::overview::news;
use dynamo_explain::steps::StepKind;

use super::super::features::feature;
use super::{Feature, Flight, Highlight, Showing, is_left_to_trees};
use crate::trace::shared::SharedRun;

/// A step with this many requests is a batch. Two are a conflict.
const BATCH: usize = 3;

/// One highlight for each message. Their captions have no counts, which would change meanwhile.
pub(crate) fn writes(showing: &Showing<'_>, run: &SharedRun, flights: &[Flight]) -> Vec<Highlight> {
    let played = run.get();
    let mut cursor = played.cursor();
    let highlight = |flight: &Flight| {
        let (name, message) = played.trace().message(flight.id)?;
        let captioned = |feature, text: &str| {
            Some(Highlight::new(flight.start, flight.end, feature, text.into()))
        };
        if is_in_batch(run, &name.subject) {
            return captioned(Feature::Batch, "Each key has its own replicas.");
        }
        if showing.watched.mode != Mode::Keys || is_left_to_trees(showing, message) {
            return None;
        }
        let (Some(write), Endpoint::Node(to)) = (message.as_write(), name.to) else { return None };
        cursor.seek(&played, flight.start);
        let view = Some(cursor.view()).filter(|view| is_new_to(view, to, write))?;
        match (feature(view, message, false), &name.subject) {
            (Some(Feature::Hint), _) => captioned(Feature::Hint, "A fallback is sent a hint."),
            (Some(Feature::Handoff), _) => {
                captioned(Feature::Handoff, "Hints travel to their owners.")
            }
            (Some(Feature::Repair), Subject::Request(_)) => {
                captioned(Feature::Repair, "Read repair updates a replica.")
            }
            (Some(Feature::Repair), _) => {
                captioned(Feature::Repair, "Anti-entropy copies the keys that differ.")
            }
            (_, Subject::Request(_)) => {
                let replicas =
                    run.caption_in(Mode::Keys, view, None, showing.watched.viewer(), None, None)?;
                captioned(Feature::Write, &replicas)
            }
            _ => {
                let change = news(view, &gossip::latest(view)?.change);
                captioned(Feature::Transfer, &format!("{change}. Keys travel to their new owners."))
            }
        }
    };
    flights.iter().filter_map(highlight).collect()
}

fn is_in_batch(run: &SharedRun, subject: &Subject) -> bool {
    let Subject::Request(request) = subject else { return false };
    let steps = run.index().steps.all().iter().rev();
    let mut batches =
        steps.filter(|step| step.kind == StepKind::Request && step.requests.len() >= BATCH);
    !run.index().is_scripted(*request) || batches.any(|step| step.requests.contains(request))
}
