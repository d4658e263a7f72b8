//! The steps of the chapters about the whole cluster. A step is done once the script has its command,
//! so it does not matter whether Next or the user has given it.

use dynamo_core::{Change, NodeId, Strategy};
use dynamo_sim::Command;

use super::facts::Facts;
use super::{C1, Mechanism, Suggestion, TourStep, get, put, restart};
use crate::commands::presets::Preset;
use crate::tour::prediction::Prediction;

/// Enough keys for a node's count to follow its share of the ring.
const KEYS: u16 = 96;
const TOKENS: u16 = 32;

fn preset(label: impl Into<String>, question: &'static str, preset: Preset) -> Option<Suggestion> {
    Some(Suggestion::with(label, question, TourStep::Preset(preset)))
}

/// How many membership changes of a kind the script has.
fn changes(facts: &Facts, is_kind: fn(&Change) -> bool) -> usize {
    facts.commands(&|it| matches!(it, Command::Membership { change, .. } if is_kind(change)))
}

/// Hashing with one replica of each key and one token for each node, then virtual nodes.
pub(super) fn scaling(facts: &Facts) -> Option<Suggestion> {
    if let Some(node) = facts.down().first() {
        return Some(Suggestion { mechanism: None, ..restart(facts, *node) });
    }
    let view = facts.view;
    let (members, n) = (view.ring.members(), view.quorum().n());
    let departures = changes(facts, |it| matches!(it, Change::Leave(_) | Change::Remove(_)));
    // The newest member stays, since it has just taken its keys.
    let leaver =
        members.iter().nth_back(1).map(|it| it.node).filter(|_| members.len() > 3.max(n.into()));
    let remove = |node: NodeId, question| {
        preset(format!("remove {}", view.name(node)), question, Preset::RemoveNode(node))
    };
    match leaver {
        _ if view.minted.len() < KEYS.into() => Some(Suggestion::with(
            format!("add {KEYS} keys"),
            "Which node stores which key?",
            TourStep::AddKeys(KEYS),
        )),
        _ if changes(facts, |it| matches!(it, Change::Join(_))) == 0 => {
            Some(preset("add a node", "", Preset::AddNode)?.asking(Some(Prediction::Moved)))
        }
        Some(node) if departures == 0 => remove(node, "When a node leaves, who inherits its keys?"),
        _ if changes(facts, |it| matches!(it, Change::Strategy(Strategy::RandomRanges { .. })))
            == 0 =>
        {
            let question = "What if each node has many positions instead of one?";
            preset(format!("use {TOKENS} tokens each"), question, Preset::Tokens(TOKENS))
        }
        Some(node) if departures == 1 => remove(node, "Who inherits a node’s keys now?"),
        _ => None,
    }
}

/// A join spreads. Then a node crashes, and only the coordinator of a put notices. A last get sums up.
pub(super) fn gossip(facts: &Facts) -> Option<Suggestion> {
    if let Some(node) = facts.down().first() {
        let is_noticed = facts.view.nodes.values().any(|it| it.suspects.contains_key(node));
        let is_asked = facts.primaries.contains(node) && facts.can_serve(C1);
        let step = restart(facts, *node);
        return Some(match is_asked && !is_noticed && !facts.has_written_since_crash() {
            true => put(facts, C1, "").asking(Some(Prediction::Noticed)),
            false if is_noticed => {
                Suggestion { question: "How does a suspicion end?", mechanism: None, ..step }
            }
            false => Suggestion { mechanism: None, ..step },
        });
    }
    if changes(facts, |_| true) == 0 {
        return preset("add a node", "How does everybody learn of a new node?", Preset::AddNode);
    }
    if facts.commands(&|it| matches!(it, Command::Crash(_))) > 0 {
        let step = Suggestion {
            label: "read the basket once more".into(),
            ..get(facts, C1, "So what is all this good for?")
        };
        return (!facts.has_read_since(facts.last_crash()))
            .then(|| step.showing(Mechanism::Summary));
    }
    let node = *facts.primaries.last()?;
    let label = format!("crash {}", facts.view.name(node));
    Some(Suggestion::new(label, "Who notices a crash?", Command::Crash(node)))
}
