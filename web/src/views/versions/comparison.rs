//! Two versions compared: vector clocks entry by entry, dotted versions by dot and context (4.4).

use dynamo_core::Versioning;
use dynamo_scene::history::Version;
use dynamo_scene::replicas::{Clock, Dotted, Entry};
use dynamo_words as say;
use itertools::Itertools;
use yew::prelude::*;

use super::graph::Graph;
use crate::kit::tag;

/// Two versions of a graph, in its notation.
pub fn of_versions(graph: &Graph<'_>, versions: [&Version; 2]) -> Html {
    let [Some(a), Some(b)] = versions.map(|it| it.births.first()) else { return html! {} };
    if let Some(twins) = versions.iter().find_map(|it| with_same_dot(graph, it)) {
        let text =
            format!("{} have the same dot, so clocks cannot tell them apart.", graph.names(&twins));
        return html! { <section class="clock-comparison" aria-label={say::views::COMPARISON}><p>{ text }</p></section> };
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
fn includes(one: Option<&Entry>, other: Option<&Entry>) -> bool {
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
        Some(_) => say::views::later(new, old),
        None if has_seen => say::views::descends(new, old),
        None => format!(
            "{new} overwrites {old}: its clock includes every entry of {old}’s, although its client had not read {old}."
        ),
    };
    match (left.includes(right), right.includes(left)) {
        (true, true) => say::views::same_clock(a, b),
        (true, false) => replaces(a, b, has_seen[0]),
        (false, true) => replaces(b, a, has_seen[1]),
        (false, false) => say::views::concurrent(a, b, ahead(left, right), ahead(right, left)),
    }
}

/// The entries of two versions' clocks, and what follows from them.
pub fn comparison(letters: &[String; 2], clocks: &[Clock; 2]) -> Html {
    table(letters, clocks, [true; 2])
}

/// The same, given whether the client of each had seen the other.
fn table(letters: &[String; 2], clocks: &[Clock; 2], has_seen: [bool; 2]) -> Html {
    let label = format!("{}: {}", say::views::COMPARISON, letters.join(", "));
    let [left, right] = clocks;
    let all = || left.entries.iter().chain(&right.entries);
    let only_right = right.entries.iter().filter(|it| left.entry(&it.actor).is_none());
    let rows = left.entries.iter().chain(only_right).map(|entry| {
        let [one, other] = clocks.each_ref().map(|clock| clock.entry(&entry.actor));
        let counters = [one, other].map(|it| it.map_or_else(|| "0".to_string(), Entry::events));
        row(&entry.name, counters, [includes(one, other), includes(other, one)])
    });
    html! {
        <section class="clock-comparison" aria-label={label}>
            <table class="table">
                <thead><tr>
                    <th scope="col">{ say::views::ENTRY }</th>
                    <th scope="col">{ &letters[0] }</th>
                    <th scope="col"><span class="hidden">{ say::views::RELATION }</span></th>
                    <th scope="col">{ &letters[1] }</th>
                </tr></thead>
                <tbody>
                    { for rows }
                    if left.timestamp.is_some() {
                        { row(say::views::TIMESTAMP, clocks.each_ref().map(Clock::to_string), [left.includes(right), right.includes(left)]) }
                    }
                </tbody>
            </table>
            <p>{ verdict(letters, clocks, has_seen) }</p>
            { notation(all(), false) }
        </section>
    }
}

/// Explains the notation that these entries use.
fn notation<'a>(mut entries: impl Iterator<Item = &'a Entry> + Clone, has_prime: bool) -> Html {
    html! {
        <>
            if entries.clone().any(|it| !it.beyond.is_empty()) { { tag::hint(say::views::GAPS) } }
            if has_prime || entries.any(|it| it.name.contains('\'')) { { tag::hint(say::views::PRIMES) } }
        </>
    }
}

/// The dots and contexts of two versions. One replaces the other if its context covers that dot.
fn dots([a, b]: &[String; 2], versions: &[Dotted; 2], has_read: [bool; 2]) -> Html {
    let [left, right] = versions;
    let seen = [left.has_seen(right), right.has_seen(left)];
    let replaces = |new, old, dot, has_read| match has_read {
        true => say::narration::dot_is_covered(new, old, dot),
        false => format!(
            "{new} overwrites {old}: its context covers {old}’s dot {dot}, although its client had not read {old}."
        ),
    };
    let verdict = match seen {
        [true, _] => replaces(a, b, &right.name, has_read[0]),
        [_, true] => replaces(b, a, &left.name, has_read[1]),
        _ => say::narration::dots_are_concurrent(a, b, &left.name, &right.name),
    };
    let row = |name: &'static str, cells: [String; 2]| {
        html! {
            <tr><th scope="row">{ name }</th>{ for cells.map(|cell| html! { <td>{ cell }</td> }) }</tr>
        }
    };
    let answer =
        |is_yes: bool| if is_yes { say::narration::YES } else { say::narration::NO }.to_string();
    let has_prime = left.name.contains('\'') || right.name.contains('\'');
    html! {
        <section class="clock-comparison" aria-label={say::views::COMPARISON}>
            <table class="table">
                <thead><tr>
                    <th scope="col"><span class="hidden">{ say::views::ENTRY }</span></th>
                    <th scope="col">{ a }</th>
                    <th scope="col">{ b }</th>
                </tr></thead>
                <tbody>
                    { row(say::narration::DOT, versions.each_ref().map(|it| it.name.clone())) }
                    { row(say::narration::CONTEXT, versions.each_ref().map(|it| it.context.to_string())) }
                    { row(say::narration::HAS_SEEN_OTHER, seen.map(answer)) }
                </tbody>
            </table>
            <p>{ verdict }</p>
            { tag::hint(say::narration::DOTS) }
            { notation(left.context.entries.iter().chain(&right.context.entries), has_prime) }
        </section>
    }
}
