//! "New cluster", which asks for the number of nodes.

use dynamo_session::session::Navigate;

use crate::kit::dialog::Dialog;
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::state::store::use_dispatch;

/// The size that free play begins with, and the others that are offered.
const USUAL: u16 = 5;
const OTHERS: [u16; 10] = [3, 4, 6, 7, 8, 9, 10, 12, 20, 30];

/// The link and its dialog.
#[component]
pub fn NewCluster() -> Html {
    let dispatch = use_dispatch();
    let is_open = use_state_eq(|| false);
    let set_open = is_open.setter().to_callback();
    let choice = |nodes: u16| {
        let dispatch = dispatch.clone();
        let onclick = set_open.reform(move |_: MouseEvent| {
            dispatch.dispatch(Navigate::NewCluster(nodes));
            false
        });
        let is_usual = nodes == USUAL;
        html! {
            <button type="button" class={classes!("button", is_usual.then_some("is-main"))} autofocus={is_usual} {onclick}>
                { nodes }{ " nodes" }
            </button>
        }
    };
    html! {
        <>
            <button type="button" class="link" title="Start again without your data and steps" aria-haspopup="dialog"
                onclick={set_open.reform(|_| true)}>{ "New cluster" }</button>
            if *is_open {
                <Dialog id="new-cluster" title="New cluster" on_close={set_open.reform(|()| false)}>
                    <div class="cluster-sizes">{ choice(USUAL) }{ for OTHERS.map(choice) }</div>
                    { tag::hint("It starts empty, and Undo brings your run back. Settings has any other size.") }
                </Dialog>
            }
        </>
    }
}
