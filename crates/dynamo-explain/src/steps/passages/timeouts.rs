//! A node waits for a response, its timer expires, and it turns to another node or gives up.

use dynamo_analysis::account::Account;
use dynamo_analysis::causality::causes;
use dynamo_analysis::wait::TimerWait;
use dynamo_core::{Endpoint, Fact, NodeId, RequestId, Strictness, Timer};
use dynamo_sim::trace::{Access, Ended, EventId, Trace};
use dynamo_sim::{Moment, Time, TraceEvent, View, hold};

use super::{Passage, Passages, Plot, armed, behind};
use crate::claims::Words;
use crate::phrases::Names;
use crate::steps::naming::Naming;
use crate::steps::narrator::{nodes, noted, written};
use crate::steps::subject::StepKind;
use crate::steps::timeline::{At, Timeline};

/// What a request did while a timer ran.
#[derive(Default)]
struct Silence {
    /// The nodes that were asked and have not responded.
    peers: Vec<NodeId>,
    /// When its last message arrived or was lost.
    since: Time,
}

/// A timeout matters if it makes its node send something, or coordinate what it had forwarded.
pub(super) fn see(passages: &mut Passages, line: &Timeline, at: &At<'_>) -> Option<()> {
    let (request, arrival) = match &at.record.event {
        TraceEvent::MessageSent { name, due, .. }
            if let dynamo_core::id::Subject::Request(request) = name.subject =>
        {
            (request, due)
        }
        TraceEvent::Noted { fact: Fact::Coordinates { request, .. }, .. } => {
            (*request, &at.record.moment.time)
        }
        _ => return None,
    };
    let (fired, firing) =
        causes(at.trace, at.id).skip(1).find(|(_, cause)| noted(cause).is_none())?;
    let TraceEvent::TimerFired { node, timer } = firing.event else { return None };
    if !matches!(timer, Timer::Silence(_) | Timer::Handover(_) | Timer::Deadline(_)) {
        return None;
    }
    let step = &line.steps
        [line.find(&|step| step.kind == StepKind::Request && step.requests == [request])?];
    let (started, start) = armed(at.trace, fired)?;
    let Silence { peers, since } = silence(at.trace, step.id, fired, node, request);
    if peers.is_empty() {
        return None;
    }

    let response = match &at.trace.get(step.record)?.event {
        TraceEvent::OperationEnded { ended, .. } => Some(ended),
        _ => None,
    };
    let cue = line.cues.iter().rfind(|cue| cue.record < fired)?;
    let has_succeeded = response == Some(&Ended::Stored) && cue.record == step.record;
    let idle = if has_succeeded { cue.moment } else { behind(since.max(cue.moment.time)) };
    let due = firing.moment.time;
    // The last third is always drawn, so that the dial visibly runs down.
    let last_third = Time(due.0 - due.since(start).as_micros() / 3);
    let key = step.key.clone()?;
    let wait =
        TimerWait { node, peers, key, timer, start: idle.time.clamp(start, last_third), due };
    passages.add_wait(&wait);

    // The result of a get stays on screen, and so do the parts of a conflict.
    if response.is_some_and(|ended| *ended != Ended::Stored) || passages.pair.is_some() {
        return None;
    }
    // The same timeout can send several messages.
    let earlier = passages.all.pop_if(|last| last.record == fired);
    if idle < firing.moment && passages.all.last().is_none_or(|last| last.record != started) {
        let is_first = passages.all.last().is_none_or(|last| last.start < idle);
        let succeeded = (has_succeeded && is_first).then_some(request);
        let start = if is_first { idle } else { behind(since.max(start)) };
        let plot = Plot::Unanswered { wait: wait.clone(), succeeded };
        passages.add(Passage { record: started, start, end: Moment::at(due), plot });
    }
    let plot = consequence(at, fired, wait, request)?;
    let end = Moment::end_of(if hold::is_held(*arrival) { due } else { *arrival });
    let end = match plot {
        // The response has a caption of its own.
        Plot::GivesUp { .. } => Moment::at(end.time),
        _ => earlier.map_or(end, |earlier| earlier.end.max(end)),
    };
    passages.add(Passage { record: fired, start: firing.moment, end, plot });
    Some(())
}

fn silence(trace: &Trace, from: EventId, to: EventId, node: NodeId, request: RequestId) -> Silence {
    let mut silence = Silence::default();
    for (id, record) in trace.iter_from(from.0 as usize).take_while(|(id, _)| *id < to) {
        let sent = match record.event {
            TraceEvent::MessageArrived { sent } | TraceEvent::MessageLost { sent, .. } => sent,
            // It no longer waits for a forward that has timed out.
            TraceEvent::TimerFired { node: by, timer }
                if by == node && timer == Timer::Handover(request) =>
            {
                silence.peers.clear();
                continue;
            }
            // Nor for a node that it has replaced.
            TraceEvent::Noted {
                node: by,
                fact: Fact::FallbackChosen { request: of, .. } | Fact::Forwarded { request: of, .. },
            } if by == node && of == request => {
                let is_replaced = |peer: &NodeId| is_suspected_by_cause(trace, id, *peer);
                silence.peers.retain(|peer| !is_replaced(peer));
                continue;
            }
            _ => id,
        };
        let Some((name, message)) = trace.message(sent) else { continue };
        if name.subject != request.into() {
            continue;
        }
        silence.since = record.moment.time;
        let (Endpoint::Node(sender), Endpoint::Node(receiver)) = (name.from, name.to) else {
            continue;
        };
        match record.event {
            TraceEvent::MessageSent { .. } if sender == node && message.is_request() => {
                silence.peers.retain(|peer| *peer != receiver);
                silence.peers.push(receiver);
            }
            TraceEvent::MessageArrived { .. } if receiver == node => {
                silence.peers.retain(|peer| *peer != sender);
            }
            _ => {}
        }
    }
    silence
}

/// Whether the input that led to a decision also made its node suspect a peer.
fn is_suspected_by_cause(trace: &Trace, decision: EventId, peer: NodeId) -> bool {
    let input = causes(trace, decision).find(|(_, cause)| noted(cause).is_none());
    let mut facts = facts(trace, input.map_or(decision, |(id, _)| id), decision);
    facts.any(|fact| matches!(fact, Fact::Suspected { node, .. } if *node == peer))
}

fn facts(trace: &Trace, from: EventId, to: EventId) -> impl Iterator<Item = &Fact> {
    (from.0..to.0).filter_map(|id| Some(noted(trace.get(EventId(id))?)?.1))
}

/// What the node has decided since its timer fired. Forwarding has a cue instead.
fn consequence(at: &At<'_>, fired: EventId, wait: TimerWait, request: RequestId) -> Option<Plot> {
    let mut fallbacks = Vec::new();
    for fact in facts(at.trace, fired, at.id) {
        match fact {
            Fact::FallbackChosen { fallback, .. } if *fallback != wait.node => {
                fallbacks.push(*fallback)
            }
            Fact::QuorumMissed { .. } | Fact::QuorumUnreachable { .. } => {
                return Some(Plot::GivesUp { wait, request });
            }
            Fact::Forwarded { .. } | Fact::Coordinates { .. } => return None,
            _ => {}
        }
    }
    (!fallbacks.is_empty()).then_some(Plot::Fallback { wait, request, fallbacks })
}

pub(super) fn waiting(view: &View, wait: &TimerWait, succeeded: Option<RequestId>) -> String {
    let (node, peers) = (view.name(wait.node), nodes(Names::of(view), &wait.peers));
    let verb = match succeeded.and_then(|put| view.requests.get(&put)) {
        None => return format!("{node} waits for {peers}."),
        Some(put) if matches!(put.started.access, Access::Put { value: None, .. }) => "delete",
        Some(_) => "put",
    };
    format!("The {verb} succeeded. {node} still waits for {peers}.")
}

pub(super) fn fallback(
    trace: &Trace,
    naming: Naming<'_>,
    wait: &TimerWait,
    request: RequestId,
    to: &[NodeId],
) -> Option<String> {
    let view = naming.view;
    let state = view.requests.get(&request)?;
    let action = match state.started.access {
        Access::Get { .. } => "asks".into(),
        Access::Put { .. } => format!("sends {} to", written(naming, state)),
    };
    let role = if to.len() == 1 { "fallback " } else { "" };
    let [peers, to] = [&wait.peers[..], to].map(|all| nodes(Names::of(view), all));
    let (node, account) = (view.name(wait.node), Account::of(trace, view, request)?);
    let faults = account.lasting_faults(trace, view, wait.node.into(), &wait.peers);
    Some(match faults.and_then(|faults| Words::of(&account, view).present(&faults)) {
        Some(faults) => format!("{faults}. Timeout: {node} {action} {role}{to}."),
        None => format!("{peers} timed out, so {node} {action} {role}{to}."),
    })
}

pub(super) fn giving_up(view: &View, wait: &TimerWait, request: RequestId) -> Option<String> {
    let primaries = view.primaries(&wait.key);
    let mut others = view.ring.members().iter().filter(|member| !primaries.contains(&member.node));
    let has_fallback = others.any(|member| {
        view.nodes.get(&member.node).is_some_and(|node| node.is_up())
            && !view.links.cuts.holds_back(wait.node.into(), member.node.into())
    });
    Some(match view.requests.get(&request)?.started.strictness {
        Strictness::Strict if has_fallback => {
            "Timeout. A strict quorum counts no fallbacks.".into()
        }
        _ => format!("Timeout: {} has no quorum.", view.name(wait.node)),
    })
}
