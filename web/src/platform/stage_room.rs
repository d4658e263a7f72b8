//! The room that the window gives the stage. Panels and replays only take from it, so it is the
//! largest size that the stage has had. Exports read it too, and so have the seats of the screen.

use std::cell::Cell;

thread_local! {
static ROOM: Cell<Option<(f64, f64)>> = const { Cell::new(None) };
}

/// Its width and height, once a stage has been measured.
pub(crate) fn get() -> Option<(f64, f64)> {
    ROOM.get()
}

/// Notes a size of the stage.
pub(crate) fn note(size: (f64, f64)) {
    let area = |(width, height): (f64, f64)| width * height;
    if get().is_none_or(|room| area(room) < area(size)) {
        ROOM.set(Some(size));
    }
}

/// Starts again, because the window or its arrangement has changed.
pub(crate) fn forget() {
    ROOM.set(None);
}
