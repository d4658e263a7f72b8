//! Pages for printing (`?print`): the figures of a run, a handout, or the overview for teachers.

use dynamo_core::Key;
use dynamo_lessons::{Act, Answer, Entry, Lesson, Question, Step, named, source, syllabus};
use dynamo_scene::layout::Size;
use dynamo_sim::Run;
use dynamo_words as say;
use gloo_timers::callback::Timeout;
use gloo_utils::{document_element, window};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use super::figures::{self, Figure};
use super::sheet::Sheet;
use crate::adapters::package::Package;
use crate::adapters::{address, embed_code, files};
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::lesson::text::{Text, inlines};
use crate::platform::location::hash;
use crate::platform::manual;
use crate::platform::theme::use_theme;
use crate::run::selection::Selection;
use crate::run::selection::step_view::StepView;
use crate::run::session::{Action, Reader, Session, Study, first_key};
use crate::run::shown::sight::Sight;
use crate::run::storage::store::{Dispatch, use_dispatch};
use crate::run::trace::shared::SharedRun;
use crate::stage::still;

/// The props of [`Paper`].
#[derive(Clone, PartialEq, Properties)]
pub struct PaperProps {
    /// What the address has opened.
    pub session: Rc<Session>,
}

/// The page to print.
#[component]
pub fn Paper(props: &PaperProps) -> Html {
    use_theme();
    let study = props.session.document.study();
    let dispatch = use_dispatch();
    let seed = study.and_then(|it| Some(it.practice.as_ref()?.seed));
    use_effect_with(seed, |seed| {
        let product = concat!(" ", env!("CARGO_PKG_VERSION"));
        let sheet = seed.map(|it| format!("Version {it} · ")).unwrap_or_default();
        // `print.css` puts it at the foot of every page, so that a loose page finds its key.
        let root: HtmlElement = document_element().unchecked_into();
        let _ = root
            .style()
            .set_property("--footer", &format!("'{sheet}{}{product}'", say::page::NAME));
    });
    let print = |_: MouseEvent| {
        // If this fails, the menu of the browser can still print.
        let _ = window().print();
    };
    html! {
        <main class="paper-page">
            <p class="no-print">{ tag::button("button is-main", say::paper::PRINT, print) }</p>
            if let Some(practice) = study.and_then(|it| it.practice.clone()) {
                <Sheet {practice} />
            } else if let Some(study) = study {
                <Handout study={study.clone()} has_views=true />
            } else if hash().len() > 1 {
                { figures::of_run(&props.session) }
            } else {
                { teachers(&dispatch) }
            }
        </main>
    }
}

/// The pause in typing after which the preview is updated, in milliseconds.
const TYPING_PAUSE: u32 = 400;

#[derive(PartialEq, Properties)]
pub struct PreviewProps {
    pub text: String,
}

/// The handout of a lesson that is being edited, or its first error.
#[component]
pub fn Preview(PreviewProps { text }: &PreviewProps) -> Html {
    let settled = use_state_eq(|| text.clone());
    let set = settled.setter();
    use_effect_with(text.clone(), move |text| {
        let text = text.clone();
        let timer = Timeout::new(TYPING_PAUSE, move || set.set(text));
        move || drop(timer)
    });
    let body = match &*use_memo((*settled).clone(), |text| files::opening(text)) {
        Ok(Action::Study(study, _)) => {
            html! { <Handout study={Study::clone(study)} has_views=false /> }
        }
        Ok(_) => html! {},
        Err(wrong) => html! { <p class="error">{ wrong.to_string() }</p> },
    };
    html! { <section class="paper-page preview" tabindex="0" aria-label={say::author::PREVIEW}>{ body }</section> }
}

#[derive(Clone, PartialEq, Properties)]
struct HandoutProps {
    study: Study,
    /// Views need the lesson to be open, which the editor's draft is not.
    has_views: bool,
}

/// Every step, with the ring at the end of the step. What follows a prediction or a goal stands on
/// the last page, with the answers to the questions.
#[component]
fn Handout(props: &HandoutProps) -> Html {
    let dispatch = use_dispatch();
    let (study, lesson) = (&props.study, &props.study.lesson);
    let run = use_memo(lesson.script.clone(), |script| SharedRun::new(Run::new(script.clone())));
    let focus = first_key(&lesson.script);
    let figure = |index: usize| {
        if !props.has_views {
            return picture(&run, study, index, focus.clone());
        }
        let session = dispatch.session().reduce(Action::Read(Reader::Turns(index)));
        html! { <Figure session={Rc::new(session.reduce(Action::Seek(study.ends(index))))} /> }
    };
    let end = |index: usize, step: &Step| {
        html! {
            <>
                if matches!(step.act, Act::Until(_)) || props.has_views && StepView::of(lesson, index).takes_stage { { figure(index) } }
                <Text blocks={step.after.clone()} />
            </>
        }
    };
    let steps = lesson.steps.iter().enumerate().map(|(index, step)| {
        html! {
            <section key={index}>
                <h2>{ &step.title }</h2>
                <Text blocks={step.text.clone()} />
                { choices(&dispatch, &step.prediction, false) }
                if !asks(step) { { end(index, step) } }
            </section>
        }
    });
    let asking = lesson.steps.iter().enumerate().filter(|(_, step)| asks(step));
    let answers = asking.map(|(index, step)| {
        html! {
            <section key={index}>
                { tag::heading(&step.title) }
                { choices(&dispatch, &step.prediction, true) }
                { end(index, step) }
            </section>
        }
    });
    let questions = |is_solution: bool| {
        let question = |it: &Question| {
            let blocks = if is_solution { it.answer.clone() } else { it.prompt() };
            html! { <li><Text {blocks} />{ choices(&dispatch, &it.options(), is_solution) }</li> }
        };
        html! { <ol>{ for lesson.questions.iter().map(question) }</ol> }
    };
    html! {
        <article>
            <h1>{ &lesson.title }</h1>
            <Text blocks={lesson.about.clone()} />
            { for steps }
            if !lesson.questions.is_empty() { <h2>{ say::lesson::QUESTIONS }</h2> }
            { questions(false) }
            <section class="paper-answers">
                <h2>{ say::paper::ANSWERS }</h2>
                { for answers }
                if !lesson.questions.is_empty() { { tag::heading(say::lesson::QUESTIONS) } }
                { questions(true) }
            </section>
        </article>
    }
}

/// Whether the reader finds out what comes next.
fn asks(step: &Step) -> bool {
    !step.prediction.is_empty() || matches!(step.act, Act::Goal(_))
}

/// The answers to choose from: boxes to tick, or the solution.
fn choices(dispatch: &Dispatch, options: &[Answer], is_solution: bool) -> Html {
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

/// The stage at the end of a step. It has this size in `lesson.css`.
fn picture(run: &SharedRun, study: &Study, step: usize, focus: Option<Key>) -> Html {
    let selection = Selection::of(StepView::of(&study.lesson, step).mode, focus);
    let sight = Sight::at(run, study.ends(step), &selection);
    html! { <figure class="paper-picture">{ still::picture(&sight, Size::new(400.0, 400.0)) }</figure> }
}

/// All lessons with their aims, questions and answers, and the line of HTML that embeds one.
fn teachers(dispatch: &Dispatch) -> Html {
    html! {
        <article>
            <h1>{ say::paper::TEACHERS }</h1>
            { manual::link("teaching.html", "Teacher’s guide: from clicks to a graded embed") }
            <p>{ say::paper::TEACHERS_ABOUT }</p>
            <pre class="mono">{ embed_code::iframe(&address::with_fragment(address::Form::Embed, "lesson=NAME"), say::page::NAME) }</pre>
            <p>
                { "For exam-style problems that differ for each student, choose Lessons, Practice on the page, or open " }
                <a href="./#practice=all">{ "one problem of each kind" }</a>{ " and click Share." }
            </p>
            { for syllabus().into_iter().map(|chapter| html! {
                <section key={chapter.title.clone()}>
                    <h2>{ chapter.title }</h2>
                    { for chapter.lessons.into_iter().map(|entry| taught(dispatch, entry)) }
                </section>
            }) }
        </article>
    }
}

fn taught(dispatch: &Dispatch, entry: Entry) -> Html {
    let Entry { name, title, aim } = entry;
    let Some(Ok(Lesson { questions, .. })) = named(&name) else { return html! {} };
    let package = Package::Scorm.download(&title, source(&name).unwrap_or_default(), dispatch);
    let question = |it: &Question| {
        html! { <li><Text blocks={it.prompt()} />{ choices(dispatch, &it.options(), true) }<Text blocks={it.answer.clone()} /></li> }
    };
    html! {
        <section key={name.clone()}>
            { tag::heading(title) }
            <p>{ say::paper::aim(aim) }</p>
            <ul>{ for questions.iter().map(question) }</ul>
            <p class="hint">
                <code>{ &name }</code>{ " · " }
                <a href={format!("./#lesson={name}")}>{ say::paper::PLAY }</a>{ " · " }
                <a href={format!("./?print#lesson={name}")} target="_blank" rel="noopener">{ say::paper::HANDOUT }</a>{ " · " }
                { tag::button("link", say::paper::PACKAGE, package) }
            </p>
        </section>
    }
}
