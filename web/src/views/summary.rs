//! What a view shows, in a sentence or two. It describes the view's panel to screen readers.

use yew::prelude::*;

/// The ID of the open view's summary.
pub(crate) const ID: &str = "view-summary";

fn paragraph(class: &'static str, text: String) -> Html {
    html! { <p id={ID} {class}>{ text }</p> }
}

/// A summary of what others can see.
pub(crate) fn summary(text: String) -> Html {
    paragraph("hidden", text)
}

/// A summary that everyone sees.
pub(crate) fn remark(text: String) -> Html {
    paragraph("hint", text)
}

/// An empty view, with the reason as its summary.
pub(crate) fn nothing(text: &str) -> Html {
    paragraph("nothing", text.into())
}
