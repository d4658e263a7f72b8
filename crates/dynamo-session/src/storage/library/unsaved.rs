//! Texts that the browser has refused to store. Each waits in its tab's storage, where reads find it,
//! until `Workspace::store_unsaved` writes it again.

use super::{Scope, Storage};

/// In the tab's storage, before the name of a text that waits.
const UNSAVED: &str = "unsaved.";

fn name_in_tab(name: &str) -> String {
    format!("{UNSAVED}{name}")
}

/// The latest text with this name, whether it is stored for all tabs or waits in this one.
pub fn read(storage: &dyn Storage, name: &str) -> Option<String> {
    storage.read(Scope::Tab, &name_in_tab(name)).or_else(|| storage.read(Scope::Browser, name))
}

/// Stores a text for all tabs. If the browser refuses it, it waits, and the result is false.
pub fn write(storage: &dyn Storage, name: &str, text: &str) -> bool {
    let is_stored = storage.write(Scope::Browser, name, text);
    if is_stored {
        take(storage, name);
    } else {
        storage.write(Scope::Tab, &name_in_tab(name), text);
    }
    is_stored
}

/// Removes and returns the text that waits under this name.
pub(crate) fn take(storage: &dyn Storage, name: &str) -> Option<String> {
    let name = name_in_tab(name);
    let text = storage.read(Scope::Tab, &name)?;
    storage.remove(Scope::Tab, &name);
    Some(text)
}

/// The names of the texts that wait.
pub(crate) fn names(storage: &dyn Storage) -> Vec<String> {
    let all = storage.names(Scope::Tab);
    all.iter().filter_map(|name| name.strip_prefix(UNSAVED)).map(String::from).collect()
}

/// Writes every waiting text again.
pub(crate) fn retry(storage: &dyn Storage) {
    for name in names(storage) {
        if let Some(text) = read(storage, &name) {
            write(storage, &name, &text);
        }
    }
}
