//! Draws the open dialog. No other component has one, so none can be open in a hidden or replaced
//! part of the page.

use std::rc::Rc;

use dynamo_session::session::{Select, Session, Touring};
use dynamo_session::shown::Shown;
use dynamo_session::store::WorkChange;
use dynamo_session::tool::Tool;
use yew::prelude::*;

use super::gallery::reset_progress_dialog;
use super::help::Help;
use super::paper::Preview;
use crate::adapters::pictures::Diagrams;
use crate::cluster::new_cluster::NewClusterDialog;
use crate::editor::RunText;
use crate::kit::dialog::{self, Dialog};
use crate::lesson::hand_in::HandInDialog;
use crate::merge::ConflictDialog;
use crate::parts::FullValue;
use crate::parts::withheld::{self, is_withheld};
use crate::platform::progress;
use crate::share::{Share, ShareAdvice, SharePractice};
use crate::state::store::Dispatch;
use crate::timeline::transport::present;
use crate::views::figure;
use dynamo_session::overlays::DialogKind;

/// Opens a dialog. A lesson that the list of steps can show opens there instead.
pub(crate) fn show(what: DialogKind, dispatch: &Dispatch) {
    if what == DialogKind::Lesson && !is_withheld(&dispatch.session()) {
        dispatch.send(WorkChange::EditLesson);
    } else {
        dispatch.open_dialog(what);
    }
}

/// Leads from Share to the editor of the open run or lesson.
fn open_editor(dispatch: &Dispatch) {
    dispatch.close_dialog();
    // The copy of a slide lacks the questions and the later steps of what was presented.
    if dispatch.session().is_slide_copy() {
        dispatch.send(WorkChange::OpenPresented);
    }
    if dispatch.session().document.study().is_some() {
        return show(DialogKind::Lesson, dispatch);
    }
    // Adding steps needs the controls of free play, which the tour does not have.
    if dispatch.session().chapter().is_some() {
        progress::leave();
        dispatch.dispatch(Touring::Leave);
    }
    dispatch.dispatch(Select::Tool(Some(Tool::Steps)));
}

/// The open dialog, if any.
pub(crate) fn dialog(session: &Rc<Session>, shown: &Shown, dispatch: &Dispatch) -> Html {
    let Some(open) = session.overlays.dialog().cloned() else { return Html::default() };
    let on_close = {
        let dispatch = dispatch.clone();
        Callback::from(move |()| dispatch.close_dialog())
    };
    match open {
        DialogKind::Share => share(session, shown, dispatch, on_close),
        DialogKind::Lesson if is_withheld(session) => html! {
            <Dialog id="withheld" title="Edit lesson" {on_close}>{ withheld::section(session, dispatch, open_editor) }</Dialog>
        },
        // For any other lesson, this has only the script up to the open step.
        DialogKind::Text if is_withheld(session) && session.document.custom_lesson().is_some() => {
            html! {
                <Dialog id="withheld" title="Script" {on_close}>{ withheld::section(session, dispatch, |_| {}) }</Dialog>
            }
        }
        DialogKind::Text | DialogKind::Lesson | DialogKind::Markdown => {
            let preview = Callback::from(|text: String| html! { <Preview {text} /> });
            html! { <RunText script={source(session, &open)} {preview} {on_close} /> }
        }
        DialogKind::HandIn => html! {
            if let Some(study) = session.document.study().cloned() { <HandInDialog {study} {on_close} /> }
        },
        DialogKind::Help => html! { <Help {on_close} /> },
        DialogKind::Conflict(proposal) => html! { <ConflictDialog {proposal} {on_close} /> },
        DialogKind::NewCluster => html! { <NewClusterDialog {on_close} /> },
        DialogKind::ResetProgress => reset_progress_dialog(dispatch, on_close),
        DialogKind::FullValue(text) => html! { <FullValue {text} {on_close} /> },
        DialogKind::OtherNodes => {
            let list = dispatch.other_nodes();
            html! { <Dialog id="other-nodes" title="Other nodes" {on_close}>{ list }</Dialog> }
        }
    }
}

fn share(
    session: &Rc<Session>,
    shown: &Shown,
    dispatch: &Dispatch,
    on_close: Callback<()>,
) -> Html {
    if session.overlays.tool() == Some(Tool::Advice) {
        let page = session.overlays.advice().cloned().unwrap_or_default();
        return html! { <ShareAdvice {page} {on_close} /> };
    }
    let on_present = {
        let dispatch = dispatch.clone();
        Callback::from(move |_| {
            // While the dialog is open, the focus cannot move to the presentation.
            dialog::close("share");
            dispatch.close_dialog();
            present(&dispatch);
        })
    };
    if let Some(practice) = session.document.lesson().and_then(|it| it.practice.clone()) {
        return html! { <SharePractice {practice} is_withheld={is_withheld(session)} {on_present} {on_close} /> };
    }
    let on_edit = {
        let dispatch = dispatch.clone();
        Callback::from(move |_| open_editor(&dispatch))
    };
    let on_share_document = {
        let dispatch = dispatch.clone();
        Callback::from(move |_| _ = dispatch.send(WorkChange::OpenPresented))
    };
    // The document gets a new dialog, without the texts and warnings of its copy.
    let key = if session.is_slide_copy() { "copy" } else { "document" };
    html! {
        <Share {key} session={session.clone()} view={shown.tab(session.selection.view)} diagram={figure::picture as fn() -> _}
            diagrams={crate::views::diagram as Diagrams} {on_edit} {on_present} {on_share_document} {on_close} />
    }
}

/// The text that an editor begins with.
fn source(session: &Session, editor: &DialogKind) -> String {
    let document = &session.document;
    let template =
        || dynamo_lessons::source(&dynamo_lessons::syllabus().first()?.lessons.first()?.name);
    let lesson = match editor {
        DialogKind::Markdown => return session.document.markdown(),
        DialogKind::Lesson => document.study().and_then(|it| it.source()).or(template()),
        _ => document.custom_lesson().and_then(|it| it.source()),
    };
    lesson.map_or_else(|| document.run.get().script().to_string(), String::from)
}
