//! Selects the events of a trace that the diagram draws.

use std::ops::Range;

use dynamo_core::id::Subject;
use dynamo_core::storage::Removal;
use dynamo_core::{
    Endpoint, Fact, Key, NodeId, Operation, Outcome, RequestId, Slot, Store, Versions,
};
use dynamo_explain::source::Source;
use dynamo_sim::machine::MachineFault;
use dynamo_sim::trace::{EventId, Loss, Record};
use dynamo_sim::{Command, Time, TraceEvent, View};

/// Which messages are drawn.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Scope {
    /// The messages of the focused key, including its repairs.
    Key,
    /// All but the periodic ones.
    Keys,
    /// Gossip, pings and tree comparisons too.
    Everything,
}

#[derive(PartialEq)]
pub(crate) enum Kind {
    Send,
    /// The message that this record sent arrives or is lost.
    Arrive(EventId, Option<Loss>),
    Begin(RequestId),
    End(RequestId),
    /// A coordinator has met its quorum, or has given up.
    Quorum(RequestId, bool),
    /// A replica or a hint has these versions from here on.
    Store(Store, Versions),
    Down(bool),
    Slow(u16),
    Command,
}

pub(crate) struct Event {
    pub id: EventId,
    pub time: Time,
    /// Where it happens, and the other end if it is a message.
    pub ends: [Endpoint; 2],
    pub kind: Kind,
    /// The index of the other end of its message or request. A quorum has its request's beginning.
    pub pair: Option<usize>,
    /// Whether a page can begin here without dividing a request.
    pub is_break: bool,
}

/// The events of a part of a trace.
#[derive(Default)]
pub struct Events {
    pub(crate) all: Vec<Event>,
    /// The number of events that only give the state at the start.
    pub(super) initial: usize,
    open_requests: usize,
}

impl Events {
    /// Reads a range of records. `before` is the state at its start.
    pub fn read(
        source: &Source<'_>,
        scope: Scope,
        before: Option<&View>,
        range: Range<usize>,
    ) -> Self {
        let (mut it, at) = (Events::default(), (EventId(0), Time::ZERO));
        for (node, state) in before.iter().flat_map(|it| it.nodes.iter()) {
            it.push(at, [(*node).into(); 2], Kind::Down(!state.is_up()), None);
            it.push(at, [(*node).into(); 2], Kind::Slow(state.machine.slow), None);
            for (slot, versions) in state.disk.iter() {
                it.store(source, at, *node, slot, Some(versions));
            }
        }
        it.initial = it.all.len();
        for (id, record) in source.trace.iter_from(range.start).take(range.len()) {
            it.see(source, scope, id, record);
        }
        it
    }

    /// The number of events among the first records of the trace.
    pub(crate) fn count_before(&self, records: usize) -> usize {
        self.all.partition_point(|it| (it.id.0 as usize) < records)
    }

    fn push(&mut self, at: (EventId, Time), ends: [Endpoint; 2], kind: Kind, pair: Option<usize>) {
        let is_break = self.open_requests == 0
            && matches!(kind, Kind::Begin(_) | Kind::Down(_) | Kind::Slow(_) | Kind::Command);
        if let (Some(first), Kind::Arrive(..) | Kind::End(_)) = (pair, &kind) {
            self.all[first].pair = Some(self.all.len());
        }
        match kind {
            Kind::Begin(_) => self.open_requests += 1,
            Kind::End(_) if pair.is_some() => {
                self.open_requests = self.open_requests.saturating_sub(1)
            }
            _ => {}
        }
        self.all.push(Event { id: at.0, time: at.1, ends, kind, pair, is_break });
    }

    fn store(
        &mut self,
        source: &Source<'_>,
        at: (EventId, Time),
        node: NodeId,
        slot: &Slot,
        versions: Option<&Versions>,
    ) {
        if source.letters.is_about(&slot.key) {
            let versions = versions.cloned().unwrap_or_default();
            self.push(at, [node.into(); 2], Kind::Store(slot.store, versions), None);
        }
    }

    fn see(
        &mut self,
        source: &Source<'_>,
        scope: Scope,
        id: EventId,
        record: &Record,
    ) -> Option<()> {
        let (trace, at) = (source.trace, (id, record.moment.time));
        let has_key = |key: &Key| scope != Scope::Key || source.letters.is_about(key);
        let begin = |request| self.all.iter().rposition(|it| it.kind == Kind::Begin(request));
        let message = |sent| {
            let (name, message) = trace.message(sent)?;
            let is_drawn = match (scope, message.key(), &name.subject) {
                (Scope::Everything, ..) => true,
                (Scope::Keys, ..) => !message.is_background(),
                (_, Some(key), _) => has_key(key) && !name.kind.is_background(),
                (_, _, Subject::Request(request)) => begin(*request).is_some(),
                _ => false,
            };
            is_drawn.then_some([name.from, name.to])
        };
        let arrival = |sent, loss| {
            let [from, to] = message(sent)?;
            Some((
                [to, from],
                Kind::Arrive(sent, loss),
                self.all.binary_search_by_key(&sent, |it| it.id).ok(),
            ))
        };
        let of_request = |end: Endpoint, request, kind| {
            let begin = begin(request);
            (begin.is_some() || scope != Scope::Key).then_some(([end; 2], kind, begin))
        };
        let quorum = |end, fact: &Fact| match *fact {
            Fact::QuorumMet { request, .. } => {
                of_request(end, request, Kind::Quorum(request, true))
            }
            Fact::QuorumMissed { request, .. } | Fact::QuorumUnreachable { request, .. } => {
                of_request(end, request, Kind::Quorum(request, false))
            }
            _ => None,
        };
        let local = |node: NodeId, kind| ([node.into(); 2], kind, None);
        let (ends, kind, pair) = match &record.event {
            TraceEvent::MessageSent { .. } | TraceEvent::MessageCopied { .. } => {
                (message(id)?, Kind::Send, None)
            }
            TraceEvent::MessageArrived { sent } => arrival(*sent, None)?,
            TraceEvent::MessageLost { sent, why } => arrival(*sent, Some(*why))?,
            TraceEvent::OperationStarted(it) if has_key(&it.key) => {
                ([it.request.client.into(); 2], Kind::Begin(it.request), None)
            }
            TraceEvent::OperationEnded { request, .. } => {
                of_request(request.client.into(), *request, Kind::End(*request))?
            }
            TraceEvent::Noted { node, fact } => quorum((*node).into(), fact)?,
            TraceEvent::ClientNoted { client, fact } => quorum((*client).into(), fact)?,
            TraceEvent::NodeCrashed { node } => local(*node, Kind::Down(true)),
            TraceEvent::NodeStarted { boot } if at.1 > Time::ZERO || !self.all.is_empty() => {
                local(boot.node, Kind::Down(false))
            }
            TraceEvent::CommandApplied { command, .. } => match command {
                Command::Machine(node, MachineFault::Slow(factor)) => {
                    local(*node, Kind::Slow(*factor))
                }
                Command::Message(..) | Command::Link(_) | Command::Workload(_) => return None,
                _ if command.is_told_by_its_effects() => return None,
                // A command crosses all lines, and no node has the number 0.
                _ => local(NodeId(0), Kind::Command),
            },
            TraceEvent::DiskCompleted { asked, node, outcome } => {
                let (slot, versions) = match (trace.operation(*asked)?, outcome) {
                    (Operation::Update { slot, .. }, Outcome::Updated { versions, .. })
                    | (
                        Operation::Merge { slot, .. },
                        Outcome::Merged { versions, changed: true },
                    ) => (slot, Some(versions)),
                    (Operation::Remove { slot, .. }, Outcome::Removal(Removal::Removed)) => {
                        (slot, None)
                    }
                    _ => return None,
                };
                self.store(source, at, *node, slot, versions);
                return None;
            }
            TraceEvent::DiskChanged { node, slots, .. } => {
                for (slot, versions) in slots {
                    self.store(source, at, *node, slot, versions.as_ref());
                }
                return None;
            }
            _ => return None,
        };
        self.push(at, ends, kind, pair);
        Some(())
    }
}
