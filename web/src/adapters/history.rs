//! The browser's history. Each run, lesson, gallery and the laboratory gets an entry, and so does
//! each layer that the user opens there. The steps of a lesson share one, and an iframe adds none.
//!
//! `address/entries.rs` in `dynamo-session` decides which entries to write.

mod tab;
mod visits;

use std::rc::Rc;

use dynamo_session::address::entries::{Browser, Entries, Entry, Place, returned_to};
use dynamo_session::document::route::Route;
use dynamo_session::session::{Action, Navigate, Select, Session};
use js_sys::Date;
use tab::{Tab, has_own_history};
use visits::{Visits, run_of, section_of};

use crate::adapters::address;
use crate::kit::hooks::use_window_event;
use crate::kit::prelude::*;
use crate::platform::location::{hash, is_embedded};
use crate::state::store::Dispatch;

/// A browser may ignore the request to go back. The page waits for so many milliseconds.
const PATIENCE: f64 = 5_000.0;

struct History {
    tab: Tab,
    entries: Entries,
    visits: Visits,
    /// The session of the last render, and whether a dialog was open over it.
    shown: Rc<Session>,
    had_dialog: bool,
    /// Whether the browser has come to another place, whose address then stays.
    has_arrived: bool,
    /// Whether it has come to any entry, whose address may be of an earlier step.
    has_travelled: bool,
    /// When the page last began to go back.
    waiting_since: f64,
    /// The ID of the newest place.
    last_id: u64,
}

impl History {
    /// Begins at the entry that the page was loaded in. After a reload, its layers keep theirs.
    fn new(session: &Rc<Session>) -> History {
        let tab = Tab::default();
        let load = Date::now() as u64;
        let mut entry = tab.entry().unwrap_or(Entry::of(Place { load, run: 0, id: load }));
        entry.place.load = load;
        entry.place.run = run_of(session);
        History {
            tab,
            entries: Entries::at(entry),
            visits: Visits::default(),
            shown: session.clone(),
            had_dialog: false,
            has_arrived: true,
            has_travelled: true,
            waiting_since: 0.0,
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
        let had_dialog = std::mem::replace(&mut self.had_dialog, has_dialog);
        let has_arrived = std::mem::take(&mut self.has_arrived);
        let mut must_write = std::mem::take(&mut self.has_travelled);

        let has_moved = !has_arrived && !is_same_place(&before, session);
        if has_arrived || has_moved || !has_same_route(&before, session) {
            self.tab.hash = self.visits.hash_for(session, has_arrived.then(hash));
            must_write = true;
        }
        if !has_own_history() {
            return self.follow_in_frame(session, must_write);
        }
        if has_moved {
            let place = self.new_place(session);
            self.entries.move_to(place);
        }
        if must_write || has_dialog != had_dialog || !is_next_frame(&before, session) {
            must_write |= self.entries.follow(&before, session, has_dialog);
        }
        if must_write {
            self.write(session);
        }
    }

    /// An iframe only changes its address.
    fn follow_in_frame(&mut self, session: &Session, must_write: bool) {
        if must_write && (self.tab.hash.is_some() || !is_embedded()) {
            let entry = Entry::of(self.new_place(session));
            self.tab.replace(&entry);
        }
    }

    fn write(&mut self, session: &Session) {
        if self.entries.is_waiting() {
            if Date::now() - self.waiting_since < PATIENCE {
                return;
            }
            // The entries beneath are out of reach, so the current one begins a place.
            let entry = Entry::of(self.new_place(session));
            self.tab.replace(&entry);
            self.entries = Entries::at(entry);
        }
        self.entries.write(&mut self.tab);
        self.waiting_since = Date::now();
        self.mark_waiting();
    }

    /// Lets tools that drive the page see that its address is about to change.
    fn mark_waiting(&self) {
        let root = gloo_utils::document_element();
        let _ = root.toggle_attribute_with_force("data-late", self.entries.is_waiting());
    }

    /// Follows the browser to an entry. `None` if the page has only removed entries of closed layers.
    fn arrive(&mut self, session: &Session) -> Option<Arrival> {
        let entry = self.tab.entry();
        let is_awaited = self.entries.end_waiting(entry.as_ref());
        self.mark_waiting();
        if is_awaited {
            self.write(session);
            return None;
        }
        self.has_travelled = true;
        if let Some(entry) = &entry
            && entry.place.is_same(self.entries.place())
            && has_own_history()
        {
            let session = self.entries.travel(session, entry);
            return Some(Arrival { session, has_dialog: self.entries.has_dialog() });
        }

        self.has_arrived = true;
        let mut session = self.opened_by(session, entry.as_ref());
        let place = self.new_place(&session);
        let mut entry = entry.unwrap_or(Entry::of(place));
        entry.place = Place { id: entry.place.id, ..place };
        session = returned_to(&session, &entry);
        self.entries = Entries::at(entry);
        Some(Arrival { session, has_dialog: false })
    }

    /// The run and the section of another place. A link that was just followed has no entry yet.
    fn opened_by(&self, session: &Session, entry: Option<&Entry>) -> Session {
        let asked = address::asked(&hash());
        let is_free = asked.is_none() && matches!(Route::parse(&hash()), Some(Ok(Route::Free)));
        let place = entry.map(|entry| entry.place);
        let known = place.filter(|place| place.load == self.entries.place().load);
        let run = match known.map(|place| place.run) {
            Some(0) => Navigate::FreePlay,
            Some(run) if self.visits.has(run) && session.has(run) => Navigate::Revisit(run),
            _ if is_free && !is_embedded() => Navigate::FreePlay,
            // A link, or an entry from before a reload.
            _ => return address::with_address(after(session.clone(), asked)),
        };
        let section = asked.filter(|action| matches!(action, Action::Select(Select::Tool(_))));
        let next = after(session.reduce(run), section);
        if entry.is_none() { address::with_address(next) } else { next }
    }
}

/// What the page shows at the entry that Back, Forward or a link has led to.
struct Arrival {
    session: Session,
    has_dialog: bool,
}

fn after(session: Session, action: Option<Action>) -> Session {
    action.map(|action| session.reduce(action)).unwrap_or(session)
}

fn is_same_place(before: &Session, session: &Session) -> bool {
    run_of(before) == run_of(session) && section_of(before) == section_of(session)
}

fn has_same_route(before: &Session, session: &Session) -> bool {
    Rc::ptr_eq(&before.document, &session.document)
        || before.document.activity.route() == session.document.activity.route()
}

/// Whether only time has passed, which opens and closes no layer.
fn is_next_frame(before: &Session, session: &Session) -> bool {
    let is_playing = before.player.is_playing() && session.player.is_playing();
    is_playing && Rc::ptr_eq(&before.selection, &session.selection)
}

/// Keeps the address up to date, and follows Back, Forward and links.
#[hook]
pub fn use_history(session: &Rc<Session>, dispatch: &Dispatch) {
    let history = use_mut_ref(|| History::new(session));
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
        let arrival = history.borrow_mut().arrive(&dispatch.session());
        let Some(Arrival { session, has_dialog }) = arrival else { return };
        dispatch.replace(session);
        let dialog = dispatch.dialogs().last_closed();
        match dialog {
            Some(dialog) if has_dialog => dispatch.open_dialog(dialog),
            _ => dispatch.close_dialog(),
        }
    });
}
