//! A held message: one that is delayed beyond the end of every run, until `deliver` releases it.

use dynamo_core::Duration;
use dynamo_core::id::Subject;
use dynamo_core::message::MessageName;

use crate::script::{MAX_TIME, MessageFault, MessageRef};
use crate::time::Time;
use crate::trace::EventId;
use crate::view::{Flight, View};

/// The fault that holds a message.
pub const HOLD: MessageFault = MessageFault::Delay(Duration::micros(MAX_TIME.0));

/// Whether a message that is due at this time arrives only if it is released.
pub fn is_held(due: Time) -> bool {
    due >= MAX_TIME
}

/// The held messages, by the records that sent them.
pub fn held(view: &View) -> impl Iterator<Item = (EventId, &Flight)> {
    let flights = view.flights.iter().map(|(id, flight)| (*id, &**flight));
    flights.filter(|(_, flight)| is_held(flight.due) && reference(&flight.name).is_some())
}

/// How a command names a message. Only those of a request have such a name.
pub fn reference(name: &MessageName) -> Option<MessageRef> {
    let Subject::Request(request) = name.subject else { return None };
    Some(MessageRef { kind: name.kind, request, from: name.from, to: name.to })
}
