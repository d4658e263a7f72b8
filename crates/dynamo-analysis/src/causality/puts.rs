//! The puts of a key, and which of them a replica has.

use dynamo_core::collections::Set;
use dynamo_core::storage::Removal;
use dynamo_core::{Fact, Key, NodeId, Operation, Outcome, RequestId, Slot, Store, Versions};
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::{Access, Ended, EventId, Started};

use super::chain::{Chain, ChainRole};

/// The most missing puts that are explained.
pub(super) const MOST_MISSING: usize = 2;

/// A put of a key.
pub(super) struct Put {
    pub request: RequestId,
    /// The event in which it began.
    pub started: EventId,
    /// The puts that its context covered.
    pub replaces: Vec<RequestId>,
    /// The event in which its client heard that it is stored.
    pub stored: Option<EventId>,
}

impl<'a> Chain<'a> {
    /// The beginning of an operation.
    pub(super) fn started(&self, request: RequestId) -> Option<(EventId, &'a Started)> {
        self.from(EventId(0)).find_map(|(id, record)| match &record.event {
            TraceEvent::OperationStarted(started) if started.request == request => {
                Some((id, started))
            }
            _ => None,
        })
    }

    /// The puts of a key that began before an event.
    pub(super) fn puts(&self, key: &Key, until: EventId) -> Vec<Put> {
        let mut puts: Vec<Put> = Vec::new();
        for (id, record) in self.from(EventId(0)).take_while(|(id, _)| *id < until) {
            match &record.event {
                TraceEvent::OperationStarted(it) if it.key == *key => {
                    if let Access::Put { replaces, .. } = &it.access {
                        let (request, replaces) = (it.request, replaces.clone());
                        puts.push(Put { request, started: id, replaces, stored: None });
                    }
                }
                TraceEvent::OperationEnded { request, ended: Ended::Stored } => {
                    if let Some(put) = puts.iter_mut().rfind(|put| put.request == *request) {
                        put.stored = Some(id);
                    }
                }
                _ => {}
            }
        }
        puts
    }

    /// Adds the newest puts that a node's replica does not have, and why.
    pub(super) fn missing_puts(&mut self, node: NodeId, key: &Key) {
        let end = EventId(self.end as u32);
        let held = self.last_change(node, key).and_then(|id| self.held_after(id, key));
        let held = held.unwrap_or_default();
        let puts = self.puts(key, end);
        let covered = covered(&puts, &held);
        let stored = self.stored_puts(end);
        let missing = puts
            .iter()
            .rev()
            .filter(|put| !covered.contains(&put.request) && stored.contains(&put.request));
        let missing: Vec<(RequestId, EventId)> =
            missing.take(MOST_MISSING).map(|put| (put.request, put.started)).collect();
        for (put, started) in missing {
            self.add(started, ChainRole::Cause, &[]);
            self.why_missing(node, put, end);
            self.hint(node, key, started);
        }
    }

    /// Follows the hint for a node that was stored after a put began, and the fault that destroyed it.
    fn hint(&mut self, owner: NodeId, key: &Key, since: EventId) {
        let kept = self.from(since).find_map(|(id, record)| match &record.event {
            TraceEvent::Noted { node, fact: Fact::HintKept { owner: whose, key: of } } => {
                (*whose == owner && of == key).then_some((id, *node))
            }
            _ => None,
        });
        let Some((kept, keeper)) = kept else { return };
        self.follow(kept);
        let slot = Slot { store: Store::Hints(owner), key: key.clone() };
        let gone = self.from(kept).find(|(_, record)| match &record.event {
            TraceEvent::DiskChanged { node, slots, .. } => {
                *node == keeper && slots.iter().any(|(of, _)| *of == slot)
            }
            _ => false,
        });
        if let Some((gone, _)) = gone {
            self.follow(gone);
        }
    }

    /// The last event that changed a node's replica of a key.
    pub(super) fn last_change(&self, node: NodeId, key: &Key) -> Option<EventId> {
        let slot = Slot { store: Store::Main, key: key.clone() };
        self.last_change_of(node, &slot, EventId(self.end as u32))
    }

    /// The last event before another that changed a slot of a disk.
    pub(super) fn last_change_of(
        &self,
        node: NodeId,
        slot: &Slot,
        end: EventId,
    ) -> Option<EventId> {
        let found = self.before(end).find(|(_, record)| match &record.event {
            TraceEvent::DiskCompleted { asked, node: by, outcome } => {
                *by == node
                    && changes(outcome)
                    && matches!(self.trace.operation(*asked),
                        Some(Operation::Update { slot: of, .. } | Operation::Merge { slot: of, .. }
                            | Operation::Remove { slot: of, .. }) if of == slot)
            }
            TraceEvent::DiskChanged { node: by, slots, .. } => {
                *by == node && slots.iter().any(|(of, _)| of == slot)
            }
            _ => false,
        });
        found.map(|(id, _)| id)
    }

    /// The puts in a replica after a change, if the key is still there.
    fn held_after(&self, id: EventId, key: &Key) -> Option<Vec<RequestId>> {
        let versions = match &self.record(id)?.event {
            TraceEvent::DiskCompleted {
                outcome: Outcome::Updated { versions, .. } | Outcome::Merged { versions, .. },
                ..
            } => versions,
            TraceEvent::DiskChanged { slots, .. } => {
                let content = slots.iter().find(|(slot, _)| slot.key == *key)?;
                content.1.as_ref()?
            }
            _ => return None,
        };
        Some(versions.siblings().map(|(_, sibling)| sibling.request).collect())
    }

    /// The puts that a coordinator's disk has stored.
    fn stored_puts(&self, until: EventId) -> Vec<RequestId> {
        let records = self.from(EventId(0)).take_while(|(id, _)| *id < until);
        let stored = records.filter_map(|(_, record)| match &record.event {
            TraceEvent::DiskCompleted { asked, outcome: Outcome::Updated { .. }, .. } => {
                match self.trace.operation(*asked)? {
                    Operation::Update { request, .. } => Some(*request),
                    _ => None,
                }
            }
            _ => None,
        });
        stored.collect()
    }
}

/// Whether a put is in a set of versions.
pub(super) fn holds(versions: &Versions, put: RequestId) -> bool {
    versions.siblings().any(|(_, sibling)| sibling.request == put)
}

/// These puts and all that they have replaced.
pub(super) fn covered(puts: &[Put], of: &[RequestId]) -> Set<RequestId> {
    let mut covered: Set<RequestId> = of.iter().copied().collect();
    // A put replaces only earlier ones, so one pass from the newest finds all.
    for put in puts.iter().rev() {
        if covered.contains(&put.request) {
            covered.extend(put.replaces.iter().copied());
        }
    }
    covered
}

/// Whether a disk operation has changed something.
fn changes(outcome: &Outcome) -> bool {
    matches!(
        outcome,
        Outcome::Updated { .. }
            | Outcome::Merged { changed: true, .. }
            | Outcome::Removal(Removal::Removed)
    )
}
