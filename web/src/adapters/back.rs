//! A phone's Back button closes a card, a tool or a merge, which have no entry in the history. In
//! browsers without close watchers it goes to the previous entry.

use dynamo_session::session::{Action, Merge, Select};
use wasm_bindgen::prelude::*;

use crate::kit::hooks::{WIDE, use_media};
use crate::kit::prelude::*;
use crate::state::store::Dispatch;

#[wasm_bindgen]
extern "C" {
    type CloseWatcher;

    #[wasm_bindgen(constructor, catch)]
    fn new() -> Result<CloseWatcher, JsValue>;

    #[wasm_bindgen(method, setter)]
    fn set_onclose(this: &CloseWatcher, then: &JsValue);

    #[wasm_bindgen(method)]
    fn destroy(this: &CloseWatcher);
}

/// Closes the top one of so many panels, or else the merge beneath them.
#[hook]
pub fn use_back_button(panels: usize, is_merging: bool, dispatch: &Dispatch) {
    let open = if use_media(WIDE) { 0 } else { panels + usize::from(is_merging) };
    let dispatch = dispatch.clone();
    use_effect_with((open, panels), move |&(open, panels)| {
        let action = if panels > 0 { Select::Close.into() } else { Action::Merge(Merge::Close) };
        let watcher = (open > 0).then(CloseWatcher::new).and_then(Result::ok);
        let close = Closure::<dyn Fn()>::new(move || dispatch.dispatch(action.clone()));
        if let Some(watcher) = &watcher {
            watcher.set_onclose(close.as_ref());
        }
        move || {
            if let Some(watcher) = watcher {
                watcher.destroy();
            }
            drop(close);
        }
    });
}
