//! Undo and Redo.

use std::rc::Rc;

use super::{Navigation, UndoHistory};
use crate::document::Handle;
use crate::document::activity::Activity;
use crate::playback::Playback;
use crate::selection::Selection;
use crate::trace::order::Way;

impl Navigation {
    /// Records the state before a change of the document. That ends Redo, and clears the notice.
    pub(crate) fn checkpoint(&mut self, playback: &mut Playback) {
        Rc::make_mut(&mut self.earlier.history).record(playback.snapshot(), self.earlier.own);
        self.note_change();
        playback.notices_mut().clear();
    }

    /// Has Undo and Redo call the last change by this name, such as that of its button.
    pub(crate) fn name_change(&mut self, name: &'static str) {
        Rc::make_mut(&mut self.earlier.history).name_last(name);
    }

    /// Makes a change that adds nothing to undo.
    pub(crate) fn without_undo<T>(&mut self, change: impl FnOnce(&mut Navigation) -> T) -> T {
        let history = self.earlier.history.clone();
        let result = change(self);
        self.earlier.history = history;
        result
    }

    /// Leaves nothing to undo or redo.
    pub(crate) fn forget_undo(&mut self) {
        self.set_undo_history(Rc::default());
    }

    pub(crate) fn set_undo_history(&mut self, history: Rc<UndoHistory>) {
        self.earlier.history = history;
    }

    /// The document of the last recorded state.
    pub(crate) fn document_before_change(&self) -> Option<Handle> {
        Some(self.earlier.history.nearest(Way::Back)?.snapshot.handle())
    }

    /// Whether there is something to undo (`Way::Back`) or to redo.
    pub(crate) fn can_undo_or_redo(&self, playback: &Playback, way: Way) -> bool {
        let Some(step) = self.earlier.history.nearest(way) else { return false };
        // Undo takes back what the reader sees, and turning a page would look like taking back an
        // answer.
        match (&step.snapshot.document.activity, playback.document.followed_lesson()) {
            (Activity::Lesson(other), Some(open)) => other.id != open.id || other.step == open.step,
            _ => true,
        }
    }

    /// Undoes (`Way::Back`) or redoes the nearest change, and says which one that is.
    pub(crate) fn undo_or_redo(&mut self, playback: &mut Playback, way: Way) {
        let history = Rc::make_mut(&mut self.earlier.history);
        let Some(step) = history.travel(way, playback.snapshot(), self.earlier.own) else { return };
        let left = playback.clone();
        self.shelve(playback);
        self.restore(playback, &step.snapshot);
        if let Some(latest) = self.earlier.shelved(step.snapshot.handle()) {
            playback.document_mut().keep_edits_of(&latest.document);
        }
        self.earlier.own = step.own;
        playback.set_playing(playback.player.is_playing() && playback.player.stop().is_some());
        keep_screen(playback, &left);

        let (earlier, later, verb, unnamed) = match way {
            Way::Back => (&playback.document, &left.document, "Undone", "Last action undone."),
            Way::Forward => (&left.document, &playback.document, "Redone", "Redone."),
        };
        let change = step.button.map(String::from).or_else(|| later.change_since(earlier));
        let text = change.map_or(unnamed.into(), |change| format!("{verb}: {change}."));
        playback.notices_mut().say_briefly(text);
    }
}

/// Keeps the tool, the view and the mode as they were `left`, because they are no change of a
/// document. The inspector and "Why?" close. The key is that of the restored state, and so is the
/// mode if that state has another script.
fn keep_screen(playback: &mut Playback, left: &Playback) {
    let mut kept = Selection::clone(&left.selection);
    if playback.document.opened != left.document.opened {
        kept.show_mode(playback.mode());
    }
    playback.change_screen(|overlays, selection| {
        *selection = Selection { focus: selection.focus.take(), pick: None, ..kept };
        *overlays = left.overlays.without_runs();
        overlays.drop_why();
    });
}
