//! The versions of a key that a get has to return. Disks alone cannot tell, because they keep failed
//! puts and can lose successful ones.

use dynamo_core::{Key, Operation, Outcome, RequestId, Versions};
use dynamo_sim::trace::Ended;
use dynamo_sim::{Trace, TraceEvent, View};

/// How many of a key's latest successful puts are read from the trace. Each includes all that its
/// coordinator stored, and a hot key has thousands.
const MOST_PUTS: usize = 8;

/// The acknowledged versions of a key. A subset of them is a mask with a bit for each sibling.
pub(super) struct Acknowledged(Versions);

fn is_acknowledged(view: &View, put: RequestId) -> bool {
    view.requests.get(&put).is_some_and(|it| matches!(it.ended, Some((_, Ended::Stored, _))))
}

impl Acknowledged {
    /// Reads them from the trace. `stored` is the merge of all disks.
    pub fn of(trace: &Trace, view: &View, key: &Key, stored: &Versions) -> Self {
        let (mut all, mut count) = (Versions::default(), 0);
        for id in view.dot_events.get(key).map_or(&[][..], |it| it).iter().rev() {
            if let Some(record) = trace.get(*id)
                && let TraceEvent::DiskCompleted { asked, outcome, .. } = &record.event
                && let Outcome::Updated { versions, .. } = outcome
                && let Some(Operation::Update { request, .. }) = trace.operation(*asked)
            {
                // A tombstone that has been garbage-collected is no loss, nor is what it deleted.
                let is_delete =
                    versions.siblings().any(|(_, it)| it.request == *request && it.value.is_none());
                if count == MOST_PUTS || is_delete && !stored.includes(versions) {
                    break;
                }
                if is_acknowledged(view, *request) {
                    all.merge(versions);
                    count += 1;
                }
            }
        }
        Acknowledged(all)
    }

    /// Adds a replica that only has acknowledged versions, however old they are.
    pub fn include(&mut self, view: &View, replica: &Versions) {
        if replica.siblings().all(|it| is_acknowledged(view, it.1.request)) {
            self.0.merge(replica);
        }
    }

    /// Those that a replica neither stores nor has superseded. An empty one lacks no tombstone.
    pub fn lacked_by(&self, view: &View, replica: &Versions) -> u32 {
        if replica.includes(&self.0) {
            return 0;
        }
        let (mut merged, mut mask) = (replica.clone(), 0);
        merged.merge(&self.0);
        for (index, (_, it)) in self.0.siblings().enumerate() {
            let is_new =
                merged.dot_of(it.request).is_some() && replica.dot_of(it.request).is_none();
            if is_new
                && (it.value.is_some() || !replica.is_empty())
                && is_acknowledged(view, it.request)
            {
                mask |= 1 << (index % 32);
            }
        }
        mask
    }
}
