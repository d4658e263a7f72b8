//! The library of documents, and homework, in the browser's storage.

use dynamo_session::storage::homework::{Address, Homework, Setting};
use dynamo_session::storage::library::{Library, Scope, Storage};
use dynamo_session::storage::workspace::Workspace;

use crate::platform::location::Form;
use crate::platform::storage::Area;
use crate::platform::{frame, location};

/// An event of the window when this tab changes the library. Only other tabs get `storage`.
pub(crate) const CHANGED: &str = "dynamo:stored";

fn announce() {
    _ = web_sys::Event::new(CHANGED).map(|it| gloo_utils::window().dispatch_event(&it));
}

/// The areas in the order of [`Scope`].
struct Browser([Area; 2]);

impl Storage for Browser {
    fn names(&self, scope: Scope) -> Vec<String> {
        self.0[scope as usize].names()
    }

    fn read(&self, scope: Scope, name: &str) -> Option<String> {
        self.0[scope as usize].read(name)
    }

    fn write(&self, scope: Scope, name: &str, text: &str) -> bool {
        // Each edit also notes which document is open, which seldom changes.
        if self.read(scope, name).as_deref() == Some(text) {
            return true;
        }
        announce();
        self.0[scope as usize].write(name, text)
    }

    fn remove(&self, scope: Scope, name: &str) {
        announce();
        self.0[scope as usize].remove(name);
    }

    fn now(&self) -> u64 {
        js_sys::Date::now() as u64
    }
}

/// The workspace of this window, which is not started yet.
pub(crate) fn workspace() -> Workspace {
    let mut workspace = Workspace::new(open());
    if let Some(setting) = homework_setting() {
        let storage = Browser([Area::homework(), Area::homework_of_tab()]);
        workspace.homework = Homework::new(Box::new(storage), nonce(), setting);
    }
    workspace
}

/// Where this window's lessons are read, if a student reads them.
fn homework_setting() -> Option<Setting> {
    let has_clicker = location::parameter("clicker").is_some();
    match Form::of_the_address() {
        Form::Paper => None,
        // A preview and a slide have no student, and are to begin at their first page each time.
        Form::Embed if has_clicker || frame::is_preview() => None,
        Form::Embed => Some(Setting::Embed(embed_address())),
        Form::Page if has_clicker || location::is_ungraded() => Some(Setting::Ungraded),
        Form::Page => Some(Setting::Page),
    }
}

fn embed_address() -> Address {
    // An entry of the history gets a state when the embed writes its address.
    let state = gloo_utils::window().history().and_then(|history| history.state());
    if state.is_ok_and(|state| !state.is_null()) { Address::Rewritten } else { Address::Given }
}

fn nonce() -> u32 {
    (js_sys::Math::random() * f64::from(u32::MAX)) as u32
}

/// Opens the library.
fn open() -> Library {
    Library::new(Box::new(Browser([Area::browser(), Area::tab()])), nonce())
}
