//! "New cluster", which asks for the data centres and their size.

use dynamo_lab::data_centres::{DEFAULT_DELAY, DataCentres};
use dynamo_session::session::Navigate;
use dynamo_session::tour::chapter::free_play;
use yew::prelude::*;

use crate::kit::dialog::Dialog;
use crate::kit::fields::NumberChoice;
use crate::kit::tag;
use crate::kit::text::length;
use crate::state::store::{Dispatch, use_dispatch};
use dynamo_session::overlays::DialogKind;

/// The size that free play begins with, and the others that are offered.
const USUAL: u16 = 5;
const OTHERS: [u16; 10] = [3, 4, 6, 7, 8, 9, 10, 12, 20, 30];

const MOST_DATA_CENTRES: u8 = 3;
/// The most nodes and replicas in each of several data centres.
const MOST_NODES: u8 = 10;
const MOST_REPLICAS: u8 = 5;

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
    let state = use_state_eq(|| DataCentres { count: 1, nodes: 3, replicas: 3 });
    let centres = *state;
    let choose = state.setter().to_callback();
    let segment = |count: u8| {
        let onchange = choose.reform(move |_: Event| DataCentres { count, ..centres });
        html! {
            <label><input type="radio" name="data-centres" checked={count == centres.count} {onchange} />{ count }</label>
        }
    };
    let size = match centres.count {
        1 => one_data_centre(&dispatch),
        _ => several_data_centres(centres, &choose, &dispatch),
    };
    html! {
        <Dialog id="new-cluster" title="New cluster" on_close={on_close.clone()}>
            <div class="labelled">
                { "Data centres" }
                <div class="segments" role="radiogroup" aria-label="Data centres">{ for (1..=MOST_DATA_CENTRES).map(segment) }</div>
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

fn several_data_centres(
    centres: DataCentres,
    choose: &Callback<DataCentres>,
    dispatch: &Dispatch,
) -> Html {
    let choose_nodes = choose.reform(move |nodes: u8| DataCentres {
        nodes,
        replicas: centres.replicas.min(nodes),
        ..centres
    });
    let choose_replicas = choose.reform(move |replicas| DataCentres { replicas, ..centres });
    let name = format!("Start with {} nodes", centres.count * centres.nodes);
    let (n, r, w) = centres.quorum().into();
    let about = format!(
        "N = {n}, R = {r}, W = {w}, with a local quorum. Each data centre has a client, and a message \
         to another one takes {} more. Undo brings your run back.",
        length(DEFAULT_DELAY)
    );
    html! {
        <>
            <NumberChoice is_in_form=true label="Nodes in each" about="Nodes in each data centre"
                now={centres.nodes} most={MOST_NODES} on_choose={choose_nodes} />
            <NumberChoice is_in_form=true label="Replicas in each" about="Replicas in each data centre"
                now={centres.replicas} most={MOST_REPLICAS.min(centres.nodes)} on_choose={choose_replicas} />
            { tag::button("button is-main", name, start(dispatch, Navigate::NewDataCentres(centres))) }
            { tag::hint(about) }
        </>
    }
}
