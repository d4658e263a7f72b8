//! Tells `web/assets/translation.js` which words are the user's data.

use std::rc::Rc;

use dynamo_session::session::Session;
use dynamo_sim::Command;
use dynamo_sim::script::OperationKind;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = dynamoUntranslated, catch)]
    fn keep_untranslated(names: &js_sys::Array) -> Result<(), JsValue>;
}

/// Sends the run's keys, values and node names, before the text that contains them is rendered.
#[hook]
pub(crate) fn use_untranslated(session: &Session) {
    let (document, focus) = (&session.document, &session.selection.focus);
    use_memo((Rc::as_ptr(&document.tree), document.place, focus.clone()), |_| {
        let (run, names) = (document.run.get(), js_sys::Array::new());
        let add = |name: &str| _ = names.push(&name.into());
        focus.iter().for_each(|key| add(key.as_str()));
        let setup = &run.script().setup;
        (1..=setup.nodes).for_each(|node| add(&setup.name(dynamo_core::NodeId(node))));
        for line in &run.script().lines {
            if let Command::Operation(request) = &line.command {
                add(request.key.as_str());
                if let OperationKind::Put { value: Some(value), .. } = &request.kind {
                    add(value.as_str());
                }
            }
        }
        // The page works without that script, except in translation.
        let _ = keep_untranslated(&names);
    });
}
