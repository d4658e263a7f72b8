//! The root causes of wrong results: missed, lost and resurrected writes.

use dynamo_core::ring::Replica;
use dynamo_core::{Fact, Key, NodeId, Operation, Outcome, RequestId, Store, Versioning};
use dynamo_sim::trace::{Access, Ended, EventId, Started};
use dynamo_sim::{Moment, TraceEvent};

use super::evidence::stores;
use super::{Cause, Inquiry};
use crate::audit::{Anomaly, Flag};
use crate::causes::{Evidence, Gap, Reason, Revival, ring_change, source_of};
use crate::oracle::StoreCause;

impl Inquiry<'_> {
    pub(super) fn flagged(&mut self, flag: &Flag) {
        match flag.anomaly {
            Anomaly::LostWrite => self.lost_write(flag),
            Anomaly::Resurrected(value) => self.resurrected(flag, value),
            Anomaly::WentBack => self.went_back(flag),
            _ if let Some(value) = self.deleted_value(flag) => self.resurrected(flag, value),
            _ => self.missed_write(flag),
        }
        let is_corrupted = |it: &RequestId| self.account(*it).is_some_and(|it| it.is_corrupted());
        if !self.causes.iter().any(Cause::explains_anomaly)
            && let Some(request) = [flag.request, flag.write].into_iter().find(is_corrupted)
        {
            self.state(Cause::Corrupted(request));
        }
    }

    /// Why a read did not return an acknowledged write.
    fn missed_write(&mut self, flag: &Flag) {
        let Some(get) = self.audit.oracle().operation(flag.request) else { return };
        if let Some(loss) = self.audit.flag(flag.write, self.end.0 as usize) {
            // A fault can destroy the last copy of a write that had been overruled already.
            let taken = self.known.losses.taken(flag.write, &self.known.oracle);
            let last = taken.iter().find(|(_, it)| it.at == loss.event);
            if self.view.settings.config.versions != Versioning::Dotted
                && last.is_some_and(|(_, it)| self.is_harmless(source_of(*it, self.known)))
                && Evidence::discarded(flag.write, self.known).is_some()
            {
                return self.overwritten(flag.write);
            }
            self.events.push(loss.event);
            return self.lost_write(loss);
        }
        self.blame_request(flag.write, None);
        self.blame_request(flag.request, None);
        self.blame_disks(flag.write, None);
        let (put, known) = (flag.write, self.known);
        let (writers, readers) = (self.responders(put), self.responders(flag.request));
        let shared =
            writers.iter().find(|it| readers.iter().any(|other| other.node == it.node)).copied();
        let since = known.requests.began(put);
        if known.oracle.puts.acknowledged(put).is_some()
            && !writers.is_empty()
            && !readers.is_empty()
        {
            self.state(Cause::Quorums { put, writers, readers: readers.clone() });
        }
        if self.run.view_at(Moment::at(flag.acknowledged)).primaries(&flag.key)
            != self.view.primaries(&flag.key)
        {
            self.blame(ring_change(&flag.key, since, known));
            if self.may_blame_ring() {
                self.state(Cause::RingChanged);
            }
        }
        let evidence = Evidence::missed(put, get, known);
        self.blame(evidence.map(|it| it.source));
        let Some(shared) = shared else {
            match evidence.map(|it| it.reason()) {
                Some(Reason::Overruled(_) | Reason::Replaced(_)) => self.overwritten(put),
                Some(Reason::Unrecovered(_)) => {
                    if !self.missed_after_loss(put, get, &readers) {
                        self.cite(put, evidence);
                    }
                }
                _ => _ = self.cite(put, evidence),
            }
            return self.lost_by_counted_fallbacks(put);
        };
        // The quorums did overlap, so what matters is why this node no longer had the put.
        if self.lost_on_disks(put, Some(shared.node)) {
            self.lost_for_readers(put, &readers);
            return;
        }
        if let Some(at) = self.handoff(flag, shared) {
            self.state(Cause::HandedOff { put, node: shared.node, at });
        } else if Evidence::discarded(put, known).is_some() {
            self.overwritten(put);
        } else {
            if self.has_dropped(flag, shared.node) {
                self.state(Cause::Dropped { put, node: shared.node });
            }
            let is_about_overlap = |it: &Evidence| {
                matches!(it.reason(), Reason::Missed { gap: Gap::Small(_) | Gap::Zones, .. })
            };
            self.cite(put, evidence.filter(|it| !is_about_overlap(it)));
        }
    }

    /// States the hints that the fallbacks in a put's sloppy quorum have lost. The get would have
    /// missed the put anyway, but they must not seem to be waiting for their handoff.
    fn lost_by_counted_fallbacks(&mut self, put: RequestId) {
        if self.causes.iter().find(|cause| cause.explains_anomaly()) != Some(&Cause::Sloppy) {
            return;
        }
        let writers = self.responders(put);
        for ((holder, store), _) in self.known.losses.taken(put, &self.known.oracle) {
            if let Store::Hints(owner) = store
                && writers.iter().any(|writer| writer.node == holder)
            {
                self.state(Cause::HintLost { holder, owner });
            }
        }
    }

    /// A lost copy alone does not explain quorums without a common node. This states the losses
    /// that the get felt, and why its quorum could avoid the put's. Returns whether it found either.
    fn missed_after_loss(&mut self, put: RequestId, get: &Started, readers: &[Replica]) -> bool {
        let has_loss = self.lost_for_readers(put, readers);
        let evidence = Evidence::disjoint_quorums(put, get, self.known);
        let Some(cause) = evidence.and_then(|it| self.cause(put, it)) else { return has_loss };
        self.state(cause);
        true
    }

    /// States the faults that took a put from the nodes that a get used, or from the hints for
    /// them. Returns whether there are any.
    fn lost_for_readers(&mut self, put: RequestId, readers: &[Replica]) -> bool {
        let is_reader = |node: NodeId| readers.iter().any(|reader| reader.node == node);
        let mut has_loss = false;
        for ((holder, store), loss) in self.known.losses.taken(put, &self.known.oracle) {
            let lost_hint = match store {
                Store::Hints(owner) if is_reader(owner) => Some(Cause::HintLost { holder, owner }),
                _ => None,
            };
            let affects_get = is_reader(holder) || lost_hint.is_some();
            if !affects_get || self.is_harmless(source_of(loss, self.known)) {
                continue;
            }
            has_loss = true;
            for cause in [self.disk_lost(put, loss, false)].into_iter().chain(lost_hint) {
                if !self.causes.contains(&cause) {
                    self.state(cause);
                }
            }
        }
        has_loss
    }

    /// The record in which a fallback deleted the hint that held a missed write.
    fn handoff(&self, flag: &Flag, fallback: Replica) -> Option<EventId> {
        let handoff = Fact::HintDeleted { owner: fallback.hint()?, key: flag.key.clone() };
        self.noted_after_storing(flag, fallback.node, handoff)
    }

    /// Whether a former replica has deleted its copy of a missed write.
    fn has_dropped(&self, flag: &Flag, node: NodeId) -> bool {
        let dropped = Fact::ReplicaDropped { key: flag.key.clone() };
        self.noted_after_storing(flag, node, dropped).is_some()
    }

    /// The record in which a node noted a fact, between storing a write and the get that missed it.
    fn noted_after_storing(&self, flag: &Flag, node: NodeId, fact: Fact) -> Option<EventId> {
        let since = self.known.requests.began(flag.write);
        let records =
            self.run.trace().iter_from(since.0 as usize).take_while(|(id, _)| *id < flag.event);
        let mut stored = records.skip_while(|(_, record)| !stores(record, node, flag.write));
        let noted = TraceEvent::Noted { node, fact };
        stored.find(|(_, record)| record.event == noted).map(|(id, _)| id)
    }

    /// What a read returned in place of a delete whose tombstone has been collected.
    fn deleted_value(&self, flag: &Flag) -> Option<RequestId> {
        let oracle = &self.known.oracle;
        let is_delete =
            matches!(oracle.operation(flag.write)?.access, Access::Put { value: None, .. });
        let (_, Ended::Found { siblings }, _) =
            self.view.requests.get(&flag.request)?.ended.as_ref()?
        else {
            return None;
        };
        siblings
            .first()
            .map(|it| it.request)
            .filter(|_| is_delete && oracle.puts.is_erased(flag.write))
    }

    fn went_back(&mut self, flag: &Flag) {
        let (oracle, began) = (&self.known.oracle, self.known.requests.began(flag.request));
        // It was confirmed between the two gets.
        if oracle.puts.acknowledged(flag.write).is_some_and(|at| at < began) {
            return self.missed_write(flag);
        }
        self.blame_request(flag.write, None);
        self.blame_request(flag.request, None);
        self.blame_disks(flag.write, None);
        self.state(Cause::Unconfirmed(flag.write));
    }

    fn resurrected(&mut self, flag: &Flag, value: RequestId) {
        let (known, delete) = (self.known, flag.write);
        if self.has_spared_a_version(delete, value, &flag.key)
            && let Some((first, second)) = known.oracle.puts.coordinators(value)
        {
            self.blame(Evidence::repeated(value, known).map(|it| it.source));
            return self.state(Cause::Twice { put: value, first, second });
        }
        if !known.oracle.puts.is_erased(delete) {
            self.cite(value, Evidence::truncated(value, known));
            return self.missed_write(flag);
        }
        self.blame_request(delete, None);
        let removed = known.losses.removed(&flag.key, known.requests.began(delete));
        self.events
            .extend(removed.filter(|it| it.0.cause == StoreCause::Erasure).last().map(|it| it.1));
        let revived = Evidence::revived(value, known);
        let has_expired =
            revived.is_some_and(|it| matches!(it.reason(), Reason::Revived(Revival::Grace(_))));
        let grace = self.view.settings.config.gc_grace.filter(|_| has_expired);
        self.blame(Evidence::undeleted(value, delete, known).map(|it| it.source));
        _ = self.cite(value, revived)
            || self.cite(value, Evidence::truncated(value, known))
            || self.cite(delete, Evidence::discarded(delete, known))
            || self.cite(delete, Evidence::unrecovered(delete, EventId(0), known));
        self.state(Cause::Collected { put: value, delete, grace });
    }

    /// Whether a coordinator has given a put a version that a delete does not replace.
    fn has_spared_a_version(&self, delete: RequestId, put: RequestId, key: &Key) -> bool {
        let (trace, writes) = (self.run.trace(), self.view.dot_events.get(key));
        let versions = |of: RequestId| {
            writes.into_iter().flat_map(|it| it.iter()).filter_map(move |id| {
                match &trace.get(*id)?.event {
                    TraceEvent::DiskCompleted {
                        asked,
                        outcome: Outcome::Updated { dot, .. },
                        ..
                    } => match trace.operation(*asked)? {
                        Operation::Update { request, context, .. } if *request == of => {
                            Some((dot, context))
                        }
                        _ => None,
                    },
                    _ => None,
                }
            })
        };
        let is_newest = self.view.settings.config.versions == Versioning::Newest;
        versions(put).any(|(dot, _)| {
            !versions(delete).any(|(own, seen)| {
                if is_newest { own.counter > dot.counter } else { seen.covers(dot) }
            })
        })
    }

    fn lost_write(&mut self, flag: &Flag) {
        let (puts, put, known) = (&self.audit.oracle().puts, flag.write, self.known);
        self.events.extend([puts.began(put)].into_iter().chain(puts.acknowledged(put)));
        if self.has_wrong_key(flag) {
            self.blame_request(put, None);
            return self.state(Cause::Corrupted(put));
        }
        let taken = known.losses.taken(put, &known.oracle);
        let last = taken.iter().find(|(_, it)| it.at == flag.event);
        if last.is_none() && Evidence::model_loss(put, known).is_some() {
            return self.overwritten(put);
        }
        self.blame_request(put, None);
        self.blame_disks(put, None);
        if let Some((_, loss)) = last {
            self.cite(put, Evidence::destroyed(*loss, known));
        } else if !self.cite(put, Evidence::forgery(put, known)) && !self.lost_on_disks(put, None) {
            self.overwritten(put);
        }
    }

    /// Whether a flipped bit made a coordinator store a put under another key.
    fn has_wrong_key(&self, flag: &Flag) -> bool {
        let records = self.run.trace().iter_from(self.known.requests.began(flag.write).0 as usize);
        self.account(flag.write).is_some_and(|account| account.is_corrupted())
            && records.take_while(|(id, _)| *id < flag.event).any(|(_, record)| {
                matches!(&record.event,
                    TraceEvent::DiskAsked { operation: Operation::Update { request, slot, .. }, .. }
                    if *request == flag.write && slot.key != flag.key)
            })
    }

    /// States the last fault that took a put from a disk, or from one disk, if there is one.
    fn lost_on_disks(&mut self, put: RequestId, only: Option<NodeId>) -> bool {
        let taken = self.known.losses.taken(put, &self.known.oracle);
        let own =
            taken.iter().map(|(_, loss)| loss).filter(|it| only.is_none_or(|node| node == it.node));
        if let Some(loss) = own.max_by_key(|loss| loss.at) {
            self.state(self.disk_lost(put, *loss, false));
        }
        self.blame_disks(put, only)
    }

    /// A write was dropped in favour of one that does not descend from it.
    fn overwritten(&mut self, write: RequestId) {
        let evidence = Evidence::discarded(write, self.known);
        if self.discarded(&|it| it.write == write) {
            self.blame(evidence.map(|it| it.source));
            self.state(Cause::LastWriteWins(write));
        } else if !self.cite(write, evidence) {
            return;
        }
        let (puts, audit) = (&self.known.oracle.puts, self.audit);
        let is_rival = |put: &RequestId| audit.concurrent(*put).iter().any(|it| it.with == write);
        if let Some(rival) = puts.key_of(write).and_then(|key| puts.of_key(key).find(is_rival)) {
            self.concurrent(rival, &|other| other == write);
        }
    }
}
