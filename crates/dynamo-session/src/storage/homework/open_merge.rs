//! Keeps the merge that is open in an exercise, with its choices.

use std::rc::Rc;

use dynamo_core::RequestId;
use dynamo_merge::Draft;

use super::{Homework, Note};
use crate::session::{Action, Merge, Session};
use crate::trace::asked::request_named;

/// The exercise that was open at the last commit, with the get and the choices of its merge if one
/// was open.
#[derive(PartialEq)]
pub(super) struct OpenMerge {
    task: usize,
    merge: Option<(RequestId, Rc<Draft>)>,
}

impl OpenMerge {
    fn of(session: &Session, task: usize) -> OpenMerge {
        let merge = session.overlays.merging().map(|it| (it.read, it.draft.clone()));
        OpenMerge { task, merge }
    }
}

/// Applies the stored choices and tries to open the merge. `None` if the text does not parse.
fn reopened(session: &Session, text: &str) -> Option<Session> {
    let (read, draft) = text.split_once('\n')?;
    let chosen = session.reduce(Action::Merge(Merge::Choose(Rc::new(Draft::parse(draft)?))));
    Some(chosen.reduce(Action::Merge(Merge::Open(request_named(read)?))))
}

impl Homework {
    /// On entering an exercise, reopens its stored merge. Afterwards, stores each change.
    pub(super) fn follow_merge(&mut self, mut session: Session) -> Session {
        let before = self.work_mut().and_then(|work| work.merge.take());
        let Some(task) = self.open_exercise(&session) else { return session };
        let now = OpenMerge::of(&session, task);
        match before.filter(|before| before.task == task) {
            None => session = reopened(&session, &self.note(Note::Merge, task)).unwrap_or(session),
            Some(before) if before != now => {
                let text = now.merge.map(|(read, draft)| format!("{read}\n{}", draft.print()));
                self.keep_note(Note::Merge, task, &text.unwrap_or_default());
            }
            Some(_) => {}
        }
        if let Some(work) = self.work_mut() {
            work.merge = Some(OpenMerge::of(&session, task));
        }
        session
    }
}
