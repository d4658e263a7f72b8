//! What goes into a node and what comes out: one [`Input`], a list of [`Effect`]s.

use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

pub(crate) use crate::fact::Fact;
pub use crate::message::Refusal;

use crate::id::{Endpoint, NodeId, RequestId};
use crate::membership::{Change, History};
use crate::message::Message;
use crate::node_setting::NodeSetting;
use crate::shared::Shared;
use crate::storage::{Operation, Outcome};
use crate::time::Duration;

/// The name of a disk operation within one process. The answer carries it, too.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Ticket(pub u64);

/// What a timer is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Timer {
    /// Replicas that have not answered this request by now seem down.
    Silence(RequestId),
    /// This request ends now.
    Deadline(RequestId),
    /// This read is answered. Its stale replicas are repaired now.
    Stragglers(RequestId),
    /// The node to which this write was forwarded should have answered by now.
    Handover(RequestId),
    /// Probe a node that seems down.
    Probe(NodeId),
    /// Scan the hints.
    HintScan,
    /// Flush the write buffer (6.1).
    Flush,
    /// Ask whether tombstones may be erased.
    Reap,
    /// Begin an exchange of anti-entropy (4.7).
    Exchange,
    /// Begin a round of gossip (4.8.1).
    Gossip,
    /// Continue to move ranges to their new owners, and repeat what was not answered (4.9).
    Transfer,
    /// A client's library asks for the ring, or has waited too long for it (6.4).
    RingPoll,
    /// Send heartbeats and judge how long each node has been silent (4.8.3).
    Heartbeat,
    /// The last messages of a fenced node are gone, so it lifts its fence.
    Fence,
    /// A manual repair checks whether its peer still responds.
    Repair,
}

/// An event that a node reacts to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Input {
    /// The process has started. This is its first input.
    Started {
        /// The membership history on its disk, if there is one.
        kept: Option<Shared<History>>,
    },
    /// An administrator orders a membership change (4.8.1).
    Told(Change),
    /// A message has arrived.
    Received {
        /// The sender.
        from: Endpoint,
        /// The message.
        message: Message,
    },
    /// The disk has finished an operation.
    Done {
        /// The ticket of the operation.
        ticket: Ticket,
        /// The result.
        outcome: Outcome,
    },
    /// A timer has fired.
    Fired {
        /// The timer.
        timer: Timer,
        /// A random number. It and the nonce of the boot are a node's only randomness.
        chance: u64,
    },
    /// An administrator names the peer of the next round of gossip (4.8.1).
    GossipWith(NodeId),
    /// An administrator changes a setting.
    Turned(NodeSetting),
    /// In place of `Started`: the process has started on a disk that may have been wiped. It serves
    /// nothing until it has fetched the membership history.
    StartedEmpty {
        /// The nodes that service discovery lists.
        contacts: Vec<NodeId>,
    },
    /// An administrator orders a repair of all ranges of this node, as `nodetool repair` does.
    Repair,
}

/// What a node wants done. Effects are carried out in order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Effect {
    /// Send a message. The node does not learn whether it arrives.
    Send {
        /// The receiver.
        to: Endpoint,
        /// The message.
        message: Message,
    },
    /// Carry out a disk operation.
    Disk {
        /// The ticket that comes back with the result.
        ticket: Ticket,
        /// The operation.
        operation: Operation,
    },
    /// Set a timer. It replaces a timer that is set for the same purpose.
    Arm {
        /// The timer.
        timer: Timer,
        /// The time until it fires.
        after: Duration,
    },
    /// Cancel a timer.
    Disarm {
        /// The timer.
        timer: Timer,
    },
    /// Record a decision.
    Note(Fact),
}

/// The effects of one step, in order.
#[derive(Clone, Debug, Default, Eq)]
pub struct Effects {
    list: Vec<Effect>,
    /// What it took to compute them; see `work.rs`.
    pub(crate) work: u64,
}

impl PartialEq for Effects {
    fn eq(&self, other: &Self) -> bool {
        self.list == other.list
    }
}

impl Effects {
    /// Sends a message.
    pub fn send(&mut self, to: impl Into<Endpoint>, message: Message) {
        self.list.push(Effect::Send { to: to.into(), message });
    }

    /// Asks the disk.
    pub fn disk(&mut self, ticket: Ticket, operation: Operation) {
        self.list.push(Effect::Disk { ticket, operation });
    }

    /// Sets a timer.
    pub fn arm(&mut self, timer: Timer, after: Duration) {
        self.list.push(Effect::Arm { timer, after });
    }

    /// Cancels a timer.
    pub fn disarm(&mut self, timer: Timer) {
        self.list.push(Effect::Disarm { timer });
    }

    /// Records a decision.
    pub fn note(&mut self, fact: Fact) {
        self.list.push(Effect::Note(fact));
    }

    /// Adds any effect; for wrappers around a node.
    pub fn push(&mut self, effect: Effect) {
        self.list.push(effect);
    }

    /// The work of the steps since the last call, in units of roughly a nanosecond.
    #[doc(hidden)]
    pub fn take_work(&mut self) -> u64 {
        core::mem::take(&mut self.work)
    }

    /// Removes and returns all effects, in order.
    pub fn drain(&mut self) -> impl Iterator<Item = Effect> {
        self.list.drain(..)
    }
}
