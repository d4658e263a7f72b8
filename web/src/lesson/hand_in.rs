//! The dialog in which a student gets their work as a text, to give it to a teacher.

use dynamo_session::course::study::Study;
use dynamo_session::session::Action;
use dynamo_session::store::Remark;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::adapters::files;
use crate::kit::dialog::{self, Dialog};
use crate::kit::fields::{Field, on_type};
use crate::kit::tag;
use crate::platform::{clipboard, location};
use crate::state::store::{Dispatch, use_dispatch};
use crate::words::SAVE_AS_A_FILE;

/// The label of the button, and the title of the dialog.
pub(crate) const HAND_IN: &str = "Hand in";
/// The ID of the field for the student's name.
const NAME: &str = "student-name";
const ABOUT: &str =
    "Nothing is sent from here. Copy or save this text, and give it to your teacher.";
const NAME_MISSING: &str = "Enter your name, so that your teacher knows whose work this is.";
const NOT_COPIED: &str =
    "The browser did not allow copying. The text is selected: copy it yourself.";

/// The props of [`HandInDialog`].
#[derive(PartialEq, Properties)]
pub(crate) struct HandInProps {
    /// The lesson or practice set.
    pub study: Study,
    /// Called when the dialog closes.
    pub on_close: Callback<()>,
}

/// What the last press of a button has led to.
#[derive(PartialEq)]
enum Outcome {
    Nothing,
    NameMissing,
    Message(String),
}

/// The student's name, the text, and the buttons that copy and save it.
#[component]
pub(crate) fn HandInDialog(HandInProps { study, on_close }: &HandInProps) -> Html {
    let dispatch = use_dispatch();
    let name = use_state_eq(|| dispatch.workspace().homework.name());
    let outcome = use_state_eq(|| Outcome::Nothing);
    let text_area = use_node_ref();
    let text = text(&dispatch, study, &name);

    let oninput = on_type({
        let dispatch = dispatch.clone();
        let name = name.setter();
        let outcome = outcome.setter();
        move |typed| {
            dispatch.send(Remark::Name(typed.clone()));
            name.set(typed);
            outcome.set(Outcome::Nothing);
        }
    });
    let file_title = format!("{} {}", study.lesson.title, *name);
    let [on_copy, on_save] = if name.trim().is_empty() {
        [name_request(outcome.setter()), name_request(outcome.setter())]
    } else {
        [
            copy_handler(text_area.clone(), outcome.setter()),
            save_handler(file_title, text.clone(), outcome.setter()),
        ]
        .map(|handler| noting_name(handler, &dispatch, &name))
    };
    let error = (*outcome == Outcome::NameMissing).then_some(NAME_MISSING);
    let name_field = Field { id: NAME, label: "Your name", error, ..Field::default() }.around(html! {
        <input id={NAME} class="input" value={(*name).clone()} {oninput} autocomplete="name" autocapitalize="words"
            spellcheck="false" aria-invalid={error.map(|_| "true")} aria-describedby={format!("{NAME}-more")} />
    });
    let message = if let Outcome::Message(message) = &*outcome { message.as_str() } else { "" };
    html! {
        <Dialog id="hand-in" title={HAND_IN} on_close={on_close.clone()}>
            <div class="hand-in">
                <div>{ tag::warnings(unanswered_warning(&dispatch, study).as_slice()) }{ tag::hint(ABOUT) }</div>
                { name_field }
                <textarea ref={text_area} class="input" readonly=true rows="14" aria-label="Text to hand in" value={text} />
                <div class="actions">
                    { tag::button("button is-main", "Copy", on_copy) }
                    { tag::button("button", SAVE_AS_A_FILE, on_save) }
                    <p class="hint" role="status">{ message }</p>
                </div>
            </div>
        </Dialog>
    }
}

fn text(dispatch: &Dispatch, study: &Study, name: &str) -> String {
    let results = dispatch.session().results(study);
    // A teacher cannot follow a link into a student's own file.
    let page = location::is_hosted().then(location::base);
    dispatch.workspace().homework.text_to_hand_in(name, study, &results, page.as_deref())
}

/// Wraps a click handler so that it also notes that the work is handed in with this name.
fn noting_name(
    handler: Callback<MouseEvent>,
    dispatch: &Dispatch,
    name: &str,
) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    let name = name.to_string();
    Callback::from(move |event| {
        dispatch.send(Remark::HandedIn(name.clone()));
        handler.emit(event);
    })
}

/// The warning for a student who is not finished.
fn unanswered_warning(dispatch: &Dispatch, study: &Study) -> Option<String> {
    let results = dispatch.session().results(study);
    match study.tasks.iter().filter(|task| !results.is_graded(task.number)).count() {
        0 => None,
        1 => Some("1 task is not answered yet, and counts as 0.".into()),
        open => Some(format!("{open} tasks are not answered yet, and count as 0.")),
    }
}

/// The click handler of both buttons while the name is missing.
fn name_request(outcome: UseStateSetter<Outcome>) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        outcome.set(Outcome::NameMissing);
        dialog::focus(NAME);
    })
}

fn copy_handler(text_area: NodeRef, outcome: UseStateSetter<Outcome>) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        let Some(text_area) = text_area.cast::<HtmlTextAreaElement>() else { return };
        let outcome = outcome.clone();
        clipboard::copy(&text_area.value(), move |is_copied| {
            if !is_copied {
                _ = text_area.focus();
                text_area.select();
            }
            let message = if is_copied { "Copied." } else { NOT_COPIED };
            outcome.set(Outcome::Message(message.into()));
        });
    })
}

fn save_handler(
    title: String,
    text: String,
    outcome: UseStateSetter<Outcome>,
) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        // As a notice, the message would be behind the dialog.
        if let Action::Say(message) | Action::Fail(message) =
            files::save_copyable_text(&title, &text)
        {
            outcome.set(Outcome::Message(message));
        }
    })
}
