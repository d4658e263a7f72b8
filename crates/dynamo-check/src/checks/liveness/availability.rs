//! A request succeeds if the membership is stable and at most one node is faulty, unless it was sent
//! to that node or needs it for its quorum.
//!
//! Such a request may still fail because its messages were too slow for the timeouts, because a
//! healthy node was suspected a moment before, or because its library had an outdated ring. That is
//! counted if the script explains the delay, suspicion or ring. Any other failure is a violation.

use dynamo_core::collections::Map;
use dynamo_core::node::put::{PutOutcome, PutReply};
use dynamo_core::{
    ClientId, Duration, Endpoint, Fact, Message, MessageName, NodeId, NotFound, Refusal, RequestId,
    Strictness, Subject,
};
use dynamo_sim::script::ContextChoice;
use dynamo_sim::trace::{Access, Ended, Started};
use dynamo_sim::{Command, Finding, Setup, Time, TraceEvent};
use dynamo_words::reason;

use crate::causes::{Evidence, NOW};
use crate::check::property::Step;
use crate::known::Known;
use crate::model::noted;
use crate::severity::is_wrong_on_purpose;

/// The state of the cluster between two faults or repairs.
#[derive(Clone, Copy, Debug)]
enum Health {
    /// Requests may fail.
    Degraded,
    /// Requests must succeed. At most this node is faulty.
    Serving(Option<NodeId>),
}

#[derive(Clone, Debug, Default)]
pub(super) struct Availability {
    /// None until the next request needs it.
    health: Option<Health>,
    /// Open requests that must succeed, with the reason why they may not.
    open: Map<RequestId, Option<Evidence>>,
    epochs: Map<ClientId, u32>,
    /// When the last slow poll or disk operation ends.
    slow_until: Option<(Time, Evidence)>,
}

/// The longest disk operation that cannot make a request fail.
fn disk_limit(setup: &Setup) -> u64 {
    setup.config.deadline.as_micros() / 12
}

/// The longest one-way delay that cannot make a request fail. A request takes up to three disk
/// operations and seven hops, of which two must fit into the deadline. With a faulty node, a timeout
/// must fit in as well, and the client must wait for a second coordinator.
fn message_limit(setup: &Setup, has_faulty: bool) -> u64 {
    let (timeout, deadline) =
        (setup.config.answer_within.as_micros(), setup.config.deadline.as_micros());
    let (disks, client) = (3 * disk_limit(setup), setup.client_timeout.as_micros());
    let limit = (timeout - 1).min((deadline - disks) / 2).min(client.saturating_sub(disks) / 7);
    match has_faulty {
        false => limit,
        true if client < 2 * deadline + 5 * timeout => 0,
        true => limit
            .min((deadline - disks).saturating_sub(timeout) / 2)
            .min(timeout.saturating_sub(disk_limit(setup)) / 2),
    }
}

/// A response that takes so long that the client may have given up.
fn late(sent: Time, due: Time, known: &Known) -> Option<Evidence> {
    Evidence::slow(due.since(sent), message_limit(known.cluster.setup(), true))
}

fn health(known: &Known) -> Health {
    let cluster = &known.cluster;
    let is_stable = cluster.unsettled().is_none()
        && known.transitions.is_settled()
        && !is_wrong_on_purpose(cluster.setup().config.detector);
    match cluster.faulty().filter(|faulty| is_stable && faulty.len() <= 1) {
        Some(faulty) => Health::Serving(faulty.into_iter().next()),
        None => Health::Degraded,
    }
}

/// Whether the healthy nodes suffice for a request.
fn can_be_served(request: &Started, faulty: Option<NodeId>, known: &Known) -> bool {
    let membership = known.transitions.membership();
    let is_healthy = |node: NodeId| membership.ring.member(node).is_some() && Some(node) != faulty;
    let owners = membership.owners(&request.key);
    let zone = known.cluster.zone_of(request.via.map_or(request.request.client.into(), Into::into));
    let is_counted =
        |node: NodeId| request.strictness != Strictness::Local || membership.zone_of(node) == zone;
    let primaries = owners.iter().filter(|node| is_healthy(**node) && is_counted(**node)).count();
    let config = &known.cluster.setup().config;
    let has_fallbacks = config.hinted_handoff && config.max_hint_window.is_none();
    let healthy = membership.ring.members().len() - usize::from(faulty.is_some());
    let may_be_rejected = match request.access {
        // With `waits` or `majority`, a read fails if too few replicas have the key.
        Access::Get { not_found } => not_found != NotFound::Counts,
        Access::Put { context, .. } => context == ContextChoice::Forged,
    };
    request.via.map_or(faulty.is_none(), is_healthy)
        && !may_be_rejected
        && usize::from(request.needed)
            <= if has_fallbacks { healthy.min(owners.len()) } else { primaries }
        && usize::from(request.strictness.primaries(request.needed)) <= primaries
}

impl Availability {
    pub(super) fn see(&mut self, step: &mut Step) {
        let (now, known) = (step.record.moment.time, step.known);
        if known.new_membership.is_some() {
            self.disturb();
        }
        match &step.record.event {
            TraceEvent::CommandApplied { command, .. } => match command {
                Command::Operation(_) | Command::Workload(_) => {}
                Command::Message(message, _) => self.open.retain(|it, _| *it != message.request),
                _ => self.disturb(),
            },
            TraceEvent::OperationStarted(started) => self.begin(now, started, known),
            TraceEvent::MessageSent { name, due, message } => match &**message {
                // Nobody but the client learns of a success, so no other node takes over.
                Message::PutReply(PutReply { request, outcome: PutOutcome::Stored(_), .. })
                    if self.is_faulty(name.from)
                        && let Some(why) = late(now, *due, known) =>
                {
                    self.excuse(*request, why);
                }
                _ => self.sent(now, name, *due, known),
            },
            TraceEvent::DiskAsked { node, due, .. }
                if let Some(why) =
                    Evidence::slow(due.since(now), disk_limit(known.cluster.setup()))
                    && !self.is_faulty((*node).into()) =>
            {
                self.slow(*due, why);
            }
            event if let Some((by, fact)) = noted(event) => self.noted(now, by, fact, known),
            TraceEvent::OperationEnded { request, ended } => self.end(*request, ended, step),
            _ => {}
        }
    }

    fn disturb(&mut self) {
        self.health = None;
        self.open.clear();
    }

    fn faulty(&self) -> Option<NodeId> {
        match self.health {
            Some(Health::Serving(faulty)) => faulty,
            _ => None,
        }
    }

    fn is_faulty(&self, end: Endpoint) -> bool {
        self.faulty().is_some_and(|node| end == node.into())
    }

    fn begin(&mut self, now: Time, started: &Started, known: &Known) {
        let tampers =
            |it: &_| matches!(it, Command::Message(it, _) if it.request == started.request);
        if let Health::Serving(faulty) = *self.health.get_or_insert_with(|| health(known))
            && known.faults.ever(&tampers).is_none()
            && can_be_served(started, faulty, known)
        {
            let slow = self.slow_until.filter(|(until, _)| *until >= now);
            self.open.insert(started.request, slow.map(|(_, why)| why));
        }
    }

    fn excuse(&mut self, request: RequestId, why: Evidence) {
        if let Some(excuse) = self.open.get_mut(&request) {
            excuse.get_or_insert(why);
        }
    }

    fn excuse_all(&mut self, why: Evidence) {
        self.open.iter_mut().for_each(|(_, excuse)| *excuse = excuse.or(Some(why)));
    }

    fn slow(&mut self, until: Time, why: Evidence) {
        if self.slow_until.is_none_or(|(earlier, _)| earlier < until) {
            self.slow_until = Some((until, why));
        }
        self.excuse_all(why);
    }

    fn sent(&mut self, now: Time, name: &MessageName, due: Time, known: &Known) {
        if matches!(name.subject, Subject::Task(_))
            || self.is_faulty(name.from)
            || self.is_faulty(name.to)
        {
            return;
        }
        let limit = message_limit(known.cluster.setup(), self.faulty().is_some());
        let Some(why) = Evidence::slow(due.since(now), limit) else { return };
        match name.subject {
            Subject::Request(request) => self.excuse(request, why),
            _ => self.slow(due, why),
        }
    }

    fn noted(&mut self, now: Time, by: Endpoint, fact: &Fact, known: &Known) {
        match fact {
            Fact::SeemsDown { node, .. } => {
                // The node may be needed as the fallback for the faulty one.
                if self.faulty().is_some_and(|faulty| faulty != *node)
                    && !self.is_faulty(by)
                    && let Some(why) = Evidence::suspicion(by, *node, known)
                {
                    self.excuse_all(why);
                }
            }
            Fact::LearnsRing { epoch, .. } => {
                if let Endpoint::Client(client) = by {
                    self.epochs.insert(client, *epoch);
                }
            }
            // After a forward or a retry, the client only learns that the outcome is unknown.
            Fact::Refuses { request, why: Refusal::BadContext(_) } => {
                self.open.remove(request);
            }
            Fact::Coordinates { request, .. }
            | Fact::Refuses { request, .. }
            | Fact::HandsOn { request, .. }
            | Fact::Chooses { request, .. }
            | Fact::Drives { request, .. }
                if self.open.contains_key(request) =>
            {
                if let Some(why) = self.handicap(now, by, *request, known) {
                    self.excuse(*request, why);
                }
            }
            _ => {}
        }
    }

    /// Why a node or library may choose the wrong replicas now.
    fn handicap(
        &self,
        now: Time,
        by: Endpoint,
        request: RequestId,
        known: &Known,
    ) -> Option<Evidence> {
        let (setup, ring) = (known.cluster.setup(), &known.transitions.membership().ring);
        if let Endpoint::Client(client) = by
            && self.epochs.get(&client) != Some(&ring.epoch())
            && let Some(why) = Evidence::outdated_ring(&known.oracle.operation(request)?.key, known)
        {
            return Some(why);
        }
        // One probe and its response must end the suspicion of a healthy node.
        let trip = 2 * setup.slowest(setup.latency).as_micros();
        let probe = Duration::micros(setup.config.probe_every.as_micros() + trip);
        known.trails.suspicions.iter().find_map(|((suspecter, node), suspicion)| {
            let is_fresh = *suspecter == by
                && suspicion.ended == NOW
                && !self.is_faulty(by)
                && self.faulty() != Some(*node)
                && now.since(known.cluster.stable_since().max(suspicion.since)) <= probe;
            Evidence::suspicion(by, *node, known).filter(|_| is_fresh)
        })
    }

    fn end(&mut self, request: RequestId, ended: &Ended, step: &mut Step) {
        let Some(excuse) = self.open.remove(&request) else { return };
        if let Ended::Stored | Ended::Found { .. } | Ended::Failed(Refusal::BadContext(_)) = ended {
            return;
        }
        // The sentences of the exemptions speak of a healthy cluster.
        if excuse.is_none() || self.faulty().is_none() {
            let breach = Finding { request: Some(request), ..step.broken(reason::UNAVAILABLE) };
            step.report(excuse, breach);
        }
    }
}
