//! The question that each chapter asks before one of its steps. No answer is recorded as the right
//! one: the run decides, so the verdict also holds after a detour.

use dynamo_analysis::replicas::merged;
use dynamo_core::{Key, NodeId, RequestId};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Moment, View};
use serde::{Deserialize, Serialize};

use crate::trace::shared::SharedRun;

/// What the reader is asked to predict.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Prediction {
    /// Whether a put succeeds.
    Put,
    /// Whether a get returns the latest version.
    Get,
    /// Which of two puts is kept, the earlier one first.
    Survivor([RequestId; 2]),
    /// Who gives an empty replica the key back.
    Repair(NodeId),
    /// How many keys move.
    Moved,
    /// How many nodes notice a crash.
    Noticed,
}

/// How an answer compares with what has happened.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PredictionVerdict {
    /// Whether it came true.
    pub is_right: bool,
    /// A sentence that says whether the prediction came true, and which answer did.
    pub text: String,
}

/// The verdict on an answer, and the result that it is about.
#[derive(Debug, PartialEq)]
pub(crate) struct Guess {
    pub verdict: PredictionVerdict,
    pub run: SharedRun,
    pub end: Moment,
}

/// A guess without its run, for the page that reopens that run after a reload.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct StoredGuess {
    pub(crate) verdict: PredictionVerdict,
    pub(crate) end: Moment,
}

impl Guess {
    /// The verdict, while that result is the last one on screen.
    pub(crate) fn at(&self, run: &SharedRun, now: Moment) -> Option<PredictionVerdict> {
        let steps = &run.index().steps;
        let is_shown = steps.over(now) == steps.over(self.end)
            && run.get().script().lines == self.run.get().script().lines;
        is_shown.then(|| self.verdict.clone())
    }
}

impl Prediction {
    /// It names the step too, because the answers replace the step's button.
    pub fn question(self) -> &'static str {
        match self {
            Prediction::Put => "c1 adds an item. What happens to its put?",
            Prediction::Get => {
                "c2 reads there, and that node asks all three. Which basket does c2 get?"
            }
            Prediction::Survivor(_) => "The network heals. Which write survives?",
            Prediction::Repair(_) => "c1 reads the basket. Who refills the empty replica?",
            Prediction::Moved => "A node joins. How many of the keys have to move?",
            Prediction::Noticed => "A request needs that node. Who learns that it is down?",
        }
    }

    /// The answers to choose from.
    pub fn answers(self) -> &'static [&'static str] {
        match self {
            Prediction::Put => &["it succeeds", "it fails"],
            Prediction::Get => &["the new one", "the old one"],
            Prediction::Survivor(_) => &["earlier", "later", "both"],
            Prediction::Repair(_) => &["nobody", "the client", "the coordinator"],
            Prediction::Moved => &["a few", "half", "most"],
            Prediction::Noticed => &["all nodes", "the replicas", "one node"],
        }
    }

    /// The verdict on an answer, given the states before and after the step.
    pub fn verdict(
        self,
        answer: usize,
        before: &View,
        after: &View,
        key: &Key,
    ) -> PredictionVerdict {
        let outcome = self.outcome(before, after, key);
        let is_right = outcome == Some(answer);
        let text = match outcome.map(|it| self.answers()[it]) {
            Some(it) if is_right => format!("As you predicted: {it}."),
            Some(it) => format!("The run says otherwise: {it}."),
            None => "None of the options came true.".into(),
        };
        PredictionVerdict { is_right, text }
    }

    /// The answer that has come true, if any.
    fn outcome(self, before: &View, after: &View, key: &Key) -> Option<usize> {
        let ended = || {
            let new = after.requests.values().filter(|it| {
                it.started.key == *key && before.requests.get(&it.started.request).is_none()
            });
            Some(&new.min_by_key(|it| it.event)?.ended.as_ref()?.1)
        };
        match self {
            Prediction::Put => Some(usize::from(*ended()? != Ended::Stored)),
            Prediction::Get => {
                let Ended::Found { siblings } = ended()? else { return None };
                let latest = before.minted.get(key)?.last()?;
                siblings.first()?;
                Some(usize::from(siblings.iter().all(|it| it.request != *latest)))
            }
            Prediction::Survivor(puts) => {
                let kept = merged(after, key);
                let [earlier, later] = puts.map(|it| usize::from(kept.dot_of(it).is_some()));
                (earlier + 2 * later).checked_sub(1)
            }
            Prediction::Repair(node) => {
                Some(if after.nodes.get(&node)?.replica(key).is_some() { 2 } else { 0 })
            }
            Prediction::Moved => {
                let keys = before.minted.keys();
                let moved = keys.filter(|it| before.primaries(it) != after.primaries(it)).count();
                Some((3 * moved).checked_div(before.minted.len())?.min(2))
            }
            Prediction::Noticed => {
                let up = || after.nodes.iter().filter(|(_, node)| node.is_up());
                let replicas = after.primaries(key);
                let are_replicas =
                    up().all(|(id, node)| replicas.contains(id) != node.suspects.is_empty());
                match up().filter(|(_, node)| !node.suspects.is_empty()).count() {
                    aware if aware == up().count() => Some(0),
                    1 => Some(2),
                    _ => are_replicas.then_some(1),
                }
            }
        }
    }
}
