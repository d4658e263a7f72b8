//! The gallery of lessons, with the reader's progress.

use dynamo_lessons::{Entry, syllabus};
use dynamo_session::course::study::Study;
use dynamo_session::session::Action;
use dynamo_words as say;
use yew::prelude::*;

use super::picture::{Picture, Subject};
use crate::kit::tag;
use crate::platform::location;
use crate::platform::progress::{self, Progress};
use crate::state::store::{Dispatch, use_dispatch};
use crate::words;

/// The props of [`Lessons`].
#[derive(PartialEq, Properties)]
pub struct LessonsProps {
    /// Opens the lesson editor.
    pub on_edit: Callback<MouseEvent>,
}

/// The lessons, by chapter.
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
    let chapters = syllabus();
    let all = || chapters.iter().flat_map(|chapter| &chapter.lessons);
    let is_done = |entry: &&Entry| progress::of(&entry.name) == Progress::Done;
    let (done, count) = (all().filter(is_done).count(), all().count());
    let current = progress::current().map(|(name, _)| name);
    let open = || all().filter(|it| !is_done(it));
    let next = open().find(|it| current.as_ref() == Some(&it.name)).or_else(|| open().next());
    html! {
        <div class="gallery">
            <div class="gallery-head">
                <div>
                    <p>{ format!("{done} of {count} lessons completed") }</p>
                    <progress max={count.to_string()} value={done.to_string()} aria-hidden="true" />
                </div>
                if let Some(Entry { name, title, .. }) = next {
                    <button type="button" class="button is-main" onclick={resume(&dispatch, name)}>
                        { if progress::of(name) == Progress::New { "Start: " } else { "Continue: " } }{ title }
                    </button>
                }
            </div>
            { for chapters.iter().map(|chapter| html! {
                <section key={chapter.title.clone()}>
                    { tag::heading(&chapter.title) }
                    <ul class="plain gallery-cards">
                        { for chapter.lessons.iter().map(|entry| {
                            number += 1;
                            card(&dispatch, number, entry)
                        }) }
                    </ul>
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

/// Opens a lesson at the step that the reader has reached.
fn resume(dispatch: &Dispatch, name: &str) -> Callback<MouseEvent> {
    let (dispatch, name) = (dispatch.clone(), name.to_string());
    Callback::from(move |_| {
        // Cannot fail: a test reads every lesson.
        if let Some(Ok(lesson)) = dynamo_lessons::named(&name) {
            let step = if let Progress::Step(step) = progress::of(&name) { step } else { 0 };
            let study = Study::new(Some(name.clone()), lesson);
            dispatch.dispatch(Action::Study(Box::new(study), step));
        }
    })
}

fn card(dispatch: &Dispatch, number: usize, Entry { name, title, aim }: &Entry) -> Html {
    let progress = match progress::of(name) {
        Progress::New => Html::default(),
        Progress::Step(step) => {
            let lesson = dynamo_lessons::named(name).and_then(Result::ok);
            let steps = lesson.map_or(1, |it| it.steps.len());
            html! {
                <span class="lesson-progress">
                    { say::lesson::at_step(step + 1) }
                    <progress max={(steps + 1).to_string()} value={(step + 1).to_string()} aria-hidden="true" />
                </span>
            }
        }
        Progress::Done => {
            html! { <span class="lesson-progress is-done">{ say::lesson::DONE }</span> }
        }
    };
    html! {
        <li key={name.clone()}>
            <button type="button" class="gallery-card" onclick={resume(dispatch, name)}>
                <b>{ number }{ ". " }{ title }</b>
                { progress }
                <span class="hint">{ words::capital(aim) }</span>
                <Picture subject={Subject::Lesson(name.clone())} />
            </button>
        </li>
    }
}
