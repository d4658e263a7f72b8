//! The form for writing and reading, with the answer: as a column on the page, and as a row in an
//! embed.

pub(crate) mod answer;
mod dropped;
mod fields;
mod options;
mod result;
mod state;
pub(crate) mod submission;
mod target;
mod timeout_hint;
mod value;

use std::rc::Rc;

use dynamo_session::commands::forms::Verb;
use dynamo_session::request_form::RequestForm;
use dynamo_session::selection::topic::Topic;
use dynamo_session::shown::Shown;
use fields::{Request, has_long_value};
use options::{Options, node_labels};
use result::{hidden_put, losses, result, result_line};
use state::{RequestState, use_request};
use yew::prelude::*;

use crate::cluster::bar::{Bar, Piece};
use crate::cluster::replay;
use crate::cluster::shortcut::{quorum_button, quorum_row};
use crate::kit::fields::on_submit;
use crate::kit::pane::pane;
use crate::merge;
use crate::platform::controls::{Control, ControlSet};
use crate::state::store::{Dispatch, use_dispatch};

/// The props of [`Write`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct WriteProps {
    /// The run at the current moment.
    pub shown: Shown,
    /// What the user has entered.
    pub form: Rc<RequestForm>,
    /// What follows the answer under More.
    #[prop_or_default]
    pub children: Html,
    /// Buttons that share a row with Put on a phone.
    #[prop_or_default]
    pub faults: Option<Html>,
    /// In an embed the form is one row, and the rest is under More.
    #[prop_or_default]
    pub row: Option<ActionRow>,
    /// In a widget the row has only these controls, with a line for the result in place of More.
    #[prop_or_default]
    pub chosen: Option<ControlSet>,
    /// Whether it has only Put and Get until the user asks for its fields.
    #[prop_or_default]
    pub can_fold: bool,
    /// Whether it is in the column of a wide page.
    #[prop_or_default]
    pub is_wide: bool,
}

impl WriteProps {
    /// Whether this is One key in a compact window.
    fn has_quorum_button(&self) -> bool {
        self.row.is_none() && self.faults.is_some() && !self.can_fold
    }
}

impl Piece {
    const ALL: &[Piece] =
        &[Piece::Client, Piece::Key, Piece::Value, Piece::Put, Piece::Get, Piece::Delete];
    /// The fields are only hidden, because a reload saves and restores them in the document.
    const FOLDED: &[Piece] = &[Piece::Client, Piece::Key, Piece::Value, Piece::Put, Piece::Get];
}

/// The state of the row of actions.
#[derive(Clone, PartialEq)]
pub(crate) struct ActionRow {
    /// What it has room for.
    pub(crate) bar: Bar,
    /// Whether More is open.
    pub is_open: UseStateHandle<bool>,
    /// Gives the row and the panel of More their places.
    pub place: Callback<(Html, Html), Html>,
}

/// The form for a put, a get or a delete, with the answer below.
#[component]
pub(crate) fn Write(props: &WriteProps) -> Html {
    let dispatch = &use_dispatch();
    let turn = &props.shown.in_turn();
    let is_unfolded = use_state_eq(|| false);
    // False while a phone has the quorum's controls in their place.
    let shows_fields = use_state_eq(|| true);
    let reveal = match &props.row {
        Some(row) => &row.is_open,
        None if props.can_fold => &is_unfolded,
        None => &shows_fields,
    };
    let state = use_request(&props.shown, turn, &props.form, reveal.setter());
    // "Copy to form" shows where the value has gone.
    let on_copy_to_form = use_callback(
        (state.on_copy_to_form.clone(), shows_fields.setter()),
        |copied, (on_copy_to_form, shows_fields)| {
            shows_fields.set(true);
            on_copy_to_form.emit(copied);
        },
    );
    let state = &RequestState { on_copy_to_form, ..state };
    let is_quorum_open = props.has_quorum_button() && !*shows_fields;
    let merge = if state.needs_read {
        None
    } else {
        merge::offer(&props.shown, dispatch, state.client, state.on_client.clone())
    };
    let is_folded = props.can_fold && !*is_unfolded;
    // With `:has()` in their place, every new result would restyle the whole form.
    let class = classes!(
        "write",
        props.row.is_some().then_some("is-row"),
        has_long_value(state).then_some("has-long-value"),
        merge.is_some().then_some("can-merge"),
        props.can_fold.then_some("can-fold"),
        is_folded.then_some("is-folded"),
        (props.can_fold && !is_folded).then_some("is-unfolded"),
        is_quorum_open.then_some("is-quorum-open")
    );
    let drawing = Drawing { props, turn, state, merge, is_folded, is_quorum_open, dispatch };
    let body = match (&props.row, props.chosen) {
        (Some(row), Some(chosen)) => row.place.emit((drawing.widget(chosen), Html::default())),
        (Some(row), None) => row.place.emit((drawing.action_row(row), drawing.more_panel(row))),
        (None, _) => drawing.column(is_unfolded, &shows_fields),
    };
    html! { <section {class} aria-label="Write and read">{ body }</section> }
}

/// What the form's parts are drawn from.
struct Drawing<'a> {
    props: &'a WriteProps,
    /// The run where a button applies.
    turn: &'a Shown,
    state: &'a RequestState,
    /// The button that merges siblings, if there are any.
    merge: Option<Html>,
    is_folded: bool,
    is_quorum_open: bool,
    dispatch: &'a Dispatch,
}

impl Drawing<'_> {
    fn column(
        &self,
        is_unfolded: UseStateHandle<bool>,
        shows_fields: &UseStateHandle<bool>,
    ) -> Html {
        let pieces = if self.is_folded { Piece::FOLDED } else { Piece::ALL };
        html! {
            <>
                if self.props.can_fold { { fold_heading(&self.state.key, is_unfolded) } } else { <h2>{ "Request" }</h2> }
                { self.form(pieces.to_vec(), self.options()) }
                { self.props.faults.clone().unwrap_or_default() }
                if self.props.has_quorum_button() { { quorum_button(self.turn.view.quorum(), shows_fields) } }
                if self.is_quorum_open { { quorum_row(self.turn, self.dispatch) } }
                { self.result_pane() }
            </>
        }
    }

    /// The result, with the suggested next click at its foot.
    fn result_pane(&self) -> Html {
        let Drawing { props, state, dispatch, .. } = *self;
        // Otherwise the offer is below the quorum's controls, where the result is out of view.
        let is_quorum_in_view = props.is_wide || self.is_quorum_open;
        let what_if =
            if is_quorum_in_view { dispatch.session().replay_offer(&self.turn.view) } else { None };
        let (change, foot) = match what_if {
            None => (Html::default(), self.merge.clone()),
            Some(offer) if self.merge.is_some() || props.can_fold => {
                (replay::offer(&offer, dispatch), self.merge.clone())
            }
            Some(offer) => (
                html! { <p class="replay-offer">{ &offer.statement }</p> },
                Some(replay::button(&offer, dispatch)),
            ),
        };
        let hidden = if self.is_folded { state.replaced.as_deref() } else { None };
        let before = html! {
            <>
                { change }
                if let Some(siblings) = hidden { { hidden_put(siblings, &state.value.text) } }
            </>
        };
        let result = result(&props.shown, state, props.can_fold, before);
        pane("write-result", result, foot.unwrap_or_default())
    }

    fn action_row(&self, row: &ActionRow) -> Html {
        let pieces = Piece::ALL.iter().copied().filter(|piece| row.bar.has_piece(*piece));
        let is_open = *row.is_open;
        let more = row.is_open.setter();
        html! {
            <>
                // The result is under More, but a loss must be seen without it.
                if !is_open { { losses(&self.props.shown) } }
                <div class="action-row">
                    { self.form(pieces.collect(), Html::default()) }
                    { self.props.faults.clone().unwrap_or_default() }
                    { self.merge.clone().unwrap_or_default() }
                    <button type="button" class="button" aria-expanded={is_open.to_string()} aria-controls="more-panel"
                        onclick={move |_| more.set(!is_open)}>{ "More" }</button>
                </div>
            </>
        }
    }

    fn more_panel(&self, row: &ActionRow) -> Html {
        let pieces = Piece::ALL.iter().copied().filter(|piece| !row.bar.has_piece(*piece));
        let result = result(&self.props.shown, self.state, false, Html::default());
        html! {
            <div id="more-panel" class="pane"><div class="pane-body more-panel">
                { self.form(pieces.collect(), self.options()) }
                { pane("write-result", result, Html::default()) }
                { self.props.children.clone() }
            </div></div>
        }
    }

    fn widget(&self, chosen: ControlSet) -> Html {
        let pieces = Piece::ALL.iter().copied().filter(|piece| chosen.has(piece.control()));
        let merge = if chosen.can_read() { self.merge.clone() } else { None };
        html! {
            <div class="widget-controls">
                if chosen.has_request() { { result_line(&self.props.shown, self.state, merge) } }
                <div class="action-row">
                    { self.form(pieces.collect(), Html::default()) }
                    { self.props.faults.clone().unwrap_or_default() }
                </div>
            </div>
        }
    }

    /// Some fields and buttons, followed by the options or by nothing.
    fn form(&self, pieces: Vec<Piece>, options: Html) -> Html {
        let submit = self.state.submit.clone();
        // Enter in Key submits the form, even if it has no button.
        let can_put = self.props.chosen.is_none_or(|chosen| chosen.has(Control::Put));
        let onsubmit = on_submit(move || {
            if can_put {
                submit.emit(Verb::Put);
            }
        });
        html! {
            <form class="form" {onsubmit}>
                <Request {pieces} state={self.state.clone()} is_main={self.is_put_main()} />
                { options }
            </form>
        }
    }

    /// Merge outranks Put, and the other modes have a main button of their own.
    fn is_put_main(&self) -> bool {
        let has_other_mode = match &self.props.row {
            Some(row) => row.bar.topic != Topic::OneKey,
            None => self.props.can_fold,
        };
        self.merge.is_none() && !has_other_mode
    }

    fn options(&self) -> Html {
        let RequestState { options, errors, had_wrong_option, .. } = self.state;
        let view = &self.turn.view;
        html! {
            <Options is_open={*had_wrong_option} quorum={view.quorum()} nodes={node_labels(view)} options={options.clone()} errors={errors.clone()} />
        }
    }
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
