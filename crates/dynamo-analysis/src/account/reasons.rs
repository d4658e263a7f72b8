//! Selects the statements that explain a failed request, or the detours of any request.

use dynamo_core::collections::Map;
use dynamo_core::effect::Refusal;
use dynamo_core::message::MessageKind;
use dynamo_core::{Endpoint, NodeId, Strictness};
use dynamo_sim::View;
use dynamo_sim::script::FaultKind;
use dynamo_sim::trace::{Doubt, Ended, EventId, Loss, Trace};

use super::fates::{halted, is_request, is_response, refused_write};
use super::past::Past;
use super::{Account, Attempt, Claim, End, Halt, MessageObstacle, Statement, Transit};

/// Why a request failed, or has an unknown outcome.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Failure {
    /// What went wrong on every path that the request took, in order.
    pub all: Vec<Statement>,
    /// What went wrong on the path that led to the client's result.
    pub decisive: Vec<Statement>,
    /// The decisive reasons for a short text, with faults first and in place of their symptoms.
    pub causes: Vec<Statement>,
}

/// A node that a request had to do without.
#[derive(Clone, Debug)]
pub struct Detour {
    /// The node.
    pub node: NodeId,
    /// The last fallback that was chosen for it.
    pub fallback: Option<NodeId>,
    /// Why.
    pub reason: Statement,
    /// Why earlier fallbacks for it were replaced.
    pub setbacks: Vec<Statement>,
}

impl Account {
    /// The reasons for a request that has not succeeded.
    pub fn failure(&self, trace: &Trace, view: &View) -> Option<Failure> {
        let (at, ended @ (Ended::Failed(_) | Ended::Unknown(_))) = self.ended.as_ref()? else {
            return None;
        };
        let (past, at, client) = (Past { trace, view }, *at, self.started.request.client);
        let has_given_up = trace.get(at)?.cause.is_none();
        let known = |claim| Statement { claim, proof: at, at };

        // Nodes may have acted on another request than the client's, so nothing else is certain.
        let altered: Vec<Statement> = self.altered(at).collect();
        if !altered.is_empty() {
            return Some(Failure {
                all: altered.clone(),
                decisive: altered.clone(),
                causes: altered,
            });
        }

        let mut paths = self.paths(past, at);
        if self.started.via.is_none() && past.ring_source(client.into(), at).is_none() {
            paths.insert(self.began, Vec::from([known(Claim::NoRing)]));
        }
        paths.retain(|_, statements| !statements.is_empty());

        let answered = self.decisive().filter(|attempt| attempt.began < at && !has_given_up);
        let decisive = answered.and_then(|attempt| paths.get(&attempt.began));
        let mut failure = Failure::default();
        let has_cause = |path: &&Vec<Statement>| path.iter().any(|it| it.claim.is_cause());
        let decisive = decisive.or(paths.values().rfind(has_cause)).or(paths.values().next_back());
        failure.decisive.extend(decisive.into_iter().flatten().cloned());
        for turn in self.turns(past) {
            paths.insert(turn.proof, Vec::from([turn]));
        }
        for statement in paths.values().flatten() {
            if failure.all.iter().all(|other| other.claim != statement.claim) {
                failure.all.push(statement.clone());
            }
        }
        let stored = self.jobs.iter().filter(|job| job.stored.is_some_and(|stored| stored < at));
        let mut nodes: Vec<_> = stored.map(|job| job.node).collect();
        nodes.sort_unstable();
        nodes.dedup();
        if !nodes.is_empty() {
            let stored = known(Claim::Stored { nodes });
            let is_news = *ended == Ended::Unknown(Doubt::NoAnswer);
            failure.decisive.extend(is_news.then(|| stored.clone()));
            failure.all.push(stored);
        }
        let is_short = |it: &Statement| {
            use Refusal::{TooFewPrimaries, TooFewReachable};
            matches!(
                it.claim,
                Claim::Shortfall { .. }
                    | Claim::Rings { .. }
                    | Claim::Rejected { why: TooFewReachable { .. } | TooFewPrimaries { .. }, .. }
            )
        };
        let rule = match self.started.strictness {
            _ if !failure.all.iter().any(is_short) => None,
            Strictness::Sloppy => {
                (!view.settings.config.hinted_handoff).then_some(Claim::NoHandoff)
            }
            Strictness::Strict | Strictness::Local | Strictness::Primaries(_) => Some(Claim::Mode),
        };
        failure.all.extend(rule.map(known));
        if has_given_up && failure.all.iter().all(|it| it.claim != Claim::AllDown) {
            failure.all.push(known(Claim::GaveUp(past.time(at).since(past.time(self.began)))));
        }
        if let Some(via) = self.started.via.filter(|via| self.last_target(*via, at).is_some())
            && matches!(ended, Ended::Unknown(Doubt::TooFewAcks { answers: 0, .. }))
            && self.attempts.iter().all(|attempt| attempt.contacts.is_empty())
        {
            failure.all.push(known(Claim::Unsure(via)));
        }
        failure.causes = self.causes(past, &failure);
        Some(failure)
    }

    /// What had gone wrong on each path before a record. A path begins with a message that carries
    /// the request or its result, or with an attempt.
    pub(super) fn paths(&self, past: Past<'_>, at: EventId) -> Map<EventId, Vec<Statement>> {
        let mut paths = Map::new();
        for message in self.messages.iter().filter(|it| it.sent == it.original && it.sent < at) {
            paths.insert(message.sent, self.route(past, message, at));
        }
        for attempt in self.attempts.iter().filter(|attempt| attempt.began < at) {
            paths.insert(attempt.began, self.attempt(past, attempt, at));
        }
        paths
    }

    /// What went wrong with a message between the client, a forwarding node and a coordinator.
    pub(super) fn route(&self, past: Past<'_>, message: &Transit, at: EventId) -> Vec<Statement> {
        let name = &message.name;
        if !is_request(name.kind) && !is_response(name) && name.kind != MessageKind::Taken {
            return Vec::new();
        }
        let Some(fate) = self.undelivered(past, message, at) else {
            // A forwarding node that has restarted no longer knows the request.
            let forward =
                self.messages.iter().find(|it| is_request(it.name.kind) && it.name.from == name.to);
            let halt = match (name.to, forward) {
                (Endpoint::Node(node), Some(forward)) if is_response(name) => self
                    .arrival(message, at)
                    .and_then(|arrived| past.halt(node, forward.sent, arrived)),
                _ => None,
            };
            return halt.into_iter().collect();
        };
        let is_all_down = matches!(
            fate.claim,
            Claim::Undelivered { why: MessageObstacle::Lost(Loss::ReceiverDown), .. }
        ) && is_request(name.kind)
            && past.view.nodes.keys().all(|node| past.started(*node, fate.proof).is_none());
        let mut all = Vec::new();
        if is_all_down {
            return Vec::from([Statement {
                claim: Claim::AllDown,
                proof: fate.proof,
                at: fate.proof,
            }]);
        } else if is_response(name) {
            let mut own = self.attempts.iter().filter(|it| it.coordinator == name.from);
            let end = own.rfind(|it| it.began < message.sent).and_then(|attempt| attempt.end);
            if let Some((proof, End::Met | End::NotFound)) = end.filter(|end| end.0 < at) {
                all.push(Statement { claim: Claim::Met { by: name.from }, proof, at });
            }
        }
        all.push(fate);
        if let (true, Endpoint::Node(forwarder)) = (is_request(name.kind), name.from) {
            all.extend(past.halt(forwarder, message.sent, at));
        }
        all
    }

    /// How far an attempt had come when the client got its result.
    fn attempt(&self, past: Past<'_>, attempt: &Attempt, result: EventId) -> Vec<Statement> {
        let (by, end) = (attempt.coordinator, attempt.end.filter(|(end, _)| *end < result));
        let at = end.map_or(result, |(end, _)| end);
        let known = |claim| Statement { claim, proof: at, at };
        let node = if let Endpoint::Node(node) = by { Some(node) } else { None };
        let mut all = Vec::new();
        match end.map(|(_, end)| end) {
            Some(End::Met | End::NotFound) => {
                all.push(Statement { claim: Claim::Met { by }, proof: at, at: result });
                // A crash can come between the verdict and the response.
                let has_sent =
                    |it: &Transit| is_response(&it.name) && it.name.from == by && it.sent > at;
                let silent = node.filter(|_| !self.messages.iter().any(has_sent));
                all.extend(silent.and_then(|node| past.halt(node, at, result)));
            }
            Some(End::Crashed) => {
                all.extend(node.map(|node| halted(node, Halt::Fault(FaultKind::Crash), at, result)))
            }
            Some(End::Rejected(why)) => all = self.rejection(past, attempt, why, at),
            Some(End::Missed) => {
                let short = attempt.shortfall(&self.started, at).filter(|_| attempt.is_exact);
                all.extend(short.map(|(counted, needed)| match self.rings_at(attempt, at) {
                    Some(rings) => known(Claim::Rings { by, rings, is_rejected: false }),
                    None => {
                        let counted = counted.iter().map(|slot| slot.node).collect();
                        known(Claim::Shortfall { by, counted, needed })
                    }
                }));
                all.append(&mut self.gaps(past, attempt, at));
            }
            None => {
                let fence = node.and_then(|node| Some((node, past.history(node, at)?)));
                let fence = fence.filter(|(node, (_, history))| history.is_fenced(*node));
                let fence = fence.map(|(node, (kept, _))| halted(node, Halt::Fenced, kept, at));
                if let Some(halt) =
                    node.and_then(|node| past.halt(node, attempt.began, at)).or(fence)
                {
                    return Vec::from([halt]);
                }
                let silent = attempt.contacts.iter().filter(|it| {
                    it.asked < at && it.response.is_none_or(|id| id >= at) && !it.has_declined
                });
                let nodes: Vec<NodeId> = silent.map(|contact| contact.replica.node).collect();
                all.extend((!nodes.is_empty()).then(|| known(Claim::Waiting { by, nodes })));
                all.append(&mut self.gaps(past, attempt, at));
            }
        }
        if let Some((_, End::Missed | End::Rejected(Refusal::TooFewReachable { .. }))) = end {
            all.extend(self.restriction(past, attempt, at));
        }
        all
    }

    /// The nodes that an attempt replaced with fallbacks, and those whose disks were full.
    pub fn detours(&self, trace: &Trace, view: &View, attempt: &Attempt) -> Vec<Detour> {
        let (past, mut all) = (Past { trace, view }, Vec::<Detour>::new());
        for contact in &attempt.contacts {
            let (Some(node), at) = (contact.replica.hint(), contact.asked) else { continue };
            let fallback = Some(contact.replica.node);
            if let Some(earlier) = all.iter_mut().find(|detour| detour.node == node) {
                let replaced = std::mem::replace(&mut earlier.fallback, fallback);
                earlier
                    .setbacks
                    .extend(replaced.and_then(|node| self.silence(past, attempt, node, at)));
                continue;
            }
            let reason = match attempt.contact(node).filter(|primary| primary.asked < at) {
                Some(primary) if primary.response.is_some_and(|id| id < at) => None,
                Some(_) => self.silence(past, attempt, node, at),
                None => self.avoided(past, attempt.coordinator, node, at),
            };
            all.extend(reason.map(|reason| Detour {
                node,
                fallback,
                reason,
                setbacks: Vec::new(),
            }));
        }
        for job in &self.jobs {
            if let Some(refused) = job.refused.filter(|_| all.iter().all(|it| it.node != job.node))
            {
                let reason = refused_write(job.node, refused, self.horizon);
                all.push(Detour { node: job.node, fallback: None, reason, setbacks: Vec::new() });
            }
        }
        all
    }
}
