//! The table of contents: each topic's chapters of the tour, its lessons and its drill.

use dynamo_lessons::practice::Kind;
use dynamo_lessons::{Entry, syllabus};
use dynamo_session::course::drill;
use dynamo_session::course::progress::{Next, Progress, lessons};
use dynamo_session::course::standing::Standing;
use dynamo_session::course::task::Task;
use dynamo_session::session::Action;
use dynamo_session::tour::chapter::Chapter;
use dynamo_words as say;
use itertools::Itertools;
use yew::prelude::*;

use super::picture::{Picture, Subject};
use crate::kit::tag;
use crate::lesson::onward;
use crate::platform::{location, progress};
use crate::state::store::{Dispatch, use_dispatch};
use crate::words;

const PAPER: &str = "https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf";

/// The props of [`Lessons`].
#[derive(PartialEq, Properties)]
pub struct LessonsProps {
    /// Opens the lesson editor.
    pub on_edit: Callback<MouseEvent>,
}

/// The course, by topic.
#[component]
pub fn Lessons(props: &LessonsProps) -> Html {
    let (dispatch, again) = (use_dispatch(), use_force_update());
    let mut number = 0;
    let forgetful = dispatch.clone();
    let forget = Callback::from(move |_: MouseEvent| {
        progress::forget();
        // In an embed, the results belong to the host.
        if !location::is_embedded() {
            forgetful.dispatch(Action::ForgetResults);
        }
        again.force_update();
    });
    let progress = progress::read();
    html! {
        <div class="gallery">
            { head(&dispatch, &progress) }
            { for syllabus().iter().map(|topic| html! {
                <section key={topic.title.clone()} class="topic">
                    { tag::heading(&topic.title) }
                    { chapters(&dispatch, &progress, &topic.lessons) }
                    <ul class="plain gallery-cards">
                        { for topic.lessons.iter().map(|entry| {
                            number += 1;
                            card(&dispatch, &progress, number, entry)
                        }) }
                    </ul>
                    { drill_link(&dispatch, &topic.lessons) }
                </section>
            }) }
            <p class="actions">
                { tag::button("button is-small", say::author::EDIT, props.on_edit.clone()) }
                { tag::button("button is-small", say::lesson::FORGET, forget) }
                <a class="link" href="?print" target="_blank" rel="noopener">{ say::paper::LINK }</a>
            </p>
        </div>
    }
}

/// The progress, the paper, and the button that continues.
fn head(dispatch: &Dispatch, progress: &Progress) -> Html {
    let lessons = lessons();
    let done = lessons.iter().filter(|entry| progress.is_done(&entry.name)).count();
    let chapters = Chapter::all().count();
    let finished = Chapter::all().filter(|chapter| progress.has_finished(*chapter)).count();
    let verb = if progress.has_begun() { "Continue" } else { "Start" };
    html! {
        <div class="gallery-head">
            <div>
                <p>{ format!("{finished} of {chapters} chapters and {done} of {} lessons completed", lessons.len()) }</p>
                <progress max={(chapters + lessons.len()).to_string()} value={(finished + done).to_string()} aria-hidden="true" />
            </div>
            <a class="link" href={PAPER} target="_blank" rel="noopener noreferrer">{ "Read the Dynamo paper (PDF)" }</a>
            if let Some(next) = progress.next() {
                { tag::button("button is-main", format!("{verb}: {}", onward::title(&next)), onward::open(dispatch, next)) }
            }
        </div>
    }
}

fn link(kind: String, title: String, is_done: bool, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="topic-link" {onclick}>
            <small>{ kind }{ " " }if is_done { <span class="lesson-progress is-done">{ say::lesson::DONE }</span> }</small>
            { " " }<b>{ title }</b>
        </button>
    }
}

fn chapters(dispatch: &Dispatch, progress: &Progress, lessons: &[Entry]) -> Html {
    let belongs =
        |chapter: &Chapter| lessons.iter().any(|entry| entry.name == chapter.first_lesson());
    let links = Chapter::all().filter(belongs).map(|chapter| {
        let kind = format!("Tour, chapter {}", chapter.number());
        let open = onward::open(dispatch, Next::Chapter(chapter));
        link(kind, chapter.row().heading.into(), progress.has_finished(chapter), open)
    });
    html! { <div class="topic-tour">{ for links }</div> }
}

fn drill_link(dispatch: &Dispatch, lessons: &[Entry]) -> Html {
    let names = lessons.iter().map(|entry| entry.name.as_str()).collect_vec();
    let Some(set) = drill::of(&names) else { return Html::default() };
    let kinds = Kind::ALL.iter().filter(|kind| set.count(**kind) > 0);
    let title = words::capital(&kinds.map(|kind| kind.title().to_lowercase()).join(", "));
    let kind = format!("Practice, {} problems", set.entries().count());
    link(kind, title, false, onward::practise(dispatch, set))
}

/// The step and the score of a lesson that was opened.
fn status(progress: &Progress, name: &str) -> Option<Html> {
    let step = progress.step(name);
    if step.is_none() && !progress.is_done(name) {
        return None;
    }
    let lesson = dynamo_lessons::named(name)?.ok()?;
    let results = progress::results(name).unwrap_or_default();
    let standing = Standing::of_stored(&Task::of_lesson(&lesson), &results);
    let score = standing.text().map(|score| format!("score {score}"));
    let step = step.filter(|_| standing.open > 0);
    let text = step.map(|step| say::lesson::at_step(step + 1)).into_iter().chain(score).join(" · ");
    Some(html! {
        <span class={classes!("lesson-progress", (standing.open == 0).then_some("is-done"))}>
            { if text.is_empty() { "read, no score yet".into() } else { text } }
            if let Some(step) = step {
                <progress max={(lesson.steps.len() + 1).to_string()} value={step.to_string()} aria-hidden="true" />
            }
        </span>
    })
}

fn card(dispatch: &Dispatch, progress: &Progress, number: usize, entry: &Entry) -> Html {
    let Entry { name, title, aim } = entry;
    let onclick =
        onward::open(dispatch, Next::Lesson(entry.clone(), progress.step(name).unwrap_or(0)));
    html! {
        <li key={name.clone()}>
            <button type="button" class="gallery-card" {onclick}>
                <b>{ number }{ ". " }{ title }</b>
                { status(progress, name).unwrap_or_default() }
                <span class="hint">{ words::capital(aim) }</span>
                <Picture subject={Subject::Lesson(name.clone())} />
            </button>
        </li>
    }
}
