//! Protects the stored documents: from the releases that evict them, from the browser, and from a
//! full storage.

use dynamo_session::session::Session;
use dynamo_session::store::WorkChange;
use gloo_render::request_animation_frame;
use gloo_timers::callback::Timeout;
use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use yew::prelude::*;

use crate::kit::hooks::use_window_event;
use crate::platform::location::is_embedded;
use crate::state::store::Dispatch;

/// The values of `navigator.vendor` in Chromium and WebKit, which decide on persistent storage by
/// themselves. Firefox would interrupt the user with a prompt, and no API says so in advance.
const SILENT_VENDORS: [&str; 2] = ["Google Inc.", "Apple Computer, Inc."];

/// Imports the documents of earlier releases once the component is on screen.
#[hook]
pub(crate) fn use_import(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        // A timer alone would fire before the first frame, and this lists all of the storage.
        let frame = request_animation_frame(move |_| {
            Timeout::new(0, move || dispatch.workspace().import_documents()).forget();
        });
        move || drop(frame)
    });
}

/// Stores what the browser has refused when another tab changes the storage, which may make room.
#[hook]
pub(crate) fn use_freed_room(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_window_event("storage", move |_| {
        let has_unsaved = dispatch.workspace().has_unsaved();
        if has_unsaved {
            dispatch.send(WorkChange::FollowOtherTab);
        }
    });
}

/// Asks the browser not to clear its storage, when this page first has a document in it.
#[hook]
pub(crate) fn use_persistence(session: &Session, dispatch: &Dispatch) {
    let has_asked = use_mut_ref(|| false);
    let has_document = {
        let workspace = dispatch.workspace();
        workspace.id(session.handle()).is_some() || workspace.draft().is_some()
    };
    use_effect_with(has_document, move |has_document| {
        if *has_document && !has_asked.replace(true) {
            ask_for_persistence();
        }
    });
}

/// A refusal changes nothing, so nobody waits for the response. Only secure pages have the API.
fn ask_for_persistence() -> Option<JsValue> {
    let property = |object: &JsValue, name: &str| Reflect::get(object, &name.into()).ok();
    let navigator = gloo_utils::window().navigator();
    let vendor = property(&navigator, "vendor")?.as_string()?;
    if !SILENT_VENDORS.contains(&vendor.as_str()) || is_embedded() {
        return None;
    }
    let storage = property(&navigator, "storage")?;
    let persist: Function = property(&storage, "persist")?.dyn_into().ok()?;
    let response = persist.call0(&storage).ok()?;
    // A page without an origin gets a rejection, which would be logged unless it is handled.
    Some(Promise::all_settled(&Array::of1(&response)).into())
}
