//! What decided the result of a request, down to the command that started each fault.
//!
//! Only faults that the request met count, and none after its coordinator's decision.

use dynamo_core::{Duration, Endpoint, NodeId};
use dynamo_sim::machine::MachineFault;
use dynamo_sim::script::{FaultKind, MessageFault, MessageRef};
use dynamo_sim::trace::{EventId, Loss, Trace};
use dynamo_sim::{Command, Moment, Time, TraceEvent, View};

use super::past::Past;
use super::progress::is_pending;
use super::{
    Account, Attempt, Claim, End, Failure, Halt, MessageObstacle, RingCount, Skip, Statement,
};
use crate::condition::{only_delays, refuses_writes};

/// Something that decided a result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    /// What the request met.
    pub claim: Claim,
    /// The fault behind that, unless it is a setting or chance.
    pub origin: Option<Origin>,
}

/// The command that started a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Origin {
    /// Its index among the script's lines.
    pub line: usize,
    /// What it did.
    pub kind: FaultKind,
}

impl Origin {
    /// The command behind a record, which is that command, or a crash or loss of data that it caused.
    pub fn of(trace: &Trace, id: EventId) -> Option<Origin> {
        let mut record = trace.get(id)?;
        if matches!(record.event, TraceEvent::NodeCrashed { .. } | TraceEvent::DiskChanged { .. }) {
            record = trace.get(record.cause?)?;
        }
        let TraceEvent::CommandApplied { line, command } = &record.event else { return None };
        Some(Origin { line: *line as usize, kind: command.started_fault()? })
    }
}

/// Whether a longer wait would have ended what a claim describes.
fn is_only_late(claim: &Claim) -> bool {
    match *claim {
        Claim::Faulty { why, .. } => only_delays(why),
        Claim::Undelivered { why: MessageObstacle::Late { .. }, .. } => true,
        // A paused node goes on with its request when it resumes.
        Claim::Halted { why: Halt::Fault(kind), .. } => kind == FaultKind::Pause,
        _ => is_pending(claim),
    }
}

/// Whether a statement is about a fault that keeps a node from responding at all.
fn stops_node(statement: &Statement) -> bool {
    matches!(statement.claim, Claim::Faulty { why, .. } if !only_delays(why))
}

impl Account {
    /// What made a request fail.
    pub fn causes_of_failure(&self, trace: &Trace, view: &View, failure: &Failure) -> Vec<Cause> {
        let past = Past { trace, view };
        // `failure.causes` has the symptoms of the last try, and `failure.all` those of every try.
        let mut symptoms = failure.causes.clone();
        symptoms.retain(|symptom| symptom.claim.is_cause());
        symptoms.extend(self.faults_of_next_primaries(past, failure));
        let causes = self.root_causes(trace, view, &symptoms);
        if causes.iter().any(|cause| cause.origin.is_some()) {
            return causes;
        }
        // The last try may have met no fault, but run out of the time that earlier ones had used.
        symptoms.extend(failure.all.iter().filter_map(|earlier| past.root(earlier)));
        self.root_causes(trace, view, &symptoms)
    }

    /// The faults of nodes that a blocked membership change will make primaries of a get's key.
    /// Without the fault that blocks the change, the get would have met these instead.
    pub(super) fn faults_of_next_primaries(
        &self,
        past: Past<'_>,
        failure: &Failure,
    ) -> Vec<Statement> {
        // A put already goes to the primaries of both rings.
        let attempt = self.decisive().filter(|_| self.is_get());
        let Some(&Attempt { coordinator: Endpoint::Node(by), end: Some((end, _)), .. }) = attempt
        else {
            return Vec::new();
        };
        let known = past.membership(by, end);
        let Some(pending) = &known.pending else { return Vec::new() };
        let current = known.ring.preference(&self.started.key, known.n());
        let next = pending.next.preference(&self.started.key, known.n());
        let newcomers = next.primaries().iter().filter(|node| !current.primaries().contains(node));

        // A newcomer whose fault came first blocks the change itself, and so stays out of the get.
        let follows_blocker = |fault: &Statement| {
            let mut causes = failure.causes.iter();
            causes.any(|cause| stops_node(cause) && cause.proof < fault.proof)
        };
        let faults = newcomers.filter_map(|node| past.fault(by.into(), *node, end));
        faults.filter(stops_node).filter(follows_blocker).collect()
    }

    /// The ring on which a failed put lacked the quorum that it had on another.
    pub fn ring_without_quorum<'a>(&self, failure: &'a Failure) -> Option<&'a RingCount> {
        failure.causes.iter().find_map(|cause| match &cause.claim {
            Claim::Rings { rings, .. } if rings.iter().any(|ring| ring.is_met) => {
                rings.iter().find(|ring| !ring.is_met)
            }
            _ => None,
        })
    }

    /// Why a successful request lacked some nodes when its coordinator decided.
    pub fn absences(&self, trace: &Trace, view: &View) -> Vec<Statement> {
        let past = Past { trace, view };
        let Some(attempt @ Attempt { end: Some((decision, _)), .. }) = self.success() else {
            return Vec::new();
        };
        let mut all = Vec::new();

        // A fallback that counted has replaced its primary, and perhaps other fallbacks.
        let quorum = self.quorum(attempt);
        let mut explained = Vec::new();
        for detour in self.detours(trace, view, attempt) {
            if quorum.iter().any(|replica| replica.hint() == Some(detour.node)) {
                explained.push(detour.node);
                all.push(detour.reason);
                all.extend(detour.setbacks.into_iter().filter(|setback| setback.at < *decision));
            }
        }

        // Any other primary could have counted in its place.
        let responders = attempt.responders();
        for node in self.primaries(trace, view) {
            let has_responded = responders.iter().any(|contact| contact.replica.node == node);
            if has_responded || explained.contains(&node) {
                continue;
            }
            let symptom = match attempt.contact(node) {
                Some(_) => self.silence(past, attempt, node, *decision),
                None => self.avoided(past, attempt.coordinator, node, attempt.began),
            };
            let Some(symptom) = symptom else { continue };
            // A response that is still on its way matters only if a fault has delayed it.
            let is_on_time = is_pending(&symptom.claim) && past.root(&symptom).is_none();
            if !is_on_time {
                all.push(symptom);
            }
        }
        all
    }

    /// The faults behind those absences.
    pub fn faults_of_absent_nodes(&self, trace: &Trace, view: &View) -> Vec<Statement> {
        let past = Past { trace, view };
        self.absences(trace, view).iter().filter_map(|symptom| past.root(symptom)).collect()
    }

    /// The pause or the slowness of a node for which a request has waited between two times.
    pub fn hindrance(
        trace: &Trace,
        view: &View,
        node: NodeId,
        (from, until): (Time, Time),
    ) -> Option<Statement> {
        let past = Past { trace, view };
        let record_after = |time| EventId(trace.count_until(Moment::end_of(time)) as u32);
        let at = record_after(from);
        // A pause that begins with the end of the wait has not prolonged it.
        let before_end = record_after(Time(until.0.saturating_sub(1)));
        let (why, proof) = match past.pause(node, from, before_end) {
            Some(pause) => (FaultKind::Pause, pause),
            None => (FaultKind::Slow, past.slowdown(node, at)?),
        };
        Some(Statement { claim: Claim::faulty(node, why), proof, at })
    }

    /// Follows symptoms back to their faults. Each cause appears once, those of nodes first.
    pub fn root_causes(&self, trace: &Trace, view: &View, symptoms: &[Statement]) -> Vec<Cause> {
        let past = Past { trace, view };
        let mut found = Vec::new();
        for symptom in symptoms {
            // A slow coordinator suspects healthy nodes.
            found.extend(past.slow_suspecter(symptom));
            let root = past.root(symptom).unwrap_or_else(|| symptom.clone());
            let masked = self.masked_faults(past, &root);
            found.push(root);
            found.extend(masked);
        }
        let mut causes: Vec<Cause> = Vec::new();
        // The index makes this a stable sort by node.
        let mut order: Vec<_> = found.iter().map(rank).zip(0_usize..).collect();
        order.sort_unstable();
        for (_, index) in order {
            let statement: &Statement = &found[index];
            let origin = self.start_of_fault(past, statement).and_then(|id| Origin::of(trace, id));
            let cause = Cause { claim: statement.claim.clone(), origin };
            if !causes.contains(&cause) {
                causes.push(cause);
            }
        }
        causes
    }

    /// The further faults of a node that would have had the same effect without its gravest one.
    fn masked_faults(&self, past: Past<'_>, gravest: &Statement) -> Vec<Statement> {
        // A node that has restarted behind a partition would be suspected without its crash too.
        if let Claim::Skipped { by, node, why: Skip::StillSuspected } = gravest.claim {
            return past.fault(by, node, gravest.at).filter(stops_node).into_iter().collect();
        }
        let (Claim::Faulty { node, why, .. }, Some(attempt)) = (&gravest.claim, self.decisive())
        else {
            return Vec::new();
        };
        let at = gravest.at;
        let mut all = Vec::new();
        let by = attempt.coordinator;
        if *why == FaultKind::Crash {
            all.extend(past.fault_of_kind(FaultKind::Partition, by, *node, at));
        }
        if only_delays(*why) {
            return all;
        }
        // A slow node is replaced or awaited like a dead one.
        if self.success().is_some() {
            all.extend(past.fault_of_kind(FaultKind::Slow, by, *node, at));
            return all;
        }
        // It fails a request only if its response misses the deadline, or has raised a suspicion
        // before. A slow coordinator does the same to the responses of all nodes.
        let config = &past.view.settings.config;
        let was_asked = attempt.contact(*node).is_some();
        let timeout = if was_asked { config.deadline } else { config.answer_within };
        all.extend(past.slowness_beyond(*node, timeout, at));
        if let Endpoint::Node(coordinator) = by {
            all.extend(past.slowness_beyond(coordinator, timeout, at));
        }
        all
    }

    /// The record in which the fault behind a statement began.
    fn start_of_fault(&self, past: Past<'_>, statement: &Statement) -> Option<EventId> {
        let proof = statement.proof;
        match statement.claim {
            // Its proof is the refused write, which can come long after the fault began.
            Claim::Halted { node, why: Halt::Fault(kind) } if refuses_writes(kind) => {
                past.start_of(kind, node, proof)
            }
            Claim::Faulty { .. } | Claim::Halted { why: Halt::Fault(_), .. } => Some(proof),
            // The fault is over, and the suspicion has outlasted it.
            Claim::Skipped { by, node, why: Skip::Suspected | Skip::StillSuspected } => {
                // It may even have ended while the node waited for the response that it had cost.
                let timeout = past.view.settings.config.answer_within.as_micros();
                let asked = Time(past.time(proof).0.saturating_sub(timeout));
                let asked = EventId(past.trace.count_until(Moment::end_of(asked)) as u32);
                Some(past.fault(by, node, proof).or_else(|| past.fault(by, node, asked))?.proof)
            }
            Claim::Undelivered { kind, from, to, ref why } => match (why, to) {
                (
                    MessageObstacle::Down
                    | MessageObstacle::Cut
                    | MessageObstacle::Paused
                    | MessageObstacle::Stalled,
                    _,
                ) => Some(proof),
                (MessageObstacle::Lost(Loss::Cut), _) => past.block((from, to), true, proof),
                (
                    MessageObstacle::Lost(Loss::ReceiverDown) | MessageObstacle::Fetching { .. },
                    Endpoint::Node(to),
                ) => past.crash(to, proof),
                (
                    MessageObstacle::Lost(Loss::Taken)
                    | MessageObstacle::Held
                    | MessageObstacle::Late { .. },
                    _,
                ) => {
                    let message = MessageRef { kind, request: self.started.request, from, to };
                    self.tampering(past, message, statement.at)
                }
                _ => None,
            },
            _ => None,
        }
    }

    /// The command that has dropped or delayed a message while its request was in flight.
    fn tampering(&self, past: Past<'_>, message: MessageRef, before: EventId) -> Option<EventId> {
        let mut found = None;
        past.trace.show(self.began.0 as usize, before.0 as usize, |id, record| {
            if let TraceEvent::CommandApplied { command, .. } = &record.event
                && let Command::Message(target, MessageFault::Lose | MessageFault::Delay(_)) =
                    command
                && *target == message
            {
                found = Some(id);
            }
        });
        found
    }

    /// Whether a request that has failed could have succeeded with longer timeouts.
    pub fn has_lacked_only_time(&self, trace: &Trace, view: &View) -> bool {
        let past = Past { trace, view };
        let Some(failure) = self.failure(trace, view) else { return false };
        // Short timeouts also raise suspicions of healthy nodes.
        let is_lasting = |claim: &Claim| {
            claim.is_cause() && !is_only_late(claim) && !matches!(claim, Claim::Skipped { .. })
        };
        let has_lasting_cause = failure.causes.iter().any(|cause| is_lasting(&cause.claim));
        let Some(attempt) = self.decisive() else { return !has_lasting_cause };
        if matches!(attempt.end, Some((_, End::Crashed))) {
            return false;
        }
        if !has_lasting_cause {
            return true;
        }

        // Some nodes would never have responded. The others may be enough, if the coordinator was
        // still waiting for them.
        let end = match attempt.end {
            Some((end, End::Missed)) => end,
            None => self.horizon,
            Some(_) => return false,
        };
        let mut served_primaries = Vec::new();
        for contact in &attempt.contacts {
            let silence = self.silence(past, attempt, contact.replica.node, end);
            let would_respond =
                contact.response.is_some() || silence.is_none_or(|it| is_only_late(&it.claim));
            // A primary and its fallbacks count only once.
            let primary = contact.replica.place();
            if would_respond && !served_primaries.contains(&primary) {
                served_primaries.push(primary);
            }
        }
        served_primaries.len() >= self.started.needed.into()
    }
}

/// Sorts the faults of nodes by their node, before all other statements.
fn rank(statement: &Statement) -> NodeId {
    match statement.claim {
        Claim::Faulty { node, .. } => node,
        _ => NodeId(u16::MAX),
    }
}

impl Past<'_> {
    /// The slowness of a node, if it can make a round trip outlast a timeout.
    fn slowness_beyond(self, node: NodeId, timeout: Duration, at: EventId) -> Option<Statement> {
        let proof = self.slowdown(node, at)?;
        let TraceEvent::CommandApplied {
            command: Command::Machine(_, MachineFault::Slow(times)),
            ..
        } = self.trace.get(proof)?.event
        else {
            return None;
        };
        let round_trip = 2.0 * self.view.settings.latency.body.p99() * f64::from(times);
        let claim = Claim::faulty(node, FaultKind::Slow);
        (round_trip > timeout.as_micros() as f64).then_some(Statement { claim, proof, at })
    }

    /// The slowness of a node that suspects another, unless that one had a fault of its own.
    fn slow_suspecter(self, symptom: &Statement) -> Option<Statement> {
        let Claim::Skipped { by: Endpoint::Node(by), node, why: Skip::Suspected } = symptom.claim
        else {
            return None;
        };
        if self.fault(by.into(), node, symptom.proof).is_some() || self.root(symptom).is_some() {
            return None;
        }
        let proof = self.slowdown(by, symptom.proof)?;
        let claim = Claim::faulty(by, FaultKind::Slow);
        Some(Statement { claim, proof, at: symptom.proof })
    }
}
