//! What a message or a disk operation belongs to: a client's request, a background task of a node,
//! or a client's question for the ring.

use core::fmt;

use serde::{Deserialize, Serialize};

use super::{Boot, ClientId, Key, NodeId, RequestId, Slot};

/// The purpose of a background task.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum TaskKind {
    /// Ask a suspected node whether it is back (4.8.3).
    Probe(NodeId),
    /// Deliver a hint to its owner (4.6).
    Handoff {
        /// The owner of the hint.
        owner: NodeId,
        /// The key.
        key: Key,
    },
    /// Find out whether the tombstone of this key may be erased.
    Reap(Key),
    /// Reconcile the membership history with a peer (4.8.1).
    Gossip(NodeId),
    /// Ask a new owner whether it wants its ranges (4.9).
    Ranges(NodeId),
    /// Copy a key to its new owner (4.9).
    Transfer {
        /// The new owner.
        to: NodeId,
        /// The key.
        key: Key,
    },
    /// Copy a misplaced replica or hint to a node where it belongs (4.9).
    Return {
        /// That node.
        to: NodeId,
        /// The misplaced slot.
        slot: Slot,
    },
    /// Compare Merkle trees with a peer (4.7).
    Exchange(NodeId),
    /// Repair a key that differs from a peer's (4.7).
    Repair {
        /// The peer.
        peer: NodeId,
        /// The key.
        key: Key,
    },
    /// Send a heartbeat to a node that seems up (4.8.3).
    Heartbeat(NodeId),
}

impl TaskKind {
    /// The key of a task that concerns one key.
    pub fn key(&self) -> Option<&Key> {
        match self {
            TaskKind::Handoff { key, .. }
            | TaskKind::Reap(key)
            | TaskKind::Repair { key, .. }
            | TaskKind::Transfer { key, .. } => Some(key),
            TaskKind::Return { slot, .. } => Some(&slot.key),
            TaskKind::Probe(_)
            | TaskKind::Heartbeat(_)
            | TaskKind::Exchange(_)
            | TaskKind::Gossip(_)
            | TaskKind::Ranges(_) => None,
        }
    }
}

/// A background task of a node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Task {
    /// The process that runs the task.
    pub boot: Boot,
    /// Its purpose.
    pub kind: TaskKind,
    /// Tells apart the tasks of one kind in one process, from 1.
    pub firing: u32,
}

/// A client's question for the ring (6.4).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Poll {
    /// The client.
    pub client: ClientId,
    /// The client's own number for the question, from 1.
    pub number: u32,
}

/// What a message or a disk operation belongs to. Every message of a run has a distinct name that
/// contains its subject, so no event needs a running number.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Subject {
    /// A client's request.
    Request(RequestId),
    /// A background task of a node.
    Task(Task),
    /// A client's question for the ring.
    Poll(Poll),
}

impl Subject {
    /// Whether this is a background task.
    pub(crate) fn is_task(&self) -> bool {
        matches!(self, Subject::Task(_))
    }

    /// Whether this repairs a key that differs from a peer's (4.7).
    pub(crate) fn is_repair(&self) -> bool {
        matches!(self, Subject::Task(Task { kind: TaskKind::Repair { .. }, .. }))
    }
}

impl From<RequestId> for Subject {
    fn from(request: RequestId) -> Self {
        Subject::Request(request)
    }
}

impl From<Task> for Subject {
    fn from(task: Task) -> Self {
        Subject::Task(task)
    }
}

impl From<Poll> for Subject {
    fn from(poll: Poll) -> Self {
        Subject::Poll(poll)
    }
}

impl fmt::Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Task { boot, kind, firing } = match self {
            Subject::Request(request) => return request.fmt(f),
            Subject::Poll(Poll { client, number }) => return write!(f, "{client}.poll.{number}"),
            Subject::Task(task) => task,
        };
        write!(f, "{}.", boot.node)?;
        match kind {
            TaskKind::Probe(node) => write!(f, "probe.{node}.{firing}"),
            TaskKind::Heartbeat(node) => write!(f, "heartbeat.{node}.{firing}"),
            TaskKind::Reap(key) => write!(f, "reap.{firing}.{key}"),
            TaskKind::Handoff { owner, key } => write!(f, "handoff.{owner}.{firing}.{key}"),
            TaskKind::Exchange(peer) => write!(f, "exchange.{peer}.{firing}"),
            TaskKind::Repair { peer, key } => write!(f, "repair.{peer}.{firing}.{key}"),
            TaskKind::Gossip(peer) => write!(f, "gossip.{peer}.{firing}"),
            TaskKind::Ranges(to) => write!(f, "ranges.{to}.{firing}"),
            TaskKind::Transfer { to, key } => write!(f, "transfer.{to}.{firing}.{key}"),
            TaskKind::Return { to, slot: Slot { store, key } } => {
                write!(f, "return.{to}.{firing}.{store}{key}")
            }
        }
    }
}
