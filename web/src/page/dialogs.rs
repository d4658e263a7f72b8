//! The dialogs of the page.

use std::rc::Rc;

use dynamo_session::selection::tool::Tool;
use dynamo_session::session::{Presenting, Select, Session, Touring};
use dynamo_session::shown::Shown;

use super::help::Help;
use super::paper::Preview;
use crate::adapters::pictures::Diagrams;
use crate::kit::dialog;
use crate::kit::prelude::*;
use crate::panels::run_text::RunText;
use crate::panels::share::{Share, SharePractice};
use crate::platform::progress;
use crate::state::store::Dispatch;
use crate::timeline::transport::present;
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
    /// The list of steps as a lesson in Markdown.
    Markdown,
    /// The help.
    Help,
}

/// Opens a dialog. A lesson that the list of steps can show opens there instead.
pub fn show(what: Open, open: &UseStateSetter<Option<Open>>, dispatch: &Dispatch) {
    let session = dispatch.session();
    let text = session.document.study().and_then(|it| it.text.as_deref());
    let list = text.filter(|_| what == Open::Lesson).and_then(|it| session.with_list(it));
    open.set(list.is_none().then_some(what));
    list.into_iter().for_each(|it| dispatch.replace(it));
}

/// Leads from Share to the editor of the open run or lesson.
fn open_editor(open: &UseStateSetter<Option<Open>>, dispatch: &Dispatch) {
    open.set(None);
    // The copy of a slide lacks the questions and the later steps of what was presented.
    if dispatch.session().is_slide_copy() {
        dispatch.dispatch(Presenting::Abandon);
        // A document that was presented from Your work is not open, and has its Edit button there.
        if dispatch.session().selection.tool == Some(Tool::Work) {
            return;
        }
    }
    if dispatch.session().document.study().is_some() {
        return show(Open::Lesson, open, dispatch);
    }
    // Adding steps needs the controls of free play, which the tour does not have.
    if dispatch.session().chapter().is_some() {
        progress::leave();
        dispatch.dispatch(Touring::Leave);
    }
    dispatch.dispatch(Select::Tool(Some(Tool::Steps)));
}

/// The open dialog, if any.
pub fn dialog(
    session: &Rc<Session>,
    shown: &Shown,
    open: &UseStateHandle<Option<Open>>,
    dispatch: &Dispatch,
) -> Html {
    let on_close = {
        let open = open.setter();
        Callback::from(move |()| open.set(None))
    };
    let on_edit = {
        let (open, dispatch) = (open.setter(), dispatch.clone());
        Callback::from(move |_| open_editor(&open, &dispatch))
    };
    let on_present = {
        let dispatch = dispatch.clone();
        Callback::from(move |_| {
            // While the dialog is open, the focus cannot move to the presentation.
            dialog::close("share");
            present(&dispatch);
        })
    };
    match **open {
        None => html! {},
        Some(Open::Share)
            if let Some(practice) =
                session.document.lesson().and_then(|it| it.practice.clone()) =>
        {
            html! { <SharePractice {practice} {on_present} {on_close} /> }
        }
        Some(Open::Share) => {
            html! { <Share session={session.clone()} view={shown.tab(session.selection.view)} diagram={figure::picture as fn() -> _} diagrams={crate::views::diagram as Diagrams} {on_edit} {on_present} {on_close} /> }
        }
        Some(which @ (Open::Text | Open::Lesson | Open::Markdown)) => {
            let document = &session.document;
            let template = || {
                dynamo_lessons::source(&dynamo_lessons::syllabus().first()?.lessons.first()?.name)
            };
            let lesson = match which {
                Open::Lesson => document.study().and_then(|it| it.source()).or(template()),
                _ => document.custom_lesson().and_then(|it| it.source()),
            };
            let script = match which {
                Open::Markdown => session.markdown(),
                _ => lesson.map_or_else(|| document.run.get().script().to_string(), String::from),
            };
            let preview = Callback::from(|text: String| html! { <Preview {text} /> });
            html! { <RunText {script} {preview} {on_close} /> }
        }
        Some(Open::Help) => html! { <Help {on_close} /> },
    }
}
