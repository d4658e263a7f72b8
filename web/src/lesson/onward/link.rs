//! The links of Lessons. A plain click stays on this page, and the browser handles any other.

use dynamo_session::document::route::Route;
use yew::prelude::*;

use crate::platform::location::{base, is_embedded};

/// A link to a lesson, a chapter, an example, a term or a practice set.
pub(crate) struct Link {
    /// What a new tab opens: the address after the `#`.
    pub fragment: String,
    /// Opens the same on this page, where the user's work and Undo stay.
    pub on_open: Callback<MouseEvent>,
}

impl Link {
    /// A link to a route that is built into the page.
    pub(crate) fn new(route: &Route, on_open: Callback<MouseEvent>) -> Link {
        Link { fragment: route.fragment().unwrap_or_default(), on_open }
    }

    /// The element.
    pub(crate) fn draw(self, class: &'static str, tooltip: Option<String>, content: Html) -> Html {
        let Link { fragment, on_open } = self;
        // A new tab gets the whole page, and not an embed.
        let page = if is_embedded() { base() } else { String::new() };
        let onclick = move |event: MouseEvent| {
            if is_plain(&event) {
                event.prevent_default();
                on_open.emit(event);
            }
        };
        html! { <a {class} href={format!("{page}#{fragment}")} title={tooltip} {onclick}>{ content }</a> }
    }
}

/// Whether a click asks for no new tab, window or download.
fn is_plain(click: &MouseEvent) -> bool {
    let has_modifier = click.ctrl_key() || click.meta_key() || click.shift_key() || click.alt_key();
    click.button() == 0 && !has_modifier
}
