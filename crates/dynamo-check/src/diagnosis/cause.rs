//! The causes of a result, as values. `dynamo-explain` words them.

use dynamo_analysis::account::{Failure, Unhinted};
use dynamo_core::ring::Replica;
use dynamo_core::{Duration, NodeId, RequestId};
use dynamo_sim::rate::Rate;
use dynamo_sim::trace::EventId;

use crate::audit::{Skew, Unseen};

/// Something that led to a result. Up to `Outsider` the result is a wrong one, and `put` is the
/// write that was missed, lost or resurrected.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the fields are explained with their variant")]
pub enum Cause {
    /// These nodes acknowledged the put, and those responded to the get.
    Quorums { put: RequestId, writers: Vec<Replica>, readers: Vec<Replica> },
    /// The key's primaries changed between the two.
    RingChanged,
    /// R + W did not exceed this many replicas, of one zone if both quorums were local.
    Small { r: u8, w: u8, n: u8, is_local: bool },
    /// A quorum was local, and the other was not local to the same zone.
    Zones,
    /// One of the two requests depended on a fallback.
    Sloppy,
    /// The get counted a fallback in place of this primary, which had the put.
    Bypassed { put: RequestId, primary: NodeId },
    /// This fallback deleted its hint in this record.
    HandedOff { put: RequestId, node: NodeId, at: EventId },
    /// This node was removed without transferring its data.
    Removed(NodeId),
    /// N changed to this.
    Resized(u8),
    /// This node took part in one of the requests although it was no member.
    FormerMember(NodeId),
    /// The put had not been confirmed when the get began.
    Unconfirmed(RequestId),
    /// A fault, or the fence of a former member, took the put from a disk in this record. An
    /// unflushed put was still in the write buffer when its node crashed.
    DiskLost {
        put: RequestId,
        node: NodeId,
        at: EventId,
        is_fence: bool,
        is_last: bool,
        is_unflushed: bool,
    },
    /// This record took a version from a disk on which that version had replaced the put.
    SuccessorLost { put: RequestId, node: NodeId, at: EventId },
    /// A message of this request arrived with a flipped bit.
    Corrupted(RequestId),
    /// A forged context claimed it.
    Forged(RequestId),
    /// The plain vector clock of another put covers it.
    PlainClocks(RequestId),
    /// It lost to a higher timestamp.
    LastWriteWins(RequestId),
    /// A vector clock that descended from it was truncated.
    Truncated(RequestId),
    /// It has two versions from these coordinators, and a delete replaced only one.
    Twice { put: RequestId, first: NodeId, second: NodeId },
    /// The tombstone of a delete was collected, after this `gc-grace` if that was the reason.
    Collected { put: RequestId, delete: RequestId, grace: Option<Duration> },
    /// A backup or an old log record brought it back.
    OldCopy(RequestId),
    /// A message with it outlived the tombstone.
    OldMessage(RequestId),
    /// A node that the cluster had forgotten or fenced still had it.
    Outsider(RequestId),

    /// This node deleted the put when it ceased to be a replica.
    Dropped { put: RequestId, node: NodeId },
    /// A fault destroyed the hint for a replica that the get used, or one that counted for the put.
    HintLost { holder: NodeId, owner: NodeId },
    /// Last write wins discarded an acknowledged put, perhaps because of a wrong clock.
    Discarded { put: RequestId, winner: RequestId, skew: Option<Skew> },
    /// The put did not replace the version of this rival.
    Concurrent { put: RequestId, rival: RequestId, why: Conflict },
    /// Only a stale copy is left of the put, which this successor has replaced.
    StaleCopy { put: RequestId, successor: RequestId },
    /// The put was sent to these fallbacks.
    Fallbacks { put: RequestId, fallbacks: Vec<Replica> },
    /// The put succeeded, but left a primary without a hint.
    Unhinted { put: RequestId, unhinted: Unhinted },
    /// What went wrong in a request that did not succeed.
    Failed { request: RequestId, failure: Failure },
    /// The request that began in this record lacked nothing but time.
    OutOfTime { began: EventId },
    /// A fault destroyed the only copy of a hint.
    OnlyHint { holder: NodeId, owner: NodeId },
    /// The replica in question had the put, and lost it.
    CopyLost { put: RequestId, node: NodeId, is_unflushed: bool },
    /// The put is on its way to the replica in question.
    InFlight { put: RequestId, node: NodeId },
    /// No fallback has the put for the replica in question.
    NoFallback { put: RequestId, node: NodeId },
    /// The network drops messages at this rate. It is only possible if no replay has tested it.
    RandomLoss { rate: Rate, is_possible: bool },
}

impl Cause {
    /// Whether it explains a wrong result, and does not only describe it or concern another result.
    pub fn explains_anomaly(&self) -> bool {
        !matches!(
            self,
            Cause::Quorums { .. }
                | Cause::RingChanged
                | Cause::Dropped { .. }
                | Cause::HintLost { .. }
                | Cause::Discarded { .. }
                | Cause::Concurrent { .. }
                | Cause::StaleCopy { .. }
                | Cause::Fallbacks { .. }
                | Cause::Unhinted { .. }
                | Cause::Failed { .. }
                | Cause::OutOfTime { .. }
                | Cause::OnlyHint { .. }
                | Cause::CopyLost { .. }
                | Cause::InFlight { .. }
                | Cause::NoFallback { .. }
                | Cause::RandomLoss { .. }
        )
    }
}

/// Why a put did not replace a version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Conflict {
    /// The reason that the audit has found.
    Unseen(Unseen),
    /// One client wrote both, and a stale get replaced its context in between.
    OwnWrite,
    /// Its client had not read the version. The replays have not blamed the partition between them.
    Unread,
    /// Its client had not read the version, and a replay without the partition had the same
    /// conflict.
    UnreadWithoutPartition,
}
