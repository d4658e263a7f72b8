//! What each kind of fact says in a row.

use std::fmt::{self, Display};

use dynamo_core::config::CoordinatorChoice;
use dynamo_core::fact::ExchangeEnd;
use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::ring::Replica;
use dynamo_core::{Endpoint, Fact, RequestId, Slot, Store};

use super::dot_names::DotNames;
use super::reasons::{bad_change, refusal};
use crate::english;

/// The words of a row. Its request stays a value, because the page's log has other names for it.
pub struct RowWords {
    /// The words before the request, or all of them.
    pub start: String,
    /// The request that they name, if any.
    pub request: Option<RequestId>,
    /// The words after it.
    pub end: String,
}

impl RowWords {
    fn around(start: &str, request: RequestId, end: &str) -> Self {
        RowWords { start: start.into(), request: Some(request), end: end.into() }
    }
}

impl Display for RowWords {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.request {
            Some(request) => write!(f, "{}{request}{}", self.start, self.end),
            None => f.write_str(&self.start),
        }
    }
}

/// A slot: its key, and for whom if it is a hint.
pub(super) fn place(names: &DotNames, slot: &Slot) -> String {
    match slot.store {
        Store::Main => slot.key.to_string(),
        Store::Hints(owner) => format!("{} (hint for {})", slot.key, names.nodes(&owner)),
    }
}

/// The section of the paper that a fact belongs to.
pub(super) fn section(fact: &Fact) -> String {
    match fact.section() {
        "" => "not in the paper".to_string(),
        section => format!("paper {section}"),
    }
}

/// A fact in words. `by` is the node or client that notes it.
pub fn fact_words(names: &DotNames, by: Endpoint, fact: &Fact) -> RowWords {
    let name = |it: &dyn Display| names.nodes(it);
    let list = |replicas: &[Replica]| {
        let all: Vec<String> = replicas.iter().map(ToString::to_string).collect();
        name(&all.join(" "))
    };
    let text = match fact {
        Fact::Coordinates { request, replicas, needed, strictness, .. } => {
            return RowWords::around(
                "coordinates ",
                *request,
                &format!(": {}, {needed} needed, {strictness}", list(replicas)),
            );
        }
        Fact::Forwarded { request, to } => {
            return RowWords::around(
                "is not a replica, forwards ",
                *request,
                &format!(" to {}", name(to)),
            );
        }
        Fact::DuplicateIgnored { request } => {
            return RowWords::around("ignores a duplicate of ", *request, "");
        }
        Fact::RequestRejected { request, why } => {
            return RowWords::around("rejects ", *request, &format!(": {}", refusal(why)));
        }
        Fact::QuorumMet { request, answers } => {
            return RowWords::around("quorum met for ", *request, &format!(": {answers}"));
        }
        Fact::QuorumMissed { request, answers, needed } => {
            return RowWords::around(
                "quorum missed for ",
                *request,
                &format!(": {answers} of {needed}"),
            );
        }
        Fact::LateResponse { request, from } if by == (*from).into() => {
            return RowWords::around("late response from its own disk to ", *request, "");
        }
        Fact::LateResponse { request, from } => {
            return RowWords::around(
                &format!("late response from {} to ", name(from)),
                *request,
                "",
            );
        }
        Fact::WriteMissed { request, primary, .. } => {
            return RowWords::around(
                "ends ",
                *request,
                &format!(" without an ack from {}", name(primary)),
            );
        }
        Fact::Suspected { node, because } => {
            let start = format!("suspects {}: timeout on ", name(node));
            let because = match because {
                Subject::Request(request) => return RowWords::around(&start, *request, ""),
                Subject::Poll(_) => "a poll".to_string(),
                Subject::Task(task) => match task.kind {
                    TaskKind::Heartbeat(_) => "heartbeats".to_string(),
                    TaskKind::Exchange(_) | TaskKind::Repair { .. } => "anti-entropy".to_string(),
                    TaskKind::Reap(_) => "a tombstone check".to_string(),
                    TaskKind::Return { .. } => "a transfer".to_string(),
                    _ => "a hinted handoff".to_string(),
                },
            };
            start + &because
        }
        Fact::SuspicionCleared { node } => format!("no longer suspects {}", name(node)),
        Fact::FallbackChosen { request, fallback, missing } if by == (*fallback).into() => {
            return RowWords::around(
                &format!("acts as the fallback for {} in ", name(missing)),
                *request,
                "",
            );
        }
        Fact::FallbackChosen { request, fallback, missing } => {
            return RowWords::around(
                &format!("{} is the fallback for {} in ", name(fallback), name(missing)),
                *request,
                "",
            );
        }
        Fact::HintKept { owner, key } => stores_hint(key, name(owner)),
        Fact::HintSent { owner, key } => format!("hands off {key} to {}", name(owner)),
        Fact::HintDelivered { owner, key } => format!("hint delivered to {}: {key}", name(owner)),
        Fact::HintDeleted { owner, key } => {
            format!("deletes the hint for {}: {key}", name(owner))
        }
        Fact::HintUpdated { owner, key } => {
            format!("keeps the hint for {}: {key} was updated", name(owner))
        }
        Fact::Conflict { request, siblings } => {
            return RowWords::around("", *request, &format!(" finds {siblings} siblings"));
        }
        Fact::ReadRepair { request, key, node } if by == (*node).into() => {
            return RowWords::around(&format!("local read repair of {key} after "), *request, "");
        }
        Fact::ReadRepair { request, key, node } => {
            return RowWords::around(
                &format!("read repair of {key} on {} after ", name(node)),
                *request,
                "",
            );
        }
        Fact::DurableWriteRequested { request, node } => {
            return RowWords::around(
                &format!("asks {} to store ", name(node)),
                *request,
                " durably",
            );
        }
        Fact::BufferFlushed { entries } => format!("flushes its write buffer: {entries}"),
        Fact::ClockTruncated { request, node, counter } => {
            return RowWords::around(
                &format!("drops {}:{counter} from the clock of ", name(node)),
                *request,
                "",
            );
        }
        Fact::WriteDiscarded { request } => {
            return RowWords::around("discards ", *request, ": last write wins");
        }
        Fact::TombstoneRetained { key, node } if by == (*node).into() => {
            format!("keeps the tombstone of {key}: local check failed")
        }
        Fact::TombstoneRetained { key, node } => {
            format!("keeps the tombstone of {key}: {} has not agreed", name(node))
        }
        Fact::TombstoneCollected { key } => format!("garbage-collects the tombstone of {key}"),
        Fact::BackgroundThrottled { slices } => format!("throttles background tasks to {slices}/s"),
        Fact::BackgroundRecovers { slices } => format!("speeds up background tasks to {slices}/s"),
        Fact::ChangeHeard { change } => format!("learns of: {}", name(change)),
        Fact::ChangeAgreed { change } => format!("known to all: {}", name(change)),
        Fact::ChangeInEffect { change, epoch } => {
            format!("applies: {}, ring epoch {epoch}", name(change))
        }
        Fact::ChangeRefused { change, why } => {
            format!("rejects {}: {}", name(change), name(&bad_change(*why)))
        }
        Fact::RangesOffered { to, ranges: count } => {
            format!("offers {} to {}", english::counted(*count, "range"), name(to))
        }
        Fact::RangesConfirmed { from, ranges: count } => {
            format!("accepts {} from {}", english::counted(*count, "range"), name(from))
        }
        Fact::RangesTransferred { keys } => {
            format!("range transfer complete: {}", english::counted(*keys, "key"))
        }
        Fact::NotAReplica { key, .. } => format!("is not a replica of {key}"),
        Fact::ReplicaDropped { key } => format!("drops {key}: its current replicas store it"),
        Fact::HintRerouted { owner, key } => {
            format!("redirects the hint for {}: {key}", name(owner))
        }
        Fact::Decommissioned => "has left the ring and stores no data".to_string(),
        Fact::FetchesRing => "has no ring, fetches it before serving".to_string(),
        Fact::RingFetched { epoch } => format!("has fetched the ring, epoch {epoch}"),
        Fact::Fences { node } => format!("fences {}: it blocks tombstone collection", name(node)),
        Fact::Discards { key } => format!("is fenced, discards {key}"),
        Fact::FenceLifted => "has discarded its data, lifts its fence".to_string(),
        Fact::RepairStarted { peers } => {
            format!("starts a repair with {}", english::counted(*peers, "node"))
        }
        Fact::RepairEnded { keys, failed: None } => {
            format!("repair complete, differences found: {keys}")
        }
        Fact::RepairEnded { failed: Some(node), .. } => {
            format!("repair incomplete: failed at {}", name(node))
        }
        Fact::DiskFull => "write failed: disk full".to_string(),
        Fact::SectorCorrupted { slot } => {
            format!("{} is corrupted, treated as missing", place(names, slot))
        }
        Fact::CoordinatorChosen { request, to, choice: CoordinatorChoice::Fastest } => {
            return RowWords::around(
                "forwards ",
                *request,
                &format!(" to {}, fastest in the last read", name(to)),
            );
        }
        Fact::CoordinatorChosen { request, to, .. } => {
            return RowWords::around(
                "forwards ",
                *request,
                &format!(" to {}, first in the preference list", name(to)),
            );
        }
        Fact::PhiCrossed { node, phi, mean } => {
            let tenths = phi / 100;
            format!(
                "phi of {node} is {phi}.{tenths}, mean {mean}",
                node = name(node),
                phi = tenths / 10,
                tenths = tenths % 10
            )
        }
        Fact::ResponseResent { request } => {
            return RowWords::around("resends the response to ", *request, "");
        }
        Fact::ClientRouted { request, to } => {
            return RowWords::around("routes ", *request, &format!(" directly to {}", name(to)));
        }
        Fact::RingReceived { from, epoch } => {
            format!("fetches the ring from {}, epoch {epoch}", name(from))
        }
        Fact::NotFound { request, places } => {
            return RowWords::around(
                "not found for ",
                *request,
                &format!(", empty replicas: {places}"),
            );
        }
        Fact::QuorumUnreachable { request, answers, needed } => {
            return RowWords::around(
                "quorum impossible for ",
                *request,
                &format!(": {answers} of {needed}"),
            );
        }
        Fact::TreesBuilt { keys } => {
            format!("builds Merkle trees: {}", english::counted(*keys, "key"))
        }
        Fact::AntiEntropyStarted { with, .. } => format!("starts anti-entropy with {}", name(with)),
        Fact::KeyRepaired { key, with } => format!("synchronized {key} with {}", name(with)),
        Fact::AntiEntropyEnded { with, end, keys, hashes, bytes } => {
            let cost = format!("{}, {bytes} bytes", english::counted_as(*hashes, "hash", "hashes"));
            match (end, keys) {
                (ExchangeEnd::Agreed, 0) => format!("in sync with {}: {cost}", name(with)),
                (ExchangeEnd::Agreed, _) => {
                    format!(
                        "{} repaired with {}: {cost}",
                        english::counted(*keys, "key"),
                        name(with)
                    )
                }
                (ExchangeEnd::Silent, _) => {
                    format!("anti-entropy with {} timed out: {cost}", name(with))
                }
                (ExchangeEnd::OtherScope, _) => {
                    format!("skips anti-entropy: {} has a different ring or N", name(with))
                }
            }
        }
    };
    RowWords { start: text, request: None, end: String::new() }
}

/// What a client does when it gets no response.
pub fn retry_words(request: RequestId, attempt: impl Display) -> RowWords {
    RowWords::around("retries ", request, &format!(", attempt {attempt}"))
}

/// What a fallback does with a write.
pub fn stores_hint(key: impl Display, owner: impl Display) -> String {
    format!("stores {key} as a hint for {owner}")
}
