//! Applies an edited script. What cannot be a revision of the open document becomes a new one.

use dynamo_sim::Saved;

use super::Session;
use crate::run::document::Edit;
use crate::run::document::activity::Activity;
use crate::run::document::revision::Revised;

impl Session {
    /// Replaces the script of the shown run, or all runs if it comes with branches.
    pub(super) fn edit(&mut self, saved: Saved) {
        let handle = self.handle();
        let Revised { saved, activity, is_same, notice } = self.document.revised(saved);
        self.open_work(saved, activity);
        if is_same {
            self.document_mut().identity_mut().handle = handle;
            self.note_own();
        }
        if let (None, Some(text)) = (&self.notice, notice) {
            self.say(text.into(), false);
        }
    }

    /// Starts a new document with a run that the user has made.
    pub(super) fn open_as_new(&mut self, saved: Saved) {
        self.open_work(saved, if self.is_own() { Activity::Own } else { Activity::Opened });
    }

    fn open_work(&mut self, saved: Saved, activity: Activity) {
        self.open(saved, activity.clone());
        self.change(Edit::Adopt(activity, self.opened));
        self.document_mut().identity_mut().is_work = true;
    }
}
