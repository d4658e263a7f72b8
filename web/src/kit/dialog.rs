//! Dialogs over the page.

use gloo_utils::document;
use wasm_bindgen::JsCast;
use web_sys::{HtmlDialogElement, HtmlElement};
use yew::prelude::*;

use super::tag;

/// The props of [`Dialog`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct DialogProps {
    /// Its id.
    pub id: &'static str,
    /// Its title.
    pub title: &'static str,
    /// Called when it is closed, by its button or by Escape.
    pub on_close: Callback<()>,
    /// Its content.
    pub children: Html,
}

/// A modal dialog. The browser keeps the keyboard focus in it, and restores the focus afterwards.
#[component]
pub(crate) fn Dialog(props: &DialogProps) -> Html {
    let DialogProps { id, title, on_close, children } = props;
    let node = use_node_ref();
    use_effect_with(node.clone(), |node| {
        if let Some(dialog) = node.cast::<HtmlDialogElement>() {
            // Fails only for an open dialog, and this one was just rendered.
            let _ = dialog.show_modal();
        }
    });
    let id = *id;
    let title_id = format!("{id}-title");
    html! {
        <dialog ref={node} {id} class="dialog" aria-labelledby={title_id.clone()} onclose={on_close.reform(|_: Event| ())}>
            <div class="dialog-head">
                <h2 id={title_id}>{ *title }</h2>
                { tag::button("button", "Close", move |_| close(id)) }
            </div>
            { children.clone() }
        </dialog>
    }
}

/// Closes a dialog at once. Its `on_close` follows.
pub(crate) fn close(id: &str) {
    if let Some(dialog) = document().get_element_by_id(id) {
        dialog.unchecked_into::<HtmlDialogElement>().close();
    }
}

/// Moves the keyboard focus to an element.
pub(crate) fn focus(id: &str) {
    let element = document().get_element_by_id(id).and_then(|it| it.dyn_into::<HtmlElement>().ok());
    if let Some(element) = element {
        // If the element cannot have the focus, the focus stays where it is.
        let _ = element.focus();
    }
}
