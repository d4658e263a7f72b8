//! Copies the advice for a document, with the link that reproduces it.

use dynamo_lab::tune::{Aspect, Tuning};
use dynamo_session::document::advice_page::AdvicePage;
use dynamo_session::session::Action;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::future_to_promise;

use crate::adapters::slides::png_of_size;
use crate::platform::{clipboard, location, theme};
use crate::state::store::Dispatch;

const NOT_COPIED: &str =
    "The browser did not allow copying. Allow it for this page, and try again.";

/// Copies something during a click, and says whether that has worked.
pub(super) type Copier = fn(&Tuning, Aspect, &Dispatch);

/// All three tables, as Markdown.
pub(super) fn tables(tuning: &Tuning, _: Aspect, dispatch: &Dispatch) {
    let Some(advice) = tuning.advice() else { return };
    let markdown = tuning.markdown(&advice, &link(tuning, Aspect::default()));
    clipboard::copy(&markdown, report("Copied all three tables as Markdown.", dispatch));
}

/// One table, as a PNG in the page's colours.
pub(super) fn image(tuning: &Tuning, aspect: Aspect, dispatch: &Dispatch) {
    let Some(advice) = tuning.advice() else { return };
    let (svg, size) = tuning.image(&advice, aspect, &link(tuning, aspect), &theme::colour);
    let png = future_to_promise(async move { png_of_size(&svg, size).await.map(JsValue::from) });
    clipboard::copy_png(&png, report("Copied this table as an image.", dispatch));
}

/// The address may already have newer inputs than the result in view.
fn link(tuning: &Tuning, aspect: Aspect) -> String {
    let page = AdvicePage { inputs: tuning.inputs().clone(), aspect, is_chosen: true };
    format!("{}#{}", location::base(), page.fragment())
}

fn report(success: &'static str, dispatch: &Dispatch) -> impl FnOnce(bool) + use<> {
    let dispatch = dispatch.clone();
    move |is_copied| {
        dispatch.dispatch(match is_copied {
            true => Action::Say(success.into()),
            false => Action::Fail(NOT_COPIED.into()),
        });
    }
}
