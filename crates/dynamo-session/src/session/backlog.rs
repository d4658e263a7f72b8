//! The actions that wait, because the first of them takes too long for one task of the browser.
//! The session stays as it is until that action can be applied as a whole.

use std::collections::VecDeque;

use super::{Action, Notice, Playback, Session};
use crate::trace::preparation::Preparation;

/// The number of the notice that shows the progress. Dismissing it drops all waiting actions.
const NOTICE: u32 = u32::MAX;

/// The state after an action, and why the action was refused if it was.
pub type Reduced = (Session, Result<(), String>);

/// The waiting actions, and the work that has been done for the first.
#[derive(Default)]
pub struct Backlog {
    actions: VecDeque<Action>,
    preparation: Preparation,
}

impl Backlog {
    /// Whether no action waits.
    pub fn is_empty(&self) -> bool {
        self.actions.is_empty()
    }

    /// Applies an action, unless it has to wait.
    pub fn submit(&mut self, session: &Session, action: Action) -> Option<Reduced> {
        match action {
            Action::Quiet(NOTICE) => *self = Backlog::default(),
            // Time stands still, or the first action would apply at another moment in each attempt.
            Action::Clock(_) if !self.is_empty() => {}
            _ if action.is_immediate() => return Some(session.reduce_with_outcome(action)),
            _ => {
                self.drop_outdated_drag(&action);
                self.actions.push_back(action);
                if self.actions.len() == 1 {
                    return self.step(session);
                }
            }
        }
        None
    }

    /// Only the last place of a drag along the time bar matters.
    fn drop_outdated_drag(&mut self, next: &Action) {
        let is_drag = |action: &Action| matches!(action, Action::Playback(Playback::Aim(_)));
        self.actions.pop_back_if(|last| is_drag(last) && is_drag(next));
        if self.is_empty() {
            self.preparation = Preparation::default();
        }
    }

    /// Does a small part of the work, and applies the first action once that is possible.
    pub fn step(&mut self, session: &Session) -> Option<Reduced> {
        if self.preparation.is_interrupted() {
            self.preparation.step();
            return None;
        }
        let action = self.actions.front()?.clone();
        let reduced = self.preparation.attempt(|| session.reduce_with_outcome(action))?;
        self.actions.pop_front();
        self.preparation = Preparation::default();
        Some(reduced)
    }

    /// Whether the next step is an attempt, which takes as long as many other steps together.
    pub fn is_attempt_next(&self) -> bool {
        !self.preparation.is_interrupted()
    }

    /// The session with a notice of the progress, which is only for showing.
    pub fn with_progress(&self, session: &Session) -> Session {
        let mut shown = session.clone();
        let percent = self.preparation.percent();
        shown.parts.notice = Some(Notice::of_progress(NOTICE, true, percent));
        shown
    }
}

impl Action {
    /// Whether it is short, and does not depend on the actions before it. Typing and pointing must
    /// not wait.
    fn is_immediate(&self) -> bool {
        use Action::*;
        matches!(
            self,
            Select(_) | Say(_) | Fail(_) | Warn(_) | Quiet(_) | Restore(..) | ForgetResults
        ) || matches!(self, Clock(clock) if !matches!(clock, super::Clock::SearchOn))
    }
}
