//! Whether each result was right: flags for stale reads, resurrected values and lost writes.
//!
//! An audit consumes a trace record by record. What it says about a response never changes
//! afterwards; the loss of a write is a flag of its own, from the event that lost it.

mod concurrency;
mod discards;
pub mod health;
mod tallies;

use dynamo_core::collections::Map;
use dynamo_core::{ClientId, Key, RequestId, Sibling, Versioning};
use dynamo_sim::links::Links;
use dynamo_sim::trace::{Access, Ended, EventId, Record, Started, Trace};
use dynamo_sim::{Setup, Time, TraceEvent};

use crate::oracle::{Ack, Oracle, Witnessed, set_of, writers};
use concurrency::{Before, LastRead};
pub use concurrency::{Concurrent, Unseen};
pub use discards::{Discard, Skew};
pub use tallies::AuditedTallies;

/// What is wrong with a result, the most serious first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Anomaly {
    /// An acknowledged write is on no disk, and nothing has superseded it ([`Oracle::lost`]).
    LostWrite,
    /// A read returned the value of this put although it had been deleted.
    Resurrected(RequestId),
    /// A read missed the last acknowledged write of its own client.
    MissedOwnWrite,
    /// A read missed the write that was acknowledged last before it began.
    StaleRead,
    /// A read returned the latest write, but not an acknowledged write that is concurrent with it.
    MissedSibling,
    /// A read missed an unacknowledged write that an earlier read had returned.
    WentBack,
}

/// A result that was wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flag {
    /// What is wrong.
    pub anomaly: Anomaly,
    /// The read, or the write that was lost.
    pub request: RequestId,
    /// The write that was missed or lost. For a resurrected value, the delete.
    pub write: RequestId,
    /// Their key.
    pub key: Key,
    /// When that write was acknowledged, or else the time of the read.
    pub acknowledged: Time,
    /// The response to the read, or the event that lost the write.
    pub event: EventId,
    /// The time of `event`.
    pub time: Time,
    /// Whether the read is stale, which it can be in addition to a more serious anomaly.
    pub is_stale: bool,
    /// The event that brought a lost write back, such as a late message or a restored backup.
    pub recovered: Option<EventId>,
}

impl Flag {
    /// Whether the flag applies after this many records.
    pub fn applies_after(&self, records: usize) -> bool {
        let is_past = |id: EventId| (id.0 as usize) < records;
        is_past(self.event) && !self.recovered.is_some_and(is_past)
    }
}

/// A period in which at least one link was cut.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PartitionPeriod {
    /// The command that began it.
    pub event: EventId,
    /// When it began.
    pub from: Time,
    /// When the last link was healed.
    pub until: Option<Time>,
}

/// The flags of a run so far.
#[derive(Clone, Debug)]
pub struct Audit {
    oracle: Oracle,
    keeps_siblings: bool,
    links: Links,
    /// For each open put, how things stood when it began.
    open: Map<RequestId, Before>,
    reads: Map<(ClientId, Key), LastRead>,
    /// The puts that a get returned before they were acknowledged.
    returned: Witnessed,
    flags: Vec<Flag>,
    /// The index in `flags` of each request's last flag.
    flagged: Map<RequestId, usize>,
    /// The writes of each key that are currently lost.
    lost: Map<Key, Vec<RequestId>>,
    concurrent: Map<RequestId, Vec<Concurrent>>,
    /// The events in which puts ended with an unknown outcome.
    unconfirmed: Map<RequestId, EventId>,
    discards: discards::Discards,
    partitions: Vec<PartitionPeriod>,
    records: usize,
}

impl Audit {
    /// An audit before the first record of a run with this setup.
    pub fn new(setup: &Setup) -> Self {
        Audit {
            oracle: Oracle::default(),
            keeps_siblings: setup.config.versions != Versioning::Newest,
            links: Links::default(),
            open: Map::new(),
            reads: Map::new(),
            returned: Witnessed::default(),
            flags: Vec::new(),
            flagged: Map::new(),
            lost: Map::new(),
            concurrent: Map::new(),
            unconfirmed: Map::new(),
            discards: discards::Discards::default(),
            partitions: Vec::new(),
            records: 0,
        }
    }

    /// Consumes the records that were added to the trace since the last call.
    pub fn follow(&mut self, trace: &Trace) {
        trace.show(self.records, trace.len(), |id, record| self.see(id, record));
    }

    /// How many records it has consumed.
    pub fn records(&self) -> usize {
        self.records
    }

    /// All flags, in the order of their events.
    pub fn flags(&self) -> &[Flag] {
        &self.flags
    }

    /// The flag of a request after this many records.
    pub fn flag(&self, request: RequestId, records: usize) -> Option<&Flag> {
        let last = *self.flagged.get(&request)?;
        let flag = &self.flags[last];
        if (flag.event.0 as usize) < records || flag.anomaly != Anomaly::LostWrite {
            return flag.applies_after(records).then_some(flag);
        }
        // A write can be lost more than once.
        self.flags[..last].iter().find(|it| it.request == request && it.applies_after(records))
    }

    /// The existing versions that a put did not replace, as of its response.
    pub fn concurrent(&self, put: RequestId) -> &[Concurrent] {
        self.concurrent.get(&put).map_or(&[], Vec::as_slice)
    }

    /// The writes that last write wins has discarded after this many records, in order.
    pub fn discards(&self, records: usize) -> &[Discard] {
        let all = &self.discards.all;
        &all[..all.partition_point(|it| (it.event.0 as usize) < records)]
    }

    /// All partitions, in order.
    pub fn partitions(&self) -> &[PartitionPeriod] {
        &self.partitions
    }

    pub(crate) fn oracle(&self) -> &Oracle {
        &self.oracle
    }

    pub(crate) fn see(&mut self, id: EventId, record: &Record) {
        let now = record.moment.time;
        self.records += 1;
        let changes = self.oracle.see(id, record);
        if !self.keeps_siblings {
            for change in changes.iter().chain(self.oracle.ignored()) {
                self.discards.disk_changed(id, change, &self.oracle);
            }
        }
        for change in changes {
            let has_dropped = change.offered.difference(&change.held).next().is_some();
            if has_dropped || self.lost.contains_key(&change.key) {
                self.update_losses(id, now, &change.key);
            }
        }
        match &record.event {
            TraceEvent::CommandApplied { command, .. } => {
                let was_whole = self.links.cuts.is_empty();
                self.links.apply(command);
                match (was_whole, self.links.cuts.is_empty(), self.partitions.last_mut()) {
                    (true, false, _) => {
                        self.partitions.push(PartitionPeriod { event: id, from: now, until: None });
                    }
                    (false, true, Some(last)) => last.until = Some(now),
                    _ => {}
                }
            }
            TraceEvent::OperationStarted(Started {
                request,
                key,
                access: Access::Put { .. },
                ..
            }) => {
                let before = Before {
                    live: self.oracle.live(key),
                    read: self.reads.get(&(request.client, key.clone())).cloned(),
                    is_split: !self.links.cuts.is_empty(),
                };
                self.open.insert(*request, before);
            }
            TraceEvent::OperationStarted(get) => {
                self.returned.begin(get.request, &(None, get.key.clone()))
            }
            TraceEvent::OperationEnded { request, ended } => self.end(id, now, *request, ended),
            _ => {}
        }
    }

    fn end(&mut self, id: EventId, now: Time, request: RequestId, ended: &Ended) {
        let Some(started) = self.oracle.operation(request).cloned() else { return };
        let before = self.open.remove(&request).unwrap_or_default();
        if let Ended::Unknown(_) = ended {
            self.unconfirmed.insert(request, id);
        }
        let concurrent =
            concurrency::of(&started, &before, &self.unconfirmed, &self.oracle, &self.links.cuts);
        if !concurrent.is_empty() {
            self.concurrent.insert(request, concurrent);
        }
        let key = started.key;
        let forgotten = self.went_back(request, &key, ended).map(|write| Ack {
            write,
            time: now,
            is_delete: false,
        });
        match ended {
            Ended::Stored => {
                self.discards.acknowledged(id, request, &key, &self.oracle);
                self.update_losses(id, now, &key);
            }
            Ended::Found { siblings } => {
                let Some(read) = self.oracle.read(siblings) else { return };
                let reader = (request.client, key.clone());
                let last = LastRead::after(
                    self.reads.get(&reader).cloned(),
                    read.acks.len(),
                    writers(siblings),
                );
                self.reads.insert(reader, last);
                let stale = read.stale();
                let resurrected = read.resurrected().into_iter().next();
                let anomaly = resurrected
                    .map(|(value, delete)| (Anomaly::Resurrected(value), delete))
                    .or_else(|| Some((Anomaly::MissedOwnWrite, read.missed_own_write()?)))
                    .or(stale.map(|ack| (Anomaly::StaleRead, ack)))
                    .or_else(|| self.missed_sibling(&key, read.acks, siblings))
                    .or(forgotten.map(|it| (Anomaly::WentBack, it)));
                let is_stale = stale.is_some();
                if let Some((anomaly, ack)) = anomaly {
                    self.add(Flag { request, is_stale, ..ack.flag(anomaly, key, id, now) });
                }
            }
            Ended::Failed(_) | Ended::Unknown(_) => {}
        }
    }

    /// The latest unacknowledged put that an earlier get returned and this one lacks.
    fn went_back(&mut self, get: RequestId, key: &Key, ended: &Ended) -> Option<RequestId> {
        let (oracle, puts) = (&self.oracle, &self.oracle.puts);
        let siblings =
            if let Ended::Found { siblings } = ended { Some(&siblings[..]) } else { None };
        let found = siblings.map(writers);
        let missed = self.returned.end(get, key, found.as_ref(), puts);
        for put in found?.iter().filter(|put| puts.acknowledged(**put).is_none()) {
            self.returned.add(&(None, key.clone()), *put, puts);
        }
        let (siblings, acks) = (siblings?, oracle.read(siblings?)?.acks);
        missed.into_iter().rfind(|put| {
            // A put that is gone would otherwise flag every read of a later one.
            (oracle.misses(siblings, *put) || self.keeps_siblings && oracle.live(key).contains(put))
                && acks.iter().all(|it| it.write != *put)
        })
    }

    fn missed_sibling(
        &self,
        key: &Key,
        acks: &[Ack],
        returned: &[Sibling],
    ) -> Option<(Anomaly, Ack)> {
        if !self.keeps_siblings {
            return None;
        }
        let missing = self.oracle.puts.missing_from(&writers(returned), key);
        // A lost write has been flagged already, and would otherwise flag every later read.
        let missing = set_of(without(&missing, self.lost.get(key).map_or(&[], Vec::as_slice)));
        if missing.is_empty() {
            return None;
        }
        let ack = acks.iter().rfind(|it| missing.contains(&it.write))?;
        Some((Anomaly::MissedSibling, *ack))
    }

    fn update_losses(&mut self, id: EventId, now: Time, key: &Key) {
        let lost = self.oracle.lost(key);
        let before = self.lost.remove(key).unwrap_or_default();
        for put in &without(&before, &lost) {
            if let Some(index) = self.flagged.get(put) {
                self.flags[*index].recovered = Some(id);
            }
        }
        for put in &without(&lost, &before) {
            if let Some(ack) = self.oracle.acks(key).iter().rfind(|it| it.write == *put) {
                self.add(ack.flag(Anomaly::LostWrite, key.clone(), id, now));
            }
        }
        if !lost.is_empty() {
            self.lost.insert(key.clone(), lost);
        }
    }

    fn add(&mut self, flag: Flag) {
        self.flagged.insert(flag.request, self.flags.len());
        self.flags.push(flag);
    }
}

impl Ack {
    /// A flag on this write.
    fn flag(&self, anomaly: Anomaly, key: Key, event: EventId, time: Time) -> Flag {
        let Ack { write, time: acknowledged, .. } = *self;
        let (request, is_stale, recovered) = (write, false, None);
        Flag { anomaly, request, write, key, acknowledged, event, time, is_stale, recovered }
    }
}

/// The puts that are not among the others. Both are in the same order and mostly begin alike, since
/// a scheme without dots can lose most writes of a key.
fn without(puts: &[RequestId], others: &[RequestId]) -> Vec<RequestId> {
    let same = puts.iter().zip(others).take_while(|(one, other)| one == other).count();
    puts[same..].iter().copied().filter(|put| !others[same..].contains(put)).collect()
}
