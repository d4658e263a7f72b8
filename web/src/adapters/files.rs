//! Runs as files: saved, chosen, dropped onto the page. If a file is not a run, the shown run
//! stays, and a notice says what is wrong and where.

use std::fmt::Display;

use dynamo_session::files::MOST_BYTES;
use dynamo_session::session::{Action, Session};
use dynamo_session::storage::library::StoredDocument;
use dynamo_session::storage::workspace::file;
use dynamo_session::store::WorkChange;
use gloo_timers::callback::Timeout;
use wasm_bindgen::prelude::*;
use web_sys::{Blob, DragEvent, Event, File, FileReader, HtmlAnchorElement, HtmlInputElement, Url};
use yew::prelude::*;

use crate::kit::hooks::use_window_event;
use crate::state::store::use_dispatch;
use crate::words::NOT_SAVED;

use crate::state::store::Dispatch;
use crate::words;

/// How long the URL of a download is valid, in milliseconds. A phone reads it only once its user
/// has confirmed the download.
const URL_LIFETIME: u32 = 10 * 60_000;

/// Whether this page was opened as a file.
pub(crate) fn is_from_disk() -> bool {
    gloo_utils::window().location().protocol().is_ok_and(|protocol| protocol == "file:")
}

/// Whether the browser may ignore a download without an error. It does so in a sandbox without
/// `allow-downloads`, which neither an iframe nor a tab that one has opened can ask about.
fn may_block_downloads() -> bool {
    let window = gloo_utils::window();
    let is_in_frame = window.parent().ok().flatten().is_some_and(|parent| parent != window);
    is_in_frame || window.origin() == "null" && !is_from_disk()
}

/// The notice after a download, which says `saved` only if that is certain. Otherwise it names
/// another way to get the content.
fn download_notice(name: &str, saved: String, other_way: &str) -> Action {
    if !may_block_downloads() {
        return Action::Say(saved);
    }
    Action::Say(format!(
        "The download of {name} may be blocked by the site that embeds this page. If no file \
         appears, {other_way}."
    ))
}

/// Saves the whole document: the run with its branches, or a lesson that exists only as Markdown.
pub(crate) fn save(session: &Session) -> Action {
    let source = session.source();
    let session = source.as_ref().unwrap_or(session);
    let lesson = session.document.custom_lesson();
    let name = match lesson {
        Some(study) => file_name(&study.lesson.title, "md"),
        None => file_name(session.document.tree.trunk().title().unwrap_or_default(), "txt"),
    };
    let saved = match lesson {
        Some(_) => file_saved(&name),
        None => format!("Saved as {name}, with its branches."),
    };
    match text(&file::of_session(session)).and_then(|blob| download(&name, &blob)) {
        Ok(()) => download_notice(&name, saved, "open “Script” and copy the script instead"),
        Err(_) => Action::Fail(
            "The browser could not save the file: open “Script” and copy the script instead."
                .to_string(),
        ),
    }
}

/// The name of a file with this title: `the-write-that-survives.txt`.
fn file_name(title: &str, ending: &str) -> String {
    match words::slug(title).as_str() {
        "" => format!("run.{ending}"),
        name => format!("{name}.{ending}"),
    }
}

/// Saves an export of the run as a file.
pub(crate) fn export(session: &Session, ending: &str, content: &Blob) -> Action {
    save_as(session.document.run.get().script().title().unwrap_or_default(), ending, content)
}

/// Saves a text as a file that is named after a title.
pub(crate) fn save_text(title: &str, ending: &str, content: &str) -> Action {
    match text(content) {
        Ok(content) => save_as(title, ending, &content),
        Err(_) => Action::Fail(NOT_SAVED.to_string()),
    }
}

/// Saves a text that has a Copy button, too.
pub(crate) fn save_copyable_text(title: &str, content: &str) -> Action {
    let name = file_name(title, "txt");
    match text(content).and_then(|blob| download(&name, &blob)) {
        Ok(()) => download_notice(&name, file_saved(&name), "use Copy instead"),
        Err(_) => Action::Fail(NOT_SAVED.to_string()),
    }
}

/// Saves a document of the library as it is stored, even if it cannot be read.
pub(crate) fn save_entry(entry: &StoredDocument) -> Action {
    let ending = if dynamo_lessons::is_lesson(&entry.text) { "md" } else { "txt" };
    save_text(&entry.title, ending, &file::of_entry(entry))
}

/// Saves a file under a name that is derived from a title.
pub(crate) fn save_as(title: &str, ending: &str, content: &Blob) -> Action {
    let name = file_name(title, ending);
    match download(&name, content) {
        Ok(()) => download_notice(&name, file_saved(&name), "open the playground in a new tab"),
        Err(_) => Action::Fail(NOT_SAVED.to_string()),
    }
}

/// A file content made from a text.
pub(crate) fn text(text: &str) -> Result<Blob, JsValue> {
    Blob::new_with_str_sequence(&js_sys::Array::of1(&text.into()))
}

/// The media type for a file's name. Phones add an ending of their own unless the two agree.
fn media_type(name: &str) -> &'static str {
    match name.rsplit('.').next().unwrap_or_default() {
        "txt" => "text/plain;charset=utf-8",
        "md" => "text/markdown;charset=utf-8",
        "csv" => "text/csv;charset=utf-8",
        "html" => "text/html;charset=utf-8",
        "json" => "application/json",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "zip" => "application/zip",
        // This type has no ending, so any name stays as it is.
        _ => "application/octet-stream",
    }
}

fn download(name: &str, blob: &Blob) -> Result<(), JsValue> {
    let document = web_sys::window().and_then(|it| it.document()).ok_or(JsValue::NULL)?;
    let typed = blob.slice_with_f64_and_f64_and_content_type(0.0, blob.size(), media_type(name))?;
    let address = Url::create_object_url_with_blob(&typed)?;
    let anchor: HtmlAnchorElement = document.create_element("a")?.unchecked_into();
    anchor.set_href(&address);
    anchor.set_download(name);
    anchor.click();
    Timeout::new(URL_LIFETIME, move || _ = Url::revoke_object_url(&address)).forget();
    Ok(())
}

/// Lets a person choose a file, and opens it.
pub(crate) fn choose(dispatch: &Dispatch) {
    let chosen = web_sys::window()
        .and_then(|window| window.document())
        .and_then(|document| document.create_element("input").ok())
        .map(|element| element.unchecked_into::<HtmlInputElement>());
    let Some(input) = chosen else { return };
    input.set_type("file");
    let (dispatch, asked) = (dispatch.clone(), input.clone());
    let listener = Closure::once_into_js(move || {
        if let Some(file) = asked.files().and_then(|files| files.get(0)) {
            read(file, dispatch);
        }
    });
    input.set_onchange(Some(listener.unchecked_ref()));
    input.click();
}

/// Opens a file once the browser has read it.
fn read(file: File, dispatch: Dispatch) {
    if read_then_open(file.clone(), dispatch.clone()).is_err() {
        open(&file, None, &dispatch);
    }
}

/// The browser decodes UTF-8, or UTF-16 after a byte order mark.
fn read_then_open(file: File, dispatch: Dispatch) -> Result<(), JsValue> {
    let reader = FileReader::new()?;
    reader.read_as_text(&file.slice_with_f64_and_f64(0.0, MOST_BYTES as f64)?)?;
    let finished = reader.clone();
    // This event also follows an error, after which there is no result.
    let listener = Closure::once_into_js(move || {
        let text = finished.result().ok().and_then(|result| result.as_string());
        open(&file, text, &dispatch);
    });
    reader.set_onloadend(Some(listener.unchecked_ref()));
    Ok(())
}

/// Opens the text of a file, if it could be read.
fn open(file: &File, text: Option<String>, dispatch: &Dispatch) {
    dispatch.send(WorkChange::OpenFile { name: file.name(), text, size: file.size() as usize });
}

/// Opens files that are dropped onto the page. Returns whether a file is held over it.
#[hook]
pub(crate) fn use_dropped_files() -> bool {
    let (over, dispatch) = (use_state_eq(|| false), use_dispatch());
    let hear = {
        let over = over.setter();
        move |event: &Event| {
            let Some(event) = event.dyn_ref::<DragEvent>() else { return };
            let Some(held) = event.data_transfer() else { return };
            // Text that is dropped into a field belongs to the field.
            if !held.types().iter().any(|kind| kind == "Files") {
                return;
            }
            event.prevent_default();
            match event.type_().as_str() {
                "dragleave" => over.set(event.related_target().is_some()),
                "drop" => {
                    over.set(false);
                    if let Some(file) = held.files().and_then(|files| files.get(0)) {
                        read(file, dispatch.clone());
                    }
                }
                _ => over.set(true),
            }
        }
    };
    use_window_event("dragover", hear.clone());
    use_window_event("dragleave", hear.clone());
    use_window_event("drop", hear);
    *over
}

/// Ignores dropped files. Without this, a browser would show them in place of the page.
#[hook]
pub(crate) fn use_no_drops() {
    use_window_event("dragover", Event::prevent_default);
    use_window_event("drop", Event::prevent_default);
}

fn file_saved(name: impl Display) -> String {
    format!("Saved as {name}.")
}

#[cfg(test)]
mod tests {
    use super::{file_name, media_type};

    #[test]
    fn a_title_becomes_a_file_name() {
        assert_eq!(file_name("The write that survives", "txt"), "the-write-that-survives.txt");
        assert_eq!(file_name("  ../<b> Größe? ", "txt"), "b-größe.txt");
        assert_eq!(file_name("…", "txt"), "run.txt");
        assert!(file_name(&"long ".repeat(50), "txt").len() <= 64);
    }

    #[test]
    fn the_last_ending_decides_the_media_type() {
        assert_eq!(media_type("run.poster.svg"), "image/svg+xml");
        assert_eq!(media_type("week-7.md"), "text/markdown;charset=utf-8");
        assert_eq!(media_type("run.log"), "application/octet-stream");
    }
}
