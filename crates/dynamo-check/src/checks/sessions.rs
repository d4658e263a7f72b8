//! **sessions**: a client reads its own writes and does not read backwards.
//!
//! Always: a get that a client began after its own put succeeded covers the put. This is promised if
//! both asked so many primaries that they must share one (R + W > N). It is counted while the put
//! has not recovered from a disk fault or a removal, and if a former member takes part in the get.
//! For two local quorums in one zone, N is the number of replicas in that zone.
//!
//! A get also covers what earlier answers returned to the client. This is only counted: a read would
//! have to wait for its repair to promise it. Judged at every answer.

use alloc::vec::Vec;

use dynamo_core::collections::{Map, Set};
use dynamo_core::{
    ClientId, Endpoint, Fact, Key, NodeId, Replica, RequestId, Shared, Strictness, Zone,
};
use dynamo_sim::trace::{Ended, Started};
use dynamo_sim::{EventId, Finding, TraceEvent};

use crate::check::{Check, Step};
use crate::known::Known;
use crate::severity::{Exception, FORGED_CONTEXT, VERSIONS_WITHOUT_DOTS};

/// The name in run texts and links.
pub const NAME: &str = "sessions";

/// The cases in which a breach is no violation.
const EXCEPTIONS: &[Exception] = &[FORGED_CONTEXT, VERSIONS_WITHOUT_DOTS];

/// What a client has seen of a key.
#[derive(Clone, Debug, Default)]
struct Session {
    /// Own puts that succeeded, each with the number of primaries that had to have it, and their
    /// zone if the quorum was local.
    written: Map<RequestId, (u8, Option<Zone>)>,
    read: Set<RequestId>,
}

/// An operation that has not ended.
#[derive(Clone, Debug)]
struct Open {
    began: EventId,
    /// What its client had seen then.
    before: Shared<Session>,
    /// Whether a node takes part that membership changes do not wait for.
    has_outsider: bool,
    /// The zones of its coordinators.
    zones: Set<Zone>,
}

impl Open {
    /// The zone of a local quorum, unless coordinators of several zones took part.
    fn local_zone(&self, started: &Started) -> Option<&Zone> {
        let is_local = started.strictness == Strictness::Local && self.zones.len() == 1;
        self.zones.iter().next().filter(|_| is_local)
    }
}

/// The check.
#[derive(Clone, Debug, Default)]
pub struct Sessions {
    sessions: Map<(ClientId, Key), Shared<Session>>,
    open: Map<RequestId, Open>,
}

impl Sessions {
    fn session(&mut self, of: (ClientId, Key)) -> &mut Session {
        Shared::make_mut(self.sessions.entry(of).or_default())
    }

    fn coordinates(&mut self, by: Endpoint, get: RequestId, asked: &[Replica], known: &Known) {
        if let Some(open) = self.open.get_mut(&get) {
            let transitions = &known.transitions;
            open.zones.extend(known.cluster.zone_of(by).cloned());
            open.has_outsider |= transitions.is_orphaned()
                || matches!(by, Endpoint::Node(node) if transitions.is_outside(node))
                || asked.iter().any(|it| transitions.is_removed(it.node));
        }
    }

    fn judge(get: &Started, open: &Open, found: &Set<RequestId>, step: &mut Step) {
        let (known, puts) = (step.known, &step.known.oracle.puts);
        let is_missed = |put: &RequestId| !puts.is_erased(*put) && !puts.is_covered(*put, found);
        let asked = get.strictness.primaries(get.needed);
        let is_promised = |put: RequestId, (had, zone): &(u8, Option<Zone>)| {
            let recovery = known.losses.recovery(put, open.began);
            let (had, since) =
                recovery.map_or((*had, puts.began(put)), |it| (it.replicas as u8, it.at));
            let membership = known.transitions.membership();
            let is_local = zone.is_some()
                && zone.as_ref() == open.local_zone(get)
                && known.transitions.is_stable_since(puts.began(put));
            let in_zone = |node: &&NodeId| membership.zone_of(**node) == zone.as_ref();
            let replicas = match is_local {
                true => membership.owners(&get.key).iter().filter(in_zone).count() as u8,
                false => known.transitions.largest_n_since(since),
            };
            had + asked > replicas && !open.has_outsider && !known.losses.affect(put, open.began)
        };
        let Session { written, read } = &*open.before;
        let broken = written.iter().filter(|(put, had)| is_missed(put) && is_promised(**put, had));
        let breach =
            |put| Finding { request: Some(put), key: Some(get.key.clone()), ..step.breach() };
        let breaches: Vec<_> = broken.map(|(put, _)| (None, breach(*put))).collect();
        if !breaches.is_empty() {
            step.report_worst(breaches);
        } else if written.keys().chain(read).any(is_missed) {
            step.count(step.breach());
        }
    }
}

impl Check for Sessions {
    fn name(&self) -> &'static str {
        NAME
    }

    fn exceptions(&self) -> &'static [Exception] {
        EXCEPTIONS
    }

    fn see(&mut self, step: &mut Step) {
        match &step.record.event {
            TraceEvent::Noted { node, fact: Fact::Coordinates { request, replicas, .. } } => {
                self.coordinates((*node).into(), *request, replicas, step.known);
            }
            TraceEvent::ClientNoted {
                client,
                fact: Fact::Coordinates { request, replicas, .. },
            } => {
                self.coordinates((*client).into(), *request, replicas, step.known);
            }
            TraceEvent::OperationStarted(started) => {
                let of = (started.request.client, started.key.clone());
                let before = self.sessions.entry(of).or_default().clone();
                self.open.insert(
                    started.request,
                    Open { began: step.id, before, has_outsider: false, zones: Set::new() },
                );
            }
            TraceEvent::OperationEnded { request, ended } => {
                let Some(open) = self.open.remove(request) else { return };
                let Some(started) = step.known.oracle.operation(*request) else { return };
                let of = (request.client, started.key.clone());
                match ended {
                    Ended::Stored => {
                        let zone = open.local_zone(started).cloned();
                        // Dropped first, so that a session that is not shared changes in place.
                        drop(open);
                        let primaries = started.strictness.primaries(started.needed);
                        self.session(of).written.insert(*request, (primaries, zone));
                    }
                    Ended::Found { siblings } => {
                        let found = siblings.iter().map(|sibling| sibling.request).collect();
                        Self::judge(started, &open, &found, step);
                        drop(open);
                        self.session(of).read.extend(found);
                    }
                    Ended::Failed(_) | Ended::Unknown(_) => {}
                }
            }
            _ => {}
        }
    }
}
