//! A bar in a table.

use yew::prelude::*;

/// A cell with a bar, which fills it at the value `most`.
pub(crate) fn bar(class: &'static str, value: u32, most: u32) -> Html {
    let width = format!("{}%", value * 1_000 / most.max(1) / 10);
    html! { <td class="load-bar"><svg {class} aria-hidden="true"><rect {width} height="100%" rx="4" /></svg></td> }
}
