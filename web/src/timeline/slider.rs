//! Turns what is done to the slider of the time bar into seeks.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_session::session::Transport;
use dynamo_sim::{Moment, Time};
use yew::functional::UseForceUpdateHandle;
use yew::prelude::*;

use super::axis::Axis;
use super::press::Press;
use crate::kit::fields::typed;
use crate::state::store::Dispatch;

/// The width of the thumb, in pixels. The track ends at its centre.
pub(crate) const THUMB: f64 = 20.0;

/// A pointer that is down on the slider.
#[derive(Clone, Copy)]
pub(crate) struct Grip {
    press: Press,
    /// The step that was current then. It stays the anchor, so that no cell moves under the pointer.
    pub step: usize,
}

/// The slider as it was last drawn.
pub(crate) struct Slider {
    pub axis: Rc<Axis>,
    /// The step at the playhead.
    pub step: usize,
    pub grip: Rc<RefCell<Option<Grip>>>,
    pub redraw: UseForceUpdateHandle,
    pub dispatch: Dispatch,
}

impl Slider {
    /// A callback that passes its event to one of the methods below.
    pub(crate) fn on<E: 'static>(self: &Rc<Self>, handle: fn(&Slider, E)) -> Callback<E> {
        let slider = self.clone();
        Callback::from(move |event| handle(&slider, event))
    }

    pub(crate) fn pointer_down(&self, event: PointerEvent) {
        if let Some(press) = Press::begin(&event) {
            self.grip.replace(Some(Grip { press, step: self.step }));
        }
    }

    pub(crate) fn pointer_move(&self, event: PointerEvent) {
        if let Some(grip) = self.grip.borrow_mut().as_mut() {
            grip.press = grip.press.moved(&event);
        }
    }

    /// Seeks to the slider's value, which is a time or else a distance along the cells.
    pub(crate) fn input(&self, event: InputEvent) {
        // A browser moves the thumb as soon as a finger lands, even if that goes on to scroll.
        // Drawing the slider again puts the thumb back.
        if self.press().is_some_and(|press| press.may_scroll && !press.is_drag) {
            return self.redraw.force_update();
        }
        let value = js_sys::parse_float(&typed(&event)).max(0.0);
        self.dispatch.dispatch(Transport::Aim(match *self.axis {
            Axis::Linear(..) => Moment::at(Time(value as u64)),
            Axis::Steps(..) => self.moment_at(value),
        }));
    }

    /// A click goes to the end of a step, and only a drag to a time within it.
    pub(crate) fn pointer_up(&self, event: PointerEvent) {
        if let Some(press) = self.press().filter(|press| !press.is_drag) {
            let x = f64::from(event.offset_x()) - THUMB / 2.0;
            match self.axis.step_at(x) {
                Some(step) => self.dispatch.dispatch(Transport::GoTo(step)),
                // The value of a finger was not taken when it landed.
                None if press.may_scroll => {
                    let moment = self.moment_at(x.clamp(0.0, self.axis.width()));
                    self.dispatch.dispatch(Transport::Aim(moment));
                }
                // That of a mouse was.
                None => {}
            }
        }
        self.let_go_unless_touch(event);
    }

    pub(crate) fn let_go_unless_touch(&self, event: PointerEvent) {
        // A finger that scrolls gets no more pointer events, but can move the thumb until it lifts.
        if event.pointer_type() != "touch" {
            self.let_go();
        }
    }

    pub(crate) fn touch_end(&self, event: TouchEvent) {
        // The mouse events that follow a tap would move the thumb again.
        if event.cancelable() {
            event.prevent_default();
        }
        self.let_go();
    }

    fn let_go(&self) {
        self.grip.take();
        self.redraw.force_update();
    }

    fn press(&self) -> Option<Press> {
        self.grip.borrow().map(|grip| grip.press)
    }

    fn moment_at(&self, x: f64) -> Moment {
        self.axis.moment(&self.dispatch.session().pictured_run().index().steps, x)
    }
}
