//! The steps of the chapters about the whole cluster. A step is done once the script has its command,
//! so it does not matter whether Next or the user has given it.

use dynamo_core::collections::sorted;
use dynamo_core::{Change, NodeId, Strategy};
use dynamo_sim::Command;

use super::facts::Facts;
use super::{C1, Step, Suggestion, names, put, restart, text};
use crate::run::presets::Preset;

/// Enough keys for a node's count to follow its share of the ring.
const KEYS: u16 = 96;
const TOKENS: u16 = 32;

fn step(label: impl Into<String>, purpose: &'static str, step: Step) -> Option<Suggestion> {
    Some(Suggestion::with(label, purpose, step))
}

/// How many membership changes of a kind the script has.
fn changes(facts: &Facts, is_kind: fn(&Change) -> bool) -> usize {
    facts.commands(&|it| matches!(it, Command::Membership { change, .. } if is_kind(change)))
}

fn crashes(facts: &Facts) -> usize {
    facts.commands(&|it| matches!(it, Command::Crash(_)))
}

fn for_all(
    facts: &Facts,
    verb: &str,
    nodes: &[NodeId],
    command: fn(NodeId) -> Command,
    purpose: &'static str,
) -> Option<Suggestion> {
    let names =
        if nodes.len() > 2 { format!("{} nodes", nodes.len()) } else { names(facts, nodes) };
    step(format!("{verb} {names}"), purpose, Step::Do(nodes.iter().copied().map(command).collect()))
}

/// Hashing with one replica of each key, then virtual nodes, weights, replication and an outage.
pub(super) fn scaling(facts: &Facts) -> Option<Suggestion> {
    let (view, down) = (facts.view, facts.down());
    let (members, n) = (view.ring.members(), view.settings.quorum.n());
    if let Some(node) = down.first() {
        if n > 1 && crashes(facts) == 1 {
            if !facts.has_written_since_crash_to_any_key() {
                let purpose = "Fallbacks keep hints for the node that is down.";
                return step("write 24 more keys", purpose, Step::AddKeys(24));
            }
            // The other replicas of a key that the node has.
            let mut lists = view.minted.keys().map(|key| view.primaries(key));
            if let Some(mut others) = lists.find(|it| it.contains(node) && it.len() < members.len())
            {
                others.retain(|it| !down.contains(it));
                let purpose = "What if all replicas of a key are down at once?";
                if !others.is_empty() {
                    return for_all(facts, "crash", &sorted(others), Command::Crash, purpose);
                }
            }
        }
        let purpose = "A node that returns still has its keys, and gets the writes that it missed.";
        return match down.iter().all(|it| view.nodes.get(it).is_some_and(|it| !it.is_up())) {
            true => for_all(facts, "restart", &down, Command::Restart, purpose),
            false => Some(Suggestion { purpose, mechanism: None, ..restart(facts, *node) }),
        };
    }
    let preset = |label: &str, purpose, preset| step(label, purpose, Step::Preset(preset));
    let departures = changes(facts, |it| matches!(it, Change::Leave(_) | Change::Remove(_)));
    // The newest member stays, since it has just taken its keys.
    let leaver =
        members.iter().nth_back(1).map(|it| it.node).filter(|_| members.len() > 3.max(n.into()));
    let remove = |node: NodeId, purpose| {
        preset(&format!("remove {}", view.name(node)), purpose, Preset::RemoveNode(node))
    };
    match leaver {
        _ if view.minted.len() < KEYS.into() => {
            step(format!("add {KEYS} keys"), text::KEYS, Step::AddKeys(KEYS))
        }
        _ if changes(facts, |it| matches!(it, Change::Join(_))) == 0 => {
            preset("add a node", text::JOIN, Preset::AddNode)
        }
        Some(node) if departures == 0 => remove(node, "When a node leaves, who inherits its keys?"),
        _ if changes(facts, |it| matches!(it, Change::Strategy(Strategy::RandomRanges { .. })))
            == 0 =>
        {
            preset(&format!("use {TOKENS} tokens each"), text::TOKENS, Preset::Tokens(TOKENS))
        }
        Some(node) if departures == 1 => {
            remove(node, "With many tokens, who inherits a node’s keys now?")
        }
        _ if changes(facts, |it| matches!(it, Change::Join(it) if it.weight > 1)) == 0 => preset(
            "add a large node",
            "A node of weight 2 gets twice as many tokens.",
            Preset::AddLargeNode,
        ),
        _ if n == 1 && members.len() >= 3 => preset(
            "keep 3 replicas",
            "With N = 3 replicas, the next two nodes store each key too.",
            Preset::Replicas(3),
        ),
        _ if crashes(facts) == 0 && members.len() > n.into() => {
            let node = members[members.len() / 2].node;
            for_all(
                facts,
                "crash",
                &[node],
                Command::Crash,
                "With several replicas, a crash loses no key.",
            )
        }
        _ => None,
    }
}

/// A join spreads. Then a node crashes, and only the coordinator of a put notices.
pub(super) fn gossip(facts: &Facts) -> Option<Suggestion> {
    if let Some(node) = facts.down().first() {
        let is_noticed = facts.view.nodes.values().any(|it| it.suspects.contains_key(node));
        let is_asked = facts.primaries.contains(node) && facts.can_serve(C1);
        return Some(match is_asked && !is_noticed && !facts.has_written_since_crash() {
            true => Suggestion {
                purpose: "A node suspects another only when a request to it times out.",
                ..put(facts, C1, None)
            },
            false => Suggestion {
                purpose: "Nodes ping those that they suspect. A reply ends the suspicion.",
                mechanism: None,
                ..restart(facts, *node)
            },
        });
    }
    if changes(facts, |_| true) == 0 {
        return step("add a node", text::GOSSIP, Step::Preset(Preset::AddNode));
    }
    let node = *facts.primaries.last().filter(|_| crashes(facts) == 0)?;
    for_all(facts, "crash", &[node], Command::Crash, "Nothing announces a crash. Who notices it?")
}
