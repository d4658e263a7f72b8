//! Undo and Redo, and the ways between the documents that have been open in this tab.

use std::rc::Rc;

use dynamo_sim::history::{Bookmark, Saved};

use super::{Jump, Pending, Session};
use crate::document::activity::Activity;
use crate::document::history::Snapshot;
use crate::document::player::{Player, Position};
use crate::document::{Document, Handle};
use crate::selection::Selection;
use crate::trace::order::Way;

impl Session {
    /// Whether there is something to undo.
    pub fn can_undo(&self) -> bool {
        // One press too many would show the hall where the author last was, such as a solution.
        self.trail.history.nearest(Way::Back).is_some_and(|earlier| {
            let leads_to_source =
                self.is_slide_copy() && Some(earlier.handle()) == self.presentation.source();
            !leads_to_source && !self.is_on_other_page(earlier)
        })
    }

    /// Whether there is something to redo.
    pub fn can_redo(&self) -> bool {
        self.trail.history.nearest(Way::Forward).is_some_and(|later| !self.is_on_other_page(later))
    }

    /// Whether a state is of the open lesson at another step. Undo takes back what the reader sees,
    /// and turning a page would look like taking back an answer.
    fn is_on_other_page(&self, state: &Snapshot) -> bool {
        match (&state.document.activity, self.document.followed_lesson()) {
            (Activity::Lesson(other), Some(open)) => other.id == open.id && other.step != open.step,
            _ => false,
        }
    }

    /// Records the state before a change of the document.
    pub(super) fn checkpoint(&mut self) {
        let snapshot = self.snapshot();
        Rc::make_mut(&mut self.trail.history).record(snapshot);
        (self.parts.notice, self.pending.race) = (None, None);
        self.pending.is_looked_up = false;
    }

    /// Has Undo and Redo call the last change by this name, such as that of its button.
    pub(super) fn name_change(&mut self, name: &'static str) {
        Rc::make_mut(&mut self.trail.history).name_last(name);
    }

    /// Makes a change that adds nothing to undo.
    pub(super) fn without_undo<T>(&mut self, change: impl FnOnce(&mut Session) -> T) -> T {
        let history = self.trail.history.clone();
        let result = change(self);
        self.trail.history = history;
        result
    }

    pub(super) fn undo(&mut self) {
        let later = self.document.clone();
        if !(self.can_undo() && self.travel(Way::Back)) {
            return self.say_briefly("Nothing to undo.".into());
        }
        let change =
            self.trail.history.action(Way::Forward).or_else(|| later.change_since(&self.document));
        let text = change.map(|change| format!("Undone: {change}."));
        self.say_briefly(text.unwrap_or("Last action undone.".into()));
    }

    pub(super) fn redo(&mut self) {
        let earlier = self.document.clone();
        if !(self.can_redo() && self.travel(Way::Forward)) {
            return self.say_briefly("There is nothing to redo.".into());
        }
        let change =
            self.trail.history.action(Way::Back).or_else(|| self.document.change_since(&earlier));
        let text = change.map(|change| format!("Redone: {change}."));
        self.say_briefly(text.unwrap_or("Redone.".into()));
    }

    fn travel(&mut self, way: Way) -> bool {
        let current = self.snapshot();
        let Some(snapshot) = Rc::make_mut(&mut self.trail.history).travel(way, current) else {
            return false;
        };
        let (opened, mut selection) = (self.document.opened, Selection::clone(&self.selection));
        self.shelve();
        self.restore(&snapshot);
        if let Some(latest) = self.trail.shelved(snapshot.handle()) {
            self.document_mut().keep_edits_of(&latest.document);
        }
        self.trail.own = snapshot.own;
        self.parts.player.set_playing(self.player.is_playing() && self.player.stop().is_some());
        // The open panels and the mode are no change of a document, so they stay.
        if self.document.opened != opened {
            selection.show_mode(self.mode());
        }
        let focus = self.selection.focus.clone();
        self.parts.selection = Rc::new(Selection { focus, pick: None, why: None, ..selection });
        true
    }

    /// The open run and what is shown of it.
    pub(super) fn snapshot(&self) -> Snapshot {
        Snapshot {
            document: self.document.shelve(),
            // While a run loads, its playhead waits at the start.
            position: self.awaited().map_or_else(|| self.player.position(), Position::from),
            selection: self.selection.clone(),
            own: self.trail.own,
            action: None,
        }
    }

    pub(super) fn restore(&mut self, snapshot: &Snapshot) {
        self.set_document(
            snapshot.document.restore(&self.document),
            Player::at(snapshot.position.clone()),
        );
        self.parts.selection = snapshot.selection.clone();
        if self.player.stop().is_some() && !self.document.run.is_unloaded(self.playhead()) {
            self.present();
        }
    }

    /// Replaces the open document, and ends all that was under way in it.
    pub(super) fn set_document(&mut self, document: Document, player: Player) {
        self.parts.presentation.follow(self.handle(), &document);
        (self.parts.document, self.parts.player) = (Rc::new(document), player);
        self.pending = Pending::default();
    }

    /// The open document.
    pub fn handle(&self) -> Handle {
        self.document.identity.handle
    }

    /// The document of free play.
    pub fn own(&self) -> Handle {
        self.trail.own
    }

    /// Whether that one is open.
    pub fn is_own(&self) -> bool {
        matches!(self.document.activity, Activity::Own)
    }

    /// Whether a document can be returned to.
    pub fn has(&self, handle: Handle) -> bool {
        handle == self.handle() || self.trail.shelved(handle).is_some()
    }

    /// The run at the result of the last action, with all of its stages. Unlike [`Session::saved`], it
    /// does not hash the trace, so it is cheap enough for every change.
    pub fn autosave(&self) -> Saved {
        let bookmark = Bookmark { pick: None, ..self.bookmark() };
        if let Some(rest) = self.next_turn() {
            return rest.document.unrecorded(Bookmark { moment: rest.moment, ..bookmark });
        } else if self.player.has_stages() {
            return self.reduce(Jump::ToResult).autosave();
        }
        let moment = self.player.stop().map_or(bookmark.moment, |stop| stop.end);
        self.document.unrecorded(Bookmark { moment, ..bookmark })
    }

    /// Notes that the open document is the user's work.
    pub(super) fn mark_as_work(&mut self) {
        self.document_mut().identity_mut().is_work = true;
    }

    /// Lets a stored run wait in free play.
    pub(super) fn shelve_as_own(&mut self, saved: Saved) {
        self.user.opened += 1;
        self.trail.own = self.user.opened;
        self.trail.shelve(Snapshot::of(saved, self.user.opened));
    }

    pub(super) fn open_stored(&mut self, saved: Saved, is_own: bool) {
        self.end_lecture();
        let activity = if is_own { Activity::Own } else { Activity::of(&saved) };
        self.open(saved, activity);
        self.follow_arrangement(None);
        self.mark_as_work();
    }

    /// Makes this state a correction of another one, which adds nothing to undo.
    pub(super) fn take_place_of(&mut self, other: &Session) {
        self.selection_mut().tool = other.selection.tool;
        self.trail.history = other.trail.history.clone();
        self.user.visits = other.user.visits;
    }

    /// Closes a document that was deleted. Only Undo leads back to it.
    pub(super) fn close_deleted(&mut self, handle: Handle) {
        let before = self.clone();
        // After Undo, free play can refer to a document that was deleted earlier.
        if handle == self.trail.own || !self.has(self.trail.own) {
            self.reset_own();
        }
        self.revisit(if handle == before.handle() { self.trail.own } else { before.handle() });
        self.trail.forget(handle);
        self.take_place_of(&before);
    }

    /// Records the state of the open document, before another one takes its place.
    pub(super) fn shelve(&mut self) {
        if self.chapter().is_some() {
            self.trail.tour = Some(self.handle());
        }
        self.trail.shelve(self.snapshot());
    }

    /// Continues the open run as a new document, and leaves the old one as it is.
    pub(super) fn detach(&mut self) {
        self.shelve();
        self.renew_handle();
    }

    /// The same, and free play stays with the old one.
    pub(super) fn continue_on_copy(&mut self) {
        self.detach();
        if self.is_own() {
            self.document_mut().set_activity(Activity::Opened);
        }
    }

    fn renew_handle(&mut self) {
        self.user.opened += 1;
        let handle = self.user.opened;
        let identity = self.document_mut().identity_mut();
        (identity.handle, identity.is_work) = (handle, false);
    }

    /// A lesson replaces its script from step to step, so its text and what the user has made of its
    /// run are never the same document.
    pub(super) fn separate_lesson(&mut self, before: &Session) {
        let has_switched = self.document.is_lesson() != before.document.is_lesson();
        if has_switched && self.handle() == before.handle() && before.document.identity.is_work {
            let mut left = before.clone();
            left.shelve();
            left.checkpoint();
            self.trail = left.trail;
            self.renew_handle();
            self.document_mut().forget_step_edits();
        }
    }

    /// Puts the text of a lesson aside, before its steps are edited.
    pub(super) fn leave_text(&mut self) {
        if let Activity::Lesson(study) = self.document.activity.clone() {
            self.detach();
            self.document_mut().set_activity(Activity::Sandbox(study));
        }
    }

    pub(super) fn note_own(&mut self) {
        if self.is_own() {
            self.trail.own = self.handle();
        }
    }

    pub(super) fn return_to_own(&mut self) {
        match self.has(self.trail.own) {
            true => self.revisit(self.trail.own),
            false => self.reset_own(),
        }
        self.selection_mut().tool = None;
    }

    /// Restores a document with its view. An action that was interrupted plays on to its result.
    pub(super) fn revisit(&mut self, handle: Handle) {
        self.selection_mut().tool = None;
        let Some(snapshot) = self.trail.shelved(handle).filter(|_| handle != self.handle()) else {
            return;
        };
        self.user.visits += 1;
        self.stop_adding();
        self.checkpoint();
        self.shelve();
        self.restore(&snapshot);
        self.note_own();
        self.parts.player.set_playing(self.player.stop().is_some());
        let selection = Selection::clone(&snapshot.selection);
        *self.selection_mut() =
            Selection { pick: None, lit: None, why: None, tool: None, cutting: false, ..selection };
    }
}
