//! Lets the page around an embed drive it: `dynamo.act` comes in, and `dynamo.ready`,
//! `dynamo.result` and `dynamo.error` go out.

use dynamo_session::host::{self, Reported, RequestResult};
use js_sys::Array;
use wasm_bindgen::JsValue;

use crate::kit::hooks::use_intersection;
use crate::kit::prelude::*;
use crate::platform::frame::{field, tell, use_messages};
use crate::state::store::Dispatch;

/// Plays the host's commands, and tells it when the embed is ready for them.
#[hook]
pub fn use_acts(dispatch: &Dispatch) {
    let (session, is_driven) = (dispatch.session(), use_mut_ref(|| false));
    use_messages({
        let (dispatch, is_driven) = (dispatch.clone(), is_driven.clone());
        move |message| {
            if field(&message, "subject") != "dynamo.act" {
                return;
            }
            let line = field(&message, "line").as_string().unwrap_or_default();
            match host::act(&dispatch.session(), &line) {
                Ok(next) => {
                    *is_driven.borrow_mut() = next.player.is_playing();
                    dispatch.replace(next);
                }
                Err(reason) => tell_error(reason, line.into()),
            }
        }
    });
    let (dispatch, is_seen) = (dispatch.clone(), use_intersection(None));
    let lines = session.document.run.get().script().lines.len();
    // Playback rests out of sight, but the text beside the host's button waits for the result.
    use_effect_with(
        (is_seen, session.player.is_playing(), lines),
        move |&(is_seen, is_playing, _)| {
            if !is_playing {
                *is_driven.borrow_mut() = false;
            } else if !is_seen && is_driven.take() {
                dispatch.replace(dispatch.session().at_result());
            }
        },
    );
    use_effect_with((), move |()| {
        if let Some(notice) = session.notice.as_ref().filter(|notice| notice.is_error) {
            tell_error(notice.text.clone(), JsValue::NULL);
        }
        tell(&[("subject", "dynamo.ready".into())]);
    });
}

/// Reports each result that the reader reaches. Printing shows a moment that they have not.
#[hook]
pub fn use_results(dispatch: &Dispatch, is_printing: bool) {
    let session = dispatch.session();
    let reported = use_mut_ref(|| Reported::at(&session));
    use_effect_with((session.playhead(), session.document.opened), move |_| {
        if !is_printing {
            reported.borrow_mut().advance(&session).into_iter().for_each(tell_result);
        }
    });
}

fn tell_result(result: RequestResult) {
    let values: Array = result.values.into_iter().map(JsValue::from).collect();
    tell(&[
        ("subject", "dynamo.result".into()),
        ("client", result.request.client.to_string().into()),
        ("operation", result.operation.into()),
        ("key", result.key.into()),
        ("outcome", result.outcome.into()),
        ("values", values.into()),
    ]);
}

fn tell_error(message: String, line: JsValue) {
    tell(&[("subject", "dynamo.error".into()), ("message", message.into()), ("line", line)]);
}
