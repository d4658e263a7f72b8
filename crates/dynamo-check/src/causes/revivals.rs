//! What may carry a deleted value past the collection of its tombstone.

use dynamo_core::collections::{Map, Set};
use dynamo_core::message::{GetOutcome, GetReply};
use dynamo_core::{Duration, Endpoint, Message, NodeId, RequestId};
use dynamo_sim::trace::{Access, DiskFault, EventId, Record};
use dynamo_sim::{Time, TraceEvent};

use super::{Known, NOW, Source, source_of};
use crate::model::Loss;
use crate::oracle::{StoreCause, StoreChange, puts_in};

#[derive(Clone, Copy, Debug)]
pub(crate) enum Revival {
    /// A backup or an old log record has the value.
    OldCopy,
    /// The value was in flight for longer than tombstones live.
    OldWrite,
    /// Its tombstone was collected while `tombstone-life` was shorter than messages travel.
    ShortLife,
    /// Its tombstone was collected after `gc-grace` while this node still had it, or after a fault.
    Grace(Option<NodeId>),
    /// A wipe destroyed every record of a node that has it.
    Forgotten,
    /// A fenced node gave it to a client.
    FormerMember,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Revivals {
    /// What may bring each put back.
    faults: Map<RequestId, (Revival, Source)>,
    /// Puts that a collected tombstone covers.
    erased: Set<RequestId>,
}

/// How long a tombstone lives at least.
pub(crate) fn tombstone_life(known: &Known) -> Duration {
    known.cluster.setup().config.gc_grace.unwrap_or(known.conditions.tombstone_life())
}

/// When a request began, if it is a delete.
pub(crate) fn deleted_at(request: RequestId, known: &Known) -> Option<Time> {
    let is_delete =
        matches!(known.oracle.operation(request)?.access, Access::Put { value: None, .. });
    is_delete.then_some(known.requests.get(request)?.began.1)
}

/// Whether the cluster collects tombstones without this node.
pub(crate) fn is_fenced(node: NodeId, known: &Known) -> bool {
    known.transitions.membership().history.is_fenced(node)
}

/// Whether no node that the collector of a tombstone knows has a record of this one.
fn is_forgotten(node: NodeId, collector: NodeId, known: &Known) -> bool {
    let memberships = &known.cluster.memberships;
    let voters = memberships.of(collector).everybody();
    voters.iter().all(|it| !memberships.of(*it).everybody().contains(&node))
}

impl Revivals {
    pub(crate) fn see(&mut self, id: EventId, record: &Record, known: &Known) {
        self.follow_messages(record, known);
        for change in &known.changes {
            match Loss::of(id, change, &known.transitions) {
                Some(loss) if loss.fault.brings_back() => {
                    self.blame(Revival::OldCopy, source_of(loss, known), change.held.clone());
                }
                // A write buffer may hold the tombstone for longer than the grace period.
                Some(loss @ Loss { fault: DiskFault::BufferLost, node, .. })
                    if known.cluster.setup().config.gc_grace.is_some() =>
                {
                    let erased = change.held.iter().filter(|it| known.oracle.puts.is_erased(**it));
                    let source = source_of(loss, known);
                    self.blame(Revival::Grace(Some(node)), source, erased.copied().collect());
                }
                _ if change.cause == StoreCause::Erasure => {
                    self.collected((id, record.moment.time), change, known);
                }
                _ => {}
            }
        }
    }

    pub(crate) fn of(&self, put: RequestId) -> Option<(Revival, Source)> {
        self.faults.get(&put).copied()
    }

    fn blame(&mut self, why: Revival, source: Option<Source>, puts: Set<RequestId>) {
        if let Some(source) = source {
            self.faults.extend(puts.into_iter().map(|put| (put, (why, source))));
        }
    }

    /// Looks for writes that are in flight for longer than tombstones live, and for values that a
    /// fenced node gives to a client, which knows of no fences.
    fn follow_messages(&mut self, record: &Record, known: &Known) {
        let now = record.moment.time;
        match &record.event {
            TraceEvent::MessageSent { name, message, .. } => {
                if let Endpoint::Node(node) = name.from
                    && is_fenced(node, known)
                    && !known.cluster.memberships.knows_its_fence(node)
                    && matches!(name.to, Endpoint::Client(_))
                {
                    let source = known.faults.departure(node);
                    self.blame(Revival::FormerMember, source, carried_by(message));
                }
            }
            TraceEvent::MessageArrived { .. }
                if let Some(flight) = &known.io.landed
                    && let (Some(write), delay) =
                        (flight.message.as_write(), now.since(flight.sent))
                    && delay > tombstone_life(known) =>
            {
                self.blame(Revival::OldWrite, Some(Source::Delay(delay)), puts_in(&write.versions));
            }
            _ => {}
        }
    }

    /// A node has collected a tombstone. Older faults of its puts end, unless a disk has the value.
    fn collected(&mut self, (id, now): (EventId, Time), change: &StoreChange, known: &Known) {
        let (oracle, cluster, key) = (&known.oracle, &known.cluster, &change.key);
        let deleted = change.offered.iter().filter_map(|put| deleted_at(*put, known)).min();
        let expired = deleted.filter(|deleted| {
            let grace = cluster.setup().config.gc_grace;
            grace.is_some_and(|grace| known.faults.has_skew() || now.since(*deleted) >= grace)
        });
        let was_disturbed = |deleted| !cluster.is_healthy() || cluster.stable_since() >= deleted;
        // A tombstone also stood for the puts that a plain clock wrongly covered.
        let is_erased = |put: &RequestId| {
            let replacing = known.schemes.replaced_by(*put, &oracle.puts);
            replacing.into_iter().chain([*put]).any(|it| oracle.puts.is_erased(it))
        };
        for put in oracle.puts.of_key(key).filter(is_erased) {
            if !self.erased.insert(put) {
                continue;
            }
            let mut holders = oracle.holdings(key).filter(|(_, held)| held.contains(&put));
            let holder = holders.next().map(|((node, _), _)| *node);
            if expired.is_some_and(|deleted| holder.is_some() || was_disturbed(deleted)) {
                let mut missed = change.offered.iter().flat_map(|it| known.trails.missed(*it));
                let missed = missed.find(|it| Some(it.1) == holder).map(|it| it.2);
                let collector = change.place.0.into();
                let source =
                    missed.or_else(|| known.faults.obstacle(collector, holder?.into(), (id, NOW)));
                self.blame(Revival::Grace(holder), source.or(Some(Source::Named)), [put].into());
            } else if tombstone_life(known) < cluster.setup().shortest_tombstone_life() {
                self.blame(Revival::ShortLife, Some(Source::Named), [put].into());
            } else if let Some(holder) =
                holder.filter(|it| is_forgotten(*it, change.place.0, known))
            {
                let wipe =
                    cluster.memberships.lost_record_of(holder).and_then(|it| known.faults.at(it));
                self.blame(Revival::Forgotten, wipe, [put].into());
            } else if holder.is_none() {
                self.faults.remove(&put);
            }
        }
    }
}

/// The puts in a write, or in the response to a read.
fn carried_by(message: &Message) -> Set<RequestId> {
    match message {
        Message::ReadReply(reply) => puts_in(&reply.versions),
        Message::GetReply(GetReply { outcome: GetOutcome::Found { siblings, .. }, .. }) => {
            siblings.iter().map(|sibling| sibling.request).collect()
        }
        _ => message.as_write().map(|write| puts_in(&write.versions)).unwrap_or_default(),
    }
}
