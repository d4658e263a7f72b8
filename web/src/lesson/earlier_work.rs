//! The question that a new tab asks if the device has work on its assignment. It covers the
//! whole page, so that nothing can be answered before it is known whose answer that is.

use std::rc::Rc;

use dynamo_session::course::study::{Reader, Study};
use dynamo_session::session::{Action, Session};
use dynamo_session::storage::homework::{HomeworkAttempt, ResumeQuestion};
use dynamo_session::store::{HomeworkChange, WorkChange};
use dynamo_sim::english;
use yew::prelude::*;

use crate::kit::hooks::{focus_first, use_window_event};
use crate::kit::tag;
use crate::platform::date;
use crate::state::store::{Dispatch, use_dispatch};

const TITLE: &str = "Continue earlier work?";
const DELETION: &str = "This deletes its name and answers for good. It still counts as an attempt.";
const ADVICE: &str = "This device has work on this assignment. If it is not yours, start your own, which deletes nothing.";

/// The question, unless a gallery covers its lesson.
pub(crate) fn question(dispatch: &Dispatch, session: &Session) -> Option<Rc<ResumeQuestion>> {
    if session.overlays.tool().is_some_and(|tool| tool.is_full_width()) {
        return None;
    }
    dispatch.workspace().homework.question(session)
}

/// The question about earlier work, which disappears when another embed of the lesson gets the
/// answer.
#[hook]
pub(crate) fn use_question(session: &Session, dispatch: &Dispatch) -> Option<Rc<ResumeQuestion>> {
    let dispatch = dispatch.clone();
    let question = question(&dispatch, session);
    let is_asking = question.is_some();
    use_window_event("storage", move |_| {
        if is_asking {
            dispatch.send(WorkChange::FollowOtherTab);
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
    let card = |attempt: &HomeworkAttempt| {
        html! { <AttemptCard key={attempt.key()} study={study.clone()} attempt={attempt.clone()} /> }
    };
    let Some((latest, earlier)) = attempts.split_first() else { return Html::default() };
    let start = answer(dispatch, None);
    let leave = dispatch.callback::<MouseEvent>(Action::Read(Reader::Leaves));
    html! {
        <main class="earlier-work">
            <div>
                <p class="hint">{ &study.lesson.title }</p>
                <h1 tabindex="-1" data-focus="earlier-work">{ TITLE }</h1>
                <p>{ ADVICE }</p>
                <>{ card(latest) }</>
                { tag::button("button", "Start as another student", start) }
                if !earlier.is_empty() {
                    <h2>{ "Other attempts" }</h2>
                    <>{ for earlier.iter().map(card) }</>
                }
                if *can_leave { { tag::button("link", "Leave for free play", leave) } }
            </div>
        </main>
    }
}

#[derive(PartialEq, Properties)]
struct AttemptCardProps {
    study: Study,
    attempt: HomeworkAttempt,
}

/// Whose attempt it is, when it was changed, and the buttons that continue and delete it.
#[component]
fn AttemptCard(AttemptCardProps { study, attempt }: &AttemptCardProps) -> Html {
    let dispatch = &use_dispatch();
    // The attempt may be another student's, so Delete asks first.
    let is_asking = use_state_eq(|| false);
    let number = format!("Attempt {}", attempt.number.unwrap_or(1));
    let title = match &attempt.handed_in_as {
        Some(name) => format!("{number}, handed in as {name}"),
        None => number,
    };
    let tasks = english::counted(study.tasks.len(), "task");
    let done = format!("{} of {tasks} done", attempt.tasks_done(study));
    let toggle = {
        let is_asking = is_asking.clone();
        Callback::from(move |_: MouseEvent| is_asking.set(!*is_asking))
    };
    html! {
        <div class="work-row">
            <div class="work-text">
                <b>{ &title }</b>
                <p class="hint">{ done }{ date::after_dot(attempt.changed, false) }</p>
            </div>
            <div class="actions">
                <button type="button" class="button" aria-label={format!("Continue: {title}")}
                    onclick={answer(dispatch, Some(attempt.clone()))}>{ "Continue" }</button>
                <button type="button" class="button is-quiet" aria-label={format!("Delete: {title}")}
                    aria-expanded={is_asking.to_string()} onclick={toggle.clone()}>{ "Delete" }</button>
            </div>
            if *is_asking {
                <div class="attempt-deletion">
                    <p role="alert">{ DELETION }</p>
                    <div class="actions">
                        { tag::button("button is-main", "Delete for good", delete(dispatch, attempt)) }
                        { tag::button("button", "Keep it", toggle) }
                    </div>
                </div>
            }
        </div>
    }
}

/// The click handler that deletes an attempt.
fn delete(dispatch: &Dispatch, attempt: &HomeworkAttempt) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    let attempt = attempt.clone();
    Callback::from(move |_| {
        // The card is about to go, and would take the focus with it.
        focus_first(".earlier-work h1");
        dispatch.send(HomeworkChange::Delete(attempt.clone()));
    })
}

/// The click handler that continues an attempt, or else starts a new one.
fn answer(dispatch: &Dispatch, attempt: Option<HomeworkAttempt>) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| {
        dispatch.send(match &attempt {
            Some(attempt) => HomeworkChange::Continue(attempt.clone()),
            None => HomeworkChange::StartAsAnotherStudent,
        });
    })
}
