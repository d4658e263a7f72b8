//! The status of every key on every node.

use dynamo_analysis::condition::Copies;
use dynamo_analysis::overview::Damage;
use dynamo_analysis::replicas::{NodeRole, ReplicaRow, ReplicaStatus, statuses};
use dynamo_core::{Key, RequestId};
use dynamo_explain::phrases::replicas::status_word;
use dynamo_session::session::Select;
use dynamo_session::words::text;
use dynamo_sim::english;
use yew::prelude::*;

use super::summary::{nothing, summary};
use crate::kit::tag;
use crate::parts::{self, down};
use crate::state::shown::PanelProps;
use crate::state::store::use_dispatch;
use crate::words::more_keys;

/// How many keys are listed at first.
const FIRST: usize = 25;
const STATUSES: [ReplicaStatus; 5] = [
    ReplicaStatus::Current,
    ReplicaStatus::Stale,
    ReplicaStatus::Sibling,
    ReplicaStatus::Hint,
    ReplicaStatus::Empty,
];

pub(crate) fn status_class(status: ReplicaStatus) -> &'static str {
    look(status).0
}

/// The puts on which a primary is behind, although none of its own versions is superseded.
pub(crate) fn hidden_lack(copies: &Copies<'_>, row: &ReplicaRow) -> Option<Vec<RequestId>> {
    let (NodeRole::Primary { .. }, ReplicaStatus::Current | ReplicaStatus::Sibling) =
        (row.role, row.status)
    else {
        return None;
    };
    copies.lack(row.node).filter(|lack| !lack.is_on_its_way).map(|lack| lack.puts)
}

/// The CSS class and the symbol of a status.
fn look(status: ReplicaStatus) -> (&'static str, &'static str) {
    match status {
        ReplicaStatus::Current => ("is-current", "✓"),
        ReplicaStatus::Stale => ("is-stale", "!"),
        ReplicaStatus::Sibling => ("is-sibling", "≠"),
        ReplicaStatus::Hint => ("is-hint", "→"),
        ReplicaStatus::Empty => ("is-empty", "–"),
    }
}

/// A replica without a status is on a node that is down or out of reach.
fn word(status: Option<ReplicaStatus>) -> &'static str {
    status.map_or("unavailable", status_word)
}

fn symbol(status: Option<ReplicaStatus>) -> Html {
    let (class, symbol) = status.map_or(("is-down", "×"), look);
    html! { <span class={classes!("state", class)} role="img" aria-label={word(status)}>{ symbol }</span> }
}

#[component]
pub(crate) fn AllKeys(PanelProps { shown }: &PanelProps) -> Html {
    let (dispatch, most, view) = (use_dispatch(), use_state_eq(|| FIRST), &shown.view);
    if view.minted.is_empty() {
        return nothing("No key has been written yet.");
    }
    let placement = shown.run.placement(view, shown.client);
    let is_available = |node| placement.outage.as_ref().is_none_or(|it| it.reaches(node));
    let row = |key: &Key| {
        let (rows, copies) = (statuses(view, key), shown.run.copies(view, key));
        let status = |node| {
            let row = rows.iter().find(|row| row.node == node)?;
            let status =
                if hidden_lack(&copies, row).is_some() { ReplicaStatus::Stale } else { row.status };
            Some(symbol(is_available(node).then_some(status)))
        };
        html! {
            <tr key={key.as_str()} class={(shown.focus.as_ref() == Some(key)).then_some("is-selected")}>
                <th scope="row">
                    { tag::button("link", text(key.as_str()), dispatch.callback::<MouseEvent>(Select::Focus(key.clone()))) }
                </th>
                { for view.nodes.keys().map(|node| html! { <td>{ for status(*node) }</td> }) }
            </tr>
        }
    };
    let Damage { stale, missing, hints, conflicts } = placement.inventory.damage;
    let left = view.minted.len().saturating_sub(*most);
    html! {
        <>
            { summary(format!("{}. Replicas: {stale} stale, {missing} missing. Hints: {hints}. \
                Keys with siblings: {conflicts}.", english::counted(view.minted.len(), "key"))) }
            <p class="key-legend hint" aria-hidden="true">
                { for STATUSES.into_iter().map(Some).chain([None]).map(|status| html! { <span>{ symbol(status) }{ " " }{ word(status) }</span> }) }
            </p>
            <div class="scroll-x">
                <table class="table all-keys" aria-label="Keys by nodes">
                    <thead><tr>
                        <th scope="col">{ "Key" }</th>
                        { for view.nodes.iter().map(|(id, node)| html! {
                            <th scope="col">{ parts::node(&dispatch, *id) }{ down(node.is_up()) }</th>
                        }) }
                    </tr></thead>
                    <tbody>{ for view.minted.keys().take(*most).map(row) }</tbody>
                </table>
            </div>
            if left > 0 {
                { tag::button("button", more_keys(left), move |_| most.set(*most * 4)) }
            }
        </>
    }
}
