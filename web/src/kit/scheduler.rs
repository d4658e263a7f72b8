//! Keeps rendering in step with the user's input.
//!
//! After a render of more than 16 ms, Yew defers all further work to a timer, and browsers deliver
//! input before timers. Event handlers would then see old state: Enter would submit a field's
//! previous text.

use std::pin::pin;
use std::task::{Context, Waker};

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo_utils::window;
use wasm_bindgen_futures::spawn_local;

const INPUT_EVENTS: [&str; 7] =
    ["keydown", "input", "change", "submit", "click", "pointerdown", "pointerup"];

/// Finishes deferred work before and after the handlers of each input event.
pub fn flush_on_input() {
    for kind in INPUT_EVENTS {
        for phase in [EventListenerPhase::Capture, EventListenerPhase::Bubble] {
            let options = EventListenerOptions { phase, passive: true };
            // In a microtask, because a render can itself cause an event and must not be re-entered.
            let listener = |_: &_| spawn_local(async { flush() });
            EventListener::new_with_options(&window(), kind, options, listener).forget();
        }
    }
}

/// The first poll does all pending work. Awaiting the future would hang the page: until Yew's
/// timer fires, two of them wake each other without end.
fn flush() {
    let _ = pin!(yew::scheduler::flush()).poll(&mut Context::from_waker(Waker::noop()));
}
