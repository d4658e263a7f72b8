//! Stores the user's work. Their own run is stored after each change, and free play resumes it in
//! this tab or a new one. When the page closes, the open run and the typed fields are stored for
//! this tab, and restored if the same address is loaded again. Without storage, the page shows what
//! the address says.

use std::cell::Cell;
use std::rc::Rc;

use dynamo_core::{ClientId, RequestId};
use dynamo_sim::Saved;
use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{
    Document, Event, EventInit, HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement,
};

use crate::adapters::files::opening;
use crate::adapters::options::{options, with_options};
use crate::kit::hooks::use_window_event;
use crate::kit::prelude::*;
use crate::platform::{location, storage};
use crate::run::merge::Draft;
use crate::run::session::{Action, Merge, Session};
use crate::run::store::Dispatch;
use crate::run::tool::Tool;

/// In storage: the hash of the address, then the text of the run.
const RUN: &str = "run";
/// In storage: the mode of the stage, then the other options of an address.
const MODE: &str = "mode";
/// In the storage of the tab, and of the browser for new tabs: the user's own run.
const OWN: &str = "own-run";
/// In the storage of the browser: the last run in which somebody did something.
const LAST: &str = "last-run";
/// In storage: the get of the open merge table, then the choices.
const MERGE: &str = "merge";
/// In storage: the typed fields, one `ID=TEXT` in each line.
const TYPED: &str = "typed";
/// In storage: set while the list of steps is open.
const STEPS: &str = "steps";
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
    /// Whether the user's own run is open, or is being loaded.
    static SHOWS_OWN: Cell<bool> = const { Cell::new(true) };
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
        if SHOWS_OWN.get() {
            keep_own("");
        }
    } else {
        if SHOWS_OWN.get() {
            storage::keep_here(OWN, run);
        }
        storage::keep_here(RUN, &format!("{}\n{run}", location::hash()));
        storage::keep_here(STOPPED, "yes");
    }
}

/// Whether this is a reload that restores the run.
pub fn is_resumed() -> bool {
    text().is_some()
}

fn keep_own(text: &str) {
    storage::keep_here(OWN, text);
    storage::keep(OWN, text);
}

fn own_text() -> String {
    storage::read_here(OWN).or_else(|| storage::read(OWN)).unwrap_or_default()
}

/// The page with the user's own run, and as it was before a reload. `begun` is the page that the
/// address asks for.
pub fn resumed(begun: Session) -> Session {
    IS_AFTER_STOP.set(storage::read_here(STOPPED).is_some_and(|it| !it.is_empty()));
    storage::keep_here(STOPPED, "");
    let was_own =
        storage::read_here(OWN).zip(text()).is_none_or(|(own, it)| it.is_empty() || it == own);
    // From now on this tab has its own copy, whatever other tabs do.
    let own = own_text();
    storage::keep_here(OWN, &own);
    // A lesson in the URL starts again at its step.
    let text = text().filter(|_| begun.document.study().is_none() || location::hash().is_empty());
    let shown = text.and_then(|text| opening(&text).ok());
    let is_own = begun.is_own() && was_own && location::parameter("print").is_none();
    let tool = begun.selection.tool;
    SHOWS_OWN.set(is_own);
    let (begun, shown) = match own.parse::<Saved>() {
        Ok(own) if is_own => (begun, shown.or(Some(Action::Open(Box::new(own))))),
        Ok(own) => (begun.with_own(own), shown),
        Err(_) => (begun, shown),
    };
    let resumed = match shown {
        Some(Action::Open(saved)) => begun.resumed(*saved, is_own),
        Some(lesson) => begun.begun_by(lesson),
        None => begun,
    };
    let is_restored = is_resumed() && resumed.document.study().is_none();
    let options = storage::read_here(MODE)
        .filter(|it| is_restored && !it.is_empty())
        .map(|it| format!("run=&mode={it}"));
    let has_steps = is_restored && storage::read_here(STEPS).is_some_and(|it| !it.is_empty());
    let tool = tool.or(has_steps.then_some(Tool::Steps));
    // After a panic nothing is stored, and these would then apply to another run.
    storage::keep_here(MODE, "");
    let resumed = with_options(resumed, &options.unwrap_or_default()).reduce(Action::Tool(tool));
    let merge = stored_merge().filter(|_| is_restored).into_iter().flatten();
    merge.fold(resumed, |it, action| it.reduce(Action::Merge(action)))
}

fn stored_merge() -> Option<[Merge; 2]> {
    let text = storage::read_here(MERGE)?;
    let (read, draft) = text.split_once('\n')?;
    let (client, operation) = read.strip_prefix('c')?.split_once('.')?;
    let read =
        RequestId { client: ClientId(client.parse().ok()?), operation: operation.parse().ok()? };
    Some([Merge::Choose(Rc::new(Draft::parse(draft)?)), Merge::Open(read)])
}

/// What opens the last run in which somebody did something, in this tab or another.
pub fn last_run() -> Option<Action> {
    let text = storage::read(LAST)?;
    let last = text.parse::<Saved>().ok()?;
    let own = own_text().parse::<Saved>();
    let is_own = own.is_ok_and(|own| own.tree == last.tree);
    Some(if is_own { Action::FreePlay } else { Action::Open(Box::new(last)) })
}

/// Stores the user's work after each change of the run. A tab that is killed gets no `pagehide`.
#[hook]
fn use_autosave(session: &Rc<Session>) {
    let (is_first, session) = (use_mut_ref(|| true), session.clone());
    let document = &session.document;
    use_effect_with((Rc::as_ptr(&document.tree), document.place, session.is_own()), move |_| {
        let was_own = SHOWS_OWN.replace(session.is_own());
        if is_first.replace(false) || location::is_embedded() {
            return;
        }
        let text = session.autosave().to_string();
        match session.is_own() {
            true if was_own || session.has_work() => keep_own(&text),
            // Merely returning to it must not overwrite newer work of another tab.
            true => storage::keep_here(OWN, &text),
            false => {}
        }
        if session.has_work() {
            storage::keep(LAST, &text);
        }
    });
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
    use_autosave(session);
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
        if session.is_own() {
            storage::keep_here(OWN, &text);
        }
        // Without its lesson, a lesson's script is of no use behind a gallery.
        let is_lesson = session.document.lesson().is_some_and(|it| it.text.is_none());
        let is_covered = session.selection.tool.is_some_and(|it| it.is_full_width());
        let run = if is_lesson && is_covered { "" } else { &text };
        storage::keep_here(RUN, &format!("{}\n{run}", location::hash()));
        let mode = session.mode();
        storage::keep_here(MODE, &format!("{}{}", mode.name(), options(&session, mode, None)));
        storage::keep_here(
            STEPS,
            if session.selection.tool == Some(Tool::Steps) { "yes" } else { "" },
        );
        let merge = session.selection.merging.as_ref();
        let merge = merge.map(|it| format!("{}\n{}", it.read, it.draft.print()));
        storage::keep_here(MERGE, &merge.unwrap_or_default());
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
    // The script holds what is typed in the list of steps.
    let selector = ".page :is(input, select, textarea)[id]:not(.steps *)";
    let fields = document()?.query_selector_all(selector).ok()?;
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
