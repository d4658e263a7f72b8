//! The history of a tab. Each run, lesson, gallery and full-width tool gets an entry, and so does
//! each layer that the user opens there. The steps of a lesson share one, and an iframe adds none.

mod visits;

use std::rc::Rc;

use visits::{OWN_RUN, Visits, run_of, section_of, section_route};

use super::entries::{Browser, Entries, HistoryEntry, Place, returned_to};
use super::location::Location;
use crate::document::route::Route;
use crate::overlays::DialogChange;
use crate::session::{Action, Navigate, Select, Session};
use crate::tool::Tool;

/// The window whose history it is.
pub trait Window: Browser {
    /// Its address.
    fn location(&self) -> Location;
    /// Whether it has the history to itself. An iframe would add its entries to its host's.
    fn has_own_history(&self) -> bool;
    /// The time in milliseconds, which keeps the places of two page loads apart.
    fn now(&self) -> u64;
    /// Sets the hash of the entries that are written from now on. `None` keeps the one they have.
    fn set_hash(&mut self, hash: Option<String>);
}

/// Where a load, a link, Back or Forward has led.
#[derive(Clone, Copy, PartialEq)]
enum Arrival {
    /// Another entry of the current place. Its address may be of an earlier step, and is rewritten.
    SamePlace,
    /// Another place, whose address stays.
    OtherPlace,
}

/// Keeps a window's address and entries in step with the page.
pub struct History<W> {
    /// The window.
    pub window: W,
    entries: Entries,
    visits: Visits,
    /// Whether the current place has a hash of its own.
    has_hash: bool,
    /// The session of the last render.
    shown: Rc<Session>,
    /// Where the browser has led since that render.
    arrival: Option<Arrival>,
    /// The ID of the newest place.
    last_id: u64,
}

impl<W: Window> History<W> {
    /// Begins at the entry that the page was loaded in. After a reload, its layers keep theirs.
    /// `load` identifies this page, and is greater for a later one.
    pub fn new(window: W, session: &Rc<Session>, load: u64) -> Self {
        let entry = refreshed(window.entry(), Place { load, run: run_of(session), id: load });
        History {
            window,
            entries: Entries::at(entry),
            visits: Visits::default(),
            has_hash: false,
            shown: session.clone(),
            arrival: Some(Arrival::OtherPlace),
            last_id: load,
        }
    }

    /// Whether the page has gone back by itself, and the browser has not arrived yet.
    pub fn is_going_back(&self) -> bool {
        self.entries.is_waiting()
    }

    /// Ends that wait, because the browser has ignored the request.
    pub fn give_up_waiting(&mut self) {
        let place = self.new_place(&self.shown.clone());
        self.entries.give_up_waiting(place, &mut self.window);
    }

    fn new_place(&mut self, session: &Session) -> Place {
        self.last_id = (self.last_id + 1).max(self.window.now());
        Place { load: self.entries.place().load, run: run_of(session), id: self.last_id }
    }

    /// Makes the address and the entries agree with what the page shows.
    pub fn follow(&mut self, session: &Rc<Session>) {
        let before = std::mem::replace(&mut self.shown, session.clone());
        let arrival = self.arrival.take();
        let mut must_write = arrival.is_some();

        let is_led_by_browser = arrival == Some(Arrival::OtherPlace);
        let has_moved = !is_led_by_browser && !is_same_place(&before, session);
        if is_led_by_browser || has_moved || !has_same_route(&before, session) {
            let hash = self.visits.hash_for(session, &self.window.location(), is_led_by_browser);
            self.has_hash = hash.is_some();
            self.window.set_hash(hash);
            must_write = true;
        }
        if !self.window.has_own_history() {
            return self.follow_in_frame(session, must_write);
        }
        if has_moved {
            let place = self.new_place(session);
            self.entries.move_to(place);
        }
        must_write |= self.entries.follow(&before, session);
        if must_write {
            self.entries.write(&mut self.window);
        }
    }

    /// An iframe only changes its address.
    fn follow_in_frame(&mut self, session: &Session, must_write: bool) {
        if must_write && (self.has_hash || !self.window.location().is_embedded()) {
            let entry = HistoryEntry::of(self.new_place(session));
            self.window.replace(&entry);
        }
    }

    /// Notes that the browser has come to an entry. True if the page has asked for that itself.
    pub(crate) fn end_waiting(&mut self) -> bool {
        let is_awaited = self.entries.end_waiting(self.window.entry().as_ref());
        if is_awaited {
            self.entries.write(&mut self.window);
        }
        is_awaited
    }

    /// Whether the browser has gone back within the current place, which only closes layers.
    pub(crate) fn has_closed_layers(&self) -> bool {
        let is_beneath = |entry: HistoryEntry| self.entries.is_beneath(&entry);
        self.window.has_own_history() && self.window.entry().is_some_and(is_beneath)
    }

    /// Follows the user's Back, Forward or link, and returns what the page shows there.
    pub(crate) fn arrive(&mut self, session: &Session) -> Session {
        let entry = self.window.entry();
        if let Some(entry) = &entry
            && entry.place.is_same(self.entries.place())
            && self.window.has_own_history()
        {
            // An arrival at another place that has not been rendered yet still counts.
            self.arrival.get_or_insert(Arrival::SamePlace);
            let session = self.entries.travel(session, entry);
            let has_dialog = self.entries.has_dialog();
            return session.reduce(if has_dialog {
                DialogChange::Reopen
            } else {
                DialogChange::Close
            });
        }

        self.arrival = Some(Arrival::OtherPlace);
        let opened = self.opened_by(session, entry.as_ref());
        let entry = refreshed(entry, self.new_place(&opened));
        let session = returned_to(&opened, &entry);
        self.entries = Entries::at(entry);
        session.reduce(DialogChange::Close)
    }

    /// The run and the section of another place. A link that was just followed has no entry yet.
    fn opened_by(&self, session: &Session, entry: Option<&HistoryEntry>) -> Session {
        let location = self.window.location();
        let asked = location.asked();
        let is_free =
            asked.is_none() && matches!(Route::parse(location.hash()), Some(Ok(Route::Free)));
        let place = entry.map(|entry| entry.place);
        let known = place.filter(|place| place.load == self.entries.place().load);
        let navigation = match known.map(|place| place.run) {
            Some(OWN_RUN) => Navigate::OwnRun,
            Some(run) if self.visits.has(run) && session.has(run) => Navigate::Revisit(run),
            _ if is_free && !location.is_embedded() => Navigate::OwnRun,
            // A link, or an entry from before a reload.
            _ => return location.with_options(reduce_if_some(without_side_tool(session), asked)),
        };
        let section = asked
            .filter(|action| matches!(action, Action::Select(Select::Tool(_) | Select::Advice(_))));
        let next = reduce_if_some(session.reduce(navigation), section);
        if entry.is_none() { location.with_options(next) } else { next }
    }
}

/// A stored entry keeps its ID and its layers, and takes the load and the run of `place`. Without
/// one, this is the first entry of `place`.
fn refreshed(stored: Option<HistoryEntry>, place: Place) -> HistoryEntry {
    let Some(mut entry) = stored else { return HistoryEntry::of(place) };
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
    run_of(before) == run_of(session)
        && section_of(before) == section_of(session)
        && !replaces_chosen_inputs(before, session)
}

/// Whether the current cluster has replaced the inputs that the user chose for the advice. Those keep
/// their entry, so that Back returns to them.
fn replaces_chosen_inputs(before: &Session, session: &Session) -> bool {
    let are_chosen =
        |session: &Session| session.overlays.advice().is_some_and(|page| page.is_chosen);
    section_of(session) == Some(Tool::Advice) && are_chosen(before) && !are_chosen(session)
}

fn has_same_route(before: &Session, session: &Session) -> bool {
    let is_same_activity = Rc::ptr_eq(&before.document, &session.document)
        || before.document.activity.route() == session.document.activity.route();
    is_same_activity && section_route(before) == section_route(session)
}
