//! The part of "New cluster" that describes several data centres.

use dynamo_lab::data_centres::new_cluster::{ClusterField, ClusterForm, PAIRS};
use dynamo_session::session::Navigate;
use dynamo_session::store::dialog_drafts::DraftChange;
use dynamo_session::tour::chapter::free_play;
use yew::prelude::*;

use crate::kit::dialog::focus;
use crate::kit::fields::{NumberChoice, on_submit, on_type};
use crate::kit::tag;
use crate::state::store::use_dispatch;

/// The most nodes and replicas in each data centre.
const MOST_NODES: u8 = 10;
const MOST_REPLICAS: u8 = 5;

const ERROR_ID: &str = "new-cluster-error";

#[derive(PartialEq, Properties)]
pub(super) struct DataCentresFormProps {
    /// The number of data centres.
    pub count: u8,
}

/// The names, the delays and the size. What is entered outlasts the dialog.
#[component]
pub(super) fn DataCentresForm(&DataCentresFormProps { count }: &DataCentresFormProps) -> Html {
    let dispatch = use_dispatch();
    let redraw = use_force_update();
    // An error shows from the first attempt to start, and until it is corrected.
    let has_tried = use_state_eq(|| false);
    let form = dispatch.dialog_drafts().cluster.clone();
    let error = has_tried.then(|| form.setup(count, free_play()).err()).flatten();
    let edit = {
        let dispatch = dispatch.clone();
        move |change: &dyn Fn(&mut ClusterForm)| {
            let mut form = dispatch.dialog_drafts().cluster.clone();
            change(&mut form);
            dispatch.send(DraftChange::EditCluster(Box::new(form)));
            redraw.force_update();
        }
    };
    let input = |field: ClusterField, label: String, text: &str| {
        let edit = edit.clone();
        let oninput = on_type(move |text| edit(&|form| form.text_mut(field).clone_from(&text)));
        let is_wrong = error.as_ref().is_some_and(|(wrong, _)| *wrong == field);
        let inputmode = matches!(field, ClusterField::Delay(_)).then_some("decimal");
        html! {
            <input id={id(field)} class="input" aria-label={label} {inputmode} value={text.to_string()} {oninput}
                autocomplete="off" autocapitalize="none" autocorrect="off" spellcheck="false"
                aria-invalid={is_wrong.then_some("true")} aria-describedby={is_wrong.then_some(ERROR_ID)} />
        }
    };
    let name = |index: usize| {
        let label = format!("Name of data centre {}", index + 1);
        input(ClusterField::Name(index), label, &form.names[index])
    };
    let delay = |(index, [one, other]): (usize, [usize; 2])| {
        let (one, other) = (&form.names[one], &form.names[other]);
        let label = format!("Delay between {one} and {other} in milliseconds");
        html! {
            <label class="labelled">
                <span>{ format!("{one} ↔ {other}") }</span>
                { input(ClusterField::Delay(index), label, &form.delays[index]) }
            </label>
        }
    };
    let pairs = PAIRS.into_iter().enumerate().filter(|(_, [_, other])| *other < count.into());
    let choose_nodes = Callback::from({
        let edit = edit.clone();
        move |nodes: u8| {
            edit(&|form| (form.nodes, form.replicas) = (nodes, form.replicas.min(nodes)))
        }
    });
    let choose_replicas = Callback::from({
        let edit = edit.clone();
        move |replicas: u8| edit(&|form| form.replicas = replicas)
    });
    let onsubmit = on_submit(move || {
        let setup = dispatch.dialog_drafts().cluster.setup(count, free_play());
        match setup {
            Ok(setup) => {
                dispatch.close_dialog();
                dispatch.send(DraftChange::CountDataCentres(None));
                dispatch.dispatch(Navigate::NewDataCentres(Box::new(setup)));
            }
            Err((field, _)) => {
                has_tried.set(true);
                focus(&id(field));
            }
        }
    });
    let (n, r, w) = form.quorum(count).into();
    let about = format!(
        "N = {n}, R = {r}, W = {w}, with a local quorum and a client in each data centre. Undo \
         brings your run back."
    );
    html! {
        <form class="data-centres-form" {onsubmit}>
            <fieldset>
                <legend>{ "Names" }</legend>
                <div class="centre-names">{ for (0..count.into()).map(name) }</div>
            </fieldset>
            <fieldset>
                <legend>{ "Added delay, one way (ms)" }</legend>
                { for pairs.map(delay) }
            </fieldset>
            if let Some((_, error)) = &error {
                <p id={ERROR_ID} class="error" role="alert">{ error }</p>
            }
            <NumberChoice is_in_form=true label="Nodes in each" about="Nodes in each data centre"
                now={form.nodes} most={MOST_NODES} on_choose={choose_nodes} />
            <NumberChoice is_in_form=true label="Replicas in each" about="Replicas in each data centre"
                now={form.replicas} most={MOST_REPLICAS.min(form.nodes)} on_choose={choose_replicas} />
            <button type="submit" class="button is-main">{ format!("Start with {} nodes", count * form.nodes) }</button>
            { tag::hint(about) }
        </form>
    }
}

fn id(field: ClusterField) -> String {
    match field {
        ClusterField::Name(index) => format!("centre-name-{}", index + 1),
        ClusterField::Delay(index) => format!("centre-delay-{}", index + 1),
    }
}
