//! Which node coordinates a request, and how the request gets there (paper 4.5, 5).
//!
//! ```text
//! c1 -> n5   put            n5 is not in the key's preference list
//! n5 -> n1   put            so it forwards the write to the first healthy node of the list, once
//! n1 -> n5   taken          without this, n5 tries the next node or coordinates itself
//! n1 -> c1   put-reply      n1 coordinates and answers the client
//! ```
//!
//! A node is in the list if it fills a replica slot of the request, as a primary or a fallback. A
//! member outside the list forwards a put to the first node of the clockwise walk that it does not
//! suspect, so every healthy primary comes before a fallback. A receiver that is a member
//! coordinates even if its own list differs, because forwarding twice could loop. It responds
//! directly to the client to save a hop. If it cannot reach the client, the request times out, and
//! only the client's retries help.
//!
//! A node that is in the list also forwards a write if the setting names another coordinator: the
//! first primary, or the node that was the fastest to answer the client's last read. The context of
//! that read names it. So does a node whose disk is full.
//!
//! A joining, fenced or departed node forwards reads as well as writes. Membership changes do not
//! wait for it, so its ring may be arbitrarily old, and tombstones may be collected without its
//! vote.
//!
//! Reads and writes fail over by one rule. A coordinator that fails a request replies to the
//! forwarder instead of the client. After a timeout, `not-mine` or a rejection, the forwarder tries
//! the next node, or coordinates itself. The timeout is twice `answer_within`, because two
//! coordinators create two versions. A coordinator that misses its quorum may itself be cut off, so
//! the forwarder then tries one more node.

use alloc::vec::Vec;

use crate::config::CoordinatorChoice;
use crate::effect::{Effects, Fact, Timer};
use crate::id::{Endpoint, Key, NodeId, RequestId, Slot, Store, Subject};
use crate::message::{Get, GetOutcome, GetReply, Hop, Message, Put, PutOutcome, PutReply, Refusal};
use crate::node::Node;
use crate::node::coordinator::Rounds;
use crate::node::retry::Attempt;
use crate::quorum::Strictness;
use crate::time::{Duration, LocalTime};

/// For this many deadlines a forwarder can try another coordinator.
const DEADLINES_KEPT: u64 = 4;

/// A request that this node has forwarded.
#[derive(Clone, Debug)]
pub(super) struct Forwarded {
    request: Request,
    /// The nodes that got it, the latest last.
    to: Vec<NodeId>,
    /// When the latest got it. Nobody reports a success, so the entry expires.
    sent: LocalTime,
    stage: Stage,
    /// The most acknowledgements that an earlier coordinator of a write has reported.
    acks: u8,
}

#[derive(Clone, Debug)]
pub(super) enum Request {
    Put(Put),
    Get(Get),
}

impl Request {
    fn id(&self) -> RequestId {
        match self {
            Request::Put(Put { request, .. }) | Request::Get(Get { request, .. }) => *request,
        }
    }

    fn message(&self, by: NodeId, attempt: Attempt) -> Message {
        let message = match self {
            Request::Put(put) => Message::Put(Put { hop: Hop::HandedOn { by }, ..put.clone() }),
            Request::Get(get) => Message::Get(get.clone()),
        };
        if attempt == Attempt::First { message } else { message.again() }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Sent,
    Taken,
    /// The coordinator was slow to confirm, and is asked once more at its deadline.
    Rechecking,
}

impl Forwarded {
    fn is_at(&self, node: Endpoint) -> bool {
        self.to.last().is_some_and(|last| node == (*last).into())
    }
}

/// The outcome of a write that has missed its quorum: that of its best attempt.
pub(super) fn unknown((answers, needed): (u8, u8), earlier: u8) -> PutOutcome {
    // An earlier attempt may have missed another condition, which needs more.
    PutOutcome::Unknown { answers: answers.max(earlier.min(needed.saturating_sub(1))), needed }
}

impl Node {
    /// Whether this node is in the ring in effect, as far as it knows.
    pub(super) fn is_member(&self) -> bool {
        self.membership.ring.member(self.id()).is_some()
    }

    /// The node that should coordinate a write that came from its client.
    pub(super) fn choose_coordinator(&self, fastest: Option<NodeId>, rounds: &Rounds) -> NodeId {
        let first = rounds.first();
        let here = rounds.replica(self.id()).map_or(first, |own| own.node);
        match self.config.coordinator {
            CoordinatorChoice::Any => here,
            CoordinatorChoice::First => {
                let is_asked = |node: &&NodeId| rounds.may_coordinate(**node);
                rounds.primaries().iter().find(is_asked).copied().unwrap_or(first)
            }
            CoordinatorChoice::Fastest => {
                fastest.filter(|node| rounds.may_coordinate(*node)).unwrap_or(here)
            }
            CoordinatorChoice::Asked if self.config.hinted_handoff => self.id(),
            // Outside the list it would have to store a hint.
            CoordinatorChoice::Asked => here,
        }
    }

    /// The fastest replier, if the setting needs it in the client's context.
    pub(super) fn for_context(&self, fastest: Option<NodeId>) -> Option<NodeId> {
        fastest.filter(|_| self.config.coordinator == CoordinatorChoice::Fastest)
    }

    /// Forwards a write. The `tried` nodes failed to coordinate it before.
    pub(super) fn forward_put(
        &mut self,
        put: Put,
        attempt: Attempt,
        to: NodeId,
        tried: &[NodeId],
        rounds: &Rounds,
        effects: &mut Effects,
    ) {
        let request = put.request;
        let is_outside = rounds.replica(self.id()).is_none();
        effects.note(if tried.contains(&self.id()) {
            Fact::CoordinatorChosen { request, to, choice: CoordinatorChoice::First }
        } else if is_outside && to == rounds.first() {
            Fact::Forwarded { request, to }
        } else {
            Fact::CoordinatorChosen { request, to, choice: self.config.coordinator }
        });
        self.forward(Request::Put(put), attempt, to, tried, effects);
    }

    /// The first healthy replica that was not `tried` before, if a quorum seems possible without those.
    fn next_replica(&self, request: &Request, tried: &[NodeId]) -> Result<NodeId, Refusal> {
        match request {
            Request::Put(put) => self.plan_put(put, tried).map(|it| it.first()),
            Request::Get(get) => self.plan_get(get, tried).map(|it| it.first()),
        }
    }

    /// The node to which a node outside the ring forwards a request: the next healthy replica. Its
    /// ring may be outdated, so if a quorum seems impossible, any member that it can reach decides.
    fn next_member(&self, request: &Request, tried: &[NodeId]) -> Result<NodeId, Refusal> {
        let (Request::Put(Put { strictness, .. }) | Request::Get(Get { strictness, .. })) = request;
        let may_coordinate = |node: &NodeId| {
            !tried.contains(node)
                && !self.detector.seems_down(*node)
                && (*strictness != Strictness::Local || self.is_local(*node))
        };
        let mut members = self.membership.ring.members().iter().map(|it| it.node);
        self.next_replica(request, tried).or_else(|why| members.find(may_coordinate).ok_or(why))
    }

    /// Forwards a request from outside the ring.
    pub(super) fn forward_to_member(
        &mut self,
        request: Request,
        attempt: Attempt,
        tried: &[NodeId],
        effects: &mut Effects,
    ) {
        match (self.next_member(&request, tried), request) {
            (Ok(to), request) => {
                effects.note(Fact::Forwarded { request: request.id(), to });
                self.forward(request, attempt, to, tried, effects);
            }
            (Err(why), Request::Put(put)) => Self::refuse_put(put, why, attempt, effects),
            (Err(why), Request::Get(get)) => Self::refuse_get(get, why, Hop::Direct, effects),
        }
    }

    fn forward(
        &mut self,
        request: Request,
        attempt: Attempt,
        to: NodeId,
        tried: &[NodeId],
        effects: &mut Effects,
    ) {
        let id = request.id();
        effects.send(to, request.message(self.id(), attempt));
        let to = tried.iter().copied().chain([to]).collect();
        let (now, kept) = (self.now, DEADLINES_KEPT * self.config.deadline.as_micros());
        self.forwarded
            .retain(|_, it| it.stage != Stage::Taken || now.0.abs_diff(it.sent.0) <= kept);
        self.forwarded
            .insert(id, Forwarded { request, to, sent: now, stage: Stage::Sent, acks: 0 });
        self.await_taken(id, effects);
    }

    /// Tells a forwarder whether this node coordinates its request. The forwarder may be one stage
    /// of a change ahead or behind, so a joining or leaving node accepts while the change waits for it.
    pub(super) fn accept_forwarded(
        &self,
        by: NodeId,
        request: RequestId,
        key: &Key,
        effects: &mut Effects,
    ) -> bool {
        // If it declined a put that it has coordinated, a second coordinator could undo a delete.
        let is_its_own = self.writes.contains_key(&request) || self.recent.has_coordinated(request);
        let accepts = (is_its_own || self.membership.waits_for(self.id())) && !self.is_fenced();
        if accepts {
            effects.send(by, Message::Taken(request));
        } else {
            let slot = Slot { store: Store::Main, key: key.clone() };
            self.reply_not_mine(by.into(), request.into(), slot, effects);
        }
        accepts
    }

    fn await_taken(&self, request: RequestId, effects: &mut Effects) {
        // Two coordinators make two versions of one write, so this waits longer than for a replica.
        let wait = Duration::micros(2 * self.config.answer_within.as_micros());
        effects.arm(Timer::Handover(request), wait);
    }

    pub(super) fn on_taken(&mut self, from: Endpoint, request: RequestId, effects: &mut Effects) {
        let Some(forwarded) = self.forwarded.get_mut(&request) else { return };
        // An earlier node's confirmation counts too, or a slow network would make every node coordinate.
        let is_late =
            forwarded.is_at(from) && self.now.since(forwarded.sent) > self.config.answer_within;
        match core::mem::replace(&mut forwarded.stage, Stage::Taken) {
            // A node this slow may also report its failure too late for the client.
            Stage::Sent if is_late => effects.arm(Timer::Handover(request), self.config.deadline),
            Stage::Sent | Stage::Rechecking => effects.disarm(Timer::Handover(request)),
            Stage::Taken => {}
        }
    }

    /// Forgets a forwarded request, if this node was the last to get it.
    fn take_back(
        &mut self,
        request: RequestId,
        from: Endpoint,
        effects: &mut Effects,
    ) -> Option<Forwarded> {
        self.forwarded.get(&request).filter(|it| it.is_at(from))?;
        effects.disarm(Timer::Handover(request));
        self.forwarded.remove(&request)
    }

    /// The node that got the request is not a member, so the next one gets it.
    pub(super) fn forward_declined(
        &mut self,
        request: RequestId,
        from: NodeId,
        effects: &mut Effects,
    ) {
        if let Some(forwarded) = self.take_back(request, from.into(), effects) {
            self.try_next(forwarded, effects);
        }
    }

    /// Whether a coordinator that missed its quorum with this many answers may be the bad node. One
    /// bad replica costs one answer, and none if a fallback can replace it. A coordinator that is
    /// not a primary may always be at fault, because the primaries may still reach each other.
    pub(super) fn may_be_cut_off(
        &self,
        key: &Key,
        answers: u8,
        needed: u8,
        strictness: Strictness,
    ) -> bool {
        let ring = &self.membership.ring;
        let n = ring.replicas(self.membership.n());
        let has_fallback = self.config.hinted_handoff
            && ring.members().len() > n.into()
            && strictness.primaries(needed) < n;
        has_fallback
            || answers <= 1
            || answers < n.saturating_sub(1)
            || !self.membership.owners(key).contains(&self.id())
    }

    /// A coordinator has failed a request, so another tries. Returns the request if none does.
    fn fail_over(
        &mut self,
        request: RequestId,
        from: Endpoint,
        was_rejected: bool,
        effects: &mut Effects,
    ) -> Option<Forwarded> {
        let forwarded = self.take_back(request, from, effects)?;
        let Forwarded { request, to, .. } = &forwarded;
        let is_first = to.len() == 1;
        // An outdated ring justifies one more attempt. Trying every member would take too long.
        let next = match is_first && !self.is_member() {
            true => self.next_member(request, to),
            false => self.next_replica(request, to),
        };
        // A missed quorum costs a deadline, and a write gets another version, so it is retried once.
        if (was_rejected || is_first) && next.is_ok() {
            self.try_next(forwarded, effects);
            return None;
        }
        Some(forwarded)
    }

    pub(super) fn on_get_failed(&mut self, from: Endpoint, reply: GetReply, effects: &mut Effects) {
        let missed = matches!(reply.outcome, GetOutcome::Failed(Refusal::TooFewAnswers { .. }));
        if self.fail_over(reply.request, from, !missed, effects).is_some() {
            effects.send(reply.request.client, Message::GetReply(reply));
        }
    }

    pub(super) fn on_put_failed(&mut self, from: Endpoint, reply: PutReply, effects: &mut Effects) {
        let request = reply.request;
        let stored_nothing = matches!(reply.outcome, PutOutcome::Failed(_));
        if let PutOutcome::Unknown { answers, .. } = reply.outcome {
            self.note_acks(request, answers);
        }
        let Some(Forwarded { request: Request::Put(put), acks, .. }) =
            self.fail_over(request, from, stored_nothing, effects)
        else {
            return;
        };
        let outcome = match reply.outcome {
            // An earlier attempt may have stored it.
            PutOutcome::Failed(_) => unknown((0, put.needed), acks),
            PutOutcome::Unknown { answers, needed } => unknown((answers, needed), acks),
            stored => stored,
        };
        Self::reply_put(request, put.key, outcome, Hop::Direct, effects);
    }

    /// The node that got the request is silent. The next node gets it, or this one coordinates. If the
    /// silent node coordinates it all the same, the write has two versions, as after a client's
    /// retry (see `node/retry.rs`).
    pub(super) fn forward_timeout(&mut self, request: RequestId, effects: &mut Effects) {
        let me = self.id();
        if let Some(forwarded) = self.forwarded.get_mut(&request)
            && forwarded.stage == Stage::Taken
            && let Some(last) = forwarded.to.last()
        {
            forwarded.stage = Stage::Rechecking;
            effects.send(*last, forwarded.request.message(me, Attempt::Again));
            return self.await_taken(request, effects);
        }
        let Some(forwarded) = self.forwarded.remove(&request) else { return };
        if let Some(last) = forwarded.to.last() {
            self.suspect(*last, Subject::Request(request), effects);
        }
        self.try_next(forwarded, effects);
    }

    fn try_next(&mut self, Forwarded { request, to, acks, .. }: Forwarded, effects: &mut Effects) {
        let id = request.id();
        match request {
            Request::Get(get) => self.begin_get(get, Attempt::Again, &to, effects),
            Request::Put(put)
                if acks > 0
                    && self.is_member()
                    && let Err(why) = self.plan_put(&put, &to) =>
            {
                Self::give_up_put(put, why, acks, effects);
            }
            Request::Put(put) => self.begin_put(put, Attempt::Again, &to, effects),
        }
        self.note_acks(id, acks);
    }

    /// Keeps the acknowledgements of an earlier attempt with the one that is under way.
    pub(super) fn note_acks(&mut self, request: RequestId, acks: u8) {
        if let Some(forwarded) = self.forwarded.get_mut(&request) {
            forwarded.acks = forwarded.acks.max(acks);
        } else if let Some(writing) = self.writes.get_mut(&request) {
            writing.earlier_acks = writing.earlier_acks.max(acks);
        }
    }

    /// No further attempt is possible, but an earlier one has stored the put.
    pub(super) fn give_up_put(put: Put, why: Refusal, acks: u8, effects: &mut Effects) {
        effects.note(Fact::RequestRejected { request: put.request, why });
        Self::reply_put(put.request, put.key, unknown((0, put.needed), acks), Hop::Direct, effects);
    }
}
