//! The switch for last write wins. Stored versions cannot be converted, so it replays the run.

use dynamo_core::Versioning;
use dynamo_session::commands::forms::sentence;
use dynamo_session::commands::versioning::with_versioning;
use dynamo_session::session::{Action, Navigate, Select};
use yew::prelude::*;

use crate::kit::fields::switch;
use crate::state::store::Dispatch;

/// The switch.
pub fn last_write_wins(dispatch: &Dispatch, is_on: bool) -> Html {
    let dispatch = dispatch.clone();
    let replay = move |is_on: bool| {
        let session = dispatch.session();
        let versions = if is_on { Versioning::Newest } else { Versioning::Dotted };
        let saved = match with_versioning(session.autosave(), versions) {
            Ok(saved) => saved,
            Err(wrong) => {
                let why =
                    format!("another setting excludes this one: expected {}", wrong.expectation());
                return dispatch.dispatch(Action::Fail(sentence(&why)));
            }
        };
        let has_commands = !saved.script().lines.is_empty();
        dispatch.dispatch(Navigate::Edit(Box::new(saved)));
        dispatch.dispatch(Select::Mode(session.mode()));
        if has_commands && dispatch.session().notice.is_none() {
            let rule = if is_on { "the later timestamp wins" } else { "both stay as siblings" };
            let text = format!("Your steps were replayed. Of two concurrent writes, {rule}.");
            dispatch.dispatch(Action::Say(text));
        }
    };
    switch("Last write wins", is_on, Callback::from(replay))
}
