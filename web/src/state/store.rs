//! Holds the state of the page. `Dispatch` is the only way to change it.

use std::cell::{RefCell, RefMut};
use std::rc::Rc;

use dynamo_session::session::{Action, Backlog, Clock, Reduced, Select, Session};
use dynamo_session::storage::workspace::Workspace;
use gloo_timers::callback::Interval;
use wasm_bindgen::prelude::*;
use yew::functional::UseForceUpdateHandle;
use yew::prelude::*;

use crate::kit::slices::work_for_slice;
use crate::state::dialogs::{Dialogs, Open};
use crate::state::surface::Surface;

/// How long actions wait before their progress is shown, and again before it is updated.
const PROGRESS_MS: u32 = 250;

/// Changes the session and renders the page again. On a large run, an action may wait in the backlog.
#[derive(Clone)]
pub(crate) struct Dispatch {
    session: Rc<RefCell<Rc<Session>>>,
    workspace: Rc<RefCell<Workspace>>,
    waiting: Rc<RefCell<Waiting>>,
    dialogs: Rc<RefCell<Dialogs>>,
    page: UseForceUpdateHandle,
}

/// The backlog, and the timers that work on it.
#[derive(Default)]
struct Waiting {
    backlog: Backlog,
    /// They run while the backlog has an action: one for its slices, and one that shows its progress.
    timers: Option<[Interval; 2]>,
    is_progress_shown: bool,
}

impl PartialEq for Dispatch {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.session, &other.session)
    }
}

impl Dispatch {
    /// Applies an action to the session, now or once its long work is done.
    pub(crate) fn dispatch(&self, action: impl Into<Action>) {
        self.apply(action.into());
    }

    /// The same for a program, which reads the new session at once.
    pub(crate) fn dispatch_now(&self, action: impl Into<Action>) {
        self.apply(action.into());
        self.catch_up();
    }

    /// Applies actions of which the later ones are meant for the result of the earlier ones.
    pub(crate) fn dispatch_together(&self, actions: Vec<Action>) {
        let reduced = self.waiting.borrow_mut().backlog.submit_together(&self.session(), actions);
        self.follow_backlog();
        if let Some((next, _)) = reduced {
            self.store_and_show(next);
        }
    }

    /// Whether an action has yet to be applied.
    pub(crate) fn is_waiting(&self) -> bool {
        !self.waiting.borrow().backlog.is_empty()
    }

    /// Drops the waiting actions.
    pub(crate) fn drop_waiting(&self) {
        self.waiting.borrow_mut().backlog = Backlog::default();
        self.follow_backlog();
    }

    /// Applies all waiting actions, however long that takes.
    pub(crate) fn catch_up(&self) {
        loop {
            if self.is_waiting() {
                self.work_on_backlog();
            } else if self.session().has_postponed_actions() {
                self.dispatch(Clock::LoadOn);
            } else {
                return;
            }
        }
    }

    /// Submits the action of a form, and returns why it is refused. The session then stays as it is.
    /// An action that has to wait is refused by a notice instead.
    pub(crate) fn try_dispatch(&self, action: impl Into<Action>) -> Result<(), String> {
        if let Some((next, outcome)) = self.submit(action.into()) {
            outcome?;
            self.store_and_show(next);
        }
        Ok(())
    }

    fn apply(&self, action: Action) {
        // Not in place: after a panic in a reducer, the last state must still be readable.
        let session = self.session();
        let action = match action {
            // A widget has no switch that would lead back from One key, so it only marks the key.
            Action::Select(Select::Focus(key)) if Surface::of(&session).chosen.is_some() => {
                Select::Type(key).into()
            }
            other => other,
        };
        if self.workspace().intercept(&session, &action) {
            self.store_and_show(Session::clone(&session));
        } else if let Some((next, _)) = self.submit(action) {
            self.store_and_show(next);
        }
    }

    fn submit(&self, action: Action) -> Option<Reduced> {
        let reduced = self.waiting.borrow_mut().backlog.submit(&self.session(), action);
        self.follow_backlog();
        reduced
    }

    /// Does one slice: an attempt at the first action, or else some of its long work.
    fn work_on_backlog(&self) {
        // A panic leaves it borrowed, and the timers running.
        let Ok(mut waiting) = self.waiting.try_borrow_mut() else { return };
        let mut reduced = None;
        work_for_slice(&mut || {
            reduced = waiting.backlog.step(&self.session());
            !waiting.backlog.is_attempt_next()
        });
        drop(waiting);
        self.follow_backlog();
        if let Some((next, _)) = reduced {
            self.store_and_show(next);
        }
    }

    /// Starts the timers when an action begins to wait, and ends them with the last one.
    fn follow_backlog(&self) {
        let mut waiting = self.waiting.borrow_mut();
        if waiting.backlog.is_empty() {
            if waiting.timers.take().is_some() {
                waiting.is_progress_shown = false;
                drop(waiting);
                self.page.force_update();
            }
        } else if waiting.timers.is_none() {
            let (worker, reporter) = (self.clone(), self.clone());
            let slices = Interval::new(0, move || worker.work_on_backlog());
            let progress = Interval::new(PROGRESS_MS, move || reporter.show_progress());
            waiting.timers = Some([slices, progress]);
        }
    }

    fn show_progress(&self) {
        if let Ok(mut waiting) = self.waiting.try_borrow_mut() {
            waiting.is_progress_shown = true;
            drop(waiting);
            self.page.force_update();
        }
    }

    /// The session as it is shown: with the progress of an action that has waited for a while.
    fn shown_session(&self) -> Rc<Session> {
        let waiting = self.waiting.borrow();
        match waiting.is_progress_shown {
            true => Rc::new(waiting.backlog.with_progress(&self.session())),
            false => self.session(),
        }
    }

    /// The stored documents. Drop the borrow before dispatching.
    pub(crate) fn workspace(&self) -> RefMut<'_, Workspace> {
        self.workspace.borrow_mut()
    }

    /// Replaces the session with the result of something that is done to the stored documents.
    pub(crate) fn change(&self, change: &dyn Fn(&mut Workspace, &Session) -> Session) {
        let next = change(&mut self.workspace(), &self.session());
        self.replace(next);
    }

    /// The session as it is now.
    pub(crate) fn session(&self) -> Rc<Session> {
        self.session.borrow().clone()
    }

    /// Replaces the session, and stores what has changed.
    pub(crate) fn replace(&self, next: Session) {
        // The waiting actions were meant for the document that is being left.
        if next.handle() != self.session().handle() {
            self.drop_waiting();
        }
        self.store_and_show(next);
    }

    fn store_and_show(&self, next: Session) {
        let next = self.workspace().commit(next);
        *self.session.borrow_mut() = Rc::new(next);
        self.page.force_update();
    }

    /// The state of the dialogs. Drop the borrow before dispatching.
    pub(crate) fn dialogs(&self) -> RefMut<'_, Dialogs> {
        self.dialogs.borrow_mut()
    }

    /// Opens a dialog, in place of any other.
    pub(crate) fn open_dialog(&self, dialog: Open) {
        self.dialogs().open(dialog);
        self.page.force_update();
    }

    /// Closes the open dialog.
    pub(crate) fn close_dialog(&self) {
        self.dialogs().close();
        self.page.force_update();
    }

    /// A callback that dispatches this action.
    pub(crate) fn callback<E: 'static>(&self, action: impl Into<Action>) -> Callback<E> {
        let action = action.into();
        let dispatch = self.clone();
        Callback::from(move |_| dispatch.dispatch(action.clone()))
    }
}

/// Holds the session of the page. `first` makes the initial one.
#[hook]
pub(crate) fn use_session(first: fn() -> (Session, Workspace)) -> (Rc<Session>, Dispatch) {
    let page = use_force_update();
    let dispatch = use_memo((), |()| {
        let (session, workspace) = first();
        Dispatch {
            session: Rc::new(Rc::new(session).into()),
            workspace: Rc::new(workspace.into()),
            waiting: Rc::default(),
            dialogs: Rc::default(),
            page,
        }
    });
    (dispatch.shown_session(), Dispatch::clone(&dispatch))
}

/// The `Dispatch` of the page, for every component.
#[hook]
pub(crate) fn use_dispatch() -> Dispatch {
    use_context().expect_throw("the page provides it")
}
