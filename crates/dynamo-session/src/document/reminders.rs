//! Reminds an author to check a prediction whose step has another result after an edit.
//!
//! Only the result for which an answer was written is kept. The reminder follows from comparing that
//! with the shown run, so Undo and a change of branch withdraw it.

use std::rc::Rc;

use itertools::Itertools;

use super::{Document, Handle};
use crate::course::predicted::{Outcome, Predicted};

/// The results for which answers were written, in all documents. A copy is cheap.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Reminders(Rc<Vec<(Handle, Outcome)>>);

impl Reminders {
    /// The predictions whose answers the author has yet to check.
    pub fn unchecked(&self, document: &Document) -> Vec<Predicted> {
        // Finding the predictions copies the run, and most documents have no reminder.
        if self.noted(document).next().is_none() {
            return Vec::new();
        }
        let mut all = Predicted::all(&document.run);
        all.retain(|new| self.noted(document).any(|old| old.contradicts(new.outcome)));
        all
    }

    /// Notes the results that an edit has changed, and returns whether there are any.
    pub fn follow_edit(&mut self, old: &Document, new: &Document) -> bool {
        let is_edit = new.identity.is_work
            && new.identity.handle == old.identity.handle
            && !new.run.is_same_run(&old.run)
            && new.tree != old.tree;
        if !is_edit {
            return false;
        }
        let now = Predicted::all(&new.run);
        let mut changed = Predicted::all(&old.run);
        changed.retain(|earlier| now.iter().any(|it| earlier.outcome.contradicts(it.outcome)));
        for earlier in &changed {
            self.note(new, earlier.outcome);
        }
        !changed.is_empty()
    }

    /// Moves each reminder to its reworded question. It also keeps the old one for Undo, unless this
    /// edit `continues` the last.
    pub fn follow_rewording(
        &mut self,
        document: &Document,
        unchecked: &[Predicted],
        continues: bool,
    ) {
        for old in unchecked {
            let noted = self.noted(document).find(|noted| noted.contradicts(old.outcome));
            let all = Predicted::all(&document.run);
            if let Some((noted, new)) = noted.zip(all.iter().find(|new| new.step == old.step)) {
                if continues {
                    self.forget(document, noted.question);
                }
                self.note(document, Outcome { question: new.outcome.question, ..noted });
            }
        }
    }

    /// Forgets the result for a question, whose answer the author has checked.
    pub fn forget(&mut self, document: &Document, question: u64) {
        let handle = document.identity.handle;
        Rc::make_mut(&mut self.0).retain(|(of, old)| *of != handle || old.question != question);
    }

    /// The noted results of a document, for storing.
    pub fn text(&self, document: &Document) -> String {
        self.noted(document).map(|old| format!("{} {}", old.question, old.result)).join("\n")
    }

    /// Adds the reminders from a stored text.
    pub fn restore(&mut self, document: &Document, text: &str) {
        for outcome in outcomes(text) {
            self.note(document, outcome);
        }
    }

    /// Adds the reminders of version 0.2.2, which hashed captions, where the result has certainly changed.
    pub fn import(&mut self, document: &Document, text: &str) {
        for new in Predicted::all(&document.run) {
            if let Some(result) = new.caption_hash
                && let Some(old) =
                    outcomes(text).find(|old| old.contradicts(Outcome { result, ..new.outcome }))
            {
                self.note(document, old);
            }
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

fn outcomes(text: &str) -> impl Iterator<Item = Outcome> {
    text.lines().filter_map(|line| {
        let (question, result) = line.split_once(' ')?;
        Some(Outcome { question: question.parse().ok()?, result: result.parse().ok()? })
    })
}
