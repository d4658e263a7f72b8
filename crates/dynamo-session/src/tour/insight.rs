//! What the tour says about the picture on screen: what it shows, and why. It follows from the last
//! step and the state of the run, so it is also true after a detour.

mod cluster;
mod faults;
mod markup;
mod reads;
mod writes;

use dynamo_analysis::account::{Account, Statement};
use dynamo_analysis::overview::Mode;
use dynamo_analysis::replicas::{Notation, merged};
use dynamo_core::{Key, NodeId, RequestId, Versioning};
use dynamo_explain::claims::Words;
use dynamo_explain::phrases::clocks::version_clock;
use dynamo_explain::steps::{RunStep, StepKind, StepSubject, versions};
use dynamo_sim::view::RequestView;
use dynamo_sim::{View, english};

use crate::tour::chapter::Chapter;
use crate::tour::prediction::PredictionVerdict;
use crate::trace::shared::SharedRun;

pub use markup::{Piece, pieces, unbroken};
use markup::{VALUE, VERSION};

/// One idea: a heading and at most 40 words, including those of the verdict.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Insight {
    /// The result.
    pub heading: String,
    /// Its reason.
    pub text: String,
    /// Whether the reader has predicted it.
    pub verdict: Option<PredictionVerdict>,
    /// Whether the drawing of the quorums belongs to it.
    pub has_quorums: bool,
}

/// What an insight is made from.
struct Scene<'a> {
    run: &'a SharedRun,
    view: &'a View,
    key: &'a Key,
    chapter: Chapter,
}

impl Insight {
    fn new(heading: impl Into<String>, text: impl Into<String>) -> Self {
        Insight { heading: heading.into(), text: text.into(), ..Insight::default() }
    }

    fn with_quorums(self) -> Self {
        Insight { has_quorums: true, ..self }
    }

    /// The first screen.
    pub fn opening() -> Self {
        let text = "A shop must accept every addition to a cart, even while machines fail. So Amazon’s \
            Dynamo, simulated here, stores your basket on three nodes, its *replicas*.";
        Insight::new("A database that you are meant to break", text)
    }

    /// While the merge table is open.
    pub fn merging() -> Self {
        let text = "Dynamo cannot know what a basket means, so the client merges the siblings: \
            *semantic reconciliation*. A real client gets no common ancestor with them, so it takes \
            every item of both, their union.";
        Insight::new("The client has to decide", text)
    }

    /// The insight at the moment of a view.
    pub fn of(run: &SharedRun, view: &View, key: &Key, chapter: Chapter) -> Self {
        let (scene, steps) = (Scene { run, view, key, chapter }, &run.index().steps);
        let over = &steps.all()[..steps.over(view.moment)];
        let is_within = steps.current(view.moment) != over.len().checked_sub(1);
        let insight = match over.last() {
            _ if view.nodes.values().all(|it| !it.is_up()) => Some(Insight::new(
                "Every node is down",
                "No request can succeed until some restart. Their disks keep the data.",
            )),
            _ if is_within => {
                Some(Insight::new("Paused in the middle of a step", "Its result is still to come."))
            }
            None => Some(Insight::new(
                "Nothing has happened yet",
                "The nodes are running, and store nothing.",
            )),
            Some(_) if chapter.row().mode != Mode::Key => over
                .iter()
                .rfind(|it| !it.commands.is_empty())
                .and_then(|it| cluster::of(&scene, it)),
            Some(step) => writes::discarded(&scene).or_else(|| scene.of_key(step)),
        };
        insight
            .or_else(|| faults::state(&scene))
            .unwrap_or_else(|| Insight::new(chapter.row().heading, ""))
    }
}

impl Scene<'_> {
    fn of_key(&self, step: &RunStep) -> Option<Insight> {
        match step.kind {
            StepKind::Request | StepKind::Hint
                if step.requests.iter().any(|it| *it != step.requests[0]) =>
            {
                None
            }
            StepKind::Request
                if matches!(
                    step.subject,
                    StepSubject::Get(_) | StepSubject::Siblings | StepSubject::GetFailed
                ) =>
            {
                reads::get(self, self.request(step)?)
            }
            StepKind::Request | StepKind::Hint => writes::put(self, self.request(step)?),
            StepKind::Handoff => writes::handoff(self, step),
            StepKind::ReadRepair | StepKind::Comparison | StepKind::Repair => {
                reads::repair(self, step)
            }
            _ => faults::of(self, step),
        }
    }

    fn request(&self, step: &RunStep) -> Option<&RequestView> {
        self.view.requests.get(step.requests.first()?).map(|it| &**it)
    }

    fn account(&self, request: &RequestView) -> Option<Account> {
        Account::of(self.run.get().trace(), self.view, request.started.request)
    }

    /// The sentence on why a request failed, unless `is_wanted` rejects its causes.
    fn failure(
        &self,
        request: &RequestView,
        is_wanted: fn(&[Statement]) -> bool,
    ) -> Option<String> {
        let account = self.account(request)?;
        let failure = account.failure(self.run.get().trace(), self.view);
        let summary = Words::of(&account, self.view)
            .summary(&failure.filter(|it| is_wanted(&it.decisive))?, 2)?;
        Some(summary.capitalized() + ".")
    }

    /// Nodes as part of a sentence.
    fn names(&self, nodes: &[NodeId]) -> String {
        let names: Vec<String> = nodes.iter().map(|it| self.view.name(*it)).collect();
        english::listed(&names)
    }

    /// Versions as part of a sentence. The page draws each as its chip.
    fn versions(&self, puts: &[RequestId]) -> String {
        let name = |put: &RequestId| versions(self.view, self.key, &mut [*put].into_iter());
        let names: Vec<String> =
            puts.iter().map(|it| format!("{VERSION}{}{VERSION}", name(it))).collect();
        english::listed(&names)
    }

    /// A version with its value.
    fn valued(&self, put: RequestId) -> String {
        format!(
            "{VERSION}{}{VALUE}{VERSION}",
            versions(self.view, self.key, &mut [put].into_iter())
        )
    }

    /// Versions with their vector clocks, unless those are too long for a sentence.
    fn clocks(&self, puts: &[RequestId]) -> Option<String> {
        let (latest, run) = (merged(self.view, self.key), self.run.get());
        let (notation, mut all) = (Notation::of(run.trace(), self.view, self.key), Vec::new());
        for put in puts {
            let clock = version_clock(&notation, &latest, &latest.dot_of(*put)?);
            all.push(format!("{} {clock}", self.versions(&[*put])).replace(' ', "\u{a0}"));
        }
        Some(all.join(", ")).filter(|it| it.split_whitespace().count() <= 5)
    }

    /// Whether a node's own replica has a version.
    fn has(&self, node: NodeId, put: RequestId) -> bool {
        self.view.nodes[&node].replica(self.key).is_some_and(|it| it.dot_of(put).is_some())
    }

    fn has_contexts(&self) -> bool {
        self.chapter.has_contexts() && self.view.settings.config.versions == Versioning::Dotted
    }

    fn down(&self) -> Vec<NodeId> {
        self.view.nodes.iter().filter(|(_, it)| !it.is_up()).map(|(id, _)| *id).collect()
    }
}
