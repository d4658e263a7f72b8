//! Whether the quorums of a put and a get must share a replica, and why a get missed a put.
//!
//! They must if they counted more primaries than the key has: R + W > N. For two local quorums in one
//! zone, N is the number of replicas in that zone. It is the largest since the put began, so the
//! guarantee holds through membership changes.

use alloc::string::String;

use dynamo_core::collections::{Map, Set};
use dynamo_core::{Endpoint, Fact, NodeId, Replica, RequestId, Strictness, Versioning, Zone};
use dynamo_sim::trace::{Ended, Started};
use dynamo_sim::{EventId, TraceEvent};
use dynamo_words::missed as say;

use crate::known::Known;
use crate::oracle::Overruled;
use crate::reasons;

/// Why two quorums need not share a replica.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Gap<'a> {
    FormerMember,
    DiskFault,
    Removal,
    Sloppy,
    Unacknowledged,
    WrongDetector,
    /// R + W does not exceed this many replicas, of this zone if both quorums were local to it.
    Small(u8, Option<&'a Zone>),
    /// The zones of the get and the put, if both quorums were local.
    Zones(Option<(&'a Zone, &'a Zone)>),
}

/// Who took part in a request.
#[derive(Clone, Debug, Default)]
struct Route {
    /// The zones in which its local quorum was counted, one for each attempt.
    zones: Set<Zone>,
    coordinators: Set<NodeId>,
    /// Whether a node took part that membership changes do not wait for.
    has_outsider: bool,
}

/// The routes of open requests and of acknowledged local writes. Only those with a local quorum or an
/// outsider have one.
#[derive(Clone, Debug, Default)]
pub(crate) struct Quorums {
    routes: Map<RequestId, Route>,
}

impl Quorums {
    /// Takes the next event, after the check has judged it.
    pub(crate) fn see(&mut self, event: &TraceEvent, known: &Known) {
        match event {
            TraceEvent::Noted { node, fact: Fact::Coordinates { request, replicas, .. } } => {
                self.coordinates((*node).into(), *request, replicas, known);
            }
            TraceEvent::ClientNoted {
                client,
                fact: Fact::Coordinates { request, replicas, .. },
            } => self.coordinates((*client).into(), *request, replicas, known),
            TraceEvent::OperationEnded { request, ended: Ended::Stored } => {
                // A removal does not wait for the writes that the removed node coordinates.
                if let Some(route) = self.routes.get_mut(request) {
                    route.has_outsider |=
                        route.coordinators.iter().any(|it| known.transitions.is_outside(*it));
                }
            }
            TraceEvent::OperationEnded { request, .. } => {
                self.routes.remove(request);
            }
            _ => {}
        }
    }

    fn coordinates(&mut self, by: Endpoint, request: RequestId, asked: &[Replica], known: &Known) {
        let Some(started) = known.oracle.operation(request) else { return };
        let (transitions, is_get) =
            (&known.transitions, known.oracle.key_of_get(request).is_some());
        let has_outsider = transitions.is_orphaned()
            || matches!(by, Endpoint::Node(node) if transitions.is_outside(node))
            || is_get && asked.iter().any(|it| transitions.is_removed(it.node));
        let is_local = started.strictness == Strictness::Local;
        if !is_local && !has_outsider {
            return;
        }
        let route = self.routes.entry(request).or_default();
        route.has_outsider |= has_outsider;
        match by {
            _ if !is_local => {}
            Endpoint::Node(node) => {
                route.coordinators.insert(node);
                route.zones.extend(known.cluster.zone_of(by).cloned());
            }
            // A library without a zone takes it from its own ring, which may be outdated.
            Endpoint::Client(_) => {
                let zones = asked.iter().filter_map(|it| transitions.membership().zone_of(it.node));
                route.zones.extend(zones.cloned());
            }
        }
    }

    fn has_outsider(&self, request: RequestId) -> bool {
        self.routes.get(&request).is_some_and(|it| it.has_outsider)
    }

    /// The zone of a local quorum, unless its attempts were in several zones.
    fn zone(&self, request: RequestId) -> Option<&Zone> {
        let zones = &self.routes.get(&request)?.zones;
        zones.iter().next().filter(|_| zones.len() == 1)
    }

    /// Whether both requests used local quorums of one zone.
    pub(crate) fn share_a_zone(&self, put: RequestId, get: RequestId) -> bool {
        self.zone(put).is_some_and(|zone| self.zone(get) == Some(zone))
    }

    /// Why a get that began at this event may miss a put. None if it must find it.
    pub(crate) fn gap(
        &self,
        put: RequestId,
        get: &Started,
        began: EventId,
        known: &Known,
    ) -> Option<Gap<'_>> {
        let Known { oracle, losses, transitions, .. } = known;
        if self.has_outsider(get.request) {
            return Some(Gap::FormerMember);
        }
        if losses.disk_fault(put, began).is_some() {
            return Some(Gap::DiskFault);
        }
        let is_acknowledged = oracle.puts.acknowledged(put).is_some_and(|it| it < began);
        let Some(write) = oracle.operation(put).filter(|_| is_acknowledged) else {
            return Some(Gap::Unacknowledged);
        };
        let (had, since) = match losses.recovery(put, began) {
            Some(recovery) => (recovery.replicas as u8, recovery.at),
            None => (write.strictness.primaries(write.needed), oracle.puts.began(put)),
        };
        let counted = had + get.strictness.primaries(get.needed);
        let n = transitions.largest_n_since(since);
        if counted > n && !losses.affect(put, began) {
            return None;
        }
        let zones = self.zone(get.request).zip(self.zone(put));
        if let Some((zone, _)) = zones.filter(|(read, written)| read == written) {
            let (replicas, dropped) = transitions.local_replicas_since(since, &get.key, zone);
            // Transfers restore the overlap as long as one replica of the write remains.
            let remaining = had.min(replicas).saturating_sub(dropped);
            let survives = usize::from(remaining) > transitions.removals_since(since)
                && !self.has_outsider(put);
            return match counted > replicas {
                true => (!survives).then_some(Gap::Removal),
                false => Some(Gap::Small(replicas, Some(zone))),
            };
        }
        Some(if counted > n {
            Gap::Removal
        } else if [get, write].iter().any(|it| it.strictness == Strictness::Local) {
            Gap::Zones(zones)
        } else if get.needed + write.needed > n {
            Gap::Sloppy
        } else {
            Gap::Small(n, None)
        })
    }
}

/// The cause and the remedy for a get that missed a put. Without a gap, their quorums overlapped.
pub(crate) fn why_missed(put: RequestId, get: &Started, gap: Option<Gap>, known: &Known) -> String {
    let setup = known.cluster.setup();
    let (r, w) = (get.needed, known.oracle.operation(put).map_or(0, |it| it.needed));
    let puts = &known.oracle.puts;
    let is_lost = !puts.is_covered(put, &known.oracle.live(&get.key));
    let was_replaced = gap.is_none() || is_lost && !matches!(gap, Some(Gap::DiskFault));
    // A higher timestamp from a partition covers the put, so it cannot be why a read missed it.
    if let Some(why) = puts.overruled(put).filter(|it| !matches!(it, Overruled::Partition(_))) {
        return say::overruled(reasons::overruled(why, known));
    }
    let text = match gap {
        _ if puts.is_victim_of_forgery(put) => say::FORGED,
        _ if was_replaced && setup.config.versions == Versioning::Clocks => say::CLOCKS,
        None => say::BUG,
        Some(Gap::FormerMember) => say::FORMER_MEMBER,
        Some(Gap::DiskFault) => match known.losses.discarded_by(put) {
            Some(node) => return say::fence(setup.name(node)),
            None => say::DISK_FAULT,
        },
        Some(Gap::Removal) => say::REMOVAL,
        Some(Gap::Sloppy) => say::SLOPPY,
        Some(Gap::Unacknowledged) => say::UNACKNOWLEDGED,
        Some(Gap::WrongDetector) => say::DETECTOR,
        Some(Gap::Small(n, None)) => return say::small_quorums(r, w, n),
        Some(Gap::Small(n, Some(zone))) => return say::small_local_quorums(r, w, n, zone),
        Some(Gap::Zones(Some((read, written)))) => return say::other_zones(read, written),
        Some(Gap::Zones(None)) => say::ONE_LOCAL,
    };
    text.into()
}
