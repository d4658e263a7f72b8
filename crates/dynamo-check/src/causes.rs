//! The fault or setting behind a result, for the checks and for "Why?".
//!
//! The trace proposes a cause: it leads from the result to the replica, message, disk operation or
//! timestamp that went wrong (`trails.rs`), and from there to a command (`faults.rs`). That decides
//! whether a breach is exempt. Which commands are cited is decided by experiment (`replay.rs`).
//!
//! Only this module can build [`Evidence`]. A constructor returns `None` if the run shows no such
//! path, which makes the breach a violation. This file has the causes of single writes.
//!
//! These are the causes, their evidence, and the checks that accept them. "Reads" are *sessions*
//! and *register*; "writes" are those two, *durability*, *domination*, *quorum*, *hints*, *overlap*
//! and *resurrection*.
//!
//! - Destroyed replica (*durability*, *hints*). A crash, disk fault or fence took the last copy, or
//!   the one just handed off.
//! - Stranded write (*durability*). Only former members that are down hold it.
//! - Unrecovered write (*overlap*, reads). Such a fault took one replica, and not all primaries
//!   store the write again.
//! - Forged context (writes, *concurrency*, *provenance*, *metadata*). A node accepted a forged
//!   context, which claims that its client had seen this write.
//! - Covering clock (writes). With `versions=clocks`, the reference model also lets another write
//!   supersede this one, although its client had not seen this one.
//! - Overruled write (writes). With `versions=lww`, it lost to a skewed clock, a write across a
//!   partition, or a duplicate's new timestamp.
//! - Truncated clock (*concurrency*, *resurrection*). The reference model also truncates the clock
//!   of a write that was based on this one.
//! - Reused ID (*identity*, *provenance*). In the reference model too, this coordinator issues a
//!   counter or timestamp twice.
//! - Second coordinator (*concurrency*, *resurrection*, *register*). A retry, duplicate, failure,
//!   restart, or timeout during a fault repeated this put. No node kept it waiting for longer than
//!   `deadline`, except during a pause or behind a held link.
//! - Forgotten rejection (*answers*). The node restarted between the rejection and a duplicate.
//! - Lost delete (*resurrection*). The delete itself was lost, for one of the causes above.
//! - Old copy (*resurrection*). A backup, an old log record, or a message older than tombstones
//!   carried the value.
//! - Early collection (*resurrection*). `gc-grace` expired during a fault or while a node had the
//!   value, or `tombstone-life` is below the maximum latency.
//! - Forgotten node (*resurrection*). Wipes destroyed every record of the agreed join of a node
//!   that has the value.
//! - Former member (*resurrection*, reads). It took part in this read, or served the value before
//!   learning of its fence.
//! - Small quorums (reads). R + W ≤ N for these two requests, or they share no zone.
//! - Fallback (reads). The quorum of one of the two requests depended on a fallback, or an
//!   unacknowledged write was a hint.
//! - Removal (reads). N changed, or a node that stored this write or was one of its primaries was
//!   removed without transferring its data.
//! - Unacknowledged write (reads). An earlier read saw a write that had not been acknowledged, and
//!   this read skipped a primary or the ring changed.
//! - Wrong detector (*overlap*). `contrary` or `erratic` made this read use a fallback.
//! - Concurrent writes (*register*). The two overlapped in time, or one arrived after the other's
//!   tombstone was collected.
//! - Missed write (*convergence*). Anti-entropy is off or times out, and there is a reason for each
//!   write that a primary lacks: it reached neither the primary nor a fallback, a disk fault
//!   destroyed it, its hint is on a former member, or a cause above discarded or resurrected it. A
//!   new primary may lack what an old one lacked. If the replicas hold the same values under
//!   different contexts, that write must have reached a disk after they were last equal.
//! - Lost change (*membership*). The accepting node crashed before storing it, or was wiped.
//! - Impossible change (*membership*). A concurrent membership change conflicts with it.
//! - Timing (*liveness*). A delay exceeded the timeouts, a lost or late message left a false
//!   suspicion, or a client had an outdated ring.
//! - Small zone (*liveness*). The zone has too few replicas for a local quorum.
//!
//! A read is never exempt for missing a write that a node of its quorum returned, unless the
//! versioning scheme discards that write.

mod cluster;
mod faults;
mod known;
mod reads;
mod replay;
mod replicas;
mod revivals;
mod search;
mod trails;

use dynamo_core::clock::Dot;
use dynamo_core::{BadChange, Key, NodeId, RequestId};
use dynamo_sim::trace::{DiskFault, EventId};

use crate::detail::Detail;
use crate::model::Loss;
use crate::oracle::Overruled;
use faults::Faults;
pub(crate) use faults::{NOW, Source};
pub use known::Known;
pub(crate) use reads::{Gap, gap};
pub(crate) use replay::{BUDGET, Causes, Observer, PATIENCE, PHASE, START, STEP, is_fault, occurs};
pub(crate) use replicas::ring_change;
use revivals::Revivals;
pub(crate) use revivals::{Revival, deleted_at, is_fenced, tombstone_life};
pub(crate) use trails::Repeat;
use trails::Trails;

static DELETE_LOST: Detail = Detail::fixed("the delete had been lost", "see the durability result");

/// Why a breach is no violation, and where the script causes that.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Evidence {
    reason: Reason,
    pub(crate) source: Source,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Reason {
    /// A fault took the last copy of the write.
    Destroyed(Loss),
    /// A fault took a replica of the write, which has not recovered.
    Unrecovered(Loss),
    Stranded,
    Forged,
    Overruled(Overruled),
    /// The plain clock of this put covers the write.
    Replaced(RequestId),
    /// The clock of this put was truncated.
    Truncated(RequestId),
    /// The coordinator had given this earlier put the same or a higher counter or timestamp.
    Reused(RequestId),
    /// This put was coordinated twice.
    Repeated(RequestId, Repeat),
    ForgottenRejection,
    Revived(Revival),
    /// It follows from another result, to which this text refers.
    Consequence(&'static Detail),
    Missed {
        put: RequestId,
        get: RequestId,
        gap: Gap,
    },
    WrongDetector,
    /// A value that the client of a collected delete had not seen arrived afterwards.
    Collected,
    /// Two writes overlapped in time.
    Concurrent,
    LeftBehind,
    LostChange(NodeId),
    ImpossibleChange(BadChange),
    Slow,
    Suspected,
    OutdatedRing,
    SmallZone {
        request: RequestId,
        replicas: usize,
    },
}

impl Evidence {
    fn new(reason: Reason, source: Option<Source>) -> Option<Self> {
        Some(Evidence { reason, source: source? })
    }

    fn named(reason: Reason) -> Self {
        Evidence { reason, source: Source::Named }
    }

    pub(crate) fn reason(&self) -> Reason {
        self.reason
    }

    fn consequence(self, text: &'static Detail) -> Self {
        Evidence { reason: Reason::Consequence(text), ..self }
    }

    /// Whether no protocol could have prevented the breach. A write buffer is a choice (6.1).
    pub(crate) fn excuses(&self) -> bool {
        match self.reason {
            Reason::Destroyed(loss) => loss.fault != DiskFault::BufferLost,
            Reason::Stranded => true,
            _ => false,
        }
    }

    /// The put with the weakest evidence, so that an exempt one hides no other. Among equals it is
    /// the first.
    pub(crate) fn weakest(
        puts: &mut dyn Iterator<Item = RequestId>,
        evidence: &dyn Fn(RequestId) -> Option<Self>,
    ) -> Option<(RequestId, Option<Self>)> {
        let mut weakest: Option<(RequestId, Self)> = None;
        for put in puts {
            let Some(found) = evidence(put) else { return Some((put, None)) };
            if weakest.is_none_or(|(_, it)| found.excuses() && !it.excuses()) {
                weakest = Some((put, found));
            }
        }
        weakest.map(|(put, it)| (put, Some(it)))
    }

    /// A fault took the last copy of a write.
    pub(crate) fn destroyed(loss: Loss, known: &Known) -> Option<Self> {
        Evidence::new(Reason::Destroyed(loss), source_of(loss, known))
    }

    /// A fault took a replica of a put that had not recovered at this event.
    pub(crate) fn unrecovered(put: RequestId, since: EventId, known: &Known) -> Option<Self> {
        let loss = known.losses.disk_fault(put, since)?;
        Evidence::new(Reason::Unrecovered(loss), source_of(loss, known))
    }

    /// A write survives only on this node, which must have left the ring by a command.
    pub(crate) fn stranded(holder: NodeId, known: &Known) -> Option<Self> {
        Evidence::new(Reason::Stranded, known.faults.departure(holder))
    }

    /// A forged context claims this put, or one that replaced it.
    pub(crate) fn forgery(put: RequestId, known: &Known) -> Option<Self> {
        known.oracle.puts.is_victim_of_forgery(put).then_some(Evidence::named(Reason::Forged))
    }

    /// A forged context claims this dot.
    pub(crate) fn forged_dot(key: &Key, dot: &Dot, known: &Known) -> Option<Self> {
        known.oracle.puts.is_claimed(key, dot).then_some(Evidence::named(Reason::Forged))
    }

    /// The reference model of the versioning scheme discards this put too.
    pub(crate) fn model_loss(put: RequestId, known: &Known) -> Option<Self> {
        let replaced = || known.schemes.replaced_by(put, &known.oracle.puts);
        Evidence::overruled(put, known)
            .or_else(|| Some(Evidence::named(Reason::Replaced(replaced()?))))
    }

    /// The versioning scheme or a forged context discards this put, although nothing supersedes it.
    pub(crate) fn discarded(put: RequestId, known: &Known) -> Option<Self> {
        Evidence::model_loss(put, known).or_else(|| Evidence::forgery(put, known))
    }

    fn overruled(put: RequestId, known: &Known) -> Option<Self> {
        let why = known.oracle.puts.overruled(put)?;
        let source = match why {
            Overruled::Skew { clock: (node, at), .. } => known.faults.clock(node, at),
            Overruled::Partition(_, [one, other], at) => {
                known.faults.partition(one.into(), other.into(), (at, at))
            }
            Overruled::Duplicate(by) => known.trails.repeat_of(by).map(|it| it.1),
        };
        Evidence::new(Reason::Overruled(why), source)
    }

    /// A put has a second version, for one of the causes in `trails.rs`.
    pub(crate) fn repeated(put: RequestId, known: &Known) -> Option<Self> {
        let (why, source) =
            known.trails.repeat_of(put).filter(|_| known.oracle.puts.has_two_dots(put))?;
        Some(Evidence { reason: Reason::Repeated(put, why), source })
    }

    /// The reference model truncates the clock of a successor of this put.
    pub(crate) fn truncated(put: RequestId, known: &Known) -> Option<Self> {
        let successor = known.schemes.truncated_after(put, &known.oracle.puts)?;
        Some(Evidence::named(Reason::Truncated(successor)))
    }

    /// The reference model gives this put a counter or timestamp that is not new.
    pub(crate) fn reused_id(put: RequestId, known: &Known) -> Option<Self> {
        let (earlier, node) = known.schemes.reused_by(put, &known.oracle.puts)?;
        let skew = known.oracle.puts.is_skewed(put) || known.oracle.puts.is_skewed(earlier);
        let lost = known.losses.taken(earlier, &known.oracle).into_iter().find(|it| it.0.0 == node);
        let source = match skew {
            true => known.faults.clock(node, NOW),
            false => lost.and_then(|(_, it)| source_of(it, known)).or(Some(Source::Named)),
        };
        Evidence::new(Reason::Reused(earlier), source)
    }

    /// A node took a put for new, and its process has started since the put was rejected.
    pub(crate) fn forgotten_rejection(
        node: NodeId,
        rejected: EventId,
        known: &Known,
    ) -> Option<Self> {
        Evidence::new(Reason::ForgottenRejection, known.faults.outage(node.into(), (rejected, NOW)))
    }

    /// Something has carried this put past the collection of its tombstone.
    pub(crate) fn revived(put: RequestId, known: &Known) -> Option<Self> {
        let revived = |(why, source)| Evidence { reason: Reason::Revived(why), source };
        known.revivals.of(put).map(revived).or_else(|| Evidence::forgery(put, known))
    }

    /// What let a value outlive this delete, whether or not its tombstone was collected.
    pub(crate) fn undeleted(put: RequestId, delete: RequestId, known: &Known) -> Option<Self> {
        let lost_delete = || {
            let cause = Evidence::discarded(delete, known)
                .or_else(|| Evidence::unrecovered(delete, EventId(0), known))?;
            Some(match cause.reason {
                Reason::Replaced(_) => cause,
                _ => cause.consequence(&DELETE_LOST),
            })
        };
        Evidence::repeated(put, known)
            .or_else(|| Evidence::truncated(put, known))
            .or_else(lost_delete)
            .or_else(|| Evidence::revived(put, known))
    }
}

/// The command that made a disk lose something.
pub(crate) fn source_of(loss: Loss, known: &Known) -> Option<Source> {
    if loss.is_fence { known.faults.departure(loss.node) } else { known.faults.at(loss.at) }
}
