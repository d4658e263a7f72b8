//! The Merkle view: the trees of two replicas, compared down to a key that differs, and what their
//! last anti-entropy exchange sent (4.7).

mod drawing;
mod steps;

use dynamo_core::{Config, Fact, Key, Knob, NodeId};
use dynamo_scene::Pick;
use dynamo_scene::exchange::Exchange;
use dynamo_scene::inspect::descent::{Descent, differing_keys};
use dynamo_scene::words::instant;
use dynamo_sim::script::Setting;
use dynamo_sim::{Command, EventId, Moment, TraceEvent, View};
use dynamo_words as say;
use itertools::Itertools;
use yew::prelude::*;

use crate::kit::fields::{switch, use_select};
use crate::kit::text::{fact, list, text, woven};
use crate::run::cluster::are_connected;
use crate::run::famous::MERKLE_REPAIR;
use crate::run::forms;
use crate::run::session::Action;
use crate::run::shown::{PanelProps, Shown};
use crate::run::store::{Dispatch, use_dispatch};
use crate::run::things::{key, node, time};
use crate::words::inspect;

/// How many differing keys, and how many messages of an exchange, are listed.
const MOST: usize = 12;
/// How many past exchanges are searched for one between two replicas of the key.
const MOST_SEARCHED: usize = 500;

type Pair = [NodeId; 2];

/// Two of these replicas whose trees differ, if possible in this key. Among equally good pairs,
/// `preferred` is chosen.
fn differing_pair(
    view: &View,
    replicas: &[NodeId],
    key: &Key,
    preferred: Option<Pair>,
) -> Option<Pair> {
    let (first, others) = replicas.split_first()?;
    let mut pairs = preferred.into_iter().chain(others.iter().map(|other| [*first, *other]));
    let differs = |pair: &Pair| view.compare_trees(*pair).iter().any(|it| !it.root.is_equal());
    let stored = |node: NodeId| view.nodes.get(&node).and_then(|it| it.replica(key));
    pairs
        .clone()
        .find(|[one, other]| stored(*one) != stored(*other))
        .or_else(|| pairs.find(differs))
}

/// The two of these replicas that began an exchange last.
fn last_exchanged(shown: &Shown, is_valid: impl Fn(&Pair) -> bool) -> Option<Pair> {
    let run = shown.run.get();
    let begun =
        shown.run.index().exchanges.iter().rev().skip_while(|id| id.0 as usize >= shown.events);
    let pair = |id: &EventId| match run.trace().get(*id)?.event {
        TraceEvent::Noted { node, fact: Fact::ExchangeBegun { with, .. } } => Some([node, with]),
        _ => None,
    };
    begun.take(MOST_SEARCHED).filter_map(pair).find(is_valid)
}

#[component]
pub fn Merkle(PanelProps { shown }: &PanelProps) -> Html {
    let (dispatch, view) = (use_dispatch(), &shown.view);
    let chosen = use_state_eq(|| None::<[NodeId; 2]>);
    // The last pair that differed stays, so that its repair can be seen. With the number of events
    // at that time.
    let last = use_mut_ref(|| None::<(Pair, usize)>);
    let before_repair = use_state_eq(|| shown.step_view.before_repair);
    let on_change = use_callback(before_repair.setter(), |on, before| before.set(on));
    let Some(focus) = &shown.focus else { return html! {} };
    let replicas = view.primaries(focus);
    let Some(first) = replicas.first_chunk().copied() else {
        return html! { <p class="nothing">{ say::views::ONE_REPLICA }</p> };
    };
    let is_valid = |pair: &[NodeId; 2]| pair.iter().all(|node| replicas.contains(node));
    let mut repairs = shown.run.index().steps.repairs().iter().rev();
    let repair = repairs.find(|it| (it.id.0 as usize) < shown.events && is_valid(&it.nodes));
    let repaired = repair.map(|it| it.nodes);
    let pair = chosen.filter(is_valid).unwrap_or_else(|| {
        if let Some(pair) = differing_pair(view, &replicas, focus, repaired) {
            last.replace(Some((pair, shown.events)));
            return pair;
        }
        let since_repair = repair.map_or(0, |it| it.id.0 as usize + 1)..=shown.events;
        let last = last.borrow().filter(|(pair, at)| is_valid(pair) && since_repair.contains(at));
        let pair = last.map(|(pair, _)| pair).or(repaired);
        pair.or_else(|| last_exchanged(shown, is_valid)).unwrap_or(first)
    });

    let begun = shown.run.index().exchanges.as_slice();
    let last_of = |begun| Exchange::last(shown.run.get().trace(), begun, shown.events, pair);
    // The exchange that last repaired this pair, and the trees that it found.
    let mut repairs = shown.run.index().steps.repairs().iter().rev();
    let own = repairs.find(|it| {
        (it.id.0 as usize) < shown.events && pair.iter().all(|node| it.nodes.contains(node))
    });
    let past = own
        .filter(|_| *before_repair)
        .and_then(|it| last_of(&begun[..begun.partition_point(|id| *id < it.id)]));
    let found = past.as_ref().map(|it| shown.run.get().view_at(Moment::end_of(it.at)));
    let view = found.as_ref().unwrap_or(view);
    let ranges = view.compare_trees(pair);
    let differing = ranges.iter().flat_map(|range| differing_keys(&range.root)).collect_vec();
    let target = differing.first().filter(|_| !differing.contains(focus)).unwrap_or(focus);
    let descent = Descent::to(view, pair, target);
    let [left, right] = [0, 1].map(|side| ranges.iter().map(|it| it.bytes[side]).sum::<usize>());
    let exchange = past.or_else(|| last_of(begun));
    let title = match &found {
        Some(_) => format!("Trees before the repair of {}", text(target.as_str())),
        None => say::views::trees_of(text(target.as_str())),
    };
    let selector = |side: usize, label: &'static str| {
        let chosen = chosen.setter();
        let on_choose = Callback::from(move |id: String| {
            let mut next = pair;
            next[side] = forms::node(&id).unwrap_or(pair[side]);
            chosen.set(Some(if next[0] == next[1] { [pair[1], pair[0]] } else { next }));
        });
        let of = replicas.iter().map(|node| (*node, view.name(*node))).collect_vec();
        html! { <ReplicaChoice {label} {of} now={pair[side]} {on_choose} /> }
    };
    let mut named = differing.iter().take(MOST).map(|it| key(&dispatch, it)).collect_vec();
    named.extend(
        (differing.len() > MOST).then(|| say::trees::and_more(differing.len() - MOST).into()),
    );
    let is_periodic = view.settings.config.exchange_every.is_some();
    html! {
        <div class="merkle">
            <h2>{ title }</h2>
            <div class="tree-owners">{ selector(0, say::views::LEFT_TREE) }{ selector(1, say::views::RIGHT_TREE) }</div>
            { drawing::trees(&descent, &|key| steps::Winner::of(view, pair, key).arrow()) }
            <div class="merkle-text">
                { steps::steps(view, pair, &descent) }
                if own.is_some() { <div>{ switch("Before the last repair", *before_repair, on_change) }</div> }
                if !named.is_empty() { <p>{ woven([list(named)], |[keys]| say::views::keys_differ(keys)) }</p> }
            </div>
            <div class="merkle-text">
                if is_periodic || exchange.is_some() {
                    if is_periodic && found.is_none() && !differing.is_empty() && are_connected(view, pair[0], pair[1]) {
                        <p class="hint">{ say::narration::PLAY_TO_REPAIR }</p>
                    } else if let Some(repair) = repair {
                        <p><button type="button" class="link" onclick={dispatch.callback::<MouseEvent>(Action::Show(repair.id, None))}>
                            { say::narration::last_repair(instant(repair.moment.time)) }
                        </button></p>
                    }
                    { last_exchange(&dispatch, exchange.as_ref(), left.max(right)) }
                } else {
                    <p class="hint">{ say::views::ANTI_ENTROPY_OFF }</p>
                }
                if dispatch.session().is_own() { { offers(&dispatch, is_periodic) } }
            </div>
        </div>
    }
}

/// Free play starts without anti-entropy, and has too few keys for a tree to save anything.
fn offers(dispatch: &Dispatch, is_periodic: bool) -> Html {
    let button = |label: &str, action: Action| {
        html! { <button type="button" class="button" onclick={dispatch.callback::<MouseEvent>(action)}>{ label }</button> }
    };
    let on = Setting::Knob(Knob::ExchangeEvery(Config::default().exchange_every));
    html! {
        <div class="actions">
            { button("See it with 400 keys", Action::PlayExample(MERKLE_REPAIR)) }
            if !is_periodic { { button("Turn on anti-entropy", Action::Do(Command::Set(on))) } }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct ReplicaChoiceProps {
    label: &'static str,
    of: Vec<(NodeId, String)>,
    now: NodeId,
    on_choose: Callback<String>,
}

#[component]
fn ReplicaChoice(props: &ReplicaChoiceProps) -> Html {
    let (node, onchange) = use_select(props.now.to_string(), props.on_choose.clone());
    html! {
        <select ref={node} class="input" aria-label={props.label} {onchange}>
            { for props.of.iter().map(|(id, name)| html! { <option value={id.to_string()}>{ name }</option> }) }
        </select>
    }
}

/// What the last exchange sent, compared with a full copy.
fn last_exchange(dispatch: &Dispatch, exchange: Option<&Exchange>, copy: usize) -> Html {
    let Some(it) = exchange else {
        return html! { <p class="hint">{ say::trees::NO_EXCHANGE }</p> };
    };
    let more = it.sent.len().saturating_sub(MOST);
    let go = |event, label: Html| {
        let dispatch = dispatch.clone();
        let pick = Some(Pick::Message(event));
        let onclick = Callback::from(move |_| dispatch.dispatch(Action::Show(event, pick.clone())));
        html! { <button type="button" class="link" {onclick}>{ label }</button> }
    };
    let ended = it.ended.map(|(_, end)| end);
    html! {
        <>
            <dl class="facts exchange-facts">
                { fact(say::trees::LAST_EXCHANGE, woven([node(dispatch, it.by), node(dispatch, it.with), time(it.at)], |[by, with, time]| {
                    say::trees::last_exchange(by, with, time, inspect::exchange_end(ended))
                })) }
                { fact(say::trees::HASHES_SENT, html! { it.hashes() }) }
                { fact(say::trees::KEYS_REPAIRED, html! { it.repairs() }) }
                { fact(say::trees::BYTES_SENT, html! { <>{ it.bytes() }{ ": " }{ inspect::against_copy(it.bytes(), copy) }</> }) }
            </dl>
            <h3>{ say::views::MESSAGES }</h3>
            <ol class="plain exchange-sent">
                { for it.sent.iter().take(MOST).map(|sent| html! {
                    <li key={sent.event.0}>
                        { go(sent.event, time(sent.at)) }{ " " }{ node(dispatch, sent.from) }{ " " }{ inspect::sent(sent) }
                        <span class="hint">{ say::trees::bytes(sent.bytes) }</span>
                    </li>
                }) }
            </ol>
            if more > 0 { <p class="hint">{ say::trees::and_more(more) }</p> }
        </>
    }
}
