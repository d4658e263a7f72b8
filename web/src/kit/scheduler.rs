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
use web_sys::{Element, Event};
use yew::TargetCast;

/// These start an input. Later, a render would reset a control whose new value no handler has read.
const STARTS: [&str; 4] = ["keydown", "beforeinput", "pointerdown", "pointerup"];
const ENDS: [&str; 5] = ["keyup", "input", "change", "submit", "click"];

/// Finishes deferred work before an input changes a control, and after its handlers have run.
pub(crate) fn flush_on_input() {
    let phases =
        [(&STARTS[..], EventListenerPhase::Capture), (&ENDS[..], EventListenerPhase::Bubble)];
    for (kinds, phase) in phases {
        for kind in kinds {
            let options = EventListenerOptions { phase, passive: true };
            EventListener::new_with_options(&window(), *kind, options, on_event).forget();
        }
    }
}

fn on_event(event: &Event) {
    if !precedes_change(event) {
        flush_soon();
    }
}

/// Finishes all pending work before the next frame.
pub(crate) fn flush_soon() {
    // In a microtask, because a render can itself cause an event and must not be re-entered.
    spawn_local(async { flush() });
}

/// Whether a control has a new value that only its `change` handler will read.
fn precedes_change(event: &Event) -> bool {
    let is_choice = |it: Element| it.matches("select, [type=checkbox], [type=radio]") == Ok(true);
    matches!(&*event.type_(), "input" | "click") && event.target_dyn_into().is_some_and(is_choice)
}

/// The first poll does all pending work. Awaiting the future would hang the page: until Yew's
/// timer fires, two of them wake each other without end.
pub(crate) fn flush() {
    let _ = pin!(yew::scheduler::flush()).poll(&mut Context::from_waker(Waker::noop()));
}
