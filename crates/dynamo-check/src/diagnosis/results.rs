//! The root causes of each kind of result.

use alloc::format;
use alloc::vec::Vec;

use dynamo_core::{
    Fact, Key, NodeId, Operation, Outcome, RequestId, Sibling, Store, Subject, Versioning,
};
use dynamo_sim::trace::{Ended, timeouts};
use dynamo_sim::{EventId, Moment, TraceEvent};
use dynamo_words::root_cause as say;

use super::{Ground, Inquiry, Symptom};
use crate::audit::{Anomaly, Discard, Flag, Unseen};
use crate::causes::{Evidence, Gap, NOW, Reason, Revival, ring_change};
use crate::oracle::{Cause, puts_in};

/// The most puts whose concurrency or loss is explained.
const MOST_PUTS: usize = 3;
impl<'a> Inquiry<'a> {
    pub(super) fn event(&mut self, id: EventId) {
        for flag in self.audit.flags().iter().filter(|it| it.event == id).take(MOST_PUTS) {
            match flag.anomaly {
                Anomaly::LostWrite => self.lost_write(flag),
                Anomaly::Resurrected(value) => self.resurrected(flag, value),
                Anomaly::WentBack => self.went_back(flag),
                _ => self.missed_write(flag),
            }
        }
        let Some(record) = self.run.trace().get(id) else { return };
        self.symptom = Symptom::of(id, record, self.audit, self.known);
        match &record.event {
            TraceEvent::OperationEnded { request, ended } => match ended {
                Ended::Stored => {
                    self.fallbacks(*request, None);
                    self.concurrent(*request, &|_| true);
                    self.discarded(&|it| it.winner == *request || it.write == *request);
                }
                Ended::Found { .. } if self.audit.flag(*request, usize::MAX).is_some() => {}
                Ended::Found { siblings } => self.siblings(siblings),
                Ended::Failed(_) | Ended::Unknown(_) => self.failure(*request),
            },
            TraceEvent::DiskChanged { node, .. } => self.lost_hints(*node),
            _ => {}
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
                && last.is_some_and(|(_, it)| self.is_harmless(super::source_of(*it, self.known)))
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
        if known.oracle.puts.acknowledged(put).is_some() {
            self.state(Ground::Quorums { put, writers, readers });
        }
        if self.run.view_at(Moment::at(flag.acknowledged)).primaries(&flag.key)
            != self.view.primaries(&flag.key)
        {
            self.blame(ring_change(&flag.key, since, known));
            self.state(Ground::RingChanged);
        }
        let evidence = Evidence::missed(put, get, known);
        self.blame(evidence.map(|it| it.source));
        let Some(shared) = shared else {
            return match evidence.map(|it| it.reason()) {
                Some(Reason::Overruled(_) | Reason::Replaced(_)) => self.overwritten(put),
                _ => _ = self.cite(put, evidence),
            };
        };
        // The quorums did overlap, so what matters is why this node no longer had the put.
        let is_handoff = |event: &TraceEvent| {
            matches!(event, TraceEvent::Noted { node, fact: Fact::HintForgotten { key, .. } }
                if *node == shared.node && *key == flag.key)
        };
        let mut between =
            self.run.trace().iter_from(since.0 as usize).take_while(|it| it.0 < flag.event);
        if self.lost_on_disks(put, Some(shared.node)) {
        } else if shared.hint().is_some()
            && let Some((at, _)) = between.find(|(_, record)| is_handoff(&record.event))
        {
            self.state(Ground::HandedOff { put, node: shared.node, at });
        } else if Evidence::discarded(put, known).is_some() {
            self.overwritten(put);
        } else {
            let is_about_overlap = |it: &Evidence| {
                matches!(it.reason(), Reason::Missed { gap: Gap::Small(_) | Gap::Zones, .. })
            };
            self.cite(put, evidence.filter(|it| !is_about_overlap(it)));
        }
    }

    fn went_back(&mut self, flag: &Flag) {
        self.blame_request(flag.write, None);
        self.blame_request(flag.request, None);
        self.blame_disks(flag.write, None);
        self.state(Ground::Unconfirmed(flag.write));
    }

    fn resurrected(&mut self, flag: &Flag, value: RequestId) {
        let (known, delete) = (self.known, flag.write);
        if self.has_spared_a_version(delete, value, &flag.key)
            && let Some((first, second)) = known.oracle.puts.coordinators(value)
        {
            self.blame(Evidence::repeated(value, known).map(|it| it.source));
            return self.state(Ground::Twice { put: value, first, second });
        }
        if !known.oracle.puts.is_erased(delete) {
            self.cite(value, Evidence::truncated(value, known));
            return self.missed_write(flag);
        }
        self.blame_request(delete, None);
        let removed = known.losses.removed(&flag.key, known.requests.began(delete));
        self.events.extend(removed.filter(|it| it.0.cause == Cause::Erasure).last().map(|it| it.1));
        let revived = Evidence::revived(value, known);
        let has_expired =
            revived.is_some_and(|it| matches!(it.reason(), Reason::Revived(Revival::Grace(_))));
        let grace = self.view.settings.config.gc_grace.filter(|_| has_expired);
        self.blame(Evidence::undeleted(value, delete, known).map(|it| it.source));
        _ = self.cite(value, revived)
            || self.cite(value, Evidence::truncated(value, known))
            || self.cite(delete, Evidence::discarded(delete, known))
            || self.cite(delete, Evidence::unrecovered(delete, EventId(0), known));
        self.state(Ground::Collected { put: value, delete, grace });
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

    /// States the last fault that took a put from a disk, or from one disk, if there is one.
    fn lost_on_disks(&mut self, put: RequestId, only: Option<NodeId>) -> bool {
        let taken = self.known.losses.taken(put, &self.known.oracle);
        let own =
            taken.iter().map(|(_, loss)| loss).filter(|it| only.is_none_or(|node| node == it.node));
        if let Some(loss) = own.max_by_key(|loss| loss.at) {
            let (node, at, is_fence) = (loss.node, loss.at, loss.is_fence);
            self.state(Ground::DiskLost { put, node, at, is_fence, is_last: false });
        }
        self.blame_disks(put, only)
    }

    /// A write was dropped in favour of one that does not descend from it.
    fn overwritten(&mut self, write: RequestId) {
        let evidence = Evidence::discarded(write, self.known);
        if self.discarded(&|it| it.write == write) {
            self.blame(evidence.map(|it| it.source));
            self.grounds.push(Ground::LastWriteWins(write));
        } else if !self.cite(write, evidence) {
            return;
        }
        let (puts, audit) = (&self.known.oracle.puts, self.audit);
        let is_rival = |put: &RequestId| audit.concurrent(*put).iter().any(|it| it.with == write);
        if let Some(rival) = puts.key_of(write).and_then(|key| puts.of_key(key).find(is_rival)) {
            self.concurrent(rival, &|other| other == write);
        }
    }

    fn siblings(&mut self, siblings: &[Sibling]) {
        let is_returned = |put| siblings.iter().any(|it| it.request == put);
        for sibling in siblings.iter().filter(|_| siblings.len() > 1).take(MOST_PUTS + 1) {
            self.concurrent(sibling.request, &is_returned);
        }
        self.discarded(&|it| is_returned(it.winner));
    }

    /// Names the discarded writes that pass a test. Returns whether there are any.
    fn discarded(&mut self, test: &dyn Fn(&Discard) -> bool) -> bool {
        let all = self.audit.discards(self.end.0 as usize);
        for discard in all.iter().filter(|it| test(it)).take(MOST_PUTS) {
            self.note(discard.describe(self.version));
        }
        all.iter().any(test)
    }

    /// Why a put is concurrent with those of the other versions that pass a test.
    fn concurrent(&mut self, put: RequestId, test: &dyn Fn(RequestId) -> bool) {
        let (puts, rounds) = (&self.audit.oracle().puts, self.known.requests.rounds(put));
        for other in self.audit.concurrent(put).iter().filter(|it| test(it.with)) {
            // Overlapping puts name each other.
            let is_mutual = self.audit.concurrent(other.with).iter().any(|it| it.with == put);
            if is_mutual && puts.began(other.with) > puts.began(put) {
                continue;
            }
            let mut reason = other.reason.describe(put);
            if other.reason == Unseen::Partitioned
                && let Some(round) = rounds.iter().find(|it| it.decided.is_some()).or(rounds.last())
                && let Some(there) = puts.coordinator(other.with)
            {
                let cut =
                    self.known.faults.partition(round.by, there.into(), (round.began, round.began));
                if self.is_harmless(cut) {
                    reason = format!(
                        "{} had not read that version. The network was split at the time, but they \
                         conflict even without the partition",
                        put.client
                    );
                } else {
                    self.blame(cut);
                    self.fallbacks(put, None);
                }
            }
            self.note(say::concurrent((self.version)(put), (self.version)(other.with), reason));
        }
    }

    /// Names the fallbacks of a put, or those that concern one node.
    fn fallbacks(&mut self, put: RequestId, only: Option<NodeId>) {
        let asked = self.contacts(put);
        // A fallback that did not respond was followed by another for the same primary.
        let used = asked.iter().filter(|it| {
            it.hint().is_some()
                && asked.iter().rfind(|other| other.place() == it.place()) == Some(*it)
                && only.is_none_or(|node| node == it.place() || node == it.node)
        });
        let nodes = self.nodes(&used.copied().collect::<Vec<_>>());
        if !nodes.is_empty() {
            self.blame_request(put, only);
            self.note(say::sent_to_fallbacks((self.version)(put), nodes));
        }
    }

    fn failure(&mut self, request: RequestId) {
        if let Some(account) = self.account(request)
            && let Some(failure) = account.failure(self.run.trace(), self.view)
        {
            for statement in &failure.all {
                self.note(account.words(self.view).sentence(&statement.claim));
            }
        }
        self.blame_request(request, None);
        let (known, since) = (self.known, self.known.requests.began(request));
        let members = known.cluster.members();
        let outage = |it: &NodeId| known.faults.outage((*it).into(), (self.end, NOW));
        let crashes: Option<Vec<_>> = members.iter().map(outage).collect();
        let is_down = |it: &NodeId| known.cluster.is_down(*it);
        if known.requests.rounds(request).is_empty() && members.iter().all(is_down) {
            return crashes.into_iter().flatten().for_each(|it| self.blame(Some(it)));
        }
        self.blame(known.trails.setback(request, known));
        // A message that did arrive may have been late, or its receiver crashed before responding.
        for (by, node) in known.requests.forwards(request).iter().copied() {
            self.blame(known.trails.silence(by, node, &Subject::Request(request), known));
        }
        let settings = &self.view.settings;
        for warning in timeouts::request_warnings(settings, self.run.trace(), since) {
            self.note(warning);
        }
    }

    /// Why the hints that a fault destroyed were on that disk.
    fn lost_hints(&mut self, node: NodeId) {
        for change in &self.known.changes {
            let Store::Hints(primary) = change.place.1 else { continue };
            for put in change.offered.iter().take(MOST_PUTS) {
                self.fallbacks(*put, Some(primary));
            }
            self.note(say::hint_destroyed(self.view.name(node), self.view.name(primary)));
        }
    }

    /// Why a node lacks the newest version of a key, or stores a hint for it.
    pub(super) fn replica(&mut self, node: NodeId, key: &'a Key) {
        self.symptom = Some(Symptom::Stores(node, key, self.known));
        let Some(state) = self.view.nodes.get(&node) else { return };
        let puts = &self.audit.oracle().puts;
        if !self.view.primaries(key).contains(&node) {
            let hints = state.hints().filter(|(_, of, _)| *of == key).flat_map(|it| puts_in(it.2));
            hints.take(MOST_PUTS).for_each(|put| self.fallbacks(put, Some(node)));
            return;
        }
        let held = state.replica(key).map(puts_in).unwrap_or_default();
        let stored = self.view.minted.get(key).into_iter().flat_map(|it| it.iter().copied());
        let is_elsewhere = |put: &RequestId| {
            let mut slots = self.view.nodes.values().flat_map(|it| it.disk.iter());
            slots.any(|(slot, versions)| slot.key == *key && puts_in(versions).contains(put))
        };
        let Some(put) = stored.rev().filter(|it| !puts.is_covered(*it, &held)).find(is_elsewhere)
        else {
            return;
        };
        self.symptom = Some(Symptom::Lacks(node, key, put));
        self.blame_request(put, Some(node));
        self.fallbacks(put, Some(node));
        let (name, version) = (self.view.name(node), (self.version)(put));
        let mut flights = self.known.io.flights.values().map(|it| &it.name);
        if self.blame_disks(put, Some(node)) {
            self.note(say::disk_lost(name, version));
        } else if flights.any(|it| it.subject == Subject::Request(put) && it.to == node.into()) {
            self.note(say::in_flight(version, name));
        } else if self.contacts(put).iter().all(|it| it.hint() != Some(node)) {
            self.note(say::no_hint(name, version));
        }
    }
}
