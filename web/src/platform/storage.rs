//! The browser's storage. The whole site shares it, so names have a prefix. An embed stores only
//! homework.

use std::cell::Cell;

use web_sys::Storage;

use crate::platform::location;

const PREFIX: &str = "dynamo.";
const EMBED_PREFIX: &str = "dynamo.embedded.";

thread_local! {
    static HAS_REFUSED: Cell<bool> = const { Cell::new(false) };
}

/// Local or session storage. If it is blocked, it is empty and refuses every write.
pub(crate) struct Area {
    storage: Option<Storage>,
    prefix: &'static str,
}

impl Area {
    /// The storage that all tabs share.
    pub(crate) fn browser() -> Area {
        let window = web_sys::window().filter(|_| !location::is_embedded());
        Area { storage: window.and_then(|it| it.local_storage().ok()?), prefix: PREFIX }
    }

    /// The storage that lasts as long as this tab.
    pub(crate) fn tab() -> Area {
        let window = web_sys::window().filter(|_| !location::is_embedded());
        Area { storage: window.and_then(|it| it.session_storage().ok()?), prefix: PREFIX }
    }

    /// The storage that all tabs share, which an embed has too. In a frame, the browser gives each
    /// course's site one of its own.
    pub(crate) fn homework() -> Area {
        let storage = web_sys::window().and_then(|window| window.local_storage().ok()?);
        Area { storage, prefix: PREFIX }
    }

    /// This tab's storage. Embeds have a part of their own, because the page around them may be ours.
    pub(crate) fn homework_of_tab() -> Area {
        let storage = web_sys::window().and_then(|window| window.session_storage().ok()?);
        Area { storage, prefix: if location::is_embedded() { EMBED_PREFIX } else { PREFIX } }
    }

    fn key(&self, name: &str) -> String {
        format!("{}{name}", self.prefix)
    }

    /// The names of all texts.
    pub(crate) fn names(&self) -> Vec<String> {
        let keys = self.storage.iter().flat_map(|it| js_sys::Object::keys(it));
        keys.filter_map(|it| Some(it.as_string()?.strip_prefix(self.prefix)?.into())).collect()
    }

    /// The text that is stored under a name.
    pub(crate) fn read(&self, name: &str) -> Option<String> {
        self.storage.as_ref()?.get_item(&self.key(name)).ok()?
    }

    /// Stores a text. If the browser refuses, it returns false and the old text stays.
    pub(crate) fn write(&self, name: &str, text: &str) -> bool {
        self.storage.as_ref().is_some_and(|it| it.set_item(&self.key(name), text).is_ok())
    }

    /// Removes a text.
    pub(crate) fn remove(&self, name: &str) {
        self.storage.iter().for_each(|it| _ = it.remove_item(&self.key(name)));
    }
}

/// The text that is stored under a name.
pub(crate) fn read(name: &str) -> Option<String> {
    Area::browser().read(name)
}

/// Stores a text under a name, if the browser allows it.
pub(crate) fn keep(name: &str, text: &str) {
    if !Area::browser().write(name, text) {
        HAS_REFUSED.set(true);
    }
}

/// Whether the browser has refused to [`keep`] a text since this was last asked.
pub(crate) fn take_refusal() -> bool {
    HAS_REFUSED.take()
}

/// The text that is stored under a name for this tab.
pub(crate) fn read_here(name: &str) -> Option<String> {
    Area::tab().read(name)
}

/// Stores a text under a name for this tab, or else removes the one that is out of date.
pub(crate) fn keep_here(name: &str, text: &str) {
    let area = Area::tab();
    if !area.write(name, text) {
        area.remove(name);
    }
}
