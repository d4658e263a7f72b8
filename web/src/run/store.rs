//! Holds the state of the page. `Dispatch` is the only way to change it.

use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen::prelude::*;
use yew::functional::UseForceUpdateHandle;

use crate::kit::prelude::*;
use crate::run::session::{Action, Session};

/// Changes the session and renders the page again. The new session can be read at once: scripts
/// that call `window.dynamo` rely on that.
#[derive(Clone)]
pub struct Dispatch {
    session: Rc<RefCell<Rc<Session>>>,
    page: UseForceUpdateHandle,
}

impl PartialEq for Dispatch {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.session, &other.session)
    }
}

impl Dispatch {
    /// Applies an action to the session.
    pub fn dispatch(&self, action: Action) {
        // Not in place: after a panic in a reducer, the last state must still be readable.
        let next = self.session().reduce(action);
        self.replace(next);
    }

    /// The session as it is now.
    pub fn session(&self) -> Rc<Session> {
        self.session.borrow().clone()
    }

    /// Replaces the session.
    pub fn replace(&self, next: Session) {
        *self.session.borrow_mut() = Rc::new(next);
        self.page.force_update();
    }

    /// A callback that dispatches this action.
    pub fn callback<E: 'static>(&self, action: Action) -> Callback<E> {
        let dispatch = self.clone();
        Callback::from(move |_| dispatch.dispatch(action.clone()))
    }
}

/// Holds the session of the page. `first` makes the initial one.
#[hook]
pub fn use_session(first: fn() -> Session) -> (Rc<Session>, Dispatch) {
    let session = use_mut_ref(|| Rc::new(first()));
    let page = use_force_update();
    let now = session.borrow().clone();
    (now, Dispatch { session, page })
}

/// The `Dispatch` of the page, for every component.
#[hook]
pub fn use_dispatch() -> Dispatch {
    use_context().expect_throw("the page provides it")
}
