//! The processes of nodes: inputs go in, and the effects that come out are carried out one by one.

use dynamo_core::{Boot, Effect, Endpoint, Input, NodeId, Timer};

use super::disk::Asked;
use super::{Actor, PendingEffect, QueuedEvent, World};
use crate::trace::{EventId, Recorder, TraceEvent, decoding_work};

impl<A: Actor> World<A> {
    /// Starts a process with what is on its disk.
    pub(super) fn start(
        &mut self,
        node: NodeId,
        cause: Option<EventId>,
        recorder: &mut dyn Recorder,
    ) {
        let Some(host) = self.nodes.get_mut(node) else { return };
        host.boots += 1;
        if !host.machine.reuses {
            host.identity = host.boots;
        }
        host.machine.start();
        let nonce = self.setup.seed.draw("boot", &(node, host.identity)).bits();
        let boot = Boot { node, nonce };
        let found = host.disk.open(&self.config, boot);
        self.work += host.disk.log_memory();
        host.process = Some(A::boot(boot, self.config.clone(), self.ring.clone()));
        let started = self.record(cause, TraceEvent::NodeStarted { boot }, recorder);
        if let Some(found) = found {
            self.record(Some(started), TraceEvent::DiskRecovered { node, found }, recorder);
        }
        let Some(disk) = self.nodes.get(node).map(|host| &host.disk) else { return };
        let input = match disk.has_lost_ring() {
            true => Input::StartedEmpty { contacts: self.contacts() },
            false => Input::Started { kept: disk.history().cloned() },
        };
        self.input(node, started, input);
    }

    /// Gives a process its next input. The effects wait in the outbox.
    pub(super) fn input(&mut self, node: NodeId, cause: EventId, input: Input) {
        let Some(host) = self.nodes.get_mut(node) else { return };
        let now = host.machine.clock.local(self.moment.time);
        let Some(process) = host.process.as_mut() else { return };
        process.step(now, input, &mut self.effects);
        self.work += self.effects.take_work();
        let from = node.into();
        for effect in self.effects.drain() {
            self.outbox.push_back(PendingEffect { from, cause, effect });
        }
    }

    /// Carries out effects up to and including the next one that counts; false if none is left.
    pub(super) fn carry_out_effects(&mut self, recorder: &mut dyn Recorder) -> bool {
        while let Some(PendingEffect { from, cause, effect }) = self.outbox.pop_front() {
            let counts = matches!(effect, Effect::Send { .. } | Effect::Disk { .. });
            match from {
                Endpoint::Node(node) => self.carry_out(node, cause, effect, recorder),
                Endpoint::Client(client) => {
                    self.carry_out_for_library(client, cause, effect, recorder);
                }
            }
            if counts {
                return true;
            }
        }
        false
    }

    fn carry_out(
        &mut self,
        node: NodeId,
        cause: EventId,
        effect: Effect,
        recorder: &mut dyn Recorder,
    ) {
        let cause = Some(cause);
        match effect {
            Effect::Send { to, message } => {
                self.send(node.into(), to, message.into(), cause, recorder);
            }
            Effect::Disk { ticket, operation } => {
                let Some(host) = self.nodes.get_mut(node) else { return };
                let boots = host.boots;
                let now = self.moment.time;
                let seed = self.setup.seed;
                let chance = || seed.draw("disk", &(node, now, &operation));
                let (begins, due) =
                    host.disk.span(now, &self.setup, &host.machine, &operation, chance);
                let asked = operation.clone();
                let event = TraceEvent::DiskAsked { node, ticket, operation, due };
                let event = self.record(cause, event, recorder);
                self.queue.schedule(due, QueuedEvent::DiskDone { node, boots });
                if let Some(host) = self.nodes.get_mut(node) {
                    host.disk.enqueue(Asked { event, ticket, operation: asked, begins, due });
                }
            }
            Effect::Arm { timer, after } => {
                let due = self.moment.time + after;
                let handle = self.queue.schedule(due, QueuedEvent::TimerDue { node, timer });
                let host = self.nodes.get_mut(node);
                if let Some(before) = host.and_then(|host| host.timers.insert(timer, handle)) {
                    self.queue.cancel(before);
                }
                self.record(cause, TraceEvent::TimerArmed { node, timer, due }, recorder);
            }
            Effect::Disarm { timer } => {
                let armed = self.nodes.get_mut(node).and_then(|host| host.timers.remove(&timer));
                if armed.is_some_and(|handle| self.queue.cancel(handle).is_some()) {
                    self.record(cause, TraceEvent::TimerDisarmed { node, timer }, recorder);
                }
            }
            Effect::Note(fact) => {
                self.follow_membership(node, &fact);
                let triggered = self.waiting.take(node.into(), &fact);
                let noted = self.record(cause, TraceEvent::Noted { node, fact }, recorder);
                self.give_commands(triggered, noted, recorder);
            }
        }
    }

    /// Whether the process of this boot still runs.
    pub(super) fn still_runs(&self, node: NodeId, boots: u32) -> bool {
        self.nodes.get(node).is_some_and(|host| host.process.is_some() && host.boots == boots)
    }

    /// The disk carries an operation out. The process hears of it in an event of its own, so that a
    /// crash fits between.
    pub(super) fn disk_done(&mut self, node: NodeId, boots: u32, recorder: &mut dyn Recorder) {
        if !self.still_runs(node, boots) {
            return;
        }
        let Some(host) = self.nodes.get_mut(node) else { return };
        let Some((asked, outcome)) = host.disk.complete(self.moment.time, &host.machine) else {
            return;
        };
        if host.disk.log_memory() > 0 {
            self.work += host.disk.take_work() + decoding_work(&outcome);
        }
        let input = Input::Done { ticket: asked.ticket, outcome: outcome.clone() };
        let event = TraceEvent::DiskCompleted { asked: asked.event, node, outcome };
        let completed = self.record(Some(asked.event), event, recorder);
        if let Some(host) = self.nodes.get_mut(node) {
            host.answers.push_back((completed, input));
        }
        self.queue.schedule(self.moment.time, QueuedEvent::DiskAnswer { node, boots });
    }

    pub(super) fn disk_answer(&mut self, node: NodeId, boots: u32, recorder: &mut dyn Recorder) {
        if !self.still_runs(node, boots) {
            return;
        }
        let answer = self.nodes.get_mut(node).and_then(|host| host.answers.pop_front());
        let Some((completed, input)) = answer else { return };
        let event = TraceEvent::DiskAnswered { completed, node };
        let answered = self.record(Some(completed), event, recorder);
        self.input(node, answered, input);
    }

    pub(super) fn timer_due(&mut self, node: NodeId, timer: Timer, recorder: &mut dyn Recorder) {
        let started = (timer == Timer::Reap).then(|| self.nodes.names().collect());
        let Some(host) = self.nodes.get_mut(node) else { return };
        if let (Some(process), Some(started)) = (&mut host.process, started) {
            process.discover(started);
        }
        host.timers.remove(&timer);
        let firing = host.firings.entry(timer).or_default();
        *firing += 1;
        let chance = self.setup.seed.draw("timer", &(node, timer, *firing)).bits();
        let fired = self.record(None, TraceEvent::TimerFired { node, timer }, recorder);
        self.input(node, fired, Input::Fired { timer, chance });
    }

    pub(super) fn is_up(&self, node: NodeId) -> bool {
        self.nodes.get(node).is_some_and(|host| host.process.is_some())
    }
}
