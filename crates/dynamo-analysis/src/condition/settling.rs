//! Whether the cluster has finished reacting to a membership change or a recovery.

use dynamo_core::{NodeId, Operation, Store};
use dynamo_sim::View;
use dynamo_sim::reach::{are_connected, is_running, unreachable};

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
pub fn is_stalled(view: &View) -> bool {
    let (newest, missing) = (view.newest(), unreachable(view));
    let knows = |node: NodeId| view.membership(node).history.len() >= newest.history.len();
    !missing.is_empty() && newest.participants().iter().all(|it| missing.contains(it) || knows(*it))
}

/// Whether a running node still stores a key that has moved to other nodes.
pub fn has_moved_keys(view: &View) -> bool {
    view.nodes.iter().filter(|(id, _)| is_running(view, **id)).any(|(id, node)| {
        let mut replicas = node.disk.keys().filter(|slot| slot.store == Store::Main);
        replicas.any(|slot| !view.membership(*id).keeps(*id, &slot.key))
    })
}

/// Whether a node still suspects a reachable node, or has a hint for one.
pub fn is_recovering(view: &View) -> bool {
    view.nodes.iter().any(|(id, node)| {
        let mut peers = node.hints().map(|(owner, ..)| owner).chain(node.suspects.keys().copied());
        peers.any(|peer| are_connected(view, *id, peer))
    })
}

/// Whether a disk is about to change a replica or a hint.
pub fn is_writing(view: &View) -> bool {
    let mut queued = view.nodes.values().flat_map(|it| it.disk_queue.values());
    queued.any(|it| matches!(it.1, Operation::Update { .. } | Operation::Merge { .. }))
}
