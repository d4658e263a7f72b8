//! The ways to other states of this tab: Undo and Redo, and the documents that have been open.
//!
//! Only [`Navigation`] opens a document in the [`Playback`] that it is given, so whatever was open
//! before can always be returned to.
//!
//! | File | Has |
//! |---|---|
//! | `history.rs` | The stacks of Undo and Redo, and the shelf of documents |
//! | `undo.rs` | Recording a change, and taking it back |
//! | `opening.rs` | Opening a run, an edited script or a new cluster |
//! | `documents.rs` | Returning to a document, and continuing on a copy |
//! | `race.rs` | Taking back a crash that has interrupted a request |

mod documents;
mod history;
mod opening;
mod race;
mod undo;

use std::rc::Rc;

pub(crate) use history::{EarlierStates, UndoHistory};
use race::Race;

use crate::document::Handle;
use crate::playback::{Playback, Snapshot};
use crate::trace::refusal::Refusal;

/// The states that can be returned to, and the numbers that tell documents apart.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Navigation {
    earlier: EarlierStates,
    race: Option<Rc<Race>>,
    /// The handle of the newest document.
    last_handle: Handle,
    visits: u32,
    replacements: u32,
    changes: u32,
}

impl Navigation {
    /// The document of free play.
    pub(crate) fn own(&self) -> Handle {
        self.earlier.own
    }

    /// The chapter of the tour that was left last.
    pub(crate) fn last_chapter(&self) -> Option<Handle> {
        self.earlier.tour
    }

    /// Changes when the user turns to another document. A new cluster, an edit and Undo do not count.
    pub(crate) fn visit(&self) -> u32 {
        self.visits
    }

    /// Changes when a document is opened or restored, which ends all that was under way before.
    pub(crate) fn replacements(&self) -> u32 {
        self.replacements
    }

    /// Changes with [`Navigation::replacements`], and with each change that can be undone.
    pub(crate) fn changes(&self) -> u32 {
        self.changes
    }

    pub(crate) fn earlier_states(&self) -> &EarlierStates {
        &self.earlier
    }

    /// Forgets all that has been open or changed since these states were the current ones.
    pub(crate) fn set_earlier_states(&mut self, earlier: EarlierStates) {
        self.earlier = earlier;
    }

    /// Makes the current state a correction of another one: it adds nothing to undo, and is no
    /// further visit.
    pub(crate) fn take_place_of(&mut self, other: &Navigation) {
        self.earlier.history = other.earlier.history.clone();
        self.visits = other.visits;
    }

    /// Returns to a snapshot. The open document is not shelved.
    pub(crate) fn restore(&mut self, playback: &mut Playback, snapshot: &Snapshot) {
        playback.restore(snapshot);
        self.note_replacement();
    }

    fn note_replacement(&mut self) {
        self.replacements += 1;
        self.note_change();
    }

    fn note_change(&mut self) {
        self.changes += 1;
        self.race = None;
    }

    /// Applies a change completely, or not at all.
    pub(crate) fn all_or_nothing(
        &mut self,
        playback: &mut Playback,
        change: impl FnOnce(&mut Playback, &mut Navigation) -> Result<(), Refusal>,
    ) -> Result<(), Refusal> {
        let before = (playback.clone(), self.clone());
        let outcome = change(playback, self);
        if outcome.is_err() {
            (*playback, *self) = before;
        }
        outcome
    }
}
