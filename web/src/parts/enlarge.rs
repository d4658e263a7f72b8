//! The button that gives the stage to a view or the message diagram, and back to the ring.

use dynamo_session::session::Select;
use yew::prelude::*;

use crate::kit::icons::Icon;
use crate::state::store::Dispatch;

/// The button, for a view that has the stage or not.
pub fn size_button(dispatch: &Dispatch, is_large: bool) -> Html {
    let onclick = dispatch.callback::<MouseEvent>(Select::Enlarge(!is_large));
    let (name, icon) = if is_large {
        ("Shrink this view", Icon::Shrink)
    } else {
        ("Enlarge this view", Icon::Enlarge)
    };
    html! {
        <button type="button" class="button is-quiet is-icon view-size" aria-label={name} title={name} {onclick}>{ icon.html() }</button>
    }
}
