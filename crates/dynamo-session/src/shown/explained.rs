//! The part of a view that the ring draws while a request is explained.

use dynamo_core::id::Subject;
use dynamo_core::{Key, RequestId, Shared, Timer};
use dynamo_sim::View;
use dynamo_sim::view::Flight;

/// Removes the messages and timers of all other requests. Of the background messages, only those
/// with the request's key stay, because a step can be about its handoff or repair.
pub(super) fn keep_only(view: &mut View, request: RequestId, key: Option<&Key>) {
    let is_kept = |flight: &Flight| match flight.name.subject {
        Subject::Request(id) => id == request,
        Subject::Task(_) => key.is_some() && flight.message.key() == key,
        Subject::Poll(_) => false,
    };
    view.flights.retain(|_, flight| is_kept(flight));
    view.losses.retain(|lost| is_kept(&lost.flight));
    for (_, node) in view.nodes.iter_mut() {
        Shared::make_mut(node).timers.retain(|timer, _| match *timer {
            Timer::Silence(id)
            | Timer::Deadline(id)
            | Timer::Stragglers(id)
            | Timer::Handover(id) => id == request,
            _ => true,
        });
    }
}
