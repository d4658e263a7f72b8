//! What happens in the steps that students predict. An edit elsewhere can change that, and only the
//! author can tell whether the ticked answer is still right.

use dynamo_core::{Sibling, wire};
use dynamo_explain::steps::RunStep;
use dynamo_explain::steps::naming::{Naming, Style};
use dynamo_explain::steps::outcome::Report;
use dynamo_sim::View;
use dynamo_sim::trace::Ended;

use super::outline::{Outline, StepRole};
use crate::selection::arrangement::Arrangement;
use crate::trace::shared::SharedRun;
use crate::trace::stops;

/// A step with a prediction, and its result.
#[derive(Clone, Debug, PartialEq)]
pub struct Predicted {
    /// The step, from 0.
    pub step: usize,
    /// The run's own caption of it.
    pub caption: String,
    pub(crate) outcome: Outcome,
}

/// A question and the result of its step, as hashes that do not depend on where the step is.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Outcome {
    pub question: u64,
    pub result: u64,
}

impl Outcome {
    /// The line that stores the outcome.
    pub(crate) fn print(self) -> String {
        format!("{} {}", self.question, self.result)
    }

    /// Reads a line that [`Outcome::print`] has written.
    pub(crate) fn parse(line: &str) -> Option<Outcome> {
        let (question, result) = line.split_once(' ')?;
        Some(Outcome { question: question.parse().ok()?, result: result.parse().ok()? })
    }

    /// Whether both have the same question and different results.
    pub(crate) fn contradicts(self, other: Outcome) -> bool {
        self.question == other.question && self.result != other.result
    }
}

impl Predicted {
    /// The steps of a run that have a prediction, each with its result.
    pub fn all(run: &SharedRun) -> Vec<Predicted> {
        let mut all = Vec::<Predicted>::new();
        let asks = |comment: &String| comment.contains("part=predict");
        if !run.get().script().lines.iter().flat_map(|line| &line.comments).any(asks) {
            return all;
        }
        // An author's caption would hide the run's own.
        let bare = run.copy();
        bare.annotate(&run.get().script().without_comments());
        // The hashes are stored, and a run with a question reopens with letters.
        bare.set_labels(&Default::default());
        for (index, item) in Outline::of(run, Arrangement::default()).items.into_iter().enumerate()
        {
            let (step, prompt) = (&run.index().steps.all()[index], item.question.prompt);
            if item.question.role == StepRole::Predict && !prompt.is_empty() {
                let view = bare.get().view_at(stops::step(run, step));
                let caption = bare.caption(&view, Some(step.record));
                let caption = caption.map_or_else(|| step.label.clone(), |caption| caption.text);
                let mut question = wire::hash(prompt.as_str()).0;
                // Several steps may have the same prompt.
                while all.iter().any(|earlier| earlier.outcome.question == question) {
                    question = question.wrapping_add(1);
                }
                let outcome =
                    Outcome { question, result: wire::hash(facts(run, step, &view).as_str()).0 };
                all.push(Predicted { step: index, caption, outcome });
            }
        }
        all
    }

    /// What the author is asked.
    pub fn request(&self) -> String {
        format!(
            "Step {} now has another result. Check the answer of its prediction.",
            self.step + 1
        )
    }
}

/// The result of a step, in no words that can change. Its hash is stored, and so is a step's label.
fn facts(run: &SharedRun, step: &RunStep, view: &View) -> String {
    let (played, audit) = (run.get(), run.audit());
    let value = |sibling: &Sibling| sibling.text().map_or("-".into(), |text| format!("={text}"));
    let mut facts = vec![step.label.clone(), step.failures.to_string()];
    for node in &step.nodes {
        facts.push(node.to_string());
        let disk = view.nodes.get(node).into_iter().flat_map(|state| state.disk.iter());
        for (_, stored) in disk.filter(|(slot, _)| Some(&slot.key) == step.key.as_ref()) {
            facts.extend(stored.siblings().map(|(_, sibling)| format!("{node}{}", value(sibling))));
        }
    }
    if let [id] = step.requests[..]
        && let Some(report) =
            Report::of(played.trace(), &audit, Naming::new(view, Style::Letters), id)
    {
        facts.push(format!("{} {}", report.flag().is_some(), audit.concurrent(id).len()));
        match view.requests.get(&id).and_then(|request| request.ended.as_ref()) {
            Some((_, Ended::Found { siblings }, _)) => facts.extend(siblings.iter().map(value)),
            Some((_, Ended::Stored, end)) => {
                facts.extend(report.fallbacks().iter().map(ToString::to_string));
                let discards = audit.discards(end.0 as usize + 1).iter();
                let own = discards.filter(|discard| [discard.write, discard.winner].contains(&id));
                facts.extend(own.map(|discard| (discard.winner == id).to_string()));
            }
            _ => {}
        }
    }
    facts.sort_unstable();
    facts.join("\n")
}
