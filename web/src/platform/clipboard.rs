//! The clipboard.

use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::HtmlTextAreaElement;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(catch, js_namespace = document, js_name = execCommand)]
    fn exec_command(name: &str) -> Result<bool, JsValue>;
}

/// Selects a field and copies its text. Unlike [`copy`], this needs no permission from the page
/// around an embed.
pub fn copy_field(field: &HtmlTextAreaElement, then: impl FnOnce(bool) + 'static) {
    // The command copies the selection of the focused field.
    _ = field.focus();
    field.select();
    match exec_command("copy") {
        Ok(true) => then(true),
        _ => copy(&field.value(), then),
    }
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
