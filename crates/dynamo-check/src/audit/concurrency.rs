//! Which existing versions a put is concurrent with, and why its client had not seen them.

use dynamo_sim::trace::EventId;

use dynamo_core::collections::{Map, Set};
use dynamo_core::{Endpoint, NodeId, RequestId};
use dynamo_sim::links::Cuts;
use dynamo_sim::script::ContextChoice;
use dynamo_sim::trace::{Access, Started};

use crate::oracle::Oracle;

/// Only this many of the newest versions are compared, since a key can have hundreds of siblings.
const MOST: usize = 4;
/// How many versions are remembered from a client's earlier reads of a key.
const MOST_REMEMBERED: usize = 16;

/// Why a put's context did not cover an existing version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unseen {
    /// The put was sent without a context.
    BlindWrite,
    /// A partition separated the put from every node that had the version.
    Partitioned,
    /// The version had not been acknowledged when the put began.
    Overlapping,
    /// The client had never read the key.
    NeverRead,
    /// The client's context comes from a response without the version.
    OlderContext,
    /// The client's last read began after the version was acknowledged, and did not return it.
    MissedByRead,
    /// The client had read the version, but its last read did not return it.
    ContextReplaced,
}

/// A version that a put is concurrent with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Concurrent {
    /// The put that wrote the version.
    pub with: RequestId,
    /// Why the put did not replace it.
    pub reason: Unseen,
    /// The put that has replaced the version, of which only a stale copy is left.
    pub replaced_by: Option<RequestId>,
}

/// A client's last read of a key.
#[derive(Clone, Debug)]
pub(super) struct LastRead {
    /// How many writes were acknowledged before it began.
    pub due: usize,
    pub returned: Set<RequestId>,
    /// The latest of the versions that one read returned and the next did not.
    earlier: Vec<RequestId>,
}

impl LastRead {
    pub(crate) fn after(previous: Option<LastRead>, due: usize, returned: Set<RequestId>) -> Self {
        let mut earlier = Vec::new();
        if let Some(previous) = previous {
            earlier = previous.earlier;
            earlier.extend(previous.returned.difference(&returned));
            earlier.drain(..earlier.len().saturating_sub(MOST_REMEMBERED));
        }
        LastRead { due, returned, earlier }
    }
}

/// How things stood when a put began.
#[derive(Clone, Debug, Default)]
pub(super) struct Before {
    /// The versions on disks, which last write wins may have dropped since.
    pub live: Set<RequestId>,
    pub read: Option<LastRead>,
    /// Whether a link was cut.
    pub is_split: bool,
}

/// The versions that a request is concurrent with when it ends, oldest first.
pub(super) fn of(
    started: &Started,
    before: &Before,
    unconfirmed: &Map<RequestId, EventId>,
    oracle: &Oracle,
    cuts: &Cuts,
) -> Vec<Concurrent> {
    let (put, key, puts) = (started.request, &started.key, &oracle.puts);
    let (Access::Put { context, replaces, .. }, Some(coordinator)) =
        (&started.access, puts.coordinator(put))
    else {
        return Vec::new();
    };
    let covers = |new, old| puts.descends_from(new, old);
    let mut existing = oracle.live(key);
    existing.extend(before.live.iter().copied());
    let others = existing.iter().filter(|it| !covers(put, **it) && !covers(**it, put));
    let mut others: Vec<_> = others.map(|it| (puts.began(*it), *it)).collect();
    others.sort_unstable();
    let newest = &others[others.len().saturating_sub(MOST)..];
    let successor = |old: RequestId| {
        newest.iter().map(|(_, new)| *new).rfind(|new| *new != old && covers(*new, old))
    };
    // A superseded version matters only where it has become a sibling of this put.
    let is_relevant = |other: RequestId| {
        let mut held = oracle.holdings(key).map(|(_, held)| held);
        successor(other).is_none() || held.any(|it| it.contains(&put) && it.contains(&other))
    };
    let is_cut_off = |node: &NodeId| {
        let (here, there) = (Endpoint::Node(coordinator), Endpoint::Node(*node));
        cuts.holds_back(here, there) || cuts.holds_back(there, here)
    };
    // A client has seen its own write, wherever that is stored.
    let is_partitioned = |other: RequestId| {
        let holders = oracle.nodes_with(other, key);
        other.client != put.client && !holders.is_empty() && holders.iter().all(is_cut_off)
    };
    let is_overlapping = |other| match puts.acknowledged(other) {
        Some(acknowledged) => acknowledged > puts.began(put),
        // A disk fault or a late message can bring back a version whose put ended long ago.
        None => {
            !before.live.contains(&other)
                && unconfirmed.get(&other).is_none_or(|end| *end > puts.began(put))
        }
    };
    // The response to an overlapping put can replace the context of a read that missed nothing.
    let was_missed = |other| {
        before.read.as_ref().is_some_and(|read| {
            oracle.acks(key)[..read.due].iter().any(|it| it.write == other)
                && !read.returned.iter().any(|it| covers(*it, other))
        })
    };
    let was_forgotten = |other| {
        before.read.as_ref().is_some_and(|read| {
            read.earlier.contains(&other) && !read.returned.iter().any(|new| covers(*new, other))
        })
    };
    let reason = |other| match context {
        ContextChoice::None => Unseen::BlindWrite,
        ContextChoice::Held if was_forgotten(other) => Unseen::ContextReplaced,
        _ if before.is_split && !cuts.is_empty() && is_partitioned(other) => Unseen::Partitioned,
        _ if is_overlapping(other) => Unseen::Overlapping,
        ContextChoice::Held if was_missed(other) => Unseen::MissedByRead,
        _ if replaces.is_empty() && before.read.is_none() => Unseen::NeverRead,
        _ => Unseen::OlderContext,
    };
    let relevant = newest.iter().map(|(_, it)| *it).filter(|it| is_relevant(*it));
    relevant
        .map(|with| Concurrent { with, reason: reason(with), replaced_by: successor(with) })
        .collect()
}
