//! Why a command does less than its reader expects. No record says so, but the state does.

use dynamo_analysis::condition::{Stall, refuses_writes, write_obstacle};
use dynamo_core::message::MessageName;
use dynamo_core::{Change, ClientId, NodeId, Timer};
use dynamo_sim::reach::{Sides, entries, is_running};
use dynamo_sim::script::{Driven, Workload};
use dynamo_sim::{Setup, View, english};

use super::narrator::named;
use crate::phrases::{Names, ObstacleWords, members, obstacle_predicate};

/// Why a stall blocks all changes, for the views that have room to say so.
pub const EVERY_MEMBER: &str =
    "This implementation waits for every member; the paper does not say so.";

/// What a change waits for, which is the stalled one or queued behind it.
pub fn waits(view: &View, change: &Change, stall: &Stall) -> String {
    let change = english::capitalized(&members::change(change, Names::of(view)));
    let missing = named(view, stall.missing.iter().copied());
    if let Some(reason) = failed_transfer(view, stall) {
        return format!("{change} waits, because {reason}.");
    }
    let is_up = |node: &&NodeId| view.nodes.get(node).is_some_and(|node| node.is_up());
    let verb = english::form(stall.missing.len(), "is", "are");
    let state = match stall.missing.iter().filter(is_up).count() {
        0 => format!("{verb} down"),
        // A client may well be on their side of a partition.
        _ if stall.missing.iter().any(|node| is_running(view, *node)) => {
            "the others cannot reach".into()
        }
        paused if paused == stall.missing.len() => format!("{verb} paused"),
        _ => format!("{verb} down or paused"),
    };
    format!("{change} waits for {missing}, which {state}. This implementation needs every member.")
}

/// The transfer that stalls a change, as a clause.
pub fn failed_transfer(view: &View, stall: &Stall) -> Option<String> {
    let (giver, obstacle) = stall.transfer?;
    let (giver, receiver) = (view.name(giver), named(view, stall.missing.iter().copied()));
    Some(match ObstacleWords::of(obstacle).refusal {
        Some(refusal) => format!("{receiver} {refusal} the keys of {giver}"),
        None => format!("{giver} cannot send its keys to {receiver}"),
    })
}

/// Says so if a node's manual repair waits for a peer that cannot respond.
pub fn repair_wait(view: &View, node: NodeId) -> Option<String> {
    let state = view.nodes.get(&node).filter(|state| state.timers.contains_key(&Timer::Repair))?;
    let (peer, _) = state.exchange?;
    let fault = write_obstacle(view, node, peer)?;
    // A node whose disk refuses writes responds until it is sent a key.
    let is_of_peer = |name: &MessageName| [name.from, name.to].contains(&peer.into());
    if refuses_writes(fault) && view.flights.values().any(|flight| is_of_peer(&flight.name)) {
        return None;
    }
    let (name, peer) = (view.name(node), view.name(peer));
    Some(format!("The repair on {name} waits for {peer}, which {}.", obstacle_predicate(fault)))
}

/// A node deletes a key that has moved only after every replica has stored it once more.
pub(crate) fn kept_copy(holder: &str, what: &str, replica: &str) -> String {
    format!(
        "{holder} keeps its old copy of {what}, because {replica} is full and cannot confirm its own."
    )
}

/// Says so if all clients of a workload use one side of a partition, where they never disagree.
pub fn one_sided(setup: &Setup, view: &View, workload: &Workload) -> Option<String> {
    let sides = Sides::of(view);
    if !sides.is_split() || workload.is_off() || setup.driven == Driven::Client {
        return None;
    }
    let used: Vec<NodeId> =
        (1..=workload.clients).flat_map(|client| entries(view, ClientId(client))).collect();
    let side = sides.side(*used.first()?);
    let is_one_side = used.iter().all(|node| sides.side(*node) == side);
    is_one_side.then(|| {
        format!("The load balancer sends all clients to {}.", named(view, used.into_iter()))
    })
}
