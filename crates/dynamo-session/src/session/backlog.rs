//! The actions that wait, because the first of them takes too long for one task of the browser.
//! The session stays as it is until that action can be applied as a whole.

use std::collections::VecDeque;

use super::layers::Layer;
use super::{Action, Explain, Notice, Playback, Replaying, Select, Session};
use crate::trace::preparation::{Preparation, is_interrupted};

/// The number of the notice that shows the progress. Dismissing it drops all waiting actions.
const NOTICE: u32 = u32::MAX;

/// The state after an action, and why the action was refused if it was.
pub type Reduced = (Session, Result<(), String>);

/// The waiting actions, and the work that has been done for the first.
#[derive(Default)]
pub struct Backlog {
    /// The actions of each input, which apply together.
    inputs: VecDeque<Vec<Action>>,
    preparation: Preparation,
}

impl Backlog {
    /// Whether no action waits.
    pub fn is_empty(&self) -> bool {
        self.inputs.is_empty()
    }

    /// Applies an action, unless it has to wait.
    pub fn submit(&mut self, session: &Session, action: Action) -> Option<Reduced> {
        self.drop_superseded(&action);
        match action {
            Action::Quiet(NOTICE) => self.stop(session),
            // Time stands still, or the first action would apply at another moment in each attempt.
            Action::Clock(_) if !self.is_empty() => None,
            _ if action.is_immediate() => Some(session.reduce_with_outcome(action)),
            _ => self.submit_together(session, vec![action]),
        }
    }

    /// Applies actions of which the later ones are meant for the result of the earlier ones.
    pub fn submit_together(&mut self, session: &Session, actions: Vec<Action>) -> Option<Reduced> {
        self.inputs.push_back(actions);
        if self.inputs.len() == 1 { self.step(session) } else { None }
    }

    /// Drops all actions, and closes the layer that one of them would have completed.
    fn stop(&mut self, session: &Session) -> Option<Reduced> {
        let dropped = std::mem::take(self).inputs;
        let layer = dropped.iter().flatten().find_map(Action::completed_layer)?;
        Some(session.reduce_with_outcome(session.closing(layer)?))
    }

    /// Drops the last action if the next one makes it pointless.
    fn drop_superseded(&mut self, next: &Action) {
        self.inputs.pop_back_if(|last| matches!(&last[..], [last] if next.supersedes(last)));
        // If that was the first action, its work is of no use.
        if self.is_empty() {
            self.preparation = Preparation::default();
        }
    }

    /// Does a small part of the work, and applies the first input once that is possible.
    pub fn step(&mut self, session: &Session) -> Option<Reduced> {
        if self.preparation.is_interrupted() {
            self.preparation.step();
            return None;
        }
        let (first, others) = self.inputs.front()?.split_first()?;
        let reduced = self.preparation.attempt(|| {
            let mut reduced = session.reduce_with_outcome(first.clone());
            for action in others.iter().take_while(|_| !is_interrupted()) {
                reduced = reduced.0.reduce_with_outcome(action.clone());
            }
            reduced
        })?;
        self.inputs.pop_front();
        self.preparation = Preparation::default();
        // The other actions were meant for the document that has been left.
        if reduced.0.handle() != session.handle() {
            self.inputs.clear();
        }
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
        let has_waiting_action = true;
        shown.parts.notice = Some(Notice::of_progress(NOTICE, has_waiting_action, percent));
        shown
    }
}

impl Action {
    /// The layer that opens at once, and shows a placeholder until this action has filled it.
    fn completed_layer(&self) -> Option<Layer> {
        match self {
            Action::Replaying(Replaying::Simulate) => Some(Layer::Replay),
            Action::Explain(Explain::Confirm) => Some(Layer::Why),
            _ => None,
        }
    }

    fn supersedes(&self, earlier: &Action) -> bool {
        match self {
            // Only the last place of a drag along the time bar matters.
            Action::Playback(Playback::Aim(_)) => {
                matches!(earlier, Action::Playback(Playback::Aim(_)))
            }
            Action::Replaying(Replaying::Close) => earlier.completed_layer() == Some(Layer::Replay),
            Action::Select(Select::Close | Select::CloseWhy) => {
                earlier.completed_layer() == Some(Layer::Why)
            }
            _ => false,
        }
    }

    /// Whether it is short, and does not depend on the actions before it. Typing and pointing must
    /// not wait.
    fn is_immediate(&self) -> bool {
        use Action::*;
        match self {
            // A search can go far ahead of what has been simulated.
            Clock(super::Clock::SearchOn) => false,
            Clock(_) | Select(_) | Say(_) | Fail(_) | Warn(_) | Quiet(_) => true,
            Restore(..) | ForgetResults => true,
            _ => false,
        }
    }
}
