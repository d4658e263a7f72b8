//! What is kept of the open run: a snapshot to return to, or the run as it is stored.

use std::rc::Rc;

use dynamo_sim::history::{Bookmark, Saved};

use super::player::Position;
use super::{Playback, Player};
use crate::document::{Handle, Shelved};
use crate::overlays::Overlays;
use crate::selection::Selection;
use crate::selection::opening::plain_mode;
use crate::trace::index::key_or_first;

/// A state that can be returned to. It has no run, so it is small.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Snapshot {
    pub document: Shelved,
    position: Position,
    pub selection: Rc<Selection>,
    overlays: Overlays,
}

// With `Eq`, `Rc` compares pointers first.
impl Eq for Snapshot {}

impl Snapshot {
    pub(crate) fn handle(&self) -> Handle {
        self.document.identity.handle
    }

    /// A stored run of free play, which is not simulated until it is restored.
    pub(crate) fn of_own_run(saved: Saved, handle: Handle) -> Snapshot {
        let Bookmark { moment, key, .. } = saved.bookmark.unwrap_or_default();
        let mode = plain_mode(&saved.tree.script(saved.shown), key.is_some());
        Snapshot {
            document: Shelved::own(saved.tree, saved.shown, moment.time, handle),
            position: moment.into(),
            selection: Rc::new(Selection::of(mode, key_or_first(key.as_ref()))),
            overlays: Overlays::default(),
        }
    }

    /// This snapshot without the stages that have not begun.
    pub(crate) fn without_later_stages(mut self) -> Snapshot {
        self.position.take_stages();
        self
    }
}

impl Playback {
    /// The open run and what is shown of it.
    pub(crate) fn snapshot(&self) -> Snapshot {
        Snapshot {
            document: self.document.shelve(),
            // While a run loads, its playhead waits at the start.
            position: self.awaited_moment().map_or_else(|| self.player.position(), Position::from),
            selection: self.selection.clone(),
            overlays: self.overlays.for_snapshot(),
        }
    }

    /// Returns to a snapshot, whose run is simulated again.
    pub(crate) fn restore(&mut self, snapshot: &Snapshot) {
        let document = snapshot.document.restore(&self.document);
        self.set_document(document, Player::at(snapshot.position.clone()));
        self.parts.selection = snapshot.selection.clone();
        self.overlays_mut().restore(&snapshot.overlays);
        if self.player.stop().is_some() && !self.document.run.is_unloaded(self.playhead()) {
            self.begin_showing_action();
        }
    }

    /// The moment and the selection, as a file or a link has them.
    pub(crate) fn bookmark(&self) -> Bookmark {
        let moment = self.awaited_moment().unwrap_or(self.playhead());
        self.selection.bookmark(self.document.run.get().script(), moment)
    }

    /// The run at the result of the last action, with all of its stages. Unlike a saved file, it
    /// does not hash the trace, so it is cheap enough for every change.
    pub fn autosave(&self) -> Saved {
        let bookmark = Bookmark { pick: None, ..self.bookmark() };
        if let Some(turn) = self.next_turn() {
            return turn.document.unrecorded(Bookmark { moment: turn.moment, ..bookmark });
        } else if self.player.has_stages() {
            return self.at_result().autosave();
        }
        let moment = self.player.stop().map_or(bookmark.moment, |stop| stop.end);
        self.document.unrecorded(Bookmark { moment, ..bookmark })
    }
}
