//! The question that a new tab asks if the device has work on its assignment. It covers the
//! whole page, so that nothing can be answered before it is known whose answer that is.

use std::rc::Rc;

use dynamo_session::course::study::{Reader, Study};
use dynamo_session::session::{Action, Session};
use dynamo_session::storage::homework::{HomeworkAttempt, ResumeQuestion};
use dynamo_sim::english;
use yew::prelude::*;

use crate::kit::hooks::use_window_event;
use crate::kit::tag;
use crate::platform::date;
use crate::state::store::{Dispatch, use_dispatch};

const TITLE: &str = "Continue earlier work?";
const ADVICE: &str = "This device has work on this assignment. If it is not yours, start your own. Nothing is deleted.";

/// The question, unless a gallery covers its lesson.
pub(crate) fn question(dispatch: &Dispatch, session: &Session) -> Option<Rc<ResumeQuestion>> {
    if session.selection.tool.is_some_and(|tool| tool.is_full_width()) {
        return None;
    }
    dispatch.workspace().homework.question(session)
}

/// The same, which goes when another embed of the lesson gets the answer.
#[hook]
pub(crate) fn use_question(session: &Session, dispatch: &Dispatch) -> Option<Rc<ResumeQuestion>> {
    let dispatch = dispatch.clone();
    let question = question(&dispatch, session);
    let is_asking = question.is_some();
    use_window_event("storage", move |_| {
        if is_asking {
            dispatch.replace(Session::clone(&dispatch.session()));
        }
    });
    question
}

/// The props of [`EarlierWork`].
#[derive(PartialEq, Properties)]
pub(crate) struct EarlierWorkProps {
    /// The lesson and its attempts.
    pub question: Rc<ResumeQuestion>,
    /// Whether there is a playground to leave for.
    #[prop_or_default]
    pub can_leave: bool,
}

/// The latest attempt and the way to start another, and below them all earlier attempts.
#[component]
pub(crate) fn EarlierWork(EarlierWorkProps { question, can_leave }: &EarlierWorkProps) -> Html {
    let dispatch = &use_dispatch();
    let ResumeQuestion { study, attempts } = &**question;
    let Some((latest, earlier)) = attempts.split_first() else { return Html::default() };
    let start = answer(dispatch, None);
    let leave = dispatch.callback::<MouseEvent>(Action::Read(Reader::Leaves));
    html! {
        <main class="earlier-work">
            <div>
                <p class="hint">{ &study.lesson.title }</p>
                <h1 tabindex="-1" data-focus="earlier-work">{ TITLE }</h1>
                <p>{ ADVICE }</p>
                { attempt_card(dispatch, study, latest) }
                { tag::button("button", "Start as another student", start) }
                if !earlier.is_empty() {
                    <h2>{ "Other attempts" }</h2>
                    { for earlier.iter().map(|attempt| attempt_card(dispatch, study, attempt)) }
                }
                if *can_leave { { tag::button("link", "Leave for free play", leave) } }
            </div>
        </main>
    }
}

/// Whose attempt it is, when it was changed, and the button that continues it.
fn attempt_card(dispatch: &Dispatch, study: &Study, attempt: &HomeworkAttempt) -> Html {
    let number = format!("Attempt {}", attempt.number.unwrap_or(1));
    let title = match &attempt.handed_in_as {
        Some(name) => format!("{number}, handed in as {name}"),
        None => number,
    };
    let tasks = english::counted(study.tasks.len(), "task");
    let done = format!("{} of {tasks} done", attempt.tasks_done(study));
    let label = format!("Continue: {title}");
    let onclick = answer(dispatch, Some(attempt.clone()));
    html! {
        <div class="work-row">
            <div class="work-text">
                <b>{ title }</b>
                <p class="hint">{ done }{ date::after_dot(attempt.changed, false) }</p>
            </div>
            <button type="button" class="button" aria-label={label} {onclick}>{ "Continue" }</button>
        </div>
    }
}

/// The click handler that continues an attempt, or else starts a new one.
fn answer(dispatch: &Dispatch, attempt: Option<HomeworkAttempt>) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| {
        dispatch.change(&|workspace, session| match &attempt {
            Some(attempt) => workspace.homework.continue_attempt(session, attempt),
            None => workspace.homework.start_as_another_student(session),
        });
    })
}
