//! The clipboard.

use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{HtmlElement, HtmlTextAreaElement};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(catch, js_namespace = document, js_name = execCommand)]
    fn exec_command(name: &str) -> Result<bool, JsValue>;
}

/// Copies the text of a field. Unlike [`copy`], this needs no permission from the page around an
/// embed. If the browser refuses, the text stays selected, for the user to copy.
pub fn copy_field(field: &HtmlTextAreaElement, then: impl FnOnce(bool) + 'static) {
    let focused = gloo_utils::document().active_element();
    let scrolled = field.scroll_top();
    // The command copies the selection of the focused field.
    _ = field.focus();
    field.select();
    if !exec_command("copy").unwrap_or(false) {
        return copy(&field.value(), then);
    }
    _ = field.set_selection_range(0, 0);
    field.set_scroll_top(scrolled);
    if let Some(focused) = focused.and_then(|it| it.dyn_into::<HtmlElement>().ok()) {
        _ = focused.focus();
    }
    then(true);
}

/// Copies a text to the clipboard, and reports whether the browser allowed it.
pub fn copy(text: &str, then: impl FnOnce(bool) + 'static) {
    let clipboard = web_sys::window().and_then(|window| {
        // Missing if the page was loaded over plain http.
        let clipboard = js_sys::Reflect::get(&window.navigator(), &"clipboard".into()).ok()?;
        clipboard.dyn_into::<web_sys::Clipboard>().ok()
    });
    let Some(clipboard) = clipboard else { return then(false) };
    let promise = clipboard.write_text(text);
    spawn_local(async move { then(JsFuture::from(promise).await.is_ok()) });
}
