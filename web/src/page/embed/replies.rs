//! The messages with which an embed answers its host's commands.

use dynamo_session::host::RequestResult;
use dynamo_session::host::queue::Rejection;
use js_sys::Array;
use wasm_bindgen::JsValue;

use crate::platform::frame::{object, tell};

/// The embed takes commands from now on.
pub(crate) fn ready() {
    tell(&[("subject", "dynamo.ready".into())]);
}

/// The playhead has passed the end of a request.
pub(crate) fn result(result: &RequestResult) {
    let [client, operation, key, outcome, values] = fields(result);
    tell(&[("subject", "dynamo.result".into()), client, operation, key, outcome, values]);
}

/// A command or the script has a problem.
pub(crate) fn error(message: &str, line: Option<&str>) {
    let line = line.map_or(JsValue::NULL, JsValue::from);
    tell(&[("subject", "dynamo.error".into()), ("message", message.into()), ("line", line)]);
}

/// A call of `queue` has ended.
pub(crate) fn settled(id: JsValue, outcome: Result<Vec<RequestResult>, Rejection>) {
    match outcome {
        Ok(results) => {
            let results: Array = results.iter().map(|result| object(&fields(result))).collect();
            tell(&[("subject", "dynamo.done".into()), ("id", id), ("results", results.into())]);
        }
        Err(Rejection { message, line }) => {
            error(&message, line.as_deref());
            rejected(id, "Error", &message);
        }
    }
}

/// Responds to a call of `link`.
pub(crate) fn link(id: JsValue, url: Result<String, String>) {
    match url {
        Ok(url) => tell(&[("subject", "dynamo.url".into()), ("id", id), ("url", url.into())]),
        Err(message) => rejected(id, "Error", &message),
    }
}

/// A reset has discarded a call of `queue`.
pub(crate) fn aborted(id: JsValue) {
    rejected(id, "AbortError", "The figure was reset.");
}

fn rejected(id: JsValue, name: &str, message: &str) {
    let subject = ("subject", "dynamo.rejected".into());
    tell(&[subject, ("id", id), ("name", name.into()), ("message", message.into())]);
}

fn fields(result: &RequestResult) -> [(&'static str, JsValue); 5] {
    let values: Array = result.values.iter().map(JsValue::from).collect();
    [
        ("client", result.request.client.to_string().into()),
        ("operation", result.operation.into()),
        ("key", result.key.as_str().into()),
        ("outcome", result.outcome.into()),
        ("values", values.into()),
    ]
}
