//! Two versions compared: vector clocks entry by entry, dotted versions by dot and context (4.4).

use dynamo_analysis::inspect::history::Version;
use dynamo_analysis::replicas::{Clock, ClockEntry, Dotted};
use dynamo_core::Versioning;
use dynamo_explain::phrases::clocks::{clock_text, included_writes};
use itertools::Itertools;
use yew::prelude::*;

use super::graph::Graph;
use crate::kit::tag;

/// Two versions of a graph, in its notation.
pub(crate) fn of_versions(graph: &Graph<'_>, versions: [&Version; 2]) -> Html {
    let [Some(a), Some(b)] = versions.map(|it| it.births.first()) else { return html! {} };
    if let Some(twins) = versions.iter().find_map(|it| with_same_dot(graph, it)) {
        let text =
            format!("{} have the same dot, so clocks cannot tell them apart.", graph.names(&twins));
        return html! { <section class="clock-comparison" aria-label="Clock comparison"><p>{ text }</p></section> };
    }
    let (names, [one, other]) = (versions.map(|it| graph.name(it)), versions);
    let has_seen = [graph.seen.has(one, other), graph.seen.has(other, one)];
    match [a, b].map(|it| graph.notation.dotted(&it.versions, &it.dot)) {
        [Some(left), Some(right)] => dots(&names, &[left, right], has_seen),
        _ => table(&names, &[a, b].map(|it| graph.notation.clock(&it.versions, &it.dot)), has_seen),
    }
}

/// The versions that share a dot with this one, including itself. `reuse` can cause that.
fn with_same_dot<'a>(graph: &'a Graph<'_>, version: &Version) -> Option<Vec<&'a Version>> {
    let dot = version.births.first()?.dot;
    let has_it = |other: &&Version| other.births.iter().any(|it| it.dot == dot);
    let all = graph.history.versions.iter().filter(has_it).collect_vec();
    (graph.view.settings.config.versions == Versioning::Dotted && all.len() > 1).then_some(all)
}

/// Whether one entry includes another. A missing entry counts as zero.
fn includes(one: Option<&ClockEntry>, other: Option<&ClockEntry>) -> bool {
    other.is_none_or(|other| one.is_some_and(|one| one.includes(other)))
}

fn row(name: &str, [left, right]: [String; 2], includes: [bool; 2]) -> Html {
    let relation = match includes {
        [true, true] => "=",
        [true, false] => ">",
        [false, true] => "<",
        [false, false] => "≠",
    };
    let ahead = |is_included: bool| (!is_included).then_some("is-ahead");
    html! {
        <tr>
            <th scope="row">{ name }</th>
            <td class={ahead(includes[1])}>{ left }</td><td>{ relation }</td><td class={ahead(includes[0])}>{ right }</td>
        </tr>
    }
}

fn verdict([a, b]: &[String; 2], [left, right]: &[Clock; 2], has_seen: [bool; 2]) -> String {
    let ahead = |one: &Clock, other: &Clock| {
        let unseen = one.entries.iter().filter(|it| !includes(other.entry(&it.actor), Some(it)));
        unseen.map(|it| &it.name).join(", ")
    };
    let replaces = |new, old, has_seen| match left.timestamp {
        Some(_) => {
            format!("{new} has the later timestamp, so it replaces {old} (last write wins).")
        }
        None if has_seen => format!(
            "{new} descends from {old}: its clock includes every entry of {old}’s, so {new} \
             replaces {old}."
        ),
        None => format!(
            "{new} overwrites {old}: its clock includes every entry of {old}’s, although its client had not read {old}."
        ),
    };
    match (left.includes(right), right.includes(left)) {
        (true, true) => format!("{a} and {b} have the same clock, so it cannot order them."),
        (true, false) => replaces(a, b, has_seen[0]),
        (false, true) => replaces(b, a, has_seen[1]),
        (false, false) => format!(
            "{a} and {b} are concurrent: {a} has a write at {} that {b} has not seen, and {b} has \
             one at {} that {a} has not seen.",
            ahead(left, right),
            ahead(right, left)
        ),
    }
}

/// The entries of two versions' clocks, and what follows from them.
pub(crate) fn comparison(letters: &[String; 2], clocks: &[Clock; 2]) -> Html {
    table(letters, clocks, [true; 2])
}

/// The table that compares two versions' clocks, given whether the client of each had seen the
/// other version.
fn table(letters: &[String; 2], clocks: &[Clock; 2], has_seen: [bool; 2]) -> Html {
    let label = format!("Clock comparison: {}", letters.join(", "));
    let [left, right] = clocks;
    let all = || left.entries.iter().chain(&right.entries);
    let only_right = right.entries.iter().filter(|it| left.entry(&it.actor).is_none());
    let rows = left.entries.iter().chain(only_right).map(|entry| {
        let [one, other] = clocks.each_ref().map(|clock| clock.entry(&entry.actor));
        let counters = [one, other].map(|it| it.map_or_else(|| "0".to_string(), included_writes));
        row(&entry.name, counters, [includes(one, other), includes(other, one)])
    });
    html! {
        <section class="clock-comparison" aria-label={label}>
            <table class="table">
                <thead><tr>
                    <th scope="col">{ "Entry" }</th>
                    <th scope="col">{ &letters[0] }</th>
                    <th scope="col"><span class="hidden">{ "Relation" }</span></th>
                    <th scope="col">{ &letters[1] }</th>
                </tr></thead>
                <tbody>
                    { for rows }
                    if left.timestamp.is_some() {
                        { row("time", clocks.each_ref().map(clock_text), [left.includes(right), right.includes(left)]) }
                    }
                </tbody>
            </table>
            <p>{ verdict(letters, clocks, has_seen) }</p>
            { notation(all(), false) }
        </section>
    }
}

/// Explains the notation that these entries use.
fn notation<'a>(
    mut entries: impl Iterator<Item = &'a ClockEntry> + Clone,
    has_prime: bool,
) -> Html {
    html! {
        <>
            if entries.clone().any(|it| !it.beyond.is_empty()) { { tag::hint("Braces list the \
                writes that a version has seen when there are gaps between them.") } }
            if has_prime || entries.any(|it| it.name.contains('\'')) { { tag::hint("A suffix such \
                as '2 marks a new counter of the same node, as after a restart.") } }
        </>
    }
}

/// The dots and contexts of two versions. One replaces the other if its context covers that dot.
fn dots([a, b]: &[String; 2], versions: &[Dotted; 2], has_read: [bool; 2]) -> Html {
    let [left, right] = versions;
    let seen = [left.has_seen(right), right.has_seen(left)];
    let replaces = |new, old, dot, has_read| match has_read {
        true => format!(
            "{new} descends from {old}: its context covers {old}’s dot {dot}, so {new} replaces \
             {old}."
        ),
        false => format!(
            "{new} overwrites {old}: its context covers {old}’s dot {dot}, although its client had not read {old}."
        ),
    };
    let verdict = match seen {
        [true, _] => replaces(a, b, &right.name, has_read[0]),
        [_, true] => replaces(b, a, &left.name, has_read[1]),
        _ => format!(
            "{a} and {b} are concurrent: {b}’s context does not cover {a}’s dot {}, and {a}’s \
             context does not cover {b}’s dot {}.",
            left.name, right.name
        ),
    };
    let row = |name: &'static str, cells: [String; 2]| {
        html! {
            <tr><th scope="row">{ name }</th>{ for cells.map(|cell| html! { <td>{ cell }</td> }) }</tr>
        }
    };
    let answer = |is_yes: bool| if is_yes { "yes" } else { "no" }.to_string();
    let has_prime = left.name.contains('\'') || right.name.contains('\'');
    html! {
        <section class="clock-comparison" aria-label="Clock comparison">
            <table class="table">
                <thead><tr>
                    <th scope="col"><span class="hidden">{ "Entry" }</span></th>
                    <th scope="col">{ a }</th>
                    <th scope="col">{ b }</th>
                </tr></thead>
                <tbody>
                    { row("dot", versions.each_ref().map(|it| it.name.clone())) }
                    { row("context", versions.each_ref().map(|it| clock_text(&it.context))) }
                    { row("has seen the other", seen.map(answer)) }
                </tbody>
            </table>
            <p>{ verdict }</p>
            { tag::hint("A dot identifies one write: its coordinator and a counter. The context \
                         covers the writes that its client had seen, up to each counter.") }
            { notation(left.context.entries.iter().chain(&right.context.entries), has_prime) }
        </section>
    }
}
