//! The button that gives a panel more room, and takes it back.

use dynamo_session::session::Select;
use yew::prelude::*;

use crate::kit::icons::Icon;
use crate::state::store::Dispatch;

/// The room that a panel can take, and whether it has it.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Size {
    /// The place of the ring.
    Stage(bool),
    /// The whole of a small window.
    Window(bool),
}

/// The button that changes this size.
pub(crate) fn size_button(dispatch: &Dispatch, size: Size) -> Html {
    let (name, icon, action) = match size {
        Size::Stage(true) => ("Shrink this view", Icon::Shrink, Select::Enlarge(false)),
        Size::Stage(false) => ("Enlarge this view", Icon::Enlarge, Select::Enlarge(true)),
        Size::Window(true) => ("Shrink this panel", Icon::Shrink, Select::Fill(false)),
        Size::Window(false) => ("Enlarge this panel", Icon::Enlarge, Select::Fill(true)),
    };
    let onclick = dispatch.callback::<MouseEvent>(action);
    html! {
        <button type="button" class="button is-quiet is-icon view-size" aria-label={name} title={name} {onclick}>{ icon.html() }</button>
    }
}
