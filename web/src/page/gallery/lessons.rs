//! The table of contents: each topic's chapters of the tour, its lessons and its drill.

use dynamo_lessons::practice::Kind;
use dynamo_lessons::{Entry, syllabus};
use dynamo_session::course::drill;
use dynamo_session::course::progress::{Next, Progress, lessons};
use dynamo_session::course::standing::Standing;
use dynamo_session::course::task::Task;
use dynamo_session::session::Action;
use dynamo_session::shown::cover::TOPICS;
use dynamo_session::tour::chapter::Chapter;
use dynamo_words as say;
use itertools::Itertools;

use super::picture::{Picture, Subject};
use super::work::{CREATE, create_lesson};
use crate::kit::dialog::Dialog;
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::lesson::onward;
use crate::platform::manual;
use crate::platform::progress;
use crate::state::store::{Dispatch, use_dispatch};
use crate::state::surface::Surface;
use crate::words;

const PAPER: &str = "https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf";
const FORGOTTEN: &str = "This erases your scores, attempts and finished chapters in this browser, and cannot be undone. Your own documents stay.";

/// The props of [`Lessons`].
#[derive(PartialEq, Properties)]
pub struct LessonsProps {
    /// Opens the lesson editor.
    pub on_edit: Callback<MouseEvent>,
}

/// The course, by topic.
#[component]
pub fn Lessons(props: &LessonsProps) -> Html {
    let (dispatch, is_asking) = (use_dispatch(), use_state_eq(|| false));
    let mut number = 0;
    let ask = {
        let is_asking = is_asking.setter();
        Callback::from(move |is_open| is_asking.set(is_open))
    };
    let (forgetful, asked) = (dispatch.clone(), ask.clone());
    let forget = Callback::from(move |_: MouseEvent| {
        progress::forget();
        // In an embed, the results belong to the host.
        if Surface::of(&forgetful.session()).stores {
            forgetful.dispatch(Action::ForgetResults);
        }
        asked.emit(false);
    });
    let author = dispatch.clone();
    let create = Callback::from(move |_: MouseEvent| create_lesson(&author));
    let progress = progress::read();
    html! {
        <div class="gallery contents">
            { head(&dispatch, &progress) }
            { for syllabus().iter().map(|topic| html! {
                <section key={topic.title.clone()} class="topic">
                    { tag::heading(&topic.title) }
                    <ul class="plain">
                        { chapters(&dispatch, &progress, &topic.lessons) }
                        { for topic.lessons.iter().map(|entry| {
                            number += 1;
                            lesson(&dispatch, &progress, number, entry)
                        }) }
                        { drill_link(&dispatch, &topic.lessons) }
                    </ul>
                    if let Some(name) = TOPICS.into_iter().find(|name| topic.lessons.iter().any(|entry| entry.name == *name)) {
                        <Picture subject={Subject::Topic(name)} />
                    }
                </section>
            }) }
            <p class="actions">
                if Surface::of(&dispatch.session()).navigation { { tag::button("button is-small", CREATE, create) } }
                { tag::button("button is-small", say::author::EDIT, props.on_edit.clone()) }
                { tag::button("button is-small", say::lesson::FORGET, ask.reform(|_: MouseEvent| true)) }
                <a class="link" href="?print" target="_blank" rel="noopener">{ say::paper::LINK }</a>
            </p>
            if *is_asking {
                <Dialog id="forget" title="Reset lesson progress?" on_close={ask.reform(|()| false)}>
                    { tag::hint(FORGOTTEN) }
                    { tag::button("button is-main", "Erase all progress", forget) }
                </Dialog>
            }
        </div>
    }
}

/// The introduction, the progress, and the button that continues.
fn head(dispatch: &Dispatch, progress: &Progress) -> Html {
    let lessons = lessons();
    let done = lessons.iter().filter(|entry| progress.is_done(&entry.name)).count();
    let chapters = Chapter::all().count();
    let finished = Chapter::all().filter(|chapter| progress.has_finished(*chapter)).count();
    let verb = if progress.has_begun() { "Continue" } else { "Start" };
    html! {
        <div class="gallery-head">
            <p class="contents-about">
                { "Five-minute lessons on Dynamo, the key-value store that Amazon described in 2007. DynamoDB is a different, later system. " }
                if let Some(article) = manual::article("") { { article }{ " · " } }
                <a href={PAPER} target="_blank" rel="noopener noreferrer">{ "Read the Dynamo paper (PDF)" }</a>
            </p>
            <div>
                <p>{ format!("{finished} of {chapters} chapters and {done} of {} lessons completed", lessons.len()) }</p>
                <progress max={(chapters + lessons.len()).to_string()} value={(finished + done).to_string()} aria-hidden="true" />
            </div>
            if let Some(next) = progress.next() {
                { tag::button("button is-main", format!("{verb}: {}", onward::title(&next)), onward::open(dispatch, next)) }
            }
        </div>
    }
}

/// A row of a topic. `about` is its tooltip.
fn row(
    kind: String,
    title: String,
    about: Option<String>,
    status: Option<Html>,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <li>
            <button type="button" class="topic-link" title={about} {onclick}>
                <small>{ kind }</small>{ " " }<span><b>{ title }</b>{ " " }{ status }</span>
            </button>
        </li>
    }
}

fn mark(text: String, is_done: bool) -> Html {
    html! { <span class={if is_done { "lesson-progress is-done" } else { "lesson-progress" }}>{ text }</span> }
}

fn chapters(dispatch: &Dispatch, progress: &Progress, lessons: &[Entry]) -> Html {
    let belongs =
        |chapter: &Chapter| lessons.iter().any(|entry| entry.name == chapter.first_lesson());
    let rows = Chapter::all().filter(belongs).map(|chapter| {
        let done = progress.has_finished(chapter).then(|| mark(say::lesson::DONE.into(), true));
        let stop = progress.stop(chapter).map(|text| mark(format!("continue at “{text}”"), false));
        let next = Next::Chapter(chapter);
        row("Tour".into(), onward::title(&next), None, done.or(stop), onward::open(dispatch, next))
    });
    rows.collect()
}

fn drill_link(dispatch: &Dispatch, lessons: &[Entry]) -> Html {
    let names = lessons.iter().map(|entry| entry.name.as_str()).collect_vec();
    let Some(set) = drill::of(&names) else { return Html::default() };
    let kinds = Kind::ALL.iter().filter(|kind| set.count(**kind) > 0);
    let title = words::capital(&kinds.map(|kind| kind.title().to_lowercase()).join(", "));
    let about = format!("{} problems", set.entries().count());
    row("Practice".into(), title, Some(about), None, onward::practise(dispatch, set))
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
    Some(mark(if text.is_empty() { "read, no score yet".into() } else { text }, standing.open == 0))
}

fn lesson(dispatch: &Dispatch, progress: &Progress, number: usize, entry: &Entry) -> Html {
    let Entry { name, title, aim } = entry;
    let onclick =
        onward::open(dispatch, Next::Lesson(entry.clone(), progress.step(name).unwrap_or(0)));
    row(
        format!("{number}."),
        title.clone(),
        Some(words::capital(aim)),
        status(progress, name),
        onclick,
    )
}
