//! The causes of a wrong result. Each comes from the [`Evidence`] that the checks accept
//! for it, or from a record of the trace.

use dynamo_core::{Change, NodeId, Outcome, RequestId, Strictness};
use dynamo_sim::trace::{DiskFault, EventId, Record};
use dynamo_sim::{Command, TraceEvent};

use super::{Cause, Inquiry};
use crate::causes::{Evidence, Gap, Reason, Revival, Source};
use crate::model::Loss;

/// Whether a node's disk has a put after the write that a record completes.
pub(super) fn stores(record: &Record, node: NodeId, put: RequestId) -> bool {
    matches!(&record.event, TraceEvent::DiskCompleted {
        node: by,
        outcome: Outcome::Updated { versions, .. } | Outcome::Merged { versions, .. },
        ..
    } if *by == node && versions.dot_of(put).is_some())
}

impl Inquiry<'_> {
    /// Blames the source of some evidence about a put, and states its reason. Returns whether it has
    /// one.
    pub(super) fn cite(&mut self, put: RequestId, evidence: Option<Evidence>) -> bool {
        self.blame(evidence.map(|it| it.source));
        evidence.and_then(|it| self.cause(put, it)).map(|cause| self.state(cause)).is_some()
    }

    pub(super) fn cause(&self, put: RequestId, evidence: Evidence) -> Option<Cause> {
        Some(match evidence.reason() {
            Reason::Destroyed(loss) | Reason::Unrecovered(loss) => {
                self.disk_lost(put, loss, matches!(evidence.reason(), Reason::Destroyed(_)))
            }
            Reason::Forged => Cause::Forged(put),
            Reason::Overruled(_) => Cause::LastWriteWins(put),
            Reason::Replaced(_) => Cause::PlainClocks(put),
            Reason::Truncated(_) => Cause::Truncated(put),
            Reason::Repeated(put, _) => {
                let (first, second) = self.known.oracle.puts.coordinators(put)?;
                Cause::Twice { put, first, second }
            }
            Reason::Revived(Revival::OldCopy) => Cause::OldCopy(put),
            Reason::Revived(Revival::OldWrite | Revival::ShortLife) => Cause::OldMessage(put),
            Reason::Revived(Revival::Forgotten | Revival::FormerMember) => Cause::Outsider(put),
            Reason::Missed { put, get, gap } => self.gap(put, get, gap, evidence.source)?,
            // The caller knows the delete whose tombstone was collected.
            Reason::Revived(Revival::Grace(_)) => return None,
            // These explain findings of the checks that are no result of a request.
            Reason::Stranded
            | Reason::Reused(_)
            | Reason::ForgottenRejection
            | Reason::Consequence(_)
            | Reason::WrongDetector
            | Reason::Collected
            | Reason::Concurrent
            | Reason::LeftBehind
            | Reason::LostChange(_)
            | Reason::ImpossibleChange(_)
            | Reason::Slow
            | Reason::Suspected
            | Reason::OutdatedRing
            | Reason::SmallZone { .. } => return None,
        })
    }

    pub(super) fn disk_lost(&self, put: RequestId, loss: Loss, is_last: bool) -> Cause {
        let (Loss { node, at, is_fence, .. }, mut has_stored) = (loss, false);
        let began = self.known.requests.began(put);
        self.run.trace().show(began.0 as usize, at.0 as usize, |_, record| {
            has_stored |= stores(record, node, put);
        });
        match has_stored {
            true => {
                let is_unflushed = self.is_buffer_loss(at);
                Cause::DiskLost { put, node, at, is_fence, is_last, is_unflushed }
            }
            false => Cause::SuccessorLost { put, node, at },
        }
    }

    /// Whether a crash emptied the write buffer of a healthy disk in this record.
    pub(super) fn is_buffer_loss(&self, at: EventId) -> bool {
        let event = self.run.trace().get(at).map(|record| &record.event);
        matches!(event, Some(TraceEvent::DiskChanged { fault: DiskFault::BufferLost, .. }))
    }

    fn gap(&self, put: RequestId, get: RequestId, gap: Gap, source: Source) -> Option<Cause> {
        let (oracle, requests) = (&self.known.oracle, &self.known.requests);
        let (write, read) = (oracle.operation(put)?, oracle.operation(get)?);
        let is_confirmed = oracle.puts.acknowledged(put).is_some_and(|at| at < requests.began(get));
        let outsider = |request| requests.get(request)?.outsider.map(Cause::FormerMember);
        let command = self.known.faults.origin(source).map(|it| &self.known.faults.all[it].command);
        Some(match (gap, command) {
            (Gap::FormerMember, _) => outsider(get)?,
            (Gap::Unacknowledged, _) => Cause::Unconfirmed(put),
            _ if !is_confirmed => Cause::Unconfirmed(put),
            (Gap::Sloppy, _) => Cause::Sloppy,
            (Gap::Zones, _) => Cause::Zones,
            // Larger quorums would not have helped if the get passed over a node that had the put.
            (Gap::Small(_), _) if let Some(primary) = self.bypassed_primary(put, get) => {
                Cause::Bypassed { put, primary }
            }
            (Gap::Small(n), _) if read.needed + write.needed <= n => {
                let is_local = read.strictness == Strictness::Local;
                Cause::Small { r: read.needed, w: write.needed, n, is_local }
            }
            (Gap::Removal, Some(Command::Membership { change: Change::Replicas(n), .. })) => {
                Cause::Resized(*n)
            }
            (Gap::Removal, Some(Command::Membership { change, .. }))
                if let Some(node) = change.dead_node() =>
            {
                Cause::Removed(node)
            }
            (Gap::Removal, _) => outsider(put)?,
            (Gap::Small(_) | Gap::DiskFault, _) => return None,
        })
    }

    /// A primary with a put, in whose place a get has counted a fallback.
    fn bypassed_primary(&self, put: RequestId, get: RequestId) -> Option<NodeId> {
        let account = self.account(get)?;
        let holders = self.known.oracle.nodes_with(put, &account.started.key);
        let quorum = account.quorum(account.success()?);
        quorum.iter().filter_map(|replica| replica.hint()).find(|primary| holders.contains(primary))
    }
}
