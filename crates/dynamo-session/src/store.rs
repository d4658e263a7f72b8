//! The store owns all that the page can change, and a [`Message`] is the only way to change it.
//!
//! On a large run, a press may need more work than fits into one task of the browser. It then
//! *waits*: it will be applied to the session as it was at the press, and changes of the view that
//! come meanwhile are shown at once and repeated afterwards. So the presses that are accepted
//! store the same script as patient ones. `store/kind.rs` says what becomes of each further press.

mod browsing;
pub mod dialog_drafts;
mod homework;
mod hosting;
mod kind;
mod own_work;
mod waiting;
mod work;

use std::rc::Rc;

use dialog_drafts::{DialogDrafts, DraftChange};
pub use homework::HomeworkChange;
pub use hosting::{HostCall, QueueStep};
use kind::Kind;
use own_work::{OwnWork, Underway};
use waiting::Waiting;
pub use work::{Remark, WorkChange};

use crate::notices::Notice;
use crate::session::{Action, Clock, Session};
use crate::storage::workspace::Workspace;
use crate::trace::refusal::Refusal;

/// The number of the notice that shows the progress.
const PROGRESS_NOTICE: u32 = u32::MAX;

/// An input of the page.
pub enum Message {
    /// The actions of one press. Each is meant for the result of those before it.
    Press(Vec<Action>),
    /// The action of a form that shows a rejection itself. The session then stays as it is.
    Submit(Action),
    /// The action of a program, which is never refused and reads the result at once.
    Call(Action),
    /// Finishes what waits, however long that takes.
    Finish,
    /// Keeps what is typed into a dialog.
    DialogDraft(DraftChange),
    /// Opens or changes a stored document.
    Work(WorkChange),
    /// Chooses or deletes a student's attempt.
    Homework(HomeworkChange),
    /// Stores something beside the session, which stays as it is.
    Remark(Remark),
    /// A call of the page around an embed, or of `window.dynamo`.
    Host(HostCall),
}

macro_rules! from_subjects {
    ($($variant:ident($subject:ty)),*) => {$(
        impl From<$subject> for Message {
            fn from(change: $subject) -> Message {
                Message::$variant(change)
            }
        }
    )*};
}
from_subjects!(
    DialogDraft(DraftChange),
    Work(WorkChange),
    Homework(HomeworkChange),
    Remark(Remark),
    Host(HostCall)
);

/// What has become of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reply {
    /// It has been applied.
    Applied,
    /// It will be applied once its long work is done.
    Waits,
    /// It is dropped, because something else waits.
    Busy,
    /// It is impossible for this reason.
    Rejected(String),
}

/// When [`Store::work`] should be called next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Due {
    /// In the same slice, because the step is short.
    Now,
    /// At the start of a slice, because the step takes as long as many short ones.
    NextSlice,
    /// Once the placeholder for the result has been painted.
    AfterPaint,
}

/// The session, the stored documents, the drafts of dialogs and the work that waits.
pub struct Store {
    session: Rc<Session>,
    workspace: Workspace,
    dialog_drafts: DialogDrafts,
    waiting: Option<Waiting>,
    /// The page's own work, once an attempt at it has been interrupted.
    underway: Option<Underway>,
    /// Identifies the last press that had to wait.
    waiting_id: u32,
    /// The session on screen, while another moment is being printed.
    before_printing: Option<Rc<Session>>,
}

impl Store {
    /// Begins with the session that the page has loaded, and stores it.
    pub fn new(session: Session, mut workspace: Workspace) -> Store {
        Store {
            session: Rc::new(workspace.commit(session)),
            workspace,
            dialog_drafts: DialogDrafts::default(),
            waiting: None,
            underway: None,
            waiting_id: 0,
            before_printing: None,
        }
    }

    /// The current session, which lacks the press that waits.
    pub fn session(&self) -> &Rc<Session> {
        &self.session
    }

    /// The stored documents.
    pub fn workspace(&self) -> &Workspace {
        &self.workspace
    }

    /// What was typed into dialogs.
    pub fn dialog_drafts(&self) -> &DialogDrafts {
        &self.dialog_drafts
    }

    /// Whether a press has yet to be applied.
    pub fn is_waiting(&self) -> bool {
        self.waiting.is_some()
    }

    /// The ID of the command that waits. Meanwhile, other commands are refused.
    pub fn waiting_command(&self) -> Option<u32> {
        self.waiting.as_ref().filter(|waiting| waiting.blocks_commands()).map(|_| self.waiting_id)
    }

    /// The notice with the progress of the long work, if there is any.
    pub fn progress(&self) -> Option<Notice> {
        let percent = match (&self.waiting, &self.underway) {
            (Some(waiting), _) => waiting.percent(),
            (None, underway) => underway.as_ref()?.preparation.percent(),
        };
        Some(Notice::of_progress(PROGRESS_NOTICE, self.waiting_command().is_some(), percent))
    }

    /// Handles a message.
    pub fn send(&mut self, message: impl Into<Message>) -> Reply {
        match message.into() {
            Message::Press(actions) => return self.press(actions, Rejections::InNotice),
            Message::Submit(action) => return self.press(vec![action], Rejections::InForm),
            Message::Call(action) => {
                self.finish();
                let reply = self.press(vec![action], Rejections::InNotice);
                self.finish();
                return if reply == Reply::Waits { Reply::Applied } else { reply };
            }
            Message::Finish => self.finish(),
            Message::DialogDraft(change) => self.dialog_drafts.apply(change),
            Message::Work(change) => self.change_work(change),
            Message::Homework(change) => self.change_homework(change),
            Message::Remark(remark) => self.keep(remark),
            Message::Host(call) => return self.follow_host(call),
        }
        Reply::Applied
    }

    /// When the next step of long work is due, if there is any.
    pub fn due(&self) -> Option<Due> {
        let is_short = match (&self.waiting, &self.underway) {
            (Some(waiting), _) => waiting.is_preparing(),
            (None, Some(underway)) => underway.preparation.is_interrupted(),
            (None, None) => return OwnWork::of(&self.session).map(OwnWork::first_due),
        };
        Some(if is_short { Due::Now } else { Due::NextSlice })
    }

    /// Does one step of the long work. A waiting press comes before the page's own work.
    pub fn work(&mut self) {
        if self.is_waiting() { self.work_on_waiting() } else { self.do_own_work() }
    }

    fn press(&mut self, actions: Vec<Action>, rejections: Rejections) -> Reply {
        // The button Stop dismisses the notice of the progress.
        if matches!(actions[..], [Action::DismissNotice(PROGRESS_NOTICE)]) {
            self.stop();
            return Reply::Applied;
        }
        let kind = Kind::of_all(&actions);
        match (kind, &mut self.waiting) {
            (_, None) => {}
            (Kind::View, Some(waiting)) => {
                let (next, _) = reduce_all(&self.session, &actions);
                waiting.repeat_later(&actions, &self.session, &next);
                // Not stored yet: the change is stored when it is repeated, or at Stop.
                self.session = Rc::new(next);
                return Reply::Applied;
            }
            (Kind::Frame, Some(_)) => return Reply::Busy,
            (Kind::Seek, Some(waiting)) if waiting.is_replaced_by(&actions) => self.waiting = None,
            (Kind::Seek, Some(waiting)) => {
                waiting.seek_later(actions);
                return Reply::Waits;
            }
            (Kind::Command, Some(waiting)) if !waiting.admits(&actions) => return Reply::Busy,
            (Kind::Command, Some(waiting)) => {
                waiting.add_command(actions, &self.session);
                self.waiting_id += 1;
                return Reply::Waits;
            }
            (Kind::Urgent, Some(_)) => self.finish(),
            (Kind::Leave, Some(_)) => self.leave(),
        }
        self.begin(actions, kind, rejections)
    }

    /// Applies a press while nothing waits, or lets it wait.
    fn begin(&mut self, actions: Vec<Action>, kind: Kind, rejections: Rejections) -> Reply {
        if actions.iter().any(|action| self.workspace.intercept(&self.session, action)) {
            self.store_again();
            return Reply::Applied;
        }
        let (next, outcome) = if kind.is_short() {
            reduce_all(&self.session, &actions)
        } else {
            self.underway = None;
            let mut waiting = Waiting::new(self.session.clone(), actions);
            let Some(reduced) = waiting.step() else {
                self.waiting_id += 1;
                self.waiting = Some(waiting);
                return Reply::Waits;
            };
            reduced
        };
        if outcome.is_ok() || rejections == Rejections::InNotice {
            self.show(next);
        }
        outcome.map_or_else(|refusal| Reply::Rejected(refusal.to_string()), |()| Reply::Applied)
    }

    fn work_on_waiting(&mut self) {
        let Some((next, _)) = self.waiting.as_mut().and_then(Waiting::step) else { return };
        let later = self.waiting.take().map(|waiting| waiting.into_later(&next));
        self.show(next);
        for action in later.unwrap_or_default() {
            self.press(vec![action], Rejections::InNotice);
        }
    }

    /// Applies all that waits, and opens the layers that a link is still loading.
    fn finish(&mut self) {
        while self.is_waiting() {
            self.work_on_waiting();
        }
        self.open_loading_layers();
    }

    fn open_loading_layers(&mut self) {
        while !self.is_waiting() && self.session.has_layers_to_open() {
            self.show(self.session.reduce(Clock::LoadOn));
        }
    }

    /// Applies a waiting press if it edits a document. Any other goes on waiting.
    fn finish_edit(&mut self) {
        while self.waiting.as_ref().is_some_and(Waiting::edits_document) {
            self.work_on_waiting();
        }
    }

    /// Prepares for turning to another document. The open one keeps its waiting edit, and a press
    /// that would only show something of it is dropped.
    fn leave(&mut self) {
        self.finish_edit();
        self.waiting = None;
        self.underway = None;
    }

    /// Discards the waiting press, or else ends the page's own work. Nothing else discards an edit.
    fn stop(&mut self) {
        if self.waiting.take().is_some() {
            self.store_again();
        } else if let Some(ending) = self.underway.take().and_then(|it| it.work.ending()) {
            self.show(self.session.reduce(ending));
        }
    }

    /// Stores a new session, and then makes it the current one.
    fn show(&mut self, next: Session) {
        self.session = Rc::new(self.workspace.commit(next));
        self.underway.take_if(|underway| OwnWork::of(&self.session) != Some(underway.work));
    }

    /// Stores the current session again, which also shows what other tabs have stored.
    fn store_again(&mut self) {
        self.show(Session::clone(&self.session));
    }
}

/// Who tells the user why a press is impossible.
#[derive(Clone, Copy, PartialEq)]
enum Rejections {
    InNotice,
    InForm,
}

/// The session after a press, and whether its last action has applied.
type Reduced = (Session, Result<(), Refusal>);

fn reduce_all(session: &Session, actions: &[Action]) -> Reduced {
    let mut reduced = (session.clone(), Ok(()));
    for action in actions {
        if reduced.1 != Err(Refusal::Interrupted) {
            reduced = reduced.0.reduce_with_outcome(action.clone());
        }
    }
    reduced
}
