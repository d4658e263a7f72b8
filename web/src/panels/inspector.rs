//! The inspector: details of the selection.

mod client;
mod key;
pub(super) mod message;
mod node;
pub(crate) mod request;

use dynamo_scene::Pick;
use dynamo_scene::badges::Origin;

use crate::kit::prelude::*;
use crate::state::shown::PanelProps;
use crate::state::store::use_dispatch;

/// The details of the selection.
#[component]
pub fn Inspector(props: &PanelProps) -> Html {
    let shown = &props.shown;
    let dispatch = &use_dispatch();
    let open = use_state_eq(|| None);
    let Some(pick) = shown.pick.clone() else { return html! {} };
    let class = kind(&pick);
    let body = match pick {
        Pick::Node(id) => node::inspect(shown, dispatch, id, &open),
        Pick::Key(of) => key::inspect(shown, dispatch, &of),
        Pick::Client(id) => client::inspect(shown, dispatch, id),
        Pick::Request(id) => request::inspect(shown, dispatch, id),
        Pick::Message(id) => message::inspect(shown, dispatch, id),
    };
    html! {
        <div class="inspector">
            { body }
            if let Some(badge) = dynamo_scene::badges::badge_of(class).filter(|it| it.origin != Origin::Drawn) {
                <p class="hint drawn-as">{ format!("{}. ", badge.what) }<span class="pill">{ badge.origin.words() }</span></p>
            }
        </div>
    }
}

/// The class of the shape that the stage draws for it.
fn kind(pick: &Pick) -> &'static str {
    match pick {
        Pick::Node(_) => "node",
        Pick::Key(_) => "key-name",
        Pick::Client(_) => "client",
        Pick::Message(_) => "message",
        Pick::Request(_) => "gather",
    }
}
