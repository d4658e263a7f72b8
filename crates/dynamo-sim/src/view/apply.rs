//! How each record changes a view.

use dynamo_core::History;
use dynamo_core::clock::Dot;
use dynamo_core::collections::Set;
use dynamo_core::id::Subject;
use dynamo_core::membership::Membership;
use dynamo_core::ring::{Replica, Role};
use dynamo_core::storage::{Content, EngineKind, Removal};
use dynamo_core::{
    ClientId, Endpoint, Fact, Key, Message, NodeId, Operation, Outcome, RequestId, Shared, Timer,
    Versions,
};

use super::{Flight, LATELY, LostFlight, RequestView, View};
use crate::script::Command;
use crate::time::Time;
use crate::trace::{Access, DiskFault, Ended, EventId, Loss, Record, Started, TraceEvent};

/// Lost messages that a view remembers.
const LOSSES_REMEMBERED: usize = 32;

impl View {
    /// Applies the next record.
    pub fn apply(&mut self, id: EventId, record: &Record) {
        self.moment = record.moment;
        let now = record.moment.time;
        match &record.event {
            TraceEvent::CommandApplied { command, .. } => {
                self.links.apply(command);
                self.settings.apply(command);
                if let Command::Machine(node, fault) = command
                    && let Some(node) = self.node_mut(node)
                {
                    node.machine.apply(now, *fault);
                }
                if let Command::Gossip(node, peer) = command
                    && let Some(node) = self.node_mut(node)
                {
                    node.named_peer = Some(*peer);
                }
            }
            TraceEvent::CommandRefused { .. } | TraceEvent::DiskAnswered { .. } => {}
            TraceEvent::NodeStarted { boot } => {
                let node = Shared::make_mut(self.nodes.entry(boot.node).or_default());
                node.process = Some(*boot);
                node.named_peer = None;
                node.boots += 1;
                node.machine.start();
            }
            TraceEvent::NodeCrashed { node } => self.crash(*node),
            TraceEvent::OperationStarted(started) => self.begin(id, now, started),
            TraceEvent::OperationEnded { request, ended } => self.end(id, now, *request, ended),
            TraceEvent::MessageSent { name, message, due } => {
                let (name, message) = (name.clone(), message.clone());
                let flight = Flight { name, message, sent: now, due: *due, copy_of: None };
                self.flights.insert(id, Shared::new(flight));
            }
            TraceEvent::MessageCopied { original, due } => self.copy(id, now, *original, *due),
            TraceEvent::MessageArrived { sent } => self.arrive(*sent),
            TraceEvent::MessageLost { sent, why } => self.lose(now, *sent, *why),
            TraceEvent::MessageAltered { sent, message } => {
                if let Some(flight) = self.flights.get_mut(sent).map(Shared::make_mut) {
                    flight.message = message.clone();
                }
            }
            TraceEvent::MessageDelayed { sent, due } => {
                if let Some(flight) = self.flights.get_mut(sent).map(Shared::make_mut) {
                    flight.due = *due;
                }
            }
            TraceEvent::DiskAsked { node, ticket, operation, due } => {
                if let Some(node) = self.node_mut(node) {
                    node.disk_queue.insert(*ticket, (id, operation.clone(), *due));
                }
            }
            TraceEvent::DiskCompleted { asked, node, outcome } => {
                self.complete(id, *asked, *node, outcome);
            }
            TraceEvent::TimerArmed { node, timer, due } => {
                if let Some(node) = self.node_mut(node) {
                    node.timers.insert(*timer, (now, *due));
                }
            }
            TraceEvent::TimerDisarmed { node, timer } | TraceEvent::TimerFired { node, timer } => {
                if let Some(node) = self.node_mut(node) {
                    node.timers.remove(timer);
                    if *timer == Timer::Gossip
                        && matches!(record.event, TraceEvent::TimerFired { .. })
                    {
                        node.named_peer = None;
                    }
                }
            }
            TraceEvent::Noted { node, fact } => self.note(*node, now, fact),
            TraceEvent::ClientNoted { client, fact } => self.client_note(*client, now, fact),
            TraceEvent::ClientTimerFired { .. } => {}
            TraceEvent::OperationRetried { request, attempt, .. } => {
                if let Some(request) = self.requests.get_mut(request).map(Shared::make_mut) {
                    request.attempts = *attempt;
                }
            }
            TraceEvent::DiskChanged { node, fault, slots } => {
                if *fault == DiskFault::Finished {
                    self.finish_append(id, *node, slots);
                }
                self.disk_changed(*node, *fault, slots)
            }
            TraceEvent::DiskRecovered { node, found } => {
                if let Some(node) = self.node_mut(node) {
                    node.records = found.records + found.broken.len() as u32 + found.nameless;
                    node.recovered = Some(found.clone());
                }
            }
        }
    }

    fn crash(&mut self, node: NodeId) {
        if let Some(node) = self.node_mut(&node) {
            node.process = None;
            node.machine.crash();
            node.disk_queue.clear();
            node.suspects.clear();
            node.exchange = None;
            node.slices = None;
            node.timers.clear();
            node.unflushed.clear();
        }
    }

    /// A coordinator's append can survive its crash. That makes a version, although no process knows.
    fn finish_append(&mut self, id: EventId, node: NodeId, slots: &[Content]) {
        for (slot, versions) in slots {
            let old = self.nodes.get(&node).and_then(|it| it.disk.get(slot));
            let new = versions.iter().flat_map(Versions::siblings).find(|(dot, sibling)| {
                dot.actor.node() == node
                    && old.is_none_or(|it| it.dot_of(sibling.request).is_none())
                    && self.requests.get(&sibling.request).is_some_and(|it| it.dot != Some(**dot))
            });
            if let Some((dot, sibling)) = new {
                self.add_version(id, slot.key.clone(), sibling.request, *dot);
            }
        }
    }

    fn add_version(&mut self, id: EventId, key: Key, put: RequestId, dot: Dot) {
        let minted = Shared::make_mut(self.minted.entry(key.clone()).or_default());
        if !minted.contains(&put) {
            minted.push(put);
        }
        Shared::make_mut(self.dot_events.entry(key).or_default()).push(id);
        if let Some(request) = self.requests.get_mut(&put).map(Shared::make_mut) {
            request.dot = Some(dot);
        }
    }

    fn disk_changed(&mut self, node: NodeId, fault: DiskFault, slots: &[Content]) {
        let Some(node) = self.node_mut(&node) else { return };
        if fault == DiskFault::Wiped {
            (node.records, node.recovered, node.membership) = (0, None, None);
        }
        for (slot, content) in slots {
            match content {
                Some(versions) => node.disk.insert(slot.clone(), versions.clone()),
                None => node.disk.remove(slot),
            };
        }
    }

    fn begin(&mut self, id: EventId, at: Time, started: &Started) {
        self.clients.entry(started.request.client).or_default();
        let request = RequestView {
            started: started.clone(),
            event: id,
            at,
            attempts: 1,
            coordinator: None,
            replicas: Vec::new(),
            answered: Set::new(),
            dot: None,
            ended: None,
        };
        self.requests.insert(started.request, Shared::new(request));
        self.under_way.insert(started.request);
    }

    fn end(&mut self, id: EventId, at: Time, request: RequestId, ended: &Ended) {
        let Some(view) = self.requests.get_mut(&request).map(Shared::make_mut) else { return };
        view.ended = Some((at, ended.clone(), id));
        self.under_way.remove(&request);
        self.ends.retain(|(before, _)| at.since(*before) <= LATELY);
        self.ends.push((at, request));
        let client = Shared::make_mut(self.clients.entry(request.client).or_default());
        let key = view.started.key.clone();
        match (ended, &view.started.access) {
            (Ended::Stored, Access::Put { .. }) => {
                // The put has replaced all that its context covered.
                client.held.insert(key, Set::from([request]));
            }
            (Ended::Found { siblings }, Access::Get { .. }) => {
                client.answers.insert(key.clone(), request);
                let seen = siblings.iter().map(|sibling| sibling.request).collect();
                client.held.insert(key, seen);
            }
            _ => {}
        }
    }

    fn copy(&mut self, id: EventId, now: Time, original: EventId, due: Time) {
        if let Some(flight) = self.flights.get(&original) {
            let flight = Flight { sent: now, due, copy_of: Some(original), ..(**flight).clone() };
            self.flights.insert(id, Shared::new(flight));
        }
    }

    fn arrive(&mut self, sent: EventId) {
        let Some(flight) = self.flights.remove(&sent) else { return };
        if let (Endpoint::Node(from), Subject::Request(request)) =
            (flight.name.from, &flight.name.subject)
            && matches!(
                *flight.message,
                Message::WriteAck(_) | Message::BufferedAck(_) | Message::ReadReply(_)
            )
            && let Some(request) = self.requests.get_mut(request).map(Shared::make_mut)
        {
            request.answered.insert(from);
        }
    }

    fn lose(&mut self, at: Time, id: EventId, why: Loss) {
        let Some(flight) = self.flights.remove(&id) else { return };
        if self.losses.len() == LOSSES_REMEMBERED {
            self.losses.remove(0);
        }
        self.losses.push(LostFlight { id, flight, at, why });
    }

    fn complete(&mut self, id: EventId, asked: EventId, node: NodeId, outcome: &Outcome) {
        let Some(view) = self.nodes.get_mut(&node).map(Shared::make_mut) else { return };
        let ticket = view.disk_queue.iter().find(|(_, (id, ..))| *id == asked).map(|(it, _)| *it);
        let Some((_, operation, _)) = ticket.and_then(|ticket| view.disk_queue.remove(&ticket))
        else {
            return;
        };
        let engine = self.engine;
        match (operation, outcome) {
            (Operation::Update { slot, request, .. }, Outcome::Updated { dot, versions }) => {
                let key = slot.key.clone();
                view.store(slot, versions, engine);
                self.add_version(id, key, request, *dot);
                if let Some(request) = self.requests.get_mut(&request).map(Shared::make_mut) {
                    request.answered.insert(node);
                }
            }
            (Operation::Merge { slot, .. }, Outcome::Merged { versions, .. }) => {
                view.store(slot, versions, engine);
            }
            (Operation::Remove { slot, .. }, Outcome::Removal(Removal::Removed)) => {
                view.disk.remove(&slot);
                view.records += u32::from(engine == EngineKind::Log);
                if engine == EngineKind::Buffered {
                    view.unflushed.insert(slot);
                }
            }
            (Operation::Keep { history }, Outcome::Kept) => self.keep_history(node, &history),
            (Operation::Sync, Outcome::Synced { .. }) => view.unflushed.clear(),
            _ => {}
        }
    }

    fn keep_history(&mut self, node: NodeId, history: &History) {
        let own = self.nodes.get(&node).and_then(|view| view.membership.as_ref());
        let own = own.unwrap_or(&self.founding);
        // A node that has heard of the same changes already has their rings, which are slow to build.
        let has_rings = |other: &&Shared<Membership>| {
            other.age() == own.age() && other.history.len() == history.len()
        };
        let others = self.nodes.values().filter_map(|view| view.membership.as_ref());
        let now =
            std::iter::once(own).chain(others).find(has_rings).unwrap_or(own).with(history.clone());
        if now.age() > self.age {
            (self.ring, self.age) = (now.ring.clone(), now.age());
        }
        if let Some(view) = self.nodes.get_mut(&node) {
            Shared::make_mut(view).membership = Some(Shared::new(now));
        }
    }

    fn client_note(&mut self, by: ClientId, now: Time, fact: &Fact) {
        match fact {
            Fact::RingReceived { from, epoch } => {
                let client = Shared::make_mut(self.clients.entry(by).or_default());
                client.ring = Some((*from, *epoch, now));
            }
            Fact::Coordinates { request, replicas, .. } => {
                if let Some(request) = self.requests.get_mut(request).map(Shared::make_mut) {
                    request.replicas = replicas.clone();
                }
            }
            Fact::FallbackChosen { .. } => self.note(NodeId(0), now, fact),
            _ => {}
        }
    }

    fn note(&mut self, by: NodeId, now: Time, fact: &Fact) {
        match fact {
            Fact::Coordinates { request, replicas, .. } => {
                if let Some(request) = self.requests.get_mut(request).map(Shared::make_mut) {
                    request.coordinator = Some(by);
                    request.replicas = replicas.clone();
                }
            }
            Fact::FallbackChosen { request, fallback, missing } => {
                if let Some(request) = self.requests.get_mut(request).map(Shared::make_mut)
                    && request.coordinator.is_none_or(|it| it == by)
                {
                    let role = Role::Fallback { missing: *missing };
                    request.replicas.push(Replica { node: *fallback, role });
                }
            }
            Fact::Suspected { node, .. } => {
                if let Some(view) = self.node_mut(&by) {
                    view.suspects.insert(*node, now);
                }
            }
            Fact::SuspicionCleared { node } => {
                if let Some(view) = self.node_mut(&by) {
                    view.suspects.remove(node);
                }
            }
            Fact::BackgroundThrottled { slices } | Fact::BackgroundRecovers { slices } => {
                if let Some(view) = self.node_mut(&by) {
                    view.slices = Some(*slices);
                }
            }
            Fact::AntiEntropyStarted { with, .. } => {
                if let Some(view) = self.node_mut(&by) {
                    view.exchange = Some((*with, now));
                }
            }
            Fact::AntiEntropyEnded { .. } => {
                if let Some(view) = self.node_mut(&by) {
                    view.exchange = None;
                }
            }
            _ => {}
        }
    }
}
