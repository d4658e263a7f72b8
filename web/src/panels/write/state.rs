//! The state of the request form, and how it follows the run.

use std::rc::Rc;

use dynamo_analysis::overview::Mode;
use dynamo_analysis::requests::latest_request;
use dynamo_core::{ClientId, Key};
use dynamo_session::commands::forms::{OperationErrors, OperationForm, Verb};
use dynamo_session::session::{Action, Select, Session, UserInput};
use dynamo_session::shown::Shown;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::trace::loads::FIRST_WORKLOAD_KEY;
use yew::prelude::*;

use super::FormState;
use super::options::use_for_merge;
use super::submission::{Draft, Submission};
use super::target::Known;
use super::value::{ValueField, use_value};
use crate::kit::hooks::{find, focus_first};
use crate::state::store::use_dispatch;

/// What the user has entered, and the callbacks that act on it.
#[derive(Clone, PartialEq)]
pub(crate) struct RequestState {
    pub known: Rc<Known>,
    pub client: UseStateHandle<ClientId>,
    pub form: FormState,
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
    pub ask: Callback<Verb>,
    /// Copies a value that a client has read into the form.
    pub on_edit: Callback<(ClientId, String)>,
}

/// A delete that lacked its context. Any other action withdraws the offer to read.
#[derive(PartialEq)]
struct Unread {
    run: SharedRun,
    client: ClientId,
    key: String,
}

/// The form's state. `turn` is the run where a button applies. `reveal` is set when a field is
/// wrong, which may be folded or under More.
#[hook]
pub(crate) fn use_request(
    shown: &Shown,
    turn: &Shown,
    reveal: UseStateSetter<bool>,
) -> RequestState {
    let client = use_client(shown, turn);
    let form = use_form(shown);
    let value = use_value(turn, Key::new(form.key.as_str()).ok(), *client);
    let errors = use_errors(&form, &value);
    let was_wrong = use_mut_ref(|| false);
    *was_wrong.borrow_mut() |= errors.needed.is_some();
    let had_wrong_option = *was_wrong.borrow();

    let entered = OperationForm { value: value.text.clone(), ..(*form).clone() };
    let draft = Draft::new(turn, *client, entered);
    use_for_merge(form.put_options(draft.n));
    let unread = use_state_eq(|| None::<Unread>);
    let needs_read = unread.as_ref().is_some_and(|unread| {
        unread.run.is_same_run(&shown.run) && unread.client == *client && unread.key == form.key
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
        ask: use_ask(draft, receivers),
        on_edit: use_edit(&client, &value),
        client,
        form,
        value,
        errors,
    }
}

#[hook]
fn use_client(shown: &Shown, turn: &Shown) -> UseStateHandle<ClientId> {
    let dispatch = use_dispatch();
    let session = dispatch.session();
    let client = use_state_eq(|| ClientId(1));
    // All keys shows what the form's client can reach.
    let ring_has_other_client = shown.mode == Mode::Keys && shown.client != Some(*client);
    use_effect_with(ring_has_other_client.then_some(*client), move |client| {
        if let Some(client) = client {
            dispatch.dispatch(Select::Client(*client));
        }
    });
    let followed = if follows_last_client(&session, shown) { shown.focus.as_ref() } else { None };
    let last = followed.and_then(|key| latest_request(&turn.view, key));
    let select = client.setter();
    use_effect_with(last.map(|last| last.started.request), move |request| {
        if let Some(request) = request {
            select.set(request.client);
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

/// The fields other than the client and the value. They follow the key that the ring shows.
#[hook]
fn use_form(shown: &Shown) -> FormState {
    let session = use_dispatch().session();
    let key = shown.focus.as_ref().map_or(FIRST_WORKLOAD_KEY, Key::as_str).to_string();
    let form = use_state_eq(|| OperationForm { key: key.clone(), ..OperationForm::default() });
    let is_playing = session.player.is_playing();
    let follower = form.clone();
    use_effect_with((session.document.opened, shown.focus.clone()), move |_| {
        // Playback moves the focus, too, perhaps while the user types the next key.
        if !is_playing || find("#put-key:focus").is_none() {
            follower.set(OperationForm { key, ..(*follower).clone() });
        }
    });
    form
}

/// The errors of the last press. They are about what was typed then, so any edit clears them.
#[hook]
fn use_errors(form: &OperationForm, value: &ValueField) -> UseStateHandle<OperationErrors> {
    let errors = use_state_eq(OperationErrors::default);
    let clear = errors.setter();
    use_effect_with((form.clone(), value.typed.clone()), move |_| {
        clear.set(OperationErrors::default());
    });
    errors
}

/// The state that a press changes.
struct Receivers {
    errors: UseStateSetter<OperationErrors>,
    unread: UseStateSetter<Option<Unread>>,
    reveal: UseStateSetter<bool>,
    on_request: Callback<Verb>,
}

#[hook]
fn use_ask(draft: Draft, receivers: Receivers) -> Callback<Verb> {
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
                unread.set(Some(Unread { run, client: draft.client, key: draft.form.key.clone() }));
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
fn use_edit(client: &UseStateHandle<ClientId>, value: &ValueField) -> Callback<(ClientId, String)> {
    use_callback((client.setter(), value.on_input.clone()), |(id, text), (client, on_input)| {
        client.set(id);
        on_input.emit(text);
        focus_first("#put-value");
    })
}
