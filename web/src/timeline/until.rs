//! A form to run on until an event happens, with the progress of the search.

use dynamo_core::NodeId;
use dynamo_explain::phrases::until::{Group, until};
use dynamo_session::session::Transport;
use dynamo_session::trace::search::Search;
use dynamo_sim::Time;
use dynamo_sim::trace::Condition;
use dynamo_sim::trace::until::names;
use strum::VariantArray;
use yew::prelude::*;

use crate::kit::fields::{on_choose, on_submit};
use crate::parts::node_name;
use crate::state::store::use_dispatch;
use crate::words::until as said;

/// The condition that is chosen at first.
const FIRST: &str = "hint-kept";

/// The props of [`RunUntil`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct RunUntilProps {
    /// The nodes of the run.
    pub nodes: Vec<NodeId>,
    /// The running search, and the time up to which the run has been played.
    pub search: Option<(Search, Time)>,
}

/// The form to run on until an event happens.
#[component]
pub(crate) fn RunUntil(props: &RunUntilProps) -> Html {
    let dispatch = use_dispatch();
    let name = use_state_eq(|| FIRST);
    let node = use_state_eq(|| None::<NodeId>);
    let run = {
        let dispatch = dispatch.clone();
        let condition = Condition { name: *name, node: *node };
        on_submit(move || dispatch.dispatch(Transport::RunUntil(condition)))
    };
    let choose = {
        let name = name.clone();
        on_choose(move |chosen| {
            if let Some(chosen) = names().find(|name| *name == chosen) {
                name.set(chosen);
            }
        })
    };
    let choose_node = {
        let (node, nodes) = (node.clone(), props.nodes.clone());
        on_choose(move |chosen| {
            node.set(nodes.iter().copied().find(|node| node.to_string() == chosen));
        })
    };
    let stop = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: MouseEvent| dispatch.dispatch(Transport::Pause))
    };
    html! {
        <form id="until" class="until" onsubmit={run} aria-label="Run until">
            <span aria-hidden="true">{ "Until" }</span>
            <select class="input until-what" aria-label="Event" onchange={choose}>
                { for Group::VARIANTS.iter().copied().map(|group| html! {
                    <optgroup key={group.title()} label={group.title()}>{ options(group, *name) }</optgroup>
                }) }
            </select>
            <select class="input until-node" aria-label="Node" onchange={choose_node}>
                <option value="" selected={node.is_none()}>{ "at any node" }</option>
                { for props.nodes.iter().map(|it| html! {
                    <option key={it.0} value={it.to_string()} selected={*node == Some(*it)}>{ said::with_node(node_name(&dispatch, *it)) }</option>
                }) }
            </select>
            if let Some((search, known)) = &props.search {
                <button key="stop" type="button" class="button" onclick={stop}>{ "Stop" }</button>
                <span class="until-far">
                    <progress aria-label="Run until" max={search.bound.since(search.from).as_micros().to_string()}
                        value={known.since(search.from).as_micros().to_string()} />
                    { said::searching(*known, search.bound) }
                </span>
            } else {
                <button key="run" type="submit" class="button">{ "Run" }</button>
            }
        </form>
    }
}

/// The conditions of a group.
fn options(group: Group, chosen: &'static str) -> Html {
    let words = |name| until(name).filter(|(of, _)| *of == group).map(|(_, words)| (name, words));
    let options = names().filter_map(words).map(|(name, words)| {
        html! { <option key={name} value={name} selected={name == chosen}>{ words }</option> }
    });
    options.collect()
}
