//! Asks an author to check a prediction whose step has another result after an edit.

use itertools::Itertools;

use super::Session;
use crate::course::predicted::Predicted;

impl Session {
    /// The predictions whose answers the author has yet to check.
    pub fn unchecked_answers(&self) -> Vec<Predicted> {
        self.reminders.unchecked(&self.document)
    }

    /// Notes that the author has checked one.
    pub(super) fn confirm_answer(&mut self, checked: &Predicted) {
        self.parts.notice = None;
        self.parts.reminders.forget(&self.parts.document, checked.outcome.question);
    }

    /// After an edit that has changed such a result, adds the request to the edit's own notice.
    pub(super) fn follow_reminders(&mut self, before: &Session) {
        if !self.parts.reminders.follow_edit(&before.document, &self.parts.document) {
            return;
        }
        let unchecked = self.unchecked_answers();
        if !unchecked.is_empty() && self.notice.as_ref().is_none_or(|notice| !notice.is_error) {
            let said = self.parts.notice.take().map(|notice| notice.text);
            let text = said.into_iter().chain(unchecked.iter().map(Predicted::request)).join(" ");
            self.say(text, false);
        }
    }
}
