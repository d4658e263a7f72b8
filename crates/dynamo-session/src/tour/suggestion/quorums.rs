//! The steps of the chapter on N, R and W: the same race, first with R = W = 1 and then with 2.
//! Then a put with W = 3 times out, and is read all the same.

use dynamo_core::Strictness;
use dynamo_sim::script::{OperationKind, Setting};
use dynamo_sim::trace::EventId;
use dynamo_sim::{Command, hold};

use super::facts::Facts;
use super::{CLIENTS, Mechanism, Suggestion, TourStep, request};
use crate::tour::prediction::Prediction;
use crate::trace::hold::overtaking_get;

/// The next step, unless the chapter is over.
pub(super) fn scene(facts: &Facts) -> Option<Suggestion> {
    let view = facts.view;
    let (n, r, w) = view.quorum().into();
    let held = hold::held(view).find_map(|(id, _)| Some((id, overtaking_get(view, id)?)));
    if let Some((_, (node, get))) = held.filter(|(id, _)| !facts.has_read_since(*id)) {
        let label = format!("get through {}", view.name(node));
        return Some(Suggestion::new(label, "", get).asking(Some(Prediction::Get)));
    }
    if facts.commands(&|it| matches!(it, Command::Set(Setting::W(_)))) == 0 {
        let question = "How much faster is a put that waits for only one?";
        return Some(Suggestion::with("put with R = 1 and W = 1", question, TourStep::Race));
    }
    // The next steps are the remedy for a stale read, so the reader has to have seen one.
    if r + w <= n && !facts.has_stale_read(EventId(0)) {
        let question = "What if a get arrives before the last write does?";
        return Some(Suggestion::with("hold the write again", question, TourStep::RaceAgain));
    }
    Some(if r + w <= n {
        let question = "What if put and get each wait for two?";
        Suggestion::with("repeat with R = 2 and W = 2", question, TourStep::Repeat)
            .showing(Mechanism::Overlap)
    } else {
        Suggestion::with(
            "start over with n3 down",
            "What if a strict put needs W = 3, and gets two?",
            TourStep::TimeOut,
        )
    })
}

/// The other client looks for the put that has timed out.
pub(super) fn after_timeout(facts: &Facts, put: EventId) -> Option<Suggestion> {
    let mut get = request(facts, CLIENTS[1], OperationKind::Get { not_found: None }, None);
    if let Command::Operation(it) = &mut get {
        it.strictness = Some(Strictness::Strict);
    }
    (!facts.has_read_since(put))
        .then(|| Suggestion::new("get as c2", "Can another client read a put that failed?", get))
}
