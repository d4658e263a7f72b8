//! Whether the cluster has finished reacting to a membership change or a recovery.

use dynamo_core::{NodeId, Operation, Store};
pub(crate) use dynamo_sim::reach::{are_connected, is_running, unreachable};
use dynamo_sim::script::Setting;
use dynamo_sim::{Command, View};

/// Whether a running member has yet to complete a membership change.
pub fn is_changing(view: &View) -> bool {
    let newest = view.newest();
    let lags = |node: NodeId| {
        let known = view.membership(node);
        known.pending.is_some() || known.history.len() < newest.history.len()
    };
    newest.ring.members().iter().any(|it| is_running(view, it.node) && lags(it.node))
}

/// Whether a membership change lacks some nodes, and gossip has told all the others.
pub(crate) fn is_stalled(view: &View) -> bool {
    let (newest, missing) = (view.newest(), unreachable(view));
    let knows = |node: NodeId| view.membership(node).history.len() >= newest.history.len();
    !missing.is_empty() && newest.participants().iter().all(|it| missing.contains(it) || knows(*it))
}

/// Whether a running node still stores a key that has moved to other nodes.
pub(crate) fn has_moved_keys(view: &View) -> bool {
    view.nodes.iter().filter(|(id, _)| is_running(view, **id)).any(|(id, node)| {
        let mut replicas = node.disk.keys().filter(|slot| slot.store == Store::Main);
        replicas.any(|slot| !view.membership(*id).keeps(*id, &slot.key))
    })
}

/// Whether a node still suspects a reachable node, or has a hint for one.
pub(crate) fn is_recovering(view: &View) -> bool {
    view.nodes.iter().any(|(id, node)| {
        let mut peers = node.hints().map(|(owner, ..)| owner).chain(node.suspects.keys().copied());
        peers.any(|peer| are_connected(view, *id, peer))
    })
}

/// Whether a disk is about to change a replica or a hint.
pub(crate) fn is_writing(view: &View) -> bool {
    let mut queued = view.nodes.values().flat_map(|it| it.disk_queue.values());
    queued.any(|it| matches!(it.1, Operation::Update { .. } | Operation::Merge { .. }))
}

/// Whether a command is meant to follow the membership change that is in progress.
pub(crate) fn depends_on_membership(view: &View, command: &Command) -> bool {
    matches!(command, Command::Membership { .. }) || check_quorum(view, command).is_err()
}

fn required_replicas(command: &Command) -> Option<u8> {
    match command {
        Command::Set(Setting::R(count) | Setting::W(count)) => Some(*count),
        Command::Set(Setting::Mode(mode)) => Some(mode.primaries(1)),
        Command::Operation(operation) => operation.needed,
        _ => None,
    }
}

/// Checks that a command does not rely on an N that has been requested but is not in effect.
///
/// # Errors
///
/// A message that says which N still applies.
pub(crate) fn check_quorum(view: &View, command: &Command) -> Result<(), String> {
    let requested = view.settings.quorum.n();
    let members = view.ring.members().iter().filter(|it| is_running(view, it.node));
    let in_effect = members.map(|it| view.membership(it.node).ring.replicas(view.founding.n()));
    match (required_replicas(command), in_effect.min()) {
        (Some(required), Some(n)) if n < required && required <= requested => Err(format!(
            "N = {requested} is not in effect on all nodes yet. Until it is, choose at most {n}."
        )),
        _ => Ok(()),
    }
}
