//! The keys of the whole page. A control with the keyboard focus keeps the keys that it uses
//! itself.

use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

use super::dialogs::Open;
use super::embed;
use crate::adapters::address::Form;
use crate::kit::fields::{is_within, keeps_all_keys};
use crate::kit::hooks::{find, use_window_event};
use crate::platform::presentation;
use crate::run::session::{Action, Way};
use crate::run::store::Dispatch;

/// The controls that keep only Space.
const KEEPS_SPACE: &str = "button:not([aria-disabled]), a, summary, label";

/// The parts that scroll with PageUp and PageDown, and the states in which the whole page does.
const KEEPS_PAGE_KEYS: &str = "textarea, dialog, .tool";
const SCROLLS_BY_PAGE: &str = ".is-covered, .is-text-only";

/// What a key does.
#[derive(Clone, Debug)]
enum Asked {
    Act(Action),
    Help,
    Present(bool),
}

fn asked(event: &KeyboardEvent) -> Option<Asked> {
    let act = |action: Action| Some(Asked::Act(action));
    let is_plain = !(event.alt_key() || event.ctrl_key() || event.meta_key() || event.shift_key());
    // A presenter's clicker must work wherever the last click has left the focus.
    let turns = is_plain && !is_within(event, KEEPS_PAGE_KEYS) && find(SCROLLS_BY_PAGE).is_none();
    // Some clickers send arrows or Space.
    let presents = is_plain && presentation::is_on() && !keeps_all_keys(event);
    match event.key().as_str() {
        " " | "ArrowRight" | "ArrowDown" if presents => return act(Action::Page(Way::Forward)),
        "ArrowLeft" | "ArrowUp" if presents => return act(Action::Page(Way::Back)),
        "PageDown" if turns => return act(Action::Page(Way::Forward)),
        "PageUp" if turns => return act(Action::Page(Way::Back)),
        "Escape" if presentation::is_on() => return Some(Asked::Present(false)),
        // The positions of a slider of steps mean nothing, so its arrow keys go by events.
        _ if event.alt_key() || keeps_all_keys(event) && !is_within(event, ".is-steps .range") => {
            return None;
        }
        _ => {}
    }
    if event.ctrl_key() || event.meta_key() {
        return match (event.key().to_ascii_lowercase().as_str(), event.shift_key()) {
            ("z", false) => act(Action::Undo),
            ("z", true) => act(Action::Redo),
            ("y", false) if event.ctrl_key() => act(Action::Redo),
            _ => None,
        };
    }
    match (event.key().as_str(), event.shift_key()) {
        (" ", false) if !is_within(event, KEEPS_SPACE) => act(Action::Toggle),
        ("ArrowRight", false) => act(Action::Step(Way::Forward)),
        ("ArrowLeft", false) => act(Action::Step(Way::Back)),
        ("ArrowRight", true) => act(Action::Advance(Way::Forward)),
        ("ArrowLeft", true) => act(Action::Advance(Way::Back)),
        ("f" | "F", _) => act(Action::Fork),
        ("p" | "P", _) if find(".timebar").is_some() => {
            Some(Asked::Present(!presentation::is_on()))
        }
        ("Home", false) => act(Action::Rewind),
        ("[", _) => act(Action::SwitchBy(-1)),
        ("]", _) => act(Action::SwitchBy(1)),
        ("Escape", _) => act(Action::Close),
        ("?", _) => Some(Asked::Help),
        _ => None,
    }
}

/// Listens to the keyboard while the page is open.
#[hook]
pub fn use_keys(dispatch: &Dispatch, open: UseStateSetter<Option<Open>>, form: Form) {
    let dispatch = dispatch.clone();
    use_window_event("fullscreenchange", |_| presentation::follow_browser());
    use_window_event("keydown", move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
        if event.default_prevented() {
            return;
        }
        match asked(event) {
            Some(Asked::Act(Action::Close)) if form == Form::Embed => embed::let_go(),
            // A frame has no room for a comparison or the help.
            Some(Asked::Act(Action::Fork) | Asked::Help) if form == Form::Embed => {}
            Some(Asked::Act(action)) => {
                event.prevent_default();
                dispatch.dispatch(action);
            }
            Some(Asked::Help) => open.set(Some(Open::Help)),
            Some(Asked::Present(on)) => presentation::set(on),
            None => {}
        }
    });
}
