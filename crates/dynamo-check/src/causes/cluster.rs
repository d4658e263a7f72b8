//! Why a membership change may fail, or a request may fail in a healthy cluster.

use dynamo_core::membership::{Membership, Stamp};
use dynamo_core::ring::PreferenceList;
use dynamo_core::{Duration, Endpoint, Key, NodeId, RequestId, Strictness};
use dynamo_sim::Command;
use dynamo_sim::trace::EventId;

use super::faults::Fault;
use super::{Evidence, Known, NOW, Reason, Source, ring_change};

impl Evidence {
    /// A node got an order at this event. If it stored the change, the next wipe has lost it;
    /// otherwise a crash can too.
    pub(crate) fn lost_change(
        node: NodeId,
        ordered: EventId,
        was_stored: bool,
        known: &Known,
    ) -> Option<Self> {
        let is_wipe = |it: &Fault| it.event >= ordered && it.command == Command::Wipe(node);
        let source = match was_stored {
            true => known.faults.all.iter().position(is_wipe).map(Source::Fault),
            false => known.faults.outage(node.into(), (ordered, NOW)),
        };
        Evidence::new(Reason::LostChange(node), source)
    }

    /// The script has ordered a change that comes before this one in a history, which rejects it.
    pub(crate) fn impossible_change(
        stamp: Stamp,
        membership: &Membership,
        known: &Known,
    ) -> Option<Self> {
        let why = membership.rejection(&stamp)?;
        let (_, rival) = membership.history.iter().rfind(|(it, _)| **it < stamp)?;
        let source = known.faults.order(&|it| *it == rival.change);
        Evidence::new(Reason::ImpossibleChange(why), source)
    }

    /// The simulator has given a message or disk operation a delay that exceeds this limit.
    pub(crate) fn slow(delay: Duration, limit: u64) -> Option<Self> {
        let source = (delay.as_micros() > limit).then_some(Source::Delay(delay));
        Evidence::new(Reason::Slow, source)
    }

    /// What made an endpoint suspect a node.
    pub(crate) fn suspicion(by: Endpoint, node: NodeId, known: &Known) -> Option<Self> {
        Evidence::new(Reason::Suspected, known.trails.suspicions.get(&(by, node))?.cause)
    }

    /// What gave a key other primaries than a client's library may know.
    pub(crate) fn outdated_ring(key: &Key, known: &Known) -> Option<Self> {
        // The key's fallbacks may be all that changed.
        let source = ring_change(key, EventId(0), known).or_else(|| known.faults.order(&|_| true));
        Evidence::new(Reason::OutdatedRing, source)
    }

    /// The zone of a request has too few replicas for its local quorum.
    pub(crate) fn small_zone(request: RequestId, known: &Known) -> Option<Self> {
        let Known { oracle, cluster, .. } = known;
        let started = oracle.operation(request).filter(|it| it.strictness == Strictness::Local)?;
        let (coordinator, membership): (Endpoint, _) = match started.via {
            Some(node) => (node.into(), cluster.memberships.of(node)),
            None => (request.client.into(), known.transitions.membership()),
        };
        let zone = cluster.zone_of(coordinator)?;
        let local = |list: &PreferenceList| {
            list.primaries().iter().filter(|it| membership.zone_of(**it) == Some(zone)).count()
        };
        // A read uses only the first list, that of the ring in effect.
        let rings = if oracle.key_of_get(request).is_some() { 1 } else { usize::MAX };
        let replicas = membership.write_lists(&started.key).iter().take(rings).map(local).min()?;
        (replicas < started.needed.into())
            .then_some(Evidence::named(Reason::SmallZone { request, replicas }))
    }
}
