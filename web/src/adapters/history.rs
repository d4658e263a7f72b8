//! The browser's history. Each run, lesson, gallery and the laboratory gets an entry, so that Back
//! and Forward lead between them. The steps of a lesson share one, and an iframe adds none.

use std::rc::Rc;

use gloo_utils::window;
use wasm_bindgen::JsValue;
use yew::prelude::*;

use crate::adapters::address;
use crate::kit::hooks::use_window_event;
use crate::platform::location::{hash, is_embedded};
use crate::run::chapter::Chapter;
use crate::run::famous::RUNS;
use crate::run::session::{Action, Session, Snapshot};
use crate::run::store::Dispatch;
use crate::run::tool::Tool;

const FREE_PLAY: &str = "#free";
/// Browsers keep about this many entries.
const MOST_VISITS: usize = 50;

/// What an entry shows: a run, which is 0 for the user's own, and the section that covers it.
type Place = (u32, Option<Tool>);

fn place(session: &Session) -> Place {
    let run = if session.is_own() { 0 } else { session.document.opened };
    (run, session.selection.tool.filter(|it| it.is_full_width()))
}

/// A run other than the user's own that has been open since the page was loaded.
struct Visit {
    run: u32,
    hash: String,
    /// Its state when it was left.
    left: Option<Rc<Snapshot>>,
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

    /// The hash of the open run, apart from any section.
    fn hash_of_run(&mut self, session: &Session, arrived_at: Option<String>) -> String {
        let (run, document) = (place(session).0, &session.document);
        if run == 0 {
            return arrived_at.unwrap_or(FREE_PLAY.into());
        }
        if self.visits.iter().all(|it| it.run != run) {
            let example = RUNS.iter().find(|it| Some(it.title()) == document.tree.trunk().title());
            let chapter = Chapter::of(document.tree.trunk());
            let hash = arrived_at.or_else(|| Some(format!("#open={}", example?.name)));
            let hash = hash.or_else(|| Some(format!("#chapter={}", chapter?.name())));
            let is_full = self.visits.len() == MOST_VISITS;
            self.visits.drain(..usize::from(is_full));
            self.visits.push(Visit { run, hash: hash.unwrap_or(FREE_PLAY.into()), left: None });
        }
        let visit = self.visits.iter().find(|it| it.run == run);
        let lesson = match &document.study {
            // A reload then restores what the reader has done, and not the step.
            Some(study) if study.is_free => Some(FREE_PLAY.into()),
            study => study.as_ref().and_then(address::of_step),
        };
        lesson.or_else(|| Some(visit?.hash.clone())).unwrap_or_default()
    }

    /// Makes the address and the history agree with a session.
    fn follow(&mut self, session: &Rc<Session>) {
        let before = std::mem::replace(&mut self.shown, session.clone());
        let has_arrived = std::mem::take(&mut self.has_arrived);
        let ((run, section), left) = (place(session), place(&before));
        let step = |it: &Session| it.document.study.as_ref().map(|it| (it.step, it.is_free));
        let has_moved = (run, section) != left;
        if !has_arrived && !has_moved && step(session) == step(&before) {
            return;
        }
        if let Some(visit) = self.visits.iter_mut().find(|it| it.run == left.0 && it.run != run) {
            visit.left = Some(Rc::new(before.snapshot()));
        }
        let arrived_at = has_arrived.then(hash);
        let of_run = self.hash_of_run(session, arrived_at.clone().filter(|_| section.is_none()));
        let next = match section {
            Some(tool) => arrived_at.or_else(|| address::of_section(tool)).unwrap_or(of_run),
            None => of_run,
        };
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

    /// What leads to the entry that the browser has gone to.
    fn actions(&self, session: &Session) -> Vec<Action> {
        let (asked, now) = (address::asked(&hash()), place(session).0);
        let state = window().history().and_then(|it| it.state()).unwrap_or_default();
        let visit = self.visits.iter().find(|it| state == self.state(it.run));
        let run = match visit.map(|it| (it.run, it.left.clone())) {
            Some((run, _)) if run == now => Action::Tool(None),
            Some((_, Some(left))) => Action::Revisit(left),
            _ if state == self.state(0)
                || asked.is_none() && !is_embedded() && is_free(&hash()) =>
            {
                Action::FreePlay
            }
            // A link, or an entry from before a reload.
            _ => return asked.into_iter().chain(address::asked_view()).collect(),
        };
        let section = asked.filter(|it| matches!(it, Action::Tool(_)));
        let view = address::asked_view().filter(|_| state.is_null());
        [run].into_iter().chain(section).chain(view).collect()
    }
}

fn is_free(hash: &str) -> bool {
    ["", FREE_PLAY].contains(&hash.split('&').next().unwrap_or_default())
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
        let session = Session::clone(&dispatch.session());
        let actions = history.borrow().actions(&session);
        history.borrow_mut().has_arrived = true;
        dispatch.replace(actions.into_iter().fold(session, |it, action| it.reduce(action)));
    });
}
