//! How far a request is from its quorum (4.5). Success and failure are the coordinator's own
//! verdicts; only the count before the verdict is derived from the responses.

use alloc::string::String;
use alloc::vec::Vec;

use dynamo_core::collections::Set;
use dynamo_core::node::get::GetOutcome;
use dynamo_core::node::put::PutOutcome;
use dynamo_core::{Message, NodeId, NotFound, Operation, Refusal, Replica, Timer};
use dynamo_sim::View;
use dynamo_sim::trace::{Access, Doubt, Ended};
use dynamo_sim::view::RequestView;
use dynamo_words::ring_label as say;

use crate::replicas::stored;

/// The replica slots that count toward R or W: a primary and its fallback fill the same one.
pub(super) fn counted(view: &View, request: &RequestView) -> u8 {
    let started = &request.started;
    let counts = |replica: &&Replica| {
        let has_responded = request.answered.contains(&replica.node);
        let (Access::Get { not_found }, Some(node)) =
            (&started.access, view.nodes.get(&replica.node))
        else {
            return has_responded;
        };
        // A coordinator reads its own replica without a message, and then sets the deadline.
        let has_read = request.coordinator == Some(replica.node)
            && (node.timers.contains_key(&Timer::Deadline(started.request))
                || !request.answered.is_empty()
                || request.ended.is_some())
            && !node.disk_queue.values().any(|(asked, operation, _)| {
                *asked > request.event
                    && matches!(operation, Operation::Read { key } if *key == started.key)
            });
        let counts_if_empty = *not_found == NotFound::Counts && replica.hint().is_none();
        (has_responded || has_read)
            && (counts_if_empty || stored(node, &started.key).next().is_some())
    };
    let counting: Vec<&Replica> = request.replicas.iter().filter(counts).collect();
    let slots = |of: &dyn Fn(&Replica) -> bool| {
        counting.iter().filter(|it| of(it)).map(|it| it.place()).collect::<Set<NodeId>>().len()
            as u8
    };
    let required = started.strictness.primaries(started.needed);
    let missing = required.saturating_sub(slots(&|it| it.hint().is_none()));
    let mut count = slots(&|_| true).min(started.needed.saturating_sub(missing));
    // During a membership change, a write needs a quorum in both the old and the new ring.
    if let (Access::Put { .. }, Some(known)) =
        (&started.access, request.coordinator.map(|it| view.membership(it)))
        && known.pending.is_some()
    {
        for list in known.write_lists(&started.key) {
            count = count.min(slots(&|it| list.primaries().contains(&it.place())));
        }
    }
    count
}

/// The result that the client has, or that the coordinator has sent.
fn verdict(view: &View, request: &RequestView) -> Option<Ended> {
    let id = request.started.request;
    let ended = request.ended.as_ref().map(|(_, ended, _)| ended.clone());
    // After a retry, a lost response belongs to an earlier attempt.
    let lost = view.losses.iter().map(|it| &it.flight).filter(|_| request.attempts == 1);
    ended.or_else(|| {
        view.flights.values().chain(lost).find_map(|flight| match &*flight.message {
            // A failure reported to a forwarder is not final.
            _ if flight.name.to != id.client.into() => None,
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
        })
    })
}

/// The label of a request and its CSS classes; none until it has reached a coordinator.
pub(super) fn label(view: &View, request: &RequestView) -> Option<(String, &'static str)> {
    let (access, needed) = (&request.started.access, request.started.needed);
    let count = |count: u8, needed: u8| match access {
        Access::Get { .. } => say::responses(count, needed),
        Access::Put { .. } => say::acks(count, needed),
    };
    let Some(verdict) = verdict(view, request) else {
        let text = count(counted(view, request), needed);
        return (!request.replicas.is_empty()).then_some((text, "ack quorum waiting"));
    };
    let met = |text: String| Some((text + " ✓", "ack quorum met"));
    let empty_counts = *access == Access::Get { not_found: NotFound::Counts };
    let failure = match verdict {
        Ended::Found { siblings } if siblings.is_empty() && !empty_counts => {
            return met(say::NOT_FOUND.into());
        }
        Ended::Stored | Ended::Found { .. } => return met(count(needed, needed)),
        Ended::Unknown(Doubt::TooFewAcks { answers, needed })
        | Ended::Failed(Refusal::TooFewAnswers { answers, needed }) => count(answers, needed),
        Ended::Failed(Refusal::TooFewReachable { reachable, needed }) => {
            say::reachable(reachable, needed)
        }
        Ended::Failed(Refusal::TooFewPrimaries { reachable, needed }) => {
            say::primaries(reachable, needed)
        }
        Ended::Failed(Refusal::BadContext(_) | Refusal::NoRoom) => say::REJECTED.into(),
        Ended::Failed(Refusal::NoAnswer) | Ended::Unknown(Doubt::NoAnswer) => say::TIMED_OUT.into(),
    };
    Some((failure + " ✗", "ack quorum failed"))
}
