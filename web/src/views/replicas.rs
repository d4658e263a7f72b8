//! The Replicas view: the role, value, clock and status of each node for the focused key. In All
//! keys, it is the table of `keys.rs`.

use dynamo_analysis::causality::Question;
use dynamo_analysis::overview::Mode;
use dynamo_analysis::pick::Pick;
use dynamo_analysis::replicas::duplicates::dots_of;
use dynamo_analysis::replicas::{NodeRole, Notation, ReplicaRow, ReplicaStatus, Version, rows};
use dynamo_core::{Key, NodeId, Slot, Store};
use dynamo_explain::phrases::Names;
use dynamo_explain::phrases::clocks::version_clock;
use dynamo_explain::phrases::replicas::{role_words, status_word};
use dynamo_explain::steps::remarks::{missing_clock, zero_timestamp};
use dynamo_explain::steps::versions;
use dynamo_scene::palette::hue;
use dynamo_session::session::Explain;
use dynamo_session::shown::Shown;
use dynamo_session::words::text;
use dynamo_sim::{View, english};
use itertools::Itertools;
use yew::prelude::*;

use super::hints::Hints;
use super::keys::{AllKeys, hidden_lack, status_class};
use super::summary::remark;
use super::walk::skipped_tokens;
use crate::kit::tag;
use crate::parts::{Chip, down, hint, node};
use crate::state::store::use_dispatch;
use crate::words::not_written;

/// How many versions of a node are listed at first. Only a workload makes more.
const FIRST: usize = 12;

pub(crate) fn replicas(shown: &Shown) -> Html {
    if shown.mode == Mode::Keys {
        return html! { <><AllKeys shown={shown.clone()} /><Hints shown={shown.clone()} /></> };
    }
    let Some(key) = &shown.focus else { return html! {} };
    let rows = rows(&shown.view, key);
    let copies = shown.run.copies(&shown.view, key);
    let lack = |row: &ReplicaRow| {
        let puts = hidden_lack(&copies, row)?;
        let missing = if puts.is_empty() {
            copies.replica(row.node).and_then(|own| missing_clock(&shown.view, own, &copies.latest))
        } else {
            Some(versions(&shown.view, key, &mut puts.into_iter()))
        };
        Some(match missing {
            Some(missing) => format!("lacks {missing}"),
            None => status_word(ReplicaStatus::Stale).to_string(),
        })
    };
    let notation = Notation::of(shown.run.get().trace(), &shown.view, key);
    let summary = match shown.view.minted.contains_key(key) {
        true => summary(&rows),
        false => not_written(text(key.as_str())),
    };
    let mut stored_versions = rows.iter().flat_map(|row| &row.versions);
    let timestamp_note = stored_versions.find_map(|it| zero_timestamp(&shown.view, it.put));
    html! {
        <>
            <h2 id="replicas-title">{ format!("Replicas of {}", text(key.as_str())) }</h2>
            { skipped_tokens(&shown.view, key, &shown.view.primaries(key)) }
            <table class="table replicas" aria-labelledby="replicas-title">
                <thead><tr>
                    <th scope="col">{ "Node" }</th>
                    <th scope="col">{ "Versions" }</th>
                    <th scope="col">{ "Status" }</th>
                </tr></thead>
                <tbody>{ for rows.into_iter().map(|row| {
                    let (node, role) = (row.node, role_words(row.role, &shown.view));
                    let lack = lack(&row);
                    let is_selected = shown.pick == Some(Pick::Node(node));
                    let details = row.versions.iter().map(|it| details(&shown.view, &notation, node, key, it)).collect::<Vec<_>>();
                    html! { <Replica key={node.0} of={key.clone()} name={shown.view.name(node)} {role} {lack} {row} {details} {is_selected} /> }
                }) }</tbody>
            </table>
            { remark(summary) }
            { for timestamp_note.map(tag::hint) }
            <Hints shown={shown.clone()} />
        </>
    }
}

fn summary(rows: &[ReplicaRow]) -> String {
    let primaries = || rows.iter().filter(|row| matches!(row.role, NodeRole::Primary { .. }));
    let current = primaries().filter(|row| row.status == ReplicaStatus::Current).count();
    let state = match rows.iter().any(|row| row.status == ReplicaStatus::Sibling) {
        true => "The key has concurrent versions (siblings).".to_string(),
        false => format!("Up to date: {current} of {} replicas.", primaries().count()),
    };
    match rows.iter().filter(|row| row.versions.iter().any(|it| it.hint_for.is_some())).count() {
        0 => state,
        hints => format!(
            "{state} {}",
            english::counted_as(hints, "node stores a hint.", "nodes store hints.")
        ),
    }
}

/// How a stored version is shown.
#[derive(PartialEq)]
struct Details {
    chip: Html,
    clock: String,
    hint: Option<String>,
}

fn details(
    view: &View,
    notation: &Notation<'_>,
    node: NodeId,
    key: &Key,
    version: &Version,
) -> Details {
    let slot = Slot { store: version.hint_for.map_or(Store::Main, Store::Hints), key: key.clone() };
    let stored = view.nodes.get(&node).and_then(|it| it.disk.get(&slot));
    // A put that two coordinators stored has two clocks.
    let clock = stored.map(|set| {
        let dots = dots_of(&[set], version.put);
        dots.iter().map(|dot| version_clock(notation, set, dot)).join(" and ")
    });
    let hint = version.hint_for.map(|owner| format!("hint for {}", view.name(owner)));
    let name = Names::of(view).version(version.put, version.number);
    let chip = Chip { name, hue: Some(hue(version.number)), is_hollow: version.is_superseded };
    Details {
        chip: chip.with_put(view, version.put, &dynamo_explain::excerpt::values(view, key)),
        clock: clock.unwrap_or_default(),
        hint,
    }
}

/// A node's replica, then a holder for each of its hints.
fn stored<'a>(versions: impl Iterator<Item = (&'a Version, &'a Details)>) -> Html {
    let all: Vec<&Details> = versions.map(|(_, details)| details).collect();
    let slots = all.chunk_by(|one, next| one.hint == next.hint).map(|slot| {
        let chips = slot.iter().map(|details| {
            html! {
                <div class="stored">
                    { details.chip.clone() }{ " " }
                    <code class="dot">{ &details.clock }</code>
                </div>
            }
        });
        match &slot[0].hint {
            Some(label) => hint(label.into(), chips.collect()),
            None => chips.collect(),
        }
    });
    slots.collect()
}

#[derive(PartialEq, Properties)]
struct ReplicaProps {
    of: Key,
    name: String,
    role: String,
    /// What it lacks, unless its status says so.
    lack: Option<String>,
    row: ReplicaRow,
    details: Vec<Details>,
    is_selected: bool,
}

/// A component of its own, so that a row is rendered only when it changes.
#[component]
fn Replica(props: &ReplicaProps) -> Html {
    let ReplicaProps { of, name, role, lack, row, details, is_selected } = props;
    let dispatch = use_dispatch();
    let shows_all = use_state_eq(|| false);
    let hidden = if *shows_all { 0 } else { row.versions.len().saturating_sub(FIRST) };
    let ask = {
        let (dispatch, node, key) = (dispatch.clone(), row.node, of.clone());
        Callback::from(move |_: MouseEvent| {
            let at = dispatch.session().playhead();
            dispatch.dispatch(Explain::Why(Question::Replica { node, key: key.clone(), at }));
        })
    };
    html! {
        <tr class={is_selected.then_some("is-selected")}>
            <th scope="row">
                { node(&dispatch, row.node) }
                <span class="hint">{ role }</span>
                if row.is_coordinator { <span class="hint">{ "coordinator" }</span> }
            </th>
            <td>
                if row.versions.is_empty() { { "–" } }
                if hidden > 0 {
                    { tag::button("link", format!("Show {hidden} more"), move |_| shows_all.set(true)) }
                }
                { stored(row.versions.iter().zip(details).skip(hidden)) }
            </td>
            <td><div class="statuses">
                { down(row.is_up) }
                <span class={classes!("state", if row.is_up { status_class(row.status) } else { "is-open" })}>{ status_word(row.status) }</span>
                if let Some(lack) = lack { <span class="state is-stale lack">{ lack }</span> }
                <button type="button" class="link why" aria-label={format!("Why? {name}, {of}")} onclick={ask}>{ "Why?" }</button>
            </div></td>
        </tr>
    }
}
