//! What a node believes about the others, why, and where it is wrong.

use dynamo_analysis::belief::{Difference, differences};
use dynamo_core::membership::Stage;
use dynamo_core::{NodeId, Timer};
use dynamo_explain::phrases::beliefs::said;
use dynamo_explain::phrases::members::transfer_caption;
use dynamo_explain::phrases::{Tone, members};
use dynamo_session::commands::forms;
use dynamo_session::session::{Action, Select};
use dynamo_session::shown::Shown;
use dynamo_session::shown::node::suspicion;
use dynamo_sim::view::NodeView;
use dynamo_sim::{Command, english};
use yew::prelude::*;

use crate::inspector::layout::{discrepancy, list, section, tile, tiles};
use crate::kit::fields::on_choose;
use crate::kit::lock::for_command;
use crate::kit::tag;
use crate::parts::phrase;
use crate::state::store::Dispatch;

/// Two rows of tiles. With more peers, only suspected ones get a tile.
const MOST_TILES: usize = 8;

pub(crate) fn beliefs(shown: &Shown, dispatch: &Dispatch, id: NodeId, node: &NodeView) -> Html {
    let name = shown.view.name(id);
    let mut rows = match node.is_up() {
        true => peers(shown, dispatch, id, node),
        false => vec![tag::hint("Nothing, while it is down.")],
    };
    rows.extend(errors(shown, id, node).into_iter().map(|error| discrepancy(error.into())));
    let accusers = shown
        .view
        .nodes
        .iter()
        .filter(|(_, other)| other.is_up() && other.suspects.contains_key(&id));
    let accusers: Vec<_> = accusers.map(|(other, _)| (*other).into()).collect();
    if !accusers.is_empty() {
        rows.push(tag::hint(format!("{name} is suspected by {}.", shown.names().list(&accusers))));
    }
    let (label, viewed_node) = match shown.viewed_node == Some(id) {
        true => ("Actual state".into(), None),
        false => (format!("See as {name}"), Some(id)),
    };
    html! {
        <section class="beliefs">
            { tag::heading(format!("What {name} believes")) }
            { tag::button("link", label, dispatch.callback::<MouseEvent>(Select::Belief(viewed_node))) }
            { list(rows) }
        </section>
    }
}

/// The other members of its ring, and the reason for each suspicion.
fn peers(shown: &Shown, dispatch: &Dispatch, id: NodeId, node: &NodeView) -> Vec<Html> {
    let ring = &shown.view.membership(id).ring;
    let is_large = ring.members().len() > MOST_TILES + 1;
    let (mut all, mut rows, mut has_unlisted) = (Vec::new(), Vec::new(), false);
    for &peer in shown.view.nodes.keys().filter(|peer| **peer != id) {
        match node.suspects.get(&peer) {
            Some(since) => {
                all.push(tile(dispatch, peer, "suspected", Tone::Unknown));
                rows.extend(suspicion(shown, id, peer, *since).map(|why| tag::hint(phrase(&why))));
            }
            None if ring.member(peer).is_none() => {}
            None if is_large => has_unlisted = true,
            None => all.push(tile(dispatch, peer, "up", Tone::Good)),
        }
    }
    if has_unlisted {
        let other = if all.is_empty() { "" } else { "other " };
        rows.push(tag::hint(format!("It believes that all its {other}peers are up.")));
    }
    if !all.is_empty() {
        rows.insert(0, tiles(all));
    }
    rows
}

/// How its view differs from the actual state, which only the simulator knows.
fn errors(shown: &Shown, id: NodeId, node: &NodeView) -> Vec<String> {
    let name = shown.view.name(id);
    let (mut all, mut undetected) = (Vec::new(), Vec::new());
    for difference in differences(&shown.view, id, None) {
        match difference {
            Difference::TakenForAlive(_) | Difference::Cut if !node.is_up() => {}
            Difference::TakenForAlive(other) => undetected.push(other.into()),
            _ => all.push(said(&difference, id, &|_| String::new(), shown.names())),
        }
    }
    if !undetected.is_empty() {
        let verb = english::form(undetected.len(), "is", "are");
        let others = shown.names().list(&undetected);
        all.insert(0, format!("{name} has not detected that {others} {verb} down."));
    }
    all
}

/// The membership changes that the node knows, and the ranges that move.
pub(crate) fn membership(shown: &Shown, dispatch: &Dispatch, id: NodeId, node: &NodeView) -> Html {
    let (known, name) = (shown.view.membership(id), |node| shown.view.name(node));
    let mut rows: Vec<Html> = Vec::new();
    for (stamp, entry) in known.history.iter() {
        let stage = match &entry.stage {
            Stage::Announced(seen) => format!("known to {}", english::counted(seen.len(), "node")),
            Stage::Agreed(given) => {
                format!(
                    "known to all, data transferred by {}",
                    english::counted(given.len(), "node")
                )
            }
            Stage::InEffect => "applied".to_string(),
        };
        let change = english::capitalized(&members::change(&entry.change, shown.names()));
        rows.push((change + &format!(", submitted to {}: {stage}", name(stamp.by))).into());
    }
    if let Some(pending) = known.agreed() {
        for ((from, to), ranges) in pending.moves.iter() {
            let ranges = english::counted(*ranges, "range");
            rows.push(tag::hint(match pending.given.contains(from) {
                true => format!("{} has transferred {ranges} to {}", name(*from), name(*to)),
                false => transfer_caption(name(*from), ranges, name(*to)),
            }));
        }
    }
    if node.timers.contains_key(&Timer::Gossip) {
        rows.push(next_peer(shown, dispatch, id, node));
    }
    section("Membership changes", rows)
}

/// The peer of the next gossip: by chance, or the one that a command names.
fn next_peer(shown: &Shown, dispatch: &Dispatch, id: NodeId, view: &NodeView) -> Html {
    let dispatch = dispatch.clone();
    let name = on_choose(move |peer| {
        if let Some(peer) = forms::node(&peer) {
            dispatch.dispatch(Action::in_turn(Command::Gossip(id, peer)));
        }
    });
    let peers = shown.nodes().into_iter().filter(|peer| *peer != id);
    html! {
        <label class="next-peer">{ "Next peer" }{ " " }
            { for_command(html! {
                <select class="input" onchange={name}>
                    <option value="" disabled={true} selected={view.named_peer.is_none()}>{ "random" }</option>
                    { for peers.map(|peer| html! {
                        <option key={peer.0} value={peer.to_string()} selected={view.named_peer == Some(peer)}>{ shown.view.name(peer) }</option>
                    }) }
                </select>
            }) }
        </label>
    }
}
