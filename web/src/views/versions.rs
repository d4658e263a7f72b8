//! The Versions view: the causal graph of the focused key, and what follows from its clocks.

pub(crate) mod comparison;
pub(crate) mod graph;
mod levels;
pub(crate) mod relations;
mod schemes;
mod seen;
mod typed;

use dynamo_analysis::inspect::history::{Version, VersionHistory};
use dynamo_analysis::replicas::{Notation, merged};
use dynamo_core::{Key, RequestId};
use dynamo_explain::steps::remarks::zero_timestamp;
use dynamo_explain::steps::versions;
use dynamo_session::selection::step_view::Scheme;
use dynamo_session::shown::Shown;
use dynamo_session::words::text;
use dynamo_sim::trace::Ended;
use dynamo_sim::{View, english};
use itertools::Itertools;
use yew::prelude::*;

use super::summary::{nothing, summary};
use crate::kit::pane::reveal_end;
use crate::kit::tag;
use crate::state::shown::PanelProps;
use crate::state::store::use_dispatch;
use crate::words::not_written;
use graph::Graph;

/// How many versions are shown at first.
const FIRST: usize = 12;
/// How many fit one above the other on a laptop.
const IN_VIEW: usize = 7;

#[component]
pub(crate) fn Versions(PanelProps { shown }: &PanelProps) -> Html {
    let other = use_state_eq(|| shown.step_view.scheme);
    let on_choose = use_callback(other.setter(), |scheme, other| other.set(scheme));
    let own = Scheme::of(&shown.run.get().script().setup);
    let clocks = shown.step_view.clocks.clone();
    let typed = html! { <typed::TypedClocks first={clocks.clone().unwrap_or_default()} is_withheld={clocks.is_some() && shown.step_view.is_asking} /> };
    let puts = shown.focus.as_ref().and_then(|key| shown.view.minted.get(key));
    let mut latest_puts = puts.into_iter().flat_map(|puts| puts.iter().rev().take(FIRST));
    let timestamp_note = latest_puts.find_map(|put| zero_timestamp(&shown.view, *put));
    html! {
        <>
            { for shown.focus.as_ref().and_then(|key| sentence(&shown.view, key)).map(summary) }
            if clocks.is_some() { { typed.clone() } }
            if let Some(other) = *other { <schemes::Schemes shown={shown.clone()} {other} /> }
            else { <KeyHistory shown={shown.clone()} /> }
            { for timestamp_note.map(tag::hint) }
            <details class="clock-tools" hidden={shown.step_view.shows_contexts}>
                <summary>{ "More about clocks" }</summary>
                <schemes::SchemeChoice {own} other={*other} {on_choose} />
                if clocks.is_none() { { typed } }
            </details>
        </>
    }
}

/// How many versions a key has, and which of them no other has replaced.
pub(crate) fn sentence(view: &View, key: &Key) -> Option<String> {
    let (count, latest) =
        (english::counted(view.minted.get(key)?.len(), "version"), merged(view, key));
    let names = versions(view, key, &mut latest.siblings().map(|(_, it)| it.request));
    // A put that two coordinators stored is one version.
    let state = if latest.siblings().map(|(_, it)| it.request).all_equal() {
        "Current"
    } else {
        "Siblings"
    };
    Some(format!("{count} written. {state}: {names}."))
}

/// How many of the oldest versions can be folded away without hiding a sibling of one that stays.
fn foldable(history: &VersionHistory, most: usize) -> usize {
    let is_past = |count: &usize| {
        history.versions[..*count].iter().flat_map(|it| &it.in_conflict).all(|it| it < count)
    };
    (1..=most).rfind(is_past).unwrap_or(0)
}

#[derive(Properties)]
struct HistoryProps {
    shown: Shown,
}

/// The graph is the costliest part of a render, and most events leave it as it is.
impl PartialEq for HistoryProps {
    fn eq(&self, other: &Self) -> bool {
        let (one, other) = (&self.shown, &other.shown);
        one.focus == other.focus
            && one.merging == other.merging
            && one.step_view == other.step_view
            && (one.has_data_of(other) || other.has_data_of(one))
    }
}

#[component]
fn KeyHistory(HistoryProps { shown }: &HistoryProps) -> Html {
    let dispatch = use_dispatch();
    let most = use_state_eq(|| FIRST);
    let chosen = use_state_eq(Vec::<RequestId>::new);
    let drawing = use_node_ref();
    let written = shown.focus.as_ref().and_then(|key| shown.view.minted.get(key)?.last().copied());
    // The view follows the newest version, unless the reader is comparing others.
    let follows = chosen.is_empty() && shown.step_view.clocks.is_none();
    use_effect_with((drawing.clone(), written, shown.merging.is_some()), move |(drawing, ..)| {
        if follows && let Some(drawing) = drawing.cast() {
            reveal_end(&drawing);
        }
    });
    let Some(key) = &shown.focus else { return html! {} };
    let run = shown.run.get();
    let mut history = VersionHistory::of(run.trace(), &shown.view, key, *most);
    // A chain of versions that no node stores would push the current ones out of view.
    let count = history.versions.len();
    let gone = history.versions.iter().take_while(|it| it.holders.is_empty()).count();
    let folded = foldable(&history, gone.min(count.saturating_sub(IN_VIEW)));
    if *most == FIRST && folded > 0 {
        history = VersionHistory::of(run.trace(), &shown.view, key, count - folded);
    }
    let read =
        shown.merging.as_ref().and_then(|it| shown.view.requests.get(&it.read)?.ended.as_ref());
    let merging = match read {
        Some((_, Ended::Found { siblings }, _)) => siblings.iter().map(|it| it.request).collect(),
        _ => Vec::new(),
    };
    if history.versions.is_empty() {
        return nothing(&not_written(text(key.as_str())));
    }
    let (older, more) = (history.older, *most * 3);
    let mut graph = Graph::new(
        run.trace(),
        &shown.view,
        key,
        history,
        Notation::of(run.trace(), &shown.view, key),
    );
    graph.shows_contexts = shown.step_view.shows_contexts;
    graph.next_label = dispatch.session().document.next_label(key);
    // The tour opens this view to compare the siblings.
    let compares =
        chosen.is_empty() && merging.is_empty() && dispatch.session().chapter().is_some();
    let latest = merged(&shown.view, key);
    let is_sibling = |put| compares && latest.siblings().len() == 2 && latest.dot_of(put).is_some();
    let is_selected = |it: &&Version| chosen.contains(&it.put) || is_sibling(it.put);
    let selected = graph.history.versions.iter().filter(is_selected).collect_vec();
    let toggle = {
        let (chosen, now) = (chosen.clone(), selected.iter().map(|it| it.put).collect_vec());
        Callback::from(move |put: RequestId| {
            let kept = chosen.iter().copied().rfind(|it| *it != put && now.contains(it));
            chosen.set(kept.into_iter().chain((!now.contains(&put)).then_some(put)).collect());
        })
    };
    // Comparisons are about clocks.
    let has_clocks = !graph.shows_contexts;
    let newest = graph.history.versions.iter().rev().take(2).rev().collect_tuple();
    // A step that enters two clocks is about those.
    let newest = newest.filter(|_| has_clocks && shown.step_view.clocks.is_none());
    html! {
        <div class="key-history">
            <h2 class="hidden">{ format!("Versions of {}", text(key.as_str())) }</h2>
            <div class="history-graph" ref={drawing}>
                if older > 0 {
                    { tag::button("link", format!("Show {} more", older.min(more)), move |_| most.set(*most + more)) }
                }
                { graph.draw(Some((&chosen, &toggle)), &merging) }
            </div>
            <div class="history-text">
                { if has_clocks { relations::notation(&graph) } else { relations::contexts(&graph, key) } }
                { graph.notes(shown.run.audit().discards(shown.events)) }
                <div class="history-selection" data-say="result">
                    if let (&[a, b], true) = (&selected[..], has_clocks) { { comparison::of_versions(&graph, [a, b]) } }
                    { for selected.iter().filter(|_| !compares).map(|it| relations::details(&graph, &dispatch, it)) }
                </div>
                if let Some((a, b)) = newest.filter(|_| selected.is_empty()) {
                    <div class="if-room">{ comparison::of_versions(&graph, [a, b]) }</div>
                }
                if selected.len() < 2 && newest.is_some() { <p class="hint history-prompt">{ "Select two versions to compare them." }</p> }
            </div>
        </div>
    }
}
