//! The view for presenting.

use gloo_utils::{document, document_element, window};
use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::JsCast;

use crate::kit::hooks::{focus_first, use_window_event};
use crate::kit::prelude::*;

const ATTRIBUTE: &str = "data-presenting";
const EVENT: &str = "dynamo:presenting";

/// Whether the page shows only the stage, its caption and a lesson's slide.
pub fn is_on() -> bool {
    document_element().has_attribute(ATTRIBUTE)
}

/// Like [`is_on`], but renders the component again when that changes.
#[hook]
pub fn use_presenting() -> bool {
    let render = use_force_update();
    use_window_event(EVENT, move |_| render.force_update());
    is_on()
}

/// Enters or leaves the view. Where full screen is not allowed, it fills the window or the frame.
pub fn set(on: bool) {
    let root = document_element();
    let _ = root.toggle_attribute_with_force(ATTRIBUTE, on);
    let _ = Event::new(EVENT).map(|event| window().dispatch_event(&event));
    focus_first(if on { ".transport [title='Next step']" } else { ".present" });
    if on && document().fullscreen_enabled() {
        // web-sys drops the promise, whose rejection would be an error in the console.
        let request = Reflect::get(&root, &"requestFullscreen".into());
        let promise = request.and_then(|it| it.unchecked_into::<Function>().call0(&root));
        let _ = promise.map(|it| Promise::all_settled(&js_sys::Array::of1(&it)));
    } else if document().fullscreen_element().is_some() {
        document().exit_fullscreen();
    }
}

/// Leaves the view when the browser leaves full screen.
pub fn follow_browser() {
    if is_on() && document().fullscreen_element().is_none() {
        set(false);
    }
}
