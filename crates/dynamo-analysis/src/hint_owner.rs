//! The primary that a message is meant for.

use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::{Message, NodeId, Store};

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
