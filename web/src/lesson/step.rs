//! One step of a lesson: its text, what the reader predicts or does, and the button that leads on.

use std::iter::successors;
use std::rc::Rc;

use dynamo_lessons::{Act, Step};
use dynamo_words as say;
use web_sys::Element;

use super::ending::ending;
use super::options::Options;
use super::problem::{self, ProblemForm};
use super::score::{self, Credit};
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::lesson::text::{Text, inlines};
use crate::platform::{location, progress, skip};
use crate::run::results::Results;
use crate::run::session::{Action, Reader, Study};
use crate::run::store::{Dispatch, use_dispatch};

/// The space between the text and its buttons, in pixels.
const GAP: f64 = 16.0;

/// The props of [`LessonStep`].
#[derive(Clone, PartialEq, Properties)]
pub struct StepProps {
    /// The reader's progress in the lesson.
    pub study: Study,
    /// Whether the reader has put the text aside to play freely.
    pub is_aside: bool,
    /// What the reader has achieved in it.
    pub results: Rc<Results>,
    /// Whether the event has happened or the goal is reached.
    pub is_over: bool,
    /// Whether playback runs.
    pub is_playing: bool,
    /// Who receives the score.
    pub credit: Credit,
    /// The controls with which the reader reaches a goal.
    pub children: Html,
}

/// The step beside the ring.
#[component]
pub fn LessonStep(props: &StepProps) -> Html {
    let StepProps { study, is_aside, results, is_over, is_playing, credit, children } = props;
    let dispatch = use_dispatch();
    let lesson = &study.lesson;
    let count = lesson.steps.len();
    use_effect_with((study.name.clone(), study.step), move |(name, step)| {
        progress::keep(name.as_deref(), *step, count);
    });
    let text = use_node_ref();
    // Points would deter a newcomer, so the first lesson has them only where they count.
    let is_first =
        *use_memo(study.name.clone(), |name| name.as_deref().is_some_and(progress::is_first));
    let is_copy = *use_memo((), |()| location::parameter(score::UNGRADED).is_some());
    let credit = if is_copy { Credit::None } else { *credit };
    let has_points = credit == Credit::Reported || credit == Credit::Private && !is_first;
    let points = if has_points { score::points(study, results) } else { Html::default() };
    let place = AttrValue::from(format!("{} {}", study.id, study.step));
    let response = results.responses.get(&(study.step + 1));
    use_reading_place(
        &text,
        ((study.id.clone(), study.step, response.is_some()), *is_over, study.prediction.is_some()),
    );
    let reader = |reader: Reader| dispatch.callback::<MouseEvent>(Action::Read(reader));
    if *is_aside {
        return tag::button(
            "link lesson-back",
            say::lesson::back_to(study.step + 1),
            reader(Reader::PlaysFreely(false)),
        );
    }
    let head = html! {
        <>
        <div class="lesson-head" data-say="off">
            <p class="lesson-place">{ &lesson.title }{ " · " }{ say::lesson::place((study.step + 1).min(count), count) }</p>
            <progress max={count.to_string()} value={(study.step + 1).to_string()} aria-hidden="true" />
        </div>
        if credit == Credit::None && !study.tasks.is_empty() {
            <p class="lesson-ungraded"><b>{ "Not graded." }</b>{ " Work in this copy is not sent to your course." }</p>
        }
        </>
    };
    let Some(step) = lesson.steps.get(study.step) else {
        return html! { <article ref={text} class="lesson" data-say="text" data-say-id={&place}>{ head }{ ending(&dispatch, study, results, has_points.then_some(credit)) }</article> };
    };
    let leave = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: MouseEvent| {
            progress::leave();
            dispatch.dispatch(Action::Read(Reader::Leaves));
        })
    };
    let back = study
        .step
        .checked_sub(1)
        .map(|before| tag::button("button", say::lesson::BACK, reader(Reader::Turns(before))));
    let skip = html! {
        <button type="button" class="link lesson-free" data-say="off" onclick={leave}>{ say::lesson::SKIP }</button>
    };
    if let (Some(practice), Some(problem)) = (study.practice.clone(), study.problem()) {
        return html! {
            <article ref={text} class="lesson" data-say="text" data-say-id={&place}>
                { head }
                <h2 tabindex="-1" data-focus={&place}>{ &step.title }</h2>
                if results.is_graded(study.step + 1) {
                    { problem::result(problem, response.map_or("", |it| it), results.right.contains(&(study.step + 1)), points) }
                    <p class="actions">
                        { for back }
                        { tag::button("button", "Replay", reader(Reader::GoesOn)) }
                        { on(&dispatch, step, study, true, false) }
                    </p>
                } else {
                    <ProblemForm key={format!("{} {}", study.id, study.step)} {practice} step={study.step} rule={points}>{ back.unwrap_or_default() }</ProblemForm>
                }
                { skip }
            </article>
        };
    }
    // Its run is not stored, so an exercise that has its result is open again after a return.
    let is_goal = matches!(step.act, Act::Goal(_));
    let is_passed = *is_over || is_goal && results.is_graded(study.step + 1);
    let is_solved = is_goal && results.right.contains(&(study.step + 1));
    html! {
        <article ref={text} class={classes!("lesson", (is_first && study.step == 0).then_some("is-opening"))} data-say="text" data-say-id={&place}>
            { head }
            <h2 tabindex="-1" data-focus={&place}>{ &step.title }</h2>
            if study.step == 0 { <Text blocks={lesson.about.clone()} /> }
            // Keyed, so that an opened `<details>` does not stay open in the next step.
            <><Text key={study.step} blocks={step.text.clone()} /></>
            { prediction(&dispatch, step, study, *is_over, has_points) }
            if is_solved && !is_over { <p class="lesson-reached">{ "You have already solved this exercise." }</p> }
            if is_goal && !is_over { { goal(&dispatch, step, study, points.clone(), children.clone()) } }
            if *is_over {
                if is_goal { <p class="lesson-reached">{ say::lesson::REACHED }</p>{ points } }
                <Text blocks={step.after.clone()} />
            }
            <p class="actions">
                { for back }
                { on(&dispatch, step, study, is_passed, *is_playing) }
            </p>
            if study.step == 0 {
                { skip }
            } else {
                <button type="button" class="link lesson-free" data-say="off" onclick={reader(Reader::PlaysFreely(true))}>{ say::lesson::FREE }</button>
            }
        </article>
    }
}

/// Keeps in sight what is to be read: a new step from its heading on, and what has appeared in it down
/// to the button that leads on. `now` is the lesson, its step and whether its problem is answered, whether it is
/// over, and whether a prediction was made.
#[hook]
fn use_reading_place(text: &NodeRef, now: ((Rc<str>, usize, bool), bool, bool)) {
    let before = use_mut_ref(|| None);
    use_effect_with(now, {
        let text = text.clone();
        move |(step, ..)| {
            let is_new = before.replace(Some(step.clone())).as_ref() != Some(step);
            let Some(text) = text.cast::<Element>() else { return };
            if is_new {
                // Whichever part of the page scrolls.
                for element in successors(Some(text), |it| it.parent_element()) {
                    element.set_scroll_top(0);
                }
            } else if let Ok(Some(last)) = text.query_selector(".lesson > .actions") {
                // Beside the ring the text's column scrolls, in a frame the text itself.
                let room = text.closest(".desk").ok().flatten().unwrap_or(text);
                // The buttons stick to the bottom, so the text has to end above them.
                let end = last.previous_element_sibling().map_or(0.0, |it| end_of(&it));
                let hidden = end + f64::from(last.client_height()) + GAP - end_of(&room);
                room.set_scroll_top(room.scroll_top() + hidden.max(0.0).ceil() as i32);
            }
        }
    });
}

/// The lower edge of an element, or of its last child if it has no box of its own.
fn end_of(element: &Element) -> f64 {
    let area = element.get_bounding_client_rect();
    match element.last_element_child().or_else(|| element.previous_element_sibling()) {
        Some(other) if area.height() == 0.0 => end_of(&other),
        _ => area.bottom(),
    }
}

/// The button that leads on: to the event of the step, or to the next step.
fn on(dispatch: &Dispatch, step: &Step, study: &Study, is_over: bool, is_playing: bool) -> Html {
    let has_to_predict = !is_over && !step.prediction.is_empty() && study.prediction.is_none();
    let (name, reader) = match &step.act {
        _ if is_over => (say::lesson::NEXT, Reader::Turns(study.step + 1)),
        Act::Goal(_) => return html! {},
        _ => (say::lesson::GO_ON, Reader::GoesOn),
    };
    // Not `disabled`, which would drop the keyboard focus while the step plays.
    let is_waiting = is_playing && !is_over;
    let onclick = (!is_waiting).then(|| dispatch.callback::<MouseEvent>(Action::Read(reader)));
    html! {
        <button type="button" class="button is-main" disabled={has_to_predict} data-next={if is_over { "go to the next step" } else { "" }}
            aria-disabled={is_waiting.then_some("true")} {onclick}>{ name }</button>
    }
}

/// The options of a prediction. They close once the run has shown the answer.
fn prediction(
    dispatch: &Dispatch,
    step: &Step,
    study: &Study,
    is_over: bool,
    has_points: bool,
) -> Html {
    if step.prediction.is_empty() {
        return html! {};
    }
    let is_shown = is_over && step.act != Act::Read;
    let submitted = study.prediction.clone().or(is_shown.then(Vec::new));
    let dispatch = dispatch.clone();
    let on_submit = move |options| dispatch.dispatch(Action::Read(Reader::Predicts(options)));
    html! {
        <><Options key={format!("{} {}", study.id, study.step)} options={step.prediction.clone()} {submitted} is_graded=false {has_points} {on_submit} /></>
    }
}

/// The controls, the hints that were asked for, and a button for the next hint or the solution.
fn goal(dispatch: &Dispatch, step: &Step, study: &Study, points: Html, controls: Html) -> Html {
    let reader = |reader: Reader| dispatch.callback::<MouseEvent>(Action::Read(reader));
    let has_more = study.hints < step.hints.len();
    html! {
        <div class="lesson-goal" data-say="off">
            { skip::links(&[skip::RING]) }
            { controls }
            <ul class="plain lesson-hints" data-say="text">
                { for step.hints.iter().take(study.hints).enumerate().map(|(index, hint)| html! {
                    <li key={index}>{ inlines(dispatch, hint) }</li>
                }) }
            </ul>
            <div class="actions">
                if has_more {
                    { tag::button("button", say::lesson::HINT, reader(Reader::AsksForHint)) }
                } else {
                    { tag::button("button", say::lesson::SHOW, reader(Reader::GivesUp)) }
                }
                { points }
            </div>
        </div>
    }
}
