//! The graph in words: why it shows dots, and all about a selected version.

use dynamo_scene::Pick;
use dynamo_scene::history::Version;
use dynamo_words as say;
use itertools::Itertools;
use yew::prelude::*;

use super::graph::Graph;
use crate::kit::text::{list, woven};
use crate::run::session::Action;
use crate::run::store::Dispatch;
use crate::run::things::{node, request, time};
use crate::words::inspect;

/// Names in a sentence: `A, B and C`.
fn names<'a>(graph: &Graph<'_>, versions: impl IntoIterator<Item = &'a Version>) -> String {
    let names = versions.into_iter().map(|it| graph.name(it)).collect_vec();
    match names.split_last() {
        Some((last, rest)) if !rest.is_empty() => format!("{} and {last}", rest.join(", ")),
        _ => names.concat(),
    }
}

/// Why the graph shows dots in place of vector clocks, if it does.
pub fn notation(graph: &Graph<'_>) -> Html {
    let versions = &graph.history.versions;
    let misordered = graph
        .notation
        .misordered()
        .map(|puts| versions.iter().filter(move |it| puts.contains(&it.put)).collect_vec());
    html! {
        if let Some(pair) = misordered {
            <p class="hint">{ format!(
                "Dots are shown because plain vector clocks would misorder {}.",
                if pair.len() == 2 { names(graph, pair) } else { "some of these versions".into() },
            ) }</p>
        }
    }
}

/// A version in full: who wrote it and when, its relations, and who stores it.
pub fn details(graph: &Graph<'_>, dispatch: &Dispatch, it: &Version) -> Html {
    let holders = it.holders.iter().map(|holder| {
        html! { <>{ node(dispatch, holder.node) }{ inspect::holder(graph.view, holder) }</> }
    });
    html! {
        <section class="version-details" aria-label={format!("Version {}", graph.name(it))}>
            <p>{ graph.chip(it).with_put(graph.view, it.put, &graph.values(it)) }{ graph.clocks(it) }</p>
            <p>
                { request(dispatch, it.put) }
                { for it.births.iter().map(|birth| woven([node(dispatch, birth.node)], |[node]| say::views::coordinated_by(node))) }
                if let Some(birth) = it.births.first() {
                    { " " }
                    <button type="button" class="link" title={say::graph::GO}
                        onclick={dispatch.callback::<MouseEvent>(Action::Show(birth.event, Some(Pick::Request(it.put))))}>{ time(birth.at) }</button>
                }
            </p>
            if !it.newer_than.is_empty() { <p>{ say::graph::newer_than(names(graph, graph.at(&it.newer_than))) }</p> }
            if !it.in_conflict.is_empty() { <p>{ say::graph::in_conflict_with(names(graph, graph.at(&it.in_conflict))) }</p> }
            <p>
                if it.holders.is_empty() { { say::graph::NOBODY_HOLDS } }
                else { { woven([list(holders.collect())], |[holders]| say::graph::held_by(holders)) } }
            </p>
        </section>
    }
}
