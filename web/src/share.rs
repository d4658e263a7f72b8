//! The dialog for giving a run to others: a presentation, a link, a line of HTML for another page, a file.

mod advice;
mod builder;
mod choices;
mod copy;
mod exports;
mod link;
mod local;
mod omissions;
mod pictures;
mod practice;
mod remembered;
mod subject;
mod teaching;

use std::rc::Rc;

use dynamo_analysis::overview::Tab;
use dynamo_session::course::hand_in;
use dynamo_session::course::predicted::Predicted;
use dynamo_session::session::Session;
use dynamo_session::store::Remark;
use dynamo_session::tool::Tool;
use yew::prelude::*;

use crate::adapters::pictures::{Diagrams, Figure};
use crate::kit::dialog::Dialog;
use crate::kit::fields::is_within;
use crate::kit::tag;
use crate::parts::withheld;
use crate::parts::withheld::is_withheld;
use crate::platform::manual;
use crate::platform::release::use_site;
use crate::state::store::{Dispatch, use_dispatch};
pub(crate) use advice::ShareAdvice;
use builder::Builder;
use link::use_link;
use pictures::Pictures;
pub(crate) use practice::SharePractice;
use subject::Subject;

/// The props of [`Share`].
#[derive(Clone, Properties)]
pub(crate) struct ShareProps {
    /// The session that was shown when the dialog opened.
    pub session: Rc<Session>,
    /// The view that was beside the ring.
    pub view: Tab,
    /// Draws the message diagram, if it is open.
    pub diagram: fn() -> Option<Figure>,
    /// Draws the open view for a poster.
    pub diagrams: Diagrams,
    /// Opens the list of steps, or the lesson editor.
    pub on_edit: Callback<MouseEvent>,
    /// Begins to present.
    pub on_present: Callback<MouseEvent>,
    /// Leads from the copy of a slide to the document that is presented.
    pub on_share_document: Callback<MouseEvent>,
    /// Called when the dialog closes.
    pub on_close: Callback<()>,
}

impl PartialEq for ShareProps {
    fn eq(&self, other: &Self) -> bool {
        // Under an open dialog, only the title of the run changes, and what is withheld.
        Rc::ptr_eq(&self.session.document.tree, &other.session.document.tree)
            && is_withheld(&self.session) == is_withheld(&other.session)
    }
}

/// What the author may not want to give to students.
fn warnings(session: &Session, dispatch: &Dispatch) -> Vec<String> {
    let mut all = session.unused_lines();
    all.extend(omissions::warnings(session, &dispatch.workspace()));
    let branch = session.document.tree.branch(session.document.place);
    if let Some(branch) = branch.filter(|_| session.document.outline().has_questions()) {
        all.push(format!(
            "This is the branch “{}”, which has its own link and results. Edit steps leads back to the original.",
            branch.name
        ));
    }
    if session.overlays.tool() == Some(Tool::Laboratory) {
        all.push(BEHIND_THE_LABORATORY.into());
    }
    all.extend(session.unchecked_answers().iter().map(Predicted::request));
    all
}

/// The warnings about what the author may not want to give to students, and one more if an edit has
/// made a new link.
#[hook]
fn use_warnings(session: &Session, subject: &Subject) -> Vec<String> {
    let dispatch = use_dispatch();
    let mut warnings = Vec::clone(&use_memo((), |()| warnings(session, &dispatch)));
    // The title can be edited in this dialog, too.
    let is_new = use_memo(subject.fragment.clone(), |fragment| {
        fragment.is_ok() && dispatch.workspace().has_new_link(session)
    });
    if *is_new {
        warnings.push(NEW_LINK.into());
    }
    warnings
}

/// The dialog for sharing a run.
#[component]
pub(crate) fn Share(props: &ShareProps) -> Html {
    let dispatch = use_dispatch();
    let session = &props.session;
    let subject =
        use_memo(Rc::as_ptr(&session.document.tree), |_| Subject::new(session, props.view));
    let warnings = use_warnings(session, &subject);
    let copied = use_state_eq(|| None);
    let site = use_site(subject.graded_lesson().is_some());
    let link = use_link(&subject, &site.address, &copied);
    let on_share = note_sharing(link.fragment.is_ok(), &dispatch);
    let graded = subject.graded_lesson().filter(|_| link.fragment.is_ok());
    let is_run = session.document.study().is_none() && session.chapter().is_none();
    let has_logs = !subject.is_lesson() && subject.obstacle.is_none();
    let has_answers = !is_withheld(session);
    let printed = if has_answers { link.fragment.clone().ok() } else { None };
    html! {
        <Dialog id="share" title="Share" on_close={props.on_close.clone()}>
        { teaching::slide_copy(session, props.on_share_document.clone()) }
        { tag::warnings(&warnings) }
        <div class="share" aria-busy={site.is_pending.to_string()} onclick={on_share.reform(MouseEvent::into)}
            onauxclick={on_share.reform(MouseEvent::into)} oncontextmenu={on_share.reform(MouseEvent::into)} oncopy={on_share}>
            { teaching::section(session, props.on_present.clone(), Some(props.on_edit.clone())) }
            { link.section(session, &subject, &copied, &dispatch) }
            if let Some(study) = graded { { teaching::results(&hand_in::code(study), None) } }
            { exports::lesson(&subject, has_answers, &dispatch) }
            { if has_answers { exports::file(&subject, &dispatch) } else { withheld::section(session, &dispatch, |_| {}) } }
            <Pictures share={props.clone()} {has_logs} fragment={printed} />
            <Builder embedding={subject.embedding.clone()} site={site.address.clone()} copied={copied.clone()} {is_run} />
            { manual::link("embedding.html#supported-hosts", "Manual: embedding in books, slides and learning platforms") }
        </div>
        </Dialog>
    }
}

/// Notes that students may now have the link. Opening the dialog shares nothing, because it also
/// leads to a teacher's controls.
fn note_sharing(has_link: bool, dispatch: &Dispatch) -> Callback<Event> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: Event| {
        if has_link && !is_within(&event, ".share-teaching") {
            dispatch.send(Remark::Shared);
        }
    })
}

const LINK: &str = "share-link";
const NEW_LINK: &str = "Your edits have made a new link. If students have an earlier one, it still opens the lesson as it was, and their results do not carry over.";
const BEHIND_THE_LABORATORY: &str =
    "This shares your run, not the Laboratory. To share a chart, download it there.";
