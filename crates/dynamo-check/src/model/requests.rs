//! For each request, which replicas its coordinators asked and heard.

use dynamo_core::collections::Set;
use dynamo_core::id::Subject;
use dynamo_core::message::MessageKind::{
    BufferedAck, Get, GetAgain, Put, PutAgain, Read, WriteAck,
};
use dynamo_core::ring::{Replica, Role};
use dynamo_core::{
    Endpoint, Fact, Message, NodeId, RequestId, Shared, Store, Strictness, Timer, Versions, Zone,
};
use dynamo_sim::trace::{Ended, EventId, Record};
use dynamo_sim::{Time, TraceEvent};

use super::{Flight, Io, Reply, Transitions};
use crate::by_request::ByRequest;
use crate::cluster::Cluster;
use crate::oracle::Oracle;

/// A request, its coordinator and the event in which that chose the replicas.
type Plan = (RequestId, Endpoint, EventId);

/// The parts of the model that have already seen an event.
pub(crate) struct State<'a> {
    pub(crate) io: &'a Io,
    pub(crate) oracle: &'a Oracle,
    pub(crate) cluster: &'a Cluster,
    pub(crate) transitions: &'a Transitions,
}

/// What one coordinator did for a request.
#[derive(Clone, Debug)]
pub(crate) struct Round {
    pub(crate) by: Endpoint,
    pub(crate) began: EventId,
    /// Each replica with the decision to ask it. A node has two roles if the ring changed.
    pub(crate) asked: Vec<(Replica, EventId)>,
    /// The responses that reached the coordinator, its own disk's included.
    pub(crate) responses: Vec<(NodeId, Reply, EventId)>,
    /// The primaries on every ring that a coordinating node used.
    pub(crate) owners: Set<NodeId>,
    /// The primaries that have stored the put for it, even if their acknowledgement was lost.
    pub(crate) stored: Vec<(NodeId, EventId)>,
    /// The nodes that were gone when the read reached them. They may have joined again since.
    pub(crate) gone: Vec<NodeId>,
    /// When the coordinator concluded that it had a quorum.
    pub(crate) decided: Option<EventId>,
    pub(crate) has_timed_out: bool,
    pub(crate) is_overdue: bool,
    /// Whether membership changes did not wait for the coordinator, so that its ring may be outdated.
    pub(crate) is_outside: bool,
    /// Whether a member chose the replicas once, on a single ring.
    pub(crate) is_simple: bool,
}

impl Round {
    fn new(by: Endpoint, began: EventId) -> Self {
        let (asked, responses, owners, stored, gone, decided) = Default::default();
        let (has_timed_out, is_overdue, is_outside, is_simple) = Default::default();
        Round {
            by,
            began,
            asked,
            responses,
            owners,
            stored,
            gone,
            decided,
            has_timed_out,
            is_overdue,
            is_outside,
            is_simple,
        }
    }

    pub(crate) fn replicas(&self) -> impl Iterator<Item = Replica> {
        self.asked.iter().map(|(replica, _)| *replica)
    }

    pub(crate) fn has_asked(&self, node: NodeId) -> bool {
        self.replicas().any(|it| it.node == node)
    }

    /// The first response of a node. `not-mine` gives way to a later one.
    pub(crate) fn reply(&self, node: NodeId) -> Option<&Reply> {
        let replies = self.responses.iter().filter(|(from, ..)| *from == node);
        replies.map(|(_, reply, _)| reply).min_by_key(|it| **it == Reply::NotMine)
    }

    /// What a node returned first.
    pub(crate) fn read(&self, node: NodeId) -> Option<&Versions> {
        if let Reply::Read(versions) = self.reply(node)? { Some(versions) } else { None }
    }

    /// The replicas that had stored or returned the key when the coordinator decided.
    pub(crate) fn quorum(&self) -> impl Iterator<Item = Replica> {
        self.replicas().filter(|replica| {
            self.responses.iter().any(|(from, reply, at)| {
                let is_in_time = self.decided.is_none_or(|it| *at < it);
                *from == replica.node && *reply != Reply::NotMine && is_in_time
            })
        })
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Request {
    pub(crate) began: (EventId, Time),
    pub(crate) rounds: Vec<Round>,
    /// Each client or node that sent the request on, with the node that it chose.
    forwards: Vec<(Endpoint, NodeId)>,
    /// A node that took part although membership changes do not wait for it.
    pub(crate) outsider: Option<NodeId>,
    /// The zones in which its local quorum was counted, one for each attempt.
    zones: Set<Zone>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Requests {
    all: ByRequest<Shared<Request>>,
    /// The round that the last event gave a response.
    pub(crate) responded: Option<(RequestId, Endpoint)>,
    /// The request whose zones or stored replicas the last event may have changed.
    pub(crate) changed: Option<RequestId>,
}

impl Requests {
    pub(crate) fn get(&self, request: RequestId) -> Option<&Request> {
        self.all.get(&request).map(Shared::as_ref)
    }

    pub(crate) fn began(&self, request: RequestId) -> EventId {
        self.get(request).map_or(EventId(0), |it| it.began.0)
    }

    pub(crate) fn forwards(&self, request: RequestId) -> &[(Endpoint, NodeId)] {
        self.get(request).map_or(&[], |it| &it.forwards)
    }

    pub(crate) fn rounds(&self, request: RequestId) -> &[Round] {
        self.get(request).map_or(&[], |it| &it.rounds)
    }

    pub(crate) fn round(&self, request: RequestId, by: Endpoint) -> Option<&Round> {
        self.rounds(request).iter().find(|it| it.by == by)
    }

    /// The zone of a local quorum, unless its attempts were in several zones.
    pub(crate) fn zone(&self, request: RequestId) -> Option<&Zone> {
        let zones = &self.get(request)?.zones;
        zones.iter().next().filter(|_| zones.len() == 1)
    }

    fn edit(&mut self, request: RequestId, by: Endpoint) -> Option<&mut Round> {
        Shared::make_mut(self.all.get_mut(&request)?).rounds.iter_mut().find(|it| it.by == by)
    }

    pub(crate) fn see(&mut self, id: EventId, record: &Record, state: &State) -> Option<()> {
        self.responded = None;
        self.changed = None;
        let (task, landed) = (|| state.io.disks.get(&id), state.io.landed.as_ref());
        match &record.event {
            TraceEvent::OperationStarted(started) => {
                let (began, (rounds, forwards, outsider, zones)) =
                    ((id, record.moment.time), Default::default());
                let request = Request { began, rounds, forwards, outsider, zones };
                self.all.insert(started.request, Shared::new(request));
            }
            // A removal does not wait for the writes that the removed node coordinates.
            TraceEvent::OperationEnded { request, ended: Ended::Stored } => {
                let it = Shared::make_mut(self.all.get_mut(request)?);
                it.outsider = it.outsider.or(it.rounds.iter().find_map(|it| outside(it.by, state)));
            }
            TraceEvent::MessageSent { name, .. } => {
                let Subject::Request(request) = name.subject else { return None };
                match (name.kind, name.from, name.to) {
                    (Put | PutAgain | Get | GetAgain, by, Endpoint::Node(to)) => {
                        Shared::make_mut(self.all.get_mut(&request)?).forwards.push((by, to));
                    }
                    (WriteAck | BufferedAck, Endpoint::Node(node), by) => {
                        self.stored(request, by, (node, id), state)
                    }
                    _ => {}
                }
            }
            TraceEvent::MessageArrived { .. } => {
                let Flight { name, message, .. } = landed?;
                if let (Read, Subject::Request(of), Endpoint::Node(to)) =
                    (name.kind, &name.subject, name.to)
                    && state.transitions.is_gone(to)
                {
                    self.edit(*of, name.from)?.gone.push(to);
                }
                let reply = match &**message {
                    Message::WriteAck(_) | Message::BufferedAck(_) => Reply::Stored,
                    Message::ReadReply(reply) => Reply::Read(reply.versions.clone()),
                    Message::NotMine(_) => Reply::NotMine,
                    _ => return None,
                };
                if let (Subject::Request(of), Endpoint::Node(from)) = (&name.subject, name.from) {
                    self.respond(*of, name.to, (from, reply, id));
                }
            }
            &TraceEvent::DiskCompleted { node, .. } => {
                self.stored(task()?.request?, node.into(), (node, id), state)
            }
            &TraceEvent::DiskAnswered { node, .. } => {
                self.respond(task()?.request?, node.into(), (node, task()?.reply.clone()?, id));
            }
            event if let Some((by, timer)) = fired(event) => match timer {
                Timer::Silence(of) => self.edit(of, by)?.has_timed_out = true,
                Timer::Deadline(of) => self.edit(of, by)?.is_overdue = true,
                _ => {}
            },
            event => match noted(event)? {
                (by, Fact::Coordinates { request, replicas, .. }) => {
                    self.coordinates((*request, by, id), replicas, state)?
                }
                (by, &Fact::FallbackChosen { request, fallback: node, missing }) => {
                    let replica = Replica { node, role: Role::Fallback { missing } };
                    self.edit(request, by)?.asked.push((replica, id));
                }
                (by, Fact::QuorumMet { request, .. } | Fact::NotFound { request, .. }) => {
                    let round = self.edit(*request, by)?;
                    round.decided = Some(id);
                    round.is_simple &= !is_moving(by, state);
                }
                _ => {}
            },
        }
        None
    }

    fn respond(&mut self, request: RequestId, by: Endpoint, response: (NodeId, Reply, EventId)) {
        self.responded =
            self.edit(request, by).map(|it| it.responses.push(response)).and(Some((request, by)));
    }

    fn stored(&mut self, put: RequestId, by: Endpoint, ack: (NodeId, EventId), state: &State) {
        let oracle = state.oracle;
        let Some(key) = oracle.puts.key_of(put) else { return };
        self.changed = Some(put);
        let has_it = oracle.puts.is_covered(put, &oracle.puts_at(key, &(ack.0, Store::Main)));
        if let Some(round) = self.edit(put, by).filter(|it| has_it && it.owners.contains(&ack.0)) {
            round.stored.extend((!state.transitions.is_gone(ack.0)).then_some(ack));
        }
    }

    fn coordinates(&mut self, (of, by, id): Plan, asked: &[Replica], state: &State) -> Option<()> {
        self.changed = Some(of);
        let (started, request) = (state.oracle.operation(of)?, self.all.get_mut(&of)?);
        let (request, transitions) = (Shared::make_mut(request), state.transitions);
        let is_get = state.oracle.key_of_get(of).is_some();
        let is_former =
            |it: &NodeId| transitions.is_orphaned() || is_get && transitions.is_removed(*it);
        let former = asked.iter().map(|it| it.node).find(is_former);
        request.outsider = request.outsider.or(outside(by, state)).or(former);
        match by {
            _ if started.strictness != Strictness::Local => {}
            Endpoint::Node(_) => request.zones.extend(state.cluster.zone_of(by).cloned()),
            // A library without a zone takes it from its own ring, which may be outdated.
            Endpoint::Client(_) => {
                let zones = asked.iter().filter_map(|it| transitions.membership().zone_of(it.node));
                request.zones.extend(zones.cloned());
            }
        }
        let is_first = request.rounds.iter().all(|it| it.by != by);
        let is_simple = is_first && request.outsider.is_none() && !is_moving(by, state);
        request.rounds.extend(is_first.then(|| Round::new(by, id)));
        let round = self.edit(of, by)?;
        let new = asked.iter().filter(|new| round.replicas().all(|it| it != **new));
        round.asked.extend(new.map(|it| (*it, id)).collect::<Vec<_>>());
        (round.decided, round.is_simple) = (None, is_simple);
        round.is_outside |= transitions.is_orphaned() || outside(by, state).is_some();
        let Endpoint::Node(node) = by else { return None };
        round.owners.extend(state.cluster.memberships.owners(node, &started.key));
        None
    }
}

/// The timer that fired at a node or a client library.
pub(crate) fn fired(event: &TraceEvent) -> Option<(Endpoint, Timer)> {
    match *event {
        TraceEvent::TimerFired { node, timer } => Some((node.into(), timer)),
        TraceEvent::ClientTimerFired { client, timer } => Some((client.into(), timer)),
        _ => None,
    }
}

/// The protocol event that a node or a client library reports.
pub(crate) fn noted(event: &TraceEvent) -> Option<(Endpoint, &Fact)> {
    match event {
        TraceEvent::Noted { node, fact } => Some(((*node).into(), fact)),
        TraceEvent::ClientNoted { client, fact } => Some(((*client).into(), fact)),
        _ => None,
    }
}

fn outside(by: Endpoint, state: &State) -> Option<NodeId> {
    let Endpoint::Node(node) = by else { return None };
    state.transitions.is_outside(node).then_some(node)
}

/// Whether a coordinator may write to several rings.
fn is_moving(by: Endpoint, state: &State) -> bool {
    let is_pending = |node| state.cluster.memberships.of(node).pending.is_some();
    matches!(by, Endpoint::Node(it) if state.io.is_switching(it) || is_pending(it))
}
