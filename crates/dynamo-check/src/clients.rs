//! An independent check of client histories. It sees only the script and the clients' requests and
//! responses: no message, disk, ring or version clock, and none of the core's logic.
//!
//! | Rule | Applies | Violates |
//! |---|---|---|
//! | A strict read returns every strict write acknowledged before it, or a successor, if R + W > N. | Until a fault destroys data | *overlap* |
//! | A strict read of all N replicas returns every write, or a successor, once hints must have been handed off. | Until a fault destroys data | *durability* |
//! | No read returns a value together with its successor, or after an overlapping write replaced it. | In runs without faults | *resurrection* |
//!
//! A successor is a write whose client had seen the other one. With last write wins, the first rule
//! applies in runs without faults, where any write may win that did not end before the other began.
//! Plain vector clocks lose writes without any fault; `model/schemes.rs` covers them.
//!
//! No exemption applies to these rules.

mod faults;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use dynamo_core::collections::{Map, Set};
use dynamo_core::{Key, RequestId, Shared, Sibling, Versioning};
use dynamo_sim::trace::{Access, Ended, Record, Started};
use dynamo_sim::{Setup, Time, TraceEvent};

use faults::Faults;

/// A rule of client histories.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Rule {
    Overlap,
    Survival,
    NoReturn,
}

impl Rule {
    /// What it means that the rule is broken.
    pub(crate) fn violation(self) -> &'static str {
        match self {
            Rule::Overlap => {
                "the read missed the write, although both were strict, R + W > N and no fault destroyed data"
            }
            Rule::Survival => {
                "a read of all replicas missed the write long after it succeeded, although no fault destroyed data"
            }
            Rule::NoReturn => {
                "the read returned a deleted or overwritten value in a run without faults"
            }
        }
    }
}

/// A read that broke a rule, and the write that it missed or should not have returned.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Breach {
    pub(crate) rule: Rule,
    pub(crate) read: RequestId,
    pub(crate) write: RequestId,
}

#[derive(Clone, Debug)]
struct Write {
    began: Time,
    /// The writes that its client had last seen.
    seen: Vec<RequestId>,
    /// When it succeeded, if it cannot have had a second coordinator.
    ended_once: Option<Time>,
}

/// An acknowledged write that reads must reflect.
#[derive(Clone, Copy, Debug)]
struct Due {
    write: RequestId,
    began: Time,
    ended: Time,
    /// The primaries that are known to have it.
    primaries: u8,
}

#[derive(Clone, Debug, Default)]
struct OfKey {
    writes: Map<RequestId, Shared<Write>>,
    deletes: Vec<RequestId>,
    /// Without those that a later one with as many primaries has replaced.
    due: Vec<Due>,
}

impl OfKey {
    /// These writes and all that their clients had seen, back to those that began at `since`.
    fn ancestry(&self, writes: impl IntoIterator<Item = RequestId>, since: Time) -> Set<RequestId> {
        let (mut all, mut left) = (Set::new(), Vec::from_iter(writes));
        while let Some(next) = left.pop() {
            if let Some(write) = self.writes.get(&next).filter(|it| it.began >= since)
                && all.insert(next)
            {
                left.extend(&write.seen);
            }
        }
        all
    }

    /// The due writes that are neither among these nor replaced by one of them.
    fn missing(&self, due: &[Due], writes: &[RequestId], versions: Versioning) -> Vec<Due> {
        let Some(since) = due.iter().map(|it| it.began).min() else { return Vec::new() };
        let mut missing = due.to_vec();
        if versions == Versioning::Newest {
            let ended = |write: &RequestId| self.writes.get(write)?.ended_once;
            missing
                .retain(|due| writes.iter().all(|it| ended(it).is_some_and(|it| it < due.began)));
        } else {
            let covered = self.ancestry(writes.iter().copied(), since);
            missing.retain(|it| !covered.contains(&it.write));
        }
        missing
    }

    /// A returned value that another returned write or one of these had replaced.
    fn replaced(&self, returned: &[Sibling], later: &[Due]) -> Option<RequestId> {
        let values = returned.iter().filter(|it| it.value.is_some());
        let values: Vec<(RequestId, Time)> = values
            .filter_map(|it| Some((it.request, self.writes.get(&it.request)?)))
            .filter_map(|(value, write)| write.ended_once.map(|_| (value, write.began)))
            .collect();
        let since = values.iter().map(|(_, began)| *began).min()?;
        let later = later.iter().map(|it| it.write).chain(returned.iter().map(|it| it.request));
        let seen = later.filter_map(|it| self.writes.get(&it)).flat_map(|it| &it.seen);
        let replaced = self.ancestry(seen.copied(), since);
        values.into_iter().map(|(value, _)| value).find(|it| replaced.contains(it))
    }
}

/// A request that has not ended.
#[derive(Clone, Debug)]
struct Open {
    started: Started,
    began: Time,
    /// For a read, the writes that were due when it began.
    due: Vec<Due>,
}

/// What clients have asked and were told so far.
#[derive(Clone, Debug)]
pub(crate) struct ClientHistory {
    faults: Faults,
    keys: Map<Key, Shared<OfKey>>,
    open: BTreeMap<RequestId, Open>,
    /// What the last event broke.
    pub(crate) breach: Option<Breach>,
}

impl ClientHistory {
    pub(crate) fn new(setup: &Setup) -> Self {
        ClientHistory {
            faults: Faults::new(setup),
            keys: Map::new(),
            open: BTreeMap::default(),
            breach: None,
        }
    }

    pub(crate) fn see(&mut self, record: &Record) {
        self.breach = None;
        self.faults.see(record);
        let applies = match self.faults.versions() {
            Versioning::Dotted => !self.faults.has_destroyed_data,
            Versioning::Newest => self.faults.is_faultless,
            Versioning::Clocks => false,
        };
        let now = record.moment.time;
        match &record.event {
            TraceEvent::OperationStarted(started) if applies => self.begin(now, started),
            TraceEvent::OperationEnded { request, ended } if applies => {
                match (self.open.remove(request), ended) {
                    (Some(put), Ended::Stored) => self.acknowledge(now, &put),
                    (Some(get), Ended::Found { siblings }) => {
                        self.breach = self.judge(now, &get, siblings);
                    }
                    _ => {}
                }
            }
            _ => {}
        }
    }

    fn begin(&mut self, began: Time, started: &Started) {
        let due = match &started.access {
            Access::Get { .. } => self.keys.get(&started.key).map(|it| it.due.clone()),
            Access::Put { value, replaces, .. } => {
                let of_key = Shared::make_mut(self.keys.entry(started.key.clone()).or_default());
                let write = Write { began, seen: replaces.clone(), ended_once: None };
                of_key.writes.insert(started.request, Shared::new(write));
                of_key.deletes.extend(value.is_none().then_some(started.request));
                None
            }
        };
        let open = Open { started: started.clone(), began, due: due.unwrap_or_default() };
        self.open.insert(started.request, open);
    }

    fn acknowledge(&mut self, ended: Time, Open { started, began, .. }: &Open) {
        let Some(of_key) = self.keys.get_mut(&started.key).map(Shared::make_mut) else { return };
        let (faults, write) = (&self.faults, started.request);
        if faults.is_faultless
            && ended.since(*began) < faults.first_timeout()
            && let Some(write) = of_key.writes.get_mut(&write)
        {
            Shared::make_mut(write).ended_once = Some(ended);
        }
        let primaries = if faults.is_strict(started) { started.needed } else { 0 };
        let (mut due, weaker): (Vec<Due>, Vec<Due>) =
            of_key.due.iter().partition(|it| it.primaries > primaries);
        match faults.versions() {
            Versioning::Newest => due.extend(weaker.into_iter().filter(|it| it.ended >= *began)),
            versions => due.extend(of_key.missing(&weaker, &[write], versions)),
        }
        due.push(Due { write, began: *began, ended, primaries });
        of_key.due = due;
    }

    fn judge(&self, now: Time, get: &Open, returned: &[Sibling]) -> Option<Breach> {
        let (faults, of_key) = (&self.faults, self.keys.get(&get.started.key)?);
        let (read, versions) = (get.started.request, faults.versions());
        let r = if faults.is_strict(&get.started) { get.started.needed } else { 0 };
        let overlaps = |due: &Due| r + due.primaries > faults.n;
        let has_settled =
            |due: &Due| r == faults.n && faults.has_settled(due.ended, get.began, self.keys.len());
        let due: Vec<Due> =
            get.due.iter().copied().filter(|it| overlaps(it) || has_settled(it)).collect();
        if faults.is_faultless
            && versions == Versioning::Dotted
            && let Some(write) = of_key.replaced(returned, &due)
        {
            return Some(Breach { rule: Rule::NoReturn, read, write });
        }
        let writers: Vec<RequestId> = returned.iter().map(|it| it.request).collect();
        let missing = of_key.missing(&due, &writers, versions);
        if missing.is_empty() {
            return None;
        }
        // A tombstone that is old enough may have been collected, with all that it replaced.
        let mut collected = of_key.deletes.clone();
        collected.retain(|it| {
            of_key.writes.get(it).is_some_and(|it| now.since(it.began) >= faults.tombstone_life)
        });
        let missed = *of_key.missing(&missing, &collected, versions).first()?;
        let rule = if overlaps(&missed) { Rule::Overlap } else { Rule::Survival };
        Some(Breach { rule, read, write: missed.write })
    }
}
