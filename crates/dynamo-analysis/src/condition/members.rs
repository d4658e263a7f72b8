//! Which nodes belong to the cluster.

use dynamo_core::membership::{Membership, Stage};
use dynamo_core::{Change, History, NodeId, Operation};
use dynamo_sim::View;

/// How a node relates to the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// It is on the ring, and stays there.
    Member,
    /// It is being added.
    Joining,
    /// It is on the ring, but is being taken off.
    Leaving,
    /// It was on the ring. It may still run, gossip and hand over keys.
    Left,
    /// Its addition was rejected or lost.
    Outsider,
}

impl Standing {
    /// The standing of a node in the newest membership of a view.
    pub fn of(view: &View, node: NodeId) -> Standing {
        let known = view.newest();
        let open = known.history.iter().filter(|(_, entry)| entry.stage != Stage::InEffect);
        let change = open
            .map(|(_, entry)| &entry.change)
            .find(|change| [change.node(), change.dead_node()].contains(&Some(node)));
        match (change, view.ring.member(node)) {
            (Some(Change::Join(_) | Change::Replace { .. }), None) => Standing::Joining,
            (Some(Change::Leave(_) | Change::Remove(_) | Change::Replace { .. }), Some(_)) => {
                Standing::Leaving
            }
            (_, Some(_)) => Standing::Member,
            (_, None) if is_just_added(view, node) => Standing::Joining,
            (_, None) if known.has_left(node) => Standing::Left,
            (_, None) => Standing::Outsider,
        }
    }
}

/// Whether a node's join has been ordered, but is not in the newest membership yet.
fn is_just_added(view: &View, node: NodeId) -> bool {
    // A new node starts at the instant of its command, before any member is told.
    let is_starting = view.nodes.get(&node).is_some_and(|state| {
        let is_new = state.is_up() && state.boots == 1 && !view.newest().has_left(node);
        is_new && state.timers.values().all(|(armed, _)| *armed == view.moment.time)
    });
    is_starting || is_ordered(view, &|change| change.joiner() == Some(node))
}

/// Whether some node has such a change that the newest membership lacks. It may still be storing
/// it, or be on the other side of a partition.
fn is_ordered(view: &View, is_such: &dyn Fn(&Change) -> bool) -> bool {
    let newest = &view.newest().history;
    let has_it = |history: &History| {
        history.iter().any(|(stamp, entry)| is_such(&entry.change) && newest.get(stamp).is_none())
    };
    let mut queued = view.nodes.values().flat_map(|state| state.disk_queue.values());
    queued.any(|(_, it, _)| matches!(it, Operation::Keep { history } if has_it(history)))
        || view.nodes.keys().any(|node| has_it(&view.membership(*node).history))
}

/// Whether a node is out of the cluster, and will hand nothing over: it is down or empty. Its disk
/// then counts for nothing.
pub fn has_departed(view: &View, node: NodeId) -> bool {
    let Some(state) = view.nodes.get(&node) else { return false };
    if state.is_up() && !state.disk.is_empty() {
        return false;
    }
    let newest = view.newest();
    let is_over =
        |known: &Membership| known.has_left(node) && !known.participants().contains(&node);
    // The node may be the only one to know that it has left, and the members then wait for it.
    let mut members = newest.ring.members().iter();
    let has_left = is_over(newest) && members.any(|it| is_over(view.membership(it.node)));
    let is_removed =
        || newest.is_removed(node) || is_ordered(view, &|change| change.dead_node() == Some(node));
    has_left || !state.is_up() && is_removed()
}

/// All nodes that have departed.
pub(crate) fn departed(view: &View) -> Vec<NodeId> {
    view.nodes.keys().copied().filter(|node| has_departed(view, *node)).collect()
}
