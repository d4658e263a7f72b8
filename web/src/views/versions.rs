//! The Versions view: the causal graph of the focused key, newest version last. A solid line leads
//! to a descendant, and a dashed line joins concurrent versions.

mod comparison;
mod graph;
mod schemes;
mod typed;

use dynamo_core::{Key, RequestId};
use dynamo_scene::Pick;
use dynamo_scene::history::{Birth, History, Version};
use dynamo_scene::rail::rail;
use dynamo_scene::replicas::{Dotted, clock, clock_text};
use dynamo_words as say;
use itertools::Itertools;
use yew::prelude::*;

use crate::kit::text::{list, text, woven};
use crate::run::session::Action;
use crate::run::shown::{PanelProps, Shown, letter};
use crate::run::step_view::Scheme;
use crate::run::store::{Dispatch, use_dispatch};
use crate::run::things::{node, request, stored_value, time, version};
use crate::words::inspect;

/// How many versions are shown at first.
const FIRST: usize = 12;

#[component]
pub fn Versions(PanelProps { shown }: &PanelProps) -> Html {
    let other = use_state_eq(|| shown.step_view.scheme);
    let on_choose = use_callback(other.setter(), |scheme, other| other.set(scheme));
    let own = Scheme::of(&shown.run.get().script().setup);
    let clocks = shown.step_view.clocks.clone();
    let typed = html! { <typed::TypedClocks first={clocks.clone().unwrap_or_default()} /> };
    html! {
        <>
            if clocks.is_some() { { typed.clone() } }
            if let Some(other) = *other { <schemes::Schemes shown={shown.clone()} {other} /> }
            else { <Graph shown={shown.clone()} /> }
            <schemes::SchemeChoice {own} other={*other} {on_choose} />
            if clocks.is_none() { { typed } }
        </>
    }
}

#[component]
fn Graph(PanelProps { shown }: &PanelProps) -> Html {
    let dispatch = &use_dispatch();
    let most = use_state_eq(|| FIRST);
    let chosen = use_state_eq(|| None::<Vec<RequestId>>);
    let Some(of) = &shown.focus else { return html! {} };
    let history = History::of(shown.run.get().trace(), &shown.view, of, *most);
    if history.versions.is_empty() {
        return html! { <p class="nothing">{ say::views::not_written(text(of.as_str())) }</p> };
    }
    // Until the user chooses, the two newest versions are compared.
    let newest = || history.versions.iter().rev().take(2).map(|it| it.put).collect();
    let selected = (*chosen).clone().unwrap_or_else(newest);
    let checkbox = |it: &Version| {
        let checked = selected.contains(&it.put);
        let kept = selected.iter().copied().rfind(|other| *other != it.put);
        let next: Vec<_> = kept.into_iter().chain((!checked).then_some(it.put)).collect();
        let chosen = chosen.setter();
        html! {
            <label class="graph-select">
                <input type="checkbox" {checked} aria-label={say::views::compare_version(letter(it.number))}
                    onchange={move |_| chosen.set(Some(next.clone()))} />
            </label>
        }
    };
    let compared =
        history.versions.iter().filter(|it| selected.contains(&it.put)).filter_map(|it| {
            let birth = it.births.first()?;
            let clock = clock(&shown.view, of, &birth.versions, &birth.dot);
            Some((letter(it.number), Dotted::of(&clock, &birth.versions, &birth.dot), clock))
        });
    let comparison = match compared.collect_tuple() {
        Some(((a, Some(left), _), (b, Some(right), _))) => {
            comparison::dots(&[a, b], &[left, right])
        }
        Some(((a, _, left), (b, _, right))) => comparison::comparison(&[a, b], &[left, right]),
        None => html! {},
    };
    let rail = rail(&history);
    let has_conflict = rail.tracks > 0;
    html! {
        <>
            <h2>{ say::views::versions_of(text(of.as_str())) }</h2>
            <p class="graph-key hint">
                <span><svg class="rail-sample" aria-hidden="true"><line x2="100%" y1="50%" y2="50%" /></svg>{ say::views::SUPERSEDES }</span>
                if has_conflict {
                    <span><svg class="rail-sample is-conflict" aria-hidden="true"><line x2="100%" y1="50%" y2="50%" /></svg>{ say::graph::CONFLICT }</span>
                }
            </p>
            if history.older > 0 {
                <p><button type="button" class="button is-small"
                    onclick={Callback::from(move |_| most.set(usize::MAX))}>{ inspect::show_older(history.older) }</button></p>
            }
            <ol class="plain graph-rows">
                { for history.versions.iter().zip(&rail.rows).map(|(it, row)| html! {
                    <li key={it.put.to_string()} class={classes!("graph-row", (shown.pick == Some(Pick::Request(it.put))).then_some("is-selected"))}>
                        { graph::lines(&rail, row, it, go(dispatch, it)) }
                        { said(shown, dispatch, of, &history, it) }
                        { checkbox(it) }
                    </li>
                }) }
            </ol>
            <p class="hint">{ say::views::SELECT_TWO }</p>
            { comparison }
        </>
    }
}

/// Goes to the event that stored a version first.
fn go(dispatch: &Dispatch, it: &Version) -> Option<Callback<MouseEvent>> {
    let event = it.births.first()?.event;
    let (dispatch, put) = (dispatch.clone(), it.put);
    Some(Callback::from(move |_| dispatch.dispatch(Action::Show(event, Some(Pick::Request(put))))))
}

/// A version in words: its value, who wrote it, when, and who holds it.
fn said(shown: &Shown, dispatch: &Dispatch, of: &Key, history: &History, it: &Version) -> Html {
    let letters = |places: &[usize]| {
        let others = places.iter().filter_map(|at| history.versions.get(*at));
        others.map(|other| version(shown, of, other.put)).collect::<Html>()
    };
    let mark = |Birth { versions, dot, .. }: &Birth| {
        clock_text(&clock(&shown.view, of, versions, dot), versions, dot)
    };
    let go = go(dispatch, it);
    html! {
        <div class="graph-said">
            <p>
                <span class="hidden">{ say::graph::version(letter(it.number)) }</span>
                if it.is_tombstone { <span class="pill">{ say::graph::TOMBSTONE }</span> }
                else { { stored_value(shown.value(it.put).as_deref()) } }
                { for it.births.iter().map(|birth| html! { <>{ " " }<code class="dot">{ mark(birth) }</code></> }) }
            </p>
            <p class="graph-line">
                { request(dispatch, it.put) }
                { for it.births.iter().map(|birth| woven([node(dispatch, birth.node)], |[node]| say::views::coordinated_by(node))) }
                if let (Some(birth), Some(onclick)) = (it.births.first(), go) {
                    { " " }<button type="button" class="link" {onclick} title={say::graph::GO}>{ time(birth.at) }</button>
                }
            </p>
            if !it.newer_than.is_empty() {
                <p class="hidden">{ woven([letters(&it.newer_than)], |[others]| say::graph::newer_than(others)) }</p>
            }
            if !it.in_conflict.is_empty() {
                <p class="graph-line is-conflict">{ woven([letters(&it.in_conflict)], |[others]| say::graph::in_conflict_with(others)) }</p>
            }
            { graph::notes(shown.run.get().trace(), &shown.view, history, it) }
            <p class="graph-line">
                if it.holders.is_empty() { { say::graph::NOBODY_HOLDS } } else {
                    { woven([list(it.holders.iter().map(|holder| html! {
                        <>{ node(dispatch, holder.node) }{ inspect::holder(&shown.view, holder) }</>
                    }).collect())], |[holders]| say::graph::held_by(holders)) }
                }
            </p>
        </div>
    }
}
