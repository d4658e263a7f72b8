//! Asks an author to check a prediction whose step has another result after an edit.

use std::rc::Rc;

use itertools::Itertools;

use super::Session;
use crate::course::predicted::Predicted;
use crate::document::Handle;

/// The result for which a prediction's answer was written. The request to check it follows from a
/// comparison with the shown run, so Undo and a change of branch withdraw it.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Answered {
    document: Handle,
    result: Predicted,
}

impl Session {
    /// The predictions whose answers the author has yet to check.
    pub fn unchecked_answers(&self) -> Vec<Predicted> {
        if self.answered_results().next().is_none() {
            return Vec::new();
        }
        let mut all = Predicted::all(self.document.own_run());
        all.retain(|new| self.answered_results().any(|old| old.contradicts(new)));
        all
    }

    /// The state after the author has checked one.
    pub fn with_answer_checked(&self, checked: &Predicted) -> Session {
        self.changed(|next| {
            next.notice = None;
            Rc::make_mut(&mut next.user.answered)
                .retain(|old| old.document != self.handle() || !old.result.asks_like(checked));
        })
    }

    fn answered_results(&self) -> impl Iterator<Item = &Predicted> {
        self.user.answered.iter().filter(|old| old.document == self.handle()).map(|old| &old.result)
    }

    /// Notes the results that an edit has changed.
    pub(super) fn follow_answers(&mut self, before: &Session) {
        let (document, old_run) = (self.handle(), before.document.own_run());
        let is_edit = self.document.identity.is_work
            && document == before.handle()
            && !self.document.own_run().is_same_run(old_run)
            && self.document.tree != before.document.tree;
        if !is_edit {
            return;
        }
        let (now, mut changed) = (Predicted::all(self.document.own_run()), Predicted::all(old_run));
        changed.retain(|old| now.iter().any(|new| old.contradicts(new)));
        if changed.is_empty() {
            return;
        }
        changed.retain(|old| self.answered_results().all(|known| !known.asks_like(old)));
        Rc::make_mut(&mut self.user.answered)
            .extend(changed.into_iter().map(|result| Answered { document, result }));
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
