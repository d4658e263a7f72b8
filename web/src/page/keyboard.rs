//! The keys of the whole page. A control with the keyboard focus keeps the keys that it uses
//! itself.

use std::iter::successors;

use dynamo_session::overlays::Layer;
use dynamo_session::session::{Action, Branching, Explain, Select, Session, Transport};
use dynamo_session::trace::order::Way;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};
use yew::prelude::*;

use super::{clicker, embed};
use crate::kit::fields::{is_within, keeps_all_keys};
use crate::kit::hooks::{find, use_window_event};
use crate::lesson::earlier_work;
use crate::platform::location::Form;
use crate::platform::{presentation, shortcuts};
use crate::state::store::Dispatch;
use crate::state::surface::Surface;
use crate::timeline::transport::present;
use dynamo_session::overlays::DialogKind;

/// The controls that keep only Space.
const KEEPS_SPACE: &str = "button:not([aria-disabled]), a, summary, label";

/// The parts that scroll with PageUp and PageDown, and the states in which the whole page does.
const KEEPS_PAGE_KEYS: &str = "dialog, .tool";
const SCROLLS_BY_PAGE: &str = ".page:not(:has(.timebar, .stage-room)), .tool.is-full:not([hidden])";

/// With no more than this left to scroll, no text is hidden; in pixels.
const PADDING: i32 = 12;

/// What a key does.
#[derive(Clone, Debug)]
enum Asked {
    Act(Action),
    Help,
    Present(bool),
    /// Scrolls this element by so many pixels.
    Scroll(Element, i32),
}

/// PageDown and PageUp scroll while there is more to read around the focus or in the lesson.
fn page(event: &KeyboardEvent, way: Way) -> Asked {
    let can_scroll = |it: &Element| {
        let below = it.scroll_height() - it.client_height() - it.scroll_top();
        let style = gloo_utils::window().get_computed_style(it).ok().flatten();
        let overflow = style.and_then(|it| it.get_property_value("overflow-y").ok());
        (if way == Way::Forward { below } else { it.scroll_top() }) > PADDING
            && (overflow.as_deref() == Some("auto") || it.parent_element().is_none())
    };
    let starts = [event.target_dyn_into::<Element>(), find(".lesson-body, .tour-text")];
    let mut around = starts.into_iter().flat_map(|it| successors(it, |it| it.parent_element()));
    match around.find(can_scroll).filter(|_| !presentation::is_on()) {
        Some(element) => {
            // Less than its height, so that the reader keeps their place.
            let distance = element.client_height() * if way == Way::Forward { 2 } else { -2 } / 3;
            Asked::Scroll(element, distance)
        }
        None => Asked::Act(Action::Transport(Transport::Page(way))),
    }
}

/// Whether Esc is meant for the copy of a slide, even from a text field. A key that is still held
/// has only just opened that copy.
fn is_escape_for_copy(event: &KeyboardEvent) -> bool {
    !event.repeat() && find("dialog[open]").is_none()
}

fn asked(event: &KeyboardEvent, session: &Session) -> Option<Asked> {
    let act = |action: Action| Some(Asked::Act(action));
    let is_modified = event.alt_key() || event.ctrl_key() || event.meta_key();
    let (key, is_plain) = (shortcuts::key(event), !is_modified && !event.shift_key());
    // A presenter's clicker must work wherever the last click has left the focus.
    let is_clicker =
        is_plain && !is_within(event, KEEPS_PAGE_KEYS) && find(SCROLLS_BY_PAGE).is_none();
    let turns = is_clicker && !is_within(event, "textarea");
    // Some clickers send arrows or Space.
    let presents = !is_modified && presentation::is_on() && !keeps_all_keys(event);
    let resumes = session.is_slide_copy() && !session.is_open(Layer::Why);
    // An explanation scrolls to its step by itself, but not through the details below its steps.
    let is_explaining = session.is_open(Layer::Why);
    let is_reading = (is_explaining || is_within(event, ".explanation"))
        && !is_within(event, ".explanation [open]");
    let page_of_explanation = |way| match is_explaining {
        true => Transport::Page(way).into(),
        false => Explain::Turn(way).into(),
    };
    match key.as_str() {
        " " if presents
            && clicker::has_slides(session)
            && is_within(event, clicker::EXERCISE_CONTROLS) =>
        {
            return None;
        }
        "PageDown" if is_clicker && resumes => return Some(Asked::Present(true)),
        "Escape" if presents && clicker::has_slides(session) => {
            return act(Action::Select(Select::Close));
        }
        " " | "ArrowRight" | "ArrowDown" | "PageDown" if presents => {
            return act(Action::Transport(Transport::Page(Way::Forward)));
        }
        "ArrowLeft" | "ArrowUp" | "PageUp" if presents => {
            return act(Action::Transport(Transport::Page(Way::Back)));
        }
        "PageDown" if turns && is_reading => return act(page_of_explanation(Way::Forward)),
        "PageUp" if turns && is_reading => return act(page_of_explanation(Way::Back)),
        "PageDown" if turns => return Some(page(event, Way::Forward)),
        "PageUp" if turns => return Some(page(event, Way::Back)),
        "Escape" if presentation::is_on() => return Some(Asked::Present(false)),
        "Escape" if session.is_slide_copy() && is_escape_for_copy(event) => {
            return act(session.escape_on_copy());
        }
        // Many layouts type brackets with AltGr or Option.
        "[" | "]" if event.alt_key() && !keeps_all_keys(event) => {}
        // The positions of a slider of steps mean nothing, so its arrow keys go by events.
        _ if event.alt_key() || keeps_all_keys(event) && !is_within(event, ".is-steps .range") => {
            return None;
        }
        _ => {}
    }
    if event.ctrl_key() && !event.alt_key() || event.meta_key() {
        return match (key.as_str(), event.shift_key()) {
            ("z", false) => act(Action::Undo),
            ("z", true) => act(Action::Redo),
            ("y", false) if event.ctrl_key() => act(Action::Redo),
            _ => None,
        };
    }
    match (key.as_str(), event.shift_key()) {
        (" ", false) if !is_within(event, KEEPS_SPACE) => act(Action::Transport(Transport::Toggle)),
        ("ArrowRight" | "ArrowDown", false) if is_reading => {
            act(Explain::Turn(Way::Forward).into())
        }
        ("ArrowLeft" | "ArrowUp", false) if is_reading => act(Explain::Turn(Way::Back).into()),
        ("ArrowRight", false) => act(Action::Transport(Transport::Step(Way::Forward))),
        ("ArrowLeft", false) => act(Action::Transport(Transport::Step(Way::Back))),
        ("ArrowRight", true) => act(Action::Transport(Transport::Advance(Way::Forward))),
        ("ArrowLeft", true) => act(Action::Transport(Transport::Advance(Way::Back))),
        ("p", _) if find(".timebar").is_some() => Some(Asked::Present(!presentation::is_on())),
        ("Home", false) => act(Action::Transport(Transport::Rewind)),
        ("[", _) => act(Action::Branching(Branching::SwitchBy(-1))),
        ("]", _) => act(Action::Branching(Branching::SwitchBy(1))),
        ("Escape", _) => act(Action::Select(Select::Close)),
        ("?", _) => Some(Asked::Help),
        _ => None,
    }
}

/// Listens to the keyboard while the page is open.
#[hook]
pub(crate) fn use_keys(dispatch: &Dispatch, form: Form) {
    let dispatch = dispatch.clone();
    use_window_event("fullscreenchange", {
        let dispatch = dispatch.clone();
        move |_| {
            if !clicker::has_slides(&dispatch.session()) {
                presentation::follow_browser();
            }
        }
    });
    use_window_event("keydown", move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
        let is_lesson_hidden = earlier_work::question(&dispatch, &dispatch.session()).is_some();
        if event.default_prevented() || is_lesson_hidden {
            return;
        }
        match asked(event, &dispatch.session()) {
            Some(Asked::Act(Action::Select(Select::Close)))
                if form == Form::Embed && find(".card-room, .replay").is_none() =>
            {
                embed::let_go()
            }
            Some(Asked::Act(Action::Undo | Action::Redo | Action::Branching(_)))
                if !Surface::of(&dispatch.session()).other_runs => {}
            // A frame has no room for the help.
            Some(Asked::Help) if form == Form::Embed => {}
            Some(Asked::Act(Action::Transport(Transport::Page(way))))
                if clicker::skips_exercise(&dispatch.session(), way) =>
            {
                event.prevent_default();
            }
            Some(Asked::Act(action)) => {
                event.prevent_default();
                dispatch.dispatch(action);
            }
            Some(Asked::Scroll(element, distance)) => {
                event.prevent_default();
                element.set_scroll_top(element.scroll_top() + distance);
            }
            Some(Asked::Help) => dispatch.open_dialog(DialogKind::Help),
            Some(Asked::Present(true)) => present(&dispatch),
            Some(Asked::Present(false)) => presentation::set(false),
            None => {}
        }
    });
}
