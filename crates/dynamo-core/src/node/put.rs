//! The life of a write at its coordinator (paper 4.5, 4.6).
//!
//! ```text
//! c1 -> n1   put            n1 is in the key's preference list and coordinates
//! n1  ?      disk: update   it stores the write first, which gives the write its dot
//! n1 -> n2   write          then it sends its versions to the other replicas, which merge them
//! n1 -> n3   write          n3 does not answer within `answer_within`
//! n2 -> n1   write-ack      W = 2 replicas have the write
//! n1 -> c1   put-reply      ok
//! n1 -> n4   write          n4 is the fallback and keeps a hint for n3, also after the reply
//! ```
//!
//! A node that is not in the list forwards the write, see `forward.rs`. What replicas do is in
//! `replica.rs`.
//!
//! During a membership change, a future primary can be the fallback for a current one. It stores a
//! replica instead of a hint, so reads can miss the write until the change takes effect.

use alloc::vec::Vec;

use crate::message::{Hop, Put, PutOutcome, PutReply, Write, WriteAck};

use crate::clock::CausalContext;
use crate::effect::{Effects, Fact, Timer};
use crate::id::{Endpoint, Key, NodeId, RequestId, Slot, Store, Subject, TaskKind};
use crate::message::{Message, Refusal};
use crate::node::Node;
use crate::node::buffer::Durability;
use crate::node::coordinator::{Answer, Rounds};
use crate::node::disk::Continuation;
use crate::node::forward::Request;
use crate::node::retry::Attempt;
use crate::quorum::{Demand, NotFound, Standing};
use crate::ring::{Replica, Role};
use crate::storage::{Operation, Outcome};
use crate::versions::Versions;
use crate::wire::ContextToken;

/// A write that this node coordinates.
#[derive(Clone, Debug)]
pub(crate) struct Writing {
    rounds: Rounds,
    put: Put,
    attempt: Attempt,
    /// The most acknowledgements of a coordinator to which this node had forwarded it.
    pub(super) earlier_acks: u8,
    /// The nodes that failed to coordinate it before.
    tried: Vec<NodeId>,
    /// The context for the client's answer.
    seen: CausalContext,
    /// The node that was the fastest to answer the client's last read.
    fastest: Option<NodeId>,
    stage: Stage,
    /// The primary whose place must not acknowledge from a write buffer (6.1).
    durable: Option<NodeId>,
    /// The owner of the hint, if the coordinator stores its own copy as one.
    hint_for: Option<NodeId>,
}

#[derive(Clone, Debug)]
enum Stage {
    /// The coordinator stores its own replica. No other replica has the write.
    Own,
    /// The other replicas have the write, and the client waits.
    Others { versions: Versions },
    /// The client has its answer. Fallbacks still take the places of silent replicas.
    Answered { versions: Versions },
}

/// The slot in which a replica stores a key.
pub(super) fn slot_for(replica: Replica, key: &Key) -> Slot {
    let store = match replica.role {
        Role::Primary => Store::Main,
        Role::Fallback { missing } => Store::Hints(missing),
    };
    Slot { store, key: key.clone() }
}

// The write arrives.
impl Node {
    pub(super) fn on_put(&mut self, put: Put, effects: &mut Effects) {
        let request = put.request;
        let attempt = match put.hop {
            Hop::Direct => Attempt::First,
            Hop::HandedOn { by } => {
                if !self.accept_forwarded(by, request, &put.key, effects) {
                    return;
                }
                // That node may have tried another one before.
                Attempt::Again
            }
        };
        if !self.recent.add(request) {
            return effects.note(Fact::DuplicateIgnored { request });
        }
        self.begin_put(put, attempt, &[], effects);
    }

    /// Chooses the replicas and the coordinator, without the nodes that were `tried` before.
    pub(super) fn begin_put(
        &mut self,
        put: Put,
        attempt: Attempt,
        tried: &[NodeId],
        effects: &mut Effects,
    ) {
        let seen = match put.context.open(&put.key) {
            Ok(seen) => seen,
            // No node accepts this context, so no earlier attempt has stored the write.
            Err(why) => {
                let (why, first) = (Refusal::BadContext(why), Attempt::First);
                return Self::refuse_put(put, why, first, effects);
            }
        };
        if put.hop == Hop::Direct && !self.is_member() {
            return self.forward_to_member(Request::Put(put), attempt, tried, effects);
        }
        // This node is only among them if its disk is full.
        let is_full = tried.contains(&self.id());
        let rounds = match self.plan_put(&put, tried) {
            Ok(rounds) => rounds,
            Err(_) if is_full => return Self::refuse_put(put, Refusal::NoRoom, attempt, effects),
            Err(why) => return Self::refuse_put(put, why, attempt, effects),
        };
        let coordinator = match is_full {
            true => rounds.first(),
            false => self.choose_coordinator(put.context.fastest(), &rounds),
        };
        if put.hop == Hop::Direct && coordinator != self.id() {
            return self.forward_put(put, attempt, coordinator, tried, &rounds, effects);
        }
        self.coordinate_put(put, attempt, seen, rounds, tried, effects);
    }

    pub(super) fn plan_put(&self, put: &Put, tried: &[NodeId]) -> Result<Rounds, Refusal> {
        let Put { needed, strictness, .. } = *put;
        let demand = Demand { needed, strictness, not_found: NotFound::Counts };
        let seems_down = |node| self.detector.seems_down(node) || tried.contains(&node);
        let mut lists = self.lists_for_write(&put.key, strictness).into_iter();
        let first = lists.next().ok_or(Refusal::TooFewReachable { reachable: 0, needed })?;
        Rounds::plan(first, lists, demand, seems_down)
    }

    /// The role of a coordinator that is not in the preference list: it keeps a hint for the first
    /// primary that is not asked, or else for the first one. Its copy does not count toward W
    /// (P20).
    fn outside_replica(&self, rounds: &Rounds) -> Replica {
        let me = self.id();
        let asked = |node: &&NodeId| rounds.replica(**node).is_some() || **node == me;
        let all = rounds.primaries().iter();
        let missing =
            all.min_by_key(|node| (!self.may_hint(**node), asked(node))).map_or(me, |it| *it);
        Replica { node: self.id(), role: Role::Fallback { missing } }
    }
}

// The coordinator stores it and sends it to the other replicas.
impl Node {
    fn coordinate_put(
        &mut self,
        put: Put,
        attempt: Attempt,
        seen: CausalContext,
        rounds: Rounds,
        tried: &[NodeId],
        effects: &mut Effects,
    ) {
        let fastest = self.for_context(put.context.fastest());
        let Put { request, key, value, needed, strictness, .. } = put.clone();
        self.forwarded.remove(&request);
        let own = rounds.replica(self.id()).unwrap_or_else(|| self.outside_replica(&rounds));
        let replicas = rounds.replicas().collect();
        effects.note(Fact::Coordinates { request, key: key.clone(), replicas, needed, strictness });
        let durable = self.durable_place(&rounds);
        if let Some(node) = durable {
            effects.note(Fact::DurableWriteRequested { request, node });
        }
        let slot = slot_for(own, &key);
        let context = seen.clone();
        let operation = Operation::Update { slot, context, value, request };
        let stage = Stage::Own;
        let writing = Writing {
            rounds,
            put,
            attempt,
            earlier_acks: 0,
            tried: tried.to_vec(),
            seen,
            fastest,
            stage,
            durable,
            hint_for: own.hint(),
        };
        self.writes.insert(request, writing);
        if durable == Some(self.id()) {
            self.ask_disk_durably(operation, Continuation::OwnWrite(request), effects);
        } else {
            self.ask_disk(operation, Continuation::OwnWrite(request), effects);
        }
        effects.arm(Timer::Deadline(request), self.config.deadline);
    }

    /// The coordinator's disk has stored or refused the write. If it refused, no other replica gets
    /// the write.
    pub(super) fn own_write_done(
        &mut self,
        request: RequestId,
        outcome: Outcome,
        effects: &mut Effects,
    ) {
        let me = self.id();
        let Some(writing) = self.writes.get_mut(&request) else { return };
        let (dot, versions) = match outcome {
            Outcome::Updated { dot, versions } => (dot, versions),
            failed => {
                let why = match failed {
                    Outcome::Rejected(why) => Refusal::BadContext(why),
                    Outcome::NoRoom => Refusal::NoRoom,
                    _ => return,
                };
                effects.disarm(Timer::Deadline(request));
                let Some(Writing { put, attempt, mut tried, earlier_acks, .. }) =
                    self.writes.remove(&request)
                else {
                    return;
                };
                if why == Refusal::NoRoom && put.hop == Hop::Direct {
                    tried.push(me);
                    if earlier_acks > 0 && self.is_member() && self.plan_put(&put, &tried).is_err()
                    {
                        return Self::give_up_put(put, why, earlier_acks, effects);
                    }
                    self.begin_put(put, attempt, &tried, effects);
                    return self.note_acks(request, earlier_acks);
                }
                return Self::refuse_put(put, why, attempt, effects);
            }
        };
        for pair in versions.truncated(&writing.seen, &dot) {
            let (node, counter) = (pair.actor.node(), pair.counter);
            effects.note(Fact::ClockTruncated { request, node, counter });
        }
        if versions.overrules(request) {
            effects.note(Fact::WriteDiscarded { request });
        }
        let key = writing.put.key.clone();
        writing.seen = versions.seen_by_writer(&writing.seen, dot);
        writing.stage = Stage::Others { versions: versions.clone() };
        // A ring that became known meanwhile may have given this node another role. Its hint will be
        // handed off, so only a copy in the new role counts.
        let has_new_role =
            writing.rounds.replica(me).is_some_and(|it| it.hint() != writing.hint_for);
        let others: Vec<Replica> = writing
            .rounds
            .replicas()
            .filter(|replica| replica.node != me || has_new_role)
            .collect();
        if let Some(missing) = writing.hint_for {
            effects.note(Fact::HintKept { owner: missing, key: key.clone() });
        }
        for replica in &others {
            self.send_write(request, *replica, effects);
        }
        if !others.is_empty() {
            effects.arm(Timer::Silence(request), self.config.answer_within);
        }
        self.note_tombstone(&key, &versions, effects);
        if !has_new_role {
            self.count_write(request, me, effects);
        }
    }

    fn send_write(&mut self, request: RequestId, replica: Replica, effects: &mut Effects) {
        let Some(writing) = self.writes.get(&request) else { return };
        let (Stage::Others { versions } | Stage::Answered { versions }) = &writing.stage else {
            return;
        };
        let write = Write {
            subject: Subject::Request(request),
            slot: slot_for(replica, &writing.put.key),
            versions: versions.clone(),
        };
        let is_durable = writing.durable == Some(replica.place());
        let asked = if is_durable { Durability::Stored } else { Durability::Buffered };
        // A coordinator outside the preference list may be its own fallback.
        if replica.node == self.id() {
            return self.on_write(replica.node.into(), write, asked, effects);
        }
        effects.send(replica.node, self.write_message(asked, write));
    }
}

// It counts the acknowledgements and answers the client.
impl Node {
    /// A buffered write counts toward W as a stored one does (6.1). Hints and transfers need a
    /// stored one, since a crash loses a buffer.
    pub(super) fn on_write_ack(
        &mut self,
        from: Endpoint,
        ack: WriteAck,
        durability: Durability,
        effects: &mut Effects,
    ) {
        let Endpoint::Node(node) = from else { return };
        let task = match ack.subject {
            Subject::Request(request) => return self.count_write(request, node, effects),
            Subject::Task(task) => task,
            Subject::Poll(_) => return,
        };
        match task.kind {
            TaskKind::Repair { .. } => self.repair_acknowledged(node, task, effects),
            _ if durability == Durability::Buffered => {}
            TaskKind::Transfer { .. } => self.key_copied(task, effects),
            TaskKind::Return { .. } => self.returned(task, effects),
            _ => self.hint_acknowledged(task, effects),
        }
    }

    fn count_write(&mut self, request: RequestId, from: NodeId, effects: &mut Effects) {
        let Some(writing) = self.writes.get_mut(&request) else { return };
        let counted = writing.rounds.answer(from);
        if let (Stage::Answered { .. }, Answer::Counted(_)) = (&writing.stage, counted) {
            effects.note(Fact::LateResponse { request, from });
        }
        self.check_write(request, effects);
    }

    /// Answers the client once W replicas have the write. Ends the write once no replica is silent.
    fn check_write(&mut self, request: RequestId, effects: &mut Effects) {
        let Some(writing) = self.writes.get_mut(&request) else { return };
        if let Stage::Others { versions } = &writing.stage
            && writing.rounds.standing() == Standing::Met
        {
            writing.stage = Stage::Answered { versions: versions.clone() };
            let context = ContextToken::seal(&writing.put.key, &writing.seen, writing.fastest);
            effects.note(Fact::QuorumMet { request, answers: writing.rounds.answers() });
            self.end_put(request, PutOutcome::Stored(context), effects);
        }
        let Some(writing) = self.writes.get(&request) else { return };
        if matches!(writing.stage, Stage::Answered { .. })
            && writing.rounds.silent().next().is_none()
        {
            self.forget_write(request, effects);
        }
    }

    /// Refuses a write that no replica has got from this node. After an earlier attempt the result
    /// is unknown, since that attempt may have stored the write.
    pub(super) fn refuse_put(put: Put, why: Refusal, attempt: Attempt, effects: &mut Effects) {
        let Put { request, key, needed, hop, .. } = put;
        // Another coordinator would not make a context valid.
        let hop = if matches!(why, Refusal::BadContext(_)) { Hop::Direct } else { hop };
        effects.note(Fact::RequestRejected { request, why });
        let outcome = match attempt {
            Attempt::Again if hop == Hop::Direct => PutOutcome::Unknown { answers: 0, needed },
            // A forwarder is only told about this attempt.
            Attempt::First | Attempt::Again => PutOutcome::Failed(why),
        };
        Self::reply_put(request, key, outcome, hop, effects);
    }

    /// Answers the client, and remembers the answer for a retry.
    fn end_put(&mut self, request: RequestId, outcome: PutOutcome, effects: &mut Effects) {
        self.recent.set_outcome(request, &outcome);
        if let Some(writing) = self.writes.get(&request) {
            self.reply_as_coordinator(&writing.put, outcome, effects);
        }
    }

    /// A failure goes straight to the client if another coordinator would fail too.
    pub(super) fn reply_as_coordinator(
        &self,
        put: &Put,
        outcome: PutOutcome,
        effects: &mut Effects,
    ) {
        let is_final = matches!(outcome, PutOutcome::Unknown { answers, .. }
            if !self.may_be_cut_off(&put.key, answers, put.needed, put.strictness));
        let hop = if is_final { Hop::Direct } else { put.hop };
        Self::reply_put(put.request, put.key.clone(), outcome, hop, effects);
    }

    /// A forwarded write that has failed goes back to its forwarder.
    pub(super) fn reply_put(
        request: RequestId,
        key: Key,
        outcome: PutOutcome,
        hop: Hop,
        effects: &mut Effects,
    ) {
        let to: Endpoint = match (hop, &outcome) {
            (Hop::HandedOn { by }, PutOutcome::Failed(_) | PutOutcome::Unknown { .. }) => by.into(),
            _ => request.client.into(),
        };
        effects.send(to, Message::PutReply(PutReply { request, key, outcome }));
    }
}

// Some replicas do not answer.
impl Node {
    /// Silent replicas seem down. Fallbacks get the write with a hint, also when W is already met,
    /// so that N nodes have it.
    pub(super) fn write_timeout(&mut self, request: RequestId, effects: &mut Effects) {
        let Some(writing) = self.writes.get(&request) else { return };
        let silent: Vec<NodeId> = writing.rounds.silent().map(|replica| replica.node).collect();
        for node in &silent {
            self.suspect(*node, Subject::Request(request), effects);
        }
        self.write_to_fallbacks(request, &silent, effects);
    }

    /// A node does not own the key, so a fallback takes its place at once.
    pub(super) fn write_declined(
        &mut self,
        request: RequestId,
        from: NodeId,
        effects: &mut Effects,
    ) {
        let Some(writing) = self.writes.get_mut(&request) else { return };
        if writing.rounds.decline(from) {
            self.write_to_fallbacks(request, &[from], effects);
        }
    }

    /// Sends the write to fallbacks in place of these replicas.
    fn write_to_fallbacks(
        &mut self,
        request: RequestId,
        replaced: &[NodeId],
        effects: &mut Effects,
    ) {
        let me = self.id();
        let mut found_any = false;
        for node in replaced {
            let detector = &self.detector;
            let Some(writing) = self.writes.get_mut(&request) else { return };
            let seems_down =
                |node| node != me && replaced.contains(&node) || detector.seems_down(node);
            for replica in writing.rounds.substitute(*node, seems_down) {
                let (fallback, missing) = (replica.node, replica.place());
                effects.note(Fact::FallbackChosen { request, fallback, missing });
                self.send_write(request, replica, effects);
                found_any = true;
            }
        }
        if found_any {
            effects.arm(Timer::Silence(request), self.config.answer_within);
        }
        self.check_write(request, effects);
    }

    /// Another ring became known. Writes that are under way must satisfy it, too, before other
    /// nodes hear that this one has seen the change.
    pub(super) fn add_rings_to_writes(&mut self, effects: &mut Effects) {
        for request in self.writes.keys().copied().collect::<Vec<_>>() {
            let Some(Writing { put, stage, .. }) = self.writes.get(&request) else { continue };
            if matches!(stage, Stage::Answered { .. }) {
                continue;
            }
            let (lists, detector) =
                (self.lists_for_write(&put.key, put.strictness), &self.detector);
            let Some(writing) = self.writes.get_mut(&request) else { continue };
            let more = writing.rounds.widen(lists, |node| detector.seems_down(node));
            if !more.is_empty() {
                let Demand { needed, strictness, .. } = writing.rounds.demand();
                let (key, replicas) =
                    (writing.put.key.clone(), writing.rounds.replicas().collect());
                effects.note(Fact::Coordinates { request, key, replicas, needed, strictness });
                effects.arm(Timer::Silence(request), self.config.answer_within);
                // Fallbacks are asked later now, and need their time too.
                effects.arm(Timer::Deadline(request), self.config.deadline);
            }
            for replica in more {
                self.send_write(request, replica, effects);
            }
        }
    }

    pub(super) fn write_deadline(&mut self, request: RequestId, effects: &mut Effects) {
        let Some(writing) = self.writes.get(&request) else { return };
        if !matches!(writing.stage, Stage::Answered { .. }) {
            let (answers, needed) = writing.rounds.shortfall();
            effects.note(Fact::QuorumMissed { request, answers, needed });
            let outcome = super::forward::unknown((answers, needed), writing.earlier_acks);
            self.end_put(request, outcome, effects);
        }
        self.forget_write(request, effects);
    }

    fn forget_write(&mut self, request: RequestId, effects: &mut Effects) {
        effects.disarm(Timer::Silence(request));
        effects.disarm(Timer::Deadline(request));
        let Some(writing) = self.writes.remove(&request) else { return };
        for primary in writing.rounds.open_places() {
            effects.note(Fact::WriteMissed { request, key: writing.put.key.clone(), primary });
        }
    }
}
