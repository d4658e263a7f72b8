//! A field with a button that copies its text.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::kit::tag;
use crate::platform::clipboard;
use crate::words::NOT_COPIED;

/// The field that was copied last, and whether the browser allowed that.
pub(crate) type Copied = UseStateHandle<Option<(&'static str, bool)>>;

/// A text with a button to copy it, or why there is none.
pub(crate) fn line(
    id: &'static str,
    label: &'static str,
    text: &Result<String, String>,
    copied: &Copied,
) -> Html {
    let text = match text {
        Ok(text) => text.clone(),
        Err(long) => return html! { <p class="error" role="alert">{ long }</p> },
    };
    let select = Callback::from(|event: FocusEvent| {
        if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
            input.select();
        }
    });
    let copy = {
        let (text, copied) = (text.clone(), copied.clone());
        Callback::from(move |_: MouseEvent| {
            let copied = copied.clone();
            clipboard::copy(&text, move |is_done| copied.set(Some((id, is_done))));
        })
    };
    let told = (**copied).filter(|(copied, _)| *copied == id).map(|(_, is_done)| is_done);
    html! {
        <>
            <div class="with-button">
                <input {id} class="input mono" readonly=true aria-label={label} value={text} onfocus={select} />
                { tag::button(if id == super::LINK { "button is-main" } else { "button" }, "Copy", copy) }
            </div>
            <p class="hint" role="status">{ match told {
                Some(true) => "Copied.",
                Some(false) => NOT_COPIED,
                None => "",
            } }</p>
        </>
    }
}
