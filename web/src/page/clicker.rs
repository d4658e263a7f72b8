//! A presenter's clicker: what it may show of a lesson, and how an embed shares it with its slide
//! deck; see `web/assets/slides.js`.

use dynamo_session::course::lecture::Presenter;
use dynamo_session::session::{Presenting, Session, Transport};
use dynamo_session::trace::order::Way;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

use crate::kit::fields::is_within;
use crate::kit::hooks::use_window_event;
use crate::platform::frame::{field, tell, use_messages};
use crate::platform::location::parameter;
use crate::platform::presentation::{self, presenter};
use crate::state::store::Dispatch;

/// The controls on a slide, which keep Space for themselves.
pub(crate) const EXERCISE_CONTROLS: &str = ".action-row, .lesson-feedback, .is-embed .merge";

/// Whether the embed waits for the clicker instead of playing when its slide appears.
pub(crate) fn is_on() -> bool {
    parameter("clicker").is_some()
}

/// Whether the embed is a lesson in a deck, which has the layout of Present from the start.
pub(crate) fn has_slides(session: &Session) -> bool {
    session.document.is_lesson() && presenter() == Presenter::Speaker
}

/// Whether a step would take a student past an open exercise, and so to its solution.
pub(crate) fn skips_exercise(session: &Session, way: Way) -> bool {
    way == Way::Forward && session.is_held_at_exercise(presenter())
}

/// Presents the open lesson for as long as the page is in the view for presenting.
#[hook]
pub(crate) fn use_lecture(session: &Session, dispatch: &Dispatch) {
    let (is_on, dispatch) = (presentation::use_presenting(), dispatch.clone());
    let is_tour = session.chapter().is_some();
    use_effect_with((is_on, session.is_lecture(), session.handle()), move |_| {
        match (presentation::is_on(), dispatch.session().is_lecture()) {
            (true, false) if !is_tour => dispatch.dispatch(Presenting::Begin(presenter())),
            (false, true) => dispatch.dispatch(Presenting::LeaveSlide),
            _ => {}
        }
    });
}

fn show_slides(dispatch: &Dispatch) {
    if has_slides(&dispatch.session()) && !presentation::is_on() {
        dispatch.dispatch(Presenting::Begin(Presenter::Speaker));
        presentation::set_layout(true);
    }
}

/// Takes a step, or tells the deck that there is none.
fn step(dispatch: &Dispatch, way: Way) {
    show_slides(dispatch);
    let session = dispatch.session();
    if session.has_step(way) && !skips_exercise(&session, way) {
        return dispatch.dispatch(Transport::Page(way));
    }
    if has_slides(&session) {
        presentation::leave_full_screen();
    } else if presentation::is_on() {
        presentation::set(false);
    }
    tell(&[("subject", "dynamo.end".into()), ("back", (way == Way::Back).into())]);
}

/// Follows the deck's messages, and the clicker itself once a click has moved the focus here.
#[hook]
pub(crate) fn use_clicker(dispatch: &Dispatch) {
    use_effect_with(dispatch.session().handle(), {
        let dispatch = dispatch.clone();
        move |_| show_slides(&dispatch)
    });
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
        let is_on_slide = presentation::is_on() && !is_within(event, EXERCISE_CONTROLS);
        let way = match (event.key().as_str(), is_typing) {
            _ if event.default_prevented() || event.alt_key() || event.meta_key() => return,
            ("PageDown", _) | ("ArrowRight", false) => Way::Forward,
            ("PageUp", _) | ("ArrowLeft", false) => Way::Back,
            (" " | "ArrowDown", false) if is_on_slide => Way::Forward,
            ("ArrowUp", false) if is_on_slide => Way::Back,
            _ => return,
        };
        event.prevent_default();
        step(&dispatch, way);
    });
}
