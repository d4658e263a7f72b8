//! What a question of "Why?" is about.

use dynamo_analysis::causality::Question;
use dynamo_check::diagnosis::Diagnosis;
use dynamo_core::{ClientId, Key, RequestId};
use dynamo_explain::walkthrough::sources::{Sources, flag, result};
use dynamo_explain::walkthrough::{Story, Walkthrough};
use dynamo_sim::View;

use crate::trace::shared::SharedRun;

/// The request whose result is in question, or whose write was lost.
pub fn request(run: &SharedRun, question: &Question) -> Option<RequestId> {
    match flag(&run.audit(), question) {
        Some(flag) => Some(flag.request),
        None => Some(result(&run.get(), question)?.0),
    }
}

/// The request with a name such as `c1.2`.
pub fn request_named(name: &str) -> Option<RequestId> {
    let (client, operation) = name.strip_prefix('c')?.split_once('.')?;
    Some(RequestId { client: ClientId(client.parse().ok()?), operation: operation.parse().ok()? })
}

/// The key of the request that a question is about.
pub(crate) fn key(run: &SharedRun, question: &Question) -> Option<Key> {
    run.index().key_of(request(run, question)?).cloned()
}

impl SharedRun {
    /// The steps of a request in a view of this run, unless it has not begun.
    pub fn walkthrough(&self, view: &View, request: RequestId) -> Option<Walkthrough> {
        self.with_sources(|sources| Walkthrough::of(sources, view, request))
    }

    /// The answer to a question, with the faults that replays confirm.
    pub fn story(&self, focus: Option<&Key>, question: &Question) -> Story {
        self.story_with(&self.find_diagnosis(question), focus, question)
    }

    /// The answer to a question before its replays have run, and so without its faults.
    pub(crate) fn story_draft(&self, focus: Option<&Key>, question: &Question) -> Story {
        self.story_with(&Diagnosis::default(), focus, question)
    }

    fn story_with(&self, diagnosis: &Diagnosis, focus: Option<&Key>, question: &Question) -> Story {
        let letters = self.index().letters(key(self, question).as_ref().or(focus));
        self.with_sources(|sources| Story::of(sources, &letters, question, diagnosis))
    }

    fn with_sources<T>(&self, explain: impl FnOnce(&Sources<'_>) -> T) -> T {
        let index = self.index();
        explain(&Sources {
            run: &self.get(),
            audit: &self.audit(),
            steps: index.steps.all(),
            outages: &index.outages,
            commands: &index.acts,
            start: self.start(),
        })
    }
}
