//! Questions to the raw trace of a run. Nothing here uses the account of a request or its index.

use std::collections::BTreeMap;

use dynamo_core::id::Subject;
use dynamo_core::message::{MessageKind, MessageName};
use dynamo_core::{Endpoint, Fact, Message, NodeId, Operation, Outcome, RequestId};
use dynamo_explain::steps::noted;
use dynamo_sim::links::Links;
use dynamo_sim::machine::MachineState;
use dynamo_sim::trace::{Ended, EventId, Loss, Record, Started};
use dynamo_sim::{Command, Run, Time, TraceEvent};

/// A message of a request, with all its duplicates.
pub struct Sent<'a> {
    pub id: EventId,
    pub name: &'a MessageName,
    pub message: &'a Message,
    /// Each time that it was due, and the record that says so.
    pub dues: Vec<(EventId, Time)>,
    pub arrivals: Vec<EventId>,
    pub losses: Vec<(EventId, Loss)>,
}

impl Sent<'_> {
    pub fn has_arrived(&self, at: EventId) -> bool {
        self.arrivals.iter().any(|id| *id < at)
    }
}

pub struct Raw<'a> {
    pub run: &'a Run,
    pub requests: BTreeMap<RequestId, (EventId, &'a Started)>,
    pub ends: BTreeMap<RequestId, (EventId, &'a Ended)>,
    pub messages: BTreeMap<RequestId, Vec<Sent<'a>>>,
    /// Commands, starts, crashes and protocol events.
    states: Vec<(EventId, &'a Record)>,
    /// The completed reads and writes of disks.
    pub disks: Vec<(EventId, NodeId, &'a Operation, &'a Outcome)>,
}

impl<'a> Raw<'a> {
    pub fn new(run: &'a Run) -> Self {
        let (requests, ends, messages, states, disks) = Default::default();
        let (mut raw, mut originals) =
            (Raw { run, requests, ends, messages, states, disks }, BTreeMap::new());
        for (id, record) in run.trace().iter() {
            let sent = match &record.event {
                TraceEvent::OperationStarted(started) => {
                    raw.requests.insert(started.request, (id, started));
                    continue;
                }
                TraceEvent::OperationEnded { request, ended } => {
                    raw.ends.insert(*request, (id, ended));
                    continue;
                }
                TraceEvent::MessageSent { name, message, due } => {
                    if let Subject::Request(request) = name.subject {
                        let (all, dues) =
                            (raw.messages.entry(request).or_default(), vec![(id, *due)]);
                        originals.insert(id, (request, all.len()));
                        all.push(Sent {
                            id,
                            name,
                            message,
                            dues,
                            arrivals: Vec::new(),
                            losses: Vec::new(),
                        });
                    }
                    continue;
                }
                TraceEvent::DiskCompleted { asked, node, outcome } => {
                    raw.disks.push((
                        id,
                        *node,
                        run.trace().operation(*asked).expect("asked"),
                        outcome,
                    ));
                    continue;
                }
                TraceEvent::MessageCopied { original: sent, .. }
                | TraceEvent::MessageDelayed { sent, .. }
                | TraceEvent::MessageArrived { sent }
                | TraceEvent::MessageLost { sent, .. } => sent,
                TraceEvent::Noted { fact, .. } if fact.is_background() => continue,
                TraceEvent::CommandApplied { .. }
                | TraceEvent::NodeStarted { .. }
                | TraceEvent::NodeCrashed { .. }
                | TraceEvent::Noted { .. }
                | TraceEvent::ClientNoted { .. } => {
                    raw.states.push((id, record));
                    continue;
                }
                _ => continue,
            };
            let Some(&(request, index)) = originals.get(sent) else { continue };
            let sent = &mut raw.messages.get_mut(&request).expect("sent")[index];
            match record.event {
                TraceEvent::MessageArrived { .. } => sent.arrivals.push(id),
                TraceEvent::MessageLost { why, .. } => sent.losses.push((id, why)),
                TraceEvent::MessageCopied { due, .. } | TraceEvent::MessageDelayed { due, .. } => {
                    originals.insert(id, (request, index));
                    sent.dues.push((id, due));
                }
                _ => {}
            }
        }
        raw
    }

    pub fn record(&self, id: EventId) -> &'a Record {
        self.run.trace().get(id).expect("a record")
    }

    pub fn time(&self, id: EventId) -> Time {
        self.run.trace().get(id).map_or(self.run.known_until(), |record| record.moment.time)
    }

    pub fn before(&self, at: EventId) -> impl DoubleEndedIterator<Item = (EventId, &'a Record)> {
        self.states[..self.states.partition_point(|(id, _)| *id < at)].iter().copied()
    }

    pub fn facts(
        &self,
        at: EventId,
    ) -> impl DoubleEndedIterator<Item = (EventId, Endpoint, &'a Fact)> {
        self.before(at).filter_map(|(id, record)| noted(record).map(|(by, fact)| (id, by, fact)))
    }

    pub fn commands(&self, at: EventId) -> impl Iterator<Item = &'a Command> {
        self.before(at).filter_map(|(_, record)| match &record.event {
            TraceEvent::CommandApplied { command, .. } => Some(command),
            _ => None,
        })
    }

    pub fn sent(&self, request: RequestId, at: EventId) -> impl Iterator<Item = &Sent<'a>> {
        self.messages.get(&request).into_iter().flatten().filter(move |sent| sent.id < at)
    }

    /// The start of a node's running process.
    pub fn process(&self, node: NodeId, at: EventId) -> Option<EventId> {
        self.before(at).fold(None, |process, (id, record)| match record.event {
            TraceEvent::NodeStarted { boot } if boot.node == node => Some(id),
            TraceEvent::NodeCrashed { node: crashed } if crashed == node => None,
            _ => process,
        })
    }

    pub fn machine(&self, node: NodeId, at: EventId) -> MachineState {
        let mut machine = MachineState::default();
        for (_, record) in self.before(at) {
            match record.event {
                TraceEvent::CommandApplied { command: Command::Machine(of, fault), .. }
                    if of == node =>
                {
                    machine.apply(record.moment.time, fault);
                }
                TraceEvent::NodeCrashed { node: crashed } if crashed == node => machine.crash(),
                _ => {}
            }
        }
        machine
    }

    pub fn links(&self, at: EventId) -> Links {
        let mut links = Links::default();
        self.commands(at).for_each(|command| links.apply(command));
        links
    }

    /// Whether the last word of a running process on a matter is that it holds.
    pub fn holds(&self, by: Endpoint, at: EventId, sets: &dyn Fn(&Fact) -> Option<bool>) -> bool {
        let since = if let Endpoint::Node(node) = by { self.process(node, at) } else { None };
        let mut own = self.facts(at).rev().filter(|(id, of, _)| *of == by && Some(*id) > since);
        own.find_map(|(.., fact)| sets(fact)) == Some(true)
    }

    /// The responses of a node that have reached a coordinator, and whether each was empty. A
    /// coordinator responds to itself with its disk.
    pub fn responses(
        &self,
        request: RequestId,
        (node, by): (NodeId, Endpoint),
        at: EventId,
    ) -> Vec<bool> {
        let (began, started) = self.requests[&request];
        let is_get = matches!(started.access, dynamo_sim::trace::Access::Get { .. });
        let arrived = self.sent(request, at).filter(|sent| {
            (sent.name.from, sent.name.to) == (node.into(), by) && sent.has_arrived(at)
        });
        let remote = arrived.filter_map(|sent| match sent.message {
            Message::WriteAck(_) | Message::BufferedAck(_) if !is_get => Some(false),
            Message::ReadReply(reply) => Some(reply.versions.is_empty()),
            _ => None,
        });
        let span = |id| self.disks.partition_point(|disk| disk.0 < id);
        let own = self.disks[span(began)..span(at)]
            .iter()
            .filter(|disk| disk.1 == node && by == node.into());
        let own = own.filter_map(|(.., operation, outcome)| match (operation, outcome) {
            (Operation::Update { request: of, .. }, Outcome::Updated { .. }) if *of == request => {
                Some(false)
            }
            (Operation::Read { key }, Outcome::Read(found)) if is_get && *key == started.key => {
                Some(found.is_empty())
            }
            _ => None,
        });
        remote.chain(own).collect()
    }

    /// Whether a node has sent one of these kinds of messages for a request within a span.
    pub fn has_sent(
        &self,
        request: RequestId,
        node: NodeId,
        kinds: &[MessageKind],
        span: [EventId; 2],
    ) -> bool {
        self.sent(request, span[1]).any(|sent| {
            sent.id > span[0] && sent.name.from == node.into() && kinds.contains(&sent.name.kind)
        })
    }

    /// The records in which a node's disk stored a put.
    pub fn stores(
        &self,
        put: RequestId,
        node: NodeId,
        at: EventId,
    ) -> impl Iterator<Item = EventId> {
        self.disks.iter().filter_map(move |(id, of, _, outcome)| match outcome {
            Outcome::Updated { versions, .. } | Outcome::Merged { versions, .. } => {
                (*id < at && *of == node && versions.dot_of(put).is_some()).then_some(*id)
            }
            _ => None,
        })
    }

    /// The fallbacks that were chosen for a request, with their primaries.
    pub fn fallbacks(&self, request: RequestId, at: EventId) -> Vec<(NodeId, NodeId)> {
        let chosen = self.facts(at).flat_map(|(.., fact)| match fact {
            Fact::FallbackChosen { request: of, fallback, missing } if *of == request => {
                vec![(*fallback, *missing)]
            }
            Fact::Coordinates { request: of, replicas, .. } if *of == request => replicas
                .iter()
                .filter_map(|replica| Some((replica.node, replica.hint()?)))
                .collect(),
            _ => Vec::new(),
        });
        chosen.collect()
    }
}
