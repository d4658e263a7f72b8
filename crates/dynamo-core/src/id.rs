//! Names of nodes, clients, requests, background tasks and stored replicas.

mod subject;
mod text;

use core::fmt;

use serde::{Deserialize, Serialize};

pub(crate) use subject::Poll;
pub use subject::{Subject, Task, TaskKind};
pub use text::{Key, MAX_KEY_BYTES, MAX_VALUE_BYTES, MAX_ZONE_BYTES, TooLong, Value, Zone};

/// A storage node, shown as `n1`, `n2`, ...
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct NodeId(pub u16);

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "n{}", self.0)
    }
}

/// A client, shown as `c1`, `c2`, ...
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ClientId(pub u16);

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "c{}", self.0)
    }
}

/// The sender or receiver of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Endpoint {
    /// A storage node.
    Node(NodeId),
    /// A client.
    Client(ClientId),
}

impl fmt::Display for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Endpoint::Node(node) => node.fmt(f),
            Endpoint::Client(client) => client.fmt(f),
        }
    }
}

impl From<NodeId> for Endpoint {
    fn from(node: NodeId) -> Self {
        Endpoint::Node(node)
    }
}

impl From<ClientId> for Endpoint {
    fn from(client: ClientId) -> Self {
        Endpoint::Client(client)
    }
}

/// One operation of one client, shown as `c1.2`: the client's second operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct RequestId {
    /// The client.
    pub client: ClientId,
    /// A number that this client never uses for another request, even after a restart; not the
    /// kind of operation. [`RequestIds`](crate::host::RequestIds) issues them.
    pub operation: u32,
}

impl fmt::Display for RequestId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.client, self.operation)
    }
}

/// Identifies one start of a node. It is part of each dot (version ID) that the process issues, so
/// a restarted node never repeats one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Boot {
    /// The node that started.
    pub node: NodeId,
    /// A random number that differs at every start of this node.
    pub nonce: u64,
}

/// One of the stores of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Store {
    /// The node's own replicas.
    Main,
    /// Hints: replicas that the node keeps until this owner is back (4.6).
    Hints(NodeId),
}

impl fmt::Display for Store {
    /// The beginning of a name: empty for the main store, `n3.` for hints.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Store::Main => Ok(()),
            Store::Hints(owner) => write!(f, "{owner}."),
        }
    }
}

/// The place of one replica on a disk: a key in a store.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Slot {
    /// The store.
    pub store: Store,
    /// The key.
    pub key: Key,
}
