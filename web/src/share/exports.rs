//! The files that Share saves: a lesson's packages, and the document.

use yew::prelude::*;

use super::subject::{LessonFile, Subject};
use crate::adapters::files;
use crate::adapters::package;
use crate::adapters::package::Package;
use crate::kit::tag;
use crate::state::store::Dispatch;
use crate::words::SAVE_AS_A_FILE;

/// For a package that has the same tasks in each attempt.
pub(crate) const LIMIT_ATTEMPTS: &str = "In Moodle, set “Number of attempts” to 1. The default is unlimited, so a student could see the answers and start again.";
const GRADED: &str = "Each file contains the whole lesson. The HTML file works offline, and the SCORM package reports a grade to a learning platform.";
const UNGRADED: &str = "Each file contains the whole lesson, and the HTML file works offline. The lesson has no exercise or graded question, so the SCORM package gives 100% to everyone who reads it.";
const WHOLE_DOCUMENT: &str =
    "The whole document, with its questions and branches. Open it here to edit it again.";
const ONLY_THE_COPY: &str = "The script of this copy, with its branches.";

/// The lesson as a package or as Markdown, if there is one. A package withholds its own answers.
pub(crate) fn lesson(subject: &Subject, has_answers: bool, dispatch: &Dispatch) -> Html {
    let Some(LessonFile { title, source }) = subject.lesson_file() else { return Html::default() };
    let is_graded = subject.session.document.study().is_some_and(|study| !study.tasks.is_empty());
    let button = |name: &'static str, onclick: Callback<MouseEvent>| {
        html! { <button type="button" class="button" disabled={subject.obstacle.is_some()} {onclick}>{ name }</button> }
    };
    html! {
        <section>
            { tag::heading("Export the lesson") }
            { tag::hint(subject.obstacle.as_deref().unwrap_or(if is_graded { GRADED } else { UNGRADED })) }
            <div class="actions">
                { button("HTML file", Package::Html.download(title, source, dispatch)) }
                { button("SCORM package", Package::Scorm.download(title, source, dispatch)) }
                if has_answers { { button("Markdown file", save_markdown(title, source, dispatch)) } }
            </div>
            { package_size() }
            if is_graded { { tag::hint(LIMIT_ATTEMPTS) } }
        </section>
    }
}

/// The size of a SCORM package, which a platform's upload limit has to allow.
pub(crate) fn package_size() -> Html {
    let Some(bytes) = package::scorm_size() else { return Html::default() };
    let megabytes = f64::from(bytes) / 1e6;
    tag::hint(format!(
        "The SCORM package has about {megabytes:.1} MB, which your platform’s upload limit must allow."
    ))
}

fn save_markdown(title: &str, source: &str, dispatch: &Dispatch) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    let title = title.to_string();
    let source = source.to_string();
    Callback::from(move |_| dispatch.dispatch(files::save_text(&title, "md", &source)))
}

/// The document as a file that opens here again.
pub(crate) fn file(subject: &Subject, dispatch: &Dispatch) -> Html {
    let explanation = if subject.session.is_slide_copy() {
        ONLY_THE_COPY
    } else if subject.is_authored() {
        WHOLE_DOCUMENT
    } else {
        "The script with all its branches. Open it here, or run it in a terminal with “dynamo run”."
    };
    html! {
        <section>
            { tag::heading("File") }
            { tag::hint(explanation) }
            { tag::button("button", SAVE_AS_A_FILE, save_document(dispatch)) }
        </section>
    }
}

fn save_document(dispatch: &Dispatch) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| dispatch.dispatch(files::save(&dispatch.session())))
}

/// Saves the file that replaces a link which nobody else can follow.
pub(crate) fn save_for_others(subject: &Subject, dispatch: &Dispatch) -> Callback<MouseEvent> {
    match subject.lesson_file() {
        Some(LessonFile { title, source }) if subject.is_lesson() && subject.obstacle.is_none() => {
            Package::Html.download(title, source, dispatch)
        }
        _ => save_document(dispatch),
    }
}
