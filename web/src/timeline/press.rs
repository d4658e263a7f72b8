//! Tells a click, a drag along the time and a swipe that scrolls the page apart.

use web_sys::PointerEvent;

/// A pointer that has moved less than this has clicked; in pixels.
const DRAG_THRESHOLD: u32 = 5;

/// A pointer that is down on a slider or a track.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Press {
    x: i32,
    y: i32,
    /// Whether it is a finger or a pen, which may be about to scroll the page.
    pub may_scroll: bool,
    /// Whether it has moved too far for a click, and is not scrolling.
    pub is_drag: bool,
}

impl Press {
    /// The press that an event begins. Only the main button ends in a click, which releases it.
    pub(crate) fn begin(down: &PointerEvent) -> Option<Press> {
        (down.is_primary() && down.button() == 0).then(|| Press {
            x: down.client_x(),
            y: down.client_y(),
            may_scroll: down.pointer_type() != "mouse",
            is_drag: false,
        })
    }

    /// This press after the pointer has moved. A finger has to begin sideways, or else the browser
    /// takes it over and scrolls.
    pub(crate) fn moved(self, event: &PointerEvent) -> Press {
        let dx = self.x.abs_diff(event.client_x());
        let dy = self.y.abs_diff(event.client_y());
        let is_scroll = self.may_scroll && dy >= dx;
        let begins_drag = event.buttons() != 0 && dx.max(dy) >= DRAG_THRESHOLD && !is_scroll;
        Press { is_drag: self.is_drag || (event.is_primary() && begins_drag), ..self }
    }
}
