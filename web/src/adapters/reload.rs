//! Keeps the run during a reload. When the page closes, the run and the typed fields are stored for
//! this tab. They are restored if the same address is loaded again. New visits and links show what
//! the address says, and so does every page if storage is blocked.

use std::cell::Cell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{
    Document, Event, EventInit, HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement,
};
use yew::prelude::*;

use crate::adapters::files::opening;
use crate::kit::hooks::use_window_event;
use crate::platform::{location, storage};
use crate::run::session::{Action, Session};
use crate::run::store::Dispatch;

/// In storage: the hash of the address, then the text of the run.
const RUN: &str = "run";
/// In the storage of the browser: the last run in which somebody did something.
const LAST: &str = "last-run";
/// In storage: the typed fields, one `ID=TEXT` in each line.
const TYPED: &str = "typed";
/// In storage: the text of a run that is being edited.
const DRAFT: &str = "draft";

/// In storage: set when the program has stopped, until the page is loaded again.
const STOPPED: &str = "stopped";

/// How the browser came to this page: 0 stands for links, typed addresses and bookmarks.
const BY_ADDRESS: u16 = 0;

thread_local! {
    /// Whether the program stopped just before this page was loaded.
    static IS_AFTER_STOP: Cell<bool> = const { Cell::new(false) };
    /// Whether it has stopped on this page. Its listeners still run when the page closes.
    static HAS_STOPPED: Cell<bool> = const { Cell::new(false) };
}

/// The run that was shown before the reload, if this is one.
fn text() -> Option<String> {
    let by = web_sys::window()?.performance()?.navigation().type_();
    let is_again = by != BY_ADDRESS || IS_AFTER_STOP.get();
    let kept = storage::read_here(RUN).filter(|_| is_again && !location::is_embedded())?;
    let (hash, run) = kept.split_once('\n')?;
    (hash == location::hash()).then(|| run.to_string())
}

/// Stores the run after the program has stopped, so that a reload restores it. If the program
/// stopped after the last reload, too, the run is dropped.
pub fn keep_after_stop(run: &str) {
    HAS_STOPPED.set(true);
    if IS_AFTER_STOP.get() {
        storage::keep_here(RUN, "");
    } else {
        storage::keep_here(RUN, &format!("{}\n{run}", location::hash()));
        storage::keep_here(STOPPED, "yes");
    }
}

/// Whether this is a reload that restores the run.
pub fn is_resumed() -> bool {
    text().is_some()
}

/// The page as it was before a reload. `begun` is the page that the address asks for.
pub fn resumed(begun: Session) -> Session {
    IS_AFTER_STOP.set(storage::read_here(STOPPED).is_some_and(|it| !it.is_empty()));
    storage::keep_here(STOPPED, "");
    // A lesson in the URL starts again at its step.
    match text()
        .filter(|_| begun.document.study.is_none() || location::hash().is_empty())
        .and_then(|text| opening(&text).ok())
    {
        Some(Action::Open(saved)) => begun.resumed(*saved),
        Some(lesson) => begun.begun_by(lesson),
        None => begun,
    }
}

/// What opens the last run in which somebody did something, in this tab or another.
pub fn last_run() -> Option<Action> {
    opening(&storage::read(LAST)?).ok()
}

/// The text of a run that was being edited before the reload. Changes are stored from now on.
#[hook]
pub fn use_draft() -> UseStateHandle<Option<String>> {
    let draft = use_state_eq(|| {
        storage::read_here(DRAFT).filter(|draft| !draft.is_empty() && text().is_some())
    });
    use_effect_with((*draft).clone(), |now| {
        storage::keep_here(DRAFT, now.as_deref().unwrap_or_default());
    });
    draft
}

/// Restores the typed fields, and stores run and fields when the page closes.
#[hook]
pub fn use_reload(session: &Rc<Session>, dispatch: &Dispatch) {
    // The fields of a tool or of the merge form exist once it is open, which renews the selection.
    let waiting = use_mut_ref(|| {
        let typed = storage::read_here(TYPED).filter(|_| is_resumed()).unwrap_or_default();
        typed.lines().map(String::from).collect::<Vec<_>>()
    });
    use_effect_with(Rc::as_ptr(&session.selection), {
        let waiting = waiting.clone();
        move |_| {
            let lines = waiting.take();
            let (there, later) = lines.into_iter().partition(|line| is_there(line));
            *waiting.borrow_mut() = later;
            fill(Vec::into_iter(there));
        }
    });
    let dispatch = dispatch.clone();
    use_window_event("pagehide", move |_| {
        if HAS_STOPPED.get() {
            return;
        }
        let session = dispatch.session();
        let text = session.text();
        if session.document.study.is_none() && session.can_undo() {
            storage::keep(LAST, &text);
        }
        storage::keep_here(RUN, &format!("{}\n{text}", location::hash()));
        let later: String = waiting.borrow().iter().map(|line| format!("{line}\n")).collect();
        storage::keep_here(TYPED, &(typed().unwrap_or_default() + &later));
    });
}

fn document() -> Option<Document> {
    web_sys::window()?.document()
}

/// Whether the field that a line names is on the page.
fn is_there(line: &str) -> bool {
    let id = line.split_once('=').map_or("", |(id, _)| id);
    document().is_some_and(|document| document.get_element_by_id(id).is_some())
}

/// The content of all fields on the page.
fn typed() -> Option<String> {
    let fields = document()?.query_selector_all(".page :is(input, select, textarea)[id]").ok()?;
    let field = |index| {
        let field = fields.item(index)?.dyn_into::<web_sys::Element>().ok()?;
        // A text may have several lines.
        Some(format!("{}={}\n", field.id(), js_sys::encode_uri_component(&value(&field)?)))
    };
    Some((0..fields.length()).filter_map(field).collect())
}

fn value(field: &web_sys::Element) -> Option<String> {
    let input = field.dyn_ref::<HtmlInputElement>().map(HtmlInputElement::value);
    let area = || field.dyn_ref::<HtmlTextAreaElement>().map(HtmlTextAreaElement::value);
    let select = || field.dyn_ref::<HtmlSelectElement>().map(HtmlSelectElement::value);
    input.or_else(area).or_else(select)
}

/// Fills in one field after the other, with a pause in between: a form must handle one change
/// before the next.
fn fill(mut lines: std::vec::IntoIter<String>) {
    let Some(line) = lines.next() else { return };
    if line.split_once('=').and_then(|(id, text)| fill_in(id, text)).is_some() {
        Timeout::new(0, move || fill(lines)).forget();
    } else {
        fill(lines);
    }
}

/// Returns `None` if the field is missing or already has this text.
fn fill_in(id: &str, text: &str) -> Option<()> {
    let field = document()?.get_element_by_id(id)?;
    let text = String::from(js_sys::decode_uri_component(text).ok()?);
    value(&field).filter(|now| *now != text)?;
    let kind = if let Some(input) = field.dyn_ref::<HtmlInputElement>() {
        input.set_value(&text);
        "input"
    } else if let Some(area) = field.dyn_ref::<HtmlTextAreaElement>() {
        area.set_value(&text);
        "input"
    } else {
        field.dyn_ref::<HtmlSelectElement>()?.set_value(&text);
        "change"
    };
    let bubbles = EventInit::new();
    bubbles.set_bubbles(true);
    let event = Event::new_with_event_init_dict(kind, &bubbles).ok()?;
    field.dispatch_event(&event).ok().map(drop)
}
