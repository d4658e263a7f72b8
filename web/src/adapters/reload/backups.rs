//! Backs up what a page has noted in the tab's storage, for the time that another page has the tab.
//! A link to another path, such as a release's directory, loads a page that overwrites those notes.

use dynamo_session::storage::workspace::{PAGE_NOTES, SCREEN_NOTES};
use js_sys::{Array, JSON};
use wasm_bindgen::{JsCast, JsValue};

use super::VIEW_NOTES;
use crate::adapters::page_load;
use crate::platform::storage::Area;

/// The name of a backup is this, and the time at which its page was loaded.
const PREFIX: &str = "left.";
/// Nobody may ever return to a page, so older backups make room.
const MOST_BACKUPS: usize = 8;

/// The names of the notes. A backup has their texts in this order, so new ones come last.
fn notes() -> impl Iterator<Item = &'static str> {
    PAGE_NOTES.into_iter().chain(VIEW_NOTES).chain(SCREEN_NOTES)
}

fn name_for(load: u64) -> String {
    format!("{PREFIX}{load}")
}

/// Backs up the notes of this page as one text, so that it is complete or missing.
/// Returns whether the storage has accepted it.
pub(super) fn make() -> Option<bool> {
    let tab = Area::tab();
    let mut backups = tab.names();
    backups.retain(|name| name.starts_with(PREFIX));
    if backups.len() >= MOST_BACKUPS {
        tab.remove(backups.iter().min()?);
    }
    let texts: Array = notes().map(|name| JsValue::from(tab.read(name))).collect();
    let backup = JSON::stringify(&texts).ok()?.as_string()?;
    Some(tab.write(&name_for(page_load::id()), &backup))
}

/// Removes and returns the backup of the page that has written the current history entry.
pub(super) fn take() -> Option<String> {
    let tab = Area::tab();
    let name = name_for(page_load::current_entry()?.place.load);
    let backup = tab.read(&name)?;
    tab.remove(&name);
    Some(backup)
}

/// Puts those notes back. Without a backup, as in a discarded or a duplicated tab, the notes stay as
/// they are.
pub(super) fn restore() -> Option<()> {
    let texts: Array = JSON::parse(&take()?).ok()?.dyn_into().ok()?;
    let tab = Area::tab();
    for (name, text) in notes().zip(texts) {
        tab.remove(name);
        if let Some(text) = text.as_string() {
            tab.write(name, &text);
        }
    }
    Some(())
}
