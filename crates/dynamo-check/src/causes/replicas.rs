//! Why a primary lacks a write, and what changed the primaries of a key.

use dynamo_core::{Change, Key, NodeId, RequestId, Store};
use dynamo_sim::trace::EventId;

use super::{Evidence, Known, Reason, Source, source_of};
use crate::model::{Reply, Round};

/// The last membership command, if a key's primaries changed since this event.
pub(crate) fn ring_change(key: &Key, since: EventId, known: &Known) -> Option<Source> {
    let (all, lasting) = known.transitions.owners_since(since, key);
    known.faults.order(&|_| true).filter(|_| all != lasting)
}

/// The removal or change of N that gave up a replica of a put, or the departure of a node that
/// stored it unaware of that.
pub(super) fn removal(put: RequestId, known: &Known) -> Option<Source> {
    let Known { faults, transitions, oracle, requests, .. } = known;
    let (key, since) = (oracle.puts.key_of(put)?, oracle.puts.began(put));
    let mut holders = oracle.nodes_with(put, key);
    holders.extend(requests.rounds(put).iter().flat_map(Round::quorum).map(|it| it.node));
    let (owners, lasting) = transitions.owners_since(since, key);
    let is_removed = |node| transitions.removals_since(since).contains(&node);
    let gives_up = |change: &Change| match change.dead_node() {
        Some(node) => is_removed(node) && (holders.contains(&node) || owners.contains(&node)),
        None => matches!(change, Change::Replicas(_)) && owners != lasting,
    };
    let outsider = holders.iter().copied().find(|it| transitions.is_outside(*it));
    faults.order(&gives_up).or_else(|| faults.departure(requests.get(put)?.outsider.or(outsider)?))
}

impl Evidence {
    /// Why this primary lacks a put although no anti-entropy has run.
    pub(crate) fn left_behind(put: RequestId, node: NodeId, known: &Known) -> Option<Self> {
        let Known { oracle, requests, faults, cluster, .. } = known;
        let key = oracle.puts.key_of(put)?;
        let (losses, missed) = (known.losses.taken(put, oracle), known.trails.missed(put));
        let destroyed = losses.iter().find(|(at, _)| at.0 == node || at.1 == Store::Hints(node));
        // Only a former member can be down here.
        let mut hints =
            oracle.places(key).filter(|(at, _)| at.1 != Store::Main && cluster.is_down(at.0));
        let stranded = hints.find(|(at, _)| oracle.puts.is_covered(put, &oracle.puts_at(key, at)));
        // A slot that a fallback has filled is no excuse: its hint must arrive.
        let is_filled = |round: &Round| {
            let is_stored = |node| round.reply(node) == Some(&Reply::Stored);
            round.replicas().any(|it| {
                it.place() == node && is_stored(it.node) && (round.is_simple || it.node == node)
            })
        };
        let is_open = |by| !requests.round(put, by).is_some_and(is_filled);
        let direct = (destroyed.and_then(|it| source_of(it.1, known)))
            .or(missed.iter().find(|it| it.1 == node && is_open(it.0)).map(|it| it.2))
            .or_else(|| faults.departure(stranded?.0.0));
        // A new primary inherits whatever an old one lacked.
        let has_moved = ring_change(key, oracle.puts.began(put), known).is_some();
        let inherited = (missed.first().map(|it| it.2))
            .or_else(|| source_of(losses.first()?.1, known))
            .or_else(|| removal(put, known))
            .or_else(|| faults.at(known.transitions.regressed?))
            .filter(|_| has_moved || requests.get(put).is_some_and(|it| it.outsider.is_some()));
        Evidence::new(Reason::LeftBehind, direct)
            .or_else(|| Evidence::revived(put, known))
            .or_else(|| Evidence::discarded(put, known))
            .or(Evidence::new(Reason::LeftBehind, inherited))
    }
}
