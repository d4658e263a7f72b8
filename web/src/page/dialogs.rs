//! The dialogs of the page.

use std::rc::Rc;

use yew::prelude::*;

use super::help::Help;
use super::paper::Preview;
use crate::panels::run_text::RunText;
use crate::panels::share::{Share, SharePractice};
use crate::run::session::Session;
use crate::views::figure;

/// A dialog.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Open {
    /// Links, files and exports.
    Share,
    /// The script.
    Text,
    /// The open lesson in Markdown, or else the first one as a template.
    Lesson,
    /// The help.
    Help,
}

/// The open dialog, if any.
pub fn dialog(
    session: &Rc<Session>,
    open: &UseStateHandle<Option<Open>>,
    draft: UseStateHandle<Option<String>>,
) -> Html {
    let on_close = {
        let open = open.setter();
        Callback::from(move |()| open.set(None))
    };
    let on_edit = {
        let open = open.setter();
        Callback::from(move |_| open.set(Some(Open::Lesson)))
    };
    match **open {
        None => html! {},
        Some(Open::Share)
            if let Some(practice) =
                session.document.lesson().and_then(|it| it.practice.clone()) =>
        {
            html! { <SharePractice {practice} {on_close} /> }
        }
        Some(Open::Share) => {
            html! { <Share session={session.clone()} diagram={figure::picture as fn() -> _} {on_edit} {on_close} /> }
        }
        Some(which @ (Open::Text | Open::Lesson)) => {
            let document = &session.document;
            let template = || {
                dynamo_lessons::source(&dynamo_lessons::syllabus().first()?.lessons.first()?.name)
            };
            let lesson = match which {
                Open::Lesson => document.study().and_then(|it| it.source()).or(template()),
                _ => document.custom_lesson().and_then(|it| it.source()),
            };
            let script =
                lesson.map_or_else(|| document.run.get().script().to_string(), String::from);
            let preview = Callback::from(|text: String| html! { <Preview {text} /> });
            html! { <RunText {script} {draft} {preview} {on_close} /> }
        }
        Some(Open::Help) => html! { <Help {on_close} /> },
    }
}
