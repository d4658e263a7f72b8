//! Names or counts the effects of a row, for the sentences that the captions have too.

use std::collections::{BTreeMap, BTreeSet};

use dynamo_analysis::effects::{Action, Effect};
use dynamo_analysis::writes::Fate;
use dynamo_core::{Key, Store};
use dynamo_sim::{View, english};

use crate::phrases::Names;
use crate::steps::naming::{Naming, Style};
use crate::steps::obstacles::kept_copy;
use crate::steps::writes::{
    ReadRepairWords, RepairTarget, WriteWords, anti_entropy_refused, late_put, synchronized_on,
};

/// More effects than this in one row are counted for each pair of nodes.
const MOST_LISTED: usize = 8;

/// The sentences for the effects of one row, whose name has the key in `focus`.
pub(super) fn of(view: &View, focus: Option<&Key>, effects: &[Effect]) -> Vec<String> {
    // The sentence about a late put has no room for a count.
    let has_late_put = effects.iter().any(|effect| matches!(effect.action, Action::LatePut(_)));
    if effects.len() > MOST_LISTED && !has_late_put {
        return counts(view, effects);
    }
    let mut told: Vec<&Effect> = Vec::new();
    for effect in effects {
        // Several peers can bring a node the same key.
        let is_same = |earlier: &&Effect| {
            (earlier.action, earlier.node, &earlier.key)
                == (effect.action, effect.node, &effect.key)
        };
        if !(is_anti_entropy(effect) && told.iter().any(is_same)) {
            told.push(effect);
        }
    }
    told.iter().map(|effect| sentence(view, effect, &named(view, focus, effect), 1)).collect()
}

/// The versions of an effect's key, or else the key.
fn named(view: &View, focus: Option<&Key>, effect: &Effect) -> String {
    let Effect { key, puts, .. } = effect;
    let letters = Naming::new(view, Style::Tombstones).name(key, puts);
    match effect.action {
        _ if puts.is_empty() => key.to_string(),
        Action::Transfer(_) | Action::AntiEntropy(_) | Action::CopyKept => key.to_string(),
        Action::LatePut(_) => Naming { view, style: Style::Values, focus }.name(key, puts),
        _ if focus == Some(key) => letters,
        _ => format!("{letters} of {key}"),
    }
}

fn counts(view: &View, effects: &[Effect]) -> Vec<String> {
    let mut groups = BTreeMap::<_, Vec<&Effect>>::new();
    for effect in effects {
        // Several peers can bring a node the same key.
        let by = (!is_anti_entropy(effect)).then_some(effect.by);
        let kind = (effect.action, by, effect.node, effect.store, effect.sender_keeps_key);
        groups.entry(kind).or_default().push(effect);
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
        sentence(view, group[0], &what, group.len())
    });
    sentences.collect()
}

fn is_anti_entropy(effect: &Effect) -> bool {
    matches!(effect.action, Action::AntiEntropy(_))
}

/// `what` names the versions or the keys of so many effects like this one.
fn sentence(view: &View, effect: &Effect, what: &str, count: usize) -> String {
    let by = &Names::of(view).endpoint(effect.by);
    let node = &view.name(effect.node);
    let words = WriteWords { by, node, what, count };
    match effect.action {
        Action::LatePut(client) => late_put(by, client, what),
        Action::Hint => words.hint(),
        Action::Handoff(fate) => words.handoff(Some(fate)),
        Action::HintDeleted(fate) => words.handoff_complete(fate == Fate::Redundant),
        Action::HintRerouted => words.hint_redirected(),
        Action::ReadRepair(fate) => {
            let target = match effect.store {
                Store::Hints(owner) => RepairTarget::Fallback(view.name(owner)),
                Store::Main if effect.by == effect.node.into() => RepairTarget::Own,
                Store::Main => RepairTarget::Other,
            };
            ReadRepairWords { by, stale: node, target, what: Some(what) }.sentence(fate)
        }
        Action::AntiEntropy(Fate::DiskFull) => anti_entropy_refused(&format!("{what} on {node}")),
        // Without a picture, only the name tells which node of an exchange has changed.
        Action::AntiEntropy(_) => synchronized_on(what, node) + ".",
        Action::CopyKept => kept_copy(by, what, node),
        Action::Transfer(fate) => words.transfer(Some(fate), effect.sender_keeps_key),
    }
}

/// Counts the effects of workloads that no row tells.
pub(super) fn totals(effects: &[Effect]) -> Option<String> {
    let mut counts = BTreeMap::<&str, u32>::new();
    for effect in effects {
        let noun = match effect.action {
            Action::Hint => "stored hint",
            Action::HintDeleted(_) | Action::HintRerouted => "handoff",
            Action::ReadRepair(Some(Fate::Stored)) => "read repair",
            Action::ReadRepair(_) => "ineffective read repair",
            Action::AntiEntropy(Fate::Stored) => "anti-entropy repair",
            Action::LatePut(_)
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
