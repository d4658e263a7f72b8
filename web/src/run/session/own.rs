//! The user's own run. Opening a lesson, an example, a link or a file puts it aside, whatever the
//! user then does there, and free play brings it back.

use std::rc::Rc;

use dynamo_sim::{Bookmark, Saved, Tree};

use super::{Session, Snapshot};
use crate::run::activity::Activity;
use crate::run::selection::Selection;

impl Session {
    /// Whether the user's own run is open.
    pub fn is_own(&self) -> bool {
        matches!(self.document.activity, Activity::Own)
    }

    /// Whether the user has given commands in the open run, other than for a lesson.
    pub fn has_work(&self) -> bool {
        self.document.is_edited
            && self.chapter().is_none()
            && !self.document.is_lesson()
            && !self.document.run.get().script().lines.is_empty()
    }

    /// The run at the result of the last action, with all of its stages. Unlike [`Session::saved`], it does not hash the
    /// trace, so it is cheap enough for every change.
    pub fn autosave(&self) -> Saved {
        if self.player.has_stages() {
            return self.at_result().autosave();
        }
        let (tree, place) = (&self.document.tree, self.document.place);
        let moment = self.player.stop().map_or(self.playhead(), |it| it.end);
        let bookmark = Some(Bookmark { moment, pick: None, ..self.bookmark() });
        Saved { tree: Tree::clone(tree), shown: place, bookmark, recorded: None }
    }

    /// The same state, with a stored run as the user's own.
    pub fn with_own(mut self, saved: Saved) -> Session {
        self.opened += 1;
        self.own = Some(Rc::new(Snapshot::of(saved, self.opened)));
        self
    }

    pub(super) fn own_snapshot(&self) -> Rc<Snapshot> {
        self.own.clone().unwrap_or_else(|| Rc::new(self.snapshot()))
    }

    pub(super) fn return_to_own(&mut self) {
        if let Some(own) = self.own.clone() {
            self.revisit(&own);
        }
        self.selection_mut().tool = None;
    }

    /// Restores a run with its view. An action that was interrupted plays on to its result.
    pub(super) fn revisit(&mut self, snapshot: &Snapshot) {
        self.checkpoint();
        let own = snapshot.own.as_ref().map(|_| self.own_snapshot());
        self.restore(&Snapshot { document: snapshot.document.unedited(), ..snapshot.clone() });
        self.own = own;
        self.player.set_playing(self.player.stop().is_some());
        let selection = Selection::clone(&snapshot.selection);
        *self.selection_mut() =
            Selection { pick: None, lit: None, why: None, tool: None, cutting: false, ..selection };
    }
}
