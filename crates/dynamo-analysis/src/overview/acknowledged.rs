//! The versions of a key that a get has to return. Disks alone cannot tell, because they keep failed
//! puts and can lose successful ones.

use dynamo_core::{Key, NodeId, Operation, Outcome, RequestId, Versions};
use dynamo_sim::trace::{Ended, EventId, Trace};
use dynamo_sim::{TraceEvent, View};

use crate::condition;

/// How many of a key's latest successful puts are considered. Each includes all that its
/// coordinator stored, and a hot key has thousands.
const MOST_PUTS: usize = 8;
/// The index keeps every put that leaves at most this many siblings.
const FEW_SIBLINGS: usize = 8;
/// How many further siblings it keeps in total. Blind writes would otherwise take quadratic memory.
const MOST_EXTRA: usize = 500_000;

/// What each put left on its coordinator's disk. The trace packs older records, and reading one put
/// from there unpacks a thousand records.
#[derive(Clone, Debug, Default)]
pub(super) struct Puts {
    all: Vec<(EventId, RequestId, Versions)>,
    extra: usize,
}

impl Puts {
    /// Adds the latest put.
    pub(crate) fn add(&mut self, id: EventId, request: RequestId, versions: &Versions) {
        let extra = self.extra + versions.siblings().len().saturating_sub(FEW_SIBLINGS);
        if extra <= MOST_EXTRA {
            self.extra = extra;
            self.all.push((id, request, versions.clone()));
        }
    }

    fn get<'a>(&'a self, trace: &'a Trace, id: EventId) -> Option<(RequestId, &'a Versions)> {
        if let Ok(at) = self.all.binary_search_by_key(&id, |it| it.0) {
            return Some((self.all[at].1, &self.all[at].2));
        }
        let TraceEvent::DiskCompleted { asked, outcome, .. } = &trace.get(id)?.event else {
            return None;
        };
        match (trace.operation(*asked)?, outcome) {
            (Operation::Update { request, .. }, Outcome::Updated { versions, .. }) => {
                Some((*request, versions))
            }
            _ => None,
        }
    }
}

/// The acknowledged versions of a key. A subset of them is a mask with a bit for each sibling.
pub(super) struct Acknowledged<'a> {
    versions: Versions,
    /// What each attempt left, if any put of the key had several coordinators.
    attempts: Vec<(RequestId, &'a Versions)>,
    /// The deletes that no disk has any more, and the puts that they replaced.
    erased: Vec<RequestId>,
}

/// A place outside the cluster's disks from which a write can return.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Refuge {
    /// The disk of a node that was removed while it was down.
    Removed(NodeId),
    /// A message in flight, such as a held one.
    Message,
}

fn is_acknowledged(view: &View, put: RequestId) -> bool {
    view.requests.get(&put).is_some_and(|it| matches!(it.ended, Some((_, Ended::Stored, _))))
}

/// Whether some versions replace a put, given what it left on its coordinator's disk.
fn supersedes(versions: &Versions, put: RequestId, written: &Versions) -> bool {
    let mut merged = versions.clone();
    merged.merge(written);
    merged.dot_of(put).is_none()
}

impl<'a> Acknowledged<'a> {
    /// Collects them from the latest puts. `stored` is the merge of all disks.
    pub(crate) fn of(
        trace: &'a Trace,
        puts: &'a Puts,
        view: &View,
        key: &Key,
        stored: &Versions,
    ) -> Self {
        let (mut all, mut count, mut attempts) = (Versions::default(), 0, Vec::new());
        let writes = view.dot_events.get(key).map_or(&[][..], |it| it);
        let has_repeats = view.minted.get(key).is_some_and(|puts| puts.len() < writes.len());
        let (mut deleted, mut erased) = (Versions::default(), Vec::new());
        for id in writes.iter().rev() {
            if count + erased.len() == MOST_PUTS {
                break;
            }
            let Some((request, versions)) = puts.get(trace, *id) else { continue };
            // A tombstone that has been garbage-collected is no loss, nor is what it deleted.
            let is_delete =
                versions.siblings().any(|(_, it)| it.request == request && it.value.is_none());
            if is_delete && !stored.includes(versions)
                || !erased.is_empty() && supersedes(&deleted, request, versions)
            {
                deleted.merge(versions);
                erased.push(request);
            } else if is_acknowledged(view, request) {
                all.merge(versions);
                attempts.extend(has_repeats.then_some((request, versions)));
                count += 1;
            }
        }
        Acknowledged { versions: all, attempts, erased }
    }

    /// Adds a replica that only has acknowledged versions, however old they are.
    pub(crate) fn include(&mut self, view: &View, replica: &Versions) {
        if replica.siblings().all(|it| is_acknowledged(view, it.1.request)) {
            self.versions.merge(replica);
        }
    }

    /// A bit mask of the acknowledged versions that a replica neither stores nor has superseded. An
    /// empty replica lacks no tombstone.
    pub(crate) fn lacked_by(&self, view: &View, replica: &Versions) -> u32 {
        if replica.includes(&self.versions) {
            return 0;
        }
        let (mut merged, mut mask) = (replica.clone(), 0);
        merged.merge(&self.versions);
        for (index, (_, it)) in self.versions.siblings().enumerate() {
            let is_new =
                merged.dot_of(it.request).is_some() && replica.dot_of(it.request).is_none();
            if is_new
                && (it.value.is_some() || !replica.is_empty())
                && is_acknowledged(view, it.request)
                && !self.is_replaced(it.request, replica)
            {
                mask |= 1 << (index % 32);
            }
        }
        mask
    }

    /// Whether any attempt at a put is erased, or superseded on a replica. The others are duplicates.
    fn is_replaced(&self, put: RequestId, replica: &Versions) -> bool {
        self.erased.contains(&put)
            || self.attempts.iter().any(|it| it.0 == put && supersedes(replica, put, it.1))
    }

    /// Where these versions of a key survive, which no disk of the cluster has, if they all do.
    pub(crate) fn refuge(&self, view: &View, key: &Key, mut lost: u32) -> Option<Refuge> {
        if lost == 0 {
            return None;
        }
        for (node, state) in &view.nodes {
            for (_, versions) in condition::stored(state, key) {
                lost &= self.lacked_by(view, versions);
            }
            if lost == 0 {
                return Some(Refuge::Removed(*node));
            }
        }
        for write in view.flights.values().filter_map(|it| it.message.as_write()) {
            if write.slot.key == *key {
                lost &= self.lacked_by(view, &write.versions);
            }
        }
        (lost == 0).then_some(Refuge::Message)
    }
}

#[cfg(test)]
mod tests {

    use dynamo_sim::{Moment, Run};

    use super::*;
    use crate::overview::Chronicle;

    #[test]
    fn puts_are_read_from_the_trace_only_when_the_index_is_full() {
        let mut text = String::from("dynamo 1\nsetup nodes=3\n");
        for it in 0..FEW_SIBLINGS + 2 {
            text += &format!("at {it}s c1 put k \"{it}\" context none\n");
        }
        let run = Run::new(text.parse().unwrap());
        let (view, mut chronicle) =
            (run.view_at(Moment::at(run.known_until())), Chronicle::default());
        chronicle.puts.extra = MOST_EXTRA - 1;
        run.trace().iter().for_each(|(id, record)| chronicle.see(run.trace(), id, record));
        let siblings = |trace| {
            let key = view.minted.keys().next().unwrap();
            let all = Acknowledged::of(trace, &chronicle.puts, &view, key, &Versions::default());
            all.versions.siblings().len()
        };
        let empty = Trace::default();
        assert_eq!([&empty, run.trace()].map(siblings), [FEW_SIBLINGS + 1, FEW_SIBLINGS + 2]);
    }
}
