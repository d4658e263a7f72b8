//! The browser's storage. The whole site shares it, so names have a prefix. An embed stores only
//! its reader's work.

use std::cell::Cell;

use dynamo_session::storage::library::{Scope, Storage, unsaved};

use crate::platform::location;

const PREFIX: &str = "dynamo.";
const EMBED_PREFIX: &str = "dynamo.embedded.";

/// An event of the window when this tab changes the storage. Only other tabs get `storage`.
pub(crate) const CHANGED: &str = "dynamo:stored";

thread_local! {
    static HAS_REFUSED: Cell<bool> = const { Cell::new(false) };
}

/// Local or session storage. If it is blocked, it is empty and refuses every write.
pub(crate) struct Area {
    storage: Option<web_sys::Storage>,
    prefix: &'static str,
}

impl Area {
    /// The storage that all tabs share.
    fn browser() -> Area {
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
    fn of_reader() -> Area {
        let storage = web_sys::window().and_then(|window| window.local_storage().ok()?);
        Area { storage, prefix: PREFIX }
    }

    /// This tab's storage. Embeds have a part of their own, because the page around them may be ours.
    pub(crate) fn tab_of_reader() -> Area {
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

/// Both areas, as the session uses them.
pub(crate) struct Areas {
    browser: Area,
    tab: Area,
}

impl Areas {
    /// The areas of the full page, which an embed lacks.
    pub(crate) fn of_page() -> Areas {
        Areas { browser: Area::browser(), tab: Area::tab() }
    }

    /// The areas for a reader's work, which an embed has too.
    pub(crate) fn of_reader() -> Areas {
        Areas { browser: Area::of_reader(), tab: Area::tab_of_reader() }
    }

    fn area(&self, scope: Scope) -> &Area {
        match scope {
            Scope::Browser => &self.browser,
            Scope::Tab => &self.tab,
        }
    }
}

impl Storage for Areas {
    fn names(&self, scope: Scope) -> Vec<String> {
        self.area(scope).names()
    }

    fn read(&self, scope: Scope, name: &str) -> Option<String> {
        self.area(scope).read(name)
    }

    fn write(&self, scope: Scope, name: &str, text: &str) -> bool {
        // Each edit also notes which document is open, which seldom changes.
        if self.read(scope, name).as_deref() == Some(text) {
            return true;
        }
        announce();
        self.area(scope).write(name, text)
    }

    fn remove(&self, scope: Scope, name: &str) {
        announce();
        self.area(scope).remove(name);
    }

    fn now(&self) -> u64 {
        js_sys::Date::now() as u64
    }
}

fn announce() {
    _ = web_sys::Event::new(CHANGED).map(|it| gloo_utils::window().dispatch_event(&it));
}

/// The text that is stored under a name.
pub(crate) fn read(name: &str) -> Option<String> {
    unsaved::read(&Areas::of_page(), name)
}

/// Stores a text under a name, now or once the browser has room for it.
pub(crate) fn keep(name: &str, text: &str) {
    if !unsaved::write(&Areas::of_page(), name, text) {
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
