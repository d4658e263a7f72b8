//! A bar in a table.

use yew::prelude::*;

/// A cell with a bar, and the outline of its earlier length if that differs.
pub fn bar(class: &'static str, value: u32, before: u32, most: u32) -> Html {
    let width = |it: u32| format!("{}%", it * 1_000 / most.max(1) / 10);
    html! {
        <td class="load-bar">
            <svg {class} aria-hidden="true">
                <rect width={width(value)} height="100%" rx="4" />
                if before != value { <rect class="before" width={width(before)} height="100%" rx="4" /> }
            </svg>
        </td>
    }
}
