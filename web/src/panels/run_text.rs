//! A dialog for editing a script or a lesson.

use crate::adapters::files::{self, Unreadable, opening};
use crate::kit::dialog::Dialog;
use crate::kit::fields::{on_submit, on_type};
use crate::kit::prelude::*;
use crate::kit::tag;
use crate::run::session::{Action, Session};
use crate::run::store::{Dispatch, use_dispatch};
use crate::run::tool::Tool;
use dynamo_words as say;
use web_sys::HtmlTextAreaElement;

/// The props of [`RunText`].
#[derive(Clone, PartialEq, Properties)]
pub struct RunTextProps {
    /// The script of the shown run.
    pub script: String,
    /// What was typed and not applied.
    pub draft: UseStateHandle<Option<String>>,
    /// Renders the preview of a lesson.
    pub preview: Callback<String, Html>,
    /// Called when the dialog closes.
    pub on_close: Callback<()>,
}

/// The dialog with the text of the run.
#[component]
pub fn RunText(props: &RunTextProps) -> Html {
    let error = use_state_eq(|| None::<Unreadable>);
    let (draft, dispatch) = (&props.draft, use_dispatch());
    let area = use_node_ref();
    let text = (**draft).clone().unwrap_or_else(|| props.script.clone());
    let apply = {
        let (text, draft, area) = (text.clone(), draft.clone(), area.clone());
        let (dispatch, on_close, error) = (dispatch.clone(), props.on_close.clone(), error.clone());
        move || match checked(&text) {
            Ok(action) => {
                error.set(None);
                draft.set(None);
                dispatch.replace(applied(&dispatch.session(), action, &text));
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
    let again = {
        let (draft, error) = (draft.clone(), error.clone());
        Callback::from(move |_| {
            draft.set(None);
            error.set(None);
        })
    };
    let oninput = on_type({
        let draft = draft.clone();
        move |text| draft.set(Some(text))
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
        Some(_) => (say::author::EDIT, say::author::ABOUT, say::author::SOURCE),
        None => (say::header::RUN_TEXT, say::run_text::ABOUT, say::run_text::TEXT_OF_THE_RUN),
    };
    html! {
        <Dialog id="run-text" {title} on_close={props.on_close.clone()}>
            <p>{ about }</p>
            <form class="form" onsubmit={on_submit(apply)}>
                <label for="run-text-area">{ label }</label>
                <textarea id="run-text-area" ref={area} class="input mono" rows="14" spellcheck="false" autocapitalize="none"
                    aria-describedby="run-text-error" aria-invalid={error.is_some().to_string()} value={text} {oninput} />
                <div id="run-text-error">
                    if let Some(wrong) = &*error { <p class="error" role="alert">{ told(wrong) }</p> }
                </div>
                <div class="actions">
                    <button type="submit" class="button is-main">{ say::run_text::APPLY }</button>
                    if draft.is_some() {
                        { tag::button("button", say::run_text::BACK_TO_THE_RUN_SHOWN, again) }
                    }
                    <span class="actions file-actions">
                        { file_button(say::tool::OPEN, files::choose) }
                        // Edits that were not applied would be missing from the file.
                        if draft.is_none() && preview.is_none() {
                            { file_button(say::tool::SAVE, |dispatch| dispatch.dispatch(files::save(&dispatch.session()))) }
                        }
                    </span>
                </div>
            </form>
            if let Some(preview) = preview { { preview } }
        </Dialog>
    }
}

/// The action that opens a text. Unlike a stored lesson, an edited one must solve its own exercises.
fn checked(text: &str) -> Result<Action, Unreadable> {
    let action = opening(text)?;
    dynamo_lessons::unsolved(text).map_or(Ok(action), |it| Err(Unreadable::Lesson(it)))
}

/// A lesson that came from the list of steps returns there, unless the list cannot show it.
fn applied(session: &Session, action: Action, text: &str) -> Session {
    match action {
        Action::Open(saved) => session.reduce(Action::Edit(saved)),
        lesson if session.selection.tool != Some(Tool::Steps) => session.reduce(lesson),
        lesson => session.with_list(text).unwrap_or_else(|| {
            let told = "The list of steps cannot show all of this file, so it stays Markdown. \
                To change it, choose Lessons, Edit lesson.";
            session.reduce(lesson).reduce(Action::Say(told.into()))
        }),
    }
}

/// The error and its position.
fn told(wrong: &Unreadable) -> Html {
    let wrong = match wrong {
        Unreadable::Run(wrong) => wrong,
        Unreadable::Lesson(wrong) => return html! { wrong.to_string() },
    };
    let end = say::script::END_OF_LINE;
    let found = if wrong.found.is_empty() { end } else { &wrong.found };
    html! {
        <>
            <b>{ say::run_text::line_column(wrong.line, wrong.column) }</b>
            { wrong.suggestion().unwrap_or_else(|| say::run_text::expected_found(&wrong.expected, found)) }
        </>
    }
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
