//! Connects the browser's history to `address/history.rs` in `dynamo-session`, which decides what
//! to write and what an entry opens.

mod tab;
mod wait;

use std::rc::Rc;

use dynamo_session::address::history::History;
use dynamo_session::session::Session;
use tab::Tab;
use wait::Wait;
use yew::functional::UseForceUpdateHandle;
use yew::prelude::*;

use crate::adapters::page_load;
use crate::kit::hooks::use_window_event;
use crate::state::store::Dispatch;

/// The history, with the timer that limits a wait for the browser.
struct Timed {
    history: History<Tab>,
    /// Present while the page itself is going back.
    wait: Option<Wait>,
    page: UseForceUpdateHandle,
}

impl Timed {
    fn follow(&mut self, dispatch: &Dispatch) {
        if self.wait.take_if(|wait| wait.is_overdue()).is_some() {
            self.history.give_up_waiting();
            self.restart_timer();
        }
        self.history.follow(&dispatch.session());
        // A wait that is under way keeps its timer.
        if self.history.is_going_back() && self.wait.is_none() {
            self.restart_timer();
        }
    }

    /// Starts or stops the timer, and lets tools that drive the page see that its address is about
    /// to change.
    fn restart_timer(&mut self) {
        let is_waiting = self.history.is_going_back();
        self.wait = is_waiting.then(|| Wait::begin(self.page.clone()));
        let root = gloo_utils::document_element();
        let _ = root.toggle_attribute_with_force("data-late", is_waiting);
    }
}

/// Keeps the address up to date, and follows Back, Forward and links.
#[hook]
pub(crate) fn use_history(session: &Rc<Session>, dispatch: &Dispatch) {
    let page = use_force_update();
    let timed = use_mut_ref(|| {
        let history = History::new(Tab::default(), session, page_load::id());
        Timed { history, wait: None, page }
    });
    use_effect({
        let (timed, dispatch) = (timed.clone(), dispatch.clone());
        move || timed.borrow_mut().follow(&dispatch)
    });
    let dispatch = dispatch.clone();
    // Unlike `hashchange`, it also fires between two entries with the same address.
    use_window_event("popstate", move |_| {
        let mut timed = timed.borrow_mut();
        dispatch.arrive(&mut timed.history);
        timed.restart_timer();
    });
}
