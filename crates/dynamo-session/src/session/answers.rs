//! Asks an author to check a prediction whose step has another result after an edit.

use std::rc::Rc;

use itertools::Itertools;

use super::Session;
use crate::course::predicted::{Outcome, Predicted};
use crate::document::Handle;

/// The result for which a prediction's answer was written. The request to check it follows from a
/// comparison with the shown run, so Undo and a change of branch withdraw it.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Answered {
    document: Handle,
    outcome: Outcome,
}

impl Session {
    /// The predictions whose answers the author has yet to check.
    pub fn unchecked_answers(&self) -> Vec<Predicted> {
        if self.answered_results().next().is_none() {
            return Vec::new();
        }
        let mut all = Predicted::all(&self.document.run);
        all.retain(|new| self.answered_results().any(|old| old.contradicts(new.outcome)));
        all
    }

    /// The state after the author has checked one.
    pub fn with_answer_checked(&self, checked: &Predicted) -> Session {
        self.changed(|next| {
            next.notice = None;
            next.forget_answer(checked.outcome.question);
        })
    }

    fn answered_results(&self) -> impl Iterator<Item = Outcome> {
        self.user.answered.iter().filter(|old| old.document == self.handle()).map(|old| old.outcome)
    }

    /// The first result of a question stays, because the answer was written for that one.
    fn note_answer(&mut self, outcome: Outcome) {
        if self.answered_results().all(|known| known.question != outcome.question) {
            let document = self.handle();
            Rc::make_mut(&mut self.user.answered).push(Answered { document, outcome });
        }
    }

    fn forget_answer(&mut self, question: u64) {
        let document = self.handle();
        Rc::make_mut(&mut self.user.answered)
            .retain(|old| old.document != document || old.outcome.question != question);
    }

    /// The noted results of the open document, for storing.
    pub(crate) fn answers_text(&self) -> String {
        self.answered_results().map(|old| format!("{} {}", old.question, old.result)).join("\n")
    }

    /// Adds those of such a text.
    pub(crate) fn restore_answers(&mut self, text: &str) {
        for outcome in outcomes(text) {
            self.note_answer(outcome);
        }
    }

    /// Adds those of version 0.2.2, which hashed captions, where the result has certainly changed.
    pub(crate) fn import_answers(&mut self, text: &str) {
        for new in Predicted::all(&self.document.run) {
            if let Some(result) = new.caption_hash
                && let Some(old) =
                    outcomes(text).find(|old| old.contradicts(Outcome { result, ..new.outcome }))
            {
                self.note_answer(old);
            }
        }
    }

    /// Keeps answers `unchecked` although their questions were reworded. Unless that `continues` the
    /// last change, Undo can return to the old wording.
    pub(super) fn follow_rewording(&mut self, unchecked: &[Predicted], continues: bool) {
        for old in unchecked {
            let noted = self.answered_results().find(|noted| noted.contradicts(old.outcome));
            let all = Predicted::all(&self.document.run);
            if let Some((noted, new)) = noted.zip(all.iter().find(|new| new.step == old.step)) {
                if continues {
                    self.forget_answer(noted.question);
                }
                self.note_answer(Outcome { question: new.outcome.question, ..noted });
            }
        }
    }

    /// Notes the results that an edit has changed.
    pub(super) fn follow_answers(&mut self, before: &Session) {
        let (document, old_run) = (self.handle(), &before.document.run);
        let is_edit = self.document.identity.is_work
            && document == before.handle()
            && !self.document.run.is_same_run(old_run)
            && self.document.tree != before.document.tree;
        if !is_edit {
            return;
        }
        let (now, mut changed) = (Predicted::all(&self.document.run), Predicted::all(old_run));
        changed.retain(|old| now.iter().any(|new| old.outcome.contradicts(new.outcome)));
        if changed.is_empty() {
            return;
        }
        for old in changed {
            self.note_answer(old.outcome);
        }
        let unchecked = self.unchecked_answers();
        if !unchecked.is_empty() && self.notice.as_ref().is_none_or(|notice| !notice.is_error) {
            let said = self.notice.take().map(|notice| notice.text);
            self.say(
                said.into_iter().chain(unchecked.iter().map(Predicted::request)).join(" "),
                false,
            );
        }
    }
}

fn outcomes(text: &str) -> impl Iterator<Item = Outcome> {
    text.lines().filter_map(|line| {
        let (question, result) = line.split_once(' ')?;
        Some(Outcome { question: question.parse().ok()?, result: result.parse().ok()? })
    })
}
