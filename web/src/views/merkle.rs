//! The Merkle view: an anti-entropy exchange as a search for the keys that differ (4.7).

use std::rc::Rc;

use dynamo_analysis::inspect::search::Search;
use dynamo_core::Key;
use dynamo_explain::phrases;
use dynamo_explain::steps::Repair;
use dynamo_scene::search;
use dynamo_scene::svg::Picture;
use dynamo_session::commands::merkle::too_many_tokens;
use dynamo_session::shown::Shown;
use dynamo_session::shown::ring_data::RingData;
use dynamo_session::shown::trees::{Scope, past_repairs};
use yew::prelude::*;

use super::bar::bar;
use super::figure::{button, figure, sight, use_figure};
use super::summary::nothing;

/// The latest search, for an animated export or a poster.
pub(crate) fn draw(sight: &RingData, size: (f64, f64)) -> Option<Picture> {
    draw_in(Scope::BeforeRepair, sight, size)
}

fn draw_in(scope: Scope, sight: &RingData, size: (f64, f64)) -> Option<Picture> {
    let search = scope.search(sight, scope.exchange(sight), sight.focus.as_ref()?)?;
    Some(search::picture(&search, sight.run.get().trace(), &sight.view, sight.events, size))
}

/// The trees of two replicas. A new `key` resets what was chosen in them.
pub(crate) fn merkle(shown: &Shown, key: String, is_free: bool) -> Html {
    let scope = match (is_free, shown.step_view.before_repair) {
        (true, _) => Scope::Cluster,
        (false, true) => Scope::BeforeRepair,
        (false, false) => Scope::Key,
    };
    match shown.focus.as_ref().is_some_and(|key| shown.view.primaries(key).len() > 1) {
        true => html! { <Trees {key} shown={shown.clone()} {scope} /> },
        false => nothing("With N = 1 there is no second replica to compare with."),
    }
}

#[derive(PartialEq, Properties)]
struct TreesProps {
    shown: Shown,
    scope: Scope,
}

#[component]
fn Trees(TreesProps { shown, scope }: &TreesProps) -> Html {
    let (node, scope, events) = (use_node_ref(), *scope, shown.events);
    let (size, _) = use_figure(&node);
    // The exchange that the user has turned to holds until the time changes.
    let turned = use_state_eq(|| None::<(usize, Option<Repair>)>);
    let followed = use_state_eq(|| None::<Key>);
    let sight = sight(shown);
    let usual = scope.exchange(&sight);
    let exchange = match *turned {
        Some((then, exchange)) if then == events => exchange,
        _ => usual,
    };
    let key = (*followed).clone().or(shown.focus.clone());
    let search = use_memo((shown.run.clone(), exchange.ok_or(events), key), |(.., key)| {
        scope.search(&sight, exchange, key.as_ref()?)
    });
    let is_over = Option::as_ref(&search).is_some_and(|search| search.is_over(events));
    use_result_in_view(&node, is_over, size);
    let Some(search) = &*search else { return html! {} };
    let (picture, label) =
        search::described(search, shown.run.get().trace(), &shown.view, events, size);

    let mut pages: Vec<_> = past_repairs(&sight).iter().copied().map(Some).collect();
    if !pages.contains(&usual) {
        pages.push(usual);
    }
    let at = pages.iter().position(|page| *page == exchange).unwrap_or(0);
    let mut buttons = Vec::new();
    for (label, to) in [("Earlier", at.wrapping_sub(1)), ("Later", at + 1)] {
        let turned = turned.setter();
        let turn =
            pages.get(to).map(|&page| Callback::from(move |_| turned.set(Some((events, page)))));
        buttons.extend((pages.len() > 1).then(|| button(label, turn)));
    }
    let stale = &search.stale[..search.stale.partition_point(|(id, _)| (id.0 as usize) < events)];
    if let Some(at) = stale.iter().position(|it| it.1 == search.key).filter(|_| stale.len() > 1) {
        let next = stale[(at + 1) % stale.len()].1.clone();
        buttons.push(button(
            "Next stale key",
            Some(Callback::from(move |_| followed.set(Some(next.clone())))),
        ));
    }
    let draw = Rc::new(move |sight: &RingData, size| draw_in(scope, sight, size));
    html! {
        <>
            <div ref={node} class="figure trees" tabindex="0" role="group" aria-label="Merkle trees">{ figure(picture, label, draw, false) }</div>
            <div class="figure-bar tree-notes">{ cost(search, events) }{ legend(search, shown) }<>{ for buttons }</></div>
        </>
    }
}

/// A tree that is too deep for its room scrolls. Once the search is over, its end matters most.
#[hook]
fn use_result_in_view(figure: &NodeRef, is_over: bool, size: (f64, f64)) {
    let figure = figure.clone();
    use_effect_with((is_over, size), move |_| {
        if let Some(figure) = figure.cast::<web_sys::Element>() {
            figure.set_scroll_top(if is_over { figure.scroll_height() } else { 0 });
        }
    });
}

/// The bytes of a finished exchange, beside those of all keys that its two nodes share.
fn cost(search: &Search, events: usize) -> Option<Html> {
    let sent = search.exchange.as_ref().filter(|_| search.is_over(events))?.bytes() as u32;
    let copy = search.bytes as u32;
    let row = |name: &str, class, bytes: u32| {
        html! { <tr><th scope="row">{ name }</th>{ bar(class, bytes, sent.max(copy)) }<td>{ format!("{bytes} bytes") }</td></tr> }
    };
    let thousandths = u64::from(sent) * 1_000 / u64::from(copy.max(1));
    let name = match sent < copy {
        true => format!("Sent: {}.{}%", thousandths / 10, thousandths % 10),
        false => "Sent".into(),
    };
    Some(
        html! { <table class="load"><tbody>{ row(&name, "by-tree", sent) }{ row("A full copy", "by-copy", copy) }</tbody></table> },
    )
}

/// How to read the tree, or else why it has not paid off.
fn legend(search: &Search, shown: &Shown) -> Html {
    if let Some(tokens) = too_many_tokens(&shown.view) {
        let trees = shown.view.ring.partitions().len();
        let text = format!(
            "{tokens} tokens each make {trees} tiny trees, one per range, with many roots to compare (§6.2)."
        );
        return html! { <p class="tiny-trees">{ text }</p> };
    }
    let exchange = search.exchange.as_ref().filter(|_| search.is_over(shown.events));
    match exchange.is_some_and(|exchange| exchange.bytes() >= search.bytes) {
        true => html! { <p>{ "A tree saves bytes only if many keys are equal." }</p> },
        false => {
            html! { <p class="tree-legend">{ phrases::search::legend(search, &shown.view) }</p> }
        }
    }
}
