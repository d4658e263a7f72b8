//! The state of a request at its coordinator: R or W, and the nodes that count toward it, itself included (4.5).
//! Success and failure are the coordinator's own verdicts.

mod row;

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::node::get::GetOutcome;
use dynamo_core::node::put::PutOutcome;
use dynamo_core::{
    Endpoint, Message, NodeId, NotFound, Refusal, Replica, RequestId, Strictness, Timer,
};
use dynamo_sim::trace::{Access, Doubt, Ended};
use dynamo_sim::view::RequestView;
use dynamo_sim::{Trace, View};
use dynamo_words::ring_label as say;

use super::trail::Trail;
use crate::phrases::listed;
use crate::pick::Pick;

/// The state of one request at its coordinator.
pub(super) struct Quorum {
    pub request: RequestId,
    /// The coordinator, which may be a client's library, or the node that rejected the request.
    pub at: Endpoint,
    letter: char,
    needed: u8,
    /// Whether it asked for a strict quorum in a cluster that uses sloppy ones.
    is_strict: bool,
    /// The names of the nodes that count.
    voters: Vec<String>,
    /// `waiting`, `met` or `failed`.
    state: &'static str,
    /// What is shown in place of the voters, if they do not explain the result.
    reason: Option<String>,
}

impl Quorum {
    /// None until the request has reached a coordinator.
    pub fn of(view: &View, trail: &Trail) -> Option<Self> {
        let request = view.requests.get(&trail.request?)?;
        let (started, verdict) = (&request.started, verdict(view, request, trail));
        let mut voters = voters(view, request, trail);
        let needed = usize::from(started.needed);
        let (state, reason) = match verdict {
            None if request.replicas.is_empty() => return None,
            None => ("waiting", None),
            Some(Ended::Found { siblings }) if siblings.is_empty() && voters.len() < needed => {
                ("met", Some(say::NOT_FOUND.into()))
            }
            Some(Ended::Stored | Ended::Found { .. }) if voters.len() < needed => {
                ("met", Some("reached".into()))
            }
            Some(Ended::Stored | Ended::Found { .. }) => ("met", None),
            Some(
                Ended::Unknown(Doubt::TooFewAcks { answers, .. })
                | Ended::Failed(Refusal::TooFewAnswers { answers, .. }),
            ) => {
                voters.truncate(usize::from(answers));
                ("failed", None)
            }
            Some(Ended::Failed(Refusal::TooFewReachable { reachable, .. })) => {
                ("failed", Some(format!("{reachable} reachable")))
            }
            Some(Ended::Failed(Refusal::TooFewPrimaries { reachable, needed })) => {
                ("failed", Some(say::primaries(reachable, needed)))
            }
            Some(Ended::Failed(Refusal::BadContext(_) | Refusal::NoRoom)) => {
                ("failed", Some(say::REJECTED.into()))
            }
            Some(Ended::Failed(Refusal::NoAnswer) | Ended::Unknown(Doubt::NoAnswer)) => {
                // No node has counted anything, so the client's tile says it all.
                if request.replicas.is_empty() {
                    return None;
                }
                ("failed", Some(say::TIMED_OUT.into()))
            }
        };
        let node = request.coordinator.or(started.via);
        Some(Quorum {
            request: started.request,
            at: node.map_or(started.request.client.into(), Endpoint::Node),
            letter: if matches!(started.access, Access::Get { .. }) { 'R' } else { 'W' },
            needed: started.needed,
            is_strict: started.strictness == Strictness::Strict
                && view.settings.strictness == Strictness::Sloppy,
            voters: voters.into_iter().map(|it| view.name(it)).collect(),
            state,
            reason,
        })
    }

    /// A sentence such as `W = 2: n1 and n4 ✓`.
    pub fn words(&self) -> String {
        let voters = || if self.voters.is_empty() { "nobody".into() } else { listed(&self.voters) };
        let end = match self.state {
            "met" => " ✓",
            "failed" => " ✗",
            _ => " so far",
        };
        format!(
            "{} = {}: {}{end}",
            self.letter,
            self.needed,
            self.reason.clone().unwrap_or_else(voters)
        )
    }
}

/// The nodes that counted toward a request's R or W.
#[derive(Clone, Debug, PartialEq)]
pub struct Counted {
    /// The request.
    pub request: RequestId,
    /// R or W.
    pub needed: u8,
    /// The nodes.
    pub nodes: Vec<NodeId>,
}

impl Counted {
    /// Those of a request in a view that includes its response, unless no node counted.
    pub fn of(trace: &Trace, view: &View, request: RequestId) -> Option<Self> {
        let (needed, nodes) =
            (view.requests.get(&request)?.started.needed, counted(trace, view, request));
        (!nodes.is_empty()).then_some(Counted { request, needed, nodes })
    }
}

/// The quorums that a picture outlines.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Quorums {
    /// That of a put.
    pub write: Option<Counted>,
    /// That of a get.
    pub read: Option<Counted>,
}

/// The nodes whose responses gave a request its result, in a view that includes that.
pub fn counted(trace: &Trace, view: &View, request: RequestId) -> Vec<NodeId> {
    let Some(state) = view.requests.get(&request) else { return Vec::new() };
    let mut trail = Trail::default();
    trail.follow(trace, view, None, Some(&Pick::Request(request)));
    let voters = voters(view, state, &trail);
    // A get that finds nothing also ends on responses that do not count by themselves.
    let is_short = voters.len() < state.started.needed.into();
    if is_short { trail.responses.iter().map(|it| it.0).collect() } else { voters }
}

/// The nodes that count toward R or W, in the order of their responses. A primary and its fallback
/// fill the same slot of the preference list.
fn voters(view: &View, request: &RequestView, trail: &Trail) -> Vec<NodeId> {
    let started = &request.started;
    let required = started.strictness.primaries(started.needed);
    let (mut counting, mut fallbacks) = (Vec::<&Replica>::new(), 0);
    for (node, has_version) in &trail.responses {
        let Some(replica) = request.replicas.iter().find(|it| it.node == *node) else { continue };
        let is_primary = replica.hint().is_none();
        let counts_if_empty = started.access == Access::Get { not_found: NotFound::Counts };
        if (*has_version || counts_if_empty && is_primary)
            && (is_primary || fallbacks < started.needed.saturating_sub(required))
            && counting.iter().all(|it| it.place() != replica.place())
        {
            fallbacks += u8::from(!is_primary);
            counting.push(replica);
        }
    }
    let mut count = usize::from(started.needed);
    // During a membership change, a write needs a quorum in both the old and the new ring.
    if let (Access::Put { .. }, Some(known), None) =
        (&started.access, request.coordinator.map(|it| view.membership(it)), &request.ended)
        && known.pending.is_some()
    {
        for list in known.write_lists(&started.key) {
            let own = counting.iter().filter(|it| list.primaries().contains(&it.place()));
            count = count.min(own.count());
        }
    }
    // It may therefore have waited for more than W nodes.
    let places = request.replicas.iter().filter(|it| it.hint().is_none()).count();
    if places > view.ring.replicas(view.founding.n()).into()
        && verdict(view, request, trail) == Some(Ended::Stored)
    {
        count = counting.len();
    }
    counting.iter().take(count).map(|it| it.node).collect()
}

fn is_success(ended: &Ended) -> bool {
    matches!(ended, Ended::Stored | Ended::Found { .. })
}

/// What the coordinator has decided, even if its client never learns it. None while it waits.
fn verdict(view: &View, request: &RequestView, trail: &Trail) -> Option<Ended> {
    let (id, coordinator) = (request.started.request, request.coordinator);
    let ended = request.ended.as_ref().map(|(_, ended, _)| ended);
    let node = coordinator.and_then(|it| view.nodes.get(&it));
    let is_waiting = node.is_some_and(|it| it.timers.contains_key(&Timer::Deadline(id)));
    // After a retry, a response that is no longer in flight belongs to an earlier attempt.
    let past = trail.hops.iter().filter(|_| request.attempts == 1 || ended.is_some());
    let flights = view.flights.values().map(|it| (&it.name, &it.message));
    let (mut sent, mut is_answered_elsewhere) = (None, false);
    for (name, message) in past.map(|it| (&it.name, &it.message)).chain(flights) {
        // A failure reported to a forwarder is not final.
        let Some(result) = result(message, id).filter(|_| name.to == id.client.into()) else {
            continue;
        };
        let is_other = coordinator.is_some_and(|it| name.from != it.into());
        if is_other && (is_waiting || is_success(&result)) {
            is_answered_elsewhere = true;
        } else if !sent.as_ref().is_some_and(is_success) {
            sent = Some(result);
        }
    }
    let timeout = (!is_waiting).then_some(Ended::Unknown(Doubt::NoAnswer));
    match ended {
        _ if sent.as_ref().is_some_and(is_success) => sent,
        None => sent,
        // The client's result says nothing about this coordinator.
        Some(Ended::Failed(Refusal::NoAnswer) | Ended::Unknown(Doubt::NoAnswer)) => {
            sent.or(timeout)
        }
        Some(_) if is_answered_elsewhere => sent.or(timeout),
        Some(ended) => Some(ended.clone()),
    }
}

/// The result of a request that a message carries.
fn result(message: &Message, id: RequestId) -> Option<Ended> {
    match message {
        Message::PutReply(reply) if reply.request == id => Some(match reply.outcome {
            PutOutcome::Stored(_) => Ended::Stored,
            PutOutcome::Failed(why) => Ended::Failed(why),
            PutOutcome::Unknown { answers, needed } => {
                Ended::Unknown(Doubt::TooFewAcks { answers, needed })
            }
        }),
        Message::GetReply(reply) if reply.request == id => Some(match &reply.outcome {
            GetOutcome::Found { siblings, .. } => Ended::Found { siblings: siblings.clone() },
            GetOutcome::Failed(why) => Ended::Failed(*why),
        }),
        _ => None,
    }
}
