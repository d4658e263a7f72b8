//! What single messages and crowds of them have in common.

use dynamo_core::Message;
use dynamo_sim::view::Flight;
use dynamo_sim::{Time, hold};

/// The part of the way behind a message at a time.
pub(in crate::stage) fn part(flight: &Flight, now: Time) -> f64 {
    if hold::is_held(flight.due) {
        return 0.5;
    }
    let length = flight.due.since(flight.sent).as_micros();
    if length == 0 {
        return 1.0;
    }
    (now.since(flight.sent).as_micros() as f64 / length as f64).clamp(0.0, 1.0)
}

/// Whether a message asks or answers, as a class.
pub(in crate::stage) fn direction(message: &Message) -> &'static str {
    if message.is_request() { "request" } else { "reply" }
}
