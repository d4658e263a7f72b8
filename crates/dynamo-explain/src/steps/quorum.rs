//! The wait for W acknowledgements or R replies. It has a caption, but moves no step.

use dynamo_core::id::Subject;
use dynamo_core::{Endpoint, Fact, Message, RequestId};
use dynamo_sim::TraceEvent;
use dynamo_sim::trace::Access;

use super::forwarding::is_takeover;
use super::narrator::{Narrator, noted};
use super::subject::StepKind;
use super::timeline::{At, Timeline};

#[derive(Clone, Debug, Default)]
pub(super) struct Quorum {
    /// The request whose coordinator waits, until that has had its caption.
    awaited: Option<RequestId>,
    /// Whether a caption has said that a get needs no replica as its coordinator.
    has_told_of_outsider: bool,
}

impl Quorum {
    pub(crate) fn see(&mut self, line: &mut Timeline, at: &At<'_>, is_reading: bool) {
        match (&at.record.event, noted(at.record)) {
            _ if at.is_loaded => {}
            (_, Some((by, Fact::Coordinates { request, replicas, .. }))) => {
                self.awaited = Some(*request);
                let is_outsider = matches!(by, Endpoint::Node(node)
                    if replicas.iter().all(|replica| replica.node != node));
                if is_takeover(at.trace, at.id) {
                    self.cue(line, at);
                } else if is_reading && is_outsider && !self.has_told_of_outsider {
                    self.has_told_of_outsider = self.cue(line, at);
                }
            }
            // A fault, a fallback and a result have more to say.
            (TraceEvent::CommandApplied { .. } | TraceEvent::OperationEnded { .. }, _)
            | (
                _,
                Some((
                    _,
                    Fact::QuorumMet { .. }
                    | Fact::QuorumMissed { .. }
                    | Fact::FallbackChosen { .. }
                    | Fact::HintKept { .. },
                )),
            ) => {
                self.awaited = None;
            }
            (TraceEvent::MessageSent { name, message, .. }, _)
                if begins_wait(message)
                    && self.awaited.is_some_and(|id| name.subject == Subject::Request(id)) =>
            {
                self.cue(line, at);
            }
            _ => {}
        }
    }

    /// Returns false for a request of a batch, which has no captions of its own.
    fn cue(&mut self, line: &mut Timeline, at: &At<'_>) -> bool {
        let request = self.awaited.take();
        let step = line
            .find(&|step| step.kind == StepKind::Request && step.requests == request.as_slice());
        if let Some(step) = step {
            line.cue_in(step, at);
        }
        step.is_some()
    }
}

/// The writes of a put have their own caption, so its wait is told as the acknowledgements return.
pub(super) fn begins_wait(message: &Message) -> bool {
    matches!(message, Message::Read(_) | Message::WriteAck(_) | Message::BufferedAck(_))
}

/// What a coordinator waits for. It stays true while the response travels to the client.
pub(super) fn need(narrator: &Narrator<'_>, request: RequestId, by: &str) -> Option<String> {
    let started = &narrator.view?.requests.get(&request)?.started;
    Some(match (&started.access, started.needed) {
        (Access::Get { .. }, 1) => format!("{by} needs R = 1 reply."),
        (Access::Get { .. }, r) => format!("{by} needs R = {r} replies."),
        (Access::Put { .. }, 1) => format!("{by} needs W = 1 acknowledgement."),
        (Access::Put { .. }, w) => format!("{by} needs W = {w} acknowledgements."),
    })
}

/// Says that any node can coordinate a get, and what the coordinator waits for. It is for the first
/// get of a run whose coordinator is no replica.
pub(super) fn outsider(narrator: &Narrator<'_>, get: RequestId, by: &str) -> Option<String> {
    narrator.step.filter(|step| step.subject.only_reads())?;
    Some(format!("Any node can coordinate a get. {}", need(narrator, get, by)?))
}
