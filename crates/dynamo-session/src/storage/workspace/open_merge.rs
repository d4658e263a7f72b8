//! Keeps the merge that is open in an exercise of an embed. The full page restores its whole screen
//! instead, which an embed does not store.

use std::rc::Rc;

use dynamo_core::RequestId;

use super::Workspace;
use crate::merge::Draft;
use crate::session::{Action, Merge, Session};
use crate::trace::asked::request_named;

/// The exercise that was open at the last commit, with the get and the choices of its merge if one
/// was open.
#[derive(PartialEq)]
pub(super) struct OpenMerge {
    exercise: String,
    merge: Option<(RequestId, Rc<Draft>)>,
}

impl OpenMerge {
    fn of(session: &Session) -> Option<OpenMerge> {
        let merge = session.selection.merging.as_ref().map(|it| (it.read, it.draft.clone()));
        Some(OpenMerge { exercise: session.homework()?, merge })
    }
}

/// `exercise` is as [`Session::homework`] names it.
pub(super) fn name(exercise: &str) -> String {
    format!("merge.{exercise}")
}

/// Applies the stored choices and tries to open the merge. `None` if the text does not parse.
fn reopened(session: &Session, text: &str) -> Option<Session> {
    let (read, draft) = text.split_once('\n')?;
    let chosen = session.reduce(Action::Merge(Merge::Choose(Rc::new(Draft::parse(draft)?))));
    Some(chosen.reduce(Action::Merge(Merge::Open(request_named(read)?))))
}

impl Workspace {
    /// On entering an exercise, reopens its stored merge. Afterwards, stores each change.
    pub(super) fn follow_merge(&mut self, mut session: Session) -> Session {
        let before = self.open_merge.take();
        let Some(now) = self.embedded.as_ref().and_then(|_| OpenMerge::of(&session)) else {
            return session;
        };
        let name = name(&now.exercise);
        match before.filter(|before| before.exercise == now.exercise) {
            None => session = reopened(&session, &self.entered(&name)).unwrap_or(session),
            Some(before) if before != now => {
                let text = now.merge.map(|(read, draft)| format!("{read}\n{}", draft.print()));
                self.keep_entered(&name, &text.unwrap_or_default());
            }
            Some(_) => {}
        }
        self.open_merge = OpenMerge::of(&session);
        session
    }
}
