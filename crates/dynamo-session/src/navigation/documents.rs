//! Puts documents aside and returns to them, and continues a run as a new document.

use dynamo_sim::history::Saved;

use super::Navigation;
use crate::document::activity::Activity;
use crate::document::{Edit, Handle};
use crate::playback::{Playback, Snapshot};

impl Navigation {
    /// Whether a document is open, or can be returned to.
    pub(crate) fn has(&self, playback: &Playback, handle: Handle) -> bool {
        handle == playback.handle() || self.earlier.shelved(handle).is_some()
    }

    /// Records the state of the open document, before another one takes its place.
    pub(super) fn shelve(&mut self, playback: &Playback) {
        if playback.chapter().is_some() {
            self.earlier.tour = Some(playback.handle());
        }
        self.earlier.shelve(playback.snapshot());
    }

    /// Lets a stored run wait in free play.
    pub(crate) fn shelve_as_own(&mut self, saved: Saved) {
        self.earlier.own = self.new_handle();
        self.earlier.shelve(Snapshot::of_own_run(saved, self.earlier.own));
    }

    /// Removes a document from the shelf. Only Undo can lead back to it.
    pub(crate) fn forget(&mut self, handle: Handle) {
        self.earlier.forget(handle);
    }

    pub(super) fn new_handle(&mut self) -> Handle {
        self.last_handle += 1;
        self.last_handle
    }

    /// Makes the open document that of free play, if its activity says so.
    pub(crate) fn note_own(&mut self, playback: &Playback) {
        if playback.is_own() {
            self.earlier.own = playback.handle();
        }
    }

    /// Restores a document with its view. An action that was interrupted plays on to its result.
    pub(crate) fn revisit(&mut self, playback: &mut Playback, handle: Handle) {
        playback.overlays_mut().close_tool();
        let is_open = handle == playback.handle();
        let Some(snapshot) = self.earlier.shelved(handle).filter(|_| !is_open) else { return };
        self.visits += 1;
        playback.stop_adding();
        self.checkpoint(playback);
        self.shelve(playback);
        self.restore(playback, &snapshot);
        self.note_own(playback);
        playback.set_playing(playback.player.stop().is_some());
        playback.change_screen(|overlays, selection| {
            selection.pick = None;
            selection.client = None;
            selection.lit = None;
            selection.cutting = false;
            overlays.drop_why();
            overlays.close_tool();
        });
    }

    /// Returns to the run that waits in free play, or else starts a new one.
    pub(crate) fn return_to_own(&mut self, playback: &mut Playback) {
        if self.has(playback, self.own()) {
            self.revisit(playback, self.own());
        } else {
            self.open_new_own(playback);
        }
        playback.overlays_mut().close_tool();
    }

    /// A run that the user has changed is theirs, and an older one must not take its place. An example
    /// and a run with a title remain what they are called, so free play is a way out of those.
    pub(crate) fn turn_to_free_play(&mut self, playback: &mut Playback) {
        let document = playback.document.clone();
        let is_plain = matches!(document.activity, Activity::Opened | Activity::Sandbox(_));
        if !(is_plain && document.identity.is_work) || document.has_own_text() {
            return self.return_to_own(playback);
        }
        self.checkpoint(playback);
        playback.edit(Edit::Adopt(Activity::Own, document.opened));
        // The title of a lesson would count as a text of the user's.
        playback.edit(Edit::Replace(playback.document.tree.titled(Vec::new()), document.place));
        let identity = playback.document_mut().identity_mut();
        identity.slide = None;
        identity.trial_of = None;
        self.note_own(playback);
        playback.overlays_mut().close_tool();
    }

    /// Closes a document that was deleted. Only Undo leads back to it.
    pub(crate) fn close_deleted(&mut self, playback: &mut Playback, handle: Handle) {
        let before = self.clone();
        let open = playback.handle();
        let tool = playback.overlays.tool();
        // After Undo, free play can refer to a document that was deleted earlier.
        if handle == self.own() || !self.has(playback, self.own()) {
            self.open_new_own(playback);
        }
        self.revisit(playback, if handle == open { self.own() } else { open });
        self.forget(handle);
        self.take_place_of(&before);
        playback.overlays_mut().restore_tool(tool);
    }

    /// Continues the open run as a new document, and leaves the old one as it is.
    pub(crate) fn detach(&mut self, playback: &mut Playback) {
        self.shelve(playback);
        self.renew_handle(playback);
    }

    /// Continues the open run as a new document. Free play stays with the old one.
    pub(crate) fn continue_on_copy(&mut self, playback: &mut Playback) {
        self.detach(playback);
        if playback.is_own() {
            playback.document_mut().set_activity(Activity::Opened);
        }
    }

    /// Continues the run of a lesson as a new document, with the lesson's text put aside.
    pub(crate) fn put_lesson_aside(&mut self, playback: &mut Playback) {
        if let Activity::Lesson(study) = playback.document.activity.clone() {
            self.detach(playback);
            playback.document_mut().set_activity(Activity::Sandbox(study));
        }
    }

    fn renew_handle(&mut self, playback: &mut Playback) {
        let identity = playback.document_mut().identity_mut();
        identity.handle = self.new_handle();
        identity.is_work = false;
    }

    /// A lesson replaces its script from step to step, so its text and what the user has made of its
    /// run are never the same document. `before` is the state before the action.
    pub(crate) fn separate_lesson(
        &mut self,
        playback: &mut Playback,
        before: (&Playback, &Navigation),
    ) {
        let (old, old_navigation) = before;
        let has_switched = playback.document.is_lesson() != old.document.is_lesson();
        if has_switched && playback.handle() == old.handle() && old.document.identity.is_work {
            let mut left = old_navigation.clone();
            left.shelve(old);
            left.checkpoint(&mut old.clone());
            self.earlier = left.earlier;
            self.renew_handle(playback);
            playback.document_mut().forget_step_edits();
        }
    }
}
