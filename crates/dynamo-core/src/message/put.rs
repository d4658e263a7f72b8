//! The messages of a write (paper 4.5, 4.6); `node/put.rs` shows their order.

use serde::{Deserialize, Serialize};

use super::Refusal;
use crate::id::{Key, NodeId, RequestId, Slot, Subject, Value};
use crate::quorum::Strictness;
use crate::versions::Versions;
use crate::wire::ContextToken;

/// A client writes or deletes a key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Put {
    /// The name of the request.
    pub request: RequestId,
    /// The key.
    pub key: Key,
    /// The new value; none deletes the key.
    pub value: Option<Value>,
    /// The versions that the client has read and that this write replaces.
    pub context: ContextToken,
    /// W for this write, from 1 to N.
    pub needed: u8,
    /// Whether fallbacks may acknowledge.
    pub strictness: Strictness,
    /// How the request came to this node.
    pub hop: Hop,
}

/// Whether a put comes from its client or was forwarded. Clients always send [`Hop::Direct`], and
/// hosts pass it on unchanged. A forwarded request is not forwarded again (INV-C1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Hop {
    /// From the client.
    Direct,
    /// Forwarded by a node that does not coordinate it.
    HandedOn {
        /// The node that forwarded it.
        by: NodeId,
    },
}

/// The result of a write, to the client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutReply {
    /// The request.
    pub request: RequestId,
    /// Its key.
    pub key: Key,
    /// The result.
    pub outcome: PutOutcome,
}

/// The result of a write, as far as its coordinator can know it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PutOutcome {
    /// W replicas have the write. The context covers what the client sent and this write. It must
    /// not cover a sibling that the client has not read.
    Stored(ContextToken),
    /// No replica has the write, and none will get it.
    Failed(Refusal),
    /// Too few replicas acknowledged in time. The write may be stored, and may be read at any later
    /// time (P14).
    Unknown {
        /// How many acknowledged.
        answers: u8,
        /// W.
        needed: u8,
    },
}

/// A replica merges these versions into what it has. Puts, hints, repair and transfers all write
/// in this way, so a write never overwrites.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Write {
    /// The request or task that needs it.
    pub subject: Subject,
    /// The replica's own store, or its hints for an unreachable primary.
    pub slot: Slot,
    /// The versions to merge.
    pub versions: Versions,
}

/// A replica has merged the versions of a [`Write`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WriteAck {
    /// The subject of the write.
    pub subject: Subject,
    /// The slot of the write.
    pub slot: Slot,
}
