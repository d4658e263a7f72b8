//! The graph in words: which versions are or were concurrent, and all about a selected one.

use dynamo_scene::Pick;
use dynamo_scene::history::Version;
use dynamo_words as say;
use itertools::Itertools;
use yew::prelude::*;

use super::graph::Graph;
use crate::kit::text::{list, woven};
use crate::run::session::Action;
use crate::run::shown::written;
use crate::run::store::Dispatch;
use crate::run::things::{node, request, time};
use crate::words::inspect;

/// The most earlier conflicts that are listed. A selected version lists all of its own.
const MOST_EARLIER: usize = 3;

/// Names in a sentence: `A, B and C`.
fn names<'a>(graph: &Graph<'_>, versions: impl IntoIterator<Item = &'a Version>) -> String {
    let names = versions.into_iter().map(|it| graph.name(it)).collect_vec();
    match names.split_last() {
        Some((last, rest)) if !rest.is_empty() => format!("{} and {last}", rest.join(", ")),
        _ => names.concat(),
    }
}

/// What the current versions are to each other or to their parents, then the earlier conflicts.
pub fn summary(graph: &Graph<'_>) -> Html {
    let versions = &graph.history.versions;
    let current = versions.iter().filter(|it| graph.is_current(it)).collect_vec();
    let birth = versions.last().and_then(|it| it.births.first());
    let has_dots = birth.is_some_and(|it| graph.notation.dotted(&it.versions, &it.dot).is_some());
    let has_stamps =
        birth.is_some_and(|it| graph.notation.clock(&it.versions, &it.dot).timestamp.is_some());
    let verdict = match current[..] {
        [] => None,
        [only] if only.newer_than.is_empty() => None,
        [only] => {
            let reason = match (has_stamps, has_dots, only.newer_than.len()) {
                (true, ..) => "its timestamp is later.",
                (_, true, 1) => "its context covers that dot.",
                (_, true, _) => "its context covers their dots.",
                (_, _, 1) => "its clock covers the older one.",
                _ => "its clock covers theirs.",
            };
            Some((
                format!(
                    "{} replaces {}:",
                    graph.name(only),
                    names(graph, graph.at(&only.newer_than))
                ),
                reason,
            ))
        }
        _ => {
            let reason = match (has_dots, current.len()) {
                (true, 2) => "neither context covers the other’s dot.",
                (true, _) => "no context covers another’s dot.",
                (false, 2) => "neither clock covers the other.",
                (false, _) => "no clock covers another.",
            };
            Some((format!("{} are concurrent:", names(graph, current.iter().copied())), reason))
        }
    };
    let earlier = versions.iter().enumerate().rev().filter_map(|(at, it)| {
        let older = &it.in_conflict[..it.in_conflict.partition_point(|other| *other < at)];
        let past =
            graph.at(older).filter(|other| !graph.is_current(it) || !graph.is_current(other));
        let past = Some(names(graph, past)).filter(|it| !it.is_empty())?;
        Some(format!("{} was concurrent with {past}.", graph.name(it)))
    });
    let earlier = earlier.take(MOST_EARLIER).join(" ");
    let misordered = graph
        .notation
        .misordered()
        .map(|puts| versions.iter().filter(move |it| puts.contains(&it.put)).collect_vec());
    html! {
        <>
            if let Some((claim, reason)) = verdict { <p class="verdict-line"><b>{ claim }</b>{ " " }{ reason }</p> }
            if !earlier.is_empty() { <p class="hint">{ earlier }</p> }
            if let Some(pair) = misordered {
                <p class="hint">{ format!(
                    "Dots are shown because plain vector clocks would misorder {}.",
                    if pair.len() == 2 { names(graph, pair) } else { "some of these versions".into() },
                ) }</p>
            }
        </>
    }
}

/// A version in full: who wrote it and when, its relations, and who stores it.
pub fn details(graph: &Graph<'_>, dispatch: &Dispatch, it: &Version) -> Html {
    let holders = it.holders.iter().map(|holder| {
        html! { <>{ node(dispatch, holder.node) }{ inspect::holder(graph.view, holder) }</> }
    });
    html! {
        <section class="version-details" aria-label={format!("Version {}", graph.name(it))}>
            <p>{ graph.chip(it).with_value(written(graph.view, it.put).as_deref(), &graph.values(it)) }{ graph.clocks(it) }</p>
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
