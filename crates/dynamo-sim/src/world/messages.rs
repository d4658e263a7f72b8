//! Messages: sent, in flight, arriving or lost.

use dynamo_core::id::Subject;
use dynamo_core::message::MessageName;
use dynamo_core::{Endpoint, Input, Message, Shared, wire};

use super::flights::{FlightId, FlightState};
use super::network::Delivery;
use super::{Actor, QueuedEvent, World};
use crate::machine::is_data;
use crate::trace::{EventId, Loss, Recorder, TraceEvent};

impl<A: Actor> World<A> {
    pub(super) fn send(
        &mut self,
        from: Endpoint,
        to: Endpoint,
        message: Shared<Message>,
        cause: Option<EventId>,
        recorder: &mut dyn Recorder,
    ) {
        let name = MessageName { subject: message.subject(), kind: message.kind(), from, to };
        let now = self.moment.time;
        let attempt = match name.subject {
            Subject::Request(request) => self.clients.attempt(request),
            _ => 1,
        };
        let slow = if is_data(name.kind) { self.slowness(from).max(self.slowness(to)) } else { 1 };
        let (delivery, copy) =
            self.network.decide(&self.setup, now, &self.settings, &name, attempt, slow);
        let delivery = match self.is_full(&name) {
            true => delivery.lost(now, Loss::Overflow),
            false => delivery,
        };
        let due = delivery.due;
        let event = TraceEvent::MessageSent { name: name.clone(), message: message.clone(), due };
        let sent = self.record(cause, event, recorder);
        let Some(copy) = copy else { return self.launch(sent, name, message, delivery) };
        self.launch(sent, name.clone(), message.clone(), delivery);
        let event = TraceEvent::MessageCopied { original: sent, due: copy };
        let copied = self.record(Some(sent), event, recorder);
        self.launch(copied, name, message, Delivery::at(copy));
    }

    fn slowness(&self, end: Endpoint) -> u16 {
        match end {
            Endpoint::Node(node) => self.nodes.get(node).map_or(1, |host| host.machine.slow),
            Endpoint::Client(_) => 1,
        }
    }

    /// Puts a message into flight.
    pub(super) fn launch(
        &mut self,
        sent: EventId,
        name: MessageName,
        message: Shared<Message>,
        delivery: Delivery,
    ) {
        let flight = self.flights.next_id(sent);
        let queued = match delivery.loss {
            None => self.queue.schedule(delivery.due, QueuedEvent::Arrival(flight)),
            Some((time, why)) => self.queue.schedule(time, QueuedEvent::Loss(flight, why)),
        };
        let flip = delivery.flip;
        self.flights.push(FlightState { sent, name, message, queued, flip, clogged: false });
    }

    /// Whether the link of this message carries as many as it can.
    fn is_full(&self, name: &MessageName) -> bool {
        let capacity = usize::from(self.settings.capacity);
        let is_beside = |it: &FlightState| (it.name.from, it.name.to) == (name.from, name.to);
        capacity > 0 && self.flights.count(is_beside) >= capacity
    }

    /// Messages at the end of links that are no longer clogged arrive now, in the order of sending.
    pub(super) fn release_clogged(&mut self) {
        let now = self.moment.time;
        for id in self.flights.find(|flight| flight.clogged) {
            let Some(flight) = self.flights.get_mut(id) else { continue };
            if !self.network.links.clogs.holds_back(flight.name.from, flight.name.to) {
                flight.clogged = false;
                flight.queued = self.queue.schedule(now, QueuedEvent::Arrival(id));
            }
        }
    }

    /// Flips the bit that was drawn for a message, if one was. False if the receiver drops it: a
    /// checksum tells it, or the bytes are no message any more.
    fn flip_bit(&mut self, id: FlightId, recorder: &mut dyn Recorder) -> bool {
        let checksums = self.settings.checksums;
        let Some(flight) = self.flights.get_mut(id) else { return false };
        let Some(chance) = flight.flip.take() else { return true };
        let mut bytes = wire::bytes(&*flight.message);
        let place = chance.below(bytes.len() as u64 * 8);
        bytes[(place / 8) as usize] ^= 1 << (place % 8);
        let altered = if checksums { None } else { wire::read::<Message>(&bytes) };
        let Some(message) = altered.map(Shared::new) else {
            self.lose(id, Loss::Corrupt, recorder);
            return false;
        };
        flight.message = message.clone();
        let sent = id.sent;
        self.record(Some(sent), TraceEvent::MessageAltered { sent, message }, recorder);
        true
    }

    pub(super) fn lose(&mut self, id: FlightId, why: Loss, recorder: &mut dyn Recorder) {
        if self.flights.remove(id).is_some() {
            let sent = id.sent;
            self.record(Some(sent), TraceEvent::MessageLost { sent, why }, recorder);
        }
    }

    /// A message is at the end of its link. The link and the receiver decide whether it arrives.
    pub(super) fn arrive(&mut self, id: FlightId, cause: EventId, recorder: &mut dyn Recorder) {
        let Some(flight) = self.flights.get_mut(id) else { return };
        let (from, to) = (flight.name.from, flight.name.to);
        if self.network.links.cuts.holds_back(from, to) {
            return self.lose(id, Loss::Cut, recorder);
        }
        if self.network.links.clogs.holds_back(from, to) {
            flight.clogged = true;
            return;
        }
        if flight.flip.is_some() && !self.flip_bit(id, recorder) {
            return;
        }
        if let Endpoint::Node(node) = to
            && !self.is_up(node)
        {
            return self.lose(id, Loss::ReceiverDown, recorder);
        }
        let Some(FlightState { sent, message, .. }) = self.flights.remove(id) else { return };
        let arrived = self.record(Some(cause), TraceEvent::MessageArrived { sent }, recorder);
        match to {
            Endpoint::Node(node) => {
                let message = Shared::unwrap_or_clone(message);
                self.input(node, arrived, Input::Received { from, message });
            }
            Endpoint::Client(_) => {
                self.end_operation(&message, arrived, recorder);
                self.tell_library(to, from, message, arrived);
            }
        }
    }
}
