//! "What can go wrong?": four questions about the present N, R and W, each with a demonstration.

pub(crate) mod quorums;
mod search;
mod values;
mod wording;

use std::cell::RefCell;
use std::rc::Rc;

use dynamo_lab::risks::{Answers, Demonstration, Risk, demonstrate};
use dynamo_session::commands::plan::Plan;
use dynamo_session::selection::topic::Topic;
use dynamo_session::session::{Action, Jump, Select, UserInput};
use dynamo_session::shown::Shown;
use dynamo_session::store::Message;
use dynamo_session::tool::Tool;
use dynamo_session::tour::insight::unbroken;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::view::RequestView;
use wasm_bindgen::JsValue;
use yew::prelude::*;

use crate::cluster::settings::Settings;
use crate::kit::hooks::find;
use crate::kit::lock::for_command;
use crate::kit::pane::reveal_start;
use crate::kit::tag;
use crate::risks::search::FindCounterexample;
use crate::state::shown::PanelProps;
use crate::state::store::{Dispatch, use_dispatch};
use crate::state::surface::Surface;
use wording::{Wording, heading, question, wording};

const NOT_SHOWN: &str = "This could not be shown in the present run, so nothing was added. \
    Try again with the default timeouts and latency, or on a new cluster.";

/// The last demonstration, and the run that it made.
type Last = Option<(Risk, SharedRun)>;

/// The answers, and the search for what other faults can cause.
#[component]
pub(crate) fn Risks(PanelProps { shown }: &PanelProps) -> Html {
    let dispatch = use_dispatch();
    let last = use_mut_ref(|| Last::None);
    // They could be the answers to a lesson's prediction.
    let has_answers = dispatch.session().offers().spoilers;
    let ontoggle = |_| _ = find(".risks > details[open]").inspect(reveal_start);
    html! {
        <div class="risks">
            if has_answers { { answers(shown, &dispatch, &last) } }
            <details class="fold" open={!has_answers} {ontoggle}>
                <summary>{ "Find a counterexample" }</summary>
                <FindCounterexample shown={shown.clone()} />
            </details>
        </div>
    }
}

/// The drawing of the quorums, and the four answers.
fn answers(shown: &Shown, dispatch: &Dispatch, last: &Rc<RefCell<Last>>) -> Html {
    let undoable = last.borrow().as_ref().filter(|it| it.1.is_same_run(&shown.run)).map(|it| it.0);
    let answers = Answers::of(&shown.run.get().script().setup, &shown.view);
    let link = |target: Select, name: &'static str| {
        tag::button("link", name, dispatch.callback::<MouseEvent>(target))
    };
    let Some(answers) = answers else {
        return html! {
            <>
                { quorum_controls(dispatch, &shown.in_turn()) }
                <p>{ "With zones or required primaries, the answers depend on which nodes fail. “Choose N, R and W” measures this cluster under each fault." }</p>
                <p>{ link(Select::AdviceOnCluster, "Choose N, R and W for this cluster") }</p>
            </>
        };
    };
    let part = |risk: Risk| {
        let Wording { tone, answer, assumption } = wording(risk, &answers, &shown.view)?;
        let is_shown = undoable == Some(risk);
        let name = if is_shown { "Undo" } else { "Show me" };
        let can_show = answers.is_possible(risk) && dispatch.session().offers().shortcuts;
        let (dispatch, shown_now, last) = (dispatch.clone(), shown.clone(), last.clone());
        let onclick = Callback::from(move |_: MouseEvent| match is_shown {
            true => dispatch.dispatch(Action::Undo),
            false => show(&dispatch, &shown_now, risk, &last),
        });
        Some(html! {
            <>
                <p class={classes!("risk-answer", tone)}>{ unbroken(&answer) }</p>
                if can_show {
                    { for_command(html! {
                        <button type="button" class="button" aria-label={format!("{name}: {}", question(risk))} {onclick}>{ name }</button>
                    }) }
                }
                if !assumption.is_empty() { <p class="risk-assumption">{ unbroken(assumption) }</p> }
            </>
        })
    };
    let card = |risks: &[Risk]| {
        let parts: Vec<Html> = risks.iter().copied().filter_map(part).collect();
        let is_shown = undoable.is_some_and(|it| risks.contains(&it));
        html! {
            <li class={classes!("risk", is_shown.then_some("is-shown"))}>
                { tag::heading(heading(risks[0])) }
                if !parts.is_empty() {
                    { for parts }
                } else {
                    <p class="risk-assumption">{ "Not covered with these settings. " }{ link(Select::Tool(Some(Tool::Laboratory)), "Measure it in the laboratory") }</p>
                }
            </li>
        }
    };
    html! {
        <>
            { quorum_controls(dispatch, &shown.in_turn()) }
            { quorums::drawing(shown, true) }
            <ul class="plain">{ for Risk::QUESTIONS.map(card) }</ul>
            <p>{ link(Select::AdviceOnCluster, "Which N, R and W should I choose?") }</p>
        </>
    }
}

/// N, R, W and the quorum mode, because the panel may cover the controls of free play.
fn quorum_controls(dispatch: &Dispatch, turn: &Shown) -> Html {
    let Some(key) = turn.form_key() else { return Html::default() };
    let settings = Settings::of(turn, &key, false);
    html! { <>{ settings.numbers(dispatch) }{ settings.mode.html(dispatch) }</> }
}

/// Offers a stale read after a get that was fresh although its quorum guarantees no overlap.
pub(crate) fn stale_read_offer(
    dispatch: &Dispatch,
    shown: &Shown,
    get: &RequestView,
) -> Option<Html> {
    let (session, (n, r, w)) = (dispatch.session(), shown.view.quorum().into());
    let is_weak = r.max(get.started.needed) + w <= n;
    if !is_weak || !session.offers().remedies {
        return None;
    }
    let answers = Answers::of(&shown.run.get().script().setup, &shown.view)?;
    let (dispatch, shown) = (dispatch.clone(), shown.clone());
    let onclick =
        move |_: MouseEvent| show(&dispatch, &shown, Risk::StaleRead, &RefCell::default());
    answers.is_possible(Risk::StaleRead).then(|| {
        html! { <p>{ "Fresh this time. " }{ tag::command_button("link", "Show me a stale read", onclick) }</p> }
    })
}

/// Adds a demonstration to the run and plays it, with the ring in view.
fn show(dispatch: &Dispatch, shown: &Shown, risk: Risk, last: &RefCell<Last>) {
    if dispatch.refuse_if_busy() {
        return;
    }
    let Some(plan) = plan(dispatch, shown, risk) else {
        return dispatch.dispatch(Action::Fail(NOT_SHOWN.into()));
    };
    let mut actions =
        vec![Select::Topic(Topic::OneKey).into(), Action::InTurn(UserInput::Plan(Rc::new(plan)))];
    // In an embed the panel lies over the ring.
    if Surface::of(&dispatch.session()).is_embed {
        actions.push(Select::Tool(None).into());
    }
    dispatch.dispatch_together(actions);
    // The button becomes Undo for the resulting run, so that is needed at once.
    dispatch.send(Message::Finish);
    let run = dispatch.session().document.run.clone();
    last.replace((!run.is_same_run(&shown.run)).then_some((risk, run)));
    // A very short window scrolls as a whole, and has the ring at its top.
    gloo_utils::window().scroll_to_with_x_and_y(0.0, 0.0);
}

/// The demonstration of a risk after the end of the user's run, with the key and value of the form.
fn plan(dispatch: &Dispatch, shown: &Shown, risk: Risk) -> Option<Plan> {
    let (session, key) = (dispatch.session().reduce(Jump::ToEnd), shown.form_key()?);
    let (run, start) = (session.document.run.get(), session.playhead());
    let field = find("#put-value");
    let typed = field.and_then(|it| js_sys::Reflect::get(&it, &JsValue::from_str("value")).ok());
    let typed = typed.and_then(|it| it.as_string()).unwrap_or_default();
    let values = values::values(&run.view_at(start), &key, &typed)?;
    let Demonstration { commands, end } = demonstrate(&run, start, risk, &key, &values)?;
    Some(Plan { commands, end })
}
