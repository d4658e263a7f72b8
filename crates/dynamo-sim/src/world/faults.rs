//! The faults of processes, machines, disks and single messages.

use dynamo_core::id::Subject;
use dynamo_core::message::MessageKind;
use dynamo_core::storage::{Content, EngineKind};
use dynamo_core::{Endpoint, Key, NodeId};

use super::disk::Tear;
use super::flights::{FlightId, FlightState};
use super::hosts::Host;
use super::network::Delivery;
use super::{Actor, QueuedEvent, World};
use crate::machine::MachineFault;
use crate::script::{MessageFault, MessageRef};
use crate::trace::{DiskFault, EventId, Loss, Recorder, Refused, TraceEvent};

// Processes and machines.
impl<A: Actor> World<A> {
    /// Kills a process. What its disk had not completed is lost, but for what reached a log.
    pub(super) fn crash(
        &mut self,
        node: NodeId,
        tear: Tear,
        cause: EventId,
        recorder: &mut dyn Recorder,
    ) {
        let Some(host) = self.nodes.get_mut(node) else { return };
        host.process = None;
        host.is_fetching = false;
        host.answers.clear();
        let changed = host.disk.crash(self.moment.time, &host.machine, tear);
        host.machine.crash();
        for (_, handle) in std::mem::take(&mut host.timers) {
            self.queue.cancel(handle);
        }
        self.outbox.retain(|pending| pending.from != node.into());
        self.resizing.take_if(|told| *told == node);
        let crashed = self.record(Some(cause), TraceEvent::NodeCrashed { node }, recorder);
        self.record_disk_changes(node, changed, crashed, recorder);
        self.release_delayed(node);
    }

    /// Kills a process. A random draw decides how much of an unfinished append reaches the log.
    pub(super) fn crash_with_random_tear(
        &mut self,
        node: NodeId,
        cause: EventId,
        recorder: &mut dyn Recorder,
    ) {
        let boots = self.nodes.get(node).map_or(0, |host| host.boots);
        let tear = Tear::ByChance(self.setup.seed.draw("tear", &(node, boots)));
        self.crash(node, tear, cause, recorder);
    }

    pub(super) fn check_machine_fault(
        &self,
        node: NodeId,
        fault: MachineFault,
    ) -> Result<(), Refused> {
        self.check_known(node)?;
        let Some(host) = self.nodes.get(node) else { return Ok(()) };
        if fault == MachineFault::Pause && host.process.is_none() {
            return Err(Refused::AlreadyDown(node));
        }
        if fault == MachineFault::Restore && !host.disk.is_backed_up() {
            return Err(Refused::NoBackup(node));
        }
        if host.machine.has(fault) { Err(Refused::AlreadySo(node)) } else { Ok(()) }
    }

    pub(super) fn apply_machine_fault(
        &mut self,
        node: NodeId,
        fault: MachineFault,
        cause: EventId,
        recorder: &mut dyn Recorder,
    ) {
        let now = self.moment.time;
        let Some(host) = self.nodes.get_mut(node) else { return };
        host.machine.apply(now, fault);
        match fault {
            MachineFault::Resume => self.release_delayed(node),
            MachineFault::Snapshot => host.disk.snapshot(),
            MachineFault::Restore => {
                self.crash_if_up(node, cause, recorder);
                let Some(host) = self.nodes.get_mut(node) else { return };
                let changed = host.disk.restore();
                self.work += host.disk.log_memory();
                self.record_disk_changes(node, changed, cause, recorder);
            }
            MachineFault::Pause
            | MachineFault::Slow(_)
            | MachineFault::Clock(_)
            | MachineFault::Fill
            | MachineFault::Free
            | MachineFault::Reuse => {}
        }
    }

    /// The machine whose process cannot take this event yet, if there is one.
    pub(super) fn paused_host(&mut self, event: &QueuedEvent) -> Option<&mut Host<A>> {
        let node = match event {
            QueuedEvent::Arrival(flight) => {
                let name = &self.flights.get(*flight)?.name;
                let Endpoint::Node(node) = name.to else { return None };
                let is_gossip = matches!(name.kind, MessageKind::Gossip | MessageKind::History);
                let host = self.nodes.get_mut(node);
                return host.filter(|host| host.machine.paused || host.is_fetching && !is_gossip);
            }
            QueuedEvent::DiskAnswer { node, .. }
            | QueuedEvent::TimerDue { node, .. }
            | QueuedEvent::Repair { node, .. } => *node,
            // The network and the disk are not paused.
            QueuedEvent::Loss(..)
            | QueuedEvent::Expiry(_)
            | QueuedEvent::DiskDone { .. }
            | QueuedEvent::ClientTimeout { .. }
            | QueuedEvent::NextOfWorkload(_)
            | QueuedEvent::LibraryTimerDue { .. } => return None,
        };
        self.nodes.get_mut(node).filter(|host| host.machine.paused)
    }

    /// A node that is still fetching the ring reads a message that has waited for a deadline, and
    /// ignores it. Its sender has moved on, so acting on it later could undo newer writes.
    pub(super) fn expire(&mut self, id: FlightId, recorder: &mut dyn Recorder) {
        let Some(Endpoint::Node(node)) = self.flights.get(id).map(|it| it.name.to) else { return };
        let host = self.nodes.get_mut(node).filter(|it| it.is_fetching && !it.machine.paused);
        let Some(Host { delayed, .. }) = host else { return };
        let is_it = |event: &QueuedEvent| matches!(event, QueuedEvent::Arrival(it) if *it == id);
        if let Some(index) = delayed.iter().position(is_it) {
            delayed.remove(index);
            self.arrive(id, id.sent, recorder);
        }
    }

    /// The events that a pause has delayed happen now, in their order. The timers of a process that
    /// has died are dropped.
    pub(super) fn release_delayed(&mut self, node: NodeId) {
        let Some(host) = self.nodes.get_mut(node) else { return };
        let is_up = host.process.is_some();
        let now = self.moment.time;
        for event in std::mem::take(&mut host.delayed) {
            match event {
                QueuedEvent::TimerDue { .. } if !is_up => {}
                QueuedEvent::TimerDue { timer, .. } => {
                    host.timers.insert(timer, self.queue.schedule(now, event));
                }
                QueuedEvent::Arrival(flight) => {
                    if let Some(flight) = self.flights.get_mut(flight) {
                        flight.queued = self.queue.schedule(now, event);
                    }
                }
                event => {
                    self.queue.schedule(now, event);
                }
            }
        }
    }
}

// Disks.
impl<A: Actor> World<A> {
    fn crash_if_up(&mut self, node: NodeId, cause: EventId, recorder: &mut dyn Recorder) {
        if self.is_up(node) {
            self.crash(node, Tear::Bytes(0), cause, recorder);
        }
    }

    fn record_disk_changes(
        &mut self,
        node: NodeId,
        changes: Vec<(DiskFault, Vec<Content>)>,
        cause: EventId,
        recorder: &mut dyn Recorder,
    ) {
        self.work += self.nodes.get_mut(node).map_or(0, |host| host.disk.take_work());
        for (fault, slots) in changes {
            // These are told even where the disk was empty.
            let is_always_told = matches!(fault, DiskFault::Wiped | DiskFault::Restored);
            if is_always_told || !slots.is_empty() {
                let event = TraceEvent::DiskChanged { node, fault, slots };
                self.record(Some(cause), event, recorder);
            }
        }
    }

    pub(super) fn wipe(&mut self, node: NodeId, cause: EventId, recorder: &mut dyn Recorder) {
        self.crash_if_up(node, cause, recorder);
        let Some(host) = self.nodes.get_mut(node) else { return };
        let changed = Vec::from([(DiskFault::Wiped, host.disk.wipe())]);
        self.record_disk_changes(node, changed, cause, recorder);
    }

    pub(super) fn rot(
        &mut self,
        node: NodeId,
        key: &Key,
        cause: EventId,
        recorder: &mut dyn Recorder,
    ) {
        let chance = self.setup.seed.draw("rot", &(node, key, self.moment));
        let broken = self.nodes.get_mut(node).and_then(|host| host.disk.rot(key, chance));
        let changed = Vec::from([(DiskFault::Rotten, broken.into_iter().collect())]);
        self.record_disk_changes(node, changed, cause, recorder);
    }

    pub(super) fn misplace(
        &mut self,
        node: NodeId,
        key: &Key,
        over: Option<&Key>,
        cause: EventId,
        recorder: &mut dyn Recorder,
    ) {
        self.crash_if_up(node, cause, recorder);
        let Some(host) = self.nodes.get_mut(node) else { return };
        let changed = host.disk.misplace(key, over);
        self.work += host.disk.log_memory();
        self.record_disk_changes(node, changed, cause, recorder);
    }

    /// Only a log can lose a single record, and only one that it has.
    pub(super) fn check_stored(&self, node: NodeId, key: &Key) -> Result<(), Refused> {
        self.check_known(node)?;
        self.check_log()?;
        let is_whole = self.nodes.get(node).is_some_and(|host| host.disk.is_whole(key));
        if is_whole { Ok(()) } else { Err(Refused::NothingStored(node)) }
    }

    pub(super) fn check_appending(&self, node: NodeId) -> Result<(), Refused> {
        self.check_known(node)?;
        self.check_log()?;
        self.check_up(node)?;
        let now = self.moment.time;
        let appends = |host: &Host<A>| host.disk.is_appending(now, &host.machine);
        let appends = self.nodes.get(node).is_some_and(appends);
        if appends { Ok(()) } else { Err(Refused::NothingUnderWay(node)) }
    }

    fn check_log(&self) -> Result<(), Refused> {
        match self.config.engine {
            EngineKind::Log => Ok(()),
            _ => Err(Refused::OnlyEngine(EngineKind::Log)),
        }
    }
}

// Messages.
impl<A: Actor> World<A> {
    /// Changes a message in flight, or else the next one that is sent with this name.
    pub(super) fn apply_message_fault(
        &mut self,
        message: MessageRef,
        fault: MessageFault,
        cause: EventId,
        recorder: &mut dyn Recorder,
    ) {
        let is_meant = |flight: &FlightState| {
            flight.name.kind == message.kind
                && flight.name.subject == Subject::Request(message.request)
                && flight.name.from == message.from
                && flight.name.to == message.to
        };
        let Some(id) = self.flights.find(is_meant).first().copied() else {
            return self.network.fault_next(message, fault);
        };
        let must_wait = self.paused_host(&QueuedEvent::Arrival(id)).is_some();
        let Some(flight) = self.flights.get_mut(id) else { return };
        match fault {
            MessageFault::Lose => {
                self.queue.cancel(flight.queued);
                self.lose(id, Loss::Taken, recorder);
            }
            MessageFault::Delay(by) => {
                let Some((due, event)) = self.queue.cancel(flight.queued) else { return };
                let due = due + by;
                flight.queued = self.queue.schedule(due, event);
                let event = TraceEvent::MessageDelayed { sent: id.sent, due };
                self.record(Some(cause), event, recorder);
            }
            // Like any other message, it waits until the receiver can take it.
            MessageFault::Deliver if must_wait => {
                let Some(_) = self.queue.cancel(flight.queued) else { return };
                let due = self.moment.time;
                flight.queued = self.queue.schedule(due, QueuedEvent::Arrival(id));
                self.record(
                    Some(cause),
                    TraceEvent::MessageDelayed { sent: id.sent, due },
                    recorder,
                );
            }
            MessageFault::Deliver => {
                self.queue.cancel(flight.queued);
                self.arrive(id, cause, recorder);
            }
            MessageFault::Copy(after) => {
                let (name, message) = (flight.name.clone(), flight.message.clone());
                let due = self.moment.time + after;
                let event = TraceEvent::MessageCopied { original: id.sent, due };
                let copied = self.record(Some(cause), event, recorder);
                self.launch(copied, name, message, Delivery::at(due));
            }
        }
    }
}
