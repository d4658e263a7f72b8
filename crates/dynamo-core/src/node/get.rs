//! The life of a read at its coordinator (paper 4.5, 5).
//!
//! ```text
//! c1 -> n5   get            any member coordinates a read
//! n5 -> n1   read           it asks the N replicas
//! n5 -> n2   read
//! n5 -> n4   read           n4 is the fallback for n3, which seems down; it has n3's hints
//! n2 -> n5   read-reply
//! n4 -> n5   read-reply     R = 2 replicas have answered
//! n5 -> c1   get-reply      all versions that no other descends from
//! n1 -> n5   read-reply     a late answer, and an old version
//! n5 -> n1   write          read repair, see `read_repair.rs`
//! ```

use alloc::vec::Vec;

use crate::message::{Get, GetOutcome, GetReply, Read, ReadReply};

use super::client_routing::NO_NODE;
use crate::collections::Map;
use crate::effect::{Effects, Fact, Timer};
use crate::id::{Endpoint, Key, NodeId, RequestId, Subject};
use crate::message::{Hop, Message, Refusal};
use crate::node::Node;
use crate::node::coordinator::{Answer, Round};
use crate::node::disk::Continuation;
use crate::node::forward::Request;
use crate::node::put::slot_for;
use crate::node::retry::Attempt;
use crate::quorum::{Demand, Standing};
use crate::ring::Replica;
use crate::storage::{Operation, Outcome};
use crate::versions::{Sibling, Versions};
use crate::wire::ContextToken;

/// A read that this node coordinates.
#[derive(Clone, Debug)]
pub(crate) struct Reading {
    pub(super) round: Round,
    pub(super) key: Key,
    stage: Stage,
    hop: Hop,
    pub(super) replies: Map<NodeId, Versions>,
    /// The node that answered first.
    fastest: Option<NodeId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// The client waits.
    Waiting,
    /// The client has its answer. Late replies still count for read repair.
    Answered,
}

impl Reading {
    /// All versions of all replies, without those that others descend from.
    pub(super) fn merged(&self) -> Versions {
        let mut all = Versions::default();
        for versions in self.replies.values() {
            all.merge(versions);
        }
        all
    }
}

/// Counts a reply; false if it is ignored.
fn count(round: &mut Round, from: NodeId, versions: &Versions) -> bool {
    let answer = match versions.is_empty() {
        true => round.answer_nothing(from),
        false => round.answer(from),
    };
    answer != Answer::Ignored
}

// The read arrives, and the coordinator asks the replicas.
impl Node {
    pub(super) fn on_get(
        &mut self,
        from: Endpoint,
        get: Get,
        attempt: Attempt,
        effects: &mut Effects,
    ) {
        let request = get.request;
        // A read has no effect, so a retry repeats it unless it is still running.
        let is_new = self.recent.add(request)
            || attempt == Attempt::Again && !self.reads.contains_key(&request);
        match from {
            Endpoint::Node(by) if !self.accept_forwarded(by, request, &get.key, effects) => {}
            _ if !is_new => effects.note(Fact::DuplicateIgnored { request }),
            Endpoint::Node(by) => self.coordinate_get(get, Hop::HandedOn { by }, effects),
            Endpoint::Client(_) => self.begin_get(get, attempt, &[], effects),
        }
    }

    /// Takes a client's read. The `tried` nodes failed to coordinate it before.
    pub(super) fn begin_get(
        &mut self,
        get: Get,
        attempt: Attempt,
        tried: &[NodeId],
        effects: &mut Effects,
    ) {
        match self.is_member() || self.id() == NO_NODE {
            true => self.coordinate_get(get, Hop::Direct, effects),
            false => self.forward_to_member(Request::Get(get), attempt, tried, effects),
        }
    }

    /// Chooses the replicas without the nodes that were `tried` as coordinators.
    pub(super) fn plan_get(&self, get: &Get, tried: &[NodeId]) -> Result<Round, Refusal> {
        let Get { ref key, needed, strictness, not_found, .. } = *get;
        let demand = Demand { needed, strictness, not_found };
        let seems_down = |node| self.detector.seems_down(node) || tried.contains(&node);
        Round::plan(self.list_for_read(key, strictness), demand, seems_down)
    }

    pub(super) fn refuse_get(get: Get, why: Refusal, hop: Hop, effects: &mut Effects) {
        effects.note(Fact::RequestRejected { request: get.request, why });
        Self::reply_get(get.request, get.key, GetOutcome::Failed(why), hop, effects);
    }

    fn coordinate_get(&mut self, get: Get, hop: Hop, effects: &mut Effects) {
        let round = match self.plan_get(&get, &[]) {
            Ok(round) => round,
            Err(why) => return Self::refuse_get(get, why, hop, effects),
        };
        let Get { request, key, needed, strictness, .. } = get;
        let replicas: Vec<Replica> = round.replicas().collect();
        effects.note(Fact::Coordinates {
            request,
            key: key.clone(),
            replicas: replicas.clone(),
            needed,
            strictness,
        });
        let (stage, replies) = (Stage::Waiting, Map::new());
        self.reads.insert(request, Reading { round, key, stage, hop, replies, fastest: None });
        for replica in replicas {
            self.ask_replica(request, replica, effects);
        }
        effects.arm(Timer::Silence(request), self.config.answer_within);
        effects.arm(Timer::Deadline(request), self.config.deadline);
    }

    fn ask_replica(&mut self, request: RequestId, replica: Replica, effects: &mut Effects) {
        let Some(reading) = self.reads.get(&request) else { return };
        let key = reading.key.clone();
        if replica.node == self.id() {
            self.ask_disk(Operation::Read { key }, Continuation::OwnRead(request), effects);
        } else {
            let read = Read { request, slot: slot_for(replica, &key) };
            effects.send(replica.node, Message::Read(read));
        }
    }
}

// Replies arrive.
impl Node {
    pub(super) fn own_read_done(
        &mut self,
        request: RequestId,
        outcome: Outcome,
        effects: &mut Effects,
    ) {
        if let Outcome::Read(versions) = outcome {
            if let Some(reading) = self.reads.get(&request) {
                let key = reading.key.clone();
                self.note_tombstone(&key, &versions, effects);
            }
            self.count_read(request, self.id(), versions, effects);
        }
    }

    pub(super) fn on_read_reply(
        &mut self,
        from: Endpoint,
        reply: ReadReply,
        effects: &mut Effects,
    ) {
        if let Endpoint::Node(node) = from {
            self.count_read(reply.request, node, reply.versions, effects);
        }
    }

    fn count_read(
        &mut self,
        request: RequestId,
        from: NodeId,
        versions: Versions,
        effects: &mut Effects,
    ) {
        let Some(reading) = self.reads.get_mut(&request) else { return };
        if !count(&mut reading.round, from, &versions) {
            return;
        }
        reading.replies.insert(from, versions);
        reading.fastest.get_or_insert(from);
        if reading.stage == Stage::Answered {
            effects.note(Fact::LateResponse { request, from });
        }
        self.check_read(request, effects);
    }

    /// Answers the client as soon as the result is clear. Repairs once all replicas have answered.
    fn check_read(&mut self, request: RequestId, effects: &mut Effects) {
        let Some(reading) = self.reads.get(&request) else { return };
        match (reading.stage, reading.round.standing()) {
            (Stage::Waiting, Standing::Met) => {
                let answers = reading.round.answers();
                effects.note(Fact::QuorumMet { request, answers });
                self.return_versions(request, effects);
            }
            (Stage::Waiting, Standing::Nothing) => {
                let places = reading.round.empty_places();
                effects.note(Fact::NotFound { request, places });
                self.return_versions(request, effects);
            }
            (Stage::Waiting, Standing::Impossible) => self.fail_early(request, effects),
            (Stage::Waiting, Standing::Waiting) | (Stage::Answered, _) => {}
        }
        let Some(reading) = self.reads.get(&request) else { return };
        if reading.stage == Stage::Answered && reading.round.silent().next().is_none() {
            self.read_repair(request, effects);
        }
    }

    fn return_versions(&mut self, request: RequestId, effects: &mut Effects) {
        let Some(reading) = self.reads.get(&request) else { return };
        let found = reading.merged();
        // If two coordinators have stored one put, its value occurs twice.
        let mut siblings: Vec<Sibling> = Vec::new();
        for (_, value) in found.siblings() {
            if siblings.iter().all(|other| other.request != value.request) {
                siblings.push(value.clone());
            }
        }
        if siblings.len() > 1 {
            effects.note(Fact::Conflict { request, siblings: siblings.len() as u32 });
        }
        let fastest = self.for_context(reading.fastest);
        let context = ContextToken::seal(&reading.key, found.context(), fastest);
        self.end_get(request, GetOutcome::Found { siblings, context }, effects);
    }

    /// R replicas can no longer answer with something, so the read need not wait for its deadline.
    fn fail_early(&mut self, request: RequestId, effects: &mut Effects) {
        let Some(reading) = self.reads.get(&request) else { return };
        let (answers, needed) = reading.round.shortfall();
        effects.note(Fact::QuorumUnreachable { request, answers, needed });
        let failed = GetOutcome::Failed(Refusal::TooFewAnswers { answers, needed });
        self.end_get(request, failed, effects);
    }

    /// Answers the client, and gives late replies some time before stale replicas are repaired.
    fn end_get(&mut self, request: RequestId, outcome: GetOutcome, effects: &mut Effects) {
        let Some(reading) = self.reads.get_mut(&request) else { return };
        reading.stage = Stage::Answered;
        Self::reply_get(request, reading.key.clone(), outcome, Hop::Direct, effects);
        effects.disarm(Timer::Deadline(request));
        effects.arm(Timer::Stragglers(request), self.config.stragglers);
    }

    fn reply_get(
        request: RequestId,
        key: Key,
        outcome: GetOutcome,
        hop: Hop,
        effects: &mut Effects,
    ) {
        let to: Endpoint = match hop {
            Hop::HandedOn { by } => by.into(),
            Hop::Direct => request.client.into(),
        };
        effects.send(to, Message::GetReply(GetReply { request, key, outcome }));
    }
}

// Some replicas do not answer.
impl Node {
    /// Silent replicas seem down. Fallbacks are asked only while the client waits: unlike a write, a
    /// read need not reach N nodes.
    pub(super) fn read_timeout(&mut self, request: RequestId, effects: &mut Effects) {
        let Some(reading) = self.reads.get(&request) else { return };
        let mut replaced: Vec<Replica> = reading.round.silent().collect();
        let declined: Vec<Replica> = reading.round.declined().collect();
        let stage = reading.stage;
        for replica in &replaced {
            self.suspect(replica.node, Subject::Request(request), effects);
        }
        if stage == Stage::Waiting {
            replaced.extend(declined);
            self.ask_fallbacks(request, &replaced, effects);
        }
    }

    /// Asks fallbacks in place of these replicas.
    fn ask_fallbacks(&mut self, request: RequestId, replaced: &[Replica], effects: &mut Effects) {
        let me = self.id();
        let mut found_any = false;
        for replica in replaced {
            let detector = &self.detector;
            let Some(reading) = self.reads.get_mut(&request) else { return };
            let is_replaced = |node| node != me && replaced.iter().any(|it| it.node == node);
            let seems_down = |node| is_replaced(node) || detector.seems_down(node);
            if let Some(replica) = reading.round.substitute(*replica, seems_down) {
                let (fallback, missing) = (replica.node, replica.place());
                effects.note(Fact::FallbackChosen { request, fallback, missing });
                self.ask_replica(request, replica, effects);
                found_any = true;
            }
        }
        if found_any {
            effects.arm(Timer::Silence(request), self.config.answer_within);
        }
    }

    pub(super) fn read_deadline(&mut self, request: RequestId, effects: &mut Effects) {
        let Some(reading) = self.reads.get_mut(&request) else { return };
        reading.round.wait_no_longer();
        self.check_read(request, effects);
        let is_waiting = |it: &Reading| it.stage == Stage::Waiting;
        if !self.reads.get(&request).is_some_and(is_waiting) {
            return;
        }
        let Some(reading) = self.reads.remove(&request) else { return };
        effects.disarm(Timer::Silence(request));
        let (answers, needed) = reading.round.shortfall();
        effects.note(Fact::QuorumMissed { request, answers, needed });
        let failed = GetOutcome::Failed(Refusal::TooFewAnswers { answers, needed });
        let Demand { needed, strictness, .. } = reading.round.demand();
        let is_final = !self.may_be_cut_off(&reading.key, answers, needed, strictness);
        let hop = if is_final { Hop::Direct } else { reading.hop };
        Self::reply_get(request, reading.key, failed, hop, effects);
    }
}

// The ring changes meanwhile.
impl Node {
    /// A node does not own the key, so this coordinator uses an old ring. A fallback is asked unless
    /// the new ring arrives first.
    pub(super) fn read_declined(
        &mut self,
        request: RequestId,
        from: NodeId,
        effects: &mut Effects,
    ) {
        let Some(reading) = self.reads.get_mut(&request) else { return };
        if reading.round.decline(from).is_none() || self.replan_read(request, effects) {
            return;
        }
        let Some(reading) = self.reads.get(&request) else { return };
        if reading.round.silent().next().is_some() {
            return;
        }
        match reading.stage {
            Stage::Waiting => effects.arm(Timer::Silence(request), self.config.answer_within),
            Stage::Answered => self.read_repair(request, effects),
        }
    }

    /// A library has another ring. Waiting reads continue with its owners and a new deadline.
    pub(super) fn replan_reads(&mut self, effects: &mut Effects) {
        for request in self.reads.keys().copied().collect::<Vec<_>>() {
            if self.replan_read(request, effects)
                && self.reads.get(&request).is_some_and(|it| it.stage == Stage::Waiting)
            {
                effects.arm(Timer::Deadline(request), self.config.deadline);
            }
        }
    }

    /// Continues a read with the owners of the current ring and the replies so far. False if the
    /// owners are the same.
    fn replan_read(&mut self, request: RequestId, effects: &mut Effects) -> bool {
        let Some(reading) = self.reads.get(&request) else { return false };
        let list = self.list_for_read(&reading.key, reading.round.demand().strictness);
        if reading.stage == Stage::Answered || reading.round.is_of(&list) {
            return false;
        }
        let seems_down = |node| self.detector.seems_down(node);
        let Ok(mut round) = Round::plan(list, reading.round.demand(), seems_down) else {
            return false;
        };
        for (node, versions) in &reading.replies {
            count(&mut round, *node, versions);
        }
        let is_new = |replica: &Replica| reading.round.replica(replica.node).is_none();
        let new: Vec<Replica> = round.replicas().filter(is_new).collect();
        let Demand { needed, strictness, .. } = round.demand();
        let (key, replicas) = (reading.key.clone(), round.replicas().collect());
        effects.note(Fact::Coordinates { request, key, replicas, needed, strictness });
        if let Some(reading) = self.reads.get_mut(&request) {
            reading.round = round;
        }
        effects.arm(Timer::Silence(request), self.config.answer_within);
        for replica in new {
            self.ask_replica(request, replica, effects);
        }
        self.check_read(request, effects);
        true
    }
}
