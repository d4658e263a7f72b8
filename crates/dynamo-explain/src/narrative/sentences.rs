//! Hints, handoffs, repairs and transfers in words.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_analysis::effects::{Action, Effect};
use dynamo_analysis::writes::Fate;
use dynamo_core::{Key, RequestId, Store};
use dynamo_sim::{View, english};

use crate::phrases::Names;
use crate::steps::naming::{Naming, Style};
use crate::steps::obstacles::kept_copy;

/// More effects than this in one row are counted for each pair of nodes.
const MOST_LISTED: usize = 8;

/// The sentences for the effects of one row, whose name has the key in `focus`.
pub(super) fn of(view: &View, focus: Option<&Key>, effects: &[Effect]) -> Vec<String> {
    if effects.len() > MOST_LISTED {
        return counts(view, effects);
    }
    let (mut all, mut rest) = (Vec::new(), effects.to_vec());
    while !rest.is_empty() {
        let effect = rest.remove(0);
        let Effect { action, by, node, key, .. } = &effect;
        let is_deletion = |later: &Effect| {
            (later.action, later.by, later.node, &later.key)
                == (Action::HintDeleted, *by, *node, key)
        };
        if *action == Action::Handoff(Fate::Stored)
            && let Some(deletion) = rest.iter().position(is_deletion)
        {
            rest.remove(deletion);
            let what = named(view, focus, &effect, &effect.result);
            let (by, node) = (Names::of(view).endpoint(*by), view.name(*node));
            all.push(format!("Handoff complete: {node} has {what}, and {by} deletes its hint."));
        } else {
            if is_anti_entropy(&effect) {
                rest.retain(|later| {
                    (later.action, later.node, &later.key) != (*action, *node, key)
                });
            }
            all.push(sentence(view, &effect, &named(view, focus, &effect, &effect.puts)));
        }
    }
    all
}

/// Some versions of an effect's key, or else the key.
fn named(view: &View, focus: Option<&Key>, effect: &Effect, puts: &[RequestId]) -> String {
    let key = &effect.key;
    let letters = Naming::new(view, Style::Tombstones).name(key, puts);
    match effect.action {
        _ if puts.is_empty() => key.to_string(),
        Action::Transfer(_) | Action::AntiEntropy(_) | Action::CopyKept => key.to_string(),
        Action::LatePut => Naming { view, style: Style::Values, focus }.name(key, puts),
        _ if focus == Some(key) => letters,
        _ => format!("{letters} of {key}"),
    }
}

fn counts(view: &View, effects: &[Effect]) -> Vec<String> {
    let mut groups = BTreeMap::<_, Vec<&Effect>>::new();
    for effect in effects {
        // Several peers can bring a node the same key.
        let by = (!is_anti_entropy(effect)).then_some(effect.by);
        groups.entry((effect.action, by, effect.node, effect.store)).or_default().push(effect);
    }
    let sentences = groups.values().map(|group| {
        let keys: BTreeSet<&Key> = group.iter().map(|effect| &effect.key).collect();
        let what = match keys.len() {
            1 if group.len() == 1 || is_anti_entropy(group[0]) => group[0].key.to_string(),
            count if count == group.len() || is_anti_entropy(group[0]) => {
                english::counted(count, "key")
            }
            _ => format!("{} writes", group.len()),
        };
        sentence(view, group[0], &what)
    });
    sentences.collect()
}

fn is_anti_entropy(effect: &Effect) -> bool {
    matches!(effect.action, Action::AntiEntropy(_))
}

/// `what` names the versions or the keys.
fn sentence(view: &View, effect: &Effect, what: &str) -> String {
    let (by, node) = (Names::of(view).endpoint(effect.by), view.name(effect.node));
    let replica = if effect.by == effect.node.into() { "itself" } else { &node };
    let full = format!("{node}’s disk is full");
    match effect.action {
        Action::LatePut => format!("{by} stores {what} after all."),
        Action::Hint => format!("{by} stores {what} as a hint for {node}."),
        Action::Handoff(Fate::DiskFull) => format!("{by} cannot hand off {what}: {full}."),
        Action::Handoff(_) => format!("{by} delivers {what} to {node}."),
        Action::HintDeleted => {
            format!("{by} deletes its hint of {what}, which {node} has acknowledged.")
        }
        Action::HintRerouted => format!(
            "{by} deletes its hint of {what} for {node}, which it has passed on to other nodes."
        ),
        Action::ReadRepair(fate) => {
            let role = match effect.store {
                Store::Main => String::new(),
                Store::Hints(owner) => format!(", as the fallback for {}", view.name(owner)),
            };
            let setback = match fate {
                Some(Fate::Stored) => {
                    return format!("Read repair: {by} updates {replica} with {what}{role}.");
                }
                Some(Fate::Redundant) => ", which has caught up meanwhile".into(),
                Some(Fate::DiskFull) => format!(", but {full}"),
                Some(Fate::Lost) => ", but the message is lost".into(),
                None => String::new(),
            };
            format!("Read repair: {by} tries to write {what} to {replica}{setback}.")
        }
        Action::AntiEntropy(Fate::DiskFull) => {
            format!("Anti-entropy cannot repair {what}: {full}.")
        }
        Action::AntiEntropy(_) => format!("Anti-entropy repairs {what} on {node}."),
        Action::CopyKept => kept_copy(&by, what, &node),
        Action::Transfer(Fate::DiskFull) => format!("{by} cannot transfer {what}: {full}."),
        Action::Transfer(_) => format!("{by} transfers {what} to {node}."),
    }
}

/// Counts the effects of workloads that no row tells.
pub(super) fn totals(effects: &[Effect]) -> Option<String> {
    let mut counts = BTreeMap::<&str, u32>::new();
    for effect in effects {
        let noun = match effect.action {
            Action::Hint => "stored hint",
            Action::HintDeleted | Action::HintRerouted => "handoff",
            Action::ReadRepair(Some(Fate::Stored)) => "read repair",
            Action::ReadRepair(_) => "ineffective read repair",
            Action::AntiEntropy(Fate::Stored) => "anti-entropy repair",
            Action::LatePut
            | Action::Handoff(_)
            | Action::Transfer(_)
            | Action::AntiEntropy(_)
            | Action::CopyKept => continue,
        };
        *counts.entry(noun).or_default() += 1;
    }
    let parts: Vec<String> =
        counts.iter().rev().map(|(noun, count)| english::counted(*count, noun)).collect();
    (!parts.is_empty()).then(|| format!("The traffic also led to {}.", english::listed(&parts)))
}
