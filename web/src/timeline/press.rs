//! Tells a click, a drag along the time and a swipe that scrolls the page apart.

use web_sys::PointerEvent;

/// A pointer that has moved less than this has clicked; in pixels.
const CLICK: u32 = 5;

/// A pointer that is down on a slider or a track.
#[derive(Clone, Copy, PartialEq)]
pub struct Press {
    x: i32,
    y: i32,
    /// Whether it is a finger or a pen, which may be about to scroll the page.
    pub may_scroll: bool,
    /// Whether it has moved too far for a click, and is not scrolling.
    pub is_drag: bool,
}

impl Press {
    /// The press that an event begins. Only the main button ends in a click, which releases it.
    pub fn begin(down: &PointerEvent) -> Option<Press> {
        (down.is_primary() && down.button() == 0).then(|| Press {
            x: down.client_x(),
            y: down.client_y(),
            may_scroll: down.pointer_type() != "mouse",
            is_drag: false,
        })
    }

    /// The same press after a move. A finger has to begin sideways, or else the browser takes it
    /// over and scrolls.
    pub fn moved(self, event: &PointerEvent) -> Press {
        let across = self.x.abs_diff(event.client_x());
        let down = self.y.abs_diff(event.client_y());
        let is_scroll = self.may_scroll && down >= across;
        let has_left_spot = event.buttons() != 0 && across.max(down) >= CLICK;
        Press { is_drag: self.is_drag || has_left_spot && !is_scroll, ..self }
    }
}
