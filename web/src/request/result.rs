//! What stands below the request form: the answer, or a reason why there is none.

use dynamo_analysis::overview::Mode;
use dynamo_analysis::requests::latest_request;
use dynamo_core::ClientId;
use dynamo_session::commands::forms::Verb;
use dynamo_session::shown::Shown;
use dynamo_sim::trace::Ended;
use yew::prelude::*;

use super::state::RequestState;
use crate::kit::tag;
use crate::request::answer::Answer;
use crate::request::dropped::Dropped;

/// The answer to the last request, with `before` above it. A delete without a context has an offer
/// in place of both.
pub(crate) fn result(shown: &Shown, state: &RequestState, can_fold: bool, before: Html) -> Html {
    if state.needs_read {
        return read_first(state.client, state.options.forgets, state.submit.reform(|_| Verb::Get));
    }
    // In the other modes, the stage shows the result of a batch or a membership change.
    let has_answer = shown.mode == Mode::Key && !can_fold
        || shown.run.index().chronicle.requested(shown.events).is_some();
    html! {
        <>
            { before }
            if has_answer { <Answer shown={shown.clone()} client={state.client} on_edit={state.on_copy_to_form.clone()} /> }
        </>
    }
}

/// The result in a widget: an error of the form or else the answer, with Merge beside it.
pub(crate) fn result_line(shown: &Shown, state: &RequestState, merge: Option<Html>) -> Html {
    let error = state.errors.key.as_ref().or(state.errors.value.as_ref());
    let result = if let Some(error) = error {
        html! { <p class="error" role="alert">{ error }</p> }
    } else if state.needs_read {
        html! { <p role="alert">{ format!("{} has not read this key, so it has nothing to delete. Press Get first.", state.client) }</p> }
    } else {
        html! { <Answer shown={shown.clone()} client={state.client} is_brief=true /> }
    };
    html! { <div class="result-line">{ result }{ merge.unwrap_or_default() }</div> }
}

/// What the user's last put has dropped from its siblings.
pub(crate) fn losses(shown: &Shown) -> Option<Html> {
    let last = latest_request(&shown.view, shown.focus.as_ref()?)?;
    let put = last.started.request;
    let is_stored = matches!(last.ended, Some((_, Ended::Stored, _)));
    (is_stored && shown.run.index().is_scripted(put))
        .then(|| html! { <Dropped shown={shown.clone()} {put} /> })
}

/// What Put would do to the siblings, while its value is folded away.
pub(crate) fn hidden_put(siblings: &str, value: &str) -> Html {
    html! {
        <p class="hidden-put" title={value.to_string()}>
            { format!("Put replaces {siblings}") }
            <span>if value.is_empty() { { " once you enter a value" } } else { { " with “" }<bdi translate="no">{ value }</bdi>{ "”" } }</span>
        </p>
    }
}

/// Says why a client cannot delete a key, and offers to read it.
fn read_first(client: ClientId, is_blind: bool, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <div class="answer read-first">
            if is_blind {
                <p role="alert">{ "A delete needs a context. Turn off “Blind write” under More options." }</p>
            } else {
                <p role="alert">{ format!("{client} has seen no version of this key, and a delete removes only those that its client has seen.") }</p>
                { tag::command_button("button is-small is-main", "Get it first", onclick) }
            }
        </div>
    }
}
