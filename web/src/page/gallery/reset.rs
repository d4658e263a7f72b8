//! The question before the reader's progress is erased.

use dynamo_session::session::Action;
use yew::prelude::*;

use crate::kit::dialog::Dialog;
use crate::kit::hooks::use_window_event;
use crate::kit::tag;
use crate::platform::progress;
use crate::state::store::Dispatch;
use dynamo_session::overlays::DialogKind;

const ERASED: &str = "This deletes the scores, answers and finished chapters of everyone who has used this site in this browser, and cannot be undone. Your own documents stay, and so does the count of attempts.";
const NOT_ERASED: &str = "It cannot reach work in an embed on another site. To delete that, open the course page in a new tab, and choose Delete beside the attempt.";

/// The progress is no part of the session, so this event tells of its end.
const ERASURE: &str = "dynamo:progress-erased";

/// The button that opens the dialog. Its component is rendered again when the progress is erased.
#[hook]
pub(crate) fn use_reset_button(dispatch: &Dispatch) -> Html {
    let render = use_force_update();
    use_window_event(ERASURE, move |_| render.force_update());
    let dispatch = dispatch.clone();
    let ask = Callback::from(move |_: MouseEvent| dispatch.open_dialog(DialogKind::ResetProgress));
    tag::button("button is-small", "Reset lesson progress", ask)
}

/// The dialog that asks it.
pub(crate) fn reset_progress_dialog(dispatch: &Dispatch, on_close: Callback<()>) -> Html {
    let dispatch = dispatch.clone();
    let erase = Callback::from(move |_: MouseEvent| {
        progress::forget();
        dispatch.dispatch(Action::ForgetResults);
        dispatch.close_dialog();
        let _ = Event::new(ERASURE).map(|event| gloo_utils::window().dispatch_event(&event));
    });
    html! {
        <Dialog id="forget" title="Reset lesson progress?" {on_close}>
            { tag::hint(ERASED) }
            { tag::hint(NOT_ERASED) }
            { tag::button("button is-main", "Erase all progress", erase) }
        </Dialog>
    }
}
