//! What happens in the steps that students predict. An edit elsewhere can change that, and only the
//! author can tell whether the ticked answer is still right.

use dynamo_core::NodeId;
use dynamo_core::collections::sorted;

use super::outline::{Outline, Role};
use crate::selection::look::Look;
use crate::trace::shared::SharedRun;
use crate::trace::stops;

/// A step with a prediction, and its result.
#[derive(Clone, Debug, PartialEq)]
pub struct Predicted {
    /// The step, from 0.
    pub step: usize,
    /// The run's own caption of it.
    pub caption: String,
    nodes: Vec<NodeId>,
    prompt: String,
    /// The number of earlier steps with the same prompt.
    repetition: usize,
}

impl Predicted {
    /// Those of a run.
    pub fn all(run: &SharedRun) -> Vec<Predicted> {
        let mut all = Vec::<Predicted>::new();
        let asks = |comment: &String| comment.contains("part=predict");
        if !run.get().script().lines.iter().flat_map(|line| &line.comments).any(asks) {
            return all;
        }
        // An author's caption would hide the run's own.
        let bare = run.copy();
        bare.annotate(&run.get().script().without_comments());
        for (index, item) in Outline::of(run, Look::default()).items.into_iter().enumerate() {
            let (step, prompt) = (&run.index().steps.all()[index], item.question.prompt);
            if item.question.role == Role::Predict && !prompt.is_empty() {
                let view = run.get().view_at(stops::step(run, step));
                let caption = bare.caption(&view, Some(step.record));
                all.push(Predicted {
                    step: index,
                    caption: caption.map_or_else(|| step.label.clone(), |caption| caption.text),
                    nodes: sorted(step.nodes.clone()),
                    repetition: all.iter().filter(|earlier| earlier.prompt == prompt).count(),
                    prompt,
                });
            }
        }
        all
    }

    /// Whether both have the same question, wherever its step has moved.
    pub fn asks_like(&self, other: &Predicted) -> bool {
        self.prompt == other.prompt && self.repetition == other.repetition
    }

    /// Whether they have the same question and different results.
    pub fn contradicts(&self, other: &Predicted) -> bool {
        self.asks_like(other) && (self.caption != other.caption || self.nodes != other.nodes)
    }

    /// What the author is asked.
    pub fn request(&self) -> String {
        format!(
            "Step {} now has another result. Check the answer of its prediction.",
            self.step + 1
        )
    }
}
