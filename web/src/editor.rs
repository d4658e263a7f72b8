//! A dialog for editing a script or a lesson.

use crate::adapters::files;
use crate::kit::dialog::Dialog;
use crate::kit::fields::{on_submit, on_type};
use crate::kit::tag;
use crate::state::store::{Dispatch, use_dispatch};
use crate::state::surface::Surface;
use crate::words::{OPEN_A_FILE, SAVE_AS_A_FILE, SCRIPT_LABEL};
use dynamo_session::course::outdated;
use dynamo_session::files::{Unreadable, applying};
use dynamo_session::notices::Unstored;
use dynamo_session::session::{Action, Select};
use dynamo_session::storage::library::StoredDocument;
use dynamo_session::store::{Remark, WorkChange};
use dynamo_session::tool::Tool;
use dynamo_sim::ParseError;
use dynamo_sim::script::END_OF_LINE;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

const STALE: &str = "You typed this draft for another run, or for an earlier state of this one. \
    Apply it as a new document, or show the current text. Either way, both are kept.";

/// Shown in the empty editor.
const EXAMPLE: &str = "setup textbook\ncrash n3\nput basket milk\nrestart n3\nget basket";

/// The props of [`RunText`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct RunTextProps {
    /// The script of the shown run.
    pub script: String,
    /// Renders the preview of a lesson.
    pub preview: Callback<String, Html>,
    /// Called when the dialog closes.
    pub on_close: Callback<()>,
}

/// The dialog with the text of the run.
#[component]
pub(crate) fn RunText(props: &RunTextProps) -> Html {
    let error = use_state_eq(|| None::<Unreadable>);
    let (dispatch, update, area) = (use_dispatch(), use_force_update(), use_node_ref());
    let draft = dispatch.workspace().draft().cloned();
    let is_stale = draft.as_ref().is_some_and(|it| !it.is_of(&props.script));
    let is_unstored =
        draft.as_ref().is_some_and(|it| dispatch.workspace().library().is_unstored(&it.version.id));
    let text = draft.as_ref().map_or(&props.script, |it| &it.text).clone();
    let outdated = use_memo(props.script.clone(), |text| outdated::of_markdown(text));
    let apply = {
        let (text, area) = (text.clone(), area.clone());
        let (dispatch, on_close, error) = (dispatch.clone(), props.on_close.clone(), error.clone());
        move || match checked(&text) {
            Ok(opening) => {
                error.set(None);
                dispatch.send(WorkChange::ApplyDraft { opening, is_stale });
                on_close.emit(());
            }
            Err(wrong) => {
                let (line, column) = match &wrong {
                    Unreadable::Run(wrong) => (wrong.line, wrong.column),
                    Unreadable::Lesson(wrong) => (wrong.line, 1),
                };
                if let Some(area) = area.cast() {
                    select(&area, &text, line, column);
                }
                error.set(Some(wrong));
            }
        }
    };
    let leave = |name: &'static str, remark: fn() -> Remark| {
        let (dispatch, error, update) = (dispatch.clone(), error.clone(), update.clone());
        let onclick = Callback::from(move |_| {
            dispatch.send(remark());
            error.set(None);
            update.force_update();
        });
        tag::button("button", name, onclick)
    };
    let oninput = on_type({
        let (dispatch, source, update) = (dispatch.clone(), props.script.clone(), update.clone());
        move |text| {
            dispatch.send(Remark::TypeDraft { source: source.clone(), text });
            update.force_update();
        }
    });
    // The dialog closes, because it would hide the notice with the result.
    let file_button = |name: &'static str, then: fn(&Dispatch)| {
        let (dispatch, on_close) = (dispatch.clone(), props.on_close.clone());
        let onclick = Callback::from(move |_| {
            on_close.emit(());
            then(&dispatch);
        });
        tag::button("button", name, onclick)
    };
    let preview = dynamo_lessons::is_lesson(&text).then(|| props.preview.emit(text.clone()));
    let (title, about, label) = match preview {
        Some(_) => (
            "Edit lesson",
            "A lesson is Markdown with a script. Apply plays it, and Share then publishes it.",
            "Lesson in Markdown",
        ),
        None => (
            "Script",
            "The same script always produces the same run. To write your own, begin with the line \
             “setup textbook”, which is the cluster of free play.",
            SCRIPT_LABEL,
        ),
    };
    html! {
        <Dialog id="run-text" {title} on_close={props.on_close.clone()}>
            if is_stale { <p class="work-warning" role="alert">{ STALE }</p> } else { <p>{ about }</p> }
            if let Some(notice) = &*outdated { <p class="work-warning" role="status">{ notice }</p> }
            <form class="form" onsubmit={on_submit(apply)}>
                <label for="run-text-area">{ label }</label>
                <textarea id="run-text-area" ref={area} class="input mono" rows="14" spellcheck="false" autocapitalize="none" autocorrect="off"
                    placeholder={EXAMPLE} aria-describedby="run-text-error" aria-invalid={error.is_some().to_string()} value={text} {oninput} />
                <div id="run-text-error">
                    if let Some(wrong) = &*error { <p class="error" role="alert">{ told(wrong) }</p> }
                </div>
                if is_unstored && Surface::of(&dispatch.session()).stores {
                    <div class="work-warning is-list">
                        <span role="alert">{ Unstored::Run.warning() }</span>
                        { file_button(Tool::Work.name(), |dispatch| dispatch.dispatch(Select::Tool(Some(Tool::Work)))) }
                    </div>
                }
                <div class="actions">
                    <button type="submit" class="button is-main">{ if is_stale { "Apply as a new document" } else { "Apply" } }</button>
                    if is_stale {
                        { leave("Show the current text", || Remark::CloseDraft) }
                    } else if draft.is_some() {
                        { leave("Discard edits", || Remark::DiscardDraft) }
                    }
                    <span class="actions file-actions">
                        { file_button(OPEN_A_FILE, files::choose) }
                        if draft.is_some() || preview.is_none() { { file_button(SAVE_AS_A_FILE, save) } }
                    </span>
                </div>
            </form>
            if let Some(preview) = preview { { preview } }
        </Dialog>
    }
}

/// The action that opens a text. Unlike a stored lesson, an edited one must match its run and
/// solve its own exercises.
fn checked(text: &str) -> Result<Action, Unreadable> {
    let action = applying(text)?;
    let obstacle =
        text.parse().ok().and_then(|lesson| dynamo_lessons::obstacles(&lesson).into_iter().next());
    obstacle
        .or_else(|| dynamo_lessons::unsolved(text))
        .map_or(Ok(action), |it| Err(Unreadable::Lesson(it)))
}

/// Saves the draft, or else the run with its branches.
fn save(dispatch: &Dispatch) {
    let draft = dispatch.workspace().draft().map(|it| StoredDocument::of_draft(&it.text));
    dispatch.dispatch(
        draft.map_or_else(|| files::save(&dispatch.session()), |it| files::save_entry(&it)),
    );
}

/// The error and its position.
fn told(wrong: &Unreadable) -> Html {
    let wrong = match wrong {
        Unreadable::Run(wrong) => wrong,
        Unreadable::Lesson(wrong) => return html! { wrong.to_string() },
    };
    html! {
        <>
            <b>{ format!("Line {}, column {}: ", wrong.line, wrong.column) }</b>
            { mistake(wrong) }
            if let Some(example) = wrong.example.as_deref() { { " Example: " }<code>{ example }</code> }
        </>
    }
}

/// What is wrong in a script, with its parts in backquotes as code.
fn mistake(wrong: &ParseError) -> Html {
    let found = if wrong.found.is_empty() { END_OF_LINE } else { &wrong.found };
    let expected = || format!("expected {}, found {found}.", wrong.expected);
    let message = wrong.suggestion().unwrap_or_else(expected);
    // The parser may put the whole word in backquotes. Any other backquote was typed, and stays.
    let word = found.strip_prefix('`').and_then(|rest| rest.strip_suffix('`')).unwrap_or(found);
    if word.contains('`') { message.into() } else { tag::with_code(&message) }
}

/// Selects the wrong word, or the end of the line if a word is missing.
fn select(area: &HtmlTextAreaElement, text: &str, line: usize, column: usize) {
    let (start, end) = place(text, line, column);
    // Fails only if the text area was just removed. What gets the focus is scrolled into view.
    let _ = area.set_selection_range(start, end);
    let _ = area.focus();
}

/// The position of a word in UTF-16 units, as the browser counts.
fn place(text: &str, line: usize, column: usize) -> (u32, u32) {
    let units = |text: &str| text.encode_utf16().count() as u32;
    let before: String = text.split_inclusive('\n').take(line.saturating_sub(1)).collect();
    let line = text.lines().nth(line.saturating_sub(1)).unwrap_or_default();
    let head: String = line.chars().take(column.saturating_sub(1)).collect();
    let word: String =
        line[head.len()..].chars().take_while(|letter| !letter.is_whitespace()).collect();
    let start = units(&before) + units(&head);
    (start, start + units(&word))
}

#[cfg(test)]
mod tests {
    use super::place;
    use dynamo_sim::{ParseError, Script};

    fn selected(text: &str) -> String {
        let wrong: ParseError = text.parse::<Script>().unwrap_err();
        let (start, end) = place(text, wrong.line, wrong.column);
        let units: Vec<u16> = text.encode_utf16().collect();
        String::from_utf16(&units[start as usize..end as usize]).unwrap()
    }

    #[test]
    fn the_wrong_word_is_selected_behind_characters_of_any_width() {
        assert_eq!(
            selected("dynamo 1\n# 🛒\nsetup nodes=5\nat 1s c1 put \"🛒é\" \"x\" vai n1\n"),
            "vai"
        );
        assert_eq!(selected("dynamo 1\nsetup nodes=99\n"), "nodes=99");
        assert_eq!(selected(""), "");
    }
}
