//! Messages in flight.

use dynamo_core::message::MessageName;
use dynamo_core::{Message, Shared};

use super::event_queue::Handle;
use crate::randomness::RandomBits;
use crate::trace::EventId;

/// A message in flight.
#[derive(Clone, Debug)]
pub(super) struct FlightState {
    /// The event that sent it.
    pub sent: EventId,
    pub name: MessageName,
    pub message: Shared<Message>,
    /// Its arrival or loss in the event queue.
    pub queued: Handle,
    /// Chooses the bit that flips, if one does.
    pub flip: Option<RandomBits>,
    /// Whether it waits at the end of a clogged link.
    pub clogged: bool,
}

/// Names a message in flight. Places are used again; the sending event is unique.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct FlightId {
    pub sent: EventId,
    place: u32,
}

/// All messages in flight.
#[derive(Clone, Debug, Default)]
pub(super) struct Flights {
    places: Vec<Option<FlightState>>,
    free: Vec<u32>,
}

impl Flights {
    /// The id that the next message gets from [`Flights::push`].
    pub(crate) fn next_id(&self, sent: EventId) -> FlightId {
        let place = self.free.last().copied().unwrap_or(self.places.len() as u32);
        FlightId { sent, place }
    }

    /// Adds a message in the place that [`Flights::next_id`] named.
    pub(crate) fn push(&mut self, flight: FlightState) {
        match self.free.pop().and_then(|place| self.places.get_mut(place as usize)) {
            Some(place) => *place = Some(flight),
            None => self.places.push(Some(flight)),
        }
    }

    pub(crate) fn len(&self) -> usize {
        self.places.len() - self.free.len()
    }

    pub(crate) fn get(&self, id: FlightId) -> Option<&FlightState> {
        self.places.get(id.place as usize)?.as_ref().filter(|flight| flight.sent == id.sent)
    }

    pub(crate) fn get_mut(&mut self, id: FlightId) -> Option<&mut FlightState> {
        let place = self.places.get_mut(id.place as usize)?;
        place.as_mut().filter(|flight| flight.sent == id.sent)
    }

    pub(crate) fn remove(&mut self, id: FlightId) -> Option<FlightState> {
        self.get(id)?;
        self.free.push(id.place);
        self.places.get_mut(id.place as usize)?.take()
    }

    /// How many messages this is true of.
    pub(crate) fn count(&self, is_meant: impl Fn(&FlightState) -> bool) -> usize {
        self.places.iter().flatten().filter(|flight| is_meant(flight)).count()
    }

    /// The messages of which this is true, in the order of sending.
    pub(crate) fn find(&self, is_meant: impl Fn(&FlightState) -> bool) -> Vec<FlightId> {
        let here = self.places.iter().enumerate();
        let found = here.filter_map(|(place, flight)| {
            let flight = flight.as_ref().filter(|flight| is_meant(flight))?;
            Some((flight.sent, place as u32))
        });
        let mut found: Vec<_> = found.collect();
        found.sort_unstable();
        found.into_iter().map(|(sent, place)| FlightId { sent, place }).collect()
    }
}
