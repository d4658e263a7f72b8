//! The link from an embed to the whole playground.

use dynamo_session::session::Action;
use web_sys::HtmlAnchorElement;
use yew::prelude::*;

use crate::adapters::address;
use crate::platform::location::{Form, UNGRADED};
use crate::state::store::{Dispatch, use_dispatch};

#[derive(PartialEq, Properties)]
pub(crate) struct OpenLinkProps {
    /// Whether the embed is a graded activity, which its copy must not be mistaken for.
    pub is_graded: bool,
    /// Whether the student has a score that only this embed keeps.
    pub has_score: bool,
}

/// A link to the playground with the run as it is now. Its address is found when somebody is
/// about to follow it: while time passes it would change with every frame.
#[component]
pub(crate) fn OpenLink(&OpenLinkProps { is_graded, has_score }: &OpenLinkProps) -> Html {
    let (node, dispatch) = (use_node_ref(), use_dispatch());
    let aim = |dispatch: Dispatch, node: NodeRef| {
        Callback::from(move |event: MouseEvent| {
            let Some(anchor) = node.cast::<HtmlAnchorElement>() else { return };
            match address::of(&dispatch.session(), Form::Page) {
                Ok(address) if is_graded => {
                    anchor.set_href(&address.replacen('#', &format!("?{UNGRADED}#"), 1));
                }
                Ok(address) => anchor.set_href(&address),
                Err(long) => {
                    event.prevent_default();
                    dispatch.dispatch(Action::Fail(long));
                }
            }
        })
    };
    let aim = aim(dispatch, node.clone());
    // A phone shows no tooltip, so the link itself has to say it.
    let (text, name) = if has_score {
        ("Open without score", "Open without score in the playground")
    } else {
        ("Open", "Open in the playground")
    };
    html! {
        <a ref={node} class="button is-small is-quiet" href="./" target="_blank" rel="noopener" aria-label={name} title={name} onmousedown={aim.clone()} onclick={aim}>
            { format!("{text} ↗\u{fe0e}") }
        </a>
    }
}
