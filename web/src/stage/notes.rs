//! A note in place of the caption, if the stage does not show the actual state of the user's run.

use dynamo_session::session::Select;
use dynamo_session::shown::Shown;
use yew::prelude::*;

use crate::kit::tag;
use crate::state::store::Dispatch;
use crate::words::inspect;

/// The note, if one is needed.
pub(crate) fn note(shown: &Shown, dispatch: &Dispatch) -> Html {
    html! {
        if let Some(node) = shown.viewed_node {
            <p class="eyes-said" data-say="text">
                { inspect::viewed_node(&shown.view, shown.focus.as_ref(), node) }{ " " }
                { tag::button("link", "Show the actual state", dispatch.callback::<MouseEvent>(Select::Belief(None))) }
            </p>
        } else if let Some(variant) = dispatch.session().pictured_variant() {
            <p class="eyes-said" data-say="text">{ format!("The ring shows the run with {} until \
                you close the explanation.", variant.name()) }</p>
        }
    }
}
