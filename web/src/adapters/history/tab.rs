//! The history of this tab, through the browser's API.

use dynamo_session::address::entries::{Browser, HistoryEntry};
use dynamo_session::address::history::Window;
use dynamo_session::address::location::Location;
use gloo_utils::window;
use js_sys::Date;

use crate::adapters::{address, page_load};
use crate::platform::location::Form;
use crate::platform::query::Query;

/// Writes entries with an address.
///
/// A sandbox refuses every write, and Safari those beyond its rate limit. `Entries` notices that by
/// reading the entry again, so the errors are of no use here.
#[derive(Default)]
pub(crate) struct Tab {
    /// The hash of the current place. Without one, an entry keeps the address that it has.
    hash: Option<String>,
}

impl Window for Tab {
    fn location(&self) -> Location {
        address::location()
    }

    fn has_own_history(&self) -> bool {
        thread_local! {
            /// Each frame of playback asks, and the answer never changes.
            static IS_TOP: bool = window().top().is_ok_and(|top| top == Some(window()));
        }
        IS_TOP.with(|is_top| *is_top) && Query::current().form != Form::Embed
    }

    fn now(&self) -> u64 {
        Date::now() as u64
    }

    fn set_hash(&mut self, hash: Option<String>) {
        self.hash = hash;
    }
}

impl Browser for Tab {
    fn entry(&self) -> Option<HistoryEntry> {
        page_load::current_entry()
    }

    fn push(&mut self, entry: &HistoryEntry) {
        let state = entry.to_string().into();
        let _ = window()
            .history()
            .and_then(|history| history.push_state_with_url(&state, "", self.hash.as_deref()));
    }

    fn replace(&mut self, entry: &HistoryEntry) {
        let state = entry.to_string().into();
        let _ = window()
            .history()
            .and_then(|history| history.replace_state_with_url(&state, "", self.hash.as_deref()));
    }

    fn go_back(&mut self, entries: usize) {
        let _ = window().history().and_then(|history| history.go_with_delta(-(entries as i32)));
    }
}
