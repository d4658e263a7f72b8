//! Asks an author to check a prediction whose step has another result after an edit.

use itertools::Itertools;

use super::Session;
use crate::course::predicted::Predicted;

impl Session {
    /// The predictions whose answers the author has yet to check.
    pub fn unchecked_answers(&self) -> Vec<Predicted> {
        self.reminders.unchecked(&self.document)
    }

    /// The state after the author has checked one.
    pub fn with_answer_checked(&self, checked: &Predicted) -> Session {
        self.changed(|next| {
            next.notice = None;
            next.reminders.forget(&next.document, checked.outcome.question);
        })
    }

    /// After an edit that has changed such a result, adds the request to the edit's own notice.
    pub(super) fn follow_reminders(&mut self, before: &Session) {
        if !self.reminders.follow_edit(&before.document, &self.document) {
            return;
        }
        let unchecked = self.unchecked_answers();
        if !unchecked.is_empty() && self.notice.as_ref().is_none_or(|notice| !notice.is_error) {
            let said = self.notice.take().map(|notice| notice.text);
            let text = said.into_iter().chain(unchecked.iter().map(Predicted::request)).join(" ");
            self.say(text, false);
        }
    }
}
