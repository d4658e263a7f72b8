//! The reasons for a wrong result, as values. Each comes from the [`Evidence`] that the checks accept
//! for it, or from a record of the trace.

use dynamo_core::ring::Replica;
use dynamo_core::{Change, Duration, NodeId, Outcome, RequestId, Strictness};
use dynamo_sim::trace::{DiskFault, EventId, Record};
use dynamo_sim::{Command, TraceEvent};

use super::Inquiry;
use crate::causes::{Evidence, Gap, Reason, Revival, Source};
use crate::model::Loss;

/// Something that led to a wrong result. `put` is the write that was missed, lost or resurrected.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the fields are explained with their variant")]
pub enum Ground {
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
    /// A fault, or the fence of a former member, took the put from a disk in this record.
    DiskLost { put: RequestId, node: NodeId, at: EventId, is_fence: bool, is_last: bool },
    /// The same for a version that had replaced the put on that disk.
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
}

impl Ground {
    /// Whether it explains the result, and does not only describe it.
    pub fn is_cause(&self) -> bool {
        !matches!(self, Ground::Quorums { .. } | Ground::RingChanged)
    }
}

/// Whether a node's disk has a put after the write that a record completes.
pub(super) fn stores(record: &Record, node: NodeId, put: RequestId) -> bool {
    matches!(&record.event, TraceEvent::DiskCompleted {
        node: by,
        outcome: Outcome::Updated { versions, .. } | Outcome::Merged { versions, .. },
        ..
    } if *by == node && versions.dot_of(put).is_some())
}

impl Inquiry<'_> {
    pub(super) fn state(&mut self, ground: Ground) {
        let note = self.sentence(&ground);
        if matches!(ground, Ground::Quorums { .. } | Ground::Sloppy) {
            self.quorum_notes.push(note.clone());
        }
        self.note(note);
        self.grounds.push(ground);
    }

    /// Blames the source of some evidence about a put, and states its reason. Returns whether it has
    /// one.
    pub(super) fn cite(&mut self, put: RequestId, evidence: Option<Evidence>) -> bool {
        self.blame(evidence.map(|it| it.source));
        evidence.and_then(|it| self.ground(put, it)).map(|ground| self.state(ground)).is_some()
    }

    fn ground(&self, put: RequestId, evidence: Evidence) -> Option<Ground> {
        Some(match evidence.reason() {
            Reason::Destroyed(loss) | Reason::Unrecovered(loss) => {
                self.disk_lost(put, loss, matches!(evidence.reason(), Reason::Destroyed(_)))
            }
            Reason::Forged => Ground::Forged(put),
            Reason::Overruled(_) => Ground::LastWriteWins(put),
            Reason::Replaced(_) => Ground::PlainClocks(put),
            Reason::Truncated(_) => Ground::Truncated(put),
            Reason::Repeated(put, _) => {
                let (first, second) = self.known.oracle.puts.coordinators(put)?;
                Ground::Twice { put, first, second }
            }
            Reason::Revived(Revival::OldCopy) => Ground::OldCopy(put),
            Reason::Revived(Revival::OldWrite | Revival::ShortLife) => Ground::OldMessage(put),
            Reason::Revived(Revival::Forgotten | Revival::FormerMember) => Ground::Outsider(put),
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

    pub(super) fn disk_lost(&self, put: RequestId, loss: Loss, is_last: bool) -> Ground {
        let (Loss { node, at, is_fence, .. }, mut has_stored) = (loss, false);
        let began = self.known.requests.began(put);
        self.run.trace().show(began.0 as usize, at.0 as usize, |_, record| {
            has_stored |= stores(record, node, put);
        });
        match has_stored {
            true => Ground::DiskLost { put, node, at, is_fence, is_last },
            false => Ground::SuccessorLost { put, node, at },
        }
    }

    fn is_buffer_loss(&self, at: EventId) -> bool {
        let event = self.run.trace().get(at).map(|record| &record.event);
        matches!(event, Some(TraceEvent::DiskChanged { fault: DiskFault::BufferLost, .. }))
    }

    /// How a record took a put from a node. A crash empties the write buffer of a healthy disk.
    pub(super) fn removal(&self, put: RequestId, node: NodeId, at: EventId) -> String {
        let (name, version) = (self.view.name(node), (self.version)(put));
        match self.is_buffer_loss(at) {
            true => format!("{name} crashed before it flushed {version} to its disk."),
            false => format!("A disk fault removed {version} from {name}."),
        }
    }

    fn gap(&self, put: RequestId, get: RequestId, gap: Gap, source: Source) -> Option<Ground> {
        let (oracle, requests) = (&self.known.oracle, &self.known.requests);
        let (write, read) = (oracle.operation(put)?, oracle.operation(get)?);
        let is_confirmed = oracle.puts.acknowledged(put).is_some_and(|at| at < requests.began(get));
        let outsider = |request| requests.get(request)?.outsider.map(Ground::FormerMember);
        let command = self.known.faults.origin(source).map(|it| &self.known.faults.all[it].command);
        Some(match (gap, command) {
            (Gap::FormerMember, _) => outsider(get)?,
            (Gap::Unacknowledged, _) => Ground::Unconfirmed(put),
            _ if !is_confirmed => Ground::Unconfirmed(put),
            (Gap::Sloppy, _) => Ground::Sloppy,
            (Gap::Zones, _) => Ground::Zones,
            // Larger quorums would not have helped if the get passed over a node that had the put.
            (Gap::Small(_), _) if let Some(primary) = self.bypassed_primary(put, get) => {
                Ground::Bypassed { put, primary }
            }
            (Gap::Small(n), _) if read.needed + write.needed <= n => {
                let is_local = read.strictness == Strictness::Local;
                Ground::Small { r: read.needed, w: write.needed, n, is_local }
            }
            (Gap::Removal, Some(Command::Membership { change: Change::Replicas(n), .. })) => {
                Ground::Resized(*n)
            }
            (Gap::Removal, Some(Command::Membership { change, .. }))
                if let Some(node) = change.dead_node() =>
            {
                Ground::Removed(node)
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

    fn sentence(&self, ground: &Ground) -> String {
        let (version, name) = (self.version, |node: &NodeId| self.view.name(*node));
        const APART: &str = "so the two quorums need not overlap.";
        match ground {
            Ground::Quorums { put, writers, readers } => {
                format!(
                    "{version} was acknowledged by {writers}, but the get used the responses \
                         of {readers}.",
                    version = self.opening(*put),
                    writers = self.nodes(writers),
                    readers = self.nodes(readers)
                )
            }
            Ground::RingChanged => "The write and the read used different preference lists.".into(),
            Ground::Small { r, w, n, is_local: false } => format!(
                "With R = {r}, W = {w} and N = \
                {n}, R + W ≤ N, so the two quorums need not overlap."
            ),
            Ground::Small { r, w, n, is_local: true } => {
                format!(
                    "R = {r} and W = {w} do not exceed the zone’s {n} replicas together, {APART}"
                )
            }
            Ground::Zones => "A local quorum does not wait for replicas in other zones.".into(),
            Ground::Sloppy => "The quorum is sloppy: fallbacks count toward R and W, so the two \
                quorums need not overlap even though R + W > N."
                .into(),
            Ground::Bypassed { put, primary } => format!(
                "The get counted a fallback in place of {}, which had {}.",
                name(primary),
                version(*put)
            ),
            Ground::HandedOff { put, node, .. } => format!(
                "{} had {} only as a hint, and deleted \
                it after the handoff.",
                name(node),
                version(*put)
            ),
            Ground::Removed(node) => {
                format!("{} was removed without transferring its data, {APART}", name(node))
            }
            Ground::Resized(n) => format!("N changed to {n}, {APART}"),
            Ground::FormerMember(node) => {
                format!("{} took part although it was not a member, {APART}", name(node))
            }
            Ground::Unconfirmed(put) => format!(
                "{} had not been confirmed, so one get can find it and the next can miss it. Quorums \
                 overlap only for confirmed puts: even R + W > N is not linearizable.",
                self.opening(*put)
            ),
            Ground::DiskLost { put, node, is_fence: true, .. } => {
                format!(
                    "{} was fenced as a former member, and discarded {}.",
                    name(node),
                    version(*put)
                )
            }
            Ground::DiskLost { put, node, at, is_last: true, .. } if !self.is_buffer_loss(*at) => {
                format!(
                    "A disk fault destroyed the last copy of {}, on {}.",
                    version(*put),
                    name(node)
                )
            }
            Ground::DiskLost { put, node, at, .. } => self.removal(*put, *node, *at),
            Ground::SuccessorLost { put, node, .. } => {
                format!("{} lost the version that had replaced {}.", name(node), version(*put))
            }
            Ground::Corrupted(request) => {
                format!(
                    "A message of {}’s request arrived corrupted, because checksums were off.",
                    request.client
                )
            }
            Ground::Forged(put) => {
                format!("A forged context claimed to have seen {}.", version(*put))
            }
            Ground::PlainClocks(put) => format!(
                "Plain vector clocks cannot tell that two writes \
                through one coordinator are concurrent, so {} was overwritten.",
                version(*put)
            ),
            Ground::LastWriteWins(put) => format!(
                "Last write wins keeps only the version with \
                the highest timestamp, so {} was discarded.",
                version(*put)
            ),
            Ground::Truncated(put) => {
                format!(
                    "A vector clock was truncated, and no longer showed that it replaces {}.",
                    version(*put)
                )
            }
            Ground::Twice { put, first, second } => format!(
                "{} was coordinated twice, by {} and by {}. The delete replaced only one of the two \
                 versions.",
                self.opening(*put),
                name(first),
                name(second)
            ),
            Ground::Collected { put, delete, grace: Some(grace) } => {
                format!(
                    "{} was garbage-collected after gc-grace={grace}, while a copy of {} \
                         still existed.",
                    self.opening(*delete),
                    version(*put)
                )
            }
            Ground::Collected { put, delete, grace: None } => {
                format!(
                    "{} was garbage-collected, so nothing supersedes an old copy of {}.",
                    self.opening(*delete),
                    version(*put)
                )
            }
            Ground::OldCopy(put) => {
                format!("A backup or an old log record brought {} back.", version(*put))
            }
            Ground::OldMessage(put) => {
                format!("tombstone-life was too short for a message with {}.", version(*put))
            }
            Ground::Outsider(put) => {
                format!("A node that was no longer a member still had {}.", version(*put))
            }
        }
    }
}
