//! The causes of a diagnosis as sentences.

use std::collections::BTreeSet;

use dynamo_analysis::account::{Account, Failure};
use dynamo_check::diagnosis::{Cause, Conflict};
use dynamo_core::ring::Replica;
use dynamo_core::{NodeId, RequestId};
use dynamo_sim::trace::Trace;
use dynamo_sim::trace::timeouts::Advice;
use dynamo_sim::{View, english};

use crate::claims::Words;
use crate::phrases::conflicts;

/// One or two sentences about the causes of a result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// Its text, without the last full stop.
    pub text: String,
    /// Whether it only names the two quorums, or says that they are sloppy.
    pub is_about_quorums: bool,
}

impl Note {
    /// Its text with the full stop.
    pub fn sentence(&self) -> String {
        format!("{}.", self.text)
    }
}

/// The notes on some causes, in their order. `view` has the state at the result.
/// `version` names the version that a put wrote, with its noun: `version A`, `tombstone B`.
pub fn notes(
    trace: &Trace,
    view: &View,
    causes: &[Cause],
    version: &dyn Fn(RequestId) -> String,
) -> Vec<Note> {
    let told: Vec<&Cause> = causes.iter().filter(|cause| !is_implied(cause, causes)).collect();
    let wording = Wording { trace, view, version, causes: &told };
    let mut notes: Vec<Note> = Vec::new();
    for &cause in &told {
        // Different causes can share a sentence, such as the disks that lost one put, so wording is
        // compared: a reader needs it once. Only these two are told each time that they occur.
        let may_repeat = matches!(cause, Cause::Unhinted { .. } | Cause::RandomLoss { .. });
        for text in wording.sentences(cause) {
            if may_repeat || notes.iter().all(|note| note.text != text) {
                let is_about_quorums = matches!(cause, Cause::Quorums { .. } | Cause::Sloppy);
                notes.push(Note { text, is_about_quorums });
            }
        }
    }
    notes
}

/// Whether another cause says the same more exactly.
fn is_implied(cause: &Cause, all: &[Cause]) -> bool {
    all.iter().any(|other| match (cause, other) {
        (Cause::LastWriteWins(lost), Cause::Discarded { put, .. }) => put == lost,
        (
            Cause::DiskLost { node, is_fence: false, is_unflushed: false, .. },
            Cause::HintLost { holder, .. },
        ) => node == holder,
        _ => false,
    })
}

struct Wording<'a> {
    trace: &'a Trace,
    view: &'a View,
    version: &'a dyn Fn(RequestId) -> String,
    /// All causes that get a note.
    causes: &'a [&'a Cause],
}

impl Wording<'_> {
    /// What is said about a cause, without full stops. Most causes have one sentence.
    fn sentences(&self, cause: &Cause) -> Vec<String> {
        const NEED_NOT_OVERLAP: &str = "so the two quorums need not overlap";
        let version = self.version;
        let name = |node: &NodeId| self.view.name(*node);
        let sentence = match cause {
            Cause::Quorums { put, writers, readers } => {
                format!(
                    "{version} was acknowledged by {writers}, but the get used the responses \
                         of {readers}",
                    version = self.capitalized_version(*put),
                    writers = self.nodes(writers),
                    readers = self.nodes(readers)
                )
            }
            Cause::RingChanged => "The write and the read used different preference lists".into(),
            Cause::Small { r, w, n, is_local: false } => format!(
                "With R = {r}, W = {w} and N = \
                {n}, R + W ≤ N, {NEED_NOT_OVERLAP}"
            ),
            Cause::Small { r, w, n, is_local: true } => {
                format!(
                    "R = {r} and W = {w} do not exceed the zone’s {n} replicas together, {NEED_NOT_OVERLAP}"
                )
            }
            Cause::Zones => "A local quorum does not wait for replicas in other zones".into(),
            Cause::Sloppy => "The quorum is sloppy: fallbacks count toward R and W, so the two \
                quorums need not overlap even though R + W > N"
                .into(),
            Cause::Bypassed { put, primary } => format!(
                "The get counted a fallback in place of {}, which had {}",
                name(primary),
                version(*put)
            ),
            Cause::HandedOff { put, node, .. } => format!(
                "{} had {} only as a hint, and deleted \
                it after the handoff",
                name(node),
                version(*put)
            ),
            Cause::Removed(node) => {
                format!(
                    "{} was removed without transferring its data, {NEED_NOT_OVERLAP}",
                    name(node)
                )
            }
            Cause::Resized(n) => format!("N changed to {n}, {NEED_NOT_OVERLAP}"),
            Cause::FormerMember(node) => {
                format!("{} took part although it was not a member, {NEED_NOT_OVERLAP}", name(node))
            }
            Cause::Unconfirmed(put) => format!(
                "{} had not been confirmed, so one get can find it and the next can miss it. Quorums \
                 overlap only for confirmed puts: even R + W > N is not linearizable",
                self.capitalized_version(*put)
            ),
            Cause::DiskLost { put, node, is_fence: true, .. } => {
                format!(
                    "{} was fenced as a former member, and discarded {}",
                    name(node),
                    version(*put)
                )
            }
            Cause::DiskLost { put, node, is_last: true, is_unflushed: false, .. } => {
                format!(
                    "A disk fault destroyed the last copy of {}, on {}",
                    version(*put),
                    name(node)
                )
            }
            Cause::DiskLost { put, node, is_unflushed, .. }
            | Cause::CopyLost { put, node, is_unflushed } => {
                self.lost_copies(*put, *node, *is_unflushed)
            }
            Cause::SuccessorLost { put, node, .. } => {
                format!("{} lost the version that had replaced {}", name(node), version(*put))
            }
            Cause::Corrupted(request) => {
                format!(
                    "A message of {}’s request arrived corrupted, because checksums were off",
                    request.client
                )
            }
            Cause::Forged(put) => {
                format!("A forged context claimed to have seen {}", version(*put))
            }
            Cause::PlainClocks(put) => format!(
                "Plain vector clocks cannot tell that two writes \
                through one coordinator are concurrent, so {} was overwritten",
                version(*put)
            ),
            Cause::LastWriteWins(put) => format!(
                "Last write wins keeps only the version with \
                the highest timestamp, so {} was discarded",
                version(*put)
            ),
            Cause::Truncated(put) => {
                format!(
                    "A vector clock was truncated, and no longer showed that it replaces {}",
                    version(*put)
                )
            }
            Cause::Twice { put, first, second } => format!(
                "{} was coordinated twice, by {} and by {}. The delete replaced only one of the two \
                 versions",
                self.capitalized_version(*put),
                name(first),
                name(second)
            ),
            Cause::Collected { put, delete, grace: Some(grace) } => {
                format!(
                    "{} was garbage-collected after gc-grace={grace}, while a copy of {} \
                         still existed",
                    self.capitalized_version(*delete),
                    version(*put)
                )
            }
            Cause::Collected { put, delete, grace: None } => {
                format!(
                    "{} was garbage-collected, so nothing supersedes an old copy of {}",
                    self.capitalized_version(*delete),
                    version(*put)
                )
            }
            Cause::OldCopy(put) => {
                format!("A backup or an old log record brought {} back", version(*put))
            }
            Cause::OldMessage(put) => {
                format!("tombstone-life was too short for a message with {}", version(*put))
            }
            Cause::Outsider(put) => {
                format!("A node that was no longer a member still had {}", version(*put))
            }
            Cause::Dropped { put, node } => format!(
                "{} had dropped {} when it ceased to be a replica",
                name(node),
                version(*put)
            ),
            Cause::HintLost { holder, owner } => {
                format!("The hint for {} was lost from the disk of {}", name(owner), name(holder))
            }
            Cause::Discarded { put, winner, skew } => {
                let text = conflicts::overruling(&version(*put), &version(*winner));
                match skew {
                    Some(skew) => format!("{text}. {}", conflicts::skew(self.view, *skew)),
                    None => text,
                }
            }
            Cause::Concurrent { put, rival, why } => format!(
                "{} is concurrent with {}: {}",
                self.capitalized_version(*put),
                version(*rival),
                self.conflict(*put, *why)
            ),
            Cause::StaleCopy { put, successor } => format!(
                "{} is a stale copy that {} has replaced",
                self.capitalized_version(*put),
                version(*successor)
            ),
            Cause::Fallbacks { put, fallbacks } => format!(
                "The quorum is sloppy, so {} was sent to {}",
                version(*put),
                self.nodes(fallbacks)
            ),
            Cause::OnlyHint { holder, owner } => format!(
                "The hint was stored only on {}, so it can no longer be handed off to {}",
                name(holder),
                name(owner)
            ),
            Cause::InFlight { put, node } => {
                format!("The write with {} is still in flight to {}", version(*put), name(node))
            }
            Cause::NoFallback { put, node } => format!(
                "No fallback stored {} for {}, so only read repair or anti-entropy will deliver it",
                version(*put),
                name(node)
            ),
            Cause::RandomLoss { rate, is_possible } => {
                let doubt = if *is_possible { "Possible cause: " } else { "" };
                format!("{doubt}The network drops messages at random (loss={rate})")
            }
            Cause::Unhinted { put, unhinted } => {
                let account = Account::of(self.trace, self.view, *put);
                let text = account.and_then(|it| Words::of(&it, self.view).why_unhinted(unhinted));
                return Vec::from_iter(text);
            }
            Cause::Failed { request, failure } => return self.failure(*request, failure),
            Cause::OutOfTime { began } => {
                let advice = Advice::of_request(&self.view.settings, self.trace, *began);
                return Vec::from_iter(advice.map(|advice| advice.text(None)));
            }
        };
        vec![sentence]
    }

    /// One sentence for a node that lost a put, and for all others that lost it in the same way.
    fn lost_copies(&self, put: RequestId, node: NodeId, is_unflushed: bool) -> String {
        let mut nodes = BTreeSet::from([node]);
        for cause in self.causes {
            if let Cause::DiskLost {
                put: other_put,
                node: other_node,
                is_unflushed: is_other_unflushed,
                is_fence: false,
                ..
            } = **cause
                && other_put == put
                && is_other_unflushed == is_unflushed
            {
                nodes.insert(other_node);
            }
        }
        let names = english::listed(&Vec::from_iter(nodes.iter().map(|id| self.view.name(*id))));
        let version = (self.version)(put);
        match (is_unflushed, nodes.len()) {
            (true, 1) => format!("{names} crashed before it flushed {version} to its disk"),
            (true, _) => format!("{names} crashed before they flushed {version} to their disks"),
            (false, 1) => format!("A disk fault removed {version} from {names}"),
            (false, _) => format!("Disk faults removed {version} from {names}"),
        }
    }

    /// The faults that a request met, and then all that went wrong.
    fn failure(&self, request: RequestId, failure: &Failure) -> Vec<String> {
        let Some(account) = Account::of(self.trace, self.view, request) else { return Vec::new() };
        let words = Words::of(&account, self.view);
        let claims = failure.all.iter().map(|statement| words.sentence(&statement.claim));
        words.lead(&failure.causes).into_iter().chain(claims).collect()
    }

    fn conflict(&self, put: RequestId, why: Conflict) -> String {
        let client = put.client;
        match why {
            Conflict::Unseen(reason) => conflicts::unseen(self.view, put, reason),
            Conflict::OwnWrite => {
                format!("{client} wrote both, but in between a stale get replaced its context")
            }
            Conflict::Unread => format!("{client} had not read that version"),
            Conflict::UnreadWithoutPartition => format!(
                "{client} had not read that version. They conflict even without the partition"
            ),
        }
    }

    /// The version of a put at the beginning of a sentence.
    fn capitalized_version(&self, put: RequestId) -> String {
        english::capitalized(&(self.version)(put))
    }

    /// Replicas by name, each fallback with its primary.
    fn nodes(&self, replicas: &[Replica]) -> String {
        let name = |it: Replica| match it.hint() {
            Some(primary) => {
                format!("{} (fallback for {})", self.view.name(it.node), self.view.name(primary))
            }
            None => self.view.name(it.node),
        };
        let mut replicas = replicas.to_vec();
        replicas.sort_unstable();
        let names: Vec<String> = replicas.into_iter().map(name).collect();
        english::listed(&names)
    }
}
