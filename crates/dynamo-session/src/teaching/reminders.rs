//! Reminds an author to check a prediction whose step has another result after an edit.
//!
//! Only the result for which an answer was written is kept. The reminder follows from comparing that
//! with the shown run, so Undo and a change of branch withdraw it.

use std::rc::Rc;

use itertools::Itertools;

use crate::course::predicted::{Outcome, Predicted};
use crate::document::{Document, Handle};

/// The results for which answers were written, in all documents. A copy is cheap.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Reminders(Rc<Vec<(Handle, Outcome)>>);

impl Reminders {
    /// The predictions whose answers the author has yet to check.
    pub(crate) fn unchecked(&self, document: &Document) -> Vec<Predicted> {
        // Finding the predictions copies the run, and most documents have no reminder.
        if self.noted(document).next().is_none() {
            return Vec::new();
        }
        let mut all = Predicted::all(&document.run);
        all.retain(|new| self.noted(document).any(|old| old.contradicts(new.outcome)));
        all
    }

    /// Notes the results that an edit has changed, and returns whether there are any.
    pub(crate) fn follow_edit(&mut self, old: &Document, new: &Document) -> bool {
        let is_edit = new.identity.is_work
            && new.identity.handle == old.identity.handle
            && !new.run.is_same_run(&old.run)
            && new.tree != old.tree;
        if !is_edit {
            return false;
        }
        let mut now = Predicted::all(&new.run);
        let mut changed = Predicted::all(&old.run);
        if !changed.is_empty() && has_same_commands(old, new) {
            self.follow_rewording(new, &changed, &now);
            // Only a question that has moved to another step can have another result.
            let asked: Vec<usize> = now.iter().map(|it| it.step).collect();
            now.retain(|it| changed.iter().all(|earlier| earlier.step != it.step));
            changed.retain(|earlier| !asked.contains(&earlier.step));
        }
        changed.retain(|earlier| now.iter().any(|it| earlier.outcome.contradicts(it.outcome)));
        for earlier in &changed {
            self.note(new, earlier.outcome);
        }
        !changed.is_empty()
    }

    /// Keeps each result with its step after only texts have changed. Equal prompts are numbered,
    /// so rewording one also changes the questions of the later ones.
    fn follow_rewording(&mut self, document: &Document, earlier: &[Predicted], now: &[Predicted]) {
        let mut moved = Vec::new();
        for old in earlier {
            let question = old.outcome.question;
            let Some(noted) = self.noted(document).find(|noted| noted.question == question) else {
                continue;
            };
            let successor = now.iter().find(|new| new.step == old.step);
            moved.extend(successor.map(|new| Outcome { question: new.outcome.question, ..noted }));
            // The result of a deleted prompt stays for Undo, unless another step would inherit it.
            if successor.is_some() || now.iter().any(|new| new.outcome.question == question) {
                self.forget(document, question);
            }
        }
        for outcome in moved {
            self.note(document, outcome);
        }
    }

    /// Forgets the result for a question, whose answer the author has checked.
    pub(crate) fn forget(&mut self, document: &Document, question: u64) {
        let handle = document.identity.handle;
        Rc::make_mut(&mut self.0).retain(|(of, old)| *of != handle || old.question != question);
    }

    /// The noted results of a document, for storing.
    pub(crate) fn text(&self, document: &Document) -> String {
        self.noted(document).map(Outcome::print).join("\n")
    }

    /// Adds the reminders from a stored text.
    pub(crate) fn restore(&mut self, document: &Document, text: &str) {
        for outcome in text.lines().filter_map(Outcome::parse) {
            self.note(document, outcome);
        }
    }

    fn noted(&self, document: &Document) -> impl Iterator<Item = Outcome> {
        let handle = document.identity.handle;
        self.0.iter().filter(move |(of, _)| *of == handle).map(|(_, outcome)| *outcome)
    }

    /// The first result of a question stays, because the answer was written for that one.
    fn note(&mut self, document: &Document, outcome: Outcome) {
        if self.noted(document).all(|known| known.question != outcome.question) {
            Rc::make_mut(&mut self.0).push((document.identity.handle, outcome));
        }
    }
}

fn has_same_commands(old: &Document, new: &Document) -> bool {
    let old = old.run.get().script().without_comments();
    let new = new.run.get().script().without_comments();
    old.setup == new.setup && old.lines == new.lines
}
