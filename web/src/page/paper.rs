//! Pages for printing (`?print`): the figures of a run, a handout, or the overview for teachers.

use dynamo_lessons::{Lesson, ReviewQuestion, SyllabusEntry, named, source, syllabus};
use dynamo_session::course::study::Study;
use dynamo_session::session::{Action, Navigate, Session};
use gloo_timers::callback::Timeout;
use gloo_utils::{document_element, window};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::figures;
use super::handout::{Handout, choices};
use super::sheet::Sheet;
use crate::adapters::package::Package;
use crate::adapters::{address, embed_code};
use crate::kit::tag;
use crate::lesson::text::Text;
use crate::parts::withheld::show_answers;
use crate::platform::location::hash;
use crate::platform::presentation::presenter;
use crate::platform::theme::use_theme;
use crate::platform::{location, manual};
use crate::state::store::{Dispatch, use_dispatch};
use crate::timeline::list::loopholes;

/// The props of [`Paper`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct PaperProps {
    /// What the address has opened.
    pub session: Rc<Session>,
}

/// The page to print.
#[component]
pub(crate) fn Paper(props: &PaperProps) -> Html {
    use_theme();
    let study = props.session.document.study();
    let dispatch = use_dispatch();
    let seed = study.and_then(|it| Some(it.practice.as_ref()?.seed));
    use_effect_with(seed, |seed| {
        let product = concat!(" ", env!("CARGO_PKG_VERSION"));
        let sheet = seed.map(|it| format!("Version {it} · ")).unwrap_or_default();
        // `print.css` puts it at the foot of every page, so that a loose page finds its key.
        let root: HtmlElement = document_element().unchecked_into();
        let _ =
            root.style().set_property("--footer", &format!("'{sheet}Dynamo Playground{product}'"));
    });
    let withheld: Vec<_> = props.session.withheld_tasks(presenter()).into_iter().cloned().collect();
    let print = |_: MouseEvent| {
        // If this fails, the menu of the browser can still print.
        let _ = window().print();
    };
    html! {
        <main class="paper-page">
            <p class="no-print">{ tag::button("button is-main", "Print", print) }</p>
            if !withheld.is_empty() { { withheld_answers(&props.session, &dispatch) } }
            if let Some(practice) = study.and_then(|it| it.practice.clone()) {
                <Sheet {practice} has_key={withheld.is_empty()} />
            } else if let Some(study) = study {
                <Handout study={study.clone()} is_open=true withheld={withheld.clone()} />
            } else if hash().len() > 1 {
                { figures::of_run(&props.session) }
            } else {
                { teachers(&dispatch) }
            }
        </main>
    }
}

/// Says what a student's printout leaves out, and offers it at its cost.
fn withheld_answers(session: &Session, dispatch: &Dispatch) -> Html {
    html! {
        <section class="no-print paper-withheld">
            <p><b>{ "The answers of graded tasks are left out," }</b>{ " and so is any step that would give one away." }</p>
            { show_answers(session, dispatch, |_| {}).unwrap_or_default() }
        </section>
    }
}

/// The pause in typing after which the preview is updated, in milliseconds.
const TYPING_PAUSE: u32 = 400;

#[derive(PartialEq, Properties)]
pub(crate) struct PreviewProps {
    pub text: String,
}

/// The handout of a lesson that is being edited, or its first error.
#[component]
pub(crate) fn Preview(PreviewProps { text }: &PreviewProps) -> Html {
    let settled = use_state_eq(|| text.clone());
    let set = settled.setter();
    use_effect_with(text.clone(), move |text| {
        let text = text.clone();
        let timer = Timeout::new(TYPING_PAUSE, move || set.set(text));
        move || drop(timer)
    });
    let unused = use_memo((*settled).clone(), |text| dynamo_session::words::unused_lines(text));
    let body = match &*use_memo((*settled).clone(), |text| dynamo_session::files::opening(text)) {
        Ok(Action::Navigate(Navigate::Study(study, _))) => {
            html! { <>{ loopholes::of_lesson(study) }<Handout study={Study::clone(study)} is_open=false /></> }
        }
        Ok(_) => html! {},
        Err(wrong) => html! { <p class="error">{ wrong.to_string() }</p> },
    };
    html! { <section class="paper-page preview" tabindex="0" aria-label="Preview">{ tag::warnings(&unused) }{ body }</section> }
}

/// All lessons with their aims, questions and answers, and the line of HTML that embeds one.
fn teachers(dispatch: &Dispatch) -> Html {
    html! {
        <article>
            <h1>{ "Dynamo in an afternoon: for teachers" }</h1>
            { manual::link("teaching.html", "Teacher’s guide: from clicks to a graded embed") }
            <p>{ "Each lesson is self-contained and takes about five minutes. Share its link with \
                  students, or import its SCORM 1.2 package into Moodle, Canvas or another \
                  learning platform as a graded activity. To embed a lesson in your own page, \
                  paste this line with the lesson's name:" }</p>
            <pre class="mono">{ embed_code::iframe(&address::with_fragment(location::Form::Embed, "lesson=NAME"), "Dynamo Playground") }</pre>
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

fn taught(dispatch: &Dispatch, entry: SyllabusEntry) -> Html {
    let SyllabusEntry { name, title, aim } = entry;
    let Some(Ok(Lesson { questions, .. })) = named(&name) else { return html! {} };
    let package = Package::Scorm.download(&title, source(&name).unwrap_or_default(), dispatch);
    let question = |it: &ReviewQuestion| {
        html! { <li><Text blocks={it.prompt.clone()} />{ choices(dispatch, &it.options, true) }<Text blocks={it.answer.clone()} /></li> }
    };
    html! {
        <section key={name.clone()}>
            { tag::heading(title) }
            <p>{ format!("Objective: {aim}") }</p>
            <ul>{ for questions.iter().map(question) }</ul>
            <p class="hint">
                <code>{ &name }</code>{ " · " }
                <a href={format!("./#lesson={name}")}>{ "Play" }</a>{ " · " }
                <a href={format!("./?print#lesson={name}")} target="_blank" rel="noopener">{ "Handout" }</a>{ " · " }
                { tag::button("link", "Package", package) }
            </p>
        </section>
    }
}
