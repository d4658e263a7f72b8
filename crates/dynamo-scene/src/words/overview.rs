//! The captions of All keys and Gossip. They describe the state that is drawn, and not one event.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{Change, Detector, Key, NodeId, Strategy};
use dynamo_sim::View;
use dynamo_words::number;

use super::text::{key_words, length, listed};
use crate::gossip::Spread;
use crate::overview::{
    Belief, Damage, Overview, Placement, Reason, Rebalance, Rumour, State, Telling, share,
    share_range,
};

/// More nodes than this are counted instead of named.
const MOST_NAMED: usize = 4;

/// A count with a noun whose plural adds an s.
pub fn counted(count: u32, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

fn named(view: &View, nodes: impl Iterator<Item = NodeId>) -> String {
    let mut nodes = dynamo_core::collections::sorted(nodes.collect());
    nodes.dedup();
    match nodes.len() {
        ..=MOST_NAMED => listed(&nodes.iter().map(|it| view.name(*it)).collect::<Vec<_>>()),
        count => number::nodes(count),
    }
}

/// A change as news: `n6 is joining`.
pub fn news(view: &View, change: &Change) -> String {
    match change {
        Change::Join(member) => format!("{} is joining", view.name(member.node)),
        Change::Leave(node) => format!("{} is leaving", view.name(*node)),
        Change::Remove(node) => format!("{} is removed", view.name(*node)),
        Change::Replace { dead, new } => {
            format!("{} replaces {}", view.name(*new), view.name(*dead))
        }
        Change::Replicas(n) => format!("N becomes {n}"),
        Change::Strategy(Strategy::RandomRanges { tokens }) => {
            format!("Nodes get {} each", counted((*tokens).into(), "token"))
        }
        Change::Strategy(Strategy::RandomOwners { .. }) => "The ring changes to strategy 2".into(),
        Change::Strategy(Strategy::EqualShares { .. }) => "The ring changes to strategy 3".into(),
    }
}

/// What a replica is called. With one replica of each key, it is simply the key.
pub fn unit(view: &View) -> &'static str {
    if view.ring.replicas(view.founding.n()) == 1 { "key" } else { "replica" }
}

/// The caption. Without one, that of the latest event applies.
pub fn caption(view: &View, overview: Overview<'_>) -> Option<String> {
    match overview {
        Overview::Keys(placement) => keys(view, placement),
        Overview::Gossip(Rumour::Nothing) => {
            Some("Add a node to see the news spread, or crash one to see who notices.".into())
        }
        Overview::Gossip(Rumour::Change(spread, tellings)) => Some(change(view, spread, tellings)),
        Overview::Gossip(Rumour::Health(node, beliefs)) => Some(health(view, *node, beliefs)),
    }
}

fn keys(view: &View, placement: &Placement) -> Option<String> {
    let inventory = &placement.inventory;
    if let Some(rebalance) = placement.shown_rebalance() {
        return Some(moves(view, rebalance));
    }
    if let Some(key) = &placement.requested {
        return stored(view, placement, key);
    }
    let is_member = |node: &NodeId| view.ring.member(*node).is_some();
    let down = || view.nodes.iter().filter(|it| !it.1.is_up()).map(|it| *it.0).filter(is_member);
    let fault = match down().count() {
        0 if view.links.cuts.is_empty() => String::new(),
        0 => "The network is partitioned. ".into(),
        1 => format!("{} is down. ", named(view, down())),
        _ => format!("{} are down. ", named(view, down())),
    };
    let Damage { stale, missing, hints, conflicts } = inventory.damage;
    let mut parts = Vec::new();
    let state = match (stale, missing) {
        (_, 0) => " stale",
        (0, _) => " missing",
        _ => " stale or missing",
    };
    parts.extend((stale + missing > 0).then(|| counted(stale + missing, "replica") + state));
    parts.extend((hints > 0).then(|| counted(hints, "hint") + " waiting"));
    parts.extend((conflicts > 0).then(|| counted(conflicts, "key") + " with siblings"));
    let loads = view.ring.members().iter().map(|it| inventory.load(it.node).keys);
    let (least, most) = (loads.clone().min()?, loads.max()?);
    Some(match inventory.spokes.len() {
        0 => fault + "No key is stored yet.",
        _ if !parts.is_empty() => format!("{fault}{}.", listed(&parts)),
        _ if !fault.is_empty() => fault + "No replica has missed a write.",
        _ if least == most => {
            format!("Every replica is current. Each node stores {}.", number::keys(most))
        }
        _ => {
            format!("Every replica is current. Nodes store from {least} to {}.", number::keys(most))
        }
    })
}

/// Where a key is, once its request has succeeded.
fn stored(view: &View, placement: &Placement, key: &Key) -> Option<String> {
    let request = crate::request::latest_request(view, key)?;
    let dynamo_sim::trace::Ended::Stored = request.ended.as_ref()?.1 else { return None };
    let spoke = placement.inventory.spokes.iter().find(|it| it.key == *key)?;
    let with = |wanted: &dyn Fn(State) -> bool| {
        let nodes = spoke.dots.iter().filter(|it| wanted(it.state)).map(|it| view.name(it.node));
        Some(nodes.collect::<Vec<_>>()).filter(|it| !it.is_empty()).map(|it| listed(&it))
    };
    let (key, current) = (key_words(key), with(&|it| it <= State::Sibling)?);
    Some(match with(&|it| it == State::Hint) {
        _ if spoke.has_siblings => format!("{key} has concurrent versions on {current}."),
        Some(holders) => format!("{key} is stored on {current}, and as a hint on {holders}."),
        None => format!("{key} is stored on {current}."),
    })
}

fn moves(view: &View, it: &Rebalance) -> String {
    let (moved, [old, new]) = (counted(it.moved(), unit(view)), &it.rings);
    let givers = || named(view, it.flows.keys().map(|it| it.0));
    let takers = || named(view, it.flows.keys().map(|it| it.1));
    let is_only = |node: NodeId| it.flows.keys().all(|it| it.1 == node);
    let is_stopped =
        |node: &NodeId| view.nodes.get(node).is_some_and(|it| !it.is_up() || it.machine.paused);
    let stopped: Vec<NodeId> =
        view.newest().participants().iter().copied().filter(is_stopped).collect();
    match it.change {
        _ if !it.is_done && !stopped.is_empty() => {
            format!(
                "{}, but the change waits for {}.",
                news(view, &it.change),
                named(view, stopped.into_iter())
            )
        }
        _ if !it.is_agreed && !view.links.cuts.is_empty() => {
            format!("{}, but the change waits until both sides know.", news(view, &it.change))
        }
        _ if !it.is_agreed => {
            format!("{}. Keys move once every node knows.", news(view, &it.change))
        }
        _ if !it.is_done && it.moved() == 0 => {
            format!("{}. Keys can now move.", news(view, &it.change))
        }
        _ if !it.is_done => format!("{}. Keys travel to their new owners.", news(view, &it.change)),
        Change::Strategy(_) => {
            let [now, before] = [new, old].map(|ring| match share_range(ring) {
                [least, most] if least == most => format!("{most}%"),
                [least, most] => format!("{least}% to {most}%"),
            });
            format!("With the new tokens, nodes own {now} of the ring; before, {before}.")
        }
        Change::Replicas(n) if it.moved() == 0 => format!("N is now {n}. Nothing was copied."),
        Change::Replicas(n) => format!("N is now {n}, so {moved} were copied to the next nodes."),
        _ if it.moved() == 0 => "The ring has changed, and no stored key had to move.".into(),
        Change::Join(ref member) if member.weight > 1 => format!(
            "With weight {}, {} owns {}% of the ring, and took {moved}.",
            member.weight,
            view.name(member.node),
            share(new, member.node)
        ),
        Change::Join(dynamo_core::Member { node, .. }) | Change::Replace { new: node, .. }
            if is_only(node) =>
        {
            format!("{} got {moved} from {}. Nothing else moved.", view.name(node), givers())
        }
        Change::Leave(node) => format!("{} left. {moved} went to {}.", view.name(node), takers()),
        _ => format!("{moved} went from {} to {}.", givers(), takers()),
    }
}

fn change(view: &View, spread: &Spread, tellings: &[Telling]) -> String {
    let (Some(first), Some(last)) = (tellings.first(), tellings.last()) else {
        return news(view, &spread.change);
    };
    let is_running = |node: &NodeId| view.nodes[node].is_up() && !view.nodes[node].machine.paused;
    let name = view.name(last.node);
    match last.from {
        None => format!("An administrator tells {name}, and no other node."),
        _ if spread.uninformed.is_empty() => format!(
            "Gossip between random pairs reached every node in {}.",
            length(last.at.since(first.at))
        ),
        _ if !spread.uninformed.iter().any(is_running) => {
            format!(
                "Every running node knows, but not {}.",
                named(view, spread.uninformed.iter().copied())
            )
        }
        Some(from) => format!("{} gossips with {name}, which now knows too.", view.name(from)),
    }
}

fn health(view: &View, node: NodeId, beliefs: &[Belief]) -> String {
    let (name, is_up) = (view.name(node), view.nodes[&node].is_up());
    let suspecting = || beliefs.iter().filter(|it| it.is_down).map(|it| it.by);
    let (who, verb) = (named(view, suspecting()), if suspecting().count() == 1 { "s" } else { "" });
    match suspecting().count() {
        0 if is_up && beliefs.iter().any(|it| it.reason == Reason::Reply) => {
            format!("{name} has replied, so no node suspects it.")
        }
        0 if is_up => format!("No node suspects {name}."),
        0 if view.settings.config.detector == Detector::Phi => {
            format!("{name} is down. No node notices until its heartbeats are overdue.")
        }
        0 => format!("{name} is down, but no node notices until a request to it times out."),
        count if count == beliefs.len() && !is_up => format!("Every node suspects {name}."),
        _ if is_up => format!("{name} is running, but {who} suspect{verb} it after a timeout."),
        _ => format!("Failure detection is local: only {who} suspect{verb} {name}."),
    }
}
