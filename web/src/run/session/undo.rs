//! Undo and redo.

use std::rc::Rc;

use dynamo_core::Key;
use dynamo_sim::{Bookmark, Saved};
use dynamo_words as say;

use super::Session;
use super::open::plain_mode;
use crate::run::document::player::Player;
use crate::run::document::{Handle, Shelved};
use crate::run::selection::Selection;
use crate::run::trace::index::FIRST_WORKLOAD_KEY;

/// The maximum number of changes that can be undone.
const UNDO_STEPS: usize = 100;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct History {
    undo: Vec<Rc<Snapshot>>,
    redo: Vec<Rc<Snapshot>>,
}

/// A state that can be returned to.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Snapshot {
    pub(super) document: Shelved,
    pub(super) player: Player,
    pub(super) selection: Rc<Selection>,
    own: Handle,
}

impl Snapshot {
    /// A stored run, which is not simulated until it is restored.
    pub(super) fn of(saved: Saved, opened: u32) -> Self {
        let Bookmark { moment, key, .. } = saved.bookmark.unwrap_or_default();
        let script = saved.tree.script(saved.shown);
        let mode = plain_mode(&script, key.is_some());
        let focus = key.or_else(|| Key::new(FIRST_WORKLOAD_KEY).ok());
        Snapshot {
            document: Shelved::own(saved.tree, saved.shown, moment.time, opened),
            player: Player::at(moment),
            selection: Rc::new(Selection { mode, focus, ..Selection::default() }),
            own: opened,
        }
    }
}

// With `Eq`, `Rc` compares pointers first.
impl Eq for Snapshot {}

impl Session {
    /// Whether there is something to undo.
    pub fn can_undo(&self) -> bool {
        !self.history.undo.is_empty()
    }

    /// Whether there is something to redo.
    pub fn can_redo(&self) -> bool {
        !self.history.redo.is_empty()
    }

    /// Records the state before a change of the document.
    pub(super) fn checkpoint(&mut self) {
        self.leave_variant();
        let mut snapshot = self.snapshot();
        // Otherwise undo would continue a compound action that was interrupted.
        snapshot.player.take_stages();
        let History { undo, redo } = Rc::make_mut(&mut self.history);
        redo.clear();
        undo.push(Rc::new(snapshot));
        if undo.len() > UNDO_STEPS {
            undo.remove(0);
        }
        self.notice = None;
    }

    pub(super) fn undo(&mut self) {
        let is_done = self.travel(|it| [&mut it.undo, &mut it.redo]);
        self.say(if is_done { say::act::UNDONE } else { say::act::NOTHING_TO_UNDO }.into(), false);
    }

    pub(super) fn redo(&mut self) {
        let is_done = self.travel(|it| [&mut it.redo, &mut it.undo]);
        let text = if is_done { say::controls::REDONE } else { say::controls::NOTHING_TO_REDO };
        self.say(text.into(), false);
    }

    /// Restores the top of one stack, and pushes the current state onto the other.
    fn travel(&mut self, stacks: fn(&mut History) -> [&mut Vec<Rc<Snapshot>>; 2]) -> bool {
        let current = self.snapshot();
        let [from, to] = stacks(Rc::make_mut(&mut self.history));
        let Some(snapshot) = from.pop() else { return false };
        to.push(Rc::new(current));
        self.restore(&snapshot);
        self.own = snapshot.own;
        true
    }

    /// The open run and what is shown of it.
    pub(super) fn snapshot(&self) -> Snapshot {
        Snapshot {
            document: self.document.shelve(),
            player: self.player.clone(),
            selection: self.selection.clone(),
            own: self.own,
        }
    }

    pub(super) fn restore(&mut self, snapshot: &Snapshot) {
        self.shelve();
        let document = snapshot.document.restore();
        // The mode belongs to a document, and is not a change of it.
        if document.opened != self.document.opened {
            self.selection_mut().show_mode(snapshot.selection.mode);
        }
        self.document = Rc::new(document);
        self.player.restore(&snapshot.player);
        let selection = self.selection_mut();
        selection.focus = snapshot.selection.focus.clone();
        (selection.pick, selection.why) = (None, None);
    }
}
