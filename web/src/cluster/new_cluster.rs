//! "New cluster", which asks for the data centres, their size and their distances.

use dynamo_lab::data_centres::new_cluster::MOST_DATA_CENTRES;
use dynamo_session::session::Navigate;
use dynamo_session::store::dialog_drafts::DraftChange;
use dynamo_session::tour::chapter::free_play;
use yew::prelude::*;

use super::data_centres::DataCentresForm;
use crate::kit::dialog::Dialog;
use crate::kit::tag;
use crate::state::store::{Dispatch, use_dispatch};
use dynamo_session::overlays::DialogKind;

/// The size that free play begins with, and the others that are offered.
const USUAL: u16 = 5;
const OTHERS: [u16; 10] = [3, 4, 6, 7, 8, 9, 10, 12, 20, 30];

/// The link that opens the dialog.
#[component]
pub(crate) fn NewCluster() -> Html {
    let dispatch = use_dispatch();
    let onclick = move |_: MouseEvent| dispatch.open_dialog(DialogKind::NewCluster);
    html! {
        <button type="button" class="link" title="Start again without your data and steps" aria-haspopup="dialog" {onclick}>{ "New cluster" }</button>
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct NewClusterProps {
    pub on_close: Callback<()>,
}

/// The dialog. With one data centre, a click on a size starts the cluster.
#[component]
pub(crate) fn NewClusterDialog(NewClusterProps { on_close }: &NewClusterProps) -> Html {
    let dispatch = use_dispatch();
    let redraw = use_force_update();
    let chosen = dispatch.dialog_drafts().data_centres.unwrap_or(1);
    let segment = |count: u8| {
        let (dispatch, redraw) = (dispatch.clone(), redraw.clone());
        let onchange = move |_: Event| {
            dispatch.send(DraftChange::CountDataCentres(Some(count)));
            redraw.force_update();
        };
        html! {
            <label><input type="radio" name="data-centres" checked={count == chosen} {onchange} />{ count }</label>
        }
    };
    let size = match chosen {
        1 => one_data_centre(&dispatch),
        count => html! { <DataCentresForm {count} /> },
    };
    html! {
        <Dialog id="new-cluster" title="New cluster" on_close={on_close.clone()}>
            <div class="labelled">
                { "Data centres" }
                <div class="segments" role="radiogroup" aria-label="Data centres">{ for (1..=MOST_DATA_CENTRES as u8).map(segment) }</div>
            </div>
            { size }
        </Dialog>
    }
}

fn start(dispatch: &Dispatch, cluster: Navigate) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| {
        dispatch.close_dialog();
        dispatch.dispatch(cluster.clone());
    })
}

fn one_data_centre(dispatch: &Dispatch) -> Html {
    let choice = |nodes: u16| {
        let onclick = start(dispatch, Navigate::NewCluster(nodes));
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
        <>
            <div class="cluster-sizes">{ choice(USUAL) }{ for OTHERS.map(choice) }</div>
            { tag::hint(about) }
        </>
    }
}
