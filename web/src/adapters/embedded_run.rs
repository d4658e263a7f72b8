//! Keeps the commands of an embed's reader through Back and a reload, unless its page directs it.

use dynamo_session::session::Session;
use dynamo_session::storage::embedded::EmbeddedRun;
use dynamo_session::storage::workspace::Workspace;
use dynamo_session::store::Remark;
use gloo_utils::window;
use wasm_bindgen::JsValue;
use yew::prelude::*;

use crate::adapters::library;
use crate::kit::hooks::use_window_event;
use crate::platform::embed_identity::identity;
use crate::platform::frame::{field, use_messages};
use crate::platform::storage::Areas;
use crate::state::store::Dispatch;

/// The messages with which a page changes the run, or how far it has played.
const COMMANDS: [&str; 6] =
    ["dynamo.act", "dynamo.queue", "dynamo.play", "dynamo.pause", "dynamo.reset", "dynamo.step"];
/// The fields of `dynamo.set` with which a page changes the run, or how far it has played. A page
/// sets `theme` only to match its own.
const DIRECTING_FIELDS: [&str; 5] = ["play", "t", "step", "mode", "view"];

/// The state with the reader's earlier commands. `given` is what the address opens.
pub(crate) fn resumed(given: Session, workspace: &mut Workspace) -> Session {
    if !library::has_reader() || given.document.study().is_some() {
        return given;
    }
    let address = window().location().href().unwrap_or_default();
    let identity = identity(&address);
    let mut run = EmbeddedRun::new(Box::new(Areas::of_reader()), &identity.name, &address, &given);
    if identity.is_replacement {
        run.forget();
    }
    let session = run.resume(given);
    workspace.embedded = Some(run);
    session
}

/// Keeps no commands from now on. A page that directs its embed will do so again after a reload,
/// and expects the run that its address opens.
pub(crate) fn yield_to_host(dispatch: &Dispatch) {
    dispatch.send(Remark::Directed);
}

/// Yields to a page that sends a command, or gives the iframe another hash.
#[hook]
pub(crate) fn use_yielding_to_host(dispatch: &Dispatch) {
    let for_messages = dispatch.clone();
    use_messages(move |message| {
        if is_command(&message) {
            yield_to_host(&for_messages);
        }
    });
    let dispatch = dispatch.clone();
    use_window_event("popstate", move |_| yield_to_host(&dispatch));
}

fn is_command(message: &JsValue) -> bool {
    match field(message, "subject").as_string().as_deref() {
        Some("dynamo.set") => {
            DIRECTING_FIELDS.iter().any(|name| !field(message, name).is_undefined())
        }
        Some(subject) => COMMANDS.contains(&subject),
        None => false,
    }
}
