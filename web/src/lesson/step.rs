//! One step of a lesson: its text, what the reader predicts or does, and the button that leads on.

use std::rc::Rc;

use dynamo_lessons::{Act, Block, Inline, Step};
use dynamo_session::course::progress::lessons;
use dynamo_session::course::results::Results;
use dynamo_session::course::study::{Reader, Study};
use dynamo_session::session::Action;
use dynamo_session::shown::exercise::has_blind_write;
use dynamo_words as say;

use super::ending::ending;
use super::options::Options;
use super::problem::{self, ProblemForm};
use super::score::{self, Credit};
use super::{help, interlude};
use crate::kit::pane::pane;
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::lesson::text::{Text, inlines};
use crate::parts::reading::{KeptInView, read_on, use_reading_place};
use crate::platform::{location, progress, skip};
use crate::state::store::{Dispatch, use_dispatch};
use crate::state::surface::Surface;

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
    #[prop_or_default]
    pub children: Html,
    /// What follows the text.
    #[prop_or_default]
    pub after: Html,
}

/// The step beside the ring.
#[component]
pub fn LessonStep(props: &StepProps) -> Html {
    let StepProps {
        study,
        is_aside,
        results,
        is_over: is_step_over,
        is_playing,
        credit,
        children,
        after,
    } = props;
    let dispatch = use_dispatch();
    let lesson = &study.lesson;
    let page = study.pages.number(study.step);
    let count = study.pages.count();
    let interlude = study.pages.interlude(study.step);
    // The steps of an interlude are one text, which is neither announced nor scrolled again.
    let first = interlude.as_ref().map_or(study.step, |steps| steps.start);
    let first_unplayed = study.step + usize::from(*is_step_over);
    // An interlude is over only when all of its steps are.
    let is_over = first_unplayed == study.pages.step_after(study.step);
    let is_done = study.is_at_review() && results.is_complete(study);
    let followed = if study.is_skipped_to { None } else { study.name.clone() };
    use_effect_with((followed, study.step, is_done), |(name, step, is_done)| {
        if let Some(name) = name {
            progress::change(&|progress| progress.note_lesson(name, *step, *is_done));
        }
    });
    let text = use_node_ref();
    // Points would deter a newcomer, so the first lesson has them only where they count.
    let is_first = *use_memo(study.name.clone(), |name| {
        name.as_ref() == lessons().first().map(|first| &first.name)
    });
    let is_copy = *use_memo((), |()| location::parameter(score::UNGRADED).is_some());
    let credit = if is_copy { Credit::None } else { *credit };
    let has_points = credit == Credit::Reported || credit == Credit::Private && !is_first;
    let points = if has_points { score::points(study, results) } else { Html::default() };
    let place = AttrValue::from(format!("{} {first}", study.id));
    let response = results.responses.get(&(study.step + 1));
    use_reading_place(
        &text,
        (
            (study.id.clone(), first, response.is_some()),
            is_over,
            study.prediction.is_some(),
            study.hints,
        ),
    );

    let reader = |reader: Reader| dispatch.callback::<MouseEvent>(Action::Read(reader));
    if *is_aside {
        return tag::button(
            "link lesson-back",
            say::lesson::back_to(page),
            reader(Reader::PlaysFreely(false)),
        );
    }
    let head = html! {
        <>
        <div class="lesson-head" data-say="off">
            <p class="lesson-place">{ &lesson.title }{ " · " }{ say::lesson::place(page, count) }</p>
            <progress max={count.to_string()} value={page.to_string()} aria-hidden="true" />
        </div>
        if credit == Credit::None && !study.tasks.is_empty() {
            <p class="lesson-ungraded"><b>{ "Not graded." }</b>{ " Work in this copy is not sent to your course." }</p>
        }
        </>
    };
    let is_still = study.practice.is_none()
        && lesson.steps.get(study.step).is_some_and(|step| step.act == Act::Read);
    let class = classes!(
        "lesson",
        is_still.then_some("plays-nothing"),
        (is_first && study.step == 0).then_some("is-opening")
    );
    let article = |content: Html| html! { <article ref={&text} class={class.clone()} data-say="text" data-say-id={&place}>{ content }</article> };
    let framed = |body: Html, buttons: Html, exit: Html| {
        // `shell.css` shows the exit in one of its two places.
        let body = html! { <>{ head.clone() }{ body }<div class="lesson-end" />{ exit.clone() }{ after.clone() }</> };
        article(pane(
            "lesson-body",
            body,
            html! { <div class="actions lesson-actions">{ buttons }{ exit }</div> },
        ))
    };
    let Some(step) = lesson.steps.get(study.step) else {
        let (body, buttons) = ending(&dispatch, study, results, has_points.then_some(credit));
        return framed(body, buttons, Html::default());
    };
    let leave = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: MouseEvent| {
            progress::leave();
            dispatch.dispatch(Action::Read(Reader::Leaves));
        })
    };
    let back = study
        .pages
        .previous(study.step)
        .map(|before| tag::button("button", say::lesson::BACK, reader(Reader::Turns(before))));
    let exit = match first == 0 || study.problem().is_some() {
        _ if !Surface::of(&dispatch.session()).navigation => Html::default(),
        true => tag::button("link lesson-free", say::lesson::SKIP, leave),
        false => tag::button(
            "link lesson-free",
            "Leave for free play",
            reader(Reader::PlaysFreely(true)),
        ),
    };
    let heading = |text: &str| html! { <h2 tabindex="-1" data-focus={&place}>{ text }</h2> };
    let introduction = html! {
        if study.pages.has_introduction(study.step) { <Text blocks={lesson.about.clone()} /> }
    };
    if let Some(steps) = interlude {
        let title = heading(match (first, lesson.about.is_empty()) {
            (0, false) => "Introduction",
            (0, true) => "What happens first",
            _ => "What happens next",
        });
        let captions = interlude::captions(study, steps, first_unplayed);
        let next = main_button(&dispatch, step, study, is_over, *is_playing);
        return framed(
            html! { <>{ title }{ introduction }{ captions }</> },
            html! { <>{ back.unwrap_or_default() }{ Html::default() }{ next }</> },
            exit,
        );
    }
    let title = heading(&step.title);
    if let (Some(practice), Some(problem)) = (study.practice.clone(), study.problem()) {
        if !results.is_graded(study.step + 1) {
            let head = html! { <>{ head }{ title }</> };
            return article(html! {
                <ProblemForm key={place.as_str()} {practice} step={study.step} rule={points} {head} {exit}>{ back.unwrap_or_default() }</ProblemForm>
            });
        }
        let is_right = results.right.contains(&(study.step + 1));
        let result = problem::result(problem, response.map_or("", |it| it), is_right, points);
        let replay = tag::button("button", "Replay", reader(Reader::GoesOn));
        let next = main_button(&dispatch, step, study, true, false);
        return framed(
            html! { <>{ title }{ result }</> },
            html! { <>{ back }{ replay }{ next }</> },
            exit,
        );
    }
    // A finished attempt is not stored, so an exercise that has its result is open again after a return.
    let is_goal = matches!(step.act, Act::Goal(_));
    let is_passed = is_over || is_goal && results.is_graded(study.step + 1);
    let is_solved = is_goal && results.right.contains(&(study.step + 1));
    let lead_in = study.pages.lead_in(study.step);
    let opening = if lead_in.is_empty() {
        html! { <>{ title }{ introduction }</> }
    } else {
        let captions = interlude::captions(study, lead_in, study.step);
        html! { <><div class="lesson-lead-in" data-say="off">{ introduction }{ captions }</div>{ title }</> }
    };
    let is_open = is_goal && !is_over;
    let help = || help::offer(&dispatch, step, study, has_points.then_some(&**results));
    let body = html! {
        <>
            { opening }
            // Keyed, so that an opened `<details>` does not stay open in the next step.
            if is_over || !study.has_automatic_text(study.step) {
                <Text key={study.step} blocks={step.text.clone()} />
            }
            { prediction(&dispatch, step, study, is_over, has_points) }
            if is_solved && !is_over { <p class="lesson-reached">{ "You have already solved this exercise." }</p> }
            if is_open { { goal(&dispatch, step, study, children.clone(), html! { <>{ help() }{ points.clone() }</> }) } }
            if is_over {
                if is_goal { <p class="lesson-reached">{ say::lesson::REACHED }</p>{ points } }
                <Text blocks={step.after.clone()} />
            }
        </>
    };
    let to_help = (is_open && !is_passed).then(help::pointer);
    let next = main_button(&dispatch, step, study, is_passed, *is_playing);
    framed(
        body,
        html! { <>{ back.unwrap_or_default() }{ to_help.unwrap_or_default() }{ next }</> },
        exit,
    )
}

/// The button that leads on: to the event of the step, or to the next step.
fn main_button(
    dispatch: &Dispatch,
    step: &Step,
    study: &Study,
    is_over: bool,
    is_playing: bool,
) -> Html {
    let has_to_predict = !is_over && !step.prediction.is_empty() && study.prediction.is_none();
    let (name, reader) = match &step.act {
        _ if is_over => (say::lesson::NEXT, Reader::Continues),
        Act::Goal(_) => return html! {},
        // The options take its place.
        _ if has_to_predict => return html! {},
        _ => (say::lesson::GO_ON, Reader::GoesOn),
    };
    // Not `disabled`, which would drop the keyboard focus while the step plays.
    let is_waiting = is_playing && !is_over;
    let dispatch = dispatch.clone();
    let onclick = (!is_waiting).then(|| {
        Callback::from(move |_: MouseEvent| {
            if !(is_over && read_on(".lesson-actions > .is-main")) {
                dispatch.dispatch(Action::Read(reader.clone()));
            }
        })
    });
    html! {
        <button type="button" class="button is-main" data-next={if is_over { "go to the next step" } else { "" }}
            aria-disabled={is_waiting.then_some("true")} {onclick}>{ name }</button>
    }
}

/// The options of a prediction. Their verdict waits until the run has shown the answer.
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
    let is_judged = is_over || !matches!(step.act, Act::Until(_));
    // Once the run has shown the answer, the options close even if none was chosen.
    let is_revealed = is_over && step.act != Act::Read;
    let submitted = study.prediction.clone().or(is_revealed.then(Vec::new));
    let dispatch = dispatch.clone();
    let on_submit = move |options| dispatch.dispatch(Action::Read(Reader::Predicts(options)));
    html! {
        <><Options key={format!("{} {}", study.id, study.step)} options={step.prediction.clone()} {submitted} {is_judged} is_graded=false {has_points} {on_submit} /></>
    }
}

/// The controls, the tips that were asked for, and the `offer` of further help with its price.
fn goal(dispatch: &Dispatch, step: &Step, study: &Study, controls: Html, offer: Html) -> Html {
    html! {
        <div class="lesson-goal" data-say="off">
            { skip::links(&[skip::RING]) }
            <KeptInView>{ controls }</KeptInView>
            if has_blind_write(step) {
                <p class="hint">{ "Glossary: " }{ inlines(dispatch, &[Inline::Strong(vec![Inline::Text("blind write".into())])]) }</p>
            }
            <ul class="plain lesson-hints" data-say="text">
                { for step.hints.iter().take(study.hints).enumerate().map(|(index, hint)| html! {
                    <li key={index}>{ inlines(dispatch, hint) }</li>
                }) }
            </ul>
            { offer }
        </div>
    }
}

/// The text of a step and its first `tips`, without any control.
pub fn task(step: &Step, tips: usize) -> Html {
    let mut blocks = step.text.clone();
    for tip in step.hints.iter().take(tips) {
        blocks.push(Block::Quote(vec![Block::Paragraph(tip.clone())]));
    }
    html! { <Text {blocks} /> }
}
