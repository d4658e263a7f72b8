//! What the request form shows, and how it follows the run. The session stores what is entered.

use std::rc::Rc;

use dynamo_analysis::overview::Mode;
use dynamo_analysis::requests::latest_request;
use dynamo_core::{ClientId, Key};
use dynamo_session::commands::forms::{OperationErrors, OperationForm, RequestOptions, Verb};
use dynamo_session::request_form::{FormChange, RequestForm};
use dynamo_session::session::{Action, Select, Session, UserInput};
use dynamo_session::shown::Shown;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::trace::loads::FIRST_WORKLOAD_KEY;
use yew::prelude::*;

use super::submission::{Draft, Submission};
use super::target::Known;
use super::value::{ValueField, use_value};
use crate::kit::hooks::{find, focus_first};
use crate::state::store::use_dispatch;

/// What the user has entered, and the callbacks that act on it.
#[derive(Clone, PartialEq)]
pub(crate) struct RequestState {
    pub known: Rc<Known>,
    pub client: ClientId,
    pub on_client: Callback<ClientId>,
    /// The text of Key.
    pub key: String,
    pub options: RequestOptions,
    pub value: ValueField,
    /// The siblings that a put would replace.
    pub replaced: Option<String>,
    pub errors: UseStateHandle<OperationErrors>,
    /// Whether the options have had an error. They open to show it, and stay open while it is
    /// corrected.
    pub had_wrong_option: bool,
    /// Whether the last press was a delete whose client has to read first.
    pub needs_read: bool,
    /// Sends a request.
    pub submit: Callback<Verb>,
    /// Copies a value that a client has read into the form.
    pub on_copy_to_form: Callback<(ClientId, String)>,
}

/// A delete that lacked its context. Any other action withdraws the offer to read.
#[derive(PartialEq)]
struct DeleteWithoutContext {
    run: SharedRun,
    client: ClientId,
    key: String,
    options: RequestOptions,
}

/// The form's state. `turn` is the run where a button applies. `reveal` is set when a field is
/// wrong, which may be folded or under More.
#[hook]
pub(crate) fn use_request(
    shown: &Shown,
    turn: &Shown,
    form: &RequestForm,
    reveal: UseStateSetter<bool>,
) -> RequestState {
    let dispatch = use_dispatch();
    let client = use_client(shown, turn);
    let on_client =
        use_callback(dispatch, |client, dispatch| dispatch.dispatch(Select::Client(client)));
    let key = use_key(shown, form);
    let options = form.options().clone();
    let value = use_value(turn, form, Key::new(key.as_str()).ok(), client);
    let errors =
        use_errors((key.clone(), value.typed.clone(), options.clone(), turn.view.quorum().n()));
    let was_wrong = use_mut_ref(|| false);
    *was_wrong.borrow_mut() |= errors.needed.is_some();
    let had_wrong_option = *was_wrong.borrow();

    let entered =
        OperationForm { key: key.clone(), value: value.text.clone(), options: options.clone() };
    let draft = Draft::new(turn, client, entered);
    let unread = use_state_eq(|| None::<DeleteWithoutContext>);
    let needs_read = unread.as_ref().is_some_and(|unread| {
        unread.run.is_same_run(&shown.run)
            && unread.client == client
            && unread.key == key
            && unread.options == options
    });
    let receivers = Receivers {
        errors: errors.setter(),
        unread: unread.setter(),
        reveal,
        on_request: value.on_request.clone(),
    };
    RequestState {
        known: use_memo(shown.run.clone(), Known::of),
        replaced: draft.replaced.clone(),
        had_wrong_option,
        needs_read,
        submit: use_submit(draft, receivers),
        on_copy_to_form: use_copy_to_form(&on_client, &value),
        client,
        on_client,
        key,
        options,
        value,
        errors,
    }
}

/// The form's client. The user chooses it, and it changes to that of the shown key's last request
/// whenever that request is another.
#[hook]
fn use_client(shown: &Shown, turn: &Shown) -> ClientId {
    let dispatch = use_dispatch();
    let client = shown.client.unwrap_or(ClientId(1));
    // Wherever there is a form, All keys shows what its client can reach.
    use_effect_with(shown.mode == Mode::Keys && shown.client.is_none(), {
        let dispatch = dispatch.clone();
        move |lacks_client| {
            if *lacks_client {
                dispatch.dispatch(Select::Client(client));
            }
        }
    });
    let followed = shown.focus.as_ref().filter(|_| follows_last_client(&dispatch.session(), shown));
    let last = followed.and_then(|key| latest_request(&turn.view, key));
    use_effect_with(last.map(|last| last.started.request), move |request| {
        if let Some(request) = request.filter(|request| request.client != client) {
            dispatch.dispatch(Select::Client(request.client));
        }
    });
    client
}

/// The form follows the client of the last request, but not through the stages of an action, and not
/// through the requests of traffic or of somebody else's story.
fn follows_last_client(session: &Session, shown: &Shown) -> bool {
    let is_settled = shown.next_turn.is_some() || !session.player.has_stages();
    let is_own_without_traffic = session.is_own() && shown.report.is_none();
    is_settled && (is_own_without_traffic || session.chapter().is_some())
}

/// The text of Key. It follows the key that the ring shows.
#[hook]
fn use_key(shown: &Shown, form: &RequestForm) -> String {
    let dispatch = use_dispatch();
    let session = dispatch.session();
    let focused = shown.focus.as_ref().map_or(FIRST_WORKLOAD_KEY, Key::as_str);
    let differs = form.key().is_some_and(|typed| typed != focused);
    let is_playing = session.player.is_playing();
    use_effect_with((session.document.opened, shown.focus.clone()), move |_| {
        // Playback moves the focus, too, perhaps while the user types the next key.
        if differs && (!is_playing || find("#put-key:focus").is_none()) {
            dispatch.dispatch(FormChange::Key(None));
        }
    });
    form.key().unwrap_or(focused).to_string()
}

/// The errors of the last press. They are about the key, the value, the options and the N that
/// were `entered` then, so any edit clears them.
#[hook]
fn use_errors(
    entered: (String, Option<String>, RequestOptions, u8),
) -> UseStateHandle<OperationErrors> {
    let errors = use_state_eq(OperationErrors::default);
    let clear = errors.setter();
    use_effect_with(entered, move |_| clear.set(OperationErrors::default()));
    errors
}

/// The state that a press changes.
struct Receivers {
    errors: UseStateSetter<OperationErrors>,
    unread: UseStateSetter<Option<DeleteWithoutContext>>,
    reveal: UseStateSetter<bool>,
    on_request: Callback<Verb>,
}

#[hook]
fn use_submit(draft: Draft, receivers: Receivers) -> Callback<Verb> {
    let dispatch = use_dispatch();
    use_callback(draft, move |verb: Verb, draft| {
        let Receivers { errors, unread, reveal, on_request } = &receivers;
        if dispatch.refuse_if_busy() {
            return;
        }
        let session = dispatch.session();
        let accept = || {
            errors.set(OperationErrors::default());
            on_request.emit(verb);
        };
        match draft.submit(verb, &session) {
            Submission::Send(request) => {
                accept();
                dispatch.dispatch(Action::InTurn(UserInput::Request(request)));
            }
            Submission::NeedsRead => {
                accept();
                let run = session.document.run.clone();
                unread.set(Some(DeleteWithoutContext {
                    run,
                    client: draft.client,
                    key: draft.form.key.clone(),
                    options: draft.form.options.clone(),
                }));
            }
            Submission::NeedsValue(advice) => dispatch.dispatch(Action::Fail(advice)),
            Submission::Invalid(wrong) => {
                reveal.set(true);
                errors.set(wrong);
            }
        }
    })
}

#[hook]
fn use_copy_to_form(
    on_client: &Callback<ClientId>,
    value: &ValueField,
) -> Callback<(ClientId, String)> {
    use_callback(
        (on_client.clone(), value.on_input.clone()),
        |(id, text), (on_client, on_input)| {
            on_client.emit(id);
            on_input.emit(text);
            focus_first("#put-value");
        },
    )
}
