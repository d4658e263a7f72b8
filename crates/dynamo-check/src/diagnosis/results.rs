//! The root causes of each kind of result.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::{
    Key, NodeId, Refusal, RequestId, Sibling, Store, Strictness, Subject, Versioning,
};
use dynamo_sim::trace::{Doubt, Ended, Started, timeouts};
use dynamo_sim::{EventId, Moment, TraceEvent};
use dynamo_words::root_cause as say;

use super::{Inquiry, Symptom};
use crate::audit::{Anomaly, Discard, Flag, Unseen};
use crate::causes::{Evidence, NOW, ring_change};
use crate::oracle::{Cause, puts_in};

/// The most puts whose concurrency or loss is explained.
const MOST_PUTS: usize = 3;
const ALL_DOWN: &str = "Every node is down, so none could take the request.";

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
            TraceEvent::OperationEnded { request, ended } => {
                let Some(started) = self.audit.oracle().operation(*request) else { return };
                match ended {
                    Ended::Stored => {
                        self.fallbacks(*request, None);
                        self.concurrent(*request, &|_| true);
                        self.discarded(&|it| it.winner == *request || it.write == *request);
                    }
                    Ended::Found { .. } if self.audit.flag(*request, usize::MAX).is_some() => {}
                    Ended::Found { siblings } => self.siblings(siblings),
                    Ended::Failed(_) | Ended::Unknown(_) => self.failure(started, ended),
                }
            }
            TraceEvent::DiskChanged { node, .. } => self.lost_hints(*node),
            _ => {}
        }
    }

    /// Why a read did not return an acknowledged write.
    fn missed_write(&mut self, flag: &Flag) {
        let oracle = self.audit.oracle();
        let (Some(write), Some(read)) = (self.round(flag.write), self.round(flag.request)) else {
            return;
        };
        let (Some(put), Some(get)) = (oracle.operation(flag.write), oracle.operation(flag.request))
        else {
            return;
        };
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
        let version = (self.version)(flag.write);
        let writers = self.nodes(&mut write.quorum());
        let readers = self.nodes(&mut read.quorum());
        self.note(say::quorums(&version, writers, readers));
        let (known, since) = (self.known, self.known.requests.began(flag.write));
        self.blame(Evidence::missed(flag.write, get, known).map(|it| it.source));
        let (n, r, w) = (known.transitions.largest_n_since(since), get.needed, put.needed);
        let has_fallback = write.quorum().chain(read.quorum()).any(|it| it.hint().is_some());
        let shared = write.quorum().find(|it| read.quorum().any(|other| other.node == it.node));
        if self.run.view_at(Moment::at(flag.acknowledged)).primaries(&flag.key)
            != self.view.primaries(&flag.key)
        {
            self.blame(ring_change(&flag.key, since, known));
            self.note(say::REPLICAS_CHANGED);
        }
        if let Some(replica) = shared {
            let name = self.view.name(replica.node);
            if self.blame_disks(flag.write, Some(replica.node)) {
                self.note(say::disk_lost(name, version));
            } else if replica.hint().is_some() {
                self.note(say::handed_off(name, version));
            } else {
                self.overwritten(flag.write);
            }
        } else if [get, put].iter().any(|it| it.strictness == Strictness::Local) {
            self.note(say::LOCAL_QUORUM);
        } else if r + w <= n {
            self.note(say::small_quorums(r, w, n));
        } else if has_fallback {
            self.note(say::SLOPPY_QUORUM);
        }
    }

    fn went_back(&mut self, flag: &Flag) {
        self.blame_request(flag.write, None);
        self.blame_request(flag.request, None);
        self.blame_disks(flag.write, None);
        self.note(format!(
            "{} had not been confirmed, so one get can find it and the next can miss it. Quorums \
             overlap only for confirmed puts: even R + W > N is not linearizable.",
            (self.version)(flag.write)
        ));
    }

    fn resurrected(&mut self, flag: &Flag, value: RequestId) {
        if let Some((first, second)) = self.audit.oracle().puts.coordinators(value) {
            self.blame(Evidence::repeated(value, self.known).map(|it| it.source));
            let (first, second) = (self.view.name(first), self.view.name(second));
            return self.note(format!(
                "{} was coordinated twice, by {first} and by {second}. The delete replaced only one \
                 of the two versions.",
                (self.version)(value)
            ));
        }
        let (known, delete) = (self.known, flag.write);
        if !known.oracle.puts.is_erased(delete) {
            return self.missed_write(flag);
        }
        self.blame_request(delete, None);
        self.blame(Evidence::undeleted(value, delete, known).map(|it| it.source));
        let removed = known.losses.removed(&flag.key, known.requests.began(delete));
        self.events.extend(removed.filter(|it| it.0.cause == Cause::Erasure).last().map(|it| it.1));
        let (value, delete) = ((self.version)(value), (self.version)(delete));
        self.note(match self.view.settings.config.gc_grace {
            Some(grace) => say::grace_expired(delete, grace, value),
            None => say::collected(delete, value),
        });
    }

    fn lost_write(&mut self, flag: &Flag) {
        let puts = &self.audit.oracle().puts;
        self.events
            .extend([puts.began(flag.write)].into_iter().chain(puts.acknowledged(flag.write)));
        let taken = self.known.losses.taken(flag.write, &self.known.oracle);
        let by_fault = taken.iter().any(|(_, it)| it.at == flag.event);
        let is_dotted = self.view.settings.config.versions == Versioning::Dotted;
        if !by_fault && !is_dotted {
            return self.overwritten(flag.write);
        }
        self.blame_request(flag.write, None);
        if let (true, Some(round)) = (self.blame_disks(flag.write, None), self.round(flag.write)) {
            let nodes = self.nodes(&mut round.quorum());
            self.note(say::copies_destroyed((self.version)(flag.write), nodes));
        } else if puts.is_victim_of_forgery(flag.write) {
            self.note(say::forged_context((self.version)(flag.write)));
        }
    }

    /// A write was dropped in favour of one that does not descend from it.
    fn overwritten(&mut self, write: RequestId) {
        let version = (self.version)(write);
        let is_discarded = self.discarded(&|it| it.write == write);
        match self.view.settings.config.versions {
            Versioning::Dotted => return,
            Versioning::Clocks => self.note(say::plain_clocks(version)),
            Versioning::Newest if is_discarded => {}
            Versioning::Newest => self.note(say::last_write_wins(version)),
        }
        self.blame(Evidence::model_loss(write, self.known).map(|it| it.source));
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
        let puts = &self.audit.oracle().puts;
        for other in self.audit.concurrent(put).iter().filter(|it| test(it.with)) {
            // Overlapping puts name each other.
            let is_mutual = self.audit.concurrent(other.with).iter().any(|it| it.with == put);
            if is_mutual && puts.began(other.with) > puts.began(put) {
                continue;
            }
            let mut reason = other.reason.describe(put);
            if other.reason == Unseen::Partitioned
                && let (Some(round), Some(there)) = (self.round(put), puts.coordinator(other.with))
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
        let Some(round) = self.round(put) else { return };
        // A fallback that did not respond was followed by another for the same primary.
        let mut used = round.replicas().filter(|it| {
            it.hint().is_some()
                && round.replicas().filter(|other| other.place() == it.place()).last() == Some(*it)
                && only.is_none_or(|node| node == it.place() || node == it.node)
        });
        let nodes = self.nodes(&mut used);
        if !nodes.is_empty() {
            self.blame_request(put, only);
            self.note(say::sent_to_fallbacks((self.version)(put), nodes));
        }
    }

    fn failure(&mut self, started: &Started, ended: &Ended) {
        let Started { request, needed, strictness, .. } = *started;
        self.blame_request(request, None);
        let (known, since) = (self.known, self.known.requests.began(request));
        let members = known.cluster.members();
        let outage = |it: &NodeId| known.faults.outage((*it).into(), (self.end, NOW));
        let crashes: Option<Vec<_>> = members.iter().map(outage).collect();
        let is_down = |it: &NodeId| known.cluster.is_down(*it);
        if known.requests.rounds(request).is_empty() && members.iter().all(is_down) {
            crashes.into_iter().flatten().for_each(|it| self.blame(Some(it)));
            return self.note(ALL_DOWN);
        }
        self.blame(known.trails.setback(request, known));
        // A message that did arrive may have been late, or its receiver crashed before responding.
        for (by, node) in known.requests.forwards(request).iter().copied() {
            self.blame(known.trails.silence(by, node, &Subject::Request(request), known));
            if known.cluster.memberships.has_lost_ring(node) && !known.cluster.is_down(node) {
                self.note(say::without_ring(self.view.name(node)));
            }
        }
        let settings = &self.view.settings;
        for warning in timeouts::request_warnings(settings, self.run.trace(), since) {
            self.note(warning);
        }
        let is_put = self.audit.oracle().puts.key_of(request).is_some();
        let quorum = if is_put { "W" } else { "R" };
        let note: String = match (ended, strictness) {
            (Ended::Failed(Refusal::BadContext(_)), _) => return,
            (Ended::Failed(Refusal::NoRoom), _) => {
                "The coordinator's disk was full, and no other node could take over the put.".into()
            }
            (Ended::Failed(Refusal::NoAnswer) | Ended::Unknown(Doubt::NoAnswer), _) => {
                say::client_timeout(request.client, settings.client_timeout)
            }
            (_, Strictness::Strict) => say::strict_quorum(quorum, needed),
            (_, Strictness::Local) => say::local_quorum_missed(quorum, needed),
            (_, Strictness::Primaries(count)) => say::primaries_needed(quorum, needed, count),
            _ if !settings.config.hinted_handoff => say::no_handoff(quorum, needed),
            _ => say::too_few_nodes(quorum, needed),
        };
        self.note(note);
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
        let Some(round) = self.round(put) else { return };
        self.blame_request(put, Some(node));
        self.fallbacks(put, Some(node));
        let (name, version) = (self.view.name(node), (self.version)(put));
        let mut flights = self.known.io.flights.values().map(|it| &it.name);
        if self.blame_disks(put, Some(node)) {
            self.note(say::disk_lost(name, version));
        } else if flights.any(|it| it.subject == Subject::Request(put) && it.to == node.into()) {
            self.note(say::in_flight(version, name));
        } else if round.replicas().all(|it| it.hint() != Some(node)) {
            self.note(say::no_hint(name, version));
        }
    }
}
