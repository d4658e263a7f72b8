//! Keeps an edit from overlapping an action that waits.
//!
//! An editor describes its change in terms of what it shows, such as "delete step 2" or a field's
//! whole text. Behind a waiting action, that could hit another step or undo what was typed. So the
//! waiting actions are applied and rendered before an editor gets any input.

use gloo_events::{EventListener, EventListenerOptions};
use gloo_utils::window;

use crate::kit::fields::is_within;
use crate::kit::prelude::*;
use crate::kit::scheduler::flush_soon;
use crate::state::store::Dispatch;

const EDITORS: &str = ".steps, .branches, .merge, dialog";

/// Applies the waiting actions before each click or key in an editor.
#[hook]
pub(super) fn use_current_editors(dispatch: &Dispatch) {
    use_effect_with(dispatch.clone(), |dispatch| {
        let listeners = ["click", "keydown", "beforeinput"].map(|kind| {
            let (dispatch, first) =
                (dispatch.clone(), EventListenerOptions::run_in_capture_phase());
            EventListener::new_with_options(&window(), kind, first, move |event| {
                if dispatch.is_waiting() && is_within(event, EDITORS) {
                    dispatch.catch_up();
                    flush_soon();
                }
            })
        });
        move || drop(listeners)
    });
}
