//! This page in a frame of another one: the texts in its address, and the messages that go back
//! and forth. `docs/embedding.md` says what each means.

use std::cell::Cell;

use gloo_utils::window;
use js_sys::{Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::MessageEvent;
use yew::prelude::*;

use crate::kit::hooks::use_window_event;
use crate::platform::location::hash;

/// The `name` of the iframe in which Share shows an embed to its author.
pub(crate) const PREVIEW: &str = "dynamo-preview";

/// Whether this page is in that iframe.
pub(crate) fn is_preview() -> bool {
    window().name().is_ok_and(|name| name == PREVIEW)
}

/// Whether the tab shows a page of another origin, whose address a frame is not allowed to read.
pub(crate) fn is_on_other_site() -> bool {
    window().top().ok().flatten().is_none_or(|top| top.location().origin().is_err())
}

/// The author's text in the fragment, such as that of `description=`.
pub(crate) fn text_option(name: &str) -> Option<String> {
    let hash = hash();
    let text = hash.split(['#', '&']).find_map(|it| it.strip_prefix(name)?.strip_prefix('='))?;
    let text = js_sys::decode_uri_component(text).map_or_else(|_| text.into(), String::from);
    Some(text).filter(|it| !it.is_empty())
}

/// A plain object with these fields.
pub(crate) fn object(fields: &[(&str, JsValue)]) -> JsValue {
    let object = Object::new();
    for (name, value) in fields {
        // A new object takes every field.
        let _ = Reflect::set(&object, &JsValue::from_str(name), value);
    }
    object.into()
}

/// A field of an object; undefined if it has none.
pub(crate) fn field(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &JsValue::from_str(name)).unwrap_or_default()
}

/// A field that is a whole number.
pub(crate) fn number(object: &JsValue, name: &str) -> Option<usize> {
    let number = field(object, name).as_f64()?;
    (number.fract() == 0.0 && (0.0..1e6).contains(&number)).then_some(number as usize)
}

/// Sends a message to the page around this one. Any page may read it: it says nothing about anybody.
pub(crate) fn tell(fields: &[(&str, JsValue)]) {
    if let Some(parent) = window().parent().ok().flatten().filter(|parent| *parent != window()) {
        // If the parent page cannot be reached, the frame works without it.
        let _ = parent.post_message(&object(fields), "*");
    }
}

/// A new id for a message, so that its answer can be told from others.
pub(crate) fn message_id() -> JsValue {
    thread_local! {
        static COUNT: Cell<u32> = const { Cell::new(0) };
    }
    COUNT.set(COUNT.get() + 1);
    format!("dynamo-{}", COUNT.get()).into()
}

/// Calls back with every message of the page around this one. Messages of others are ignored.
#[hook]
pub(crate) fn use_messages(then: impl Fn(JsValue) + 'static) {
    use_window_event("message", move |event| {
        let Some(event) = event.dyn_ref::<MessageEvent>() else { return };
        let parent = window().parent().ok().flatten().map(JsValue::from);
        if event.source().map(JsValue::from) == parent {
            then(event.data());
        }
    });
}
