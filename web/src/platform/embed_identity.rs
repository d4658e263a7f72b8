//! Recognizes an embed when its course page is loaded again, and tells it from all other embeds.
//!
//! | the embed | is known by |
//! |---|---|
//! | a `<dynamo-playground>` | the page and the position that `embed.js` puts into the iframe's name |
//! | an iframe whose referrer names its page | that page, and its position there |
//! | any other iframe, after Back | an ID in its entry of the history |
//! | any other iframe, after a reload | the ID that the last iframe in its place has left behind |
//!
//! The last row is needed because a browser tells an iframe of another site neither its page nor that
//! this was reloaded. So it takes for a reload whatever looks like one: the last iframe has only just
//! gone, and the history is as long as it was. Once two pages are seen to have the same embed in the
//! same place, the row is not used. It can still confuse two such pages if a reader goes Back from
//! one and opens the other within [`LONGEST_RELOAD`].

use dynamo_core::wire;
use gloo_events::EventListener;
use gloo_utils::{document, window};
use serde::{Deserialize, Serialize};
use wasm_bindgen::JsValue;
use web_sys::{Url, Window};

use crate::platform::frame::field;
use crate::platform::random;
use crate::platform::storage::Area;

/// The start of the name that `embed.js` gives to an element's first iframe.
const FIRST_LOAD: &str = "dynamo-embed ";
/// The start of the name of each later one, as after a change of an attribute.
const LATER_LOAD: &str = "dynamo-changed-embed ";
/// The start of the state of an entry in the history, before the ID.
const ENTRY: &str = "embed ";

/// The longest time from the end of an iframe to the start of the reloaded one, in milliseconds.
const LONGEST_RELOAD: f64 = 2_000.0;

/// Which embed this is.
pub(crate) struct Identity {
    /// A name that survives Back and a reload, and differs from that of every other embed in the
    /// tab.
    pub name: String,
    /// Whether its page has just replaced it, so that earlier commands are not meant for it.
    pub is_replacement: bool,
}

/// What an iframe leaves behind for the next one in its place.
#[derive(Serialize, Deserialize)]
struct Handover {
    id: String,
    /// `None` while the iframe runs, and once its page is in the back/forward cache.
    departure: Option<Departure>,
    /// Whether iframes of several pages have been in this place.
    is_ambiguous: bool,
}

/// How an iframe was unloaded.
#[derive(Serialize, Deserialize)]
struct Departure {
    /// In milliseconds since 1970.
    time: f64,
    history_length: Option<u32>,
}

impl Departure {
    /// Whether the page was reloaded, as far as this iframe can tell.
    fn was_reload(&self) -> bool {
        let loaded = window().performance().map(|performance| performance.time_origin());
        let is_recent = loaded.is_some_and(|loaded| loaded - self.time < LONGEST_RELOAD);
        is_recent && self.history_length == history_length()
    }
}

/// The identity of this embed, which was loaded from `address`.
pub(crate) fn identity(address: &str) -> Identity {
    let frame_name = window().name().unwrap_or_default();
    if let Some(name) = frame_name.strip_prefix(LATER_LOAD) {
        return Identity { name: name.into(), is_replacement: true };
    }
    let referrer = document().referrer();
    let place = format!("{referrer} {:?}", position());
    let name = if let Some(name) = frame_name.strip_prefix(FIRST_LOAD) {
        name.into()
    } else if Url::new(&referrer).is_ok_and(|url| url.pathname() != "/") {
        place
    } else {
        id_of_visit(format!("handover.{}", wire::hash(&(place, address)).0))
    };
    Identity { name, is_replacement: false }
}

/// The index of this frame in its parent, then the parent's index in its own parent, and so on.
fn position() -> Vec<Option<u32>> {
    let mut indices = Vec::new();
    let mut frame = window();
    while let Some(parent) = frame.parent().ok().flatten().filter(|parent| *parent != frame) {
        indices.push(index_of(&frame.into(), &parent));
        frame = parent;
    }
    indices
}

fn index_of(frame: &JsValue, parent: &Window) -> Option<u32> {
    let child = |index| js_sys::Reflect::get_u32(parent, index);
    (0..parent.length()).find(|index| child(*index).is_ok_and(|child| child == *frame))
}

/// The ID of an iframe whose page is unknown. `slot` names its [`Handover`] in the tab's storage.
fn id_of_visit(slot: String) -> String {
    let history = window().history().ok();
    let state = history.as_ref().and_then(|history| history.state().ok()?.as_string());
    let after_back = state.and_then(|state| state.strip_prefix(ENTRY).map(String::from));
    let after_reload = read_handover(&slot)
        .filter(|last| !last.is_ambiguous)
        .filter(|last| last.departure.as_ref().is_some_and(Departure::was_reload))
        .map(|last| last.id);
    let id = after_back.or(after_reload).unwrap_or_else(|| random::seed().to_string());

    // Without storage nothing is kept, so the history needs no ID either.
    if hand_over(&slot, &id, None)
        && let Some(history) = history
    {
        _ = history.replace_state(&format!("{ENTRY}{id}").into(), "");
        let id = id.clone();
        let listener = EventListener::new(&window(), "pagehide", move |event| {
            // A page that goes into the back/forward cache is being left for another one.
            let is_cached = field(event, "persisted").is_truthy();
            let departure =
                Departure { time: js_sys::Date::now(), history_length: history_length() };
            hand_over(&slot, &id, (!is_cached).then_some(departure));
        });
        listener.forget();
    }
    id
}

fn history_length() -> Option<u32> {
    window().history().ok()?.length().ok()
}

fn read_handover(slot: &str) -> Option<Handover> {
    serde_json::from_str(&Area::tab_of_reader().read(slot)?).ok()
}

/// Leaves the ID for the next iframe in this place. False if the storage refuses it.
fn hand_over(slot: &str, id: &str, departure: Option<Departure>) -> bool {
    let is_ambiguous = read_handover(slot).is_some_and(|last| last.is_ambiguous || last.id != id);
    let handover = Handover { id: id.into(), departure, is_ambiguous };
    Area::tab_of_reader().write(slot, &serde_json::to_string(&handover).unwrap_or_default())
}
