//! Holds the state of the page. `Dispatch` is the only way to change it.

use std::cell::{RefCell, RefMut};
use std::rc::Rc;

use dynamo_session::session::{Action, Select, Session};
use dynamo_session::storage::workspace::Workspace;
use wasm_bindgen::prelude::*;
use yew::functional::UseForceUpdateHandle;

use crate::kit::prelude::*;
use crate::state::dialogs::{Dialogs, Open};
use crate::state::surface::Surface;

/// Changes the session and renders the page again. The new session can be read at once: scripts
/// that call `window.dynamo` rely on that.
#[derive(Clone)]
pub(crate) struct Dispatch {
    session: Rc<RefCell<Rc<Session>>>,
    workspace: Rc<RefCell<Workspace>>,
    dialogs: Rc<RefCell<Dialogs>>,
    page: UseForceUpdateHandle,
}

impl PartialEq for Dispatch {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.session, &other.session)
    }
}

impl Dispatch {
    /// Applies an action to the session.
    pub(crate) fn dispatch(&self, action: impl Into<Action>) {
        self.apply(action.into());
    }

    /// The same for a form, which shows why its action is refused. The session then stays as it is.
    pub(crate) fn try_dispatch(&self, action: impl Into<Action>) -> Result<(), String> {
        self.replace(self.session().try_reduce(action)?);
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
        let is_done = self.workspace().intercept(&session, &action);
        self.replace(if is_done { Session::clone(&session) } else { session.reduce(action) });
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
        self.callback_of(action.into())
    }

    /// Apart from `callback`, so that it is not compiled again for each subject.
    fn callback_of<E: 'static>(&self, action: Action) -> Callback<E> {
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
            dialogs: Rc::default(),
            page,
        }
    });
    (dispatch.session(), Dispatch::clone(&dispatch))
}

/// The `Dispatch` of the page, for every component.
#[hook]
pub(crate) fn use_dispatch() -> Dispatch {
    use_context().expect_throw("the page provides it")
}
