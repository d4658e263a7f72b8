//! Questions that a script has and its lesson lacks, because an edit has removed their steps.

use dynamo_explain::steps::notes::Note;

use super::{Outline, StepQuestion, StepRole};
use crate::trace::shared::SharedRun;

impl Outline {
    /// The exercises and predictions of the run's script that none of its steps asks.
    pub fn dropped_questions(&self, run: &SharedRun) -> Vec<StepQuestion> {
        // The remaining steps may still come.
        if run.is_partial() {
            return Vec::new();
        }
        let run = run.get();
        let comments = run.script().lines.iter().flat_map(|line| &line.comments);
        let mut dropped: Vec<StepQuestion> = comments
            .filter_map(|comment| Note::parse(comment))
            .map(|(_, note)| StepQuestion::read(&note.question))
            .filter(|question| question.role != StepRole::Watch)
            .collect();
        for asked in self.items.iter().map(|item| &item.question) {
            let is_asked = |it: &StepQuestion| it.role == asked.role && it.prompt == asked.prompt;
            if let Some(index) = dropped.iter().position(is_asked) {
                dropped.remove(index);
            }
        }
        dropped
    }
}
