//! Does long work between inputs, so that typing never waits for it.

use gloo_timers::callback::Timeout;
use js_sys::Date;
use yew::prelude::*;

/// The records that are simulated at a time.
const SLICE: usize = 2_000;
/// How long the page works before it handles input again, in milliseconds.
const SLICE_MS: f64 = 25.0;

/// Repeats a step for one slice, or until it returns false.
pub(crate) fn work_for_slice(step: &mut dyn FnMut() -> bool) {
    let end = Date::now() + SLICE_MS;
    while step() && Date::now() < end {}
}

/// Calls `advance` with a number of records after each render, and renders again while it returns
/// true.
#[hook]
pub(crate) fn use_slices(advance: Box<dyn FnOnce(usize) -> bool>) {
    let render = use_force_update();
    use_effect(move || {
        let timer = Timeout::new(0, move || {
            if advance(SLICE) {
                render.force_update();
            }
        });
        move || drop(timer)
    });
}
