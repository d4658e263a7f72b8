//! Does long work between inputs, so that typing never waits for it.

use gloo_timers::callback::Timeout;

use crate::kit::prelude::*;

/// The records that are simulated at a time.
const SLICE: usize = 2_000;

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
