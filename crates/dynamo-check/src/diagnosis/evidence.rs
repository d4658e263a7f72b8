//! The parts of a trace that a diagnosis needs: the faults, and how the requests of one key went.

use alloc::vec::Vec;

use dynamo_core::collections::{Map, Set};
use dynamo_core::{Endpoint, Fact, Key, Message, NodeId, RequestId, Store, Subject};
use dynamo_sim::links::Links;
use dynamo_sim::machine::MachineFault;
use dynamo_sim::script::Setting;
use dynamo_sim::trace::{DiskFault, Loss};
use dynamo_sim::{Command, EventId, Record, Trace, TraceEvent};

/// A coordinator's decision to use a fallback node.
#[derive(Clone, Copy)]
pub(super) struct Fallback {
    pub event: EventId,
    pub node: NodeId,
    pub primary: NodeId,
}

/// How one request went.
#[derive(Clone, Default)]
pub(super) struct Trail {
    pub coordinator: Option<NodeId>,
    /// The last decision to coordinate it.
    pub coordinated: Option<EventId>,
    pub primaries: Set<NodeId>,
    pub fallbacks: Vec<Fallback>,
    /// The nodes whose responses made up its quorum.
    pub quorum: Set<NodeId>,
    is_decided: bool,
    /// All its messages.
    pub messages: Vec<EventId>,
    /// Those that have not arrived, with their receivers.
    pub undelivered: Map<EventId, Endpoint>,
}

/// What had happened before an event.
pub(super) struct Evidence<'a> {
    trace: &'a Trace,
    pub trails: Map<RequestId, Trail>,
    /// All commands other than requests.
    pub commands: Vec<(EventId, Command)>,
    crashes: Vec<(EventId, NodeId)>,
    ring_fetches: Vec<(EventId, NodeId)>,
    /// The faults that changed the key on a disk.
    pub disk_faults: Vec<(EventId, NodeId, Store)>,
    /// The first node that garbage-collected a tombstone of the key.
    pub collected: Option<EventId>,
    /// The loss of each message that was lost.
    pub losses: Map<EventId, (EventId, Loss)>,
}

impl<'a> Evidence<'a> {
    /// Reads this many records.
    pub fn of(trace: &'a Trace, key: Option<&Key>, records: usize) -> Self {
        let mut evidence = Evidence {
            trace,
            trails: Map::new(),
            commands: Vec::new(),
            crashes: Vec::new(),
            ring_fetches: Vec::new(),
            disk_faults: Vec::new(),
            collected: None,
            losses: Map::new(),
        };
        trace.show(0, records, |id, record| evidence.see(id, record, key));
        evidence
    }

    fn see(&mut self, id: EventId, record: &Record, key: Option<&Key>) {
        match &record.event {
            TraceEvent::CommandApplied { command, .. } if command.request().is_none() => {
                self.commands.push((id, command.clone()));
            }
            TraceEvent::NodeCrashed { node } => self.crashes.push((id, *node)),
            TraceEvent::DiskChanged { node, fault, slots } if *fault != DiskFault::Finished => {
                let slots = slots.iter().filter(|(slot, _)| Some(&slot.key) == key);
                self.disk_faults.extend(slots.map(|(slot, _)| (id, *node, slot.store)));
            }
            TraceEvent::OperationStarted(started) if Some(&started.key) == key => {
                self.trails.insert(started.request, Trail::default());
            }
            TraceEvent::MessageSent { name, .. } => {
                if let Some(trail) = self.trail(&name.subject) {
                    trail.messages.push(id);
                    trail.undelivered.insert(id, name.to);
                }
            }
            TraceEvent::MessageLost { sent, why } => {
                self.losses.insert(*sent, (id, *why));
            }
            TraceEvent::MessageArrived { sent } => {
                let Some((name, message)) = self.trace.message(*sent) else { return };
                let Some(trail) = self.trail(&name.subject) else { return };
                trail.undelivered.remove(sent);
                let is_response = matches!(
                    message,
                    Message::WriteAck(_) | Message::BufferedAck(_) | Message::ReadReply(_)
                );
                if let (true, Endpoint::Node(node)) = (is_response && !trail.is_decided, name.from)
                {
                    trail.quorum.insert(node);
                }
            }
            TraceEvent::Noted { fact: Fact::TombstoneReaped { key: of }, .. }
                if Some(of) == key =>
            {
                self.collected.get_or_insert(id);
            }
            TraceEvent::Noted { node, fact: Fact::RingFetched { .. } } => {
                self.ring_fetches.push((id, *node));
            }
            TraceEvent::Noted { node, fact } => self.decided(id, Some(*node), fact),
            TraceEvent::ClientNoted { fact, .. } => self.decided(id, None, fact),
            _ => {}
        }
    }

    fn trail(&mut self, subject: &Subject) -> Option<&mut Trail> {
        let Subject::Request(request) = subject else { return None };
        self.trails.get_mut(request)
    }

    fn decided(&mut self, event: EventId, by: Option<NodeId>, fact: &Fact) {
        let (Fact::Coordinates { request, .. }
        | Fact::StandsIn { request, .. }
        | Fact::QuorumMet { request, .. }) = fact
        else {
            return;
        };
        let Some(trail) = self.trails.get_mut(request) else { return };
        match fact {
            Fact::Coordinates { replicas, .. } => {
                (trail.coordinator, trail.coordinated) = (by, Some(event));
                for replica in replicas {
                    trail.primaries.insert(replica.place());
                    let fallback = |primary| Fallback { event, node: replica.node, primary };
                    trail.fallbacks.extend(replica.hint().map(fallback));
                }
            }
            Fact::StandsIn { fallback, missing, .. } => {
                trail.fallbacks.push(Fallback { event, node: *fallback, primary: *missing });
            }
            Fact::QuorumMet { answers, .. } if !trail.is_decided => {
                trail.is_decided = true;
                // A coordinator sends itself no message.
                if trail.quorum.len() < usize::from(*answers) {
                    trail.quorum.extend(by);
                }
            }
            _ => {}
        }
    }

    /// The last command before an event that passes a test.
    pub fn last_command(
        &self,
        before: EventId,
        test: &dyn Fn(&Command) -> bool,
    ) -> Option<EventId> {
        self.commands.iter().rfind(|(id, it)| *id < before && test(it)).map(|(id, _)| *id)
    }

    /// The first crash of a message's receiver after it was sent.
    pub fn crash_after(&self, sent: EventId) -> Option<EventId> {
        let to = self.trace.message(sent)?.0.to;
        let crash = self.crashes.iter().find(|(id, node)| *id > sent && to == (*node).into());
        crash.map(|(id, _)| *id)
    }

    /// The receiver of a message and its wipe, if it had not fetched the ring since.
    pub fn wiped_receiver(&self, sent: EventId) -> Option<(NodeId, EventId)> {
        let Endpoint::Node(node) = self.trace.message(sent)?.0.to else { return None };
        let wipe = self.last_command(sent, &|it| *it == Command::Wipe(node))?;
        let mut fetches = self.ring_fetches.iter().filter(|(id, _)| (wipe..sent).contains(id));
        fetches.all(|(_, by)| *by != node).then_some((node, wipe))
    }

    /// The command that keeps a link cut or clogged at an event.
    pub fn blocked(&self, from: Endpoint, to: Endpoint, at: EventId) -> Option<EventId> {
        let (mut links, mut cause) = (Links::default(), None);
        for (id, command) in self.commands.iter().take_while(|(id, _)| *id < at) {
            links.apply(command);
            let is_blocked = links.cuts.holds_back(from, to) || links.clogs.holds_back(from, to);
            cause = cause.or(Some(*id)).filter(|_| is_blocked);
        }
        cause
    }

    /// The fault that lost or delayed a message. `None` if it was down to randomness.
    pub fn blame(&self, sent: EventId, end: EventId) -> Option<EventId> {
        let (name, _) = self.trace.message(sent)?;
        let (from, to) = (name.from, name.to);
        let loss = self.losses.get(&sent).copied();
        let at = loss.map_or(end, |(lost, _)| lost);
        let names_it = |command: &Command| {
            matches!(command, Command::Message(it, _)
                if (it.kind, it.from, it.to) == (name.kind, from, to)
                    && name.subject == Subject::Request(it.request))
        };
        let blocked = || self.blocked(from, to, sent).or_else(|| self.blocked(from, to, at));
        match loss.map(|(_, why)| why) {
            Some(Loss::Cut) => blocked(),
            Some(Loss::Taken) => self.last_command(at, &names_it),
            Some(Loss::ReceiverDown) => {
                let crash =
                    self.crashes.iter().rfind(|(id, node)| *id < at && to == (*node).into());
                crash.map(|(id, _)| *id)
            }
            Some(why) => self.last_command(at, &|command| match (command, why) {
                (Command::Link(it), Loss::Dropped) => {
                    (it.from, it.to) == (from, to) && it.loss.is_some()
                }
                (Command::Set(Setting::Loss(_)), Loss::Dropped)
                | (Command::Set(Setting::Corruption(_)), Loss::Corrupt)
                | (Command::Set(Setting::Capacity(_)), Loss::Overflow) => true,
                _ => false,
            }),
            None => self
                .last_command(at, &names_it)
                .or_else(blocked)
                .or_else(|| {
                    self.slowed(to, sent).or(self.slowed(from, sent)).or(self.slowed(to, at))
                })
                .or_else(|| {
                    self.last_command(sent, &|command| {
                        matches!(command, Command::Link(it)
                            if (it.from, it.to) == (from, to) && it.latency.is_some())
                    })
                }),
        }
    }

    /// The command that keeps a machine paused, slow or full at an event.
    pub fn slowed(&self, end: Endpoint, at: EventId) -> Option<EventId> {
        let (mut paused, mut slow, mut full) = (None, None, None);
        for (id, command) in self.commands.iter().take_while(|(id, _)| *id < at) {
            match command {
                Command::Machine(node, fault) if end == (*node).into() => match fault {
                    MachineFault::Pause => paused = Some(*id),
                    MachineFault::Resume => paused = None,
                    MachineFault::Slow(times) => slow = (*times > 1).then_some(*id),
                    MachineFault::Fill => full = Some(*id),
                    MachineFault::Free => full = None,
                    _ => {}
                },
                Command::Crash(node) if end == (*node).into() => paused = None,
                _ => {}
            }
        }
        paused.or(full).or(slow)
    }
}
