//! Shows a card if the program panics, because it cannot run on. The card works without the
//! program. It contains the text of the run, so that the fault can be reported.

use dynamo_session::trace::shared::SharedRun;
use std::cell::RefCell;

use wasm_bindgen::prelude::*;
use web_sys::{Document, Element};
use yew::{hook, use_memo};

use crate::adapters::reload;
use crate::words::SCRIPT_LABEL;

thread_local! {
    static RUN_TEXT: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Remembers the script for the card. Call it before anything is rendered from the run: if the run
/// causes a panic, it is the one to report.
#[hook]
pub(crate) fn use_script(run: &SharedRun) {
    let _ = use_memo(run.clone(), |run| RUN_TEXT.set(run.get().script().to_string()));
}

/// Shows the card if the program panics from now on.
pub(crate) fn set() {
    // Otherwise Yew sets its own hook.
    yew::set_custom_panic_hook(Box::new(|info| {
        let what = info.to_string();
        web_sys::console::error_1(&what.as_str().into());
        let text =
            RUN_TEXT.with(|kept| kept.try_borrow().map(|text| text.clone()).unwrap_or_default());
        reload::note_panic();
        // If the card cannot be shown, the console still has the message.
        let _ = paint(&what, &text);
    }));
}

fn element(document: &Document, name: &str, class: &str, text: &str) -> Result<Element, JsValue> {
    let element = document.create_element(name)?;
    element.set_attribute("class", class)?;
    element.set_text_content(Some(text));
    Ok(element)
}

fn paint(what: &str, text: &str) -> Result<(), JsValue> {
    let document = web_sys::window().and_then(|window| window.document()).ok_or(JsValue::NULL)?;
    let body = document.body().ok_or(JsValue::NULL)?;
    let card = element(&document, "section", "trap", "")?;
    card.set_attribute("role", "alertdialog")?;
    card.set_attribute("aria-labelledby", "trap-title")?;
    let title = element(&document, "h1", "trap-title", "The playground has stopped")?;
    title.set_id("trap-title");
    card.append_child(&title)?;
    let sentence = element(
        &document,
        "p",
        "",
        "An internal error occurred. What is stored in “Your work” is safe. To keep any other \
         run, copy the script below before you reload. Please include the script and the error \
         message in a bug report.",
    )?;
    card.append_child(&sentence)?;
    let label = element(&document, "label", "label", SCRIPT_LABEL)?;
    label.set_attribute("for", "trap-text")?;
    card.append_child(&label)?;
    let area = element(&document, "textarea", "input mono", text)?;
    area.set_id("trap-text");
    area.set_attribute("readonly", "")?;
    area.set_attribute("rows", "12")?;
    card.append_child(&area)?;
    let fault = element(&document, "p", "mono trap-what", what)?;
    card.append_child(&fault)?;
    // A plain link, because the program can no longer handle a click.
    let reload = element(&document, "a", "button is-main", "Reload")?;
    reload.set_attribute("href", "")?;
    card.append_child(&reload)?;
    body.append_child(&card)?;
    Ok(())
}
