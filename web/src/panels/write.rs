//! The form for writing and reading, with the answer.

mod options;
mod request;
mod target;
mod value;

use dynamo_core::{ClientId, Key, RequestId};
use dynamo_scene::replicas::latest_request;
use dynamo_session::commands::forms::{OperationErrors, OperationForm, Verb};
use dynamo_session::commands::proposal;
use dynamo_session::selection::Mode;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Action, Input, Select};
use dynamo_session::shown::Shown;
use dynamo_session::trace::index::FIRST_WORKLOAD_KEY;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::Command;
use dynamo_sim::trace::Ended;
use dynamo_words as say;
use options::{Options, node_labels, use_for_merge};
use request::{Request, RequestProps};
use target::Known;
use value::use_value;

use crate::kit::fields::on_submit;
use crate::kit::hooks::{find, focus_first};
use crate::kit::pane::pane;
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::panels::answer::Answer;
use crate::panels::bar::{Bar, Piece};
use crate::panels::dropped::Dropped;
use crate::panels::{merge, replay};
use crate::state::store::use_dispatch;

fn first_form(shown: &Shown) -> OperationForm {
    let key = shown.focus.as_ref().map_or(FIRST_WORKLOAD_KEY, |key| key.as_str()).to_string();
    OperationForm { key, ..OperationForm::default() }
}

/// The props of [`Write`].
#[derive(Clone, PartialEq, Properties)]
pub struct WriteProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// What follows the answer under More.
    #[prop_or_default]
    pub children: Html,
    /// Buttons that share a row with Put on a phone.
    #[prop_or_default]
    pub faults: Option<Html>,
    /// In an embed the form is one row, and the rest is under More.
    #[prop_or_default]
    pub row: Option<Row>,
    /// Whether it has only Put and Get until the user asks for its fields.
    #[prop_or_default]
    pub can_fold: bool,
}

impl Piece {
    const ALL: &[Piece] =
        &[Piece::Client, Piece::Key, Piece::Value, Piece::Put, Piece::Get, Piece::Delete];
    /// The fields are only hidden, because a reload saves and restores them in the document.
    const FOLDED: &[Piece] = &[Piece::Client, Piece::Key, Piece::Value, Piece::Put, Piece::Get];
}

/// The state of the row of actions.
#[derive(Clone, PartialEq)]
pub struct Row {
    /// What it has room for.
    pub(crate) bar: Bar,
    /// Whether More is open.
    pub is_open: UseStateHandle<bool>,
    /// Gives the row and the panel of More their places.
    pub place: Callback<(Html, Html), Html>,
}

/// The form for a put, a get or a delete, with the answer below.
#[component]
pub fn Write(props: &WriteProps) -> Html {
    let (shown, turn) = (&props.shown, &props.shown.in_turn());
    let dispatch = use_dispatch();
    let client = use_state_eq(|| ClientId(1));
    let form = use_state_eq(|| first_form(shown));
    let errors = use_state_eq(OperationErrors::default);
    let is_unfolded = use_state_eq(|| false);
    let is_folded = props.can_fold && !*is_unfolded;
    // All keys shows what the form's client can reach.
    use_effect_with(
        Some(*client).filter(|it| shown.mode == Mode::Keys && shown.client != Some(*it)),
        {
            let dispatch = dispatch.clone();
            move |client| client.iter().for_each(|it| dispatch.dispatch(Select::Client(*it)))
        },
    );
    // The form follows the focused key, which is the one that the ring shows.
    use_effect_with((dispatch.session().document.opened, shown.focus.clone()), {
        let (form, shown) = (form.clone(), shown.clone());
        let is_playing = dispatch.session().player.is_playing();
        move |_| {
            // Playback moves the focus, too, perhaps while the user types the next key.
            if !is_playing || find("#put-key:focus").is_none() {
                form.set(OperationForm { key: first_form(&shown).key, ..(*form).clone() });
            }
        }
    });
    // The form follows the client of the last request, but not through the stages of an action.
    let latest = |view| latest_request(view, shown.focus.as_ref()?);
    let (last, session) = (latest(&shown.view), dispatch.session());
    let is_settled = shown.rest.is_some() || !session.player.has_stages();
    let follows =
        is_settled && (session.chapter().is_some() || session.is_own() && shown.report.is_none());
    use_effect_with(latest(&turn.view).map(|it| it.started.request).filter(|_| follows), {
        let client = client.setter();
        move |last| last.iter().for_each(|it| client.set(it.client))
    });
    let key = Key::new(form.key.as_str()).ok();
    let value = use_value(turn, key.clone(), *client);
    let replaced = key.filter(|_| !form.forgets).and_then(|key| replaced(turn, &key, *client));
    // An error is about what was typed before.
    use_effect_with(((*form).clone(), value.typed.clone()), {
        let errors = errors.setter();
        move |_| errors.set(OperationErrors::default())
    });
    // The run in which a delete lacked its context. Any other action withdraws the offer to read.
    let unread = use_state_eq(|| None::<(SharedRun, ClientId, OperationForm)>);
    let is_unread = unread.as_ref().is_some_and(|(run, of, asked)| {
        run.is_same_run(&shown.run) && *of == *client && asked.key == form.key
    });
    let n = turn.view.quorum().n();
    use_for_merge(form.put_options(n));
    let ask = use_callback(
        (
            *client,
            OperationForm { value: value.text.clone(), ..(*form).clone() },
            n,
            replaced.clone(),
        ),
        {
            let (errors, unread, dispatch) = (errors.setter(), unread.setter(), dispatch.clone());
            let more = props.row.as_ref().map_or(&is_unfolded, |row| &row.is_open).setter();
            let on_request = value.on_request.clone();
            move |verb: Verb, (client, form, n, replaced)| {
                // The page has emptied the field, so as not to choose a sibling.
                if let (Verb::Put, "", Some(siblings)) = (verb, form.value.as_str(), replaced) {
                    let advice = format!("Enter a value to replace {siblings}, or merge them.");
                    return dispatch.dispatch(Action::Fail(advice));
                }
                let request = RequestId { client: *client, operation: 0 };
                match form.command(verb, request, *n) {
                    Ok(command) => {
                        errors.set(OperationErrors::default());
                        on_request.emit(verb);
                        let Command::Operation(request) = command else { return };
                        let session = dispatch.session();
                        if verb == Verb::Delete && session.lacks_context(request.clone()) {
                            unread.set(Some((session.document.run.clone(), *client, form.clone())));
                        } else {
                            dispatch.dispatch(Action::InTurn(Input::Request(request)));
                        }
                    }
                    Err(wrong) => {
                        // The field that is wrong may be folded, or under More.
                        more.set(true);
                        errors.set(wrong);
                    }
                }
            }
        },
    );
    // The options open to show an error, and stay open while it is corrected.
    let was_wrong = use_mut_ref(|| false);
    *was_wrong.borrow_mut() |= errors.needed.is_some();
    // In the other modes, the stage shows the result of a batch or a membership change.
    let has_result = shown.mode == Mode::Key && !props.can_fold
        || shown.run.index().chronicle.requested(shown.events).is_some();
    let select_client = use_callback(client.setter(), |id, client| client.set(id));
    let on_edit = use_callback(
        (select_client.clone(), value.on_input.clone()),
        |(id, text), (client, value)| {
            client.emit(id);
            value.emit(text);
            focus_first("#put-value");
        },
    );
    let offer = is_unread.then(|| read_first(*client, &form, ask.reform(|_| Verb::Get)));
    let submit = {
        let ask = ask.clone();
        on_submit(move || ask.emit(Verb::Put))
    };
    let options = html! {
        <Options is_open={*was_wrong.borrow()} quorum={turn.view.quorum()}
            nodes={node_labels(&turn.view)} form={form.clone()} errors={errors.clone()} />
    };
    let known = use_memo(shown.run.clone(), Known::of);
    let (id, pieces) = (*client, Vec::new());
    let merge = merge::offer(shown, &dispatch, id, select_client).filter(|_| !is_unread);
    let can_merge = merge.is_some();
    let has_other_mode = props.row.as_ref().is_some_and(|row| row.bar.topic != Topic::OneKey);
    let is_main = !can_merge && !props.can_fold && !has_other_mode;
    let heading = match props.can_fold {
        true => fold_heading(&form.key, is_unfolded),
        false => html! { <h2>{ "Request" }</h2> },
    };
    let warning = replaced.as_ref().filter(|_| is_folded).map(|it| hidden_put(it, &value.text));
    let all = RequestProps { pieces, known, client, form, value, replaced, is_main, errors, ask };
    let request = |pieces| html! { <Request {pieces} ..all.clone() /> };
    let faults = props.faults.clone().unwrap_or_default();
    // Only the wide page has the quorum's controls in view together with the result.
    let is_wide = props.faults.is_none() && props.row.is_none();
    let (mut change, mut footer) = (Html::default(), merge.clone());
    match is_wide.then(|| session.replay_offer(&turn.view)).flatten() {
        Some(what_if) if can_merge || props.can_fold => change = replay::offer(&what_if, &dispatch),
        Some(what_if) => {
            change = html! { <p class="replay-offer">{ &what_if.statement }</p> };
            footer = Some(replay::button(&what_if, &dispatch));
        }
        None => {}
    }
    let result = offer.unwrap_or_else(|| {
        html! {
            <>{ change }{ warning.unwrap_or_default() }if has_result { <Answer shown={shown.clone()} client={id} {on_edit} /> }</>
        }
    });
    let body = match &props.row {
        None => {
            let result = pane("write-result", result, footer.unwrap_or_default());
            let pieces = if is_folded { Piece::FOLDED } else { Piece::ALL }.to_vec();
            html! { <>{ heading }<form class="form" onsubmit={submit}>{ request(pieces) }{ options }</form>{ faults }{ result }</> }
        }
        Some(row) => {
            let (more, is_open) = (row.is_open.clone(), *row.is_open);
            let (first, rest): (Vec<Piece>, _) =
                Piece::ALL.iter().partition(|piece| row.bar.has_piece(**piece));
            // The result is under More, but a loss must be seen without it.
            let stored = last.filter(|last| matches!(last.ended, Some((_, Ended::Stored, _))));
            let put = stored.map(|last| last.started.request);
            let put = put.filter(|put| !is_open && shown.run.index().is_scripted(*put));
            let actions = html! {
                <>
                if let Some(put) = put { <Dropped shown={shown.clone()} {put} /> }
                <div class="action-row">
                    <form class="form" onsubmit={submit.clone()}>{ request(first) }</form>
                    { faults }{ merge.unwrap_or_default() }
                    <button type="button" class="button" aria-expanded={is_open.to_string()} aria-controls="more-panel"
                        onclick={move |_| more.set(!is_open)}>{ "More" }</button>
                </div>
                </>
            };
            let panel = html! {
                <div id="more-panel" class="pane"><div class="pane-body more-panel">
                    <form class="form" onsubmit={submit}>{ request(rest) }{ options }</form>
                    { pane("write-result", result, Html::default()) }
                    { props.children.clone() }
                </div></div>
            };
            row.place.emit((actions, panel))
        }
    };
    // With `:has()` in their place, every new result would restyle the whole form.
    let class = classes!(
        "write",
        props.row.as_ref().map(|_| "is-row"),
        all.is_long().then_some("has-long-fields"),
        can_merge.then_some("can-merge"),
        props.can_fold.then_some("can-fold"),
        is_folded.then_some("is-folded")
    );
    html! { <section {class} aria-label={say::play::WRITE_AND_READ}>{ body }</section> }
}

/// Names the key of a folded form, and opens its fields.
fn fold_heading(key: &str, is_unfolded: UseStateHandle<bool>) -> Html {
    let is_open = *is_unfolded;
    html! {
        <div class="group-head">
            <h2>{ "Request for " }<bdi>{ key }</bdi></h2>
            <button type="button" class="link" aria-expanded={is_open.to_string()} onclick={move |_| is_unfolded.set(!is_open)}>
                { if is_open { "Fold" } else { "Change" } }
            </button>
        </div>
    }
}

/// The siblings that a client's next put would replace, in a few characters.
fn replaced(shown: &Shown, key: &Key, client: ClientId) -> Option<String> {
    let name = |put| Some(shown.names().version(shown.version(key, put)?));
    match proposal::siblings(&shown.view, key, client)[..] {
        [] | [_] => None,
        [one, other] => Some(format!("{} and {}", name(one)?, name(other)?)),
        ref all => Some(format!("all {}", all.len())),
    }
}

/// What Put would do to the siblings, while its value is folded away.
fn hidden_put(siblings: &str, value: &str) -> Html {
    html! {
        <p class="hidden-put" title={value.to_string()}>
            { format!("Put replaces {siblings}") }
            <span>if value.is_empty() { { " once you enter a value" } } else { { " with “" }<bdi translate="no">{ value }</bdi>{ "”" } }</span>
        </p>
    }
}

/// Says why a client cannot delete a key, and offers to read it.
fn read_first(client: ClientId, form: &OperationForm, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <div class="answer read-first">
            if form.forgets {
                <p role="alert">{ format!("A delete needs a context. Turn off “{}” under More options.", say::client::BLIND_WRITE) }</p>
            } else {
                <p role="alert">{ format!("{client} has seen no version of this key, and a delete removes only those that its client has seen.") }</p>
                { tag::button("button is-small is-main", "Get it first", onclick) }
            }
        </div>
    }
}

type FormState = UseStateHandle<OperationForm>;

fn change(form: &FormState, change: fn(&mut OperationForm, String)) -> impl Fn(String) + 'static {
    let form = form.clone();
    move |text| {
        let mut next = (*form).clone();
        change(&mut next, text);
        form.set(next);
    }
}
