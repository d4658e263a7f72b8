//! A lesson on paper: its steps and questions, and then the key.

use std::rc::Rc;

use dynamo_lessons::{Act, Answer, ReviewQuestion};
use dynamo_scene::layout::Size;
use dynamo_session::course::handout::{self, Picture, Section};
use dynamo_session::course::study::{Reader, Study};
use dynamo_session::course::task::{GradedKind, GradedTask};
use dynamo_session::selection::Selection;
use dynamo_session::selection::opening::first_key;
use dynamo_session::selection::step_view::StepView;
use dynamo_session::session::Action;
use dynamo_session::shown::cover;
use dynamo_session::shown::ring_data::RingData;
use dynamo_session::trace::shared::SharedRun;
use dynamo_sim::Run;
use yew::prelude::*;

use super::figures::Figure;
use crate::kit::tag;
use crate::lesson::slide::solution;
use crate::lesson::text::{Text, inlines};
use crate::stage::still;
use crate::state::store::{Dispatch, use_dispatch};

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct HandoutProps {
    pub study: Study,
    /// Views and solved exercises need the lesson to be open, which the editor's draft is not.
    pub is_open: bool,
    /// The open tasks of an assignment, whose answers it must not print.
    #[prop_or_default]
    pub withheld: Vec<GradedTask>,
}

#[component]
pub(crate) fn Handout(HandoutProps { study, is_open, withheld }: &HandoutProps) -> Html {
    let (dispatch, lesson) = (use_dispatch(), &study.lesson);
    let run = use_memo(lesson.script.clone(), |script| SharedRun::new(Run::new(script.clone())));
    let figure = |step: usize, picture: Picture, caption: Option<Html>| match lesson.steps[step].act
    {
        _ if *is_open => {
            let session = match picture {
                Picture::Start => dispatch.session().reduce(Action::Read(Reader::Turns(step))),
                Picture::End => cover::of_step(&dispatch.session(), step),
            };
            html! { <Figure session={Rc::new(session)} {caption} /> }
        }
        Act::Goal(_) if picture == Picture::End => caption.unwrap_or_default(),
        _ => {
            let mode = StepView::of(lesson, step).mode;
            let selection = Selection::of(mode, first_key(&lesson.script));
            let moment =
                if picture == Picture::Start { study.begins(step) } else { study.ends(step) };
            // Before the run starts, every node is down.
            let mut sight = RingData::at(&run, moment.max(run.start()), &selection);
            sight.is_asking =
                picture == Picture::Start && !lesson.steps[step].prediction.is_empty();
            let caption = caption.or_else(|| sight.caption(None).map(Html::from));
            html! { <figure class="paper-picture">{ still::picture(&sight, Size::new(400.0, 400.0)) }<figcaption>{ caption }</figcaption></figure> }
        }
    };
    let section = |tag: &'static str, Section { step, mut slide, figure: picture }: Section| {
        // The list of steps writes an author's caption as the only text beside the result.
        let is_captioned = picture == Some(Picture::End) && lesson.steps[step].stop().is_some();
        let caption = if slide.after.is_empty() { &mut slide.text } else { &mut slide.after };
        let caption = (is_captioned && caption.len() == 1).then(|| std::mem::take(caption));
        html! {
            <section class="paper-step">
                <@{tag}>if !slide.label.is_empty() { <small>{ &slide.label }{ " " }</small> }{ inlines(&dispatch, &slide.heading) }</@>
                <Text blocks={slide.text.clone()} />
                { choices(&dispatch, &slide.options, slide.is_answered) }
                if picture == Some(Picture::Start) { { figure(step, Picture::Start, Some("The starting state.".into())) } }
                { solution(&slide) }
                if picture == Some(Picture::End) { { figure(step, Picture::End, caption.map(|blocks| html! { <Text {blocks} /> })) } }
                <Text blocks={slide.after} />
            </section>
        }
    };
    let questions = |is_solution: bool| {
        let question = |it: &ReviewQuestion| {
            let blocks = if is_solution { it.answer.clone() } else { it.prompt.clone() };
            html! { <li><Text {blocks} />{ choices(&dispatch, &it.options, is_solution) }</li> }
        };
        html! { <ol>{ for lesson.questions.iter().map(question) }</ol> }
    };
    let handout::Handout { parts, key } = handout::Handout::of(study).withholding(withheld);
    let (count, has_questions) = (parts.len(), !lesson.questions.is_empty());
    let has_answers =
        has_questions && withheld.iter().all(|task| task.kind != GradedKind::Question);
    let part = |(index, sections): (usize, Vec<Section>)| {
        let has_review = has_questions && index + 1 == count;
        html! {
            if has_review || !sections.is_empty() {
                <div class="paper-part">
                    { for sections.into_iter().map(|step| section("h2", step)) }
                    if has_review { <h2>{ "Review questions" }</h2>{ questions(false) } }
                </div>
            }
        }
    };
    html! {
        <article>
            <h1>{ &lesson.title }</h1>
            <Text blocks={lesson.about.clone()} />
            { for parts.into_iter().enumerate().map(part) }
            if has_answers || !key.is_empty() {
                <section class="paper-answers">
                    <h2>{ "Answers" }</h2>
                    { for key.into_iter().map(|it| section("h3", it)) }
                    if has_answers { { tag::heading("Review questions") }{ questions(true) } }
                </section>
            }
        </article>
    }
}

/// The answers to choose from: boxes to tick, or the solution.
pub(crate) fn choices(dispatch: &Dispatch, options: &[Answer], is_solution: bool) -> Html {
    let choice = |answer: &Answer| {
        html! {
            <li>
                { if is_solution && answer.is_right { "☒ " } else { "☐ " } }{ inlines(dispatch, &answer.text) }
                if is_solution { <Text blocks={answer.why.clone()} /> }
            </li>
        }
    };
    html! {
        if !options.is_empty() { <ul class="plain">{ for options.iter().map(choice) }</ul> }
    }
}
