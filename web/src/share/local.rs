//! The warning in a page that only this computer can open, so that nobody else can follow its links.

use yew::prelude::*;

use crate::adapters::files::is_from_disk;
use crate::kit::tag;
use crate::platform::{location, manual};

/// The warning, with a button if `save` saves a file that works elsewhere.
pub(crate) fn warning(save: Option<Callback<MouseEvent>>) -> Html {
    let source = if is_from_disk() {
        "was opened from a file"
    } else if location::is_loopback() {
        "is served by your own computer"
    } else {
        return Html::default();
    };
    html! {
        <div class="work-warning is-local">
            <p>{ format!("This page {source}, so its links and embed codes work only on this computer.") }</p>
            if let Some(save) = save { { tag::button("button is-main", "Save a file to send", save) } }
            { hosting() }
        </div>
    }
}

/// The way to links that work for others. Only the published site has the manual beside it.
fn hosting() -> Html {
    match manual::address("publishing.html") {
        Some(href) => {
            html! { <p><a {href} target="_blank">{ "Hosting: links that work for everyone" }</a></p> }
        }
        None => {
            html! { <p>{ "For links that work for everyone, see Hosting in the manual (docs/publishing.md)." }</p> }
        }
    }
}
