//! The health of a run over time: every response, the replicas that are stale, and the faults.

mod bands;
mod whole_centres;

use dynamo_core::collections::{Map, Set};
use dynamo_core::{ClientId, Duration, NodeId, RequestId, Sibling, Store, Zone};
use dynamo_sim::trace::{EventId, Record, Trace};
use dynamo_sim::view::requests::{Completed, Requests};
use dynamo_sim::{Moment, Setup, Time, TraceEvent};

use super::{Anomaly, Audit, Flag};
use crate::memberships::Memberships;
use bands::Bands;
pub use bands::{Band, BandKind, CentreName, FaultName};
pub use whole_centres::with_whole_centres;

/// The interval at which replicas and hints are counted.
pub const SAMPLE_EVERY: Duration = Duration::millis(100);

/// All requests count as failing once so many have failed in a row, for at least so long.
const FAILURES_IN_A_ROW: usize = 10;
const FAILING_FOR: Duration = Duration::seconds(1);

/// What a client experienced, the worst last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ClientOutcome {
    /// A write was acknowledged, or a read was not stale.
    Ok,
    /// A read missed the last write acknowledged before it began, or the last of its own client.
    Stale,
    /// The request failed, or its outcome is unknown.
    Failed,
}

/// The end of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Response {
    /// When the client got it, or gave up.
    pub time: Time,
    /// The record in which the client got the response, or gave up.
    pub event: EventId,
    /// The request.
    pub request: RequestId,
    /// Whether it is a read. A delete is a put.
    pub is_get: bool,
    /// How long it had waited.
    pub latency: Duration,
    /// What it got.
    pub outcome: ClientOutcome,
    /// Whether it is a successful read of a key that had been written. Only these can be stale.
    pub could_be_stale: bool,
}

/// The writes that were lost in a period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LostWrites {
    /// How many they are.
    pub count: usize,
    /// The event that lost the latest. A write that is left on a former member has none.
    pub latest: Option<EventId>,
}

/// How far the replicas are from convergence.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Backlog {
    /// The number of stale replicas of each node that has some. A replica is stale if a read of it
    /// alone would be.
    pub stale: Map<NodeId, u32>,
    /// The hints that have not been delivered.
    pub hints: u32,
    /// The acknowledged writes that only former members have.
    stranded: usize,
}

/// An audit that also keeps the history of the run's health.
#[derive(Clone, Debug)]
pub struct Health {
    audit: Audit,
    memberships: Memberships,
    bands: Bands,
    requests: Requests,
    /// The open requests whose key had been written when they began.
    written: Set<RequestId>,
    responses: Vec<Response>,
    /// Only the samples that differ from the one before.
    backlogs: Vec<(Time, Backlog)>,
    /// When the next sample is due, if anything has changed since the last one.
    due: Option<Time>,
}

impl Health {
    /// The health before the first record of a run with this setup.
    pub fn new(setup: &Setup) -> Self {
        Health {
            audit: Audit::new(setup),
            memberships: Memberships::new(setup),
            bands: Bands::new(setup),
            requests: Requests::default(),
            written: Set::new(),
            responses: Vec::new(),
            backlogs: Vec::new(),
            due: None,
        }
    }

    /// Consumes the records of a trace until it has seen this many.
    pub fn follow(&mut self, trace: &Trace, records: usize) {
        trace.show(self.audit.records(), records, |id, record| self.see(id, record));
    }

    /// The flags of the results.
    pub fn audit(&self) -> &Audit {
        &self.audit
    }

    /// The responses up to and including a time, in order.
    pub fn responses(&self, until: Time) -> &[Response] {
        &self.responses[..self.responses.partition_point(|it| it.time <= until)]
    }

    /// Whether all requests are failing at a time. A few failures in a row can be chance.
    pub fn are_all_failing(&self, now: Time) -> bool {
        let latest_first = self.responses(now).iter().rev();
        let failures = latest_first.take_while(|it| it.outcome == ClientOutcome::Failed);
        failures.skip(FAILURES_IN_A_ROW - 1).any(|it| now.since(it.time) >= FAILING_FOR)
    }

    /// The last sample at or before a time.
    pub fn backlog(&self, time: Time) -> Backlog {
        if self.due.is_some_and(|due| due <= time) {
            return self.sample();
        }
        let past = &self.backlogs[..self.backlogs.partition_point(|(at, _)| *at <= time)];
        past.last().map(|(_, it)| it.clone()).unwrap_or_default()
    }

    /// The faults and changes, in the order in which they began.
    pub fn bands(&self) -> &[Band] {
        self.bands.all()
    }

    /// The zone of a client, if it has one.
    pub fn zone_of(&self, client: ClientId) -> Option<&Zone> {
        self.bands.setup().client_zones.get(&client)
    }

    /// The writes that were lost in a period and still are at its end, or that it left only on former
    /// members.
    pub fn lost_writes(&self, trace: &Trace, from: Time, until: Time) -> LostWrites {
        let records = trace.count_until(Moment::end_of(until));
        let flags = self.audit.flags();
        let flags = &flags[flags.partition_point(|it| it.time < from)..];
        let is_lost = |it: &&Flag| it.anomaly == Anomaly::LostWrite && it.applies_after(records);
        let stranded_before = match from.as_micros().checked_sub(1) {
            Some(before) => self.backlog(Time(before)).stranded,
            None => 0,
        };
        let stranded = self.backlog(until).stranded.saturating_sub(stranded_before);
        LostWrites {
            count: flags.iter().filter(is_lost).count() + stranded,
            latest: flags.iter().rfind(is_lost).map(|flag| flag.event),
        }
    }

    fn see(&mut self, id: EventId, record: &Record) {
        let now = record.moment.time;
        if let Some(due) = self.due.take_if(|due| *due < now) {
            let sample = self.sample();
            if self.backlogs.last().is_none_or(|(_, last)| *last != sample) {
                self.backlogs.push((due, sample));
            }
        }
        self.audit.see(id, record);
        let has_new_ring = self.memberships.see(id, record).is_some();
        self.bands.see(record, &self.memberships, has_new_ring);
        if let Some((_, completed)) = self.requests.see(id, record) {
            self.end(now, completed);
        }
        match &record.event {
            TraceEvent::OperationStarted(started) => {
                let is_written = !self.audit.oracle().acks(&started.key).is_empty();
                return self.written.extend(is_written.then_some(started.request));
            }
            TraceEvent::OperationEnded { .. }
            | TraceEvent::DiskCompleted { .. }
            | TraceEvent::DiskChanged { .. } => {}
            _ => return,
        }
        self.due = Some(Time(now.as_micros().next_multiple_of(SAMPLE_EVERY.as_micros())));
    }

    fn end(&mut self, time: Time, completed: Completed) {
        let Completed { request, event, is_get, waited: latency, .. } = completed;
        let is_written = self.written.remove(&request);
        let is_stale = self.audit.flag(request, self.audit.records()).is_some_and(|it| it.is_stale);
        let outcome = match completed.latency() {
            None => ClientOutcome::Failed,
            Some(_) if is_stale => ClientOutcome::Stale,
            Some(_) => ClientOutcome::Ok,
        };
        let could_be_stale = is_written && is_get && outcome != ClientOutcome::Failed;
        self.responses.push(Response {
            time,
            event,
            request,
            is_get,
            latency,
            outcome,
            could_be_stale,
        });
    }

    fn sample(&self) -> Backlog {
        let (oracle, membership) = (self.audit.oracle(), self.memberships.newest());
        let mut backlog = Backlog::default();
        let members =
            (!membership.history.is_empty()).then(|| self.memberships.required(&Set::new()));
        let ring = &membership.ring;
        let mut primaries = ring.primaries(membership.n());
        for key in oracle.keys() {
            backlog.stranded += members.as_ref().map_or(0, |it| oracle.stranded(key, it).len());
            let hints = oracle.places(key).filter(|((_, store), _)| *store != Store::Main);
            backlog.hints += hints.count() as u32;
            let Some(last) = oracle.acks(key).last() else { continue };
            for node in primaries.of(ring.partition_of(ring.position(key))) {
                let stored = oracle.at(key, &(*node, Store::Main)).into_iter();
                let siblings: Vec<Sibling> =
                    stored.flat_map(|it| it.siblings()).map(|(_, it)| it.clone()).collect();
                if oracle.misses(&siblings, last.write) {
                    *backlog.stale.entry(*node).or_default() += 1;
                }
            }
        }
        backlog
    }
}
