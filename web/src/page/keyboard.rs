//! The keys of the whole page. A control with the keyboard focus keeps the keys that it uses
//! itself.

use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

use super::dialogs::Open;
use super::embed;
use crate::adapters::address::Form;
use crate::kit::fields::{is_within, keeps_all_keys};
use crate::kit::hooks::use_window_event;
use crate::run::session::{Action, Way};
use crate::run::store::Dispatch;

/// The controls that keep only Space.
const KEEPS_SPACE: &str = "button:not([aria-disabled]), a, summary, label";

/// What a key does.
#[derive(Clone, Debug)]
enum Asked {
    Act(Action),
    Help,
}

fn asked(event: &KeyboardEvent) -> Option<Asked> {
    if event.alt_key() || keeps_all_keys(event) {
        return None;
    }
    let act = |action: Action| Some(Asked::Act(action));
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
        ("ArrowRight", true) => act(Action::Jump(Way::Forward)),
        ("ArrowLeft", true) => act(Action::Jump(Way::Back)),
        ("f" | "F", _) => act(Action::Fork),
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
            None => {}
        }
    });
}
