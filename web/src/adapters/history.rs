//! The browser's history. Each run, lesson, gallery and the laboratory gets an entry, so that Back
//! and Forward lead between them. The steps of a lesson share one, and an iframe adds none.

use std::rc::Rc;

use dynamo_session::address::options::with_options;
use dynamo_session::document::activity::Activity;
use dynamo_session::document::route::Route;
use dynamo_session::selection::tool::Tool;
use dynamo_session::session::{Action, Navigate, Select, Session};
use gloo_utils::window;
use wasm_bindgen::JsValue;

use crate::adapters::address;
use crate::kit::hooks::use_window_event;
use crate::kit::prelude::*;
use crate::platform::location::{hash, is_embedded};
use crate::state::store::Dispatch;

const FREE_PLAY: &str = "#free";
/// Browsers keep about this many entries.
const MOST_VISITS: usize = 50;

/// What an entry shows: a run, which is 0 for the user's own, and the section that covers it.
type Place = (u32, Option<Tool>);

fn place(session: &Session) -> Place {
    let run = if session.is_own() { 0 } else { session.handle() };
    (run, session.selection.tool.filter(|it| it.is_full_width()))
}

/// A run other than the user's own that has been open since the page was loaded.
struct Visit {
    run: u32,
    /// The link that opened it.
    hash: Option<String>,
}

struct History {
    /// Tells the entries of this page load from earlier ones, whose runs are no longer in memory.
    load: u64,
    visits: Vec<Visit>,
    /// The session of the last render.
    shown: Rc<Session>,
    /// Whether the browser has changed the address, so that the current entry is the right one.
    has_arrived: bool,
}

impl History {
    fn state(&self, run: u32) -> JsValue {
        format!("{} {run}", self.load).into()
    }

    /// Makes the address and the history agree with a session.
    fn follow(&mut self, session: &Rc<Session>) {
        let before = std::mem::replace(&mut self.shown, session.clone());
        let has_arrived = std::mem::take(&mut self.has_arrived);
        let ((run, section), left) = (place(session), place(&before));
        let (activity, route) =
            (&session.document.activity, |it: &Session| it.document.activity.route());
        let has_moved = (run, section) != left;
        let is_same =
            Rc::ptr_eq(&session.document, &before.document) || route(session) == route(&before);
        if !has_arrived && !has_moved && is_same {
            return;
        }
        let arrived_at = has_arrived.then(hash);
        if run != 0 && self.visits.iter().all(|it| it.run != run) {
            self.visits.drain(..usize::from(self.visits.len() == MOST_VISITS));
            let hash = arrived_at.clone().filter(|_| section.is_none());
            self.visits.push(Visit { run, hash });
        }
        let link = self.visits.iter().find(|it| it.run == run).and_then(|it| it.hash.clone());
        let route = section.map(Route::Page).or_else(|| activity.route());
        let printed = route.and_then(|it| Some(format!("#{}", it.fragment().ok()?)));
        let next = match (section, activity) {
            (Some(_), _) | (_, Activity::Own) => arrived_at.or(printed),
            (_, Activity::Chapter(..)) => arrived_at.filter(|it| !it.is_empty()).or(printed),
            (_, Activity::Lesson(_) | Activity::Sandbox(_)) => printed.or(link),
            (_, Activity::Example(_) | Activity::Opened) => link.or(printed),
        };
        let next = next.unwrap_or(FREE_PLAY.into());
        if is_embedded() {
            // Its address names what the host has assigned, and the host stores a student's seed.
            let is_lesson = |it: &str| it.starts_with("#lesson=") || it.starts_with("#md=");
            let has_left =
                next == FREE_PLAY && (is_lesson(&hash()) || hash().starts_with("#practice="));
            if !is_lesson(&next) && !has_left {
                return;
            }
        }
        let is_top = window().top().is_ok_and(|top| top == Some(window()));
        let url = Some(if next.is_empty() && !has_arrived { FREE_PLAY } else { &next });
        let url = url.filter(|it| !it.is_empty());
        // A page in a sandbox may not change its address. Everything else works there, too.
        let _ = window().history().and_then(|history| {
            match has_moved && !has_arrived && is_top && !is_embedded() {
                true => history.push_state_with_url(&self.state(run), "", url),
                false => history.replace_state_with_url(&self.state(run), "", url),
            }
        });
    }

    /// The state of the entry that the browser has gone to.
    fn arrive(&self, session: &Session) -> Session {
        let asked = address::asked(&hash());
        let state = window().history().and_then(|it| it.state()).unwrap_or_default();
        let visit = self.visits.iter().find(|it| state == self.state(it.run));
        let is_free = asked.is_none() && matches!(Route::parse(&hash()), Some(Ok(Route::Free)));
        let run = match visit {
            Some(visit) if session.has(visit.run) => Action::Navigate(Navigate::Revisit(visit.run)),
            _ if state == self.state(0) || is_free && !is_embedded() => {
                Action::Navigate(Navigate::FreePlay)
            }
            // A link, or an entry from before a reload.
            _ => return with_options(after(session.clone(), asked), &hash()),
        };
        let next = after(
            session.reduce(run),
            asked.filter(|it| matches!(it, Action::Select(Select::Tool(_)))),
        );
        if state.is_null() { with_options(next, &hash()) } else { next }
    }
}

fn after(session: Session, action: Option<Action>) -> Session {
    action.map(|it| session.reduce(it)).unwrap_or(session)
}

/// Keeps the address up to date, and follows Back, Forward and links.
#[hook]
pub fn use_history(session: &Rc<Session>, dispatch: &Dispatch) {
    let history = use_mut_ref(|| History {
        load: js_sys::Date::now() as u64,
        visits: Vec::new(),
        shown: session.clone(),
        has_arrived: true,
    });
    use_effect({
        let (history, dispatch) = (history.clone(), dispatch.clone());
        move || history.borrow_mut().follow(&dispatch.session())
    });
    let dispatch = dispatch.clone();
    // Unlike `hashchange`, it also fires between two entries with the same address.
    use_window_event("popstate", move |_| {
        let next = history.borrow().arrive(&dispatch.session());
        history.borrow_mut().has_arrived = true;
        dispatch.replace(next);
    });
}
