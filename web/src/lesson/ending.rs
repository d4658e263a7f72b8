//! What follows the last step: the review questions, the score, and where to go next.

use dynamo_lessons::ReviewQuestion;
use dynamo_session::course::drill;
use dynamo_session::course::progress::{Next, lessons};
use dynamo_session::course::results::Results;
use dynamo_session::course::study::{Reader, Study};
use dynamo_session::course::task::{GradedKind, GradedTask, letters, selected};
use dynamo_session::session::{Action, Select};
use dynamo_session::tool::Tool;
use yew::prelude::*;

use super::hand_in::HAND_IN;
use super::onward;
use super::options::Options;
use super::score::{self, Credit};
use super::text::Text;
use crate::kit::tag;
use crate::platform::progress;
use crate::state::store::Dispatch;
use crate::state::surface::Surface;
use dynamo_session::overlays::DialogKind;

/// The text and its buttons. Without `credit`, nothing mentions points.
pub(crate) fn ending(
    dispatch: &Dispatch,
    study: &Study,
    results: &Results,
    credit: Option<Credit>,
) -> (Html, Html) {
    let (questions, has_points) = (&study.lesson.questions, credit.is_some());
    // Until then, Submit is the button that leads on.
    let is_answered = study
        .tasks
        .iter()
        .all(|it| it.kind != GradedKind::Question || results.is_graded(it.number));
    // A link, a key or a replaced package can lead past a task.
    let open_step = results.open_step(study);
    let onward = match open_step.filter(|_| is_answered) {
        Some(step) => Some((
            "Go to the open task".into(),
            dispatch.callback(Action::Read(Reader::Turns(step))),
        )),
        None => review(dispatch, study, results).or_else(|| next(dispatch, study)),
    };
    let title = match (&study.practice, questions.is_empty()) {
        (Some(_), _) => "Results",
        (None, true) if open_step.is_some() => "Not finished yet",
        (None, true) => "Lesson complete.",
        (None, false) => "Review questions",
    };
    let generation = dispatch.workspace().homework.generation();
    let is_embed = Surface::of(&dispatch.session()).is_embed;
    let keeping = score::keeping_sentence(dispatch.workspace().homework.keeping(), is_embed);
    let question = |(index, question): (usize, &ReviewQuestion)| {
        let (task, options) = (GradedTask::of_question(index), question.options.clone());
        let submitted = results.responses.get(&task).map(|it| selected(it, options.len()));
        let dispatch = dispatch.clone();
        let on_submit = move |chosen: Vec<usize>| {
            dispatch.dispatch(Action::Read(Reader::Answers(task, letters(&chosen))));
        };
        let prompt = AttrValue::from(format!("question-{index}"));
        let is_open = !options.is_empty() && submitted.is_none();
        // Otherwise a wrong answer would get no reason.
        let is_only_reason = submitted.is_some() && options.iter().all(|it| it.why.is_empty());
        let is_ungraded = has_points && options.is_empty();
        html! {
            <li key={format!("{generation} {} {index}", study.id)} data-say-id={index.to_string()}>
                <div id={prompt.clone()}><Text blocks={question.prompt.clone()} /></div>
                if !options.is_empty() { <Options prompt={prompt.clone()} {task} {options} {submitted} is_judged=true is_graded=true is_single_choice={question.is_single_choice()} {has_points} {on_submit} /> }
                if !question.answer.is_empty() && !is_open {
                    <details data-say="text" open={is_only_reason}><summary data-say="off" aria-describedby={prompt}>{ "Answer" }{ is_ungraded.then_some(" (not graded)") }</summary><Text blocks={question.answer.clone()} /></details>
                }
            </li>
        }
    };
    let hand_in = hand_in_place(dispatch, study, results, credit);
    let is_onward_next = is_answered && hand_in != Some(Place::Foot);
    let hand_in_at = |place| {
        html! {
            if hand_in == Some(place) { { hand_in_button(dispatch, place == Place::Foot) } }
        }
    };
    let text = html! {
        <>
            <h2 tabindex="-1" data-focus="end">{ title }</h2>
            if !questions.is_empty() { <ol class="lesson-questions" data-say="off" data-next={(!is_answered).then_some("answer the review questions")}>{ for questions.iter().enumerate().map(question) }</ol> }
            if let Some(credit) = credit { { score::summary(study, results, credit, keeping, hand_in_at(Place::Score)) } }
        </>
    };
    let buttons = html! {
        <>
            { tag::button("button", "Back", dispatch.callback::<MouseEvent>(Action::Read(Reader::Turns(study.pages.previous(study.step).unwrap_or(0))))) }
            { drill_button(dispatch, study).unwrap_or_default() }
            if let Some((name, onclick)) = onward {
                <button type="button" class={classes!("button", is_onward_next.then_some("is-main"))} data-next={is_onward_next.then_some("")} {onclick}>{ name }</button>
            }
            { hand_in_at(Place::Foot) }
        </>
    };
    (text, buttons)
}

/// Where the button "Hand in" is.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    /// At the foot of the page, as the button that leads on.
    Foot,
    /// Below the score.
    Score,
}

/// A student hands in only points that are shown, and that no platform records.
fn hand_in_place(
    dispatch: &Dispatch,
    study: &Study,
    results: &Results,
    credit: Option<Credit>,
) -> Option<Place> {
    let session = dispatch.session();
    if credit != Some(Credit::Private) || study.tasks.is_empty() || session.document.is_trial() {
        return None;
    }
    // In the page's own course, most readers have no teacher, and go on to the next lesson.
    let is_from_teacher = Surface::of(&session).is_embed || study.text.is_some();
    Some(if is_from_teacher && results.is_complete(study) { Place::Foot } else { Place::Score })
}

fn hand_in_button(dispatch: &Dispatch, is_main: bool) -> Html {
    let dispatch = dispatch.clone();
    let onclick = move |_| dispatch.open_dialog(DialogKind::HandIn);
    html! {
        <button type="button" class={classes!("button", is_main.then_some("is-main"))} data-next={is_main.then_some("")} {onclick}>{ HAND_IN }</button>
    }
}

/// The button for a lesson's drill, or for more problems of the open set.
fn drill_button(dispatch: &Dispatch, study: &Study) -> Option<Html> {
    let (label, onclick) = match &study.practice {
        // An embed grades only the problems that it assigned.
        _ if !Surface::of(&dispatch.session()).navigation => return None,
        Some(practice) => ("New problems", onward::practise_again(dispatch, practice.set)),
        None => {
            ("Practise this", onward::practise(dispatch, drill::of(&[study.name.as_deref()?])?))
        }
    };
    Some(tag::button("button", label, onclick))
}

/// After a practice set with mistakes, the button leads to the lesson that explains them.
fn review(
    dispatch: &Dispatch,
    study: &Study,
    results: &Results,
) -> Option<(String, Callback<MouseEvent>)> {
    // An embed stays with the problems that it assigned.
    if !Surface::of(&dispatch.session()).navigation {
        return None;
    }
    let lesson = drill::lesson_to_review(study.practice.as_deref()?, results)?;
    let label = format!("Review: {}", lesson.title);
    Some((label, onward::open(dispatch, Next::Lesson(lesson, 0))))
}

/// The label and the effect of the button that leads on.
fn next(dispatch: &Dispatch, study: &Study) -> Option<(String, Callback<MouseEvent>)> {
    let next = if study.practice.is_some() {
        let progress = progress::read();
        progress.next().filter(|_| progress.has_begun())
    } else {
        let name = study.name.as_ref()?;
        let following = lessons().into_iter().skip_while(|entry| entry.name != *name).nth(1);
        following.map(|entry| Next::Lesson(entry, 0))
    };
    match next {
        Some(next) => {
            Some((format!("Next: {}", onward::title(&next)), onward::open(dispatch, next)))
        }
        None if !Surface::of(&dispatch.session()).navigation => None,
        None => {
            Some(("Open the lessons".into(), dispatch.callback(Select::Tool(Some(Tool::Lessons)))))
        }
    }
}
