//! The library of documents, and homework, in the browser's storage.

use dynamo_session::storage::homework::{Address, Homework, Setting};
use dynamo_session::storage::library::Library;
use dynamo_session::storage::workspace::Workspace;

use crate::platform::location::Form;
use crate::platform::storage::Areas;
use crate::platform::{frame, location};

/// The workspace of this window, which is not started yet.
pub(crate) fn workspace() -> Workspace {
    let mut workspace = Workspace::new(open());
    if let Some(setting) = homework_setting() {
        workspace.homework = Homework::new(Box::new(Areas::of_reader()), nonce(), setting);
    }
    workspace
}

/// Where this window's lessons are read, if a student reads them.
fn homework_setting() -> Option<Setting> {
    match Form::of_the_address() {
        Form::Paper => Some(Setting::Paper),
        Form::Embed if !has_reader() => None,
        Form::Embed => Some(Setting::Embed(embed_address())),
        Form::Page if has_clicker() || location::is_ungraded() => Some(Setting::Ungraded),
        Form::Page => Some(Setting::Page),
    }
}

fn has_clicker() -> bool {
    location::parameter("clicker").is_some()
}

/// Whether an embed keeps anybody's work. A preview and a slide are to begin afresh each time.
pub(crate) fn has_reader() -> bool {
    !has_clicker() && !frame::is_preview()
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
    Library::new(Box::new(Areas::of_page()), nonce())
}
