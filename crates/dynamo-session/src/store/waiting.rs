//! The press that waits for its long work.

use std::rc::Rc;

use super::kind::{Kind, is_replaced_by, named_event, only_shows};
use super::{Reduced, reduce_all};
use crate::overlays::Layer;
use crate::session::{Action, Author, Replaying, Select, Session};
use crate::trace::preparation::Preparation;

/// A press, and the work that has been done for it.
pub(super) struct Waiting {
    /// The session at the press. Its key, mode, options and moment are those of the command,
    /// whatever the user has changed since.
    base: Rc<Session>,
    actions: Vec<Action>,
    /// The changes of the view since the press, and the last seek among them.
    later: Vec<Action>,
    preparation: Preparation,
}

impl Waiting {
    pub(super) fn new(base: Rc<Session>, actions: Vec<Action>) -> Waiting {
        Waiting { base, actions, later: Vec::new(), preparation: Preparation::default() }
    }

    /// Whether this seek makes the press pointless.
    pub(super) fn is_replaced_by(&self, seek: &[Action]) -> bool {
        self.actions.iter().all(|action| is_replaced_by(action, seek))
    }

    /// Whether commands are refused meanwhile. An edit of a step refuses none, because a press on a
    /// command applies that edit as it leaves the field.
    pub(super) fn blocks_commands(&self) -> bool {
        let is_edit = |action: &Action| matches!(action, Action::Author(Author::Commands(..)));
        self.actions.iter().any(|action| Kind::of(action).blocks_commands() && !is_edit(action))
    }

    pub(super) fn edits_document(&self) -> bool {
        !self.actions.iter().all(only_shows)
    }

    /// Whether it opens the replay of "What if…".
    pub(super) fn opens_replay(&self) -> bool {
        matches!(self.actions[..], [Action::Replaying(Replaying::Open(_))])
    }

    /// Has changes of the view applied to the result, too. They have led from `before` to `after`.
    pub(super) fn repeat_later(&mut self, actions: &[Action], before: &Session, after: &Session) {
        let is_pointing = |action: &Action| matches!(action, Action::Select(Select::Light(_)));
        for action in actions {
            if matches!(action, Action::Select(Select::Close)) {
                // In the result, another layer may be on top.
                self.close_later(before, after);
                continue;
            }
            // A moving pointer sends many of these, and only the last one matters.
            self.later.pop_if(|last| is_pointing(last) && is_pointing(action));
            self.later.push(action.clone());
        }
    }

    /// Has the layers that `before` has and `after` lacks closed in the result, too.
    pub(super) fn close_later(&mut self, before: &Session, after: &Session) {
        let still_open = after.layers();
        for layer in before.layers().into_iter().rev().filter(|it| !still_open.contains(it)) {
            self.later.push(match layer {
                Layer::Inspector => Select::Pick(None).into(),
                _ => before.closing(layer),
            });
        }
    }

    /// Has a seek applied to the result, in place of an earlier one.
    pub(super) fn seek_later(&mut self, seek: Vec<Action>) {
        self.later.retain(|action| !is_replaced_by(action, &seek));
        self.later.extend(seek);
    }

    /// Whether this command can follow in the same press. One that is about an event cannot,
    /// because its ID may mean another event by then.
    pub(super) fn admits(&self, command: &[Action]) -> bool {
        !self.blocks_commands() && command.iter().all(|action| named_event(action).is_none())
    }

    /// Lets a command follow a seek or an edit.
    pub(super) fn add_command(&mut self, command: Vec<Action>, on_screen: &Session) {
        self.later.retain(|action| named_event(action).is_none());
        self.actions.append(&mut self.later);
        // A seek can lead to a step with another key.
        if command.iter().any(|action| matches!(action, Action::Now(_) | Action::InTurn(_))) {
            self.actions.push(Select::Refocus(on_screen.selection.focus.clone()).into());
        }
        self.actions.extend(command);
    }

    /// Whether the next step is a short part of the long work, and not an attempt.
    pub(super) fn is_preparing(&self) -> bool {
        self.preparation.is_interrupted()
    }

    pub(super) fn percent(&self) -> u64 {
        self.preparation.percent()
    }

    /// Does one step, and returns the result after the last one.
    pub(super) fn step(&mut self) -> Option<Reduced> {
        self.preparation.advance(|| reduce_all(&self.base, &self.actions))
    }

    /// The later actions, as far as they mean the same in the `result`.
    pub(super) fn into_later(mut self, result: &Session) -> Vec<Action> {
        let is_same_document = result.handle() == self.base.handle();
        let [before, after] = [&*self.base, result].map(|session| session.pictured_run().get());
        self.later.retain(|action| {
            let is_same_event = named_event(action)
                .is_none_or(|id| before.trace().get(id) == after.trace().get(id));
            is_same_event && (is_same_document || Kind::of(action) == Kind::View)
        });
        self.later
    }
}
