//! The view for presenting.

use dynamo_session::course::lecture::Presenter;
use gloo_utils::{document, document_element, window};
use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::JsCast;
use yew::prelude::*;

use crate::kit::hooks::{focus_first, use_window_event};
use crate::platform::location::{is_embedded, parameter};

const ATTRIBUTE: &str = "data-presenting";
const EVENT: &str = "dynamo:presenting";

/// Whether the page shows only the stage, its caption and a lesson's slide.
pub(crate) fn is_on() -> bool {
    document_element().has_attribute(ATTRIBUTE)
}

/// Like [`is_on`], but renders the component again when that changes.
#[hook]
pub(crate) fn use_presenting() -> bool {
    let render = use_force_update();
    use_window_event(EVENT, move |_| render.force_update());
    is_on()
}

/// Who presents in this window. An embed may be graded, unless it is on a slide. On the full page,
/// the session tells a teacher from a guest.
pub(crate) fn presenter() -> Presenter {
    match is_embedded() {
        false => Presenter::Teacher,
        true if parameter("clicker").is_some() => Presenter::Speaker,
        true => Presenter::Student,
    }
}

/// Changes only the layout. The focus stays where it is, such as in the deck around an embed.
pub(crate) fn set_layout(on: bool) {
    let _ = document_element().toggle_attribute_with_force(ATTRIBUTE, on);
    let _ = Event::new(EVENT).map(|event| window().dispatch_event(&event));
}

/// Enters or leaves the view. Where full screen is not allowed, it fills the window or the frame.
pub(crate) fn set(on: bool) {
    let root = document_element();
    set_layout(on);
    // Not every time bar has Present.
    if on || !focus_first(".present") {
        focus_first(".transport .next-step");
    }
    if on && document().fullscreen_enabled() {
        // web-sys drops the promise, whose rejection would be an error in the console.
        let request = Reflect::get(&root, &"requestFullscreen".into());
        let promise = request.and_then(|it| it.unchecked_into::<Function>().call0(&root));
        let _ = promise.map(|it| Promise::all_settled(&js_sys::Array::of1(&it)));
    } else {
        leave_full_screen();
    }
}

/// Returns to the window or the frame.
pub(crate) fn leave_full_screen() {
    if document().fullscreen_element().is_some() {
        document().exit_fullscreen();
    }
}

/// Leaves the view when the browser leaves full screen.
pub(crate) fn follow_browser() {
    if is_on() && document().fullscreen_element().is_none() {
        set(false);
    }
}
