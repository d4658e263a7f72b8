//! What became of a message, and why a node had not responded. `None` means that the trace shows no
//! reason.

use dynamo_core::message::{MessageKind, MessageName};
use dynamo_core::{Endpoint, NodeId};
use dynamo_sim::hold::is_held;
use dynamo_sim::script::FaultKind;
use dynamo_sim::trace::EventId;

use super::past::Past;
use super::progress::is_pending;
use super::{Account, Attempt, Claim, Halt, Job, MessageObstacle, Skip, Statement, Transit};

/// Whether a message carries the request itself.
pub(super) fn is_request(kind: MessageKind) -> bool {
    use MessageKind::{Get, GetAgain, Put, PutAgain};
    matches!(kind, Get | GetAgain | Put | PutAgain)
}

/// Whether a message travels toward the replicas, and is no reply.
pub fn is_outbound(kind: MessageKind) -> bool {
    use MessageKind::{DurableWrite, Read, Write};
    is_request(kind) || matches!(kind, Read | Write | DurableWrite)
}

/// Whether a message carries the result of the request.
pub(super) fn is_response(name: &MessageName) -> bool {
    matches!(name.kind, MessageKind::GetReply | MessageKind::PutReply)
}

fn node(end: Endpoint) -> Option<NodeId> {
    if let Endpoint::Node(node) = end { Some(node) } else { None }
}

pub(super) fn halted(node: NodeId, why: Halt, proof: EventId, at: EventId) -> Statement {
    Statement { claim: Claim::Halted { node, why }, proof, at }
}

/// The statement for a record in which a disk had no room for the write.
pub(super) fn refused_write(node: NodeId, proof: EventId, at: EventId) -> Statement {
    halted(node, Halt::Fault(FaultKind::DiskFull), proof, at)
}

impl Past<'_> {
    /// The former member because of which a receiver ignores a message, and the record of its fence.
    pub(super) fn fence(self, name: &MessageName, at: EventId) -> Option<(NodeId, EventId)> {
        let to = node(name.to)?;
        let (kept, history) = self.history(to, at)?;
        let [sender, receiver] =
            [node(name.from), Some(to)].map(|end| end.filter(|end| history.is_fenced(*end)));
        let fenced = match name.kind {
            _ if is_request(name.kind) || name.kind == MessageKind::NotMine => {
                receiver.filter(|_| self.membership(to, at).ring.member(to).is_some())
            }
            _ if is_response(name) || name.kind == MessageKind::Taken => sender,
            _ => sender.or(receiver),
        };
        Some((fenced?, kept))
    }

    fn fetching(self, to: Endpoint, at: EventId) -> Option<(MessageObstacle, EventId)> {
        let since = self.fetch(node(to)?, at)?;
        let (awaited, change) = self.awaited(node(to)?, since, at);
        Some((MessageObstacle::Fetching { awaited, change }, since))
    }

    /// What keeps a message that is in flight from arriving.
    fn obstacle(self, transit: &Transit, at: EventId) -> (MessageObstacle, EventId) {
        let Transit { name: MessageName { from, to, .. }, dues, .. } = transit;
        let (due, due_record) = *dues.iter().rfind(|(_, record)| *record < at).unwrap_or(&dues[0]);
        let (link, is_due) = ((*from, *to), due <= self.time(at));
        let with = |obstacle: MessageObstacle| move |proof| (obstacle, proof);
        let down = node(*to).filter(|to| self.started(*to, at).is_none());
        let waiting = || {
            let pause =
                node(*to).and_then(|to| self.pause(to, due, at)).map(with(MessageObstacle::Paused));
            let stall = || self.block(link, false, at).map(with(MessageObstacle::Stalled));
            pause.or_else(|| self.fetching(*to, at)).or_else(stall)
        };
        let mut ends = [*from, *to].into_iter().filter_map(node);
        is_held(due)
            .then_some((MessageObstacle::Held, due_record))
            .or_else(|| is_due.then(waiting)?)
            .or_else(|| self.crash(down?, at).map(with(MessageObstacle::Down)))
            .or_else(|| self.block(link, true, at).map(with(MessageObstacle::Cut)))
            .unwrap_or_else(|| {
                let slow = ends.find(|end| self.slowdown(*end, transit.original).is_some());
                (MessageObstacle::Late { slow }, transit.sent)
            })
    }

    /// What has stopped a node since a record.
    pub(super) fn halt(self, node: NodeId, since: EventId, at: EventId) -> Option<Statement> {
        let crash = self.crash(node, at).filter(|crash| *crash > since);
        let crash = crash.map(|proof| halted(node, Halt::Fault(FaultKind::Crash), proof, at));
        crash.or_else(|| {
            Some(halted(
                node,
                Halt::Fault(FaultKind::Pause),
                self.pause(node, self.time(at), at)?,
                at,
            ))
        })
    }
}

impl Account {
    /// The first arrival of a message or of a duplicate of it.
    pub(super) fn arrival(&self, message: &Transit, at: EventId) -> Option<EventId> {
        let copies = self.messages.iter().filter(|copy| copy.original == message.original);
        copies
            .filter_map(|copy| copy.end)
            .filter(|(id, loss)| *id < at && loss.is_none())
            .min()
            .map(|it| it.0)
    }

    /// The messages that had arrived corrupted.
    pub(super) fn altered(&self, at: EventId) -> impl Iterator<Item = Statement> {
        self.messages.iter().filter_map(move |transit| {
            let MessageName { kind, from, to, .. } = transit.name;
            let has_arrived = matches!(transit.end, Some((end, None)) if end < at);
            let proof = transit.altered.filter(|_| has_arrived)?;
            Some(Statement { claim: Claim::Altered { kind, from, to }, proof, at })
        })
    }

    /// Why the receiver of a message had not processed it.
    pub(super) fn undelivered(
        &self,
        past: Past<'_>,
        message: &Transit,
        at: EventId,
    ) -> Option<Statement> {
        let MessageName { kind, from, to, .. } = message.name;
        let mut copies =
            self.messages.iter().filter(|it| it.original == message.original && it.sent < at);
        let in_flight = copies.find(|copy| copy.end.is_none_or(|(end, _)| end >= at));
        let (at, (why, proof)) = match (self.arrival(message, at), in_flight) {
            (Some(arrived), _) => {
                let fence = || {
                    past.fence(&message.name, arrived)
                        .map(|it| (MessageObstacle::Fenced(it.0), it.1))
                };
                (arrived, past.fetching(to, arrived).or_else(fence)?)
            }
            (None, Some(copy)) => (at, past.obstacle(copy, at)),
            (None, None) => (
                at,
                message.end.and_then(|(lost, why)| Some((MessageObstacle::Lost(why?), lost)))?,
            ),
        };
        Some(Statement { claim: Claim::Undelivered { kind, from, to, why }, proof, at })
    }

    /// Why a node had not finished its disk operations.
    pub(super) fn unfinished(past: Past<'_>, job: &Job, at: EventId) -> Option<Statement> {
        if let Some(refused) = job.refused.filter(|refused| *refused < at) {
            return Some(refused_write(job.node, refused, at));
        }
        let is_busy = job.done.is_none_or(|done| done >= at);
        let busy = || is_busy.then(|| halted(job.node, Halt::DiskBusy, job.first, at));
        past.halt(job.node, job.first, at).or_else(busy)
    }

    /// Why a coordinator had no response from a node that it had chosen.
    pub(super) fn silence(
        &self,
        past: Past<'_>,
        attempt: &Attempt,
        node: NodeId,
        at: EventId,
    ) -> Option<Statement> {
        use MessageKind::{BufferedAck, DurableWrite, NotMine, Read, ReadReply, Write, WriteAck};
        let (by, span) = (attempt.coordinator, attempt.began..at);
        let last = |link: (Endpoint, Endpoint), kinds: &[MessageKind]| {
            self.messages.iter().rfind(|Transit { sent, original, name, .. }| {
                sent == original
                    && span.contains(sent)
                    && (name.from, name.to) == link
                    && kinds.contains(&name.kind)
            })
        };
        let (asks, replies): (&[_], &[_]) = match self.is_get() {
            true => (&[Read], &[ReadReply, NotMine]),
            false => (&[Write, DurableWrite], &[WriteAck, BufferedAck, NotMine]),
        };
        let asked = last((by, node.into()), asks);
        let reply = last((node.into(), by), replies);
        let is_own =
            |job: &&Job| (job.node, job.coordinator) == (node, by) && span.contains(&job.first);
        let symptom = match (reply, self.jobs.iter().rfind(is_own)) {
            (Some(reply), _) if reply.name.kind == NotMine => {
                halted(node, Halt::Declined, reply.sent, at)
            }
            (Some(reply), _) => self.undelivered(past, reply, at)?,
            (None, Some(job)) => Self::unfinished(past, job, at)?,
            (None, None) => self
                .undelivered(past, asked?, at)
                .or_else(|| past.halt(node, self.arrival(asked?, at)?, at))?,
        };
        // A node that only takes its normal time is not to blame if the message was kept from it.
        let has_timed_out = attempt.contact(node).is_some_and(|contact| contact.has_timed_out);
        if has_timed_out && is_pending(&symptom.claim) {
            let mut messages = asked.into_iter().chain(reply);
            return messages.find_map(|message| self.held_up(past, message, at)).or(Some(symptom));
        }
        Some(symptom)
    }

    /// The hold or the delay of a message, if it has ended but has taken most of the time so far.
    fn held_up(&self, past: Past<'_>, message: &Transit, at: EventId) -> Option<Statement> {
        let dues = &message.dues;
        let change = dues.iter().rposition(|(_, record)| *record < at)?;
        let was_held = is_held(dues[change.checked_sub(1)?].0);
        let end = if was_held { dues[change].1 } else { self.arrival(message, at)? };
        let lost = past.time(end).since(past.time(message.sent));
        if lost <= past.time(at).since(past.time(end)) {
            return None;
        }
        self.undelivered(past, message, end)
    }

    /// Why a coordinator did not choose a primary.
    pub(super) fn avoided(
        &self,
        past: Past<'_>,
        by: Endpoint,
        node: NodeId,
        at: EventId,
    ) -> Option<Statement> {
        let wrong = Statement { claim: Claim::WrongDetector { by }, proof: at, at };
        self.skip(past, by, node, at).or_else(|| past.has_wrong_detector(by, at)?.then_some(wrong))
    }

    /// What the trace records that makes a coordinator avoid a node.
    pub(super) fn skip(
        &self,
        past: Past<'_>,
        by: Endpoint,
        node: NodeId,
        at: EventId,
    ) -> Option<Statement> {
        let is_forward = |it: &&Transit| {
            is_request(it.name.kind)
                && it.sent < at
                && (it.name.from, it.name.to) == (by, node.into())
        };
        let tried = self.messages.iter().rfind(is_forward).filter(|_| self::node(by).is_some());
        let is_honest = past.has_wrong_detector(by, at) != Some(true);
        let (why, proof) = match past.suspicion(by, node, at).filter(|_| is_honest) {
            Some(since) if past.started(node, at) > Some(since) => (Skip::StillSuspected, since),
            Some(since) => (Skip::Suspected, since),
            None if by == node.into() => {
                let refused =
                    self.jobs.iter().filter(|job| job.node == node).find_map(|job| job.refused);
                return Some(refused_write(node, refused.filter(|it| *it < at)?, at));
            }
            None => (Skip::Tried, tried?.original),
        };
        Some(Statement { claim: Claim::Skipped { by, node, why }, proof, at })
    }
}
