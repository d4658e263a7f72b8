//! Everything that can be said about the course of a request. `words.rs` words each claim, and the
//! test of statements checks each against the trace. Both match them exhaustively.

use dynamo_core::effect::Refusal;
use dynamo_core::message::MessageKind;
use dynamo_core::{Change, Duration, Endpoint, NodeId};
use dynamo_sim::script::FaultKind;
use dynamo_sim::trace::{EventId, Loss};

/// A claim with its proof.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Statement {
    /// What is claimed.
    pub claim: Claim,
    /// The record that shows it.
    pub proof: EventId,
    /// The claim describes the run just before this record.
    pub at: EventId,
}

/// Something that happened to a request.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the fields are explained with their claim")]
pub enum Claim {
    /// A command had put a node out of order. A partition had cut it off from an endpoint.
    Faulty { node: NodeId, why: FaultKind, cut_from: Option<Endpoint> },
    /// The load balancer chose this node.
    Balanced(NodeId),
    /// A node forwarded the request.
    Forwarded { by: NodeId, to: NodeId, why: Forwarding },
    /// The client had no response in time, and sent the request again.
    Retried { via: Option<NodeId> },
    /// This node had forwarded the put, and so reported a rejection as an unknown outcome.
    Unsure(NodeId),
    /// The ring has no node that could be a fallback.
    AllReplicas,
    /// These nodes could have been fallbacks, but a primary had been silent for `max-hint-window`.
    HintWindow { by: Endpoint, unused: Vec<NodeId> },
    /// No fallback had acknowledged a hint for these primaries.
    NoHint { by: Endpoint, nodes: Vec<NodeId> },
    /// A message had not been processed by its receiver.
    Undelivered { kind: MessageKind, from: Endpoint, to: Endpoint, why: MessageObstacle },
    /// A message arrived with a flipped bit.
    Altered { kind: MessageKind, from: Endpoint, to: Endpoint },
    /// A node had the request, and did not complete it.
    Halted { node: NodeId, why: Halt },
    /// A response arrived in time, and did not count.
    Uncounted { node: NodeId, why: Discount },
    /// A coordinator did not ask a node.
    Skipped { by: Endpoint, node: NodeId, why: Skip },
    /// A coordinator chose its replicas with a failure detector that is wrong on purpose.
    WrongDetector { by: Endpoint },
    /// A coordinator counted only these nodes, on its only ring.
    Shortfall { by: Endpoint, counted: Vec<NodeId>, needed: u8 },
    /// A coordinator needed its quorum on several rings. If it rejected the put, the nodes are
    /// those that it could have asked.
    Rings { by: Endpoint, rings: Vec<RingCount>, is_rejected: bool },
    /// A coordinator rejected the request.
    Rejected { by: Endpoint, why: Refusal },
    /// Fewer primaries could count than the request needs, even if all respond.
    TooFewReplicas { count: usize, needed: u8 },
    /// A coordinator had its result.
    Met { by: Endpoint },
    /// A coordinator was still waiting for these nodes.
    Waiting { by: Endpoint, nodes: Vec<NodeId> },
    /// These nodes had stored the put.
    Stored { nodes: Vec<NodeId> },
    /// The client's library had not received a ring.
    NoRing,
    /// No node was up.
    AllDown,
    /// The request's mode limits the responses that count.
    Mode,
    /// Hinted handoff is off, so there are no fallbacks.
    NoHandoff,
    /// The client stopped waiting after this time.
    GaveUp(Duration),
}

/// Why a node forwarded a request. It decides that from what it knows, which excludes the faults
/// of other nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Forwarding {
    /// It was not a replica of the key.
    NoReplica,
    /// It was not a member of the ring.
    NoMember,
    /// Its disk was full.
    DiskFull,
    /// The setting prefers the first node of the preference list.
    First,
    /// The setting prefers the fastest node of the client's last read.
    Fastest,
    /// It had forwarded the request to this node, and timed out.
    Silent(NodeId),
    /// It had forwarded the request to this node, which returned it.
    Returned(NodeId),
}

/// What kept a message from its receiver. This is no [`FaultKind`], because it says where the
/// message is: after one crash, it can be lost, in flight, or waiting for a ring. Chance, a fence
/// and latency are no faults at all.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the fields are explained with their variant")]
pub enum MessageObstacle {
    /// It was lost.
    Lost(Loss),
    /// It was in flight to a node that was down.
    Down,
    /// It was in flight on a link that a partition blocked.
    Cut,
    /// A command held it.
    Held,
    /// A command held its link.
    Stalled,
    /// Its receiver was paused when it was due.
    Paused,
    /// Its receiver was wiped and had no ring. It lacked the replies of the `awaited` nodes, and
    /// needed those of all members because of the `change`.
    Fetching { awaited: Vec<NodeId>, change: Option<Change> },
    /// Its receiver ignores this former member, which may be itself.
    Fenced(NodeId),
    /// It was in flight. This end of its link was slow when it was sent.
    Late { slow: Option<NodeId> },
}

/// What stopped a node that had a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Halt {
    /// A fault stopped its process, or made its disk refuse the write.
    Fault(FaultKind),
    /// Its disk had not finished.
    DiskBusy,
    /// It replied that it is not responsible for the key.
    Declined,
    /// It learned that it is fenced.
    Fenced,
}

/// Why a response did not count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Discount {
    /// It was empty, and `not-found` does not count such responses.
    Empty,
    /// It was the empty response of a fallback, which only shows that it has no hint.
    NoHint,
    /// The quorum is local to another zone.
    OtherZone,
    /// It came from a fallback where primaries were needed.
    Fallback,
    /// This node had already counted for the same primary.
    SameSlot(NodeId),
}

/// Why a coordinator did not ask a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Skip {
    /// It suspected the node.
    Suspected,
    /// It still suspected the node, which had restarted since.
    StillSuspected,
    /// It had already forwarded the request to that node.
    Tried,
}

/// The count on one of several rings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RingCount {
    /// Whether an older ring is in use too.
    pub is_new: bool,
    /// A primary of the oldest ring that is no member of this one.
    pub without: Option<NodeId>,
    /// The key's primaries.
    pub primaries: Vec<NodeId>,
    /// The nodes that counted.
    pub counted: Vec<NodeId>,
    /// The primaries for which no node counted, unless the ring had its quorum.
    pub missing: Vec<NodeId>,
    /// Whether it had its quorum.
    pub is_met: bool,
}

impl Claim {
    /// A fault of the node itself, which every endpoint meets.
    pub fn faulty(node: NodeId, why: FaultKind) -> Claim {
        Claim::Faulty { node, why, cut_from: None }
    }

    /// Whether it says what went wrong, and not only what was needed or achieved.
    pub fn is_cause(&self) -> bool {
        match self {
            Claim::Faulty { .. }
            | Claim::HintWindow { .. }
            | Claim::Undelivered { .. }
            | Claim::Altered { .. }
            | Claim::Halted { .. }
            | Claim::Uncounted { .. }
            | Claim::Skipped { .. }
            | Claim::WrongDetector { .. }
            | Claim::Rejected { why: Refusal::BadContext(_), .. }
            | Claim::TooFewReplicas { .. }
            | Claim::NoRing
            | Claim::AllDown => true,
            Claim::Balanced(_)
            | Claim::Forwarded { .. }
            | Claim::Retried { .. }
            | Claim::Unsure(_)
            | Claim::AllReplicas
            | Claim::NoHint { .. }
            | Claim::Shortfall { .. }
            | Claim::Rings { .. }
            | Claim::Rejected { .. }
            | Claim::Met { .. }
            | Claim::Waiting { .. }
            | Claim::Stored { .. }
            | Claim::Mode
            | Claim::NoHandoff
            | Claim::GaveUp(_) => false,
        }
    }

    /// Whether it is the usual effect of a crash or a partition, which the picture shows by itself.
    pub fn is_obvious(&self) -> bool {
        use MessageObstacle::{Cut, Down, Held, Lost};
        matches!(
            self,
            Claim::Undelivered {
                why: Lost(Loss::ReceiverDown | Loss::Cut) | Down | Cut | Held,
                ..
            } | Claim::Faulty { why: FaultKind::Crash | FaultKind::Partition, .. }
                | Claim::Halted { why: Halt::Fault(FaultKind::Crash), .. }
                | Claim::Skipped { why: Skip::Suspected | Skip::Tried, .. }
        )
    }
}
