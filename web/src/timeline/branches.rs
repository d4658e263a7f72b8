//! The list of runs: the one that was opened, and its branches.

use dynamo_session::session::Branching;
use dynamo_session::shown::Shown;
use dynamo_session::trace::problems::{does_not_apply, refusals};
use dynamo_sim::history::Place;
use yew::prelude::*;

use crate::kit::fields::{on_submit, on_type};
use crate::kit::tag;
use crate::kit::text::woven;
use crate::parts::time;
use crate::state::store::{Dispatch, use_dispatch};
use crate::timeline::scale::span;
use crate::timeline::tracks::Tracks;
use crate::words;

/// The branches as tracks and as a list.
pub(crate) fn branches(shown: &Shown, dispatch: &Dispatch) -> Html {
    html! {
        <div class="branches">
            { tag::heading("This run and its branches") }
            <Tracks tree={shown.tree.clone()} place={shown.place} comparison={shown.comparison.as_ref().map(|it| it.place)}
                now={shown.view.moment.time} end={span(&shown.run, false, shown.view.moment.time)} dispatch={dispatch.clone()} />
            <ul class="plain">
                { for shown.tree.places().into_iter().map(|(place, depth)| row(shown, dispatch, place, depth)) }
            </ul>
        </div>
    }
}

/// A run of the tree with its commands. For the shown run, also the refused ones with the reason.
fn row(shown: &Shown, dispatch: &Dispatch, place: Place, depth: usize) -> Html {
    let is_shown = place == shown.place;
    let switch = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: MouseEvent| dispatch.dispatch(Branching::Switch(place)))
    };
    let compare = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: MouseEvent| dispatch.dispatch(Branching::Compare(place)))
    };
    let name = words::run_name(&shown.tree, place);
    let branch = shown.tree.branch(place);
    let refused = if is_shown { refusals(&shown.run) } else { Vec::new() };
    html! {
        <li key={format!("{place:?}")} class={classes!("branch", is_shown.then_some("is-chosen"), format!("depth-{}", depth.min(4)))}>
            <div class="branch-head">
                <button type="button" class="link branch-name" aria-pressed={is_shown.to_string()} onclick={switch}>
                    { name.clone() }
                </button>
                if let Some(branch) = branch {
                    <span class="hint">{ woven([time(branch.at().time)], |[time]| format!("from {time}")) }</span>
                }
                if !is_shown {
                    <button type="button" class="link" aria-label={format!("Compare with “{name}”")} onclick={compare}>
                        { "Compare" }
                    </button>
                }
            </div>
            if let Some(branch) = branch {
                <ol class="plain branch-acts">
                    { for branch.lines.iter().enumerate().map(|(index, line)| html! {
                        <li key={index}><code>{ line.to_string() }</code></li>
                    }) }
                </ol>
            }
            if !refused.is_empty() {
                <ul class="plain branch-refused">
                    { for refused.iter().map(|refused| html! {
                        <li class="error">{ does_not_apply(refused) }</li>
                    }) }
                </ul>
            }
            if let Place::Branch(index) = place {
                <Edit key={index} {index} {name} is_open={is_shown} />
            }
        </li>
    }
}

/// A form to rename or drop a branch. It is folded away while another run is shown.
#[derive(Clone, PartialEq, Properties)]
struct EditProps {
    index: usize,
    name: String,
    is_open: bool,
}

#[component]
fn Edit(props: &EditProps) -> Html {
    let EditProps { index, name, is_open } = props;
    let dispatch = use_dispatch();
    let index = *index;
    let typed = use_state_eq(|| None::<String>);
    let value = (*typed).clone().unwrap_or_else(|| name.clone());
    let rename = {
        let (dispatch, value, typed) = (dispatch.clone(), value.clone(), typed.clone());
        move || {
            typed.set(None);
            dispatch.dispatch(Branching::Rename(index, value.clone()));
        }
    };
    let drop = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: MouseEvent| dispatch.dispatch(Branching::Drop(index)))
    };
    let oninput = on_type(move |text| typed.set(Some(text)));
    let whose = format!("Branch name “{name}”");
    let form = html! {
        <form class="with-button branch-edit" onsubmit={on_submit(rename)}>
            <input id={format!("branch-name-{index}")} class="input" autocomplete="off" aria-label={whose} {value} {oninput} />
            <button type="submit" class="button is-small">{ "Rename" }</button>
            { tag::button("button is-small", "Delete branch", drop) }
        </form>
    };
    if *is_open {
        return form;
    }
    html! { <details class="branch-more"><summary class="link">{ "Rename or delete" }</summary>{ form }</details> }
}
