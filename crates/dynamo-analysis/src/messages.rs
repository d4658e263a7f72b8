//! The node or the request that a message is meant for.

use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::message::MessageName;
use dynamo_core::{Endpoint, Message, NodeId, Store};
use dynamo_sim::View;
use dynamo_sim::trace::Access;
use dynamo_sim::view::Flight;

/// Whom a message's content belongs to, if it is a hint: on its way to the fallback that keeps it,
/// or home to its owner.
pub fn hint_owner(message: &Message) -> Option<NodeId> {
    let write = message.as_write()?;
    match (&write.slot.store, &write.subject) {
        (Store::Hints(owner), _) => Some(*owner),
        (Store::Main, Subject::Task(task)) => match &task.kind {
            TaskKind::Handoff { owner, .. } => Some(*owner),
            TaskKind::Return { to, .. } | TaskKind::Transfer { to, .. } => Some(*to),
            TaskKind::Probe(_)
            | TaskKind::Heartbeat(_)
            | TaskKind::Reap(_)
            | TaskKind::Exchange(_)
            | TaskKind::Repair { .. }
            | TaskKind::Gossip(_)
            | TaskKind::Ranges(_) => None,
        },
        (Store::Main, Subject::Request(_) | Subject::Poll(_)) => None,
    }
}

/// The running replica that a held write is meant for.
pub fn behind_held(view: &View, flight: &Flight) -> Option<NodeId> {
    let Endpoint::Node(node) = flight.name.to else { return None };
    let is_replica = flight.message.as_write()?.slot.store == Store::Main;
    (is_replica && view.nodes.get(&node)?.is_up()).then_some(node)
}

/// Whether a message belongs to a client's get.
pub fn is_of_get(view: &View, name: &MessageName) -> bool {
    let Subject::Request(id) = &name.subject else { return false };
    view.requests.get(id).is_some_and(|it| matches!(it.started.access, Access::Get { .. }))
}
