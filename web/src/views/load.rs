//! The Load view: the keys on each node, and what a membership change moves, on the ring and under
//! modulo hashing (4.2). During a fault, it begins with the keys at risk.

use dynamo_analysis::network::has_zones;
use dynamo_analysis::overview::shares::stored_shares;
use dynamo_analysis::overview::{Forecast, Placement};
use dynamo_core::NodeId;
use dynamo_core::collections::Map;
use dynamo_explain::phrases::overview::{unit, working_keys};
use dynamo_explain::phrases::shares::automatic_scale;
use dynamo_session::shown::{Shown, rings};
use dynamo_sim::{View, english};
use yew::prelude::*;

use super::bar::bar;
use super::outage::outage;
use super::shares::Shares;
use super::summary::summary;
use crate::kit::tag;
use crate::parts::node;
use crate::state::store::{Dispatch, use_dispatch};
use crate::state::surface::Surface;

/// The most transfers that are listed.
const MOST_FLOWS: usize = 12;

#[derive(PartialEq, Properties)]
pub(crate) struct LoadProps {
    pub shown: Shown,
    /// Whether this is free play, which compares the ring with others that it could be.
    pub is_free: bool,
}

#[component]
pub(crate) fn Load(LoadProps { shown, is_free }: &LoadProps) -> Html {
    let (dispatch, view) = (use_dispatch(), &*shown.view);
    let placement = shown.run.placement(view, shown.client);
    let resized = placement.rebalance.as_ref().filter(|it| it.is_agreed && it.replicas > 0);
    let keys = placement.inventory.spokes.len();
    let forecast =
        use_memo((resized.is_none() && keys > 0).then(|| (view.ring.clone(), keys)), |needed| {
            needed.as_ref().and_then(|_| Forecast::of(view, &placement.inventory))
        });
    let units = if unit(view) == "key" { "Keys" } else { "Replicas" };
    let moves = match (resized, *forecast) {
        (Some(it), _) => {
            let flow = |(&(from, to), &count): (&(NodeId, NodeId), &u32)| {
                html! { <li>{ format!("{} → {}: {}", view.name(from), view.name(to), english::counted(count, "key")) }</li> }
            };
            let more = it.flows.len().saturating_sub(MOST_FLOWS) as u32;
            let (which, when) =
                if it.is_latest { ("the last", "") } else { ("an earlier", " at that time") };
            let title = format!("{units} that {which} change moved, of {}{when}", it.replicas);
            html! {
                <>
                    { comparison(title, it.moved(), it.modulo) }
                    <ul class="plain flows">
                        { for it.flows.iter().take(MOST_FLOWS).map(flow) }
                        if more > 0 { <li>{ english::counted(more, "more transfer") }</li> }
                    </ul>
                </>
            }
        }
        (_, Some(it)) if placement.outage.is_none() => comparison(
            format!("{units} that would move if {} joined", view.name(it.node)),
            it.ring,
            Some(it.modulo),
        ),
        _ => Html::default(),
    };
    let session = dispatch.session();
    let can_act = *is_free && Surface::of(&session).commands;
    let can_rehash = can_act && session.document.can_rehash(&view.ring);
    let earlier = use_memo((shown.run.clone(), view.ring.clone(), *is_free), |_| {
        (!is_free).then(|| rings::earlier(&shown.run, view))
    });
    let stored =
        use_memo((view.ring.clone(), view.founding.n()), |(ring, n)| stored_shares(ring, *n));
    html! {
        <>
            { summary(sentences(view, &placement)) }
            { outage(view, &placement, &dispatch) }
            // With zones, the share that a node owns says little about what it stores.
            if placement.outage.is_none() && !has_zones(view) { <Shares ring={view.ring.clone()} earlier={Option::clone(&earlier)} {can_rehash} /> }
            { counts(view, &placement, &stored, &dispatch) }
            if let Some(note) = automatic_scale(&shown.run.get().script().setup) { { tag::hint(note) } }
            { moves }
            if can_act { { tag::hint("Select a key to follow its versions, or a node to see its keys.") } }
        </>
    }
}

/// For how many keys requests work during a fault, or else the spread of the load.
fn sentences(view: &View, placement: &Placement) -> String {
    let (inventory, keys) =
        (&placement.inventory, english::counted(placement.inventory.spokes.len(), "key"));
    if let Some(all) = placement.outage.as_ref().map(|it| it.availability(view, inventory)) {
        let works = |at: usize| {
            format!(
                "a put works for {} and a get for {}",
                working_keys(&all.puts[at]),
                working_keys(&all.gets[at])
            )
        };
        return format!(
            "Of {keys}, {} if the quorum is sloppy. If it is strict, {}.",
            works(0),
            works(1)
        );
    }
    let loads = view.ring.members().iter().map(|it| inventory.load(it.node).keys);
    let [least, most] =
        loads.fold([u32::MAX, 0], |[least, most], it| [least.min(it), most.max(it)]);
    format!("Of {keys}, a node stores at least {least} and at most {most}.")
}

/// Each node's keys, and the share of all keys that it stores. While the stage shows a change, it has the count before that, too.
/// There are no bars, which would seem to contradict those of the shares.
fn counts(
    view: &View,
    placement: &Placement,
    stored: &Map<NodeId, u32>,
    dispatch: &Dispatch,
) -> Html {
    let (inventory, n) = (&placement.inventory, view.ring.replicas(view.founding.n()));
    let keys = inventory.spokes.len();
    let count = |&id: &NodeId| {
        let now = inventory.load(id).keys;
        let gain = placement.shown_rebalance().map_or(0, |change| change.gain(id));
        let before = u32::try_from(i64::from(now) - gain).unwrap_or(0);
        let count = if before == now { now.to_string() } else { format!("{before} → {now}") };
        let share = format!("{}%", stored.get(&id).unwrap_or(&0));
        (now + before > 0 || view.ring.member(id).is_some()).then(|| {
            html! { <li>{ node(dispatch, id) }{ " " }<b>{ count }</b>{ " " }<small title="The share of all keys that it stores">{ share }</small></li> }
        })
    };
    html! {
        <div class="key-counts">
            <p><b>{ format!("{} × {}, and shares stored", english::counted(keys, "key"), english::counted(n, "replica")) }</b></p>
            <ul class="plain">{ for view.nodes.keys().filter_map(count) }</ul>
            if keys > 0 { { tag::hint("Counts can differ from shares, because the sample is small.") } }
        </div>
    }
}

fn comparison(title: String, ring: u32, modulo: Option<u32>) -> Html {
    let most = ring.max(modulo.unwrap_or(0));
    let row = |name: &str, class, count: u32| {
        html! { <tr><th scope="row">{ name }</th>{ bar(class, count, most) }<td>{ count }</td></tr> }
    };
    html! {
        <table class="load moves">
            <caption>{ title }</caption>
            <tbody>{ row("this ring", "by-ring", ring) }{ for modulo.map(|it| row("hash mod nodes", "by-modulo", it)) }</tbody>
        </table>
    }
}
