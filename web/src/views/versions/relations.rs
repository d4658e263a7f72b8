//! The graph in words: why it shows dots, and all about a selected version.

use dynamo_analysis::inspect::history::Version;
use dynamo_analysis::pick::Pick;
use dynamo_core::{Key, NodeId};
use dynamo_session::session::{Select, Transport};
use itertools::Itertools;
use yew::prelude::*;

use super::graph::Graph;
use crate::kit::tag;
use crate::kit::text::{list, woven};
use crate::parts::{marked_node, time};
use crate::state::store::Dispatch;
use crate::words::inspect;

/// Why the graph shows dots in place of vector clocks, if it does.
pub(crate) fn notation(graph: &Graph<'_>) -> Html {
    let versions = &graph.history.versions;
    let misordered = graph
        .notation
        .misordered()
        .map(|puts| versions.iter().filter(move |it| puts.contains(&it.put)).collect_vec());
    html! {
        if let Some(pair) = misordered {
            { tag::hint(format!(
                "Dots are shown because plain vector clocks would misorder {}.",
                if pair.len() == 2 { graph.names(&pair) } else { "some of these versions".into() },
            )) }
        }
    }
}

/// The versions that each client's next put would supersede.
pub(crate) fn contexts(graph: &Graph<'_>, key: &Key) -> Html {
    let rows = graph.view.clients.iter().filter_map(|(id, client)| {
        let held = client.held.get(key)?;
        let versions = graph.history.versions.iter().filter(|it| held.contains(&it.put));
        let chips = versions.map(|it| html! { <>{ " " }{ graph.chip(it).with(html! {}) }</> });
        Some(html! { <li><b>{ id.to_string() }</b>{ " has the context" }{ for chips }</li> })
    });
    html! {
        <div class="contexts">
            <ul class="plain">{ for rows }</ul>
            { tag::hint("A client’s next put supersedes the versions in its context.") }
        </div>
    }
}

/// A version in full: who wrote it and when, its relations, and who stores it.
pub(crate) fn details(graph: &Graph<'_>, dispatch: &Dispatch, it: &Version) -> Html {
    html! {
        <section class="version-details" aria-label={format!("Version {}", graph.name(it))}>
            <p>{ graph.chip(it).with_put(graph.view, it.put, &graph.values(it)) }{ graph.clocks(it) }</p>
            <p>
                { tag::button("link", format!("Put by {}", it.put.client), dispatch.callback::<MouseEvent>(Select::Mark(Some(Pick::Request(it.put))))) }
                { for it.births.iter().map(|birth| woven([marked_node(dispatch, birth.node)], |[node]| format!(" via {node},"))) }
                if let Some(birth) = it.births.first() {
                    { " " }
                    <button type="button" class="link" title="Go to its first write"
                        onclick={dispatch.callback::<MouseEvent>(Transport::Show(birth.event, Some(Pick::Request(it.put))))}>{ time(birth.at) }</button>
                }
            </p>
            { for graph.relations(it).into_iter().map(|relation| html! { <p>{ relation }</p> }) }
            <p>{ holders(graph, it, &|id| marked_node(dispatch, id)) }</p>
        </section>
    }
}

/// Which nodes store a version.
pub(crate) fn holders(graph: &Graph<'_>, it: &Version, node: &dyn Fn(NodeId) -> Html) -> Html {
    if it.holders.is_empty() {
        return "No longer stored on any node.".into();
    }
    let holders = it.holders.iter().map(|holder| {
        html! { <>{ node(holder.node) }{ inspect::holder(graph.view, holder) }</> }
    });
    woven([list(holders.collect())], |[holders]| format!("stored on {holders}"))
}
