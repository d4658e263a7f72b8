//! Keeps an edit from overlapping an action that waits.
//!
//! An editor describes its change in terms of what it shows, such as "delete step 2" or a field's
//! whole text. Behind a waiting action, that could hit another step or undo what was typed. So the
//! waiting actions are applied and rendered before an editor gets any input.

use dynamo_session::store::Message;
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo_utils::window;
use web_sys::{Element, Event};
use yew::prelude::*;

use crate::kit::fields::is_within;
use crate::kit::hooks::focus_first;
use crate::kit::scheduler::flush;
use crate::state::store::Dispatch;

const EDITORS: &str = ".steps, .branches, .merge, dialog";

/// Applies the waiting actions before each press or key in an editor.
#[hook]
pub(super) fn use_current_editors(dispatch: &Dispatch) {
    use_effect_with(dispatch.clone(), |dispatch| {
        let listeners = ["mousedown", "click", "keydown", "beforeinput"].map(|kind| {
            let (dispatch, first) = (
                dispatch.clone(),
                EventListenerOptions { phase: EventListenerPhase::Capture, passive: false },
            );
            EventListener::new_with_options(&window(), kind, first, move |event| {
                // A script's event can come during a render, which must not be entered again.
                if dispatch.is_waiting() && event.is_trusted() && is_within(event, EDITORS) {
                    catch_up_before(event, &dispatch);
                }
            })
        });
        move || drop(listeners)
    });
}

fn catch_up_before(event: &Event, dispatch: &Dispatch) {
    dispatch.send(Message::Finish);
    flush();
    // A field that has moved with its step is a new element. It gets the keys that follow.
    let replaced = event.target_dyn_into::<Element>().filter(|target| !target.is_connected());
    let id = replaced.map(|field| field.id()).unwrap_or_default();
    // Its ID has the step's number, and ends with its purpose.
    if let Some((_, purpose)) = id.rsplit_once('-')
        && focus_first(&format!(".step.is-open [id$='-{purpose}']"))
        && event.type_() == "mousedown"
    {
        event.prevent_default();
    }
}
