//! Turns real time into actions: the frames of playback.

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_session::playback::STILL_FRAME;
use dynamo_session::session::Clock;
use gloo_render::{AnimationFrame, request_animation_frame};
use gloo_timers::callback::Interval;
use yew::prelude::*;

use crate::kit::hooks::{REDUCED_MOTION, use_media};
use crate::state::store::Dispatch;

/// Runs playback while `playing` is set: in frames, or in still pictures if the person prefers
/// reduced motion.
#[hook]
pub(crate) fn use_playback(playing: bool, dispatch: &Dispatch) {
    let is_still = use_media(REDUCED_MOTION);
    let jumps = is_still && dispatch.session().player.is_lagging();
    let dispatch = dispatch.clone();
    use_effect_with((playing, is_still, jumps), move |(playing, is_still, jumps)| {
        if *jumps {
            dispatch.dispatch(Clock::Still);
        }
        let still = (*playing && *is_still).then(|| {
            let dispatch = dispatch.clone();
            Interval::new(STILL_FRAME, move || dispatch.dispatch(Clock::Still))
        });
        let frames = (*playing && !*is_still)
            .then(|| Frames::new(move |millis| dispatch.dispatch(Clock::Tick(millis))));
        move || drop((still, frames))
    });
}

/// Calls back at every animation frame until it is dropped, with the milliseconds since the last
/// one.
struct Frames {
    _next: Rc<RefCell<Option<AnimationFrame>>>,
}

impl Frames {
    fn new(each: impl Fn(f64) + 'static) -> Self {
        let next = Rc::new(RefCell::new(None));
        ask(&next, Rc::new(each), None);
        Frames { _next: next }
    }
}

fn ask(next: &Rc<RefCell<Option<AnimationFrame>>>, each: Rc<dyn Fn(f64)>, last: Option<f64>) {
    let frames = Rc::downgrade(next);
    let frame = request_animation_frame(move |now| {
        let Some(next) = frames.upgrade() else { return };
        ask(&next, each.clone(), Some(now));
        if let Some(last) = last {
            each(now - last);
        }
    });
    // The handle that this replaces belongs to the frame that has just run.
    next.replace(Some(frame));
}
