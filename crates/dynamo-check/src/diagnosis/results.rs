//! The root causes of each kind of result.

use dynamo_analysis::account::Claim;
use dynamo_core::id::Subject;
use dynamo_core::{Key, NodeId, RequestId, Sibling, Store, Versioning};
use dynamo_sim::trace::{Ended, EventId};
use dynamo_sim::{Time, TraceEvent};

use super::{Cause, Conflict, Inquiry, Symptom};
use crate::audit::{Discard, Unseen};
use crate::causes::{NOW, Source};
use crate::oracle::puts_in;

/// The most puts whose concurrency or loss is explained.
const MOST_PUTS: usize = 3;
impl<'a> Inquiry<'a> {
    pub(super) fn event(&mut self, id: EventId) {
        // One fault can lose several writes. The last flag is the one whose causes are tested.
        for flag in self.audit.flags().iter().rev().filter(|it| it.event == id).take(MOST_PUTS) {
            self.flagged(flag);
        }
        let Some(record) = self.run.trace().get(id) else { return };
        self.symptom = Symptom::of(id, record, self.audit, self.known);
        if let (None, TraceEvent::OperationEnded { request, .. }) = (&self.symptom, &record.event) {
            self.symptom = self.slowness(*request, record.moment.time);
        }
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

    /// The latency of a request that has ended now, if a slow node took part.
    fn slowness(&mut self, request: RequestId, now: Time) -> Option<Symptom<'a>> {
        let state = self.view.requests.get(&request)?;
        let mut nodes = Vec::from_iter(self.responders(request).iter().map(|it| it.node));
        nodes.extend(state.started.via.into_iter().chain(state.coordinator));
        let is_slow = |node| self.view.nodes.get(node).is_some_and(|node| node.machine.slow > 1);
        if !nodes.iter().any(is_slow) {
            return None;
        }
        let latency = now.since(state.at);
        // The replays then try the commands that slow something down first.
        self.blame(Some(Source::Delay(latency)));
        Some(Symptom::Takes(request, latency))
    }

    fn siblings(&mut self, siblings: &[Sibling]) {
        let is_returned = |put| siblings.iter().any(|it| it.request == put);
        for sibling in siblings.iter().filter(|_| siblings.len() > 1).take(MOST_PUTS + 1) {
            self.concurrent(sibling.request, &is_returned);
        }
        self.discarded(&|it| is_returned(it.winner));
    }

    /// States the discarded writes that pass a test. Returns whether there are any.
    pub(super) fn discarded(&mut self, test: &dyn Fn(&Discard) -> bool) -> bool {
        let all = self.audit.discards(self.end.0 as usize);
        for discard in all.iter().filter(|it| test(it)).take(MOST_PUTS) {
            let skew = discard.skew(self.audit);
            self.state(Cause::Discarded { put: discard.write, winner: discard.winner, skew });
        }
        all.iter().any(test)
    }

    /// Why a put is concurrent with those of the other versions that pass a test.
    pub(super) fn concurrent(&mut self, put: RequestId, test: &dyn Fn(RequestId) -> bool) {
        let (puts, rounds) = (&self.audit.oracle().puts, self.known.requests.rounds(put));
        for other in self.audit.concurrent(put).iter().filter(|it| test(it.with)) {
            // Overlapping puts name each other.
            let is_mutual = self.audit.concurrent(other.with).iter().any(|it| it.with == put);
            if is_mutual && puts.began(other.with) > puts.began(put) {
                continue;
            }
            let mut why = Conflict::Unseen(other.reason);
            if matches!(other.reason, Unseen::MissedByRead | Unseen::ContextReplaced)
                && other.with.client == put.client
                && self.view.settings.config.versions != Versioning::Newest
            {
                why = Conflict::OwnWrite;
            }
            if other.reason == Unseen::Partitioned
                && let Some(round) = rounds.iter().find(|it| it.decided.is_some()).or(rounds.last())
                && let Some(there) = puts.coordinator(other.with)
            {
                let cut =
                    self.known.faults.partition(round.by, there.into(), (round.began, round.began));
                if self.is_harmless(cut) {
                    // Replays that looked for another symptom say nothing about the conflict.
                    why = match self.symptom {
                        Some(Symptom::Siblings(..)) => Conflict::UnreadWithoutPartition,
                        _ => Conflict::Unread,
                    };
                } else {
                    self.blame(cut);
                    self.fallbacks(put, None);
                }
            }
            self.state(Cause::Concurrent { put, rival: other.with, why });
            if let Some(successor) = other.replaced_by {
                self.state(Cause::StaleCopy { put: other.with, successor });
            }
        }
    }

    /// States the fallbacks of a put, or those that concern one node.
    fn fallbacks(&mut self, put: RequestId, only: Option<NodeId>) {
        let asked = self.contacts(put);
        // A fallback that did not respond was followed by another for the same primary.
        let used = asked.iter().filter(|it| {
            it.hint().is_some()
                && asked.iter().rfind(|other| other.place() == it.place()) == Some(*it)
                && only.is_none_or(|node| node == it.place() || node == it.node)
        });
        let mut used: Vec<_> = used.copied().collect();
        if !used.is_empty() {
            self.blame_request(put, only);
        }
        // A write that was lost did not go to its fallback.
        if let Some(account) = self.account(put)
            && let Some(unhinted) = account.unhinted(self.run.trace(), self.view)
            && let Claim::NoHint { nodes, .. } = &unhinted.reason.claim
        {
            used.retain(|fallback| !nodes.contains(&fallback.place()));
            if only.is_some_and(|node| nodes.contains(&node)) {
                self.state(Cause::Unhinted { put, unhinted });
            }
        }
        if !used.is_empty() {
            self.state(Cause::Fallbacks { put, fallbacks: used });
        }
    }

    fn failure(&mut self, request: RequestId) {
        if let Some(account) = self.account(request)
            && let Some(failure) = account.failure(self.run.trace(), self.view)
        {
            self.state(Cause::Failed { request, failure });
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
        let trace = self.run.trace();
        if self.account(request).is_some_and(|it| it.has_lacked_only_time(trace, self.view)) {
            self.state(Cause::OutOfTime { began: since });
        }
    }

    /// Why the hints that a fault destroyed were on that disk.
    fn lost_hints(&mut self, node: NodeId) {
        for change in &self.known.changes {
            let Store::Hints(primary) = change.place.1 else { continue };
            for put in change.offered.iter().take(MOST_PUTS) {
                self.fallbacks(*put, Some(primary));
            }
            self.state(Cause::OnlyHint { holder: node, owner: primary });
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
        let mut flights = self.known.io.flights.values().map(|it| &it.name);
        let losses = self.known.losses.taken(put, &self.known.oracle);
        if let Some(at) = losses.iter().filter(|(_, it)| it.node == node).map(|it| it.1.at).max() {
            self.blame_disks(put, Some(node));
            self.state(Cause::CopyLost { put, node, is_unflushed: self.is_buffer_loss(at) });
        } else if flights.any(|it| it.subject == Subject::Request(put) && it.to == node.into()) {
            self.state(Cause::InFlight { put, node });
        } else if self.contacts(put).iter().all(|it| it.hint() != Some(node)) {
            self.state(Cause::NoFallback { put, node });
        }
    }
}
