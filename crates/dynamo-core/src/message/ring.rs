//! The answer to a client's question for the ring (paper 6.4); `node/client_routing.rs` shows the order of
//! the messages.

use alloc::boxed::Box;

use serde::{Deserialize, Serialize};

use crate::id::Poll;
use crate::ring::RingCopy;

/// A node tells a client's library its ring.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RingReply {
    /// The question.
    pub poll: Poll,
    /// The node's ring.
    pub ring: Box<RingCopy>,
}
