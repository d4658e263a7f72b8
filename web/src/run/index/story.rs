//! Chooses the records that get a caption, and the moments at which playback stops for them.

use dynamo_core::message::Found;
use dynamo_core::{Duration, Endpoint, Fact, Message, NodeId, RequestId, Subject};
use dynamo_scene::words::hops::{Hop, noted};
use dynamo_sim::trace::{DiskFault, Record, TraceEvent};
use dynamo_sim::{EventId, Moment, Time, Trace};

use super::RunIndex;

/// With more requests in flight than this, interleaved hops could not be followed.
const MOST_CONCURRENT: usize = 2;
/// Replies that are in flight together share a caption, if they were sent within this time.
const TOGETHER: Duration = Duration::millis(10);

/// What the choice of captions depends on.
#[derive(Clone, Debug, Default)]
pub(super) struct Narration {
    /// The scripted requests in flight.
    open: Vec<Open>,
    /// The first command at the latest time that has one.
    act: Option<(EventId, Time)>,
    /// The nodes that have lost data and not started since.
    damaged: Vec<NodeId>,
    /// The nodes whose anti-entropy exchange has not sent a key yet, and whether its roots differ.
    comparing: Vec<(NodeId, bool)>,
}

#[derive(Clone, Debug)]
struct Open {
    request: RequestId,
    /// The hop whose messages get the next caption.
    next: Hop,
    /// The caption of its latest replies, and until when further ones join it.
    replies: Option<(EventId, Time)>,
}

impl RunIndex {
    /// Extends the story by a record. True if the record gets a caption.
    pub(super) fn narrate(&mut self, trace: &Trace, id: EventId, record: &Record) -> bool {
        // Each of them must see every record.
        let reasons = [
            self.follow_request(trace, id, record),
            self.follow_repair(id, record),
            self.is_event(trace, record),
        ];
        let has_caption = reasons.contains(&true);
        if has_caption {
            self.add_caption(trace, id, record);
        } else {
            self.include_send(trace, record);
        }
        if let TraceEvent::CommandApplied { .. } = &record.event {
            let (narration, time) = (&mut self.narration, record.moment.time);
            narration.act = narration.act.filter(|(_, at)| *at == time).or(Some((id, time)));
        }
        has_caption
    }

    fn add_caption(&mut self, trace: &Trace, id: EventId, record: &Record) {
        // A command can interrupt a node's step, whose remaining records then follow it in the
        // trace. The user saw those before acting, so the command keeps the last word.
        if let Some((act, time)) = self.narration.act
            && time == record.moment.time
            && record.cause.is_some_and(|cause| cause < act)
        {
            let is_from_act = |id: EventId| {
                id == act
                    || trace
                        .get(id)
                        .is_some_and(|it| id > act && it.cause.is_none_or(|it| it >= act))
            };
            let later = self.story.iter().rev().take_while(|(_, id)| is_from_act(*id)).count();
            let at = self.story.len() - later;
            let moment = self.story.get(at).map_or(record.moment, |(moment, _)| *moment);
            return self.story.insert(at, (moment, id));
        }
        // With W = 1 the quorum is reached with the last write, which would hide the caption of
        // the writes.
        if let Some((moment, last)) = self.story.last_mut().filter(|it| it.0 == record.moment)
            && let Some(last @ Record { event: TraceEvent::MessageSent { .. }, .. }) =
                trace.get(*last)
        {
            *moment = last.moment.max(Moment::at(moment.time));
        }
        self.story.push((record.moment, id));
    }

    /// Moves the last stop behind a message that its caption announces, so that it is drawn there.
    fn include_send(&mut self, trace: &Trace, record: &Record) {
        if let TraceEvent::MessageSent { name, .. } = &record.event
            && matches!(name.subject, Subject::Request(_))
            && let Some(&(stop, last)) = self.story.last()
            && stop.time == record.moment.time
            && (record.cause == Some(last)
                || trace.get(last).is_some_and(|it| it.cause == record.cause))
        {
            let shown_together = self.story.iter_mut().rev().take_while(|it| it.0 == stop);
            shown_together.for_each(|(moment, _)| *moment = record.moment);
        }
    }

    /// Follows the scripted requests. True for a hop that gets a caption.
    fn follow_request(&mut self, trace: &Trace, id: EventId, record: &Record) -> bool {
        let fact = noted(record).map(|(_, fact)| fact);
        let (request, hop) = match fact {
            Some(
                Fact::Coordinates { request, .. }
                | Fact::SeemsDown { because: Subject::Request(request), .. },
            ) => (*request, None),
            _ => match Hop::of(record) {
                Some((request, hop)) => (request, Some(hop)),
                None => return false,
            },
        };
        if !self.is_scripted(request) {
            return false;
        }
        let open = &mut self.narration.open;
        match &record.event {
            TraceEvent::OperationStarted(_) => {
                open.push(Open { request, next: Hop::Request, replies: None });
            }
            TraceEvent::OperationEnded { .. } => open.retain(|it| it.request != request),
            _ => {}
        }
        let is_followed = open.len() <= MOST_CONCURRENT;
        let state = open.iter_mut().find(|it| it.request == request);
        match (&record.event, fact, state) {
            (_, Some(Fact::Coordinates { .. }), state) => {
                state.into_iter().for_each(|it| it.next = Hop::Replicas);
                false
            }
            (_, Some(Fact::SeemsDown { .. }), state) => {
                is_followed && state.is_some_and(|it| it.next != Hop::Response)
            }
            (_, Some(Fact::StandsIn { missing, .. }), state) => {
                state
                    .into_iter()
                    .filter(|it| it.next == Hop::Replicas)
                    .for_each(|it| it.next = Hop::Replies);
                // The caption of the fallback includes the suspicion.
                let is_same_step = |it: &&Record| it.cause == record.cause;
                let step =
                    self.story.iter().rev().map_while(|it| trace.get(it.1).filter(is_same_step));
                let suspicion = step.map(noted).position(
                    |it| matches!(it, Some((_, Fact::SeemsDown { node, .. })) if node == missing),
                );
                if let Some(back) = suspicion {
                    self.story.remove(self.story.len() - 1 - back);
                }
                true
            }
            (TraceEvent::MessageSent { due, .. }, _, Some(state)) if hop == Some(state.next) => {
                let time = record.moment.time;
                state.next = Hop::Replies;
                if is_followed && hop == Some(Hop::Replies) {
                    let earlier = state.replies.filter(|(_, until)| time < *until);
                    state.replies =
                        Some((id, earlier.map_or((*due).min(time + TOGETHER), |it| it.1)));
                    let is_earlier =
                        |it: &(Moment, EventId)| earlier.is_some_and(|(id, _)| id == it.1);
                    if self.story.last().is_some_and(is_earlier) {
                        self.story.pop();
                    }
                }
                is_followed
            }
            (TraceEvent::MessageSent { .. }, ..) => false,
            (_, Some(_), state) if hop == Some(Hop::Response) => {
                state.into_iter().for_each(|it| it.next = Hop::Response);
                true
            }
            (_, Some(_), _) => {
                if hop == Some(Hop::Forward) && is_followed {
                    self.forwarded.insert(request);
                }
                is_followed
            }
            _ => true,
        }
    }

    /// Follows data loss and anti-entropy. True for a step of a repair that gets a caption.
    fn follow_repair(&mut self, id: EventId, record: &Record) -> bool {
        let Narration { damaged, comparing, .. } = &mut self.narration;
        match &record.event {
            TraceEvent::DiskChanged {
                node,
                fault: DiskFault::Wiped | DiskFault::Restored | DiskFault::Outdated,
                slots,
            } if !slots.is_empty() => damaged.push(*node),
            TraceEvent::NodeStarted { boot } if damaged.contains(&boot.node) => {
                damaged.retain(|node| *node != boot.node);
                self.lossy_starts.push((record.moment.time, boot.node));
            }
            TraceEvent::Noted { node, fact: Fact::ExchangeBegun { .. } } => {
                comparing.retain(|(other, _)| other != node);
                comparing.push((*node, false));
            }
            TraceEvent::MessageSent { name, message, .. } => {
                let (Endpoint::Node(from), Endpoint::Node(to)) = (name.from, name.to) else {
                    return false;
                };
                let awaited = match &**message {
                    Message::Hashes(it) if matches!(&it.found, Found::Below(it) if !it.is_empty()) => {
                        (to, false)
                    }
                    Message::Mend(_) => (from, true),
                    _ => return false,
                };
                let Some(at) = comparing.iter().position(|it| *it == awaited) else { return false };
                if !comparing.swap_remove(at).1 {
                    comparing.push((to, true));
                    self.repairs.push(Repair { id, moment: record.moment, nodes: [to, from] });
                }
                // Under a workload, trees differ all the time.
                return self.loads.at(record.moment).is_none();
            }
            _ => {}
        }
        false
    }

    /// Whether a record has a caption regardless of what came before.
    fn is_event(&self, trace: &Trace, record: &Record) -> bool {
        match &record.event {
            TraceEvent::Noted { fact: Fact::ReadRepair { request, .. }, .. } => {
                self.is_scripted(*request)
            }
            // A workload causes these all the time. The health chart counts them.
            TraceEvent::Noted {
                fact:
                    Fact::HintKept { .. }
                    | Fact::HintDelivered { .. }
                    | Fact::HintForgotten { .. }
                    | Fact::KeyRepaired { .. }
                    | Fact::TombstoneReaped { .. }
                    | Fact::NoRoom,
                ..
            } => self.loads.at(record.moment).is_none(),
            TraceEvent::Noted { fact, .. } => matches!(
                fact,
                Fact::SectorBroken { .. }
                    | Fact::ChangeHeard { .. }
                    | Fact::ChangeInEffect { .. }
                    | Fact::ChangeRefused { .. }
                    | Fact::RangesGiven { .. }
                    | Fact::RingFetched { .. }
            ),
            TraceEvent::NodeStarted { .. } => record.moment.time > Time::ZERO,
            TraceEvent::NodeCrashed { .. }
            | TraceEvent::DiskChanged { .. }
            | TraceEvent::CommandRefused { .. } => true,
            TraceEvent::CommandApplied { command, .. } => !command.is_told_by_its_effects(),
            TraceEvent::MessageLost { sent, .. } => trace.message(*sent).is_some_and(
                |(name, _)| matches!(name.subject, Subject::Request(it) if self.is_scripted(it)),
            ),
            _ => false,
        }
    }
}

/// An anti-entropy exchange that found a difference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Repair {
    /// The record in which the peer reported that the roots differ.
    pub id: EventId,
    /// When it did.
    pub moment: Moment,
    /// The node that began the exchange, and its peer.
    pub nodes: [NodeId; 2],
}
