//! The browser's history. Each run, lesson, gallery and the laboratory gets an entry, and so does
//! each layer that the user opens there. The steps of a lesson share one, and an iframe adds none.
//!
//! `address/entries.rs` in `dynamo-session` decides which entries to write.

mod tab;
mod visits;
mod wait;

use std::rc::Rc;

use dynamo_session::address::entries::{Browser, Entries, Entry, Place, returned_to};
use dynamo_session::document::route::Route;
use dynamo_session::session::{Action, Navigate, Select, Session};
use dynamo_session::trace::shared::without_waiting;
use js_sys::Date;
use tab::{Tab, has_own_history};
use visits::{OWN_RUN, Visits, run_of, section_of};
use wait::Wait;
use yew::functional::UseForceUpdateHandle;
use yew::prelude::*;

use crate::adapters::{address, page_load};
use crate::kit::hooks::use_window_event;
use crate::platform::location::{self, is_embedded};
use crate::state::store::Dispatch;

/// Where a load, a link, Back or Forward has led.
#[derive(Clone, Copy, PartialEq)]
enum Arrival {
    /// Another entry of the current place. Its address may be of an earlier step, and is rewritten.
    SamePlace,
    /// Another place, whose address stays.
    OtherPlace,
}

/// What the page shows there.
struct Destination {
    session: Session,
    has_dialog: bool,
}

struct History {
    tab: Tab,
    entries: Entries,
    visits: Visits,
    /// The session of the last render.
    shown: Rc<Session>,
    /// Where the browser has led since that render.
    arrival: Option<Arrival>,
    /// Present while the page itself is going back.
    wait: Option<Wait>,
    page: UseForceUpdateHandle,
    /// The ID of the newest place.
    last_id: u64,
}

impl History {
    /// Begins at the entry that the page was loaded in. After a reload, its layers keep theirs.
    fn new(session: &Rc<Session>, page: UseForceUpdateHandle) -> History {
        let tab = Tab::default();
        let load = page_load::id();
        let entry = refreshed(tab.entry(), Place { load, run: run_of(session), id: load });
        History {
            tab,
            entries: Entries::at(entry),
            visits: Visits::default(),
            shown: session.clone(),
            arrival: Some(Arrival::OtherPlace),
            wait: None,
            page,
            last_id: load,
        }
    }

    fn new_place(&mut self, session: &Session) -> Place {
        // The time keeps it apart from the places of other page loads.
        self.last_id = (self.last_id + 1).max(Date::now() as u64);
        Place { load: self.entries.place().load, run: run_of(session), id: self.last_id }
    }

    /// Makes the address and the history agree with what the page shows.
    fn follow(&mut self, session: &Rc<Session>, has_dialog: bool) {
        let before = std::mem::replace(&mut self.shown, session.clone());
        let arrival = self.arrival.take();
        let mut must_write = arrival.is_some();

        if self.wait.as_ref().is_some_and(Wait::is_overdue) {
            let place = self.new_place(&before);
            self.entries.give_up_waiting(place, &mut self.tab);
            must_write = true;
        }

        let is_led_by_browser = arrival == Some(Arrival::OtherPlace);
        let has_moved = !is_led_by_browser && !is_same_place(&before, session);
        if is_led_by_browser || has_moved || !has_same_route(&before, session) {
            let arrived_at = is_led_by_browser.then(location::hash);
            self.tab.hash = self.visits.hash_for(session, arrived_at);
            must_write = true;
        }
        if !has_own_history() {
            return self.follow_in_frame(session, must_write);
        }
        if has_moved {
            let place = self.new_place(session);
            self.entries.move_to(place);
        }
        must_write |= self.entries.follow(&before, session, has_dialog);
        if must_write {
            self.write();
        }
    }

    /// An iframe only changes its address.
    fn follow_in_frame(&mut self, session: &Session, must_write: bool) {
        if must_write && (self.tab.hash.is_some() || !is_embedded()) {
            let entry = Entry::of(self.new_place(session));
            self.tab.replace(&entry);
        }
    }

    fn write(&mut self) {
        // A wait that is under way keeps its timer.
        if self.entries.is_waiting() {
            return;
        }
        self.entries.write(&mut self.tab);
        self.update_wait();
    }

    /// Starts or stops the timer, and lets tools that drive the page see that its address is about
    /// to change.
    fn update_wait(&mut self) {
        let is_waiting = self.entries.is_waiting();
        self.wait = is_waiting.then(|| Wait::begin(self.page.clone()));
        let root = gloo_utils::document_element();
        let _ = root.toggle_attribute_with_force("data-late", is_waiting);
    }

    /// Follows the browser to an entry. `None` if the page itself went back.
    fn arrive(&mut self, session: &Session) -> Option<Destination> {
        let entry = self.tab.entry();
        let is_awaited = self.entries.end_waiting(entry.as_ref());
        self.update_wait();
        if is_awaited {
            self.write();
            return None;
        }
        if let Some(entry) = &entry
            && entry.place.is_same(self.entries.place())
            && has_own_history()
        {
            // An arrival at another place that has not been rendered yet still counts.
            self.arrival.get_or_insert(Arrival::SamePlace);
            let session = self.entries.travel(session, entry);
            return Some(Destination { session, has_dialog: self.entries.has_dialog() });
        }

        self.arrival = Some(Arrival::OtherPlace);
        let opened = self.opened_by(session, entry.as_ref());
        let entry = refreshed(entry, self.new_place(&opened));
        let session = returned_to(&opened, &entry);
        self.entries = Entries::at(entry);
        Some(Destination { session, has_dialog: false })
    }

    /// The run and the section of another place. A link that was just followed has no entry yet.
    fn opened_by(&self, session: &Session, entry: Option<&Entry>) -> Session {
        let hash = location::hash();
        let asked = address::asked(&hash);
        let is_free = asked.is_none() && matches!(Route::parse(&hash), Some(Ok(Route::Free)));
        let place = entry.map(|entry| entry.place);
        let known = place.filter(|place| place.load == self.entries.place().load);
        let navigation = match known.map(|place| place.run) {
            Some(OWN_RUN) => Navigate::OwnRun,
            Some(run) if self.visits.has(run) && session.has(run) => Navigate::Revisit(run),
            _ if is_free && !is_embedded() => Navigate::OwnRun,
            // A link, or an entry from before a reload.
            _ => return address::with_address(reduce_if_some(without_side_tool(session), asked)),
        };
        let section = asked.filter(|action| matches!(action, Action::Select(Select::Tool(_))));
        let next = reduce_if_some(session.reduce(navigation), section);
        if entry.is_none() { address::with_address(next) } else { next }
    }
}

/// A stored entry keeps its ID and its layers, and takes the load and the run of `place`. Without
/// one, this is the first entry of `place`.
fn refreshed(stored: Option<Entry>, place: Place) -> Entry {
    let Some(mut entry) = stored else { return Entry::of(place) };
    entry.place.load = place.load;
    entry.place.run = place.run;
    entry
}

/// A link opens as it does in a new tab, and not in the list of steps of the run before.
fn without_side_tool(session: &Session) -> Session {
    match section_of(session) {
        Some(_) => session.clone(),
        None => session.reduce(Select::Tool(None)),
    }
}

fn reduce_if_some(session: Session, action: Option<Action>) -> Session {
    action.map(|action| session.reduce(action)).unwrap_or(session)
}

fn is_same_place(before: &Session, session: &Session) -> bool {
    run_of(before) == run_of(session) && section_of(before) == section_of(session)
}

fn has_same_route(before: &Session, session: &Session) -> bool {
    Rc::ptr_eq(&before.document, &session.document)
        || before.document.activity.route() == session.document.activity.route()
}

/// Keeps the address up to date, and follows Back, Forward and links.
#[hook]
pub(crate) fn use_history(session: &Rc<Session>, dispatch: &Dispatch) {
    let page = use_force_update();
    let history = use_mut_ref(|| History::new(session, page));
    use_effect({
        let (history, dispatch) = (history.clone(), dispatch.clone());
        move || {
            let has_dialog = dispatch.dialogs().current().is_some();
            history.borrow_mut().follow(&dispatch.session(), has_dialog);
        }
    });
    let dispatch = dispatch.clone();
    // Unlike `hashchange`, it also fires between two entries with the same address.
    use_window_event("popstate", move |_| {
        let destination = without_waiting(|| history.borrow_mut().arrive(&dispatch.session()));
        let Some(Destination { session, has_dialog }) = destination else { return };
        if history.borrow().arrival == Some(Arrival::OtherPlace) {
            dispatch.drop_waiting();
        }
        dispatch.replace(session);
        let dialog = dispatch.dialogs().last_closed();
        match dialog {
            Some(dialog) if has_dialog => dispatch.open_dialog(dialog),
            _ => dispatch.close_dialog(),
        }
    });
}
