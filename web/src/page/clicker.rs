//! A presenter's clicker: what it may show of a lesson, and how an embed shares it with its slide
//! deck; see `web/assets/slides.js`.

use dynamo_session::course::lecture::Presenter;
use dynamo_session::session::{Action, Session};
use dynamo_session::trace::order::Way;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;

use crate::kit::fields::is_within;
use crate::kit::hooks::use_window_event;
use crate::kit::prelude::*;
use crate::platform::frame::{field, tell, use_messages};
use crate::platform::location::{is_embedded, parameter};
use crate::platform::presentation;
use crate::state::store::Dispatch;

/// Whether the embed waits for the clicker instead of playing when its slide appears.
pub fn is_on() -> bool {
    parameter("clicker").is_some()
}

/// An embed may be graded, unless it is on a slide.
fn presenter() -> Presenter {
    if is_embedded() && !is_on() { Presenter::Student } else { Presenter::Teacher }
}

/// Whether a step would take a student past an open exercise, and so to its solution.
pub fn skips_exercise(session: &Session, way: Way) -> bool {
    way == Way::Forward
        && presenter() == Presenter::Student
        && session.selection.why.is_none()
        && session.is_before_solution()
}

/// Presents the open lesson for as long as the page is in the view for presenting.
#[hook]
pub fn use_lecture(session: &Session, dispatch: &Dispatch) {
    let is_wanted = presentation::use_presenting() && session.chapter().is_none();
    let dispatch = dispatch.clone();
    use_effect_with(
        (is_wanted, session.is_lecture(), session.handle()),
        move |&(is_wanted, is, _)| {
            if is_wanted != is {
                dispatch.dispatch(Action::Present(is_wanted.then(presenter)));
            }
        },
    );
}

/// Takes a step, or tells the deck that there is none.
fn step(dispatch: &Dispatch, way: Way) {
    let session = dispatch.session();
    if session.has_step(way) && !skips_exercise(&session, way) {
        return dispatch.dispatch(Action::Page(way));
    }
    if presentation::is_on() {
        presentation::set(false);
    }
    tell(&[("subject", "dynamo.end".into()), ("back", (way == Way::Back).into())]);
}

/// Follows the deck's messages, and the clicker itself once a click has moved the focus here.
#[hook]
pub fn use_clicker(dispatch: &Dispatch) {
    let (for_messages, dispatch) = (dispatch.clone(), dispatch.clone());
    use_messages(move |message| {
        if field(&message, "subject") == "dynamo.step" {
            let is_back = field(&message, "back").is_truthy();
            step(&for_messages, if is_back { Way::Back } else { Way::Forward });
        }
    });
    // A child's listener precedes that of `use_keys`, which skips a handled key.
    use_window_event("keydown", move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>().filter(|_| is_on()) else { return };
        let is_typing = is_within(event, "input:not(.range), textarea, select");
        let way = match (event.key().as_str(), is_typing) {
            _ if event.default_prevented() || event.alt_key() || event.meta_key() => return,
            ("PageDown", _) | ("ArrowRight", false) => Way::Forward,
            ("PageUp", _) | ("ArrowLeft", false) => Way::Back,
            _ => return,
        };
        event.prevent_default();
        step(&dispatch, way);
    });
}
