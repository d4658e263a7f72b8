//! Keeps "Try as a student" through a reload. The trial's address is the students' link, so the tab
//! notes the author's list of steps, and makes the trial from it again.

use super::{Arrival, Workspace};
use crate::course::study::Reader;
use crate::session::{Action, Navigate, Select, Session};
use crate::storage::library::Scope;
use crate::tool::Tool;

/// In the tab's storage: the step of the trial that was open when the page closed, and the hash of
/// its address.
pub(super) const TRIAL: &str = "trial";

impl Workspace {
    /// Notes an open trial, and returns the state with its list of steps. Any other is returned as it is.
    pub(super) fn close_trial(&self, session: &Session, hash: &str) -> Session {
        let has_list = session.document.identity.trial_of.is_some_and(|list| session.has(list));
        // Present makes a trial too, possibly of a document that is not open.
        let is_trying = has_list && !session.is_lecture();
        let Some(study) = session.document.followed_lesson().filter(|_| is_trying) else {
            self.library.storage.remove(Scope::Tab, TRIAL);
            return session.clone();
        };
        self.library.storage.write(Scope::Tab, TRIAL, &format!("{} {hash}", study.step));
        session.reduce(Navigate::EndTrial)
    }

    /// The step of the trial that this page continues.
    pub(super) fn take_trial(&self, hash: &str, arrival: Arrival) -> Option<usize> {
        let noted = self.take(TRIAL);
        let (step, noted_hash) = noted.split_once(' ')?;
        step.parse().ok().filter(|_| noted_hash == hash && arrival == Arrival::Reload)
    }

    /// The state in which the trial is open at a step, with its list of steps behind it.
    pub(super) fn resume_trial(&mut self, step: usize, hash: &str) -> Session {
        let (session, _) = self.resume(Session::default(), hash, Arrival::Reload);
        let list = session.reduce(Select::Tool(Some(Tool::Steps)));
        // Another tab may have changed the steps, so that they no longer make a lesson.
        let trial = list.trial().map(|trial| trial.reduce(Action::Read(Reader::Turns(step))));
        self.commit(trial.unwrap_or(list))
    }
}
