//! The warning in a page that was opened from a disk, whose links nobody else can follow.

use yew::prelude::*;

use crate::adapters::files::is_from_disk;
use crate::kit::tag;

/// The warning, with a button that saves a file which works elsewhere.
pub(crate) fn warning(save: Callback<MouseEvent>) -> Html {
    html! {
        if is_from_disk() {
            <div class="work-warning is-local">
                <p>{ "This page was opened from a file, so its links and embed codes work only on this computer." }</p>
                { tag::button("button is-main", "Save a file to send", save) }
            </div>
        }
    }
}
