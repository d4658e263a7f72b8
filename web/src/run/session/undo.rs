//! Undo and redo.

use std::rc::Rc;

use dynamo_words as say;

use super::Session;
use crate::run::document::history::Snapshot;
use crate::run::trace::order::Way;

impl Session {
    /// Whether there is something to undo.
    pub fn can_undo(&self) -> bool {
        self.history.has(Way::Back)
    }

    /// Whether there is something to redo.
    pub fn can_redo(&self) -> bool {
        self.history.has(Way::Forward)
    }

    /// Records the state before a change of the document.
    pub(super) fn checkpoint(&mut self) {
        self.leave_variant();
        let snapshot = self.snapshot();
        Rc::make_mut(&mut self.history).record(snapshot);
        self.notice = None;
    }

    pub(super) fn undo(&mut self) {
        let is_done = self.travel(Way::Back);
        self.say(if is_done { say::act::UNDONE } else { say::act::NOTHING_TO_UNDO }.into(), false);
    }

    pub(super) fn redo(&mut self) {
        let is_done = self.travel(Way::Forward);
        let text = if is_done { say::controls::REDONE } else { say::controls::NOTHING_TO_REDO };
        self.say(text.into(), false);
    }

    fn travel(&mut self, way: Way) -> bool {
        let current = self.snapshot();
        let Some(snapshot) = Rc::make_mut(&mut self.history).travel(way, current) else {
            return false;
        };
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
