//! The clipboard.

use std::cell::Cell;
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::{Array, Object, Promise, Reflect};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Clipboard, DataTransfer, Event};

use super::frame::field;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(catch, js_namespace = document, js_name = execCommand)]
    fn exec_command(name: &str) -> Result<bool, JsValue>;

    type ClipboardItem;

    #[wasm_bindgen(catch, constructor)]
    fn new(contents: &Object) -> Result<ClipboardItem, JsValue>;

    #[wasm_bindgen(catch, js_namespace = ["navigator", "clipboard"], js_name = write)]
    fn write_items(items: &Array) -> Result<Promise, JsValue>;
}

/// Copies a text during a click, and reports whether the browser allowed it.
pub(crate) fn copy(text: &str, then: impl FnOnce(bool) + 'static) {
    // The command is deprecated, but it alone needs no permission from the page around an embed.
    if copy_by_command(text) {
        return then(true);
    }
    // Missing if the page was loaded over plain http.
    let clipboard = field(&gloo_utils::window().navigator(), "clipboard");
    let Ok(clipboard) = clipboard.dyn_into::<Clipboard>() else { return then(false) };
    let promise = clipboard.write_text(text);
    spawn_local(async move { then(JsFuture::from(promise).await.is_ok()) });
}

/// Copies the PNG that a promise gives, and reports whether the browser allowed it. Safari allows it
/// only during a click, before the image is ready.
pub(crate) fn copy_png(image: &Promise, then: impl FnOnce(bool) + 'static) {
    let contents = Object::new();
    let written = Reflect::set(&contents, &"image/png".into(), image)
        .and_then(|_| ClipboardItem::new(&contents))
        .and_then(|item| write_items(&Array::of1(&item)));
    match written {
        Ok(written) => spawn_local(async move { then(JsFuture::from(written).await.is_ok()) }),
        Err(_) => then(false),
    }
}

/// Hands the text to the command's event, so that neither the focus nor the selection changes.
fn copy_by_command(text: &str) -> bool {
    let document = gloo_utils::document();
    let options = EventListenerOptions::enable_prevent_default();
    // Without a selection, WebKit enables the command only if this event is cancelled.
    let _enabling =
        EventListener::new_with_options(&document, "beforecopy", options, Event::prevent_default);

    let has_text = Rc::new(Cell::new(false));
    let _copying = EventListener::new_with_options(&document, "copy", options, {
        let has_text = has_text.clone();
        let text = text.to_string();
        move |event| {
            if let Ok(data) = field(event, "clipboardData").dyn_into::<DataTransfer>() {
                event.prevent_default();
                has_text.set(data.set_data("text/plain", &text).is_ok());
            }
        }
    });
    exec_command("copy").unwrap_or(false) && has_text.get()
}
