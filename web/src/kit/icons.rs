//! Icons for buttons. They are paths, because fonts differ in which arrows they have.

use yew::prelude::*;

/// An outline icon.
#[derive(Clone, Copy)]
pub(crate) enum Icon {
    Undo,
    Redo,
    Enlarge,
    Shrink,
    Edit,
    Present,
    Up,
    Down,
    Unfold,
}

impl Icon {
    /// The icon. Its button needs a label.
    pub(crate) fn html(self) -> Html {
        let d = match self {
            Icon::Undo => "M5.5 2.5 2 6l3.5 3.5M2 6h8a3.75 3.75 0 0 1 0 7.5H7",
            Icon::Redo => "M10.5 2.5 14 6l-3.5 3.5M14 6H6a3.75 3.75 0 0 0 0 7.5h3",
            Icon::Enlarge => "M9.5 2.5h4v4m0-4L9 7M6.5 13.5h-4v-4m0 4L7 9",
            Icon::Edit => "M3 13l.7-3.2 7-7 2.5 2.5-7 7zM9.3 4.2l2.5 2.5",
            Icon::Up => "M8 13V3M4 7l4-4 4 4",
            Icon::Down => "M8 3v10M4 9l4 4 4-4",
            Icon::Unfold => "M4 10l4-4 4 4",
            Icon::Present => "M2 3h12v8H2zM8 11v2.5M5.5 13.5h5",
            Icon::Shrink => "M13.5 6.5h-4v-4m0 4L14 2M2.5 9.5h4v4m0-4L2 14",
        };
        html! { <svg class="icon is-outline" viewBox="0 0 16 16" aria-hidden="true"><path {d} /></svg> }
    }
}
