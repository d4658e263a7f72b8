//! The dialog for giving a run to others: a presentation, a link, a line of HTML for another page, a file.

mod builder;
mod choices;
mod copy;
mod local;
mod omissions;
mod remembered;
mod teaching;

use std::rc::Rc;

use dynamo_session::address::{left_out, practice_link};
use dynamo_session::course::hand_in;
use dynamo_session::course::predicted::Predicted;
use dynamo_session::course::study::Reader;
use dynamo_session::course::task::Practice;
use dynamo_session::document::activity::Activity;
use dynamo_session::document::route::Route;
use dynamo_session::selection::tab::Tab;
use dynamo_session::selection::tool::Tool;
use dynamo_session::session::{Action, Session};
use dynamo_words as say;

use crate::adapters::address::{self, Form};
use crate::adapters::embed_code::{Embedding, Kind};
use crate::adapters::files;
use crate::adapters::package::Package;
use crate::adapters::pictures::{Diagrams, EXPORTS, Export, Figure, take_along};
use crate::kit::dialog::Dialog;
use crate::kit::fields::{is_within, switch};
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::platform::manual;
use crate::state::store::use_dispatch;
use builder::Builder;
use copy::line;

/// The props of [`Share`].
#[derive(Clone, Properties)]
pub struct ShareProps {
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
    /// Called when the dialog closes.
    pub on_close: Callback<()>,
}

impl PartialEq for ShareProps {
    fn eq(&self, other: &Self) -> bool {
        // Under an open dialog, only the title of the run changes.
        Rc::ptr_eq(&self.session.document.tree, &other.session.document.tree)
    }
}

/// What is shared, and why that cannot be published. A run with questions is shared as its lesson.
fn shared(session: &Rc<Session>) -> (Rc<Session>, Option<String>) {
    if let Some(study) = session.document.study() {
        let unsolved = study.text.as_deref().and_then(dynamo_lessons::unsolved);
        return (session.clone(), unsolved.map(say::exercise::not_published));
    }
    match session.outline().has_questions().then(|| session.trial()) {
        Some(Ok(lesson)) => {
            let selected = Reader::Turns(session.selected_section());
            (Rc::new(lesson.reduce(Action::Read(selected))), None)
        }
        Some(Err((_, why))) => (session.clone(), Some(format!("This lesson is not ready. {why}"))),
        None => (session.clone(), None),
    }
}

/// What the author may not want to give to students.
fn warnings(session: &Session) -> Vec<String> {
    let mut all = session.unused_lines();
    all.extend(omissions::warnings(session));
    let branch = session.document.tree.branch(session.document.place);
    if let Some(branch) = branch.filter(|_| session.outline().has_questions()) {
        all.push(format!(
            "This is the branch “{}”, which has its own link and results. Edit steps leads back to the original.",
            branch.name
        ));
    }
    if session.selection.tool == Some(Tool::Laboratory) {
        all.push(BEHIND_THE_LABORATORY.into());
    }
    all.extend(session.unchecked_answers().iter().map(Predicted::request));
    all
}

/// The dialog for sharing a run.
#[component]
pub fn Share(props: &ShareProps) -> Html {
    let dispatch = use_dispatch();
    let made = use_memo(Rc::as_ptr(&props.session.document.tree), |_| {
        let (session, unsolved) = shared(&props.session);
        let is_run = matches!(session.document.activity, Activity::Sandbox(_));
        let refusal = || unsolved.clone().filter(|_| !is_run);
        let link = refusal().map_or_else(|| address::of(&session, Form::Page), Err);
        let embedding = refusal().map_or_else(|| Embedding::of(&session, props.view), Err);
        (session, unsolved, link, embedding)
    });
    let (session, unsolved, link, embedding) = &*made;
    let mut warnings = Vec::clone(&use_memo((), |()| warnings(&props.session)));
    // The title can be edited in this dialog, too.
    if *use_memo(link.clone(), |link| {
        link.is_ok() && dispatch.workspace().has_new_link(&props.session)
    }) {
        warnings.push(NEW_LINK.into());
    }
    let copied = use_state_eq(|| None::<(&'static str, bool)>);
    let starts_here = use_state_eq(|| false);
    // An author is at a later step only to edit or try it.
    let tried = session.document.custom_lesson().filter(|study| study.step > 0 && link.is_ok());
    let from_start = use_memo(tried.and_then(|study| study.text.clone()), |text| {
        let fragment = Route::Markdown(text.clone()?, 0).fragment();
        Some(fragment.map(|fragment| address::with_fragment(Form::Page, &fragment)))
    });
    let link = Option::as_ref(&from_start).filter(|_| !*starts_here).unwrap_or(link);
    let unlinked = link.as_ref().ok().and_then(|link| left_out(&props.session, link));
    let on_start = {
        let (starts_here, copied) = (starts_here.setter(), copied.setter());
        Callback::from(move |on| {
            starts_here.set(on);
            copied.set(None);
        })
    };
    // Opening the dialog shares nothing, because it also leads to a teacher's controls.
    let note_sharing = {
        let dispatch = dispatch.clone();
        let session = props.session.clone();
        let has_link = link.is_ok();
        Callback::from(move |event: Event| {
            if has_link && !is_within(&event, ".share-teaching") {
                dispatch.workspace().share(&session);
            }
        })
    };
    let save = {
        let dispatch = dispatch.clone();
        Callback::from(move |_: MouseEvent| dispatch.dispatch(files::save(&dispatch.session())))
    };
    let study = session.document.study();
    let lesson = study.and_then(|study| Some((&study.lesson.title, study.source()?)));
    let is_lesson = lesson.is_some() && session.document.shared_lesson().is_some();
    let is_authored = session.document.custom_lesson().is_some() || session.document.has_own_text();
    let about_link = match is_lesson {
        true if is_authored && !*starts_here => FROM_THE_START,
        true => say::author::LINK_ABOUT,
        false => say::share::LINK_ABOUT,
    };
    let for_others = match lesson.filter(|_| is_lesson && unsolved.is_none()) {
        Some((title, source)) => Package::Html.download(title, source, &dispatch),
        None => save.clone(),
    };
    let markdown = |title: &str, source: &str| {
        let dispatch = dispatch.clone();
        let name = title.to_string();
        let source = source.to_string();
        Callback::from(move |_| dispatch.dispatch(files::save_text(&name, "md", &source)))
    };
    let has_logs = !is_lesson && unsolved.is_none();
    // These would show a student how the run goes on.
    let looks_ahead =
        |what: &Export| matches!(what, Export::Poster | Export::Transcript | Export::ShiViz);
    let exports = EXPORTS.iter().filter(|(what, _)| has_logs || !looks_ahead(what));
    let (diagram, diagrams) = (props.diagram, props.diagrams);
    let export = |what: Export| {
        let (dispatch, session) = (dispatch.clone(), props.session.clone());
        Callback::from(move |_: MouseEvent| {
            take_along(&session, what, diagram().as_ref(), diagrams, &dispatch)
        })
    };
    html! {
        <Dialog id="share" title={say::header::SHARE} on_close={props.on_close.clone()}>
        { tag::warnings(&warnings) }
        <div class="share" onclick={note_sharing.reform(MouseEvent::into)} oncopy={note_sharing}>
            { teaching::section(&props.session, props.on_present.clone(), Some(props.on_edit.clone())) }
            <section>
                { tag::heading(say::share::LINK) }
                { local::warning(for_others) }
                { tag::hint(about_link) }
                if lesson.is_some() { { tag::hint(CONTAINS_ANSWERS) } }
                { line(LINK, say::share::LINK_TO_THIS_RUN, link, &copied) }
                { tag::warnings(unlinked.as_slice()) }
                if tried.is_some() { { switch("Open at the current step", *starts_here, on_start) } }
                if let Some(long) = link.as_ref().ok().map(String::len).filter(|it| *it > SAFE) {
                    { tag::hint(say::share::long_link(long)) }
                }
            </section>
            if let Some(study) = study.filter(|study| is_lesson && link.is_ok() && !study.tasks.is_empty()) {
                { teaching::results(&hand_in::code(study)) }
            }
            if let Some((title, source)) = lesson {
                <section>
                    { tag::heading("Export the lesson") }
                    { tag::hint(unsolved.as_deref().unwrap_or(say::author::LESSON_ABOUT)) }
                    <div class="actions">
                        { for [
                            (say::author::HTML, Package::Html.download(title, source, &dispatch)),
                            (say::author::SCORM, Package::Scorm.download(title, source, &dispatch)),
                            ("Markdown file", markdown(title, source)),
                        ].map(|(name, onclick)| html! {
                            <button type="button" class="button" disabled={unsolved.is_some()} {onclick}>{ name }</button>
                        }) }
                    </div>
                    { tag::hint(SCORM_ADVICE) }
                </section>
            }
            <section>
                { tag::heading(say::share::FILE) }
                { tag::hint(if is_authored { WHOLE_DOCUMENT } else { say::share::FILE_ABOUT }) }
                { tag::button("button", say::share::SAVE_AS_A_FILE, save) }
            </section>
            <section>
                { tag::heading(if has_logs { say::share::PICTURES_AND_LOGS } else { "Images and handout" }) }
                if has_logs { { tag::hint(say::share::EXPORTS_ABOUT) } }
                <div class="actions">
                    { for exports.map(|(what, name)| tag::button("button", *name, export(*what))) }
                    if let Ok(link) = link {
                        <a class="button" href={link.replacen('#', "?print#", 1)} target="_blank" rel="noopener">{ "Print all steps" }</a>
                    }
                </div>
            </section>
            <Builder embedding={embedding.clone()} copied={copied.clone()} is_run={props.session.document.study().is_none() && props.session.chapter().is_none()} />
            { manual::link("embedding.html#supported-hosts", "Manual: embedding in books, slides and learning platforms") }
        </div>
        </Dialog>
    }
}

/// The props of [`SharePractice`].
#[derive(PartialEq, Properties)]
pub struct SharePracticeProps {
    /// The open set.
    pub practice: Rc<Practice>,
    /// Begins to present.
    pub on_present: Callback<MouseEvent>,
    /// Called when the dialog closes.
    pub on_close: Callback<()>,
}

/// The dialog for assigning a practice set.
#[component]
pub fn SharePractice(props: &SharePracticeProps) -> Html {
    let SharePracticeProps { practice, on_present, on_close } = props;
    const TITLE: &str = "Practice problems";
    let (dispatch, is_same, copied) =
        (use_dispatch(), use_state_eq(|| false), use_state_eq(|| None));
    let fragment = if *is_same { practice.fragment() } else { practice_link::assignment(practice) };
    let on_change = {
        let (is_same, copied) = (is_same.setter(), copied.setter());
        move |on| {
            is_same.set(on);
            copied.set(None);
        }
    };
    let package = |name: &'static str, package: Package| {
        tag::button("button", name, package.download(TITLE, &format!("#{fragment}"), &dispatch))
    };
    let embedding = Ok(Embedding::new(Kind::Practice, &fragment, TITLE));
    html! {
        <Dialog id="share" title={say::header::SHARE} on_close={on_close.clone()}>
        <div class="share">
            { teaching::section(&dispatch.session(), on_present.clone(), None) }
            <section>
                { switch("Same problems for everyone", *is_same, on_change.into()) }
                { tag::hint(if *is_same { "On: Everyone gets the problems that are open now." } else { "Off: Each student gets different problems of these kinds." }) }
            </section>
            <section>
                { tag::heading(say::share::LINK) }
                { local::warning(Package::Html.download(TITLE, &format!("#{fragment}"), &dispatch)) }
                { line(LINK, "Link to these problems", &Ok(address::with_fragment(Form::Page, &fragment)), &copied) }
            </section>
            { teaching::results(&hand_in::practice_code(practice)) }
            <section>
                { tag::heading("Files and paper") }
                { tag::hint("The SCORM package reports each answer and the score to your platform; links and HTML files report nothing. A determined student can look up the answers, so use paper for exams.") }
                <div class="actions">
                    { package(say::author::SCORM, Package::Scorm) }
                    { package(say::author::HTML, Package::Html) }
                    <a class="button" href={address::with_fragment(Form::Paper, &practice.fragment())} target="_blank" rel="noopener">{ "Printable sheet and key" }</a>
                </div>
                { tag::hint(SCORM_ADVICE) }
            </section>
            <Builder {embedding} copied={copied.clone()} />
            { manual::link("grades.html#practice-problems", "Manual: assigning and grading practice problems") }
        </div>
        </Dialog>
    }
}

/// Links up to this many characters open everywhere.
const SAFE: usize = 2_000;
const LINK: &str = "share-link";
const NEW_LINK: &str = "Your edits have made a new link. If students have an earlier one, it still opens the lesson as it was, and their results do not carry over.";
const BEHIND_THE_LABORATORY: &str = "This shares your run, not the Laboratory. To share advice on N, R and W, choose Copy link below its form.";
const SCORM_ADVICE: &str = "In Moodle, keep “Maximum grade” at 100, and weight the activity in the gradebook. After an edit, upload the package as a new activity.";
const CONTAINS_ANSWERS: &str = "A lesson's links, embed code and files contain its answers. A determined student can look them up, so use paper for exams.";
const FROM_THE_START: &str =
    "The link opens the whole lesson at its first step. Nothing is uploaded.";
const WHOLE_DOCUMENT: &str =
    "The whole document, with its questions and branches. Open it here to edit it again.";
