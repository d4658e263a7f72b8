//! What made a successful request wait, or count a fallback.
//!
//! The critical path says what it waited for. Its account says why the faster nodes were missing.

use dynamo_analysis::account::{Account, Cause, Claim, Detour, Statement};
use dynamo_analysis::inspect::cost::{Awaited, WaitingPeriod, waits};
use dynamo_core::{Duration, Endpoint, NodeId, Timer};
use dynamo_sim::script::FaultKind;
use dynamo_sim::trace::Trace;
use dynamo_sim::{View, english};

use crate::claims::Words;
use crate::phrases::{Names, length, listed};
use crate::steps::narrator::{counted_fallbacks, nodes};

/// The causes of a success that was not the usual one, and their effects.
pub(crate) struct Delay<'a> {
    trace: &'a Trace,
    view: &'a View,
    account: &'a Account,
    /// What decided it.
    pub causes: Vec<Cause>,
    /// The slow or paused nodes that the request waited for, with that fault.
    pub awaited: Vec<(NodeId, FaultKind)>,
    has_timed_out: bool,
    /// The fallbacks that counted.
    fallbacks: Vec<NodeId>,
    latency: Duration,
}

impl<'a> Delay<'a> {
    /// The delay of a successful request. A healthy one has none.
    pub(crate) fn of(trace: &'a Trace, view: &'a View, account: &'a Account) -> Option<Self> {
        account.success()?;
        let request = view.requests.get(&account.started.request)?;
        let path = waits(trace, request);
        let has_timed_out = path.iter().any(|wait| match wait.what {
            Awaited::Timer(..) => true,
            // A wait of the client itself was a timeout if the client retried or coordinated.
            Awaited::Patience(_) => request.attempts > 1 || account.started.via.is_none(),
            Awaited::Message(..) | Awaited::Disk(_) => false,
        });
        let fallbacks = Vec::from_iter(counted_fallbacks(account).iter().map(|it| it.node));
        let mut symptoms = Vec::from_iter(path.iter().flat_map(|it| hindrances(trace, view, it)));
        let awaited = faulty_nodes(&symptoms);

        if has_timed_out {
            let journey = account.journey(trace, view);
            symptoms.extend(journey.into_iter().filter(|setback| setback.claim.is_cause()));
        }
        // A slow coordinator delays a request whichever replicas respond.
        let has_waited_for_replica = !replicas_among(&awaited, account).is_empty();
        if has_waited_for_replica || has_waited_for_silence(&path) || !fallbacks.is_empty() {
            symptoms.extend(account.absences(trace, view));
        }

        let causes = account.root_causes(trace, view, &symptoms);
        let latency = request.ended.as_ref()?.0.since(request.at);
        let delay =
            Delay { trace, view, account, causes, awaited, has_timed_out, fallbacks, latency };
        delay.cause_sentence().is_some().then_some(delay)
    }

    /// The causes as a sentence, without its full stop.
    pub(crate) fn cause_sentence(&self) -> Option<String> {
        let words = Words::of(self.account, self.view);
        // With R or W = N, one missing replica is enough to make a request wait.
        let has_waited = self.has_timed_out || !self.awaited_replicas().is_empty();
        let rule = if has_waited { words.rule_of_all(self.trace) } else { None };
        words.opening(&self.causes, rule)
    }

    /// What followed from them: `the put waited for a timeout and took 47 ms`.
    pub(crate) fn effect(&self) -> String {
        let names = Names::of(self.view);
        let mut effects = Vec::new();
        let replicas = self.awaited_replicas();
        match (self.has_timed_out, &replicas[..]) {
            (false, []) => {}
            (true, []) => effects.push("waited for a timeout".into()),
            (false, _) => effects.push(format!("waited for {}", nodes(names, &replicas))),
            (true, _) => {
                effects.push(format!("waited for {} beyond a timeout", nodes(names, &replicas)))
            }
        }
        if !self.fallbacks.is_empty() {
            let noun = english::form(self.fallbacks.len(), "fallback", "fallbacks");
            let quorum = if self.account.is_get() { "R" } else { "W" };
            effects
                .push(format!("counted {noun} {} toward {quorum}", nodes(names, &self.fallbacks)));
        }
        if self.has_timed_out || !self.awaited.is_empty() || effects.is_empty() {
            effects.push(format!("took {}", length(self.latency)));
        }
        format!("the {} {}", Words::of(self.account, self.view).verb(), listed(&effects))
    }

    /// The coordinator, if the request waited because that was slow.
    pub(crate) fn slow_coordinator(&self) -> Option<NodeId> {
        let Endpoint::Node(node) = self.account.success()?.coordinator else { return None };
        self.awaited.contains(&(node, FaultKind::Slow)).then_some(node)
    }

    /// The slow or paused nodes whose responses the coordinator waited for.
    pub(crate) fn awaited_replicas(&self) -> Vec<NodeId> {
        replicas_among(&self.awaited, self.account)
    }

    /// The first detour that mattered, and whose reason the ring does not show.
    pub(crate) fn hidden_detour(&self) -> Option<Detour> {
        let awaited = self.awaited_replicas();
        let detours = self.account.detours(self.trace, self.view, self.account.success()?);
        detours.into_iter().find(|detour| {
            // It mattered if its fallback counted, or if the request still waited for its node.
            let has_counted = detour.fallback.is_some_and(|node| self.fallbacks.contains(&node));
            !detour.reason.claim.is_obvious() && (has_counted || awaited.contains(&detour.node))
        })
    }

    /// Whether the request has waited for a node, and one detour does not tell all of that.
    fn needs_own_sentence(&self) -> bool {
        let is_told = self.causes.len() == 1
            && self.slow_coordinator().is_none()
            && self.hidden_detour().is_some();
        !self.awaited.is_empty() && !is_told
    }
}

/// For the result card: why a successful request waited or did without a node, if the picture does
/// not show that.
pub fn remark(trace: &Trace, view: &View, account: &Account) -> Option<String> {
    let delay = Delay::of(trace, view, account);
    if let Some(delay) = delay.as_ref().filter(|delay| delay.needs_own_sentence()) {
        return Some(delay.cause_sentence()? + ".");
    }
    let detour = match account.is_get() {
        true => delay?.hidden_detour()?,
        // The detour of a put leaves a hint, even if it comes after the response.
        false => {
            let detours = account.detours(trace, view, account.success()?);
            detours.into_iter().find(|detour| !detour.reason.claim.is_obvious())?
        }
    };
    Words::of(account, view).detour(&detour)
}

/// The awaited nodes that responded to the coordinator in time, apart from the coordinator itself.
fn replicas_among(awaited: &[(NodeId, FaultKind)], account: &Account) -> Vec<NodeId> {
    let Some(attempt) = account.success() else { return Vec::new() };
    let responders = attempt.responders().into_iter().map(|contact| contact.replica.node);
    let is_awaited = |node: &NodeId| awaited.iter().any(|(other, _)| other == node);
    responders.filter(|node| attempt.coordinator != (*node).into()).filter(is_awaited).collect()
}

/// Whether a coordinator has waited until it gave up on a replica.
fn has_waited_for_silence(path: &[WaitingPeriod]) -> bool {
    path.iter()
        .any(|wait| matches!(wait.what, Awaited::Timer(_, Timer::Silence(_) | Timer::Deadline(_))))
}

/// The faults that have prolonged one wait.
fn hindrances(trace: &Trace, view: &View, wait: &WaitingPeriod) -> Vec<Statement> {
    let of = |end: Endpoint| match end {
        Endpoint::Node(node) => Account::hindrance(trace, view, node, (wait.from, wait.until)),
        Endpoint::Client(_) => None,
    };
    match wait.what {
        Awaited::Message(_, from, to) => {
            // A message that has left does not wait for a paused sender.
            let is_slow =
                |it: &Statement| matches!(it.claim, Claim::Faulty { why: FaultKind::Slow, .. });
            of(from).filter(is_slow).into_iter().chain(of(to)).collect()
        }
        Awaited::Disk(node) => Vec::from_iter(of(node.into())),
        Awaited::Timer(..) | Awaited::Patience(_) => Vec::new(),
    }
}

fn faulty_nodes(statements: &[Statement]) -> Vec<(NodeId, FaultKind)> {
    let mut all = Vec::new();
    for statement in statements {
        if let Claim::Faulty { node, why, .. } = statement.claim
            && !all.contains(&(node, why))
        {
            all.push((node, why));
        }
    }
    all
}
