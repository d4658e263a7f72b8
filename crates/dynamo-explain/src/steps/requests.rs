//! The requests of a script. A step lasts from the client's request until it has the response and
//! the replicas that were asked in time have replied.

pub(super) mod captions;

use dynamo_analysis::messages::hint_owner;
use dynamo_core::{Duration, Fact, Message, NodeId, Operation, Outcome, RequestId};
use dynamo_sim::trace::{Access, Ended, EventId, Loss, Started};
use dynamo_sim::{Command, Time, TraceEvent};

use super::narrator::noted;
use super::subject::{StepKind, StepSubject};
use super::timeline::{At, RunStep, Timeline};

/// More requests in flight than this are a batch.
const MOST_CONCURRENT: usize = 2;
/// Requests for different keys that follow each other this closely are a batch.
const BATCH: Duration = Duration::millis(10);
/// How many requests are followed after their responses.
const MOST_KEPT: usize = 8;

#[derive(Clone, Debug, Default)]
pub(super) struct Requests {
    /// The requests that are in flight or have just ended.
    followed: Vec<Request>,
    /// When the last one began.
    last_start: Time,
    /// Whether that is a get. Its read repair can store hints, too.
    pub is_reading: bool,
}

#[derive(Clone, Debug)]
struct Request {
    id: RequestId,
    command: EventId,
    start: Time,
    phase: Phase,
    is_get: bool,
    /// Whether its step has ended, although messages follow.
    is_closed: bool,
    /// Whether it found siblings, which matter more than its read repair.
    has_conflict: bool,
    fallbacks: Vec<NodeId>,
}

/// How far a request has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// The coordinator has not contacted the replicas.
    Sent,
    /// It waits for them, so a fallback is worth a caption.
    Waiting,
    /// Only the response is left to tell.
    Ending,
    Ended,
}

/// The request that a record is part of.
fn request_of(at: &At<'_>) -> Option<RequestId> {
    let subject = match (&at.record.event, noted(at.record)) {
        (TraceEvent::OperationStarted(Started { request, .. }), _)
        | (
            TraceEvent::OperationEnded { request, .. }
            | TraceEvent::OperationRetried { request, .. },
            _,
        )
        | (
            _,
            Some((
                _,
                Fact::FallbackChosen { request, .. }
                | Fact::QuorumMet { request, .. }
                | Fact::Conflict { request, .. }
                | Fact::ReadRepair { request, .. },
            )),
        ) => return Some(*request),
        (TraceEvent::MessageSent { name, .. }, _) => &name.subject,
        (TraceEvent::MessageArrived { sent } | TraceEvent::MessageLost { sent, .. }, _) => {
            &at.trace.message(*sent)?.0.subject
        }
        _ => return None,
    };
    if let dynamo_core::id::Subject::Request(request) = subject { Some(*request) } else { None }
}

impl Requests {
    pub(crate) fn see(&mut self, line: &mut Timeline, at: &At<'_>) {
        if let TraceEvent::CommandApplied { command: Command::Operation(it), .. } = &at.record.event
        {
            let mut ended = self.followed.iter().filter(|it| it.phase == Phase::Ended).count();
            self.followed.retain(|it| {
                let is_old = it.phase == Phase::Ended && ended > MOST_KEPT;
                ended -= usize::from(is_old);
                !is_old
            });
            self.followed.push(Request {
                id: it.request,
                command: at.id,
                start: at.record.moment.time,
                phase: Phase::Sent,
                is_get: false,
                is_closed: false,
                has_conflict: false,
                fallbacks: Vec::new(),
            });
        }
        // A forward has a caption, but does not move its step: the end times are a stored format.
        if let Some((_, Fact::Forwarded { request, .. } | Fact::CoordinatorChosen { request, .. })) =
            noted(at.record)
            && self.followed.iter().any(|own| own.id == *request && own.phase != Phase::Ended)
            && let Some(step) = line.find(&is_of(StepKind::Request, *request))
            && line.steps[step].requests.len() == 1
        {
            line.steps[step].record = at.id;
            line.cue(at);
        }
        // A put can be stored long after its client has given up.
        if let TraceEvent::DiskCompleted { asked, outcome: Outcome::Updated { .. }, .. } =
            &at.record.event
            && let Some(Operation::Update { request, .. }) = at.trace.operation(*asked)
            && self.followed.iter().any(|own| own.id == *request && own.phase == Phase::Ended)
            && let Some(step) = line.find(&is_of(StepKind::Request, *request))
            && line.steps[step].subject == StepSubject::PutTimedOut
        {
            line.cue_in(line.steps.len() - 1, at);
        }
        let Some(id) = request_of(at) else { return };
        let Some(index) = self.followed.iter().position(|it| it.id == id) else {
            // A workload's step ends with its last response.
            if let TraceEvent::OperationEnded { .. } = at.record.event {
                line.extend(&|it| it.kind == StepKind::Traffic);
            }
            return;
        };
        match &at.record.event {
            TraceEvent::OperationStarted(started) => self.start(line, at, index, started),
            TraceEvent::OperationEnded { ended, .. } => self.end(line, at, index, ended),
            _ => self.followed[index].follow(line, at),
        }
    }

    /// Whether so many requests are in flight that replicas differ all the time.
    pub(crate) fn is_batch(&self) -> bool {
        self.followed.iter().filter(|it| it.phase != Phase::Ended).nth(MOST_CONCURRENT).is_some()
    }

    /// The latest request that began before a time and has no response, and whether it is a get.
    pub(crate) fn in_flight(&self, now: Time) -> Option<(RequestId, bool)> {
        let open = self.followed.iter().rfind(|it| it.phase != Phase::Ended && it.start < now);
        open.map(|it| (it.id, it.is_get))
    }

    fn start(&mut self, line: &mut Timeline, at: &At<'_>, index: usize, started: &Started) {
        let (now, client) = (at.record.moment.time, started.request.client);
        let is_close = now <= std::mem::replace(&mut self.last_start, now) + BATCH;
        self.is_reading = matches!(started.access, Access::Get { .. });
        self.followed[index].is_get = self.is_reading;
        let batch = line.find(&|it| !it.commands.is_empty()).filter(|it| {
            let RunStep { kind, key, .. } = &line.steps[*it];
            *kind == StepKind::Request
                && (self.is_batch() || is_close && key.as_ref() != Some(&started.key))
        });
        let subject = match (batch.map(|it| line.steps[it].subject), &started.access) {
            (Some(StepSubject::Requests), _) => StepSubject::Requests,
            (Some(before), _) if before.only_reads() != self.is_reading => StepSubject::Requests,
            (Some(_), Access::Get { .. }) => StepSubject::Gets,
            (Some(_), Access::Put { .. }) => StepSubject::Puts,
            (None, Access::Get { .. }) => StepSubject::Get(client),
            (None, Access::Put { value: None, .. }) => StepSubject::Delete,
            (None, Access::Put { replaces, .. }) if replaces.len() > 1 => StepSubject::Merge,
            (None, Access::Put { .. }) => StepSubject::Put,
        };
        let step = match batch {
            Some(index) => line.resume(index),
            None => line.open(at, subject),
        };
        let is_one_key = batch.is_none() || step.key.as_ref() == Some(&started.key);
        step.key = is_one_key.then(|| started.key.clone());
        step.requests.push(started.request);
        step.set_subject(subject, at);
        step.commands.push(self.followed[index].command);
        if step.requests.len() == 1 {
            line.cue(at);
        }
    }

    fn end(&mut self, line: &mut Timeline, at: &At<'_>, index: usize, ended: &Ended) {
        let request = &mut self.followed[index];
        request.phase = Phase::Ended;
        // While a message is held, the picture of the response shows the race.
        request.is_closed |= !line.held.is_empty();
        let (id, is_get) = (request.id, request.is_get);
        let Some(step) = line.find(&is_of(StepKind::Request, id)) else { return };
        let step = line.resume(step);
        let has_failed = matches!(ended, Ended::Failed(_) | Ended::Unknown(_));
        (step.record, step.failures) = (at.id, step.failures + usize::from(has_failed));
        match ended {
            _ if step.requests.len() > 1 => {}
            Ended::Found { siblings } if siblings.len() > 1 => {
                step.set_subject(StepSubject::Siblings, at)
            }
            Ended::Failed(_) if !is_get => step.set_subject(StepSubject::PutFailed, at),
            Ended::Unknown(_) => step.set_subject(StepSubject::PutTimedOut, at),
            Ended::Failed(_) => step.set_subject(StepSubject::GetFailed, at),
            _ => {}
        }
        let is_open = |it: &Request| it.phase != Phase::Ended && step.requests.contains(&it.id);
        if !self.followed.iter().any(is_open) {
            line.cue(at);
        }
        // The last picture of a get is its repair, even if that was quicker than the response.
        if let Some(repair) = line.find(&is_of(StepKind::ReadRepair, id)) {
            let end = &mut line.resume(repair).end;
            *end = dynamo_sim::Moment::at(end.time + Duration::micros(1));
        }
    }
}

fn is_of(kind: StepKind, request: RequestId) -> impl Fn(&RunStep) -> bool {
    move |step| step.kind == kind && step.requests.contains(&request)
}

impl Request {
    /// Reads a record between the request and its last effect.
    fn follow(&mut self, line: &mut Timeline, at: &At<'_>) {
        let (id, before) = (self.id, self.phase);
        let own = line.find(&is_of(StepKind::Request, id));
        let key = own.and_then(|it| line.steps[it].key.clone());
        let is_batch = own.is_some_and(|it| line.steps[it].requests.len() > MOST_CONCURRENT);
        let own = own.filter(|it| line.steps[*it].requests.len() == 1);
        let mut advance = |from: Phase, to: Phase| {
            self.phase = if before == from { to } else { before };
            before == from
        };
        let has_cue = match (&at.record.event, noted(at.record).map(|it| it.1)) {
            (TraceEvent::MessageSent { message, .. }, _) => {
                let is_write = message.as_write().is_some();
                let is_to_replica = is_write || matches!(**message, Message::Read(_));
                is_to_replica && advance(Phase::Sent, Phase::Waiting) && is_write
            }
            (_, Some(Fact::FallbackChosen { fallback, .. })) => {
                self.fallbacks.push(*fallback);
                self.is_closed |= before == Phase::Ended && self.is_get;
                if before == Phase::Ended && !self.is_get && !is_batch {
                    let step = line.carry_on(at, StepSubject::Fallback).0;
                    (step.record, step.key) = (at.id, key);
                    if !step.requests.contains(&id) {
                        step.requests.push(id);
                    }
                }
                advance(Phase::Waiting, Phase::Ending)
            }
            (_, Some(Fact::ReadRepair { node, key, .. })) => {
                if !self.fallbacks.contains(node) && !self.has_conflict {
                    self.is_closed = false;
                    repair(line, at, id, *node).key = Some(key.clone());
                    line.cue(at);
                }
                return;
            }
            (_, Some(Fact::Conflict { .. })) => {
                self.has_conflict = true;
                false
            }
            (_, Some(_)) => {
                advance(Phase::Waiting, Phase::Ending);
                false
            }
            // A repair that is dropped must not end on the caption that announced it.
            (TraceEvent::MessageLost { sent, why: Loss::Taken }, _)
                if self.is_get
                    && at.trace.message(*sent).is_some_and(|it| it.1.as_write().is_some()) =>
            {
                if let Some(step) = line.find(&is_of(StepKind::ReadRepair, id)) {
                    let step = line.resume(step);
                    step.record = at.id;
                    step.set_subject(StepSubject::RepairLost, at);
                }
                return;
            }
            // The picture explains a message that ends at a partition or a dead node.
            (TraceEvent::MessageLost { sent, why }, _) => {
                // A step must not end on the announcement of a fallback that got nothing.
                if let Some(step) =
                    line.steps.last_mut().filter(|step| is_of(StepKind::Hint, id)(step))
                    && step.subject == StepSubject::Fallback
                    && at.trace.message(*sent).is_some_and(|(_, lost)| hint_owner(lost).is_some())
                {
                    step.record = at.id;
                }
                before != Phase::Ended && !matches!(why, Loss::Cut | Loss::ReceiverDown)
            }
            (event, _) => matches!(event, TraceEvent::OperationRetried { .. }),
        };
        match own.filter(|_| has_cue && before != Phase::Ended) {
            Some(step) => {
                line.resume(step).record = at.id;
                line.cue(at);
            }
            None if self.is_closed => {}
            None => _ = line.extend(&|it| it.requests.contains(&id)),
        }
    }
}

/// The step in which a get repairs a node.
fn repair<'a>(
    line: &'a mut Timeline,
    at: &At<'_>,
    get: RequestId,
    node: NodeId,
) -> &'a mut RunStep {
    let step = match line.find(&is_of(StepKind::ReadRepair, get)) {
        Some(index) => line.resume(index),
        None => line.open(at, StepSubject::ReadRepair),
    };
    (step.record, step.requests) = (at.id, Vec::from([get]));
    step.add_node(node);
    step
}
