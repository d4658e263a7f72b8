//! How a request reached its coordinator: the load balancer, forwarding and retries.

use dynamo_core::config::CoordinatorChoice;
use dynamo_core::{Endpoint, Fact, NodeId};
use dynamo_sim::trace::{EventId, Trace};
use dynamo_sim::{Command, TraceEvent, View};

use super::fates::is_request;
use super::past::Past;
use super::{Account, Claim, Forwarding, Statement, Transit};

impl Account {
    /// Each forward and retry before the client's result, in order. A request that went straight
    /// to its coordinator has none.
    pub(super) fn turns(&self, past: Past<'_>) -> Vec<Statement> {
        let end = self.ended.as_ref().map_or(self.horizon, |(at, _)| *at);
        let turns = self.turns.iter().filter(|id| **id < end).filter_map(|id| self.turn(past, *id));
        let mut all: Vec<Statement> = turns.collect();
        let command = past.trace.get(self.began).and_then(|record| past.trace.get(record.cause?));
        let is_addressed = matches!(command.map(|record| &record.event),
            Some(TraceEvent::CommandApplied { command: Command::Operation(it), .. }) if it.via.is_some());
        if let Some(Statement { claim: Claim::Forwarded { .. }, .. }) = all.first()
            && let Some(via) = self.started.via.filter(|_| !is_addressed)
        {
            all.insert(0, Statement { claim: Claim::Balanced(via), proof: self.began, at: end });
        }
        all
    }

    pub(super) fn turn(&self, past: Past<'_>, at: EventId) -> Option<Statement> {
        let record = past.trace.get(at)?;
        let known = |claim| Statement { claim, proof: at, at };
        let (by, to, choice) = match &record.event {
            TraceEvent::Noted { node, fact: Fact::Forwarded { to, .. } } => (*node, *to, None),
            TraceEvent::Noted { node, fact: Fact::CoordinatorChosen { to, choice, .. } } => {
                (*node, *to, Some(*choice))
            }
            TraceEvent::OperationRetried { via, .. } => {
                return Some(known(Claim::Retried { via: *via }));
            }
            _ => return None,
        };
        let why = match (&past.trace.get(record.cause?)?.event, choice) {
            (TraceEvent::TimerFired { .. }, _) => Forwarding::Silent(self.last_target(by, at)?),
            (TraceEvent::MessageArrived { sent }, _)
                if let Endpoint::Node(from) = past.trace.message(*sent)?.0.from =>
            {
                Forwarding::Returned(from)
            }
            _ if self.jobs.iter().any(|job| job.refused.is_some() && job.done == record.cause) => {
                Forwarding::DiskFull
            }
            (_, Some(CoordinatorChoice::Fastest)) => Forwarding::Fastest,
            (_, Some(_)) => Forwarding::First,
            (_, None) if past.membership(by, at).ring.member(by).is_none() => Forwarding::NoMember,
            // A flipped bit may have changed the key.
            (_, None) if self.altered(at).next().is_some() => return None,
            (_, None) => Forwarding::NoReplica,
        };
        Some(known(Claim::Forwarded { by, to, why }))
    }

    /// The node to which another has last forwarded the request.
    pub(super) fn last_target(&self, by: NodeId, at: EventId) -> Option<NodeId> {
        let is_forward = |message: &&Transit| {
            is_request(message.name.kind) && message.name.from == by.into() && message.sent < at
        };
        let to = self.messages.iter().rfind(is_forward)?.name.to;
        if let Endpoint::Node(node) = to { Some(node) } else { None }
    }

    /// The forward that a record decided.
    pub fn forward(&self, trace: &Trace, view: &View, id: EventId) -> Option<Statement> {
        self.turn(Past { trace, view }, id)
    }

    /// The fault that the last forward to a node ran into.
    pub fn failed_forward(&self, trace: &Trace, view: &View, to: NodeId) -> Option<Statement> {
        let past = Past { trace, view };
        let is_it =
            |message: &&Transit| is_request(message.name.kind) && message.name.to == to.into();
        past.fault(self.messages.iter().rfind(is_it)?.name.from, to, self.horizon)
    }

    /// The forwards and retries of a successful request, each after what made it necessary.
    pub fn journey(&self, trace: &Trace, view: &View) -> Vec<Statement> {
        let past = Past { trace, view };
        let (mut all, mut since) = (Vec::new(), self.began);
        let mut setbacks = |until: EventId| -> Vec<Statement> {
            let span = std::mem::replace(&mut since, until)..until;
            let paths = self.paths(past, until);
            let new = paths.iter().filter(|(start, _)| span.contains(start));
            new.flat_map(|(_, path)| path).filter(|it| it.claim.is_cause()).cloned().collect()
        };
        for turn in self.turns(past) {
            all.extend(setbacks(turn.proof));
            all.push(turn);
        }
        // A forwarder that has given up on other nodes coordinates the request itself.
        if let Some(attempt) = self.success()
            && let Endpoint::Node(by) = attempt.coordinator
            && self.last_target(by, attempt.began).is_some()
        {
            all.extend(setbacks(attempt.began));
        }
        all
    }
}
