//! A request succeeds if enough of its replicas are up and reachable (`route.rs`), also while the
//! membership changes, and whether it enters through a member or a joining, fenced or departed node.
//!
//! Such a request may still fail because its messages were too slow for the timeouts, because a
//! healthy node was suspected a moment before, or because its library had an outdated ring. That is
//! counted if the script explains the delay, suspicion or ring. Any other failure is a violation.

use std::collections::BTreeMap;

use dynamo_core::collections::Map;
use dynamo_core::effect::Refusal;
use dynamo_core::id::Subject;
use dynamo_core::message::{GetOutcome, GetReply, MessageName, PutOutcome, PutReply};
use dynamo_core::{ClientId, Duration, Endpoint, Fact, Message, NodeId, NotFound, RequestId};
use dynamo_sim::script::ContextChoice;
use dynamo_sim::trace::{Access, Ended, EventId, Started};
use dynamo_sim::{Command, Finding, Setup, Time, TraceEvent};

use super::route::{Route, Standby};
use super::setbacks::{Common, Incident, Setback};
use crate::causes::{Evidence, Known, NOW};
use crate::check::property::Step;
use crate::conditions::is_wrong_on_purpose;
use crate::model::{Flight, noted};

#[derive(Clone, Debug, Default)]
pub(super) struct Availability {
    /// The open requests that no fault or repair has interrupted. Only those that fail are judged.
    open: BTreeMap<RequestId, Open>,
    common: Common,
    /// The start of the latest request.
    latest: Option<EventId>,
    standby: Standby,
    epochs: Map<ClientId, u32>,
    /// When each library repeats a poll that was lost.
    next_polls: Map<ClientId, Time>,
    /// When the last slow poll ends.
    slow_until: Option<(Time, Evidence)>,
}

#[derive(Clone, Debug, Default)]
struct Open {
    /// The nodes that handled the request, and when.
    views: Vec<(NodeId, EventId)>,
    setbacks: Vec<Incident>,
    /// Whether `not-mine` cost it a round trip.
    was_declined: bool,
}

/// The longest disk operation that cannot make a request fail.
fn disk_limit(setup: &Setup) -> u64 {
    setup.config.deadline.as_micros() / 12
}

/// The longest one-way delay that cannot make a request fail. A request takes up to three disk
/// operations and seven hops, of which two must fit into the deadline. A detour around a node adds a
/// timeout or a round trip, and the client must wait for a second coordinator.
fn message_limit(setup: &Setup, has_detour: bool) -> u64 {
    let (timeout, deadline) =
        (setup.config.answer_within.as_micros(), setup.config.deadline.as_micros());
    let (disks, client) = (3 * disk_limit(setup), setup.client_timeout.as_micros());
    let limit = (timeout - 1).min((deadline - disks) / 2).min(client.saturating_sub(disks) / 7);
    match has_detour {
        false => limit,
        true if client < 2 * deadline + 5 * timeout => 0,
        true => limit
            .min((deadline - disks).saturating_sub(timeout) / 2)
            .min(timeout.saturating_sub(disk_limit(setup)) / 2),
    }
}

fn is_stable(known: &Known) -> bool {
    known.cluster.unsettled().is_none() && known.transitions.is_settled()
}

fn is_faultless(known: &Known) -> bool {
    known.cluster.faulty().is_some_and(|it| it.is_empty())
}

/// Whether a request may fail however many of its replicas are up.
fn is_exempt(request: &Started, known: &Known) -> bool {
    let Known { cluster, transitions, .. } = known;
    let tampers = |it: &_| matches!(it, Command::Message(it, _) if it.request == request.request);
    let may_be_rejected = match request.access {
        // With `waits` or `majority`, a read fails if too few replicas have the key.
        Access::Get { not_found } => not_found != NotFound::Counts,
        Access::Put { context, .. } => context == ContextChoice::Forged,
    };
    let is_changing =
        !is_stable(known) || transitions.changed_since(known.requests.began(request.request));
    may_be_rejected
        || !cluster.loses_nothing()
        || is_wrong_on_purpose(cluster.setup().config.detector)
        || known.faults.ever(&tampers).is_some()
        // Wipes have left no member that knows the ring.
        || transitions.is_orphaned()
        // Changes do not wait for libraries, and no load balancer steers them around a fault.
        || request.via.is_none() && (is_changing || !is_faultless(known))
}

impl Availability {
    pub(super) fn see(&mut self, step: &mut Step) {
        let (now, known) = (step.record.moment.time, step.known);
        if known.new_membership.is_some_and(|node| self.standby.update(node, known)) {
            self.open.clear();
        }
        match &step.record.event {
            TraceEvent::CommandApplied { command, .. } => match command {
                Command::Operation(_)
                | Command::Workload(_)
                | Command::Message(..)
                | Command::Membership { .. } => {}
                _ => self.open.clear(),
            },
            TraceEvent::OperationStarted(started) => self.begin(step.id, now, started),
            TraceEvent::MessageSent { name, due, message } => {
                self.sent(step.id, now, name, message, *due, known);
            }
            TraceEvent::MessageLost { .. }
                if let Some(Flight { name, .. }) = &known.io.landed
                    && let (Subject::Poll(_), Endpoint::Client(client), _)
                    | (Subject::Poll(_), _, Endpoint::Client(client)) =
                        (&name.subject, name.from, name.to) =>
            {
                self.next_polls.insert(client, now + known.cluster.setup().config.answer_within);
            }
            TraceEvent::DiskAsked { node, due, .. }
                if let Some(why) =
                    Evidence::slow(due.since(now), disk_limit(known.cluster.setup())) =>
            {
                self.hinder_all(step.id, [(*node).into(); 2], Setback::Handicap(why));
            }
            event if let Some((by, fact)) = noted(event) => {
                self.noted(step.id, now, by, fact, known)
            }
            TraceEvent::OperationEnded { request, ended } => self.end(*request, ended, step),
            _ => {}
        }
    }

    fn begin(&mut self, id: EventId, now: Time, started: &Started) {
        // A fault has left the library without a ring for most of the client's timeout.
        let (client, half) = (started.request.client, started.patience.as_micros() / 2);
        let waits =
            self.next_polls.get(&client).is_some_and(|it| *it > now + Duration::micros(half));
        if waits && started.via.is_none() && !self.epochs.contains_key(&client) {
            return;
        }
        if self.open.is_empty() {
            self.common = Common::default();
        }
        self.latest = Some(id);
        let mut open = Open::default();
        match (started.via, self.slow_until) {
            (Some(node), _) => {
                open.views.push((node, id));
            }
            (None, Some((until, why))) if until >= now => {
                open.setbacks.push((
                    id,
                    [started.request.client.into(); 2],
                    Setback::Handicap(why),
                ));
            }
            _ => {}
        }
        self.open.insert(started.request, open);
    }

    fn hinder_all(&mut self, id: EventId, ends: [Endpoint; 2], setback: Setback) {
        if let Some(latest) = self.latest {
            self.common.add((id, ends, setback), latest);
        }
    }

    fn sent(
        &mut self,
        id: EventId,
        now: Time,
        name: &MessageName,
        message: &Message,
        due: Time,
        known: &Known,
    ) {
        let (setup, delay) = (known.cluster.setup(), due.since(now));
        match name.subject {
            // No old primary is left, so no transfer has told the new one that its turn has come.
            Subject::Request(request)
                if let (Message::NotMine(it), Endpoint::Node(node)) = (message, name.from)
                    && let own = known.cluster.memberships.of(node)
                    && own.owners(&it.slot.key).iter().all(|it| own.is_removed(*it)) =>
            {
                self.open.remove(&request);
            }
            Subject::Request(request) if let Some(open) = self.open.get_mut(&request) => {
                open.was_declined |= matches!(message, Message::NotMine(_));
                // Nobody but the client learns of a success, so no node replaces a slow sender.
                let is_final = matches!(
                    message,
                    Message::PutReply(PutReply { outcome: PutOutcome::Stored(_), .. })
                        | Message::GetReply(GetReply { outcome: GetOutcome::Found { .. }, .. })
                ) && matches!(name.from, Endpoint::Node(it) if !known.cluster.works(it));
                if delay.as_micros() > message_limit(setup, true) {
                    let from = if is_final { name.to } else { name.from };
                    open.setbacks.push((id, [from, name.to], Setback::Delay(delay)));
                }
            }
            Subject::Poll(_)
                if let Some(why) = Evidence::slow(delay, message_limit(setup, false)) =>
            {
                if self.slow_until.is_none_or(|(earlier, _)| earlier < due) {
                    self.slow_until = Some((due, why));
                }
                self.hinder_all(id, [name.from, name.to], Setback::Handicap(why));
            }
            _ => {}
        }
    }

    fn noted(&mut self, id: EventId, now: Time, by: Endpoint, fact: &Fact, known: &Known) {
        match *fact {
            Fact::Suspected { node, .. }
                if let Some(why) = Evidence::suspicion(by, node, known) =>
            {
                self.hinder_all(id, [by, node.into()], Setback::LateSuspicion(why));
            }
            Fact::RingReceived { epoch, .. } if let Endpoint::Client(client) = by => {
                self.epochs.insert(client, epoch);
            }
            // After a forward or a retry, the client only learns that the outcome is unknown.
            Fact::RequestRejected { request, why: Refusal::BadContext(_) } => {
                self.open.remove(&request);
            }
            Fact::Coordinates { request, .. }
            | Fact::RequestRejected { request, .. }
            | Fact::Forwarded { request, .. }
            | Fact::CoordinatorChosen { request, .. }
            | Fact::ClientRouted { request, .. } => self.plans(id, now, by, request, known),
            _ => {}
        }
    }

    /// A node or library chooses replicas. Notes why it may choose the wrong ones.
    fn plans(&mut self, id: EventId, now: Time, by: Endpoint, request: RequestId, known: &Known) {
        let Some(open) = self.open.get_mut(&request) else { return };
        let (setup, ring) = (known.cluster.setup(), &known.transitions.membership().ring);
        match by {
            Endpoint::Node(node) => {
                open.views.push((node, id));
            }
            Endpoint::Client(client) => {
                if self.epochs.get(&client) != Some(&ring.epoch())
                    && let Some(started) = known.oracle.operation(request)
                    && let Some(why) = Evidence::outdated_ring(&started.key, known)
                {
                    open.setbacks.push((id, [by; 2], Setback::Handicap(why)));
                }
            }
        }
        // One probe and its response must end the suspicion of a healthy node.
        let trip = 2 * setup.slowest(setup.latency).as_micros();
        let probe = Duration::micros(setup.config.probe_every.as_micros() + trip);
        for ((suspecter, node), suspicion) in &known.trails.suspicions {
            if *suspecter == by
                && suspicion.ended == NOW
                && now.since(known.cluster.stable_since().max(suspicion.since)) <= probe
                && let Some(why) = Evidence::suspicion(by, *node, known)
            {
                open.setbacks.push((id, [by, (*node).into()], Setback::Handicap(why)));
            }
        }
    }

    fn end(&mut self, request: RequestId, ended: &Ended, step: &mut Step) {
        let Some(open) = self.open.remove(&request) else { return };
        if let Ended::Stored | Ended::Found { .. } | Ended::Failed(Refusal::BadContext(_)) = ended {
            return;
        }
        let known = step.known;
        let started = known.oracle.operation(request).filter(|it| !is_exempt(it, known));
        let Some(route) = started.and_then(|it| Route::of(it, &open.views, &self.standby, known))
        else {
            return;
        };
        let has_detour = route.faulty.is_some() || open.was_declined;
        let limit = message_limit(known.cluster.setup(), has_detour);
        let excuse = |&(id, ends, setback): &Incident| {
            let why = match setback {
                Setback::Handicap(why) => Some(why),
                Setback::LateSuspicion(why) => route.faulty.and(Some(why)),
                Setback::Delay(delay) => Evidence::slow(delay, limit),
            };
            let why = why?;
            ends.iter().all(|it| route.includes(*it)).then_some((id, why))
        };
        let setbacks = open.setbacks.iter().chain(self.common.since(known.requests.began(request)));
        let excuse = setbacks.filter_map(excuse).min_by_key(|it| it.0).map(|it| it.1);
        // The sentences of the exemptions speak of a healthy cluster.
        if excuse.is_none() || route.faulty.is_none() && is_faultless(known) {
            let breach = Finding {
                request: Some(request),
                ..step.broken(
                    "the request failed \
                although enough nodes were healthy and messages were on time",
                )
            };
            step.report(excuse, breach);
        }
    }
}
