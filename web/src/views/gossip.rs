//! The Gossip view: which nodes know the latest membership change, and who suspects whom (4.8).

use dynamo_core::NodeId;
use dynamo_scene::Pick;
use dynamo_scene::gossip::{Phase, Spread, latest};
use dynamo_scene::members::change_named;
use dynamo_scene::words::Names;
use dynamo_sim::View;
use dynamo_words as say;
use yew::prelude::*;

use crate::kit::text::list;
use crate::run::shown::PanelProps;
use crate::run::store::use_dispatch;
use crate::run::things::{coloured_node, down, node};
use crate::words;

#[component]
pub fn Gossip(PanelProps { shown }: &PanelProps) -> Html {
    let (dispatch, view) = (use_dispatch(), &shown.view);
    let spread = latest(view);
    let suspect = |id: &NodeId| {
        let is_up = view.nodes.get(id).is_some_and(|it| it.is_up());
        html! { <>{ node(&dispatch, *id) }if is_up { { say::views::IS_UP } }</> }
    };
    html! {
        <>
            if let Some(spread) = &spread { { progress(view, spread) } }
            else { <p class="nothing">{ say::views::NO_CHANGE }</p> }
            <table class="table" aria-label={say::views::KNOWLEDGE}>
                <thead><tr>
                    <th scope="col">{ say::views::NODE }</th>
                    if spread.is_some() { <th scope="col">{ say::views::KNOWS_CHANGE }</th> }
                    <th scope="col">{ say::views::SUSPECTS }</th>
                </tr></thead>
                <tbody>{ for view.nodes.iter().map(|(id, it)| html! {
                    <tr key={id.0} class={(shown.pick == Some(Pick::Node(*id))).then_some("is-selected")}>
                        <th scope="row">{ coloured_node(&dispatch, *id) }{ " " }{ down(it.is_up()) }</th>
                        if let Some(spread) = &spread { <td>{ knowledge(spread, id) }</td> }
                        <td>if it.suspects.is_empty() { { "–" } } else { { list(it.suspects.keys().map(suspect).collect()) } }</td>
                    </tr>
                }) }</tbody>
            </table>
            <p class="hint">{ say::views::SUSPICION }</p>
        </>
    }
}

fn knowledge(spread: &Spread, node: &NodeId) -> Html {
    if spread.informed.contains(node) {
        html! { <span class="state is-current">{ say::views::KNOWS }</span> }
    } else if spread.uninformed.contains(node) {
        html! { <span class="state is-empty">{ say::views::NOT_YET }</span> }
    } else {
        html! { "–" }
    }
}

fn progress(view: &View, spread: &Spread) -> Html {
    let (known, all) = (spread.informed.len(), spread.informed.len() + spread.uninformed.len());
    let phase = match spread.phase {
        Phase::Spreading => say::views::SPREADING,
        Phase::Transferring => say::views::TRANSFERRING,
        Phase::Switching => say::views::SWITCHING,
        Phase::Complete => say::views::COMPLETE,
    };
    let change = words::capital(&change_named(&spread.change, Names::of(view)));
    html! {
        <>
            <h2>{ say::views::change(change, view.name(spread.stamp.by)) }</h2>
            <progress max={all.to_string()} value={known.to_string()} aria-hidden="true" />
            <p>{ say::views::known_by(known, all) }{ " " }{ phase }</p>
        </>
    }
}
