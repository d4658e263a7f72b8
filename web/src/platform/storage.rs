//! The browser's storage. If it is blocked, nothing is stored and the page works the same. The
//! whole site shares it, so names have a prefix. A frame in another page does not use it.

use web_sys::Storage;

use crate::platform::location;

const PREFIX: &str = "dynamo.";

fn store() -> Option<Storage> {
    let window = web_sys::window().filter(|_| !location::is_embedded())?;
    window.local_storage().ok().flatten()
}

/// The storage of this tab, which lasts as long as the tab.
fn here() -> Option<Storage> {
    let window = web_sys::window().filter(|_| !location::is_embedded())?;
    window.session_storage().ok().flatten()
}

/// The text that is stored under a name.
pub fn read(name: &str) -> Option<String> {
    store()?.get_item(&(PREFIX.to_string() + name)).ok().flatten()
}

/// Stores a text under a name, if the browser allows it.
pub fn keep(name: &str, text: &str) {
    keep_in(store(), name, text);
}

/// The text that is stored under a name for this tab.
pub fn read_here(name: &str) -> Option<String> {
    here()?.get_item(&(PREFIX.to_string() + name)).ok().flatten()
}

/// Stores a text under a name for this tab, if the browser allows it.
pub fn keep_here(name: &str, text: &str) {
    keep_in(here(), name, text);
}

fn keep_in(store: Option<Storage>, name: &str, text: &str) {
    if let Some(store) = store {
        let name = PREFIX.to_string() + name;
        // If the storage is full, the old text is removed, because it is out of date.
        let _ = store.set_item(&name, text).or_else(|_| store.remove_item(&name));
    }
}
