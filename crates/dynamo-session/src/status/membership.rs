//! The membership change that is unfinished, and the nodes that have left.

use dynamo_core::{Change, Membership, NodeId};
use dynamo_scene::members::change_named;
use dynamo_scene::words::Names;
use dynamo_sim::{Command, View};
use dynamo_words as say;

use super::{Concern, Problem, Remedy, named};
use crate::commands::offers::is_offered;
use crate::trace::cluster::unreachable;
use crate::trace::shared::SharedRun;
use crate::words::capital;

/// Whether a node is out of the cluster, and will hand nothing over: it is down or empty.
pub fn has_departed(view: &View, id: NodeId) -> bool {
    let (newest, Some(node)) = (view.newest(), view.nodes.get(&id)) else { return false };
    let has_left = newest.has_left(id) && !newest.participants().contains(&id);
    if node.is_up() {
        return has_left && node.disk.is_empty();
    }
    // Across a partition, only a few nodes may know of a removal.
    let knows_more = |known: &Membership| {
        known.history.iter().any(|(stamp, entry)| {
            entry.change.dead_node() == Some(id) && newest.history.get(stamp).is_none()
        })
    };
    has_left
        || newest.is_removed(id)
        || view.nodes.keys().any(|it| knows_more(view.membership(*it)))
}

/// The change that no node has completed. One that a node has only missed or forgotten is over.
fn unfinished(view: &View) -> Option<&Change> {
    let newest = view.newest();
    let pending = newest.pending.as_ref()?;
    let has_completed =
        |known: &Membership| known.pending.is_none() && known.history.len() >= newest.history.len();
    (!view.nodes.keys().any(|node| has_completed(view.membership(*node))))
        .then_some(&pending.change)
}

/// The change that is blocked when the next click applies, or else the one in the picture.
pub(super) fn change(run: &SharedRun, in_turn: &View, on_screen: &View) -> Option<Problem> {
    blocked(run, in_turn).or_else(|| {
        let change = change_named(unfinished(on_screen)?, Names::of(on_screen));
        Some(Problem::new(Concern::Changing, say::controls::in_progress(change), ""))
    })
}

fn blocked(run: &SharedRun, view: &View) -> Option<Problem> {
    let change = unfinished(view)?;
    let mut missing = unreachable(view);
    let is_full = |id: &NodeId| view.nodes.get(id).is_some_and(|node| node.machine.full);
    // A full disk can still give keys away.
    let pending = view.newest().pending.as_ref()?;
    for (giver, receiver) in pending.moves.keys() {
        if !pending.given.contains(giver) && is_full(receiver) && !missing.contains(receiver) {
            missing.push(*receiver);
        }
    }
    if missing.is_empty() {
        return None;
    }
    let (subject, detail) = match change {
        Change::Replicas(n) => {
            let in_effect = view.ring.replicas(view.founding.n());
            (format!("N = {n}"), format!("Until then, requests use N = {in_effect}."))
        }
        _ => (
            capital(&change_named(change, Names::of(view))),
            "Every member must take part, or be removed.".into(),
        ),
    };
    let removal = |&id: &NodeId| {
        view.nodes.get(&id).filter(|node| !node.is_up())?;
        let command = Command::Membership { change: Change::Remove(id), via: None };
        is_offered(run, view, &command)
            .then(|| Remedy::new(format!("Remove {}", view.name(id)), command))
    };
    Some(Problem {
        concern: Concern::Blocked,
        headline: format!("{subject} is waiting for {}.", named(view, &missing)),
        detail,
        remedies: missing.iter().rev().find_map(removal).into_iter().collect(),
    })
}
