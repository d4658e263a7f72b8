//! Restores the view and the typed fields if a tab loads the same address again. The documents
//! themselves are the workspace's concern.

mod backups;

use std::cell::Cell;
use std::rc::Rc;

use dynamo_core::RequestId;
use dynamo_merge::Draft;
use dynamo_session::address::options::Screen;
use dynamo_session::session::{Action, Author, Merge, Select, Session};
use dynamo_session::storage::workspace::{Arrival, Workspace};
use dynamo_session::store::WorkChange;
use dynamo_session::store::dialog_drafts::DraftChange;
use dynamo_session::tool::Tool;
use dynamo_session::trace::asked::request_named;
use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{
    Document, Event, EventInit, HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement,
};
use yew::prelude::*;

use crate::kit::hooks::use_window_event;
use crate::platform::{location, presentation, storage};
use crate::state::store::Dispatch;

/// In storage: the mode of the stage, then the text of the [`Screen`].
const MODE: &str = "mode";
/// In storage: the get of the open merge table, then the choices.
const MERGE: &str = "merge";
/// In storage: the values that were typed for a conflict, and have not been put.
const CONFLICT: &str = "conflict";
/// In storage: the typed fields, one `ID=TEXT` in each line.
const TYPED: &str = "typed";
/// In storage: set by earlier releases while the list of steps was open.
const STEPS: &str = "steps";
/// In storage: whether steps are being added.
const ADDING: &str = "adding";
/// In storage, from a panic to the next load: whether it was a repeated one, then the hash of the address.
const PANIC: &str = "panic";
/// The storage keys that describe one page, and which the tab's next page overwrites.
const VIEW_NOTES: [&str; 5] = [MODE, MERGE, CONFLICT, TYPED, ADDING];

thread_local! {
    /// Whether the program stopped just before this page was loaded.
    static IS_AFTER_STOP: Cell<bool> = const { Cell::new(false) };
    /// Whether it has stopped on this page. Its listeners still run when the page closes.
    static HAS_STOPPED: Cell<bool> = const { Cell::new(false) };
    /// Whether this page continues the one that closed.
    static IS_RESUMED: Cell<bool> = const { Cell::new(false) };
}

/// Notes a panic, so that a document which causes one each time is not reopened.
pub(crate) fn note_panic() {
    HAS_STOPPED.set(true);
    storage::keep_here(PANIC, &format!("{} {}", IS_AFTER_STOP.get(), location::hash()));
}

/// Whether this is a reload that restores the run.
fn is_resumed() -> bool {
    IS_RESUMED.get()
}

/// How the browser came to this page. The older `performance.navigation` takes the return of a
/// discarded tab for a new visit.
fn navigation_type() -> Option<String> {
    let entry = gloo_utils::window().performance()?.get_entries_by_type("navigation").get(0);
    js_sys::Reflect::get(&entry, &"type".into()).ok()?.as_string()
}

fn arrival(hash: &str) -> Arrival {
    let panic = storage::read_here(PANIC).unwrap_or_default();
    storage::keep_here(PANIC, "");
    IS_AFTER_STOP.set(!panic.is_empty());
    match panic.split_once(' ') {
        Some(("true", _)) => Arrival::SecondPanic,
        // The link on the card of a panic has no hash.
        Some((_, at)) if at == hash || hash.is_empty() => Arrival::Panic,
        _ if navigation_type().is_none_or(|kind| kind == "navigate" || kind == "prerender") => {
            Arrival::Visit
        }
        _ => Arrival::Reload,
    }
}

/// The page with the user's own run, and as it was before a reload. `begun` is the page that the
/// address opens. `with_address` applies its options, unless the user has moved on from those.
pub(crate) fn resumed(
    begun: Session,
    workspace: &mut Workspace,
    with_address: fn(Session) -> Session,
) -> Session {
    let section = begun.overlays.tool();
    let hash = location::hash();
    if navigation_type().as_deref() == Some("back_forward") {
        backups::restore();
    } else {
        // After a reload, the notes are this page's own, and their backup is discarded.
        backups::take();
    }
    let (session, is_same) = workspace.start(begun, &hash, arrival(&hash));
    IS_RESUMED.set(is_same);
    let mut session = with_view(session, is_same, section, with_address);
    if is_same {
        session = workspace.resume_screen(session);
    }
    if session.is_lecture() {
        // Full screen needs a gesture, so the slide fills the window.
        presentation::set_layout(true);
    }
    session
}

/// Restores the mode and the layers of a page that `is_same` as the one that closed. Any other page
/// gets those of its address.
fn with_view(
    session: Session,
    is_same: bool,
    section: Option<Tool>,
    with_address: fn(Session) -> Session,
) -> Session {
    // A lesson starts again at its step.
    let is_restored = is_same && session.document.study().is_none();
    if is_restored && let Some(screen) = stored_screen() {
        return restored(session, screen, section);
    }
    let session = with_address(session.reduce(Select::Tool(section)));
    match stored_merge() {
        Some((read, draft)) if is_restored || is_same && session.is_at_homework() => session
            .reduce(Action::Merge(Merge::Choose(draft)))
            .reduce(Action::Merge(Merge::Open(read))),
        _ => session,
    }
}

/// Shows a stored screen, beneath the gallery or the Laboratory that the address names.
fn restored(session: Session, mut screen: Screen, section: Option<Tool>) -> Session {
    let mut session = screen.restore_arrangement(session.reduce(Select::Tool(None)));
    let has_list = screen.layers.tool == Some(Tool::Steps);
    if !has_list && section.is_none() && storage::read_here(ADDING).as_deref() == Some("true") {
        session = session.reduce(Author::AddSteps(None));
    }
    if let Some((read, draft)) = stored_merge() {
        session = session.reduce(Action::Merge(Merge::Choose(draft)));
        screen.layers.merge = Some(read);
    }
    session = screen.show_layers(session);
    if section.is_some() { session.reduce(Select::Tool(section)) } else { session }
}

fn stored_screen() -> Option<Screen> {
    let text = storage::read_here(MODE).filter(|text| !text.is_empty())?;
    let mut screen = Screen::parse(&format!("mode={text}"));
    if storage::read_here(STEPS).is_some_and(|text| !text.is_empty()) {
        screen.layers.tool = Some(Tool::Steps);
    }
    Some(screen)
}

fn stored_merge() -> Option<(RequestId, Rc<Draft>)> {
    let text = storage::read_here(MERGE)?;
    let (read, draft) = text.split_once('\n')?;
    Some((request_named(read)?, Rc::new(Draft::parse(draft)?)))
}

/// Restores the typed fields, and stores run and fields when the page is hidden or closes.
#[hook]
pub(crate) fn use_reload(session: &Rc<Session>, dispatch: &Dispatch) {
    // The fields of a tool or of the merge form exist once it is open, which renews the overlays.
    let waiting = use_mut_ref(|| {
        let conflict = storage::read_here(CONFLICT).filter(|_| is_resumed());
        dispatch.send(DraftChange::ConflictText(conflict.unwrap_or_default()));
        let typed = storage::read_here(TYPED).filter(|_| is_resumed()).unwrap_or_default();
        typed.lines().map(String::from).collect::<Vec<_>>()
    });
    use_effect_with((Rc::as_ptr(&session.selection), Rc::as_ptr(&session.overlays)), {
        let waiting = waiting.clone();
        move |_| {
            let lines = waiting.take();
            let (there, later) = lines.into_iter().partition(|line| is_there(line));
            *waiting.borrow_mut() = later;
            fill(Vec::into_iter(there));
        }
    });
    let dispatch = dispatch.clone();
    let store = Callback::from(move |()| {
        if HAS_STOPPED.get() {
            return;
        }
        dispatch.send(WorkChange::PageHidden(location::hash()));
        let session = dispatch.session();
        storage::keep_here(MODE, &format!("{}{}", session.mode().name(), Screen::of(&session)));
        storage::keep_here(STEPS, "");
        storage::keep_here(ADDING, &session.adding_after().is_some().to_string());
        let merge = session.overlays.merging();
        let merge = merge.map(|it| format!("{}\n{}", it.read, it.draft.print()));
        storage::keep_here(MERGE, &merge.unwrap_or_default());
        storage::keep_here(CONFLICT, &dispatch.dialog_drafts().conflict_text);
        let later: String = waiting.borrow().iter().map(|line| format!("{line}\n")).collect();
        storage::keep_here(TYPED, &(typed().unwrap_or_default() + &later));
    });
    // A browser discards a hidden tab without any further event.
    use_window_event("visibilitychange", {
        let store = store.clone();
        move |_| {
            if gloo_utils::document().hidden() {
                store.emit(());
            }
        }
    });
    use_window_event("pagehide", move |_| {
        store.emit(());
        backups::make();
    });
    // A page that returns from the back/forward cache is not loaded again.
    use_window_event("pageshow", |_| _ = backups::restore());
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
    // The fields of steps and dialogs are left out: they edit a document, which may have changed
    // by the time they are restored. So are those of sliders, which show what the run has.
    let selector = ".page :is(input, select, textarea)[id]:not(.steps *, dialog *, .slider *)";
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
