//! "New cluster", which asks for the number of nodes.

use dynamo_session::session::Navigate;
use dynamo_session::tour::chapter::free_play;

use crate::kit::dialog::Dialog;
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::state::dialogs::Open;
use crate::state::store::{Dispatch, use_dispatch};

/// The size that free play begins with, and the others that are offered.
const USUAL: u16 = 5;
const OTHERS: [u16; 10] = [3, 4, 6, 7, 8, 9, 10, 12, 20, 30];

/// The link that opens the dialog.
#[component]
pub(crate) fn NewCluster() -> Html {
    let dispatch = use_dispatch();
    let onclick = move |_: MouseEvent| dispatch.open_dialog(Open::NewCluster);
    html! {
        <button type="button" class="link" title="Start again without your data and steps" aria-haspopup="dialog" {onclick}>{ "New cluster" }</button>
    }
}

/// The dialog with the sizes.
pub(crate) fn size_dialog(dispatch: &Dispatch, on_close: Callback<()>) -> Html {
    let choice = |nodes: u16| {
        let dispatch = dispatch.clone();
        let onclick = move |_: MouseEvent| {
            dispatch.close_dialog();
            dispatch.dispatch(Navigate::NewCluster(nodes));
        };
        let is_usual = nodes == USUAL;
        html! {
            <button type="button" class={classes!("button", is_usual.then_some("is-main"))} autofocus={is_usual} {onclick}>
                { nodes }{ " nodes" }
            </button>
        }
    };
    let (n, r, w) = free_play().quorum.into();
    let about = format!(
        "It starts empty, with the default settings and N = {n}, R = {r}, W = {w}. Undo brings your \
         run back. Settings has any other size."
    );
    html! {
        <Dialog id="new-cluster" title="New cluster" {on_close}>
            <div class="cluster-sizes">{ choice(USUAL) }{ for OTHERS.map(choice) }</div>
            { tag::hint(about) }
        </Dialog>
    }
}
