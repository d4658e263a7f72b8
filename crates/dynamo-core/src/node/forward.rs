//! Which node coordinates a request, and how the request gets there (paper 4.5, 5).
//!
//! ```text
//! c1 -> n5   put            n5 is not in the key's preference list
//! n5 -> n1   put            so it forwards the write to the first healthy node of the list, once
//! n1 -> n5   taken          without this, n5 tries the next node or coordinates itself
//! n1 -> c1   put-reply      n1 coordinates and answers the client
//! ```
//!
//! A node that is in the list also forwards a write if the setting names another coordinator: the
//! first primary, or the node that was the fastest to answer the client's last read. The context of
//! that read names it. So does a node whose disk is full.
//!
//! A node that is not a member forwards reads as well as writes. Membership changes do not wait for
//! it, so its ring may be arbitrarily old, and tombstones may be collected without its vote.
//!
//! A coordinator that fails a write replies to the forwarder instead of the client.

use alloc::vec::Vec;

use crate::config::CoordinatorChoice;
use crate::effect::{Effects, Fact, Timer};
use crate::id::{Endpoint, Key, NodeId, RequestId, Slot, Store, Subject};
use crate::message::{Get, Hop, Message, Put, PutOutcome, PutReply};
use crate::node::Node;
use crate::node::coordinator::Rounds;
use crate::node::retry::Attempt;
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
}

#[derive(Clone, Debug)]
enum Request {
    Put(Put),
    Get(Get),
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
        let is_outside = rounds.replica(self.id()).is_none() || !self.is_member();
        effects.note(if tried.contains(&self.id()) {
            Fact::Chooses { request, to, choice: CoordinatorChoice::First }
        } else if is_outside && to == rounds.first() {
            Fact::HandsOn { request, to }
        } else {
            Fact::Chooses { request, to, choice: self.config.coordinator }
        });
        let hop = Hop::HandedOn { by: self.id() };
        effects.send(to, attempt.put(Put { hop, ..put.clone() }));
        self.remember_forwarded(request, Request::Put(put), to, tried, effects);
    }

    /// Forwards a read to its first healthy replica that was not `tried` before.
    pub(super) fn forward_get(
        &mut self,
        get: Get,
        attempt: Attempt,
        tried: &[NodeId],
        effects: &mut Effects,
    ) {
        let Some(round) = self.plan_get(&get, tried, effects) else { return };
        let (request, to) = (get.request, round.first());
        effects.note(Fact::HandsOn { request, to });
        let message = Message::Get(get.clone());
        effects.send(to, if attempt == Attempt::First { message } else { message.again() });
        self.remember_forwarded(request, Request::Get(get), to, tried, effects);
    }

    fn remember_forwarded(
        &mut self,
        id: RequestId,
        request: Request,
        to: NodeId,
        tried: &[NodeId],
        effects: &mut Effects,
    ) {
        let to = tried.iter().copied().chain([to]).collect();
        let (now, kept) = (self.now, DEADLINES_KEPT * self.config.deadline.as_micros());
        self.forwarded
            .retain(|_, it| it.stage != Stage::Taken || now.0.abs_diff(it.sent.0) <= kept);
        self.forwarded.insert(id, Forwarded { request, to, sent: now, stage: Stage::Sent });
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
        let accepts = self.membership.waits_for(self.id());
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
        let is_late = matches!(forwarded.request, Request::Put(_))
            && forwarded.is_at(from)
            && self.now.since(forwarded.sent) > self.config.answer_within;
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
            self.try_next(forwarded.request, &forwarded.to, effects);
        }
    }

    /// The coordinator rejected the write or missed W. It may be the one bad node, so another tries.
    pub(super) fn on_forward_failed(
        &mut self,
        from: Endpoint,
        reply: PutReply,
        effects: &mut Effects,
    ) {
        let request = reply.request;
        let Some(Forwarded { request: Request::Put(put), to, .. }) =
            self.take_back(request, from, effects)
        else {
            return;
        };
        // Every coordinator that stores the write adds a version, so a missed quorum is retried once.
        let stored_nothing = matches!(reply.outcome, PutOutcome::Failed(_));
        if (stored_nothing || to.len() == 1) && self.plan_put(&put, &to).is_ok() {
            return self.begin_put(put, Attempt::Again, &to, effects);
        }
        // An earlier attempt may have stored it.
        let unknown = PutOutcome::Unknown { answers: 0, needed: put.needed };
        let outcome = if stored_nothing { unknown } else { reply.outcome };
        Self::reply_put(request, put.key, outcome, Hop::Direct, effects);
    }

    /// The node that got the request is silent. The next node gets it, or this one coordinates. If the
    /// silent node coordinates it all the same, the write has two versions, as after a client's
    /// retry (see `node/retry.rs`).
    pub(super) fn forward_timeout(&mut self, request: RequestId, effects: &mut Effects) {
        let hop = Hop::HandedOn { by: self.id() };
        if let Some(Forwarded {
            request: Request::Put(put), to, stage: stage @ Stage::Taken, ..
        }) = self.forwarded.get_mut(&request)
            && let Some(last) = to.last()
        {
            *stage = Stage::Rechecking;
            effects.send(*last, Message::PutAgain(Put { hop, ..put.clone() }));
            return self.await_taken(request, effects);
        }
        let Some(forwarded) = self.forwarded.remove(&request) else { return };
        let to = forwarded.to;
        if let Some(last) = to.last() {
            self.suspect(*last, Subject::Request(request), effects);
        }
        self.try_next(forwarded.request, &to, effects);
    }

    fn try_next(&mut self, request: Request, tried: &[NodeId], effects: &mut Effects) {
        match request {
            Request::Put(put) => self.begin_put(put, Attempt::Again, tried, effects),
            Request::Get(get) => self.forward_get(get, Attempt::Again, tried, effects),
        }
    }
}
