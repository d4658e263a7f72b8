//! The inspector: details of the selection.

mod client;
mod data_centre;
mod key;
mod layout;
pub(super) mod message;
mod node;
pub(super) mod operations;
pub(crate) mod selected;

use dynamo_analysis::pick::Pick;
use yew::prelude::*;

use crate::state::shown::PanelProps;
use crate::state::store::use_dispatch;

/// The details of the selection.
#[component]
pub(crate) fn Inspector(props: &PanelProps) -> Html {
    let shown = &props.shown;
    let dispatch = &use_dispatch();
    let open = node::use_opened();
    let Some(pick) = shown.pick.clone() else { return html! {} };
    let body = match pick {
        Pick::Node(id) => node::inspect(shown, dispatch, id, &open),
        Pick::Key(of) => key::inspect(shown, dispatch, &of),
        Pick::Client(id) => client::inspect(shown, dispatch, id),
        Pick::DataCentre(zone) => data_centre::inspect(shown, dispatch, &zone),
        // It has the same panel as "Why?".
        Pick::Request(_) => Html::default(),
        Pick::Message(id) => message::inspect(shown, dispatch, id),
    };
    html! {
        <div class="inspector">
            { body }
        </div>
    }
}
