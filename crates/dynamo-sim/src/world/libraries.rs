//! The libraries of clients that coordinate their own requests (6.4).

use dynamo_core::collections::Map;
use dynamo_core::node::client_routing::{Call, ClientRouter};
use dynamo_core::{
    ClientId, Effect, Effects, Endpoint, LocalTime, Message, NodeId, RequestId, Shared, Timer,
};

use super::event_queue::Handle;
use super::{Actor, PendingEffect, QueuedEvent, World};
use crate::trace::{EventId, Recorder, TraceEvent};

/// A library and its timers.
#[derive(Clone, Debug)]
pub(super) struct LibraryHost {
    library: ClientRouter,
    timers: Map<Timer, Handle>,
    /// How often it was called: chance is drawn from it.
    calls: u64,
    /// The nodes that it asked to write, until they answer.
    asked: Map<RequestId, NodeId>,
}

impl<A: Actor> World<A> {
    /// Gives a client's library its next input. The effects wait in the outbox.
    pub(super) fn call_library(&mut self, client: ClientId, call: Call, cause: EventId) {
        let now = LocalTime(self.moment.time.as_micros());
        let listed = (!self.retired.is_empty())
            .then(|| self.nodes.names().filter(|node| self.is_listed(*node)).collect());
        let host = self.libraries.entry(client).or_insert_with(|| LibraryHost {
            library: ClientRouter::new(client, self.config.clone(), self.setup.ring().into())
                .in_zone(self.setup.client_zones.get(&client).cloned()),
            timers: Map::new(),
            calls: 0,
            asked: Map::new(),
        });
        if let Some(listed) = listed {
            host.library.discover(listed);
        }
        // A failover is another attempt, but uses up none of the client's retries.
        if let Call::Fired(Timer::Handover(request)) = call
            && let Some(open) = self.clients.open_of(request)
        {
            (open.attempt, open.attempts) = (open.attempt + 1, open.attempts + 1);
        }
        host.calls += 1;
        let chance = self.setup.seed.draw("library", &(client, host.calls)).bits();
        let mut effects = Effects::default();
        host.library.step(now, call, chance, &mut effects);
        self.work += effects.take_work();
        for effect in effects.drain() {
            if let Effect::Send { to: Endpoint::Node(node), message } = &effect
                && let Message::Put(put) | Message::PutAgain(put) = message
            {
                host.asked.insert(put.request, *node);
            }
            self.outbox.push_back(PendingEffect { from: client.into(), cause, effect });
        }
    }

    /// A client's library hears what its client hears, but for the results of reads.
    pub(super) fn tell_library(
        &mut self,
        to: Endpoint,
        from: Endpoint,
        message: Shared<Message>,
        cause: EventId,
    ) {
        if let Endpoint::Client(client) = to
            && self.libraries.contains_key(&client)
            && !matches!(*message, Message::GetReply(_))
        {
            if let Message::PutReply(reply) = &*message
                && let Some(host) = self.libraries.get_mut(&client)
            {
                host.asked.remove(&reply.request);
            }
            self.call_library(
                client,
                Call::Received(from, Shared::unwrap_or_clone(message)),
                cause,
            );
        }
    }

    /// A library learns that the node that it asked to write did not answer its client.
    pub(super) fn report_silence(&mut self, request: RequestId, cause: EventId) {
        let host = self.libraries.get_mut(&request.client);
        if let Some(node) = host.and_then(|host| host.asked.remove(&request)) {
            self.call_library(request.client, Call::Silent(node, request), cause);
        }
    }

    pub(super) fn library_timer_due(
        &mut self,
        client: ClientId,
        timer: Timer,
        recorder: &mut dyn Recorder,
    ) {
        let Some(host) = self.libraries.get_mut(&client) else { return };
        host.timers.remove(&timer);
        let fired = self.record(None, TraceEvent::ClientTimerFired { client, timer }, recorder);
        self.call_library(client, Call::Fired(timer), fired);
    }

    pub(super) fn carry_out_for_library(
        &mut self,
        client: ClientId,
        cause: EventId,
        effect: Effect,
        recorder: &mut dyn Recorder,
    ) {
        match effect {
            Effect::Send { to, message } if to == client.into() => {
                self.end_operation(&message, cause, recorder);
            }
            Effect::Send { to, message } => {
                self.send(client.into(), to, message.into(), Some(cause), recorder);
            }
            Effect::Arm { timer, after } => {
                self.disarm_for_library(client, timer);
                let due = self.moment.time + after;
                let event = QueuedEvent::LibraryTimerDue { client, timer };
                let handle = self.queue.schedule(due, event);
                if let Some(host) = self.libraries.get_mut(&client) {
                    host.timers.insert(timer, handle);
                }
            }
            Effect::Disarm { timer } => self.disarm_for_library(client, timer),
            Effect::Note(fact) => {
                let triggered = self.waiting.take(client.into(), &fact);
                let event = TraceEvent::ClientNoted { client, fact };
                let noted = self.record(Some(cause), event, recorder);
                self.give_commands(triggered, noted, recorder);
            }
            // A library has no disk.
            Effect::Disk { .. } => {}
        }
    }

    fn disarm_for_library(&mut self, client: ClientId, timer: Timer) {
        let host = self.libraries.get_mut(&client);
        if let Some(handle) = host.and_then(|host| host.timers.remove(&timer)) {
            self.queue.cancel(handle);
        }
    }
}
