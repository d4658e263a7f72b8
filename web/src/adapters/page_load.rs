//! Tells the pages that a tab has loaded apart, through the entries of its history.

use dynamo_session::address::entries::HistoryEntry;
use gloo_utils::window;
use js_sys::Date;

thread_local! {
    static ID: u64 = Date::now() as u64;
}

/// Identifies this page in the entries that it writes. A later page has a greater ID.
pub(crate) fn id() -> u64 {
    ID.with(|id| *id)
}

/// The current entry, if one of our pages has written it.
pub(crate) fn current_entry() -> Option<HistoryEntry> {
    HistoryEntry::parse(&window().history().ok()?.state().ok()?.as_string()?)
}
