//! From a timeout, a suspicion, a fallback or a second coordinator back to the message or disk
//! operation that went wrong, and so to its fault.

use dynamo_core::collections::{Map, Set};
use dynamo_core::effect::Refusal;
use dynamo_core::id::{Subject, TaskKind};
use dynamo_core::{Duration, Endpoint, Fact, Message, NodeId, RequestId, Timer};
use dynamo_sim::script::MessageFault;
use dynamo_sim::trace::{EventId, Record};
use dynamo_sim::{Time, TraceEvent};

use super::faults::Link;
use super::{Known, NOW, Source, is_fenced, ring_change};
use crate::by_request::ByRequest;
use crate::model::{Flight, Reply, Round, fired, noted};

type Moment = (EventId, Time);

/// Why a put was sent to a second coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Repeat {
    /// Its client got no response in time.
    Retry,
    /// The network duplicated it.
    Copy,
    /// This node forwarded it and got no confirmation in time.
    Unconfirmed(NodeId),
    /// This coordinator reported a failure to the node that had forwarded it.
    Failed(NodeId),
    /// This coordinator had restarted when the forwarder asked it again.
    Restarted(NodeId),
}

/// What went wrong for a request.
#[derive(Clone, Debug, Default)]
pub(crate) struct Trail {
    pub(crate) lost: Vec<(Link, Source)>,
    /// The replicas that each coordinator skipped or gave up on.
    pub(crate) missed: Vec<(Endpoint, NodeId, Source)>,
    /// The nodes that rejected it because they suspected replicas, and why they did.
    rejected: Vec<(NodeId, Source)>,
    /// The first reason for another coordinator.
    repeat: Option<(Repeat, Source)>,
    /// A node has kept the put waiting for longer than a deadline, and no fault explains that.
    is_replayed: bool,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Suspicion {
    pub(crate) since: Time,
    pub(crate) cause: Option<Source>,
    /// [`NOW`] while it lasts.
    pub(crate) ended: EventId,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Trails {
    trails: ByRequest<Trail>,
    /// The last message of each task that can time out: when it was sent, and what lost it or its
    /// response, or else its delay.
    tasks: Map<(NodeId, TaskKind), (Moment, Source)>,
    /// The last delay on each link or disk that could cause a timeout: its end and length.
    delays: Map<Link, (Time, Duration)>,
    /// The last suspicion of each node by each endpoint.
    pub(crate) suspicions: Map<(Endpoint, NodeId), Suspicion>,
    /// The deadlines of the puts that nodes are coordinating, and the timers of forwarders that
    /// have their confirmation.
    running: Set<(NodeId, Timer)>,
}

fn task_of(subject: &Subject) -> Option<(NodeId, TaskKind)> {
    let Subject::Task(task) = subject else { return None };
    matches!(task.kind, TaskKind::Handoff { .. } | TaskKind::Return { .. } | TaskKind::Heartbeat(_))
        .then(|| (task.boot.node, task.kind.clone()))
}

impl Trails {
    pub(crate) fn of(&self, request: RequestId) -> Option<&Trail> {
        self.trails.get(&request)
    }

    /// Why a put may have a second coordinator. A timeout does not entitle a node to coordinate a
    /// put that it has kept past the deadline.
    pub(crate) fn repeat_of(&self, put: RequestId) -> Option<(Repeat, Source)> {
        self.of(put).filter(|it| !it.is_replayed)?.repeat
    }

    /// The replicas that a request went without, and why.
    pub(crate) fn missed(&self, request: RequestId) -> &[(Endpoint, NodeId, Source)] {
        self.of(request).map_or(&[], |it| &it.missed)
    }

    /// Whether a coordinator had a reason to pass over a node.
    pub(crate) fn may_skip(
        &self,
        of: RequestId,
        round: &Round,
        node: NodeId,
        known: &Known,
    ) -> bool {
        round.by == node.into()
            || round.has_timed_out && round.has_asked(node)
            || round.reply(node) == Some(&Reply::NotMine)
            || known.requests.forwards(of).contains(&(round.by, node))
            || self.suspicions.get(&(round.by, node)).is_some_and(|it| it.ended > round.began)
            || known.faults.wrong_detector(round.began).is_some()
    }

    /// The longest delay since this time on the links and disks that pass a test.
    fn delay(&self, since: Time, test: &dyn Fn(Endpoint) -> bool) -> Option<Source> {
        let delays =
            self.delays.iter().filter(|((from, to), it)| test(*from) && test(*to) && it.0 >= since);
        delays.map(|(_, it)| it.1).max().map(Source::Delay)
    }

    /// Why an endpoint has no response of a node.
    pub(crate) fn silence(
        &self,
        by: Endpoint,
        node: NodeId,
        about: &Subject,
        known: &Known,
    ) -> Option<Source> {
        let (faults, peer) = (&known.faults, Endpoint::from(node));
        let links = [(by, peer), (peer, by)];
        let (since, lost, last_resort) = match about {
            Subject::Request(request) => {
                let mut lost = self.of(*request).into_iter().flat_map(|it| &it.lost);
                let delays = MessageFault::Delay(Duration::ZERO);
                let delayed = || links.iter().find_map(|it| faults.tampered(*request, *it, delays));
                let lost = lost.find(|it| links.contains(&it.0)).map(|it| it.1);
                (known.requests.get(*request)?.began, lost.or_else(delayed), None)
            }
            _ => match (self.tasks.get(&task_of(about)?)?, task_of(about)?) {
                ((since, lost @ Source::Fault(_)), _) => (*since, Some(*lost), None),
                ((since, _), (by, TaskKind::Heartbeat(_))) => (*since, None, faults.clock(by, NOW)),
                // The periodic scan may follow an offer at once.
                ((since, delay), _) => (*since, None, Some(*delay)),
            },
        };
        let is_read =
            matches!(about, Subject::Request(it) if known.oracle.key_of_get(*it).is_some());
        // Members and fenced nodes ignore each other.
        let is_former = |it| is_fenced(it, known) || known.transitions.is_outside(it);
        let fence = |end| match end {
            Endpoint::Node(it) if is_former(it) => faults.departure(it),
            _ => None,
        };
        lost.or_else(|| faults.obstacle(by, peer, (since.0, NOW)))
            .or_else(|| faults.full(peer, (since.0, NOW)).filter(|_| !is_read))
            .or_else(|| fence(peer).or_else(|| fence(by)))
            .or_else(|| self.delay(since.1, &|end| end == by || end == peer))
            .or(last_resort)
    }

    /// Anything that held up a request.
    pub(crate) fn setback(&self, request: RequestId, known: &Known) -> Option<Source> {
        let lost = self.of(request).and_then(|it| it.lost.first()).map(|it| it.1);
        let silence = |by, node| self.silence(by, node, &request.into(), known);
        let (client, mut forwards) =
            (request.client.into(), known.requests.forwards(request).iter());
        lost.or(self.missed(request).first().map(|it| it.2))
            .or_else(|| forwards.find_map(|(by, to)| silence(*by, *to).or(silence(client, *to))))
            .or_else(|| self.delay(known.requests.get(request)?.began.1, &|_| true))
    }

    /// Why an endpoint treats a node as down, if it does.
    fn why_suspected(
        &self,
        by: Endpoint,
        node: NodeId,
        now: EventId,
        known: &Known,
    ) -> Option<Source> {
        known.faults.wrong_detector(now).or_else(|| {
            let suspicion = self.suspicions.get(&(by, node)).filter(|it| it.ended == NOW)?;
            // A later fault may have prolonged the suspicion.
            known.faults.obstacle(by, node.into(), (now, now)).or(suspicion.cause)
        })
    }

    fn why_rejected(&self, put: RequestId, by: NodeId) -> Option<Source> {
        self.of(put)?.rejected.iter().find(|it| it.0 == by).map(|it| it.1)
    }

    fn trail(&mut self, request: RequestId) -> &mut Trail {
        self.trails.or_insert_with(request, Trail::default)
    }

    fn miss(&mut self, request: RequestId, by: Endpoint, node: NodeId, why: Option<Source>) {
        let missed = &mut self.trail(request).missed;
        let is_new = missed.iter().all(|it| (it.0, it.1) != (by, node));
        missed.extend(why.filter(|_| is_new).map(|it| (by, node, it)));
    }

    /// A coordinator stops waiting for the replicas that have not responded.
    fn give_up(&mut self, request: RequestId, by: Endpoint, crash: Option<Source>, known: &Known) {
        let Some(round) = known.requests.round(request, by) else { return };
        for node in round.replicas().map(|it| it.node).filter(|it| round.reply(*it).is_none()) {
            let why = crash.or_else(|| self.silence(by, node, &request.into(), known));
            self.miss(request, by, node, why);
        }
    }

    fn repeat(&mut self, put: RequestId, why: Repeat, source: Option<Source>) {
        self.trail(put).repeat.get_or_insert((why, source.unwrap_or(Source::Named)));
    }

    pub(crate) fn see(&mut self, id: EventId, record: &Record, known: &Known) -> Option<()> {
        let now = record.moment.time;
        match &record.event {
            TraceEvent::MessageSent { name, message, due } => {
                self.takes((name.from, name.to), now, *due, known);
                let task = task_of(&name.subject).filter(|it| name.from == it.0.into());
                let sent = ((id, now), Source::Delay(due.since(now)));
                if let Some(task) = task {
                    self.tasks.insert(task, sent);
                }
                let (put, why) = match (&**message, name.from, name.to) {
                    (Message::PutAgain(it), Endpoint::Client(_), _) => (it.request, Repeat::Retry),
                    (Message::PutReply(it), Endpoint::Node(by), Endpoint::Node(_)) => {
                        (it.request, Repeat::Failed(by))
                    }
                    _ => return None,
                };
                self.repeat(put, why, self.setback(put, known));
            }
            TraceEvent::DiskAsked { node, due, .. } => {
                self.takes(((*node).into(), (*node).into()), now, *due, known);
            }
            TraceEvent::MessageCopied { .. } => {
                let Flight { name, message, .. } = known.io.flights.get(&id)?;
                let (Message::Put(put) | Message::PutAgain(put)) = &**message else { return None };
                let source = known.faults.copied(put.request, (name.from, name.to));
                self.repeat(put.request, Repeat::Copy, source);
            }
            TraceEvent::MessageLost { sent, why } => {
                let name = &known.io.landed.as_ref()?.name;
                let source = known.faults.lost(name, *why, (*sent, id))?;
                match name.subject {
                    Subject::Request(it) => {
                        self.trail(it).lost.push(((name.from, name.to), source))
                    }
                    _ => self.tasks.get_mut(&task_of(&name.subject)?)?.1 = source,
                }
            }
            TraceEvent::MessageArrived { .. } => {
                let flight = known.io.landed.as_ref()?;
                self.waited(flight, now, known);
                self.arrived(flight, known)?;
            }
            TraceEvent::TimerDisarmed { node, timer } => {
                self.running.remove(&(*node, *timer));
            }
            TraceEvent::NodeCrashed { node } => {
                for (_, timer) in self.running.clone().iter().filter(|it| it.0 == *node) {
                    let Timer::Deadline(put) = timer else { continue };
                    self.give_up(*put, (*node).into(), known.faults.at(id), known);
                }
                self.running.retain(|it| it.0 != *node);
                let own = self.suspicions.iter_mut().filter(|((by, _), _)| *by == (*node).into());
                own.for_each(|(_, it)| it.ended = it.ended.min(id));
            }
            event if let Some((by, timer)) = fired(event) => self.fired(by, timer, known)?,
            event => noted(event).and_then(|(by, it)| self.noted((id, now), by, it, known))?,
        }
        None
    }

    /// A response takes two messages and up to two disk operations.
    fn takes(&mut self, link: Link, now: Time, due: Time, known: &Known) {
        let (config, length) = (&known.cluster.setup().config, due.since(now));
        if length.as_micros() >= config.answer_within.min(config.deadline).as_micros() / 4 {
            let last = self.delays.entry(link).or_insert((due, length));
            *last = (*last).max((due, length));
        }
    }

    fn waited(&mut self, Flight { name, message, due, .. }: &Flight, now: Time, known: &Known) {
        let (Message::Put(put) | Message::PutAgain(put)) = &**message else { return };
        if now.since(due.1) > known.cluster.setup().config.deadline
            && known.faults.stall((name.from, name.to), (due.0, NOW)).is_none()
        {
            self.trail(put.request).is_replayed = true;
        }
    }

    fn arrived(&mut self, Flight { name, message, .. }: &Flight, known: &Known) -> Option<()> {
        let (&Subject::Request(request), Endpoint::Node(from)) = (&name.subject, name.from) else {
            return None;
        };
        let is_ignored = |by| known.cluster.memberships.of(by).history.is_fenced(from);
        match (&**message, name.to) {
            (Message::NotMine(it), by) => {
                self.miss(request, by, from, ring_change(&it.slot.key, EventId(0), known))
            }
            (Message::Taken(_), Endpoint::Node(to)) if !is_ignored(to) => {
                self.running.insert((to, Timer::Handover(request)));
            }
            (Message::PutAgain(_), Endpoint::Node(to)) => {
                known.oracle.puts.coordinator(request).filter(|it| *it == to)?;
                let crash = known.faults.outage(name.to, (known.requests.began(request), NOW))?;
                self.repeat(request, Repeat::Restarted(to), Some(crash));
            }
            _ => {}
        }
        None
    }

    fn fired(&mut self, by: Endpoint, timer: Timer, known: &Known) -> Option<()> {
        let was_running = matches!(by, Endpoint::Node(node) if self.running.remove(&(node, timer)));
        match (timer, by) {
            (Timer::Silence(it) | Timer::Deadline(it), _) => self.give_up(it, by, None, known),
            (Timer::Handover(put), Endpoint::Node(node)) if !was_running => {
                let (_, to) = known.requests.forwards(put).iter().rfind(|it| it.0 == by)?;
                let why = self.silence(by, *to, &put.into(), known)?;
                self.repeat(put, Repeat::Unconfirmed(node), Some(why));
            }
            _ => {}
        }
        None
    }

    fn noted(&mut self, now: Moment, by: Endpoint, fact: &Fact, known: &Known) -> Option<()> {
        match *fact {
            Fact::Suspected { node, ref because } => {
                let mut cause = self.silence(by, node, because, known);
                // A library waits for the result of a whole put.
                if let (Subject::Request(put), Endpoint::Client(_)) = (because, by) {
                    cause = cause.or_else(|| self.setback(*put, known));
                }
                self.suspicions.insert((by, node), Suspicion { since: now.1, cause, ended: NOW });
            }
            Fact::SuspicionCleared { node } => self.suspicions.get_mut(&(by, node))?.ended = now.0,
            Fact::Coordinates { request, ref replicas, .. } => {
                if let (Endpoint::Node(node), Some(_)) = (by, known.oracle.puts.key_of(request)) {
                    self.running.insert((node, Timer::Deadline(request)));
                }
                let round = known.requests.round(request, by)?;
                let owners = round.owners.iter().copied().filter(|it| !round.has_asked(*it));
                for node in replicas.iter().filter_map(|it| it.hint()).chain(owners) {
                    let why = (self.why_suspected(by, node, now.0, known))
                        // Otherwise it has failed as a coordinator of this put.
                        .or_else(|| self.silence(by, node, &request.into(), known))
                        .or_else(|| self.setback(request, known))
                        .or_else(|| self.why_rejected(request, node));
                    self.miss(request, by, node, why);
                }
            }
            Fact::RequestRejected {
                request,
                why: Refusal::TooFewReachable { .. } | Refusal::TooFewPrimaries { .. },
            } => {
                let (Endpoint::Node(node), key) = (by, known.oracle.puts.key_of(request)?) else {
                    return None;
                };
                let lists = known.cluster.memberships.of(node).write_lists(key);
                let mut primaries = lists.iter().flat_map(|list| list.primaries());
                let why = primaries.find_map(|it| self.why_suspected(by, *it, now.0, known))?;
                self.trail(request).rejected.push((node, why));
            }
            _ => {}
        }
        None
    }
}
