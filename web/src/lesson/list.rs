//! The list of lessons, with the reader's progress.

use dynamo_lessons::{Entry, syllabus};
use dynamo_words as say;
use yew::prelude::*;

use crate::platform::location;
use crate::platform::progress::{self, Progress};
use crate::run::session::{Action, Study};
use crate::run::store::{Dispatch, use_dispatch};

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
    html! {
        <>
            <p class="hint">{ say::lesson::AIMS }</p>
            { for syllabus().into_iter().map(|chapter| html! {
                <section key={chapter.title.clone()}>
                    <h3>{ chapter.title }</h3>
                    <ul class="plain">
                        { for chapter.lessons.into_iter().map(|entry| {
                            number += 1;
                            row(&dispatch, number, entry)
                        }) }
                    </ul>
                </section>
            }) }
            <p class="actions">
                <button type="button" class="button is-small" onclick={props.on_edit.clone()}>{ say::author::EDIT }</button>
                <button type="button" class="button is-small" onclick={forget}>{ say::lesson::FORGET }</button>
            </p>
            <p class="hint"><a class="link" href="?print" target="_blank" rel="noopener">{ say::paper::LINK }</a></p>
        </>
    }
}

fn row(dispatch: &Dispatch, number: usize, entry: Entry) -> Html {
    let Entry { name, title, aim } = entry;
    let progress = progress::of(&name);
    let said = match progress {
        Progress::New => String::new(),
        Progress::Step(step) => say::lesson::at_step(step + 1),
        Progress::Done => say::lesson::DONE.to_string(),
    };
    let onclick = {
        let (dispatch, name) = (dispatch.clone(), name.clone());
        Callback::from(move |_: MouseEvent| {
            // Cannot fail: a test reads every lesson.
            if let Some(Ok(lesson)) = dynamo_lessons::named(&name) {
                let step = if let Progress::Step(step) = progress { step } else { 0 };
                let study = Study::new(Some(name.clone()), lesson);
                dispatch.dispatch(Action::Study(Box::new(study), step));
            }
        })
    };
    html! {
        <li key={name}>
            <button type="button" class="tool-name lesson-row" {onclick}>
                <span>{ number }{ ". " }{ title }</span>
                if !said.is_empty() { <span class="pill">{ said }</span> }
                <span class="hint">{ aim }</span>
            </button>
        </li>
    }
}
